package turns

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectinprocess"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// await calls AwaitCommit of the API for operators on the client.
func (w *liveRooms) await(key string, ticket uint64) (uint64, error) {
	reply, err := extend.Engine(w.client).Live().AwaitCommit(w.TB.Context(), &adminv1.AwaitCommitRequest{Kind: "live.v1.Room", Key: key, Ticket: ticket})
	return reply.GetTicket(), err
}

// TestAwaitCommit changes rooms on all nodes, alone and in a transaction that another node stores.
func TestAwaitCommit(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		admin := extend.Engine(w.client).Admin()
		nested := func(key, value string) {
			w.run("root", w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
				r.state.Number++
				return r.other(key).Write(ctx, &liveText{Text: value})
			}))
		}
		for i := range 24 {
			key, write := fmt.Sprint("room", i/2), []func(key, value string){w.write, nested}[i%2]
			first, _ := w.await(key, 0)
			var page sync.WaitGroup
			page.Go(func() {
				began := time.Now()
				second, err := w.await(key, first)
				if err != nil || second == first || time.Since(began) > time.Second+moment {
					t.Errorf("%d: the wait has ended after %v with the error %v", i, time.Since(began), err)
				}
				if actor, err := admin.GetActor(t.Context(), &adminv1.GetActorRequest{Kind: "live.v1.Room", Key: key}); actor.GetVersion() != uint64(1+i%2) {
					t.Errorf("%d: after the wait, the actor is %v, %v", i, actor, err)
				}
			})
			harness.Pass(time.Second)
			write(key, fmt.Sprint(i))
			page.Wait()
			began := time.Now()
			if second, _ := w.await(key, first); second == first || time.Since(began) > moment {
				t.Errorf("%d: a commit between two waits is missed", i)
			}
		}
	})
}

// TestAwaitCommitLeavesActorsAlone looks at a room for longer than its idle_timeout.
func TestAwaitCommitLeavesActorsAlone(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.write("a", "1")
		first, _ := w.await("a", 0)
		for began := time.Now(); time.Since(began) < 4*time.Minute; {
			asked := time.Now()
			if ticket, err := w.await("a", first); ticket != first || time.Since(asked) < time.Second {
				t.Fatalf("the wait has ended without a commit, with the error %v", err)
			}
		}
		actor, err := extend.Engine(w.client).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: "live.v1.Room", Key: "a"})
		if err != nil || actor.GetActor().GetInMemory() || w.activations.Load() != 1 {
			t.Errorf("after %d activations, the actor is %v, %v", w.activations.Load(), actor, err)
		}
	})
}

// TestAwaitCommitIsBounded also checks that waits leave room for other requests of operators.
func TestAwaitCommitIsBounded(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.write("a", "1")
		ticket, _ := w.await("a", 0)
		var pages sync.WaitGroup
		for range 64 {
			pages.Go(func() { _, _ = w.await("a", ticket) })
		}
		harness.Pass(moment)
		if _, err := w.await("a", ticket); connect.CodeOf(err) != connect.CodeResourceExhausted {
			t.Errorf("a wait above the bound has the error %v", err)
		}
		if _, err := extend.Engine(w.client).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: "live.v1.Room", Key: "a"}); err != nil {
			t.Error(err)
		}
		pages.Wait()
		var err error
		i := 0
		for ; err == nil && i <= 3*1024; i++ {
			_, err = w.await(fmt.Sprint(i), 0)
		}
		if i < 1024 || connect.CodeOf(err) != connect.CodeResourceExhausted {
			t.Errorf("after %d actors, the error is %v", i, err)
		}
		harness.Pass(11 * time.Second)
		if _, err := w.await(fmt.Sprint(i-1), 0); err != nil {
			t.Errorf("old tickets stay: %v", err)
		}
	})
}

func TestOperatorContinuesLogThatHasBegunAnew(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		server := connect.NewServer()
		adminv1connect.RegisterLiveServiceHandler(server, extend.Engine(w.client).Live())
		client := adminv1connect.NewLiveServiceClient(connect.NewClient(connectinprocess.New(server)))
		// watch checks the first results of a stream, and returns the position after the first one.
		watch := func(from []byte, want ...string) (position []byte) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			stream, err := client.WatchCall(ctx, &adminv1.WatchCallRequest{Kind: "live.v1.Room", Key: "log", Method: "Messages", Position: from})
			if err != nil {
				t.Fatal(err)
			}
			defer stream.Close()
			for len(want) > 0 {
				reply, err := stream.Receive()
				if err == nil && reply.GetPosition() == nil {
					continue
				}
				if got := reply.GetReplyJson() + reply.GetError(); !strings.Contains(got, want[0]) {
					t.Fatalf("got %q, %v, want %q", got, err, want[0])
				}
				want = want[1:]
				if position == nil {
					position = reply.GetPosition()
				}
			}
			return position
		}
		w.run("log", w.appending("old"))
		position := watch(nil, "old")
		if _, err := extend.Engine(w.client).Admin().DeleteActor(t.Context(), &adminv1.DeleteActorRequest{Kind: "live.v1.Room", Key: "log"}); err != nil {
			t.Fatal(err)
		}
		w.run("log", w.appending("young"))
		watch(watch(position, "has begun anew", "young"), "young")
	})
}
