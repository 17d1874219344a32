//go:build slow && unix

package failpoint

import (
	"flag"
	"os"
	"testing"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

var (
	kills    = flag.Int("failpoint.kills", 0, "number of failures in the long campaign; 0 skips it")
	only     = flag.String("failpoint.points", "", "points of the long campaign, separated by commas; empty for all")
	lacking  = flag.String("failpoint.without", "", "protection to remove from the nodes of the long campaign")
	controls = flag.Bool("failpoint.controls", false, "run TestProtections also with all protections in place")
	verbose  = flag.Bool("failpoint.verbose", false, "show the debug logs of the nodes")
)

// TestMain runs the tests. In a child process, it runs a node or etcd instead.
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
