//go:build slow && unix

package crashtest

import (
	"flag"
	"os"
	"testing"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

var long = flag.Duration("crashtest.long", 0, "duration of the campaign of random faults; default: a few seconds")

// TestMain also runs the child processes of the tests.
func TestMain(m *testing.M) {
	switch process.Role() {
	case roleNode:
		os.Exit(nodeMain())
	case process.RoleEtcd:
		os.Exit(process.EtcdMain())
	}
	flag.Parse()
	os.Exit(m.Run())
}
