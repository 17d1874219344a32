package deadletters

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

type number = wrapperspb.Int64Value

// An office sends letters to itself or to another one. The first failure of Receive makes a dead letter.
var (
	offices = &cajun.Kind{Name: "post.v1.Office", Delivery: guarantee.ExactlyOnce}
	receive = cajun.NewOneWay[*number](offices, "Receive", cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 1}})
	send    = cajun.NewMethod[*number, *number](offices, "Send", cajun.MethodOptions{})
	sum     = cajun.NewMethod[*number, *number](offices, "Sum", cajun.MethodOptions{NoSideEffects: true})
	shut    = cajun.NewMethod[*number, *number](offices, "Shut", cajun.MethodOptions{})
)

// perSend is the number of letters that a call of Send sends.
const perSend = 50

type office struct {
	*post
	self  *cajun.Self
	state *number
}

// Send sends letters with the following numbers.
func (o *office) Send(ctx context.Context, r *number) (*number, error) {
	for n := range int64(perSend) {
		if err := receive.Send(ctx, cajun.NewPid(o.self, offices, o.to), wrapperspb.Int64(r.GetValue()+n+1)); err != nil {
			return nil, err
		}
	}
	return r, nil
}

func (o *office) Receive(_ context.Context, r *number) error {
	if o.isSlow.Load() {
		<-time.After(time.Second)
	}
	if o.refuses.Load() {
		return errors.New("the office is closed")
	}
	o.state.Value += r.GetValue()
	return nil
}

func (o *office) Sum(context.Context, *number) (*number, error) { return o.state, nil }

func (o *office) Shut(ctx context.Context, r *number) (*number, error) { return r, o.self.Delete(ctx) }

// post is a cluster in which the office "a" sends letters.
type post struct {
	*cajuntest.Cluster
	t     *testing.T
	store *losingStore
	to    string
	// refuses makes the handler of letters fail, and isSlow makes it take a second.
	refuses, isSlow atomic.Bool
}

// losingStore counts the rows of loads, and can lose every third read of an owner.
type losingStore struct {
	loses      atomic.Bool
	reads      atomic.Int64
	mu         sync.Mutex
	largestGot int
}

func (s *losingStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Load: s.load, Rows: s.readRows})
}

func (s *losingStore) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	snapshot, err := next(ctx, a, f)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.largestGot = max(s.largestGot, len(snapshot.Rows))
	return snapshot, err
}

func (s *losingStore) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if q.Fence != (state.Fence{}) && s.loses.Load() && s.reads.Add(1)%3 == 0 {
		return state.RowPage{}, errors.New("the read is lost")
	}
	return next(ctx, q)
}

// startPost returns a cluster whose handlers fail.
func startPost(t *testing.T, to string) *post {
	p := &post{t: t, to: to, store: new(losingStore)}
	p.refuses.Store(true)
	spawn := func(self *cajun.Self, s *number) (*office, error) { return &office{p, self, s}, nil }
	p.Cluster = neutral.Start(t, 2, cajun.WithState(p.store.open()), cajun.WithLogger(slog.New(slog.DiscardHandler)),
		cajun.HostWithState(offices, spawn, cajun.Handle(send, (*office).Send), cajun.HandleOneWay(receive, (*office).Receive),
			cajun.Handle(sum, (*office).Sum), cajun.Handle(shut, (*office).Shut)))
	return p
}

func (p *post) pid(key string) cajun.Pid { return cajun.NewPid(p.Client(), offices, key) }

func (p *post) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

// fail makes n dead letters with the numbers from 1.
func (p *post) fail(n int) error {
	for i := 0; i < n; i += perSend {
		if _, err := send.Call(neutral.Context(p.t), p.pid("a"), wrapperspb.Int64(int64(i))); err != nil {
			return err
		}
		p.wantDead(i + perSend)
	}
	return nil
}

// await polls until get returns a number.
func (p *post) await(what string, want int, get func() int) {
	p.t.Helper()
	for pause := time.Millisecond; get() != want; pause *= 2 {
		<-time.After(pause)
		if pause > time.Minute {
			p.t.Fatalf("%s: got %d, want %d", what, get(), want)
		}
	}
}

func (p *post) wantDead(want int) {
	p.t.Helper()
	p.await("dead letters", want, func() int {
		n, err := p.Client().CountDeadLetters(p.t.Context(), offices.Name)
		p.must(err)
		return n
	})
}

func (p *post) wantSum(want int) {
	p.t.Helper()
	p.await("sum", want, func() int {
		r, err := sum.Call(neutral.Context(p.t), p.pid(p.to), new(number))
		p.must(err)
		return int(r.GetValue())
	})
}

func (p *post) killOwner() {
	owner := p.Owner(p.pid("a"))
	p.Kill(owner)
	p.Restart(owner)
}

// TestManyDeadLetters has more dead letters than the inbox and the outbox have places. They block nothing, and each runs once after it
// was sent again, although nodes are killed and reads are lost.
func TestManyDeadLetters(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	for name, to := range map[string]string{"inbox": "a", "outbox": "b"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				p := startPost(t, to)
				n := 5000
				if thorough.On() && !bubble.RaceDetector && to == "a" {
					n = 100_000
				}
				p.must(p.fail(n))
				p.killOwner()
				p.refuses.Store(false)
				_, err := send.Call(t.Context(), p.pid("a"), wrapperspb.Int64(int64(n)))
				p.must(err)
				p.wantSum(perSend*n + perSend*(perSend+1)/2)
				p.store.mu.Lock()
				if got := p.store.largestGot; got > journal.FirstRows+10 {
					t.Errorf("a load has returned %d rows", got)
				}
				p.store.mu.Unlock()
				p.store.loses.Store(true)
				listed := 0
				for l, err := range p.Client().DeadLetters(t.Context(), offices.Name) {
					p.must(err)
					if listed%100 == 0 {
						p.must(errors.Join(p.Client().Resend(t.Context(), l), p.Client().Resend(t.Context(), l)))
					}
					listed++
					if listed == 1001 {
						p.killOwner()
					}
				}
				r, err := extend.Engine(p.Client()).Admin().ResendDeadLetters(t.Context(), new(adminv1.ResendDeadLettersRequest))
				p.must(err)
				if listed != n || int(r.GetResent()) != n-n/100 {
					t.Errorf("%d dead letters were listed and %d resent, want %d and %d", listed, r.GetResent(), n, n-n/100)
				}
				p.wantSum((n + perSend) * (n + perSend + 1) / 2)
				p.wantDead(0)
			})
		})
	}
}

// TestOperatorsWithManyDeadLetters lists, resends and discards more dead letters than the description of an actor has.
func TestOperatorsWithManyDeadLetters(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		const n = 1100
		p := startPost(t, "a")
		p.must(p.fail(n))
		admin := extend.Engine(p.Client()).Admin()
		shown, err := admin.GetActor(t.Context(), &adminv1.GetActorRequest{Kind: offices.Name, Key: "a"})
		p.must(err)
		if shown.GetDeadLetterCount() != n || len(shown.GetDeadLetters()) != 1024 {
			t.Errorf("the actor is shown with %d of %d dead letters", len(shown.GetDeadLetters()), shown.GetDeadLetterCount())
		}
		for _, key := range []string{"", "a"} {
			r := &adminv1.ListDeadLettersRequest{Kind: offices.Name, Key: key, PageSize: 300, Count: true}
			seen := make(map[uint64]bool)
			for range 4 {
				page, err := admin.ListDeadLetters(t.Context(), r)
				p.must(err)
				if page.GetTotal() != n || len(page.GetDeadLetters()) > 300 {
					t.Fatalf("a page has %d of %d dead letters", len(page.GetDeadLetters()), page.GetTotal())
				}
				for _, l := range page.GetDeadLetters() {
					seen[l.GetId()] = true
				}
				r.PageToken = page.GetNextPageToken()
			}
			if len(seen) != n || r.GetPageToken() != "" {
				t.Errorf("four pages have %d dead letters, and the token %q", len(seen), r.GetPageToken())
			}
		}

		// The handler still fails, so each dead letter comes back. Lost reads make the request slow enough for several pages.
		p.store.loses.Store(true)
		resend := &adminv1.ResendDeadLettersRequest{InPages: true}
		resent := 0
		for more := true; more; more = resend.PageToken != "" {
			page, err := admin.ResendDeadLetters(t.Context(), resend)
			p.must(err)
			resend.PageToken, resent = page.GetNextPageToken(), resent+int(page.GetResent())
		}
		p.wantDead(n)
		if resent != n {
			t.Errorf("%d dead letters were resent, want %d", resent, n)
		}
		listed := 0
		for l, err := range p.Client().DeadLetters(t.Context(), offices.Name) {
			p.must(err)
			if listed%10 == 0 {
				p.must(p.Client().Resend(t.Context(), l))
			}
			listed++
		}
		p.wantDead(n)
		if listed != n {
			t.Errorf("a loop that resends has got %d dead letters, want %d", listed, n)
		}

		discarded, err := admin.DiscardDeadLetters(t.Context(), &adminv1.DiscardDeadLettersRequest{
			Selection: &adminv1.DeadLetterSelection{Kind: offices.Name, Key: "a", Method: "Receive"}})
		p.must(err)
		if discarded.GetDiscarded() != n {
			t.Errorf("%d dead letters were discarded, want %d", discarded.GetDiscarded(), n)
		}
		p.wantDead(0)
		p.must(p.fail(200))
		_, err = shut.Call(t.Context(), p.pid("a"), new(number))
		p.must(err)
		p.wantDead(0)
		if page, err := admin.ListDeadLetters(t.Context(), &adminv1.ListDeadLettersRequest{Kind: offices.Name, Key: "a"}); err != nil || len(page.GetDeadLetters()) > 0 {
			t.Errorf("the deleted actor has %d dead letters: %v", len(page.GetDeadLetters()), err)
		}
	})
}

// TestDeadLetterOfAnActorOutsideOfMemory lets the sender leave memory while its message fails. Its load then repeats the update that
// stores the dead letter, which must count once.
func TestDeadLetterOfAnActorOutsideOfMemory(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		p := startPost(t, "b")
		p.isSlow.Store(true)
		_, err := send.Call(t.Context(), p.pid("a"), new(number))
		p.must(err)
		for range 2 * perSend {
			_, err := extend.Engine(p.Client()).Admin().PassivateActor(t.Context(), &adminv1.PassivateActorRequest{Kind: offices.Name, Key: "a"})
			p.must(err)
			<-time.After(700 * time.Millisecond)
		}
		p.wantDead(perSend)
	})
}
