package engine_test

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/placement"
)

// deed describes the work of a handler for one request. It is chosen before the storm begins. The request carries it
// as its script, and each run leaves a mark in the actor's state.
type deed struct {
	ID string
	// Together makes all calls at the same time.
	Together bool `json:",omitempty"`
	// Fails is the number of runs that fail before they do any task.
	Fails int    `json:",omitempty"`
	Tasks []task `json:",omitempty"`
	// End is "fail" if the handler returns an error after its tasks. It is "panic" if the first run that gets there
	// panics.
	End string `json:",omitempty"`
}

// task is a call, a message or a timer for another actor.
type task struct {
	// Do is a call ("once", "sure", "keyed"), a message ("send", "sendSure", "sendLate"), a timer ("timer", "every"),
	// the removal of a timer ("stop"), or "wait". A "sendLate" becomes a dead letter before it succeeds.
	Do, To string
	Deed   deed
	After  time.Duration `json:",omitempty"`
	Every  time.Duration `json:",omitempty"`
	// Strict makes the handler return the error of a call.
	Strict bool `json:",omitempty"`
	// Within is the handler's own timeout for a call. Zero means the timeout of its caller.
	Within time.Duration `json:",omitempty"`
}

func (t task) isCall() bool { return t.Do == "once" || t.Do == "sure" || t.Do == "keyed" }

// plan is a task together with its origin, as the audit needs it.
type plan struct {
	task
	from string // the caller or sender
}

// dead reports whether the message ends as a dead letter.
func (p plan) dead() bool { return !p.isCall() && p.Deed.End == "fail" }

// isOutside reports whether the task belongs to a caller outside, and not to a handler.
func (p plan) isOutside() bool { return p.from == "" || strings.HasPrefix(p.from, "out") }

// once reports whether the task takes effect exactly once for each time that it is done. All calls of handlers are
// stored with their turn.
func (p plan) once() bool {
	if p.isOutside() {
		return p.Do != "sure"
	}
	return p.Do != "sendSure"
}

// chains is a storm of calls whose handlers make more calls, send messages and set timers.
type chains struct {
	*storm
	stage    *stage
	counters []string
	echoes   []string

	mu sync.Mutex
	// plans holds all tasks by the ID of their deed.
	plans map[string]plan
	// timers lists the periodic timers by the actor or caller that sets them.
	timers map[string][]task
	// stops holds the timers that a task may remove.
	stops map[string]bool
	// runs counts the runs of each deed.
	runs     map[string]int
	panicked map[string]bool
	// mended makes messages succeed that have always failed until then.
	mended bool
	// told holds the marks of the callers outside.
	told map[string]int64
	// stopped holds the times at which a caller outside got the reply that a timer is removed.
	stopped map[string]int64
	// echoed holds the marks of each successful run of an echo.
	echoed map[string][]map[string]int64
	// replies holds the replies to calls with an idempotency key.
	replies map[string]*probev1.AddReply
	// odd lists unexpected errors.
	odd []string
}

func newChains(t *testing.T, rnd *rand.Rand) *chains {
	c := &chains{stage: newStage(), echoes: []string{"e0", "e1"}, plans: make(map[string]plan), timers: make(map[string][]task), stops: make(map[string]bool), runs: make(map[string]int),
		panicked: make(map[string]bool), told: make(map[string]int64), echoed: make(map[string][]map[string]int64), stopped: make(map[string]int64), replies: make(map[string]*probev1.AddReply)}
	// Two counters are in each shard, because receivers deduplicate messages by the shard of the sender.
	for i := range 3 {
		first := fmt.Sprint("a", i)
		c.counters = append(c.counters, first)
		for k := 0; len(c.counters)%2 != 0; k++ {
			if other := fmt.Sprint("b", k); placement.ShardOf(other, 64) == placement.ShardOf(first, 64) {
				c.counters = append(c.counters, other)
			}
		}
	}
	c.storm = newStorm(t, rnd, 3+rnd.IntN(2), cajun.Options(
		probev1cajun.HostCounter(func(self *cajun.Self, st *probev1.CounterState) (*chainCounter, error) {
			return &chainCounter{&counter{stage: c.stage, self: self, state: st}, c}, nil
		}),
		probev1cajun.HostEcho(func(self *cajun.Self) (*chainEcho, error) {
			return &chainEcho{&echo{stage: c.stage, self: self}, c}, nil
		})))
	return c
}

// lateRuns is the number of failed runs of a "sendLate" message. It is a dead letter before it succeeds.
const lateRuns = 12

// outside and inside list the tasks of callers outside and of handlers. Repeated words make a task more likely.
var (
	outside = strings.Fields("once once once once once sure keyed keyed keyed send send send sendSure sendLate timer timer every stop")
	inside  = strings.Fields("once once once once sure keyed send send send sendSure sendLate timer every stop wait wait")
)

// plot chooses a random task, with all tasks that follow from it.
func (c *chains) plot(rnd *rand.Rand, id, from string, depth int) task {
	t := task{Do: inside[rnd.IntN(len(inside))], To: c.counters[rnd.IntN(len(c.counters))], Deed: deed{ID: id}, Strict: rnd.IntN(4) == 0}
	if depth == 0 {
		t.Do = outside[rnd.IntN(len(outside))]
	}
	switch {
	case t.Do == "wait":
		t.After = time.Duration(rnd.Int64N(int64(400 * time.Millisecond)))
		return t
	case t.Do == "stop" && len(c.timers[from]) > 0:
		t = c.timers[from][rnd.IntN(len(c.timers[from]))]
		t.Do = "stop"
		t.Deed = deed{ID: t.Deed.ID}
		c.stops[t.Deed.ID] = true
		return t
	case t.Do == "stop":
		t.Do = "once"
	case t.Do == "timer":
		t.After = time.Duration(rnd.Int64N(int64(10 * time.Second)))
	case t.Do == "every":
		c.plotEvery(rnd, &t, from)
		return t
	}
	if t.Do == "once" && rnd.IntN(4) == 0 {
		t.To = c.echoes[rnd.IntN(len(c.echoes))]
	}
	for i := range rnd.IntN(4) {
		if i+depth < 4 {
			t.Deed.Tasks = append(t.Deed.Tasks, c.plot(rnd, fmt.Sprint(id, ".", i), t.To, depth+1))
		}
	}
	t.Deed.Together = rnd.IntN(4) == 0
	if depth > 0 && rnd.IntN(4) == 0 {
		t.Within = time.Duration(rnd.Int64N(int64(500 * time.Millisecond)))
	}
	t.Deed.End = map[int]string{0: "fail", 1: "panic"}[rnd.IntN(12)]
	if rnd.IntN(10) == 0 {
		t.Deed.Fails = 1
	}
	if t.Do == "sendLate" { // the audit does not wait for tasks that begin so late
		t.Deed = deed{ID: id, Fails: lateRuns}
	}
	for i := range t.Deed.Tasks {
		if !t.isCall() {
			t.Deed.Tasks[i].Strict = false // a message does not fail because a call of its handler failed
		}
	}
	c.plans[id] = plan{t, from}
	return t
}

// plotEvery turns a task into a periodic timer. Half of these timers also send messages.
func (c *chains) plotEvery(rnd *rand.Rand, t *task, from string) {
	id := t.Deed.ID
	t.After, t.Every = time.Duration(rnd.Int64N(int64(5*time.Second))), time.Second+time.Duration(rnd.Int64N(int64(4*time.Second)))
	c.timers[from] = append(c.timers[from], *t)
	if rnd.IntN(2) == 0 {
		t.Deed.Tasks = []task{{Do: "send", To: c.counters[rnd.IntN(len(c.counters))], Deed: deed{ID: id + ".0"}}}
		c.plans[id+".0"] = plan{t.Deed.Tasks[0], t.To}
	}
	c.plans[id] = plan{*t, from}
}

// delayedTask is a task of a caller outside, after a pause and through one of the nodes. through is -1 for the
// client.
type delayedTask struct {
	task
	pause   time.Duration
	through int
}

// call does the tasks of one caller, one after the other.
func (c *chains) call(caller string, tasks []delayedTask) {
	sent := make(map[string]int64) // number of messages to each actor
	for _, e := range tasks {
		<-time.After(e.pause)
		n := c.node(e.through)
		h := &hand{c: c, from: n, sender: caller + "/" + n.ID(), marks: map[string]int64{"to/" + e.To: sent[e.To]}}
		ctx, cancel := context.WithTimeout(c.t.Context(), 20*time.Second)
		_ = h.do(ctx, e.task) // marks contains the result
		cancel()
		sent[e.To] = h.marks["to/"+e.To]
		delete(h.marks, "to/"+e.To)
		c.mu.Lock()
		for mark, n := range h.marks {
			c.told[mark] += n
		}
		if h.marks["ok/stop-"+e.Deed.ID] > 0 && c.stopped[e.Deed.ID] == 0 && c.told["set/"+e.Deed.ID] > 0 {
			c.stopped[e.Deed.ID] = time.Now().UnixNano()
		}
		c.mu.Unlock()
	}
}

// TestChainStorm checks handlers that call other handlers while nodes, stores and links fail. In the end, either all
// effects of a run and of its calls are stored, or none. Messages and timers take effect as often as their delivery
// level allows.
func TestChainStorm(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	seeds(t, func(t *testing.T, rnd *rand.Rand) {
		c := newChains(t, rnd)
		defer c.close()
		plans := make(map[string][]delayedTask)
		for k := range 6 {
			caller := fmt.Sprint("out", k)
			for i := range 10 {
				e := delayedTask{task: c.plot(rnd, fmt.Sprint(caller, "-", i), caller, 0),
					pause: time.Duration(rnd.Int64N(int64(3 * time.Second))), through: -1}
				if rnd.IntN(3) == 0 {
					e.through = rnd.IntN(len(c.nodes))
				}
				plans[caller] = append(plans[caller], e)
			}
		}
		c.stores.SetTrouble(faults.Storm())
		var callers sync.WaitGroup
		for caller, tasks := range maps.All(plans) {
			callers.Go(func() { c.call(caller, tasks) })
		}
		for range 10 {
			<-time.After(time.Duration(rnd.Int64N(int64(4 * time.Second))))
			c.disturb(rnd)
		}
		callers.Wait()
		c.calm()
		c.audit(rnd)
	})
}
