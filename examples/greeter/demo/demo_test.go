//go:build slow

package demo

import (
	"context"
	"io"
	"os"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/connectlink"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
)

// adapters returns a link whose nodes reach only each other, and a metadata store in an etcd. It counts the links.
func adapters(links *int) Adapters {
	return Adapters{
		Links: map[string]func(string) link.Transport{
			"private": func(url string) link.Transport { *links++; return private{url} },
		},
		Stores: map[string]func(string) cajun.Option{
			"http": func(url string) cajun.Option {
				return cajunetcd.Metadata(clientv3.Config{Endpoints: []string{url}})
			},
		},
	}
}

type private struct{ url string }

func (p private) Open(ctx context.Context, cfg link.Config) (link.Endpoint, error) {
	cfg.Cluster = p.url
	return connectlink.New().Open(ctx, cfg)
}

// TestMain runs the example if this process is a node that a test has started.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test.") {
		os.Exit(Main(os.Args[1:], adapters(new(int))))
	}
	os.Exit(m.Run())
}

// TestRun runs the whole example with each store, and with adapters.
func TestRun(t *testing.T) {
	args := []string{"-nodes", "2", "-actors", "90", "-calls", "3000"}
	t.Run("etcd", func(t *testing.T) { runWith(t, args...) })
	t.Run("PostgreSQL", func(t *testing.T) {
		thorough.Only(t, "a second store doubles the time")
		runWith(t, append(args, "-postgres", pgtest.New(t, "").Conn)...)
	})
	t.Run("adapters", func(t *testing.T) {
		thorough.Only(t, "more runs of the example take long")
		other, err := embedetcd.Start(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		defer other.Close()
		args = append(args, "-link", "private://a", "-metadata", other.Config().Endpoints[0])
		if links := runWith(t, args...); links != 1 {
			t.Errorf("the example has used the adapter for links %d times", links)
		}
		store, err := etcdmeta.Open(other.Config())
		if err != nil {
			t.Fatal(err)
		}
		defer store.Close()
		if all, err := store.List(t.Context(), "/cajun/"+defaultCluster+"-"); err != nil || len(all.Entries) == 0 {
			t.Errorf("the other etcd contains %d entries: %v", len(all.Entries), err)
		}
		runWith(t, args...) // a new state store with the metadata of the first run
	})
}

// runWith returns how many links this process has made with an adapter.
func runWith(t *testing.T, args ...string) (links int) {
	t.Helper()
	s, err := parse(args, adapters(&links), io.Discard)
	if err == nil {
		err = demonstrate(t.Context(), s)
	}
	if err != nil {
		t.Error(err)
	}
	return links
}

// TestCopy checks that the program with adapters has the same actors as the example.
func TestCopy(t *testing.T) {
	for _, actor := range []string{"greeter", "guestbook"} {
		original, err1 := os.ReadFile("../" + actor + ".go")
		copied, err2 := os.ReadFile(actor + ".gen.go")
		_, want, _ := strings.Cut(string(original), "package main")
		_, got, _ := strings.Cut(string(copied), "package demo")
		if got != want || err1 != nil || err2 != nil {
			t.Errorf("%s.gen.go differs from its original: run go generate ./examples/greeter/demo (%v, %v)", actor, err1, err2)
		}
	}
}
