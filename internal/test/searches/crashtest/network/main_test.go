//go:build slow && linux

package network

import (
	"bufio"
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

var (
	all    = flag.Bool("network.all", false, "run every fault, not only three")
	length = flag.Duration("network.fault", defaultLength, "how long each fault lasts")
)

// These are the roles of child processes.
const (
	roleEtcd   = "etcd"
	roleNode   = "node"
	roleClient = "client"
)

// TestMain also runs the child processes of the tests.
func TestMain(m *testing.M) {
	switch process.Role() {
	case roleEtcd:
		os.Exit(etcdMain())
	case roleNode:
		os.Exit(nodeMain())
	case roleClient:
		os.Exit(clientMain())
	}
	flag.Parse()
	os.Exit(m.Run())
}

// answer answers questions of the form "number question" until the parent ends.
func answer(out *process.Speaker, to func(question string) string) {
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		number, question, _ := strings.Cut(lines.Text(), " ")
		out.Say("answer-%s %s", number, to(question))
	}
}
