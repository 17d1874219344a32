//go:build slow

package storecopytest

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// TestFlags runs the commands cajun state copy and cajun state check for a cluster that has not the default name.
func TestFlags(t *testing.T) {
	etcd := func() (with cajun.Option, url string) {
		server, err := embedetcd.Start(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { server.Close() })
		return cajunetcd.With(server.Config()), strings.Replace(server.Config().Endpoints[0], "http://", "etcd://", 1)
	}
	run := func(line string) {
		var out strings.Builder
		if code := command.Run(t.Context(), strings.Fields(line), &out, &out); code != 0 {
			t.Fatalf("%s: exit code %d\n%s", line, code, &out)
		}
	}
	source, from := etcd()
	target, to := etcd()
	c := newCounters(t, "shop")
	c.run(source, 1)
	run("state copy --yes --cluster shop --from " + from + " --to " + to)
	run("state check --yes --cluster shop --pause " + to)
	c.run(target, 2)

	n, err := cajun.Start(t.Context(), target, cajun.WithCluster("shop"), cajun.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	if r, err := extend.Engine(n).Admin().ResumeCluster(t.Context(), new(adminv1.ResumeClusterRequest)); err != nil || !r.GetWasPaused() {
		t.Errorf("the cluster was not paused: %v", err)
	}
}
