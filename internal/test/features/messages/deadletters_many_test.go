package messages

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// An office sends letters to itself or to another one. The first failure of Receive makes a dead letter.
var (
	officeKind    = &cajun.Kind{Name: "post.v1.Office", Delivery: guarantee.ExactlyOnce}
	officeReceive = cajun.NewOneWay[*number](officeKind, "Receive", cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 1}})
	officeSend    = cajun.NewMethod[*number, *number](officeKind, "Send", cajun.MethodOptions{})
	officeSum     = cajun.NewMethod[*number, *number](officeKind, "Sum", cajun.MethodOptions{NoSideEffects: true})
	officeShut    = cajun.NewMethod[*number, *number](officeKind, "Shut", cajun.MethodOptions{})
)

// perSend is the number of letters that a call of Send sends.
const perSend = 50

type office struct {
	*offices
	self  *cajun.Self
	state *number
}

// Send sends letters with the following numbers.
func (o *office) Send(ctx context.Context, r *number) (*number, error) {
	for n := range int64(perSend) {
		if err := officeReceive.Send(ctx, cajun.NewPid(o.self, officeKind, o.to), wrapperspb.Int64(r.GetValue()+n+1)); err != nil {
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

// offices is a cluster in which the office "a" sends letters.
type offices struct {
	*harness.World
	store *readLosingStore
	to    string
	// refuses makes the handler of letters fail, and isSlow makes it take a second.
	refuses, isSlow atomic.Bool
}

// readLosingStore counts the rows of loads, and can lose every third read of an owner.
type readLosingStore struct {
	loses      atomic.Bool
	reads      atomic.Int64
	mu         sync.Mutex
	largestGot int
}

func (s *readLosingStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Load: s.load, Rows: s.readRows})
}

func (s *readLosingStore) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	snapshot, err := next(ctx, a, f)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.largestGot = max(s.largestGot, len(snapshot.Rows))
	return snapshot, err
}

func (s *readLosingStore) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if q.Fence != (state.Fence{}) && s.loses.Load() && s.reads.Add(1)%3 == 0 {
		return state.RowPage{}, errors.New("the read is lost")
	}
	return next(ctx, q)
}

// startOffices returns a cluster whose handlers fail.
func startOffices(t *testing.T, to string) *offices {
	w := &offices{to: to, store: new(readLosingStore)}
	w.refuses.Store(true)
	spawn := func(self *cajun.Self, s *number) (*office, error) { return &office{w, self, s}, nil }
	w.World = harness.Start(t, 2, cajun.WithState(w.store.open()), harness.Quiet(),
		cajun.HostWithState(officeKind, spawn, cajun.Handle(officeSend, (*office).Send), cajun.HandleOneWay(officeReceive, (*office).Receive),
			cajun.Handle(officeSum, (*office).Sum), cajun.Handle(officeShut, (*office).Shut)))
	return w
}

func (w *offices) pid(key string) cajun.Pid { return cajun.NewPid(w.Client(), officeKind, key) }

// fail makes n dead letters with the numbers from 1.
func (w *offices) fail(n int) error {
	for i := 0; i < n; i += perSend {
		if _, err := officeSend.Call(w.Context(), w.pid("a"), wrapperspb.Int64(int64(i))); err != nil {
			return err
		}
		w.wantDead(i + perSend)
	}
	return nil
}

func (w *offices) wantDead(want int) {
	w.Helper()
	harness.Until(w, time.Minute, fmt.Sprint(want, " dead letters"), func() bool {
		n, err := w.Client().CountDeadLetters(w.TB.Context(), officeKind.Name)
		w.Must(err)
		return n == want
	})
}

func (w *offices) wantSum(want int) {
	w.Helper()
	harness.Until(w, time.Minute, fmt.Sprint("the sum ", want), func() bool {
		r, err := officeSum.Call(w.Context(), w.pid(w.to), new(number))
		w.Must(err)
		return int(r.GetValue()) == want
	})
}

func (w *offices) crashOwner() { w.Crash(w.Owner(w.pid("a"))) }

// TestManyDeadLetters has more dead letters than the inbox and the outbox have places. They block nothing, and each runs once after it
// was sent again, although nodes are killed and reads are lost.
func TestManyDeadLetters(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	for name, to := range map[string]string{"inbox": "a", "outbox": "b"} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startOffices(t, to)
				n := 5000
				if thorough.On() && !bubble.RaceDetector && to == "a" {
					n = 100_000
				}
				w.Must(w.fail(n))
				w.crashOwner()
				w.refuses.Store(false)
				_, err := officeSend.Call(t.Context(), w.pid("a"), wrapperspb.Int64(int64(n)))
				w.Must(err)
				w.wantSum(perSend*n + perSend*(perSend+1)/2)
				w.store.mu.Lock()
				if got := w.store.largestGot; got > journal.FirstRows+10 {
					t.Errorf("a load has returned %d rows", got)
				}
				w.store.mu.Unlock()
				w.store.loses.Store(true)
				listed := 0
				for l, err := range w.Client().DeadLetters(t.Context(), officeKind.Name) {
					w.Must(err)
					if listed%100 == 0 {
						w.Must(errors.Join(w.Client().Resend(t.Context(), l), w.Client().Resend(t.Context(), l)))
					}
					listed++
					if listed == 1001 {
						w.crashOwner()
					}
				}
				r, err := extend.Engine(w.Client()).Admin().ResendDeadLetters(t.Context(), new(adminv1.ResendDeadLettersRequest))
				w.Must(err)
				if listed != n || int(r.GetResent()) != n-n/100 {
					t.Errorf("%d dead letters were listed and %d resent, want %d and %d", listed, r.GetResent(), n, n-n/100)
				}
				w.wantSum((n + perSend) * (n + perSend + 1) / 2)
				w.wantDead(0)
			})
		})
	}
}

// TestOperatorsWithManyDeadLetters lists, resends and discards more dead letters than the description of an actor has.
func TestOperatorsWithManyDeadLetters(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const n = 1100
		w := startOffices(t, "a")
		w.Must(w.fail(n))
		admin := extend.Engine(w.Client()).Admin()
		shown, err := admin.GetActor(t.Context(), &adminv1.GetActorRequest{Kind: officeKind.Name, Key: "a"})
		w.Must(err)
		if shown.GetDeadLetterCount() != n || len(shown.GetDeadLetters()) != 1024 {
			t.Errorf("the actor is shown with %d of %d dead letters", len(shown.GetDeadLetters()), shown.GetDeadLetterCount())
		}
		for _, key := range []string{"", "a"} {
			r := &adminv1.ListDeadLettersRequest{Kind: officeKind.Name, Key: key, PageSize: 300, Count: true}
			seen := make(map[uint64]bool)
			for range 4 {
				page, err := admin.ListDeadLetters(t.Context(), r)
				w.Must(err)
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
		w.store.loses.Store(true)
		resend := &adminv1.ResendDeadLettersRequest{InPages: true}
		resent := 0
		for more := true; more; more = resend.PageToken != "" {
			page, err := admin.ResendDeadLetters(t.Context(), resend)
			w.Must(err)
			resend.PageToken, resent = page.GetNextPageToken(), resent+int(page.GetResent())
		}
		w.wantDead(n)
		if resent != n {
			t.Errorf("%d dead letters were resent, want %d", resent, n)
		}
		listed := 0
		for l, err := range w.Client().DeadLetters(t.Context(), officeKind.Name) {
			w.Must(err)
			if listed%10 == 0 {
				w.Must(w.Client().Resend(t.Context(), l))
			}
			listed++
		}
		w.wantDead(n)
		if listed != n {
			t.Errorf("a loop that resends has got %d dead letters, want %d", listed, n)
		}

		discarded, err := admin.DiscardDeadLetters(t.Context(), &adminv1.DiscardDeadLettersRequest{
			Selection: &adminv1.DeadLetterSelection{Kind: officeKind.Name, Key: "a", Method: "Receive"}})
		w.Must(err)
		if discarded.GetDiscarded() != n {
			t.Errorf("%d dead letters were discarded, want %d", discarded.GetDiscarded(), n)
		}
		w.wantDead(0)
		w.Must(w.fail(200))
		_, err = officeShut.Call(t.Context(), w.pid("a"), new(number))
		w.Must(err)
		w.wantDead(0)
		page, err := admin.ListDeadLetters(t.Context(), &adminv1.ListDeadLettersRequest{Kind: officeKind.Name, Key: "a"})
		if err != nil || len(page.GetDeadLetters()) > 0 {
			t.Errorf("the deleted actor has %d dead letters: %v", len(page.GetDeadLetters()), err)
		}
	})
}

// TestDeadLetterOfAnActorOutsideOfMemory lets the sender leave memory while its message fails. Its load then repeats the update that
// stores the dead letter, which must count once.
func TestDeadLetterOfAnActorOutsideOfMemory(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startOffices(t, "b")
		w.isSlow.Store(true)
		_, err := officeSend.Call(t.Context(), w.pid("a"), new(number))
		w.Must(err)
		for range 2 * perSend {
			_, err := extend.Engine(w.Client()).Admin().PassivateActor(t.Context(), &adminv1.PassivateActorRequest{Kind: officeKind.Name, Key: "a"})
			w.Must(err)
			<-time.After(700 * time.Millisecond)
		}
		w.wantDead(perSend)
	})
}
