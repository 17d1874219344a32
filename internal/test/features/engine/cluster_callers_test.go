package engine_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// callers is a cluster that gets its nodes one by one. The test also has its own session, which sends link frames to
// the counter "a".
type callers struct {
	t       *testing.T
	stage   *stage
	network *memlink.Network
	meta    *memmeta.Store
	records *memstate.Store
	space   metadata.Space

	spy     *spy
	id      string
	session *member.Session
	frames  uint64
}

func newCallers(t *testing.T) *callers {
	space, err := metadata.NewSpace(cajun.DefaultCluster)
	if err != nil {
		t.Fatal(err)
	}
	return &callers{t: t, stage: newStage(), network: memlink.NewNetwork(), meta: memmeta.New(), records: memstate.New(), space: space,
		spy: &spy{responses: make(chan link.Response, 16)}, id: member.NewID()}
}

// start starts a node with its own view of the metadata store.
func (c *callers) start(meta metadata.Store) *cajun.Node {
	c.t.Helper()
	node, err := cajun.Start(c.t.Context(), c.stage.options(), cajun.WithMetadata(meta), cajun.WithState(c.records),
		cajun.WithTransport(c.network.Transport()), harness.Quiet(), neutral.Options(c.t))
	if err != nil {
		c.t.Fatal(err)
	}
	return node
}

// join makes the test's session a member.
func (c *callers) join() {
	c.t.Helper()
	var err error
	if c.spy.endpoint, err = c.network.Transport().Open(c.t.Context(), link.Config{Cluster: cajun.DefaultCluster, Session: c.id, Receiver: c.spy}); err != nil {
		c.t.Fatal(err)
	}
	c.session, err = member.Join(c.t.Context(), member.Config{Store: c.meta, Space: c.space, Member: member.Member{Session: c.id, ClientOnly: true}})
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *callers) leave() {
	c.t.Helper()
	if err := c.session.Close(context.Background()); err != nil { // the context of the test may have ended
		c.t.Fatal(err)
	}
}

// call repeats the only call of the test's session: add 10 to "a".
func (c *callers) call(owner *cajun.Node) link.Response {
	c.t.Helper()
	shard, owned := owner.Cluster().Owner(probev1cajun.NewCounterPid(owner, "a"))
	if !owned {
		c.t.Fatal("the actor has no owner")
	}
	members := owner.Cluster().Members
	me := members[slices.IndexFunc(members, func(m cajun.ClusterMember) bool { return m.Session == owner.ID() })]
	payload, _ := proto.Marshal(&probev1.AddRequest{Amount: 10})
	c.frames++
	got := c.spy.ask(c.t, link.Peer{Session: owner.ID(), Address: me.Address}, link.Request{ID: c.frames, Kind: probev1cajun.CounterKind, Key: "a",
		Method: "AddOnce", Shard: shard.Number, Epoch: shard.Epoch,
		Envelope:  link.Envelope{CallID: guarantee.CallID{Sequence: 1}, Level: guarantee.ExactlyOnce},
		Watermark: 1, Repeat: c.frames > 1, Payload: payload})
	if len(got) != 1 {
		c.t.Fatalf("%d responses, want 1", len(got))
	}
	return got[0]
}

// rows returns the names of the stored rows of "a".
func (c *callers) rows(owner *cajun.Node) []string {
	c.t.Helper()
	return rowsOf(c.t, c.records, owner, probev1cajun.NewCounterPid(owner, "a"))
}

// rowsOf returns the names of an actor's stored rows. The node must know the owner of the actor.
func rowsOf(t testing.TB, records state.Store, node *cajun.Node, actor interface {
	cajun.Target
	fmt.Stringer
}) (names []string) {
	t.Helper()
	shard, _ := node.Cluster().Owner(actor)
	kind, key, _ := strings.Cut(actor.String(), "/")
	kept, err := records.Load(t.Context(), state.Actor{Shard: state.Shard{Kind: kind, Number: shard.Number}, Key: key},
		state.Fence{Epoch: shard.Epoch, Session: shard.Owner})
	if fenced := new(state.FencedError); errors.As(err, &fenced) && fenced.Current == (state.Fence{}) {
		return nil // nobody has ever called an actor of the shard
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range kept.Rows {
		names = append(names, r.Name)
	}
	return names
}

// blind is a metadata store whose watches do not report the end of one session.
type blind struct {
	metadata.Store
	session string
}

func (b blind) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	in := b.Store.Watch(ctx, prefix, after)
	out := make(chan metadata.Batch)
	go func() {
		defer close(out)
		for batch := range in {
			batch.Events = slices.DeleteFunc(slices.Clone(batch.Events), func(e metadata.Event) bool {
				return e.Deleted && strings.HasSuffix(e.Entry.Key, b.session)
			})
			select {
			case out <- batch:
			case <-ctx.Done():
			}
		}
	}()
	return out
}

// late is a metadata store whose watch of the members stops while on is true.
type late struct {
	metadata.Store
	members string
	on      *atomic.Bool
}

func (l late) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	in := l.Store.Watch(ctx, prefix, after)
	out := make(chan metadata.Batch)
	go func() {
		defer close(out)
		for batch := range in {
			if prefix == l.members && l.on.Load() {
				<-ctx.Done()
			}
			select {
			case out <- batch:
			case <-ctx.Done():
			}
		}
	}()
	return out
}

// TestCallsOfEndedSessions checks that an actor forgets the calls of a session after the session has ended. Later
// repeats of these calls must be refused, also by a next owner that did not see the end of the session.
func TestCallsOfEndedSessions(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := newCallers(t)
		c.join()
		defer c.spy.endpoint.Close()
		first := c.start(c.meta)
		defer first.Close()
		refused := func(what string, r link.Response) {
			t.Helper()
			if r.Outcome != guarantee.NotExecuted || r.Code == 0 || !strings.Contains(r.Message, "not a member") {
				t.Errorf("%s: the response is %+v, want a refusal because the caller is no member", what, r)
			}
		}
		wantSum(t, probev1cajun.NewCounterPid(first, "a"), 0, 0)
		for range 2 {
			if r := c.call(first); r.Code != 0 {
				t.Fatalf("the call failed: %+v", r)
			}
		}
		wantSum(t, probev1cajun.NewCounterPid(first, "a"), 10, 1)
		next := c.start(blind{c.meta, c.id}) // this node sees the session while it is a member
		defer next.Close()
		<-time.After(balanceTime)
		c.leave()
		<-time.After(balanceTime)
		refused("after the session's end", c.call(first))
		if got := c.rows(first); !slices.Contains(got, "c/"+c.id) {
			t.Errorf("rows before the next commit: %q", got)
		}
		if _, err := probev1cajun.NewCounterPid(first, "a").Add(t.Context(), &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		if got := c.rows(first); len(got) != 0 {
			t.Errorf("rows after the next commit: %q", got)
		}
		if err := first.Drain(t.Context()); err != nil {
			t.Fatal(err)
		}
		wantSum(t, probev1cajun.NewCounterPid(next, "a"), 11, 2)
		refused("at the next owner", c.call(next))
		wantSum(t, probev1cajun.NewCounterPid(next, "a"), 11, 2)
	})
}

// TestCallersUnknownToTheOwner checks that an owner accepts calls of a new session before it has heard that the
// session joined. The session must not be taken for an ended one.
func TestCallersUnknownToTheOwner(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := newCallers(t)
		first := c.start(c.meta)
		defer first.Close()
		wantSum(t, probev1cajun.NewCounterPid(first, "a"), 0, 0)
		behind := late{c.meta, c.space.Members(), new(atomic.Bool)}
		next := c.start(behind)
		defer next.Close()
		<-time.After(balanceTime)
		behind.on.Store(true)
		c.join()
		defer c.spy.endpoint.Close()
		defer c.leave()
		eventually(t, "the owner accepts the call", func() bool { return c.call(first).Code == 0 })
		if err := first.Drain(t.Context()); err != nil {
			t.Fatal(err)
		}
		if _, err := probev1cajun.NewCounterPid(next, "a").Add(t.Context(), &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		eventually(t, "the next owner accepts the call", func() bool { return c.call(next).Code == 0 })
		wantSum(t, probev1cajun.NewCounterPid(next, "a"), 11, 2)
	})
}
