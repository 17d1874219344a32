//go:build slow

package foreign

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/mcp"
)

// javascript returns the folder of the JavaScript clients. It ends the test if their packages are
// not installed.
func javascript(t *testing.T) string {
	t.Helper()
	dir, err := filepath.Abs(filepath.Join("testdata", "js"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(filepath.Join(dir, "node_modules")); err != nil {
		thorough.Missing(t, "Connect for JavaScript (npm ci --ignore-scripts in gateway/foreign/testdata/js)")
	}
	return dir
}

// TestNode runs testdata/js/scenario.js with all transports of Connect for Node.
func TestNode(t *testing.T) {
	node := program(t, "node")
	script := filepath.Join(javascript(t), "node.js")
	o := open(t)
	o.eachGateway(t, func(t *testing.T, base string) {
		out, err := run(t, node, script, base)
		if err != nil || strings.Count(out, "ok ") != 6 {
			t.Errorf("%v\n%s", err, out)
		}
	})
}

// TestTools pays twice with the client of another SDK for MCP, whose user approves.
func TestTools(t *testing.T) {
	node := program(t, "node")
	script := filepath.Join(javascript(t), "mcp.js")
	n := cajuntest.Start(t, 1, new(dryrun.Lab).Host(), gateway.With("127.0.0.1:0", mcp.Serve(mcp.SingleUser()))).Node(0)
	dryrun.Put(t, n, "alice", 500)
	m, _ := n.Member(n.ID())
	out, err := run(t, node, script, "http://"+m.Gateway+mcp.Path)
	if err != nil || strings.Count(out, "cents: 500 → 400") != 1 || !strings.Contains(out, "Pay moves money") ||
		!strings.Contains(out, "not executed again") || dryrun.Get(t, n, "alice").GetCents() != 400 {
		t.Errorf("%v\n%s", err, out)
	}
}
