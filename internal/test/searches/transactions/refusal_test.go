package transactions

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// A sketch builds a history by hand.
type sketch struct {
	history
	lastID int64
	// seen collects the view of the next operation.
	seen view
}

func (k *sketch) step(do action, key string, steps ...*step) *step {
	k.lastID++
	return &step{ID: 1000 + k.lastID, Do: do, Key: key, Steps: steps}
}

func (k *sketch) call(key string, steps ...*step) *step {
	s := k.step(doRun, key, steps...)
	k.seen[s.ID] = sight{}
	return s
}

// add returns a call that appends a value.
func (k *sketch) add(key string, value int64) *step {
	return k.call(key, &step{ID: value, Do: doAppend, Key: key})
}

// get returns a call that has read a list.
func (k *sketch) get(key string, list ...int64) *step {
	read := k.step(doRead, key)
	k.seen[read.ID] = sight{List: list}
	return k.call(key, read)
}

// timedOut makes a call one that has timed out.
func (k *sketch) timedOut(call *step) *step {
	call.Swallow, k.seen[call.ID] = true, sight{Failed: "deadline_exceeded"}
	return call
}

// op adds an operation that lasts from one second to another.
func (k *sketch) op(s status, from, to int64, calls ...*step) *entry {
	a := &attempt{Call: from, Return: to, Began: time.Duration(from) * time.Second, Ended: time.Duration(to) * time.Second}
	e := &entry{operation{Way: wayAtomically, Root: k.call("", calls...)}, []*attempt{a}}
	a.Status = s
	if a.isFinal() {
		a.Views = []view{k.seen}
	} else {
		e.Root.Time = time.Second
	}
	k.Entries = append(k.Entries, e)
	k.seen = view{}
	return e
}

// fault adds a fault that lasts from one second to another.
func (k *sketch) fault(from, to time.Duration) {
	k.Faults = append(k.Faults, &fault{Kind: faults.Pause, Began: from * time.Second, Ended: to * time.Second})
}

type lists = map[string][]int64

// A sample is a history that the checker must refuse for one flaw. Its twin differs in one detail, and is legal.
type sample struct {
	name string
	want flaw
	// write writes the operations, and returns the stored lists.
	write func(k *sketch, broken bool) lists
}

func either[T any](broken bool, wrong, right T) T {
	if broken {
		return wrong
	}
	return right
}

func orderSamples() []sample {
	return []sample{
		{"stale read", flawOrder, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, either[int64](broken, 2, 5), k.add("x", 1))
			k.op(statusOK, 3, 4, k.get("x"))
			return lists{"x": {1}}
		}},
		{"read from the future", flawOrder, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, either[int64](broken, 2, 5), k.get("x", 1))
			k.op(statusUnknown, 3, 4, k.add("x", 1))
			return lists{"x": {1}}
		}},
		{"lost update", flawOrder, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, 3, k.get("x"), k.add("x", 1))
			k.op(statusOK, 2, 4, k.get("x", either(broken, nil, []int64{1})...), k.add("x", 2))
			return lists{"x": {1, 2}}
		}},
		{"write skew", flawOrder, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, 3, k.get("x"), k.add("y", 1))
			k.op(statusOK, 2, 4, k.get("y", either(broken, nil, []int64{1})...), k.add("x", 2))
			return lists{"x": {2}, "y": {1}}
		}},
		{"error after half of a transaction", flawOrder, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, 3, k.add("x", 1), k.add("y", 2))
			k.op(statusAnswered, 2, 4, k.get("x", 1), k.get("y", either(broken, nil, []int64{2})...)).Root.End = endError
			return lists{"x": {1}, "y": {2}}
		}},
		{"panics after half of a transaction", flawOrder, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, 3, k.add("x", 1), k.add("y", 2))
			x := k.get("x", 1)
			y := k.get("y")
			e := k.op(statusAnswered, 2, 4, x, y)
			again := view{x.Steps[0].ID: {}, y.Steps[0].ID: {List: either(broken, []int64{2}, nil)}}
			e.Root.End, e.Attempts[0].Views = endPanic, append(e.Attempts[0].Views, again)
			return lists{"x": {1}, "y": {2}}
		}},
		{"value of nobody", flawOrder, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, 2, k.add("x", 1))
			return lists{"x": either(broken, []int64{1, 7}, []int64{1})}
		}},
	}
}

func valueSamples() []sample {
	return []sample{
		{"twice", flawTwice, func(k *sketch, broken bool) lists {
			k.op(statusUnknown, 1, 2, k.add("x", 1))
			return lists{"x": either(broken, []int64{1, 1}, []int64{1})}
		}},
		{"acknowledged and lost", flawLost, func(k *sketch, broken bool) lists {
			k.op(either(broken, statusOK, statusUnknown), 1, 2, k.add("x", 1))
			return nil
		}},
		{"half stored", flawLost, func(k *sketch, broken bool) lists {
			k.op(statusUnknown, 1, 2, k.add("x", 1), k.add("y", 2))
			return lists{"x": {1}, "y": either(broken, nil, []int64{2})}
		}},
		{"failed and stored", flawUndone, func(k *sketch, broken bool) lists {
			k.op(either(broken, statusFailed, statusUnknown), 1, 2, k.add("x", 1))
			return lists{"x": {1}}
		}},
		{"timed out and stored", flawUndone, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, 2, k.timedOut(k.add("x", 1)), k.add("x", 2))
			return lists{"x": either(broken, []int64{1, 2}, []int64{2})}
		}},
		{"timed out and read", flawDirty, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, 2, k.timedOut(k.add("x", 1)), k.get("x", either(broken, []int64{1}, nil)...))
			return nil
		}},
		{"read of a failed transaction", flawDirty, func(k *sketch, broken bool) lists {
			k.op(statusFailed, 1, 3, k.add("x", 1))
			k.op(statusOK, 2, 4, k.get("x", either(broken, []int64{1}, nil)...))
			return nil
		}},
		{"own append is missing", flawOwn, func(k *sketch, broken bool) lists {
			k.op(statusAnswered, 1, 2, k.add("x", 1), k.get("x", either(broken, nil, []int64{1})...)).Root.End = endError
			return nil
		}},
		{"mirror in another order", flawMirror, func(k *sketch, broken bool) lists {
			k.op(statusOK, 1, 2, k.add("m", 1), k.add("m", 2))
			k.Mirrors = lists{"m": either(broken, []int64{2, 1}, []int64{1, 2})}
			return lists{"m": {1, 2}}
		}},
	}
}

func callSamples() []sample {
	return []sample{
		{"two answers for one key", flawAnswers, func(k *sketch, broken bool) lists {
			e := k.op(statusOK, 1, 2, k.add("x", 1))
			again := *e.Attempts[0]
			again.Status, e.Attempts = either(broken, statusAnswered, statusOK), append(e.Attempts, &again)
			return lists{"x": {1}}
		}},
		{"error without a fault", flawError, func(k *sketch, broken bool) lists {
			k.op(statusFailed, 1, 2, k.add("x", 1)).Root.Time = 0
			if !broken {
				k.fault(1, 2)
			}
			return nil
		}},
		{"hang after a fault", flawHang, func(k *sketch, broken bool) lists {
			k.fault(2, either[time.Duration](broken, 3, 7))
			k.op(statusOK, 1, 16, k.get("x"))
			return nil
		}},
		{"hang before the next fault", flawHang, func(k *sketch, broken bool) lists {
			k.fault(either[time.Duration](broken, 12, 10), 15)
			k.op(statusOK, 1, 16, k.get("x"))
			return nil
		}},
		{"locked", flawLocked, func(k *sketch, broken bool) lists {
			k.op(either(broken, statusFailed, statusOK), 1, 2, k.get("x")).Way = wayProbe
			return nil
		}},
	}
}

func has(findings []finding, want flaw) bool {
	return slices.ContainsFunc(findings, func(f finding) bool { return f.flaw == want })
}

// TestCheckerRefusesBrokenHistories also checks that a saved history has the same findings.
func TestCheckerRefusesBrokenHistories(t *testing.T) {
	for _, s := range slices.Concat(orderSamples(), valueSamples(), callSamples()) {
		t.Run(s.name, func(t *testing.T) {
			legal := &sketch{seen: view{}}
			broken := &sketch{seen: view{}}
			legal.Lists, broken.Lists = s.write(legal, false), s.write(broken, true)
			if findings := check(&legal.history); len(findings) > 0 {
				t.Errorf("the legal twin has the findings %v", findings)
			}
			findings := check(&broken.history)
			if !has(findings, s.want) {
				t.Fatalf("the findings are %v, want %q", findings, s.want)
			}
			path, err := save(t.TempDir(), &broken.history, findings, "")
			if err != nil {
				t.Fatal(err)
			}
			if text, err := os.ReadFile(path); err != nil || !strings.Contains(string(text), findings[0].String()) {
				t.Errorf("the text lacks the first finding (%v):\n%s", err, text)
			}
			loaded, err := load(path)
			if err != nil {
				t.Fatal(err)
			}
			if again := check(loaded); !slices.Equal(again, findings) {
				t.Errorf("the saved history has the findings %v, want %v", again, findings)
			}
		})
	}
}

// TestCheckerRefusesSabotage runs a workload whose reads leave their transactions, and the same workload without that.
func TestCheckerRefusesSabotage(t *testing.T) {
	s := settings{Seed: 1, Nodes: 2, Clients: 8, Operations: 150, Hot: 3, Cold: 3, Ways: []way{wayAtomically, wayView, waySingle},
		Commit: time.Millisecond, Load: time.Millisecond, Delay: time.Millisecond}
	for _, s.Sabotage = range []bool{false, true} {
		h, _, findings := recordWatched(t, s, nil, new(summary))
		if findings = append(findings, check(h)...); (s.Sabotage && !has(findings, flawOrder)) || (!s.Sabotage && len(findings) > 0) {
			t.Errorf("with sabotage %v, the findings are %v", s.Sabotage, findings)
		}
	}
}

// TestHangIsReportedWithStacks runs a handler that sleeps for longer than a call may take.
func TestHangIsReportedWithStacks(t *testing.T) {
	s := settings{Nodes: 1, Clients: 1, Commit: time.Millisecond}
	root := &step{ID: 1, Do: doRun, Key: "x", Steps: []*step{{ID: 2, Do: doSleep, Time: hangBound + time.Second}}}
	h, hang := record(t, s, nil, []operation{{Way: waySingle, Root: root}}, nil, new(faults.Watchdog))
	if findings := check(h); !has(findings, flawHang) {
		t.Errorf("the findings are %v, want a hang", findings)
	}
	for _, want := range []string{"#1 single: run x {sleep 11s} | node 0, open since 0s", "(*actor).runStep"} {
		if !strings.Contains(hang, want) {
			t.Errorf("the report lacks %q:\n%s", want, hang)
		}
	}
}
