//go:build unix

package update

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/thorough"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

// withoutRows is the last release that does not know collections.
const withoutRows = "v0.3.0"

// shelf is the actor of the program that declares collections. The released program only adds an "o" to the note.
type shelf struct {
	probev1cajun.UnimplementedShelf
	state *probev1.ShelfState
	rows  probev1cajun.ShelfCollections
}

func (s *shelf) Write(ctx context.Context, _ *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	s.state.Note += "n"
	return &probev1.ShelfReply{Text: "new"}, s.rows.Lines.Append(ctx, new(probev1.ShelfRow))
}

func (s *shelf) Read(ctx context.Context, _ *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	n, err := s.rows.Lines.Count(ctx)
	return &probev1.ShelfReply{Text: fmt.Sprintf("%s %d", s.state.Note, n)}, err
}

type noWork struct{}

func (noWork) Work(*cajun.Process[*shelf], *probev1.ShelfRequest) error { return nil }

// library is a cluster with nodes of the release withoutRows, and with nodes of a program that has collections.
type library struct {
	t                 *testing.T
	released, address string
	options           cajun.Option
	metadata          metadata.Store
	client            *cajun.Node
	shelf             probev1cajun.ShelfPid
}

func (l *library) startNew() *cajun.Node {
	return l.startNode(probev1cajun.HostShelf(func(self *cajun.Self, s *probev1.ShelfState) (*shelf, error) {
		return &shelf{state: s, rows: probev1cajun.NewShelfCollections(self)}, nil
	}, noWork{}))
}

func (l *library) startNode(option cajun.Option) *cajun.Node {
	node, err := cajun.Start(l.t.Context(), l.options, option)
	if err != nil {
		l.t.Fatal(err)
	}
	l.t.Cleanup(func() { node.Close() })
	return node
}

func (l *library) startOld(args ...string) *process {
	return launch(l.t, l.released, "old", append(args, "-etcd", l.address, "-name", "old")...)
}

func (l *library) write(ctx context.Context) error {
	_, err := l.shelf.Write(ctx, new(probev1.ShelfRequest))
	return err
}

// want compares the note of the shelf and the number of its rows.
func (l *library) want(want string) {
	l.t.Helper()
	if got, err := l.shelf.Read(l.t.Context(), new(probev1.ShelfRequest)); err != nil || got.GetText() != want {
		l.t.Fatalf("the shelf has %q, %v; want %q", got.GetText(), err, want)
	}
}

func (l *library) mustWrite() {
	l.t.Helper()
	if err := l.write(l.t.Context()); err != nil {
		l.t.Fatal(err)
	}
}

// TestFirstCollection deploys a program with collections too early, and starts released nodes after its first rows.
func TestFirstCollection(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles an earlier release")
	quiet := slog.New(slog.DiscardHandler)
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
	l := &library{t: t, metadata: meta, released: compile(t, withoutRows), address: etcd.Config().Endpoints[0],
		options: cajun.Options(cajunetcd.With(etcd.Config()), cajun.WithLogger(quiet))}
	old := l.startOld("-shelves")
	l.client = l.startNode(cajun.WithClientOnly())
	l.shelf = probev1cajun.NewShelfPid(l.client, "a")
	l.mustWrite()
	node := l.startNew()
	old.terminate()
	old = l.startOld() // it does not host the kind, so the new node keeps the shelf
	short, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	defer cancel()
	if err := l.write(short); err == nil || !strings.Contains(err.Error(), "while node old runs v0.3.0") {
		t.Fatalf("beside the released node, a write returns %v", err)
	}
	l.want("o 0")
	old.terminate()
	l.startOld("-shelves").terminate() // there is a way back until the first row
	l.mustWrite()
	l.want("on 1")
	refused := func() {
		t.Helper()
		wantRefusal(t, "with collections (this release of Cajun does not know them", l.released, "-shelves", "-etcd", l.address)
	}
	refused()

	// A released node that was starting at the first write has not seen the record of the kind. It must not change the actor.
	l.forgetExclusion(node)
	old = l.startOld("-shelves")
	if err := node.Drain(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := l.write(t.Context()); connect.CodeOf(err) != connect.CodeDataLoss {
		t.Errorf("the released host answers with %v", err)
	}
	l.startNew()
	old.terminate()
	l.mustWrite()
	l.want("onn 2")
	refused()

	if l.joinDuringTransaction() {
		l.want("onnn 3")
	} else {
		l.want("onn 2")
	}
}

// forgetExclusion takes back in both stores that released nodes must not host shelves.
func (l *library) forgetExclusion(node *cajun.Node) {
	stores, ctx := engine.PartsOf(node.Runtime()).Indexes(), l.t.Context()
	space, err := metadata.NewSpace(cajun.DefaultCluster)
	if err != nil {
		l.t.Fatal(err)
	}
	const name = probev1cajun.ShelfKind
	record, err := proto.Marshal(&statev1.Kind{Shards: 8, Hash: placement.HashName, Names: []string{name}})
	if err != nil {
		l.t.Fatal(err)
	}
	c := state.Commit{Actor: state.Actor{Shard: state.Shard{Kind: "cajun.state.v1.Kind"}, Key: "kinds"},
		Fence: state.Fence{Epoch: 1, Session: "kinds"}, Put: []state.Row{{Name: name, Value: record}}}
	kinds, err := stores.State.Load(ctx, c.Actor, c.Fence)
	if c.Version = kinds.Version; err == nil {
		err = stores.State.Commit(ctx, []state.Commit{c})
	}
	if err == nil {
		_, err = l.metadata.Commit(ctx, metadata.Txn{Then: []metadata.Op{metadata.Put(space.Kind(name), record, 0)}})
	}
	if err != nil {
		l.t.Fatal(err)
	}
}

// joinDuringTransaction writes a row in a transaction, starts a released node, and changes a busy actor there. So that node is asked
// to store the transaction. It reports whether the busy actor has the change.
func (l *library) joinDuringTransaction() (isStored bool) {
	greeter := greeterv1cajun.NewGreeterPid(l.client, "busy")
	greet := func(ctx context.Context, level guarantee.Level) (uint64, error) {
		reply, err := greeter.Greet(cajun.WithLevel(ctx, level), new(greeterv1.GreetRequest))
		return reply.GetGreetings(), err
	}
	ctx, cancel := context.WithTimeout(l.t.Context(), patience)
	var load sync.WaitGroup
	var old *process
	_ = cajun.Atomically(ctx, l.client, func(inside context.Context) error {
		if old != nil {
			cancel() // further attempts would wait for the end of the released node
			return ctx.Err()
		}
		if err := l.write(inside); err != nil {
			l.t.Fatal(err)
		}
		old = l.startOld()
		busy := make(chan bool, 1)
		for range 16 {
			load.Go(func() {
				for ctx.Err() == nil {
					if n, _ := greet(ctx, guarantee.AtLeastOnce); n > 100 {
						select {
						case busy <- true:
						default:
						}
					}
				}
			})
		}
		select {
		case <-busy:
		case <-ctx.Done():
		}
		_, err := greet(inside, guarantee.ExactlyOnce)
		return err
	})
	cancel()
	load.Wait()
	n, err := greet(l.t.Context(), guarantee.ExactlyOnce)
	if err != nil {
		l.t.Fatal(err)
	}
	l.t.Logf("the busy actor has %d changes of the transaction", n-1)
	return n > 1
}
