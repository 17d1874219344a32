package auditlog_test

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

const accounts = 5

// TestReplay changes accounts at random while nodes are killed and frames are lost. The entries must then lead from the empty state to
// the present one, and each old value must be the new one of an earlier entry.
func TestReplay(t *testing.T) {
	for seed := range seed.Range(t, thorough.Rounds(2, 20)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inBank(t, 3, func(b *bank) {
				b.Construct = func(a *auditlog.Actor) { a.Limit = a.Cents%7 + 1 }
				b.Faults(link.Faults{Seed: seed, Loss: 0.01})
				var clients sync.WaitGroup
				for client := range uint64(4) {
					clients.Go(func() { b.callAtRandom(rand.New(rand.NewPCG(seed, client))) })
				}
				for i := range 3 {
					time.Sleep(700 * time.Millisecond)
					b.Kill(i)
					b.Restart(i)
				}
				clients.Wait()
				b.Faults(link.Faults{})
				b.Advance(time.Minute)
				for i := range accounts {
					b.checkReplay(strconv.Itoa(i))
				}
			})
		})
	}
}

func (b *bank) callAtRandom(r *rand.Rand) {
	for range 60 {
		time.Sleep(time.Duration(r.IntN(3)) * 40 * time.Millisecond)
		ctx, cancel := context.WithTimeout(b.ann, 3*time.Second)
		pid := b.account(strconv.Itoa(r.IntN(accounts)))
		request := b.randomRequest(r, 2)
		other := b.account(strconv.Itoa(r.IntN(accounts)))
		second := b.randomRequest(r, 0)
		both := func(ctx context.Context) error {
			return errors.Join(errorOf(pid.Change(ctx, request)), errorOf(other.Change(ctx, second)))
		}
		switch r.IntN(10) { // errors are part of the test
		case 0:
			_ = pid.Tell(ctx, second)
		case 1:
			_ = pid.Work(ctx, second)
		case 2:
			_ = cajun.Atomically(ctx, b.client, both)
		case 3:
			_, _ = cajun.Preview(ctx, b.client, "try", both)
		default:
			_, _ = pid.Change(ctx, request)
		}
		cancel()
	}
}

// randomRequest returns a request whose handler changes something. Unless depth is 0, it may also call others, and fail.
func (b *bank) randomRequest(r *rand.Rand, depth int) *auditv1.Request {
	seed := r.Uint64()
	fails := depth > 0 && r.IntN(8) == 0
	var calls []*auditv1.Request
	for depth > 0 && r.IntN(2) == 0 {
		calls = append(calls, b.randomRequest(r, depth-1))
	}
	return b.Do(func(ctx context.Context, a *auditlog.Actor) error {
		r := rand.New(rand.NewPCG(seed, 0))
		for _, request := range calls {
			_, _ = auditv1cajun.NewAccountPid(a.Self, strconv.Itoa(r.IntN(accounts))).Change(ctx, request)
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

func (b *bank) checkReplay(key string) {
	b.change(key, new(auditv1.Request)) // stores what the constructor has changed
	want, err := b.account(key).Get(b.ann, new(emptypb.Empty))
	b.must(err)
	got := new(auditv1.AccountState)
	entries := b.entries(account, key)
	for i, e := range entries {
		if first := entries[0]; e.GetNumber() != first.GetNumber()+int64(i) || (first.GetNumber() != 1 && !first.GetIsDeletion()) {
			b.Fatalf("the entry %d is at position %d, and the first one is %v", e.GetNumber(), i, first)
		}
		if err := replay(got, e); err != nil {
			b.Fatalf("%v does not fit %v: %v", e, got, err)
		}
	}
	b.Logf("%s has %d entries", key, len(entries))
	if !proto.Equal(got, want) {
		b.Errorf("the history of %s leads to %v, but its state is %v", key, got, want)
	}
}

// replay applies an entry to a state.
func replay(s *auditv1.AccountState, e *historyv1.Entry) (err error) {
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
