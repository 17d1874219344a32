package engine_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectinprocess"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

const everything = `rows: "a.$Rows" history: true unique: "n"`

// dropKind plans a drop and makes it. It returns the plan.
func dropKind(ctx context.Context, n *cajun.Node, kind string, undeclared bool) (plan []string, err error) {
	server := connect.NewServer()
	adminv1connect.RegisterDropServiceHandler(server, extend.Engine(n).Drops())
	client := adminv1connect.NewDropServiceClient(connect.NewClient(connectinprocess.New(server)))
	planned, err := client.PlanDrop(ctx, &adminv1.PlanDropRequest{Kind: kind, Undeclared: undeclared})
	if err != nil {
		return nil, err
	}
	for _, w := range planned.GetStored() {
		plan = append(plan, w.GetMethod()+w.GetData()+": "+storedwork.Text(w))
	}
	stream, err := client.DropKind(ctx, &adminv1.DropKindRequest{Kind: kind, Undeclared: undeclared, Collections: planned.GetCollections()})
	for err == nil {
		_, err = stream.Receive()
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return plan, err
}

// fill stores each sort of data in the kind a.Shop, and stops its host.
func (s *shops) fill(r *release) {
	node := s.mustStart(r.host)
	defer node.Close()
	for n := range int64(3) {
		s.send(r, node, fmt.Sprint("k", n), "Add", n+1)
	}
	s.changeQueue(node, "k0", "Book", link.TaskPauseQueue)
	for n := range int64(150) {
		s.send(r, node, "k0", "Book", n)
	}
	s.send(r, node, "k1", "Collect", 1)
	time.Sleep(time.Second)
}

// rowsOf counts the stored rows of a collection of an actor.
func (s *shops) rowsOf(key string, number uint32) (n int) {
	for shard := range uint32(8) {
		page, _ := s.state.Rows(s.t.Context(), state.RowQuery{Actor: state.Actor{Shard: state.Shard{Kind: "a.Shop", Number: shard}, Key: key},
			Collection: uint64(number) << 32, Spans: []state.Span{state.AllKeys()}, Limit: 1000})
		n += len(page.Rows)
	}
	return n
}

func (s *shops) entriesOf(index string) int {
	found, err := s.state.Find(s.t.Context(), state.Range{Kind: "a.Shop", Index: index, Limit: 1000})
	s.check(nil, err)
	return len(found)
}

func TestDropLeavesNothing(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		shop := s.release(shopSource("a", everything, ""))
		s.fill(shop)
		operator := s.mustStart(cells[number]())
		host := s.mustStart(shop.host, cajun.WithName("host"))
		if _, err := dropKind(t.Context(), operator, "a.Shop", false); connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.HasSuffix(err.Error(), "host a.Shop: host") {
			t.Errorf("with a host, the error is %v", err)
		}
		s.send(shop, operator, "k2", "Add", 0) // the operator's node now has a route to the kind
		host.Close()
		time.Sleep(40 * time.Second)
		plan, err := dropKind(t.Context(), operator, "a.Shop", false)
		if want := "[collection entries = 1: 3 actors history: 3 actors : 3 actors Book: 150 elements of queues Collect: 1 process]"; fmt.Sprint(plan) != want || err != nil {
			t.Errorf("the plan is %v, and the error %v", plan, err)
		}
		time.Sleep(time.Second)
		if unservedOf(t, operator) != nil {
			t.Errorf("these are still reported: %v", unservedOf(t, operator))
		}
		keys, err := s.metadata.List(t.Context(), "/cajun/")
		if slices.ContainsFunc(keys.Entries, func(e metadata.Entry) bool { return strings.Contains(e.Key, "a.Shop") }) || err != nil {
			t.Errorf("the metadata store still has the kind: %v", err)
		}
		if n := s.rowsOf("k0", 1) + s.rowsOf("k0", rowspec.HistoryNumber) + s.entriesOf("*") + s.entriesOf(shop.kind.Indexes[0].Name); n > 0 {
			t.Errorf("%d rows and entries are left", n)
		}
		// The name, the shards, the declarations and the unique values are free.
		s.mustStart(s.release(strings.Replace(shopSource("a", everything, ""), "shards: 8", "shards: 3", 1)).host)
		for n := range int64(3) {
			s.wantSum(shop, operator, fmt.Sprint("k", n), "Add", "k", 1)
			s.send(shop, operator, fmt.Sprint("k", n), "Add", 3-n)
		}
		time.Sleep(2 * processSleep)
		s.wantWork("k1")
	})
}

// TestMessagesForDroppedKindBecomeDeadLetters drops a kind for which another one has a message. The sender runs meanwhile, or starts later.
func TestMessagesForDroppedKindBecomeDeadLetters(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		withShops(t, func(t *testing.T, s *shops) {
			shop := s.release(shopSource("a", "", ""))
			s.mustStart(shop.host).Close()
			var node *cajun.Node
			sender := newRelease(t, shopSource("b", "", ""), func(ctx context.Context, _ *instance, _ string, _, _ protoreflect.Message) error {
				_, err := shop.call(ctx, node, "k", "Book", withNumber(1))
				return err
			})
			node = s.mustStart(sender.host)
			s.send(sender, node, "s", "Add", 1)
			began := time.Now()
			if _, err := extend.Engine(node).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: "a.Shop", Key: "k"}); time.Since(began) > time.Second ||
				!strings.Contains(fmt.Sprint(err), "no live node") {
				t.Errorf("an operator who asks for an actor gets %v after %v", err, time.Since(began))
			}
			if restarts {
				node.Close()
			}
			s.check(dropKind(t.Context(), s.mustStart(), "a.Shop", false))
			if restarts {
				node = s.mustStart(sender.host)
			}
			time.Sleep(time.Minute)
			failures := dispatch.Of(extend.Engine(node)).Broadcast(t.Context(), &linkv1.BroadcastRequest{Message: &statev1.Message{Kind: "a.Shop"}, Keys: []string{"k"}})
			if len(failures) != 1 || !failures[0].GetIsFinal() {
				t.Errorf("a page of SendAll has the failures %v", failures)
			}
			s.mustStart(shop.host, s.asUnrelated(shop.host))
			time.Sleep(time.Minute)
			actor, err := extend.Engine(node).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: "b.Shop", Key: "s"})
			s.wantWork("k")
			if err != nil || len(actor.GetDeadLetters()) != 1 || !strings.Contains(actor.String(), "does not have the kind a.Shop any more") {
				t.Errorf("after a restart: %t, the sender is %v, %v", restarts, actor, err)
			}
		})
	}
}

// storeWith calls hook before each commit that removes an actor of a.Shop, which then fails with its error.
func storeWith(store *memstate.Store, hook func() error) cajun.Option {
	return cajun.WithState(statetest.Wrap(store, statetest.Hooks{Before: func(_ context.Context, call statetest.Call) error {
		if call.Method == statetest.Commit && call.Commits[0].Remove && call.Commits[0].Actor.Shard.Kind == "a.Shop" {
			return hook()
		}
		return nil
	}}))
}

func TestInterruptedDropKeepsHostsAway(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		shop := s.release(shopSource("a", everything, ""))
		s.fill(shop)
		broken := s.mustStart(storeWith(s.state, func() error { return errors.New("broken") }))
		if _, err := dropKind(t.Context(), broken, "a.Shop", false); !strings.Contains(fmt.Sprint(err), "drop it again") {
			t.Errorf("the error is %v", err)
		}
		if _, err := s.start(shop.host); !strings.Contains(fmt.Sprint(err), "run cajun drop a.Shop again") {
			t.Errorf("a host gets the error %v", err)
		}
		s.check(dropKind(t.Context(), s.mustStart(), "a.Shop", false))
		s.wantSum(shop, s.mustStart(shop.host), "k2", "Add", "k", 1)
	})
}

// TestSlowDropSparesNextKind holds a drop until another one has ended, and a new kind with that name has the same actors again.
func TestSlowDropSparesNextKind(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		shop := s.release(shopSource("a", "", ""))
		store := func() {
			node := s.mustStart(shop.host)
			s.wantSum(shop, node, "a", "Add", "first", 1)
			node.Close()
		}
		store()
		slow := s.mustStart(storeWith(s.state, sync.OnceValue(func() error {
			_, err := dropKind(t.Context(), s.mustStart(), "a.Shop", false)
			store()
			return err
		})))
		if _, err := dropKind(t.Context(), slow, "a.Shop", false); err == nil {
			t.Error("the slow drop has succeeded")
		}
		s.wantSum(shop, s.mustStart(shop.host), "a", "Add", "second", 2)
	})
}

// TestKindIsDroppedBeforeHostJoins drops a kind when a node has registered it, and is no member yet.
func TestKindIsDroppedBeforeHostJoins(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		shop := s.release(shopSource("a", "", ""))
		operator := s.mustStart()
		s.fill(shop)
		synctest.Wait() // until the operator's node has seen the host leave
		_, err := s.start(shop.host, cajun.WithMetadata(heldMetadata{s.metadata, sync.OnceFunc(func() { s.check(dropKind(t.Context(), operator, "a.Shop", false)) })}))
		if !strings.Contains(fmt.Sprint(err), "is being dropped") {
			t.Errorf("the error is %v", err)
		}
	})
}

// asUnrelated returns the option that lets a program start, although its kind looks like a stored one in another package.
func (s *shops) asUnrelated(program cajun.Option) cajun.Option {
	s.t.Helper()
	_, err := s.start(program)
	code := regexp.MustCompile(`WithSchemaReset\("(\w+)"\)`).FindStringSubmatch(fmt.Sprint(err))
	if code == nil {
		s.t.Fatalf("Start = %v, want a refusal with a code", err)
	}
	return cajun.WithSchemaReset(code[1])
}

func TestLateAliasOfKind(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		first := s.release(shopSource("a", "", ""))
		forgot := s.release(shopSource("b", "", ""))
		mended := s.release(shopSource("b", `aliases: "a.Shop"`, ""))
		s.fill(first)
		client := s.mustStart(cajun.WithClientOnly())
		unrelated := s.asUnrelated(forgot.host)
		node := s.mustStart(forgot.host, unrelated, cajun.WithName("forgetful"))
		if _, err := s.start(mended.host); !strings.Contains(fmt.Sprint(err), "these nodes host b.Shop: forgetful") {
			t.Errorf("beside a host, the error is %v", err)
		}
		s.wantSum(forgot, client, "k2", "Add", "1", 1)
		node.Close()
		if _, err := s.start(mended.host); !strings.Contains(fmt.Sprint(err), "b.Shop has stored actors") || !strings.Contains(err.Error(), "cajun drop") {
			t.Errorf("with data, the error is %v", err)
		}
		node = s.mustStart(first.host)
		s.check(dropKind(t.Context(), node, "b.Shop", false))
		node.Close()
		s.mustStart(forgot.host, unrelated).Close()
		var nodes sync.WaitGroup
		for range 3 {
			nodes.Go(func() { s.mustStart(mended.host) })
		}
		nodes.Wait()
		s.wantSum(forgot, client, "k2", "Add", "2", 4)
	})
}

func TestRemovedOptionsLeaveNoData(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		full := s.release(shopSource("a", everything, ""))
		s.fill(full)
		old := s.mustStart(full.host)
		node := s.mustStart(s.release(shopSource("a", "", "")).host)
		if plan, _ := dropKind(t.Context(), node, "a.Shop", true); plan != nil {
			t.Errorf("beside a host that declares everything, the plan is %v", plan)
		}
		s.check(nil, old.Drain(t.Context()))
		time.Sleep(90 * time.Second)
		if n := s.entriesOf(full.kind.Indexes[0].Name); n > 0 || s.entriesOf("*") != 3 {
			t.Errorf("the removed index has %d entries, and the directory %d", n, s.entriesOf("*"))
		}
		if got := unservedOf(t, node); len(got) != 2 || s.rowsOf("k0", 1) == 0 || s.rowsOf("k0", rowspec.HistoryNumber) == 0 {
			t.Errorf("the rows and the history must stay, and these are reported: %v", got)
		}
		plan, err := dropKind(t.Context(), node, "a.Shop", true)
		if fmt.Sprint(plan) != "[collection entries = 1: 3 actors history: 3 actors]" || err != nil {
			t.Errorf("the plan is %v, and the error %v", plan, err)
		}
		time.Sleep(time.Minute)
		if n := s.rowsOf("k0", 1) + s.rowsOf("k2", rowspec.HistoryNumber); n > 0 || unservedOf(t, node) != nil {
			t.Errorf("%d rows are left, and these are reported: %v", n, unservedOf(t, node))
		}
		s.wantSum(full, node, "k2", "Add", "k", 4)
		s.changeQueue(node, "k0", "Book", link.TaskResumeQueue)
		time.Sleep(time.Second)
		s.mu.Lock()
		defer s.mu.Unlock()
		if len(s.work["k0"]) != 150 {
			t.Errorf("the queue has kept %d elements", len(s.work["k0"]))
		}
	})
}

func TestHistoryKeepsItsTTLWithoutOption(t *testing.T) {
	withShops(t, func(t *testing.T, s *shops) {
		s.fill(s.release(shopSource("a", "history: true history_ttl: {seconds: 120}", "")))
		node := s.mustStart(s.release(shopSource("a", "", "")).host)
		time.Sleep(time.Minute)
		if s.rowsOf("k2", rowspec.HistoryNumber) != 1 || unservedOf(t, node) != nil {
			t.Errorf("a young entry is gone, or these are reported: %v", unservedOf(t, node))
		}
		time.Sleep(2 * time.Minute)
		if s.rowsOf("k2", rowspec.HistoryNumber) != 0 {
			t.Error("an old entry is left")
		}
	})
}
