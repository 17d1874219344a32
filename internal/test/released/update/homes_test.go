//go:build unix

package update

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	officev1 "github.com/cajun-go/cajun/internal/test/gen/office/v1"
	"github.com/cajun-go/cajun/internal/test/gen/office/v1/officev1cajun"
	"github.com/cajun-go/cajun/internal/test/office"
	"github.com/cajun-go/cajun/internal/test/thorough"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
)

// withoutHomes is the last release that computes each shard from the whole key.
const withoutHomes = "v0.3.0"

// overtaken is a metadata store that calls a function before its node first reads the kinds. The node has looked at the members then.
type overtaken struct {
	metadata.Store
	kinds  string
	before func()
}

func (s overtaken) List(ctx context.Context, prefix string) (metadata.Snapshot, error) {
	if prefix == s.kinds {
		s.before()
	}
	return s.Store.List(ctx, prefix)
}

// TestFirstHome checks that no released node looks for an actor with a home, because it would use another shard. That holds for
// nodes that run before the first kind with homes, that start at the same moment, and that start later.
func TestFirstHome(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles an earlier release")
	released, quiet := compile(t, withoutHomes), slog.New(slog.DiscardHandler)
	etcd, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	meta, err := etcdmeta.Open(etcd.Config())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { meta.Close() })
	space, err := metadata.NewSpace(cajun.DefaultCluster)
	if err != nil {
		t.Fatal(err)
	}
	address := etcd.Config().Endpoints[0]
	startNew := func(meta metadata.Store) (*cajun.Node, error) {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		return cajun.Start(ctx, cajun.WithMetadata(meta), cajunetcd.State(etcd.Config()), cajun.WithLogger(quiet),
			cajun.WithLeaseTTL(2*time.Second), office.Host())
	}

	early := launch(t, released, "early", "-etcd", address, "-name", "early")
	if _, err := startNew(meta); err == nil || !strings.Contains(err.Error(), "the option home while node early runs v0.3.0") {
		t.Fatalf("beside a released node, the start returns %v", err)
	}
	early.terminate()

	var gateway, client *process
	node, err := startNew(overtaken{meta, space.Kinds(), sync.OnceFunc(func() { // the refused node has changed nothing
		gateway = launch(t, released, "gateway", "-etcd", address, "-name", "gateway")
		client = launch(t, released, "client", "-etcd", address, "-name", "client", "-ask")
	})})
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	for want := int64(1); want <= 2; want++ {
		got, err := officev1cajun.NewOfficePid(node, "acme/1").Add(t.Context(), &officev1.AddRequest{N: 1})
		if err != nil || got.GetN() != want {
			t.Fatalf("the actor has %v, %v; want %d", got, err, want)
		}
		wantNoOffice(t, client, gateway)
	}

	refused := func() {
		t.Helper()
		for _, role := range []string{"-shelves", "-ask", "-name=gateway"} {
			wantRefusal(t, "is damaged: it has 0 shards", released, role, "-etcd", address)
		}
	}
	refused()
	// The state store refuses them, too, if the metadata store is restored from an earlier backup.
	lose := []metadata.Op{metadata.Delete(space.Kind(officev1cajun.OfficeKind)), metadata.Delete(space.Kind(officev1cajun.DeskKind))}
	if _, err := meta.Commit(t.Context(), metadata.Txn{Then: lose}); err != nil {
		t.Fatal(err)
	}
	refused()
}

// wantNoOffice checks that a released client and a released gateway do not find the kind.
func wantNoOffice(t *testing.T, client, gateway *process) {
	t.Helper()
	fmt.Fprintln(client.stdin, "acme/1")
	if got := client.next(); !strings.HasPrefix(got, "0 not_found") {
		t.Errorf("the released client gets %s", got)
	}
	response, err := http.Post("http://"+gateway.ready+"/keys/acme~2F1/office.v1.Office/Add", "application/json", strings.NewReader(`{"n": 1}`))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if text, err := io.ReadAll(response.Body); err != nil || response.StatusCode != http.StatusNotFound {
		t.Errorf("the released gateway answers %s: %s, %v", response.Status, text, err)
	}
}
