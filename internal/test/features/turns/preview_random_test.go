package turns

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/engine"
)

const labAccounts = 6

// step is a random program, which its text describes: an ID, a seed and a depth. Each account that it changes logs the ID with its cents
// before and after. So the logs are the history of all stored effects.
func step(ctx context.Context, a *dryrun.Account, text string) error {
	var id, seed, depth int
	if _, err := fmt.Sscan(text, &id, &seed, &depth); err != nil {
		return err
	}
	r := rand.New(rand.NewPCG(uint64(seed), 0))
	before := a.State.Cents
	a.State.Cents = (before + r.Int64N(3)) % 5 // states come back
	a.State.Log = append(a.State.Log, fmt.Sprintf("%d: %d to %d", id, before, a.State.Cents))
	for range r.IntN(3 - depth) {
		next := &labv1.Script{Name: "step", Text: fmt.Sprint(id, " ", r.IntN(1e6), " ", depth+1)}
		_, err := a.Other(fmt.Sprint(r.IntN(labAccounts))).Run(cajun.WithLevel(ctx, guarantee.Level(r.IntN(3)+1)), next)
		if err != nil && connect.CodeOf(err) != connect.CodeFailedPrecondition {
			return err
		}
	}
	if depth > 0 && r.IntN(4) == 0 {
		return connect.NewError(connect.CodeFailedPrecondition, "the caller goes on without these changes")
	}
	return nil
}

// history has what was approved.
type history struct {
	mu sync.Mutex
	// approved has the log entries of each approved effect, by the ID of its call. stored has the IDs of those that are known to be stored.
	approved map[string][][]string
	stored   map[string]bool
}

// TestRandomPreviews previews and approves random programs, while others change the same actors, and nodes die. Each stored effect must be
// one that was approved.
func TestRandomPreviews(t *testing.T) {
	const people, each = 4, 125
	seeds := 1
	if thorough.On() {
		seeds = 10_000 / (people * each)
	}
	for seed := range seed.Range(t, seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			inLab(t, map[string]dryrun.Script{"step": step}, func(s *previewLab) {
				h := &history{approved: make(map[string][][]string), stored: make(map[string]bool)}
				s.Faults(link.Faults{Seed: seed, Delay: 3 * time.Millisecond, Duplicate: 0.02, Loss: 0.002})
				var all sync.WaitGroup
				for p := range people {
					r := rand.New(rand.NewPCG(seed, uint64(p)))
					all.Go(func() {
						for i := range each {
							h.ask(s, r, fmt.Sprint(p*each+i))
						}
					})
				}
				for i := range 6 {
					time.Sleep(2 * time.Second)
					s.Kill(i % 3)
					time.Sleep(time.Second)
					s.Restart(i % 3)
				}
				all.Wait()
				s.Heal()
				h.check(s)
			})
		})
	}
}

// ask previews a call through any node, and approves half of the calls, up to three times.
func (h *history) ask(s *previewLab, r *rand.Rand, id string) {
	c := s.call(3, fmt.Sprintf(`Account/%d Run {"name":"step","text":"%s %d 0"}`, r.IntN(labAccounts), id, r.IntN(1e6)))
	for range 1 + 3*r.IntN(2) {
		result, err := engine.PartsOf(extend.Engine(s.Node(r.IntN(4)))).Effects().Try(s.TB.Context(), c)
		time.Sleep(time.Duration(r.IntN(60)) * time.Millisecond)
		h.mu.Lock()
		h.stored[id] = h.stored[id] || result.IsStored
		if err == nil && !result.IsStored && r.IntN(2) == 0 {
			var entries []string
			for _, a := range result.Effect.GetActors() {
				for _, change := range a.GetChanges() {
					if entry, err := strconv.Unquote(change.GetAfter()); err == nil {
						entries = append(entries, a.GetKey()+" "+entry)
					}
				}
			}
			c.Approved, h.approved[id] = result.Effect.GetId(), append(h.approved[id], entries)
		}
		h.mu.Unlock()
	}
}

func (h *history) check(s *previewLab) {
	found := make(map[string][]string)
	for key := range labAccounts {
		cents := int64(0)
		state := s.get(fmt.Sprint(key))
		for _, entry := range state.GetLog() {
			id, change, _ := strings.Cut(entry, ": ")
			found[id] = append(found[id], fmt.Sprint(key, " ", entry))
			if !strings.HasPrefix(change, fmt.Sprint(cents, " ")) {
				s.Errorf("account %d had %d cents before %q", key, cents, entry)
			}
			cents = int64(entry[len(entry)-1] - '0')
		}
		if cents != state.GetCents() {
			s.Errorf("account %d has %d cents, and its log ends with %d", key, state.GetCents(), cents)
		}
	}
	for id, entries := range found {
		if !slices.ContainsFunc(h.approved[id], func(approved []string) bool { return slices.Equal(approved, entries) }) {
			s.Errorf("call %s has stored %q, but approved were %q", id, entries, h.approved[id])
		}
	}
	for id, isStored := range h.stored {
		if isStored && found[id] == nil {
			s.Errorf("call %s is lost", id)
		}
	}
	s.Logf("%d calls, %d approved, %d stored", len(h.stored), len(h.approved), len(found))
	if len(found) < len(h.approved)/10 {
		s.Error("too few calls are stored")
	}
}
