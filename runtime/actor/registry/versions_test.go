package registry

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// versions is what a handler depends on, in the plainest form.
type versions = map[state.Actor]transaction.Version

// frame is a call on its way, with the versions that its receiver must get.
type frame struct {
	from, to int
	message  []byte
	want     versions
}

// network runs random handlers of two transactions on three nodes. It loses, repeats and delays their calls, and nodes forget.
type network struct {
	*testing.T
	*rand.Rand
	nodes [3]Registry[int, int]
	late  []frame
	// steps is how many calls remain. shortened and refused count what has happened to calls.
	steps, shortened, refused int
}

const actors = 12

func actorOf(n int) state.Actor {
	return state.Actor{Shard: state.Shard{Kind: "k", Number: uint32(n % 2)}, Key: fmt.Sprint(n)}
}

// check compares a list with the plain form.
func (n *network) check(list *transaction.Versions, want versions) {
	n.Helper()
	all := list.All()
	for _, v := range all {
		if v != want[v.Actor] || len(all) != len(want) {
			n.Fatalf("the list is %v, want %v", all, want)
		}
	}
	for i := range actors {
		wanted, isKnown := want[actorOf(i)]
		if got, known := list.Of(actorOf(i)); got != wanted || known != isKnown {
			n.Fatalf("the version of actor %d is %v, want %v", i, got, wanted)
		}
	}
}

// send returns a call. Some calls have the whole list, as parallel calls do.
func (n *network) send(c transaction.CallData, from, to int, want versions, isRetry bool) frame {
	if n.IntN(10) > 0 {
		c.Delta = n.nodes[from].DeltaFor(&c, fmt.Sprint(to), isRetry)
	}
	if c.Delta != nil && c.Delta.Kept > 0 {
		n.shortened++
	}
	message, err := transaction.EncodeCall(&c, nil)
	if err != nil {
		n.Fatal(err)
	}
	return frame{from, to, message, maps.Clone(want)}
}

// receive lets a call arrive, and runs its handler. ok is false if the node refuses it.
func (n *network) receive(f frame, depth int) (parts []transaction.Part, ok bool) {
	c, _, err := transaction.DecodeCall(f.message)
	if err != nil {
		n.Fatal(err)
	}
	if !n.nodes[f.to].Complete(c, fmt.Sprint(f.from)) {
		n.refused++
		return nil, false
	}
	n.check(c.Relies, f.want)
	parts = n.handle(c, f.to, maps.Clone(f.want), depth+1, n.IntN(3))
	own := transaction.Part{ID: transaction.CommitID{byte(n.IntN(3))}, Mark: n.Uint64N(2),
		Commit: state.Commit{Actor: actorOf(n.IntN(actors)), Version: n.Uint64N(2)}}
	return append(parts, own), true
}

// handle makes the calls of a handler, and returns its parts.
func (n *network) handle(c *transaction.CallData, node int, want versions, depth, calls int) []transaction.Part {
	view := transaction.NewView(c.Relies)
	for ; calls > 0 && n.steps > 0 && depth < 5; calls-- {
		n.steps--
		next := transaction.CallData{Info: c.Info, Relies: view.Versions()}
		to := (node + 1 + n.IntN(2)) % 3
		f := n.send(next, node, to, want, false)
		if n.disturb(f) {
			continue
		}
		parts, ok := n.receive(f, depth)
		if !ok {
			if parts, ok = n.receive(n.send(next, node, to, want, true), depth); !ok {
				n.Fatal("a retry was refused")
			}
		}
		if n.IntN(8) == 0 {
			continue // the call is undone
		}
		if err := view.Add(parts, state.Limits{Commits: actors, Rows: math.MaxInt, Bytes: math.MaxInt}); err != nil {
			n.Fatal(err)
		}
		for _, p := range parts {
			want[p.Commit.Actor] = transaction.Version{Actor: p.Commit.Actor, Number: p.Commit.Version, Commit: p.ID, Mark: p.Mark}
		}
		n.check(view.Versions(), want)
		if own := view.Versions().Len() - c.Relies.Len(); own > 2*actors {
			n.Fatalf("the handler has added %d entries for %d actors", own, actors)
		}
	}
	return view.Parts()
}

// disturb may cause a fault before a call arrives. It reports whether the caller gives up the call.
func (n *network) disturb(f frame) (isGivenUp bool) {
	switch fault := n.IntN(24); {
	case fault < 3: // the call arrives later, or once more
		n.late = append(n.late, f)
		return fault > 0
	case fault < 5 && len(n.late) > 0:
		n.receive(n.late[n.IntN(len(n.late))], 3)
	case fault == 5:
		if r := &n.nodes[n.IntN(3)]; len(r.order) > 0 {
			r.mu.Lock()
			r.forgetOldest()
			r.mu.Unlock()
		}
	}
	return false
}

// TestDeltaIsOnlyAnEncoding checks that a call is refused, or has exactly the versions of its caller, whatever has happened to the
// calls before it.
func TestDeltaIsOnlyAnEncoding(t *testing.T) {
	shortened := 0
	refused := 0
	for seed := range seed.Range(t, 10) {
		n := &network{T: t, Rand: rand.New(rand.NewPCG(seed, 0))}
		for turn := range 4 {
			n.steps = 100
			id := transaction.ID{Session: "0", Number: uint64(turn % 2)}
			n.handle(&transaction.CallData{Info: transaction.Info{ID: id}}, 0, versions{}, 0, n.steps)
		}
		shortened = shortened + n.shortened
		refused = refused + n.refused
	}
	t.Logf("%d calls were shortened, and %d refused", shortened, refused)
	if refused < 100 || shortened < 2*refused {
		t.Error("too few calls were shortened or refused")
	}
}

// TestListsEndWithTransaction checks that a node keeps no list after the decision, because a list keeps actors in memory.
func TestListsEndWithTransaction(t *testing.T) {
	var r Registry[int, int]
	c := transaction.CallData{Info: transaction.Info{ID: transaction.ID{Session: "s"}}}
	c.Relies = c.Relies.With(transaction.Version{Actor: actorOf(0)})
	for _, isOpen := range []bool{true, false} {
		c.Delta = r.DeltaFor(&c, "other", false)
		if !r.Complete(&c, "other") {
			t.Error("the first call was refused")
		}
		if kept := len(r.known[c.ID].exchanges) > 0; kept != isOpen {
			t.Errorf("lists are kept: %t, the transaction is open: %t", kept, isOpen)
		}
		r.Decide(c.ID, transaction.Decision{})
	}
}
