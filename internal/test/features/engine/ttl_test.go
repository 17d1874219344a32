package engine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

const ttl = time.Hour

var (
	brief     = &cajun.Kind{Name: "probe.v1.Brief", IdleTimeout: time.Minute, TTL: ttl, Shards: 4}
	briefAdd  = cajun.NewMethod[*probev1.AddRequest, *probev1.AddReply](brief, "Add", cajun.MethodOptions{})
	briefGet  = cajun.NewMethod[*probev1.GetRequest, *probev1.AddReply](brief, "Get", cajun.MethodOptions{NoSideEffects: true})
	briefNote = cajun.NewOneWay[*probev1.AddRequest](brief, "Note", cajun.MethodOptions{})
)

// TestTTL reads, keeps and forgets actors of a kind with a ttl, while their nodes are killed. An actor disappears soon
// after its ttl, and never earlier.
func TestTTL(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	harness.FakeTime(t, func(t *testing.T) {
		ctx := t.Context()
		s := newStage()
		store := memstate.New()
		c := harness.Start(t, 3, cajun.WithState(store), cajun.HostWithState(brief,
			func(self *cajun.Self, st *probev1.CounterState) (*counter, error) {
				return &counter{stage: s, self: self, state: st}, nil
			}, cajun.Handle(briefAdd, (*counter).Add), cajun.Handle(briefGet, (*counter).Get),
			cajun.HandleOneWay(briefNote, (*counter).Note)))
		pid := func(key string) cajun.Pid { return cajun.NewPid(c.Node(0), brief, key) }
		sum := func(key string) int64 {
			r, err := briefGet.Call(ctx, pid(key), new(probev1.GetRequest))
			if err != nil {
				t.Fatal(err)
			}
			return r.GetSum()
		}
		listed := func() (keys []string) {
			found, err := store.Find(ctx, state.Range{Kind: brief.Name, Index: "*", Limit: 100})
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range found {
				keys = append(keys, f.Actor.Key)
			}
			return keys
		}
		for _, key := range []string{"forgotten", "read", "timer"} {
			if _, err := briefAdd.Call(ctx, pid(key), &probev1.AddRequest{Amount: 1}); err != nil {
				t.Fatal(err)
			}
		}
		note := func(ctx context.Context, r *probev1.AddRequest) error { return briefNote.Send(ctx, pid("timer"), r) }
		if err := cajun.Schedule(ctx, note, &probev1.AddRequest{Amount: 1}, cajun.Timer{Name: "t", After: 4 * ttl}); err != nil {
			t.Fatal(err)
		}
		for n := range 12 {
			<-time.After(ttl / 3)
			if sum("read") != 1 {
				t.Fatal("an actor was deleted although it was read")
			}
			switch {
			case n == 1 && fmt.Sprint(listed()) != "[forgotten read timer]":
				t.Errorf("an actor was deleted before its ttl: %v", listed())
			case n == 3 && fmt.Sprint(listed()) != "[read timer]":
				t.Errorf("after %v without a call, these actors are stored: %v", 4*ttl/3, listed())
			case n%4 == 2:
				c.Crash(1 + n%2)
			}
		}
		<-time.After(ttl / 4)
		if got := sum("timer"); got != 2 {
			t.Errorf("the actor with a timer has the sum %d", got)
		}
		last := time.Now()
		for len(listed()) > 0 {
			<-time.After(time.Minute)
			if since := time.Since(last); since > 2*ttl {
				t.Fatalf("after %v these actors are stored: %v", since, listed())
			}
		}
		if since := time.Since(last); since < ttl*3/4 { // the last read of the first actor was a quarter earlier
			t.Errorf("all actors were deleted after %v", since)
		}
	})
}

// TestCallsAtTTL calls actors at the time at which they are deleted. A reply shows either the whole state or an empty
// one, and an actor that was called is there for another ttl.
func TestCallsAtTTL(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newStage()
		c := harness.Start(t, 2, cajun.HostWithState(brief,
			func(self *cajun.Self, st *probev1.CounterState) (*counter, error) {
				return &counter{stage: s, self: self, state: st}, nil
			}, cajun.Handle(briefAdd, (*counter).Add), cajun.Handle(briefGet, (*counter).Get),
			cajun.HandleOneWay(briefNote, (*counter).Note)))
		var deleted atomic.Int32
		var all sync.WaitGroup
		defer func() {
			if n := deleted.Load(); n == 0 || n == 60 {
				t.Errorf("%d of 60 actors were deleted before the second call", n)
			}
		}()
		defer all.Wait()
		for n := range 60 {
			all.Go(func() {
				pid := cajun.NewPid(c.Node(0), brief, fmt.Sprint("actor", n))
				add := func() int64 {
					r, err := briefAdd.Call(t.Context(), pid, &probev1.AddRequest{Amount: 1})
					if err != nil {
						t.Error(err)
					}
					return r.GetSum()
				}
				add()
				<-time.After(ttl + time.Duration(n)*ttl/16/12)
				sum := add()
				if sum == 1 {
					deleted.Add(1)
				}
				<-time.After(ttl - time.Second)
				if next := add(); next != sum+1 {
					t.Errorf("the sum was %d and then %d: an actor was deleted after %v", sum, next, ttl-time.Second)
				}
			})
		}
	})
}

// releases is a cluster of one node, which is replaced by other releases of a program. They differ in the ttl of a kind
// and in its indexes.
type releases struct {
	*testing.T
	members metadata.Store
	records *memstate.Store
	network *memlink.Network
	node    *cajun.Node
	add     *cajun.Method[*probev1.AddRequest, *probev1.AddReply]
}

// inReleases runs a test in fake time.
func inReleases(t *testing.T, f func(r *releases)) {
	harness.FakeTime(t, func(t *testing.T) {
		r := &releases{T: t, members: memmeta.New(), records: memstate.New(), network: memlink.NewNetwork()}
		defer r.members.Close()
		defer func() { r.node.Close() }()
		f(r)
	})
}

// deploy replaces the node.
func (r *releases) deploy(ttl time.Duration, indexes ...rpc.Index) {
	r.Helper()
	if r.node != nil {
		if err := errors.Join(r.node.Drain(r.Context()), r.node.Close()); err != nil {
			r.Fatal(err)
		}
	}
	kind := &cajun.Kind{Name: brief.Name, IdleTimeout: time.Minute, TTL: ttl, Shards: 4, Indexes: indexes}
	r.add = cajun.NewMethod[*probev1.AddRequest, *probev1.AddReply](kind, "Add", cajun.MethodOptions{})
	s := newStage()
	var err error
	r.node, err = cajun.Start(testContext(r.T), cajun.WithMetadata(r.members), cajun.WithState(r.records),
		cajun.WithTransport(r.network.Transport()), cajun.HostWithState(kind,
			func(self *cajun.Self, st *probev1.CounterState) (*counter, error) {
				return &counter{stage: s, self: self, state: st}, nil
			}, cajun.Handle(r.add, (*counter).Add)), neutral.Options(r.T))
	if err != nil {
		r.Fatal(err)
	}
}

// fill calls ten actors.
func (r *releases) fill() {
	r.Helper()
	for i := range 10 {
		pid := cajun.NewPid(r.node, &cajun.Kind{Name: brief.Name}, fmt.Sprint(i))
		if _, err := r.add.Call(r.Context(), pid, &probev1.AddRequest{Amount: 1}); err != nil {
			r.Fatal(err)
		}
	}
}

// wantStored checks the number of stored actors.
func (r *releases) wantStored(want int, when string) {
	r.Helper()
	found, err := r.records.Find(r.Context(), state.Range{Kind: brief.Name, Index: "*", Limit: 100})
	if err != nil || len(found) != want {
		r.Fatalf("%s, %d actors are stored, want %d: %v", when, len(found), want, err)
	}
}

// TestNewTTL adds a ttl to a kind with stored actors. They are deleted without a call.
func TestNewTTL(t *testing.T) {
	inReleases(t, func(r *releases) {
		r.deploy(0)
		r.fill()
		<-time.After(2 * ttl)
		r.wantStored(10, "without a ttl")
		r.deploy(ttl)
		<-time.After(ttl / 2)
		r.wantStored(10, "before the end of the ttl")
		<-time.After(ttl)
		r.wantStored(0, "after the ttl")
	})
}

// TestTTLBeginsWithEachAddition removes a ttl and adds it again. The time before that does not count, because the store
// does not know when the actors were read meanwhile.
func TestTTLBeginsWithEachAddition(t *testing.T) {
	inReleases(t, func(r *releases) {
		r.deploy(ttl)
		r.fill()
		<-time.After(ttl / 10)
		r.deploy(0)
		<-time.After(2 * ttl)
		r.deploy(ttl)
		<-time.After(ttl / 2)
		r.wantStored(10, "before the end of the second ttl")
		<-time.After(ttl)
		r.wantStored(0, "after the second ttl")
	})
}

// TestNewIndexIsNoUse adds an index to a kind with a ttl. The actors are stored again, but they were not used.
func TestNewIndexIsNoUse(t *testing.T) {
	inReleases(t, func(r *releases) {
		r.deploy(ttl)
		r.fill()
		<-time.After(ttl * 8 / 10)
		r.deploy(ttl, rpc.Index{Name: "1:int"})
		<-time.After(ttl / 10)
		r.wantStored(10, "before the end of the ttl")
		<-time.After(ttl * 4 / 10)
		r.wantStored(0, "after the ttl")
	})
}
