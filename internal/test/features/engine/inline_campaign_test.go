package engine_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"runtime"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// turnsCampaign calls a few actors from many goroutines. The handlers call, send, panic, hang or passivate, and the
// node loses its connections now and then.
type turnsCampaign struct {
	*probes
	client *cajun.Node
	// running counts the present turns of each actor.
	running sync.Map
}

const campaignActors = 12

// TestTurnsCampaign checks that an actor runs one turn at a time, that callers return at their deadlines, and that
// all actors reply at the end.
func TestTurnsCampaign(t *testing.T) {
	seeds(t, func(t *testing.T, rnd *rand.Rand) {
		w := startProbes(t, 1)
		c := &turnsCampaign{probes: w, client: w.Client()}
		c.on("any", c.handle)
		c.on("send", func(ctx context.Context, self *cajun.Self) error {
			return counterFrom(self, "receiver").NoteSure(ctx, &probev1.AddRequest{})
		})
		for i := range campaignActors {
			prove(t, c.echo(w.Node(0), i))
		}
		// This call may block its caller, because the runtime does not know yet that the handler uses the store.
		_, _ = c.echo(w.Node(0), 0).Echo(testContext(t), &probev1.EchoRequest{Text: "send"})
		_, _ = c.echo(w.Node(0), 0).EchoSure(testContext(t), &probev1.EchoRequest{Text: "send"})
		var callers sync.WaitGroup
		for range 8 {
			own := rand.New(rand.NewPCG(rnd.Uint64(), 0))
			callers.Go(func() {
				for range 200 {
					c.call(t, own)
				}
			})
		}
		for range 5 {
			<-time.After(time.Duration(rnd.IntN(40)) * time.Millisecond)
			w.Pause(0)
			<-time.After(time.Duration(rnd.IntN(150)) * time.Millisecond)
			w.Resume(0)
		}
		callers.Wait()
		<-time.After(5 * time.Minute) // longer than all unfinished turns take
		for i := range campaignActors {
			if _, err := c.echo(c.client, i).Echo(testContext(t), &probev1.EchoRequest{}); err != nil {
				t.Errorf("actor %d does not reply after the campaign: %v", i, err)
			}
			if _, err := counterFrom(w.Node(0), fmt.Sprint(i)).Add(testContext(t), &probev1.AddRequest{}); err != nil {
				t.Errorf("counter %d does not reply after the campaign: %v", i, err)
			}
		}
	})
}

func (c *turnsCampaign) echo(from cajun.Caller, i int) probev1cajun.EchoPid {
	return probev1cajun.NewEchoPid(from, fmt.Sprint(i))
}

// handle runs in each turn. The header "what" of the call chooses the action.
func (c *turnsCampaign) handle(ctx context.Context, self *cajun.Self) (err error) {
	call, _ := cajun.CallFrom(ctx)
	n, _ := c.running.LoadOrStore(call.Kind+self.Key(), new(atomic.Int32))
	turns := n.(*atomic.Int32)
	if turns.Add(1) != 1 {
		c.Errorf("%s/%s runs two turns at the same time", call.Kind, self.Key())
	}
	defer turns.Add(-1)
	what, _ := strconv.Atoi(call.Header("what"))
	next := c.echo(self, what%campaignActors)
	ctx = cajun.WithHeader(ctx, "what", fmt.Sprint(what/7))
	switch {
	case what%100 > 10:
		return nil
	case what%100 == 0:
		panic("the test asked for this panic")
	case what%100 == 1:
		self.Passivate()
	case what%100 == 2:
		<-ctx.Done()
		return ctx.Err()
	case what%100 == 3 && len(call.Header("outermost")) > 0:
		runtime.Goexit()
	case what%100 == 4:
		return errRehearsed
	case what%100 == 5:
		return counterFrom(self, key(next)).NoteSure(ctx, &probev1.AddRequest{})
	case what%100 == 6:
		_, err = next.EchoSure(ctx, &probev1.EchoRequest{Text: "any"})
	default:
		_, err = next.Echo(ctx, &probev1.EchoRequest{Text: "any"})
	}
	return err
}

// call makes a call and checks that it returns at its deadline at the latest.
func (c *turnsCampaign) call(t *testing.T, rnd *rand.Rand) {
	from := []cajun.Caller{c.Node(0), c.Node(0), c.client}[rnd.IntN(3)]
	a := rnd.IntN(campaignActors)
	method := rnd.IntN(5)
	limit := time.Duration(5+rnd.IntN(60)) * time.Millisecond
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	if rnd.IntN(20) == 0 {
		limit /= 2
		time.AfterFunc(limit, cancel)
	}
	ctx = cajun.WithHeader(cajun.WithHeader(ctx, "what", fmt.Sprint(rnd.IntN(1e9))), "outermost", "yes")
	began := time.Now()
	done := make(chan struct{})
	go func() { // a handler may end this goroutine
		defer close(done)
		switch e, n := c.echo(from, a), counterFrom(from, fmt.Sprint(a)); method {
		case 0, 1:
			_, _ = e.Echo(ctx, &probev1.EchoRequest{Text: "any"})
		case 2:
			_, _ = e.EchoSure(ctx, &probev1.EchoRequest{Text: "any"})
		case 3:
			_, _ = n.Get(ctx, &probev1.GetRequest{Script: "any"})
		case 4:
			_, _ = n.Add(ctx, &probev1.AddRequest{Script: "any"})
		}
	}()
	<-done
	if took := time.Since(began); took > limit+time.Millisecond {
		t.Errorf("method %d of actor %d returned after %v, want at most %v", method, a, took, limit)
	}
}
