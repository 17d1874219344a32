package turns

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
)

const replayedAccounts = 5

// TestAuditReplay changes accounts at random while nodes are killed and frames are lost. The entries must then lead from the empty state to
// the present one, and each old value must be the new one of an earlier entry.
func TestAuditReplay(t *testing.T) {
	for seed := range seed.Range(t, thorough.Rounds(2, 20)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			withAccounts(t, 3, func(w *accounts) {
				w.Construct = func(a *auditlog.Actor) { a.Limit = a.Cents%7 + 1 }
				w.Faults(link.Faults{Seed: seed, Loss: 0.01})
				var clients sync.WaitGroup
				for client := range uint64(4) {
					clients.Go(func() { w.callAtRandom(rand.New(rand.NewPCG(seed, client))) })
				}
				for i := range 3 {
					time.Sleep(700 * time.Millisecond)
					w.Crash(i)
				}
				clients.Wait()
				w.Faults(link.Faults{})
				w.Advance(time.Minute)
				for i := range replayedAccounts {
					w.checkReplay(strconv.Itoa(i))
				}
			})
		})
	}
}

func (w *accounts) callAtRandom(r *rand.Rand) {
	for range 60 {
		time.Sleep(time.Duration(r.IntN(3)) * 40 * time.Millisecond)
		ctx, cancel := context.WithTimeout(w.ann, 3*time.Second)
		pid := w.account(strconv.Itoa(r.IntN(replayedAccounts)))
		request := w.randomRequest(r, 2)
		other := w.account(strconv.Itoa(r.IntN(replayedAccounts)))
		second := w.randomRequest(r, 0)
		both := func(ctx context.Context) error {
			return errors.Join(errOf(pid.Change(ctx, request)), errOf(other.Change(ctx, second)))
		}
		switch r.IntN(10) { // errors are part of the test
		case 0:
			_ = pid.Tell(ctx, second)
		case 1:
			_ = pid.Work(ctx, second)
		case 2:
			_ = cajun.Atomically(ctx, w.client, both)
		case 3:
			_, _ = cajun.Preview(ctx, w.client, "try", both)
		default:
			_, _ = pid.Change(ctx, request)
		}
		cancel()
	}
}

// randomRequest returns a request whose handler changes something. Unless depth is 0, it may also call others, and fail.
func (w *accounts) randomRequest(r *rand.Rand, depth int) *auditv1.Request {
	seed := r.Uint64()
	fails := depth > 0 && r.IntN(8) == 0
	var calls []*auditv1.Request
	for depth > 0 && r.IntN(2) == 0 {
		calls = append(calls, w.randomRequest(r, depth-1))
	}
	return w.Do(func(ctx context.Context, a *auditlog.Actor) error {
		r := rand.New(rand.NewPCG(seed, 0))
		for _, request := range calls {
			_, _ = auditv1cajun.NewAccountPid(a.Self, strconv.Itoa(r.IntN(replayedAccounts))).Change(ctx, request)
		}
		for range r.IntN(4) {
			changeAtRandom(r, a.AccountState)
		}
		switch n := r.IntN(100); {
		case fails:
			return errors.New("no")
		case n == 0:
			return a.Self.Delete(ctx)
		case n < 10:
			a.Self.Passivate()
		}
		return nil
	})
}

func changeAtRandom(r *rand.Rand, s *auditv1.AccountState) {
	word := string(rune('a' + r.IntN(4)))
	at := r.IntN(len(s.GetTags()) + 1)
	switch r.IntN(9) {
	case 0:
		s.Cents += r.Int64N(100)
	case 1:
		s.Owner = word
	case 2:
		s.Address = nil
	case 3:
		proto.Merge(s, &auditv1.AccountState{Address: &auditv1.Address{City: word}})
	case 4, 5:
		s.Tags = slices.Insert(s.Tags, at, word)
	case 6:
		s.Tags = slices.Delete(s.Tags, at, min(at+2, len(s.GetTags())))
	case 7:
		proto.Merge(s, &auditv1.AccountState{Budgets: map[string]int64{word: r.Int64N(3)}})
	default:
		delete(s.Budgets, word)
	}
}

func (w *accounts) checkReplay(key string) {
	w.change(key, new(auditv1.Request)) // stores what the constructor has changed
	want, err := w.account(key).Get(w.ann, new(emptypb.Empty))
	w.Must(err)
	got := new(auditv1.AccountState)
	entries := w.entries(accountKind, key)
	for i, e := range entries {
		if first := entries[0]; e.GetNumber() != first.GetNumber()+int64(i) || (first.GetNumber() != 1 && !first.GetIsDeletion()) {
			w.Fatalf("the entry %d is at position %d, and the first one is %v", e.GetNumber(), i, first)
		}
		if err := replayEntry(got, e); err != nil {
			w.Fatalf("%v does not fit %v: %v", e, got, err)
		}
	}
	w.Logf("%s has %d entries", key, len(entries))
	if !proto.Equal(got, want) {
		w.Errorf("the history of %s leads to %v, but its state is %v", key, got, want)
	}
}

// replayEntry applies an entry to a state.
func replayEntry(s *auditv1.AccountState, e *historyv1.Entry) (err error) {
	element := regexp.MustCompile(`^(\w+)\["?(\w+)"?]$`)
	tags := slices.Clone(s.GetTags())
	removed := 0
	for _, c := range e.GetChanges() {
		value, _ := strconv.Unquote(c.GetNew())
		old := ""
		switch m := element.FindStringSubmatch(c.GetField()); {
		case c.GetField() == "tags":
			s.Tags = append(s.Tags, value)
		case c.GetField() == "address.city":
			old = strconv.Quote(s.GetAddress().GetCity())
			s.Address.City = value
		case m == nil:
			old = replayField(s.ProtoReflect(), c)
		case m[1] == "budgets":
			if n, exists := s.GetBudgets()[m[2]]; exists {
				old = fmt.Sprint(n)
			}
			delete(s.Budgets, m[2])
			if c.New != nil {
				n, _ := strconv.ParseInt(c.GetNew(), 10, 64)
				proto.Merge(s, &auditv1.AccountState{Budgets: map[string]int64{m[2]: n}})
			}
		default:
			switch i, _ := strconv.Atoi(m[2]); {
			case c.Old == nil:
				s.Tags = slices.Insert(s.Tags, i, value)
			case c.New == nil: // the position is that before the turn
				old, s.Tags, removed = strconv.Quote(tags[i]), slices.Delete(s.Tags, i-removed, i-removed+1), removed+1
			default:
				old, s.Tags[i] = strconv.Quote(tags[i]), value
			}
		}
		if old != c.GetOld() {
			err = errors.Join(err, fmt.Errorf("%s was %s", c.GetField(), old))
		}
	}
	return err
}

// replayField applies the change of a whole field, and returns the old value.
func replayField(m protoreflect.Message, c *historyv1.Change) (old string) {
	f := m.Descriptor().Fields().ByName(protoreflect.Name(c.GetField()))
	switch v := m.Get(f).Interface().(type) {
	case int64:
		old = fmt.Sprint(v)
	case string:
		old = strconv.Quote(v)
	case protoreflect.Message:
		if v.IsValid() {
			old = fmt.Sprintf(`{"city":%q}`, v.Interface().(*auditv1.Address).GetCity())
		}
	}
	set := new(auditv1.AccountState)
	m.Clear(f)
	if c.New != nil && protojson.Unmarshal(fmt.Appendf(nil, "{%q:%s}", c.GetField(), c.GetNew()), set) == nil {
		proto.Merge(m.Interface(), set)
	}
	return old
}
