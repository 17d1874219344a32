package engine_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// audit compares the effects of a storm of chains with the expected effects.
func (c *chains) audit(rnd *rand.Rand) {
	busy := func(a state.Agenda) bool { return a.Due == 1 }
	resent := make(map[string]bool)
	c.clearDeadLetters(rnd, resent, true) // dead letters that may have had their effect can block later messages
	c.waitUntilDone("messages and open turns", busy)
	c.repeatKeyed()
	<-time.After(90 * time.Second) // longer than the longest delay of a timer without a period
	c.waitUntilDone("messages and open turns", busy)
	c.checkRhythm()
	c.waitUntilDone("timers", func(a state.Agenda) bool { return a.Due != 0 && !journal.IsUpkeep(a) })
	c.mended = true
	c.clearDeadLetters(rnd, resent, false)
	c.waitUntilDone("dead letters", func(a state.Agenda) bool { return a != state.Agenda{} && !journal.IsUpkeep(a) })
	if sender := rnd.IntN(4 * len(c.counters)); sender < len(c.counters) {
		c.flood(sender) // only in some runs, because it takes as long as all other checks
	}
	c.waitUntilDone("the last messages", func(a state.Agenda) bool { return a != state.Agenda{} && !journal.IsUpkeep(a) })
	<-time.After(time.Minute)
	b := c.read()
	for _, o := range c.odd {
		c.t.Error(o)
	}
	for id, p := range c.plans {
		b.check(id, p, resent)
	}
	b.checkOrder()
	b.checkTicks()
	for _, key := range c.counters {
		c.checkRows(counterFrom(c.client, key))
	}
	for _, key := range c.echoes {
		c.checkRows(probev1cajun.NewEchoPid(c.client, key))
	}
}

// waitUntilDone waits until no actor has an agenda entry for which open returns true.
func (c *chains) waitUntilDone(what string, open func(state.Agenda) bool) {
	c.t.Helper()
	var left []string
	for range 900 {
		left = nil
		for _, kind := range []string{probev1cajun.CounterKind, probev1cajun.EchoKind} {
			for number := range 64 {
				page, err := c.records.Agenda(c.t.Context(), state.Shard{Kind: kind, Number: uint32(number)}, "", 1000)
				if err != nil {
					c.t.Fatal(err)
				}
				for _, e := range page {
					if open(e.Agenda) {
						left = append(left, fmt.Sprintf("%s: %+v", e.Key, e.Agenda))
					}
				}
			}
		}
		if len(left) == 0 {
			return
		}
		<-time.After(time.Second)
	}
	c.t.Errorf("%s are not done after 15 minutes: %q", what, left)
	for _, key := range c.counters {
		c.t.Logf("%s: %q", key, rowsOf(c.t, c.records, c.client, counterFrom(c.client, key)))
	}
}

// state returns the marks in the state of an actor.
func (c *chains) state(key string) map[string]int64 {
	c.t.Helper()
	r, err := counterFrom(c.client, key).Get(testContext(c.t), &probev1.GetRequest{})
	if err != nil {
		c.t.Errorf("the state of %s cannot be read: %v", key, err)
	}
	return r.GetByLabel()
}

// checkRhythm checks that the periodic timers call as often as they should, and removes them.
func (c *chains) checkRhythm() {
	const span = 30 * time.Second
	count := func() map[string]int64 {
		all := make(map[string]int64)
		for _, key := range c.counters {
			maps.Copy(all, c.state(key))
		}
		return all
	}
	before := count()
	<-time.After(span)
	after := count()
	for id, p := range c.plans {
		if p.Do != "every" {
			continue
		}
		ticks := after["did/"+id] - before["did/"+id]
		due := int64(span / p.Every)
		set := c.told["set/"+id]+after["set/"+id] > 0
		if (ticks > 0 && c.stopped[id] != 0) || ticks > due+1 || (ticks < due-1 && (ticks > 0 || set) && !c.stops[id]) {
			c.t.Errorf("timer %s of %s called %d times in %v, with period %v; was set: %v, may have been removed: %v",
				id, p.To, ticks, span, p.Every, set, c.stops[id])
		}
		if err := cajun.Unschedule(testContext(c.t), counterFrom(c.client, p.To), id); err != nil {
			c.t.Error(err)
		}
	}
}

// clearDeadLetters checks that the dead letters are the expected ones. It resends some of them and discards the
// others. If maybe is true, it only discards dead letters that may have had their effect. The map found gets the ID
// of each cleared dead letter, with true if it was resent.
func (c *chains) clearDeadLetters(rnd *rand.Rand, found map[string]bool, maybe bool) {
	c.t.Helper()
	letters := slices.Concat(c.deadLetters(probev1cajun.CounterKind), c.deadLetters(probev1cajun.EchoKind))
	for _, l := range letters {
		if (maybe && !l.MaybeExecuted) || !l.NextAttempt.IsZero() {
			continue
		}
		var r probev1.AddRequest
		var d deed
		if err := proto.Unmarshal(l.Request, &r); err != nil {
			c.t.Error(err)
		}
		if err := json.Unmarshal([]byte(r.GetScript()), &d); err != nil {
			c.t.Error(err)
		}
		if _, twice := found[d.ID]; (twice && !c.often(d.ID)) || !c.plans[d.ID].dead() || !strings.Contains(l.Reason, errRehearsed.Error()) {
			c.t.Errorf("unexpected dead letter (found before: %v) of %+v: %+v", twice, c.plans[d.ID], l)
		}
		// Calls of the handler would come too late for the audit, so only a message without tasks is resent.
		again := !maybe && rnd.IntN(2) == 0 && len(d.Tasks) == 0 && !c.often(d.ID)
		found[d.ID] = again
		clearOne := c.client.Discard
		if again {
			clearOne = c.client.Resend
		}
		c.insist(func() error { return clearOne(testContext(c.t), l) })
	}
}

// repeatKeyed repeats the calls with an idempotency key. A repeated call must get the same reply as before. A call
// without a reply gets its first one.
func (c *chains) repeatKeyed() {
	for id, p := range c.plans {
		if p.Do != "keyed" || !p.isOutside() || c.told["no/"+id] > 0 {
			continue
		}
		first := c.replies[id]
		h := &hand{c: c, from: c.client, marks: c.told}
		var err error
		for range 300 { // the first run may still be needed, and may wait for others in a deadlock
			ctx, cancel := context.WithTimeout(c.t.Context(), 30*time.Second)
			err = h.call(ctx, p.task)
			cancel()
			if err == nil || cajun.OutcomeOf(err) == guarantee.Answered {
				break
			}
			<-time.After(time.Second)
		}
		switch {
		case err == nil:
			c.told["ok/"+id]++
			if first != nil && !proto.Equal(first, c.replies[id]) {
				c.t.Errorf("call %s was repeated with its idempotency key and got the reply %v, want the first reply %v",
					id, c.replies[id], first)
			}
		case first != nil || cajun.OutcomeOf(err) != guarantee.Answered:
			c.t.Errorf("call %s was repeated with its idempotency key and failed: %v; the first reply was %v", id, err, first)
		}
	}
}

// flood makes one shard send more messages to each actor than a receiver accepts unfinished ones from one sender.
// Messages that were left unfinished by mistake would block these messages.
func (c *chains) flood(sender int) {
	for n, to := range slices.Concat(c.counters, c.counters) {
		d := deed{ID: fmt.Sprint("flood-", n)}
		for k := range guarantee.MaxOutstanding/2 + 1 {
			t := task{Do: "send", To: to, Deed: deed{ID: fmt.Sprint(d.ID, ".", k)}}
			c.plans[t.Deed.ID] = plan{t, c.counters[sender]}
			d.Tasks = append(d.Tasks, t)
		}
		t := task{Do: "once", To: c.counters[sender], Deed: d}
		c.plans[d.ID] = plan{t, ""}
		h := &hand{c: c, from: c.client, marks: c.told}
		if err := h.do(testContext(c.t), t); err != nil || c.told["ok/"+d.ID] == 0 {
			c.t.Errorf("%s cannot send more messages", t.To)
		}
	}
}

// deadLetters lists the dead letters of a kind.
func (c *chains) deadLetters(kind string) (list []cajun.DeadLetter) {
	c.t.Helper()
	c.insist(func() error {
		list = nil
		for l, err := range c.client.DeadLetters(testContext(c.t), kind) {
			if err != nil {
				return err
			}
			list = append(list, l)
		}
		return nil
	})
	return list
}

// insist retries an action until the actor has room for it.
func (c *chains) insist(try func() error) {
	c.t.Helper()
	err := try()
	for n := 0; err != nil && n < 60; n++ {
		<-time.After(10 * time.Second)
		err = try()
	}
	if err != nil {
		c.t.Fatal(err)
	}
}

// books holds the results of a storm of chains.
type books struct {
	*chains
	states map[string]map[string]int64
	// marks is the sum of the marks in all states and of the callers outside.
	marks map[string]int64
}

func (c *chains) read() *books {
	b := &books{c, make(map[string]map[string]int64), maps.Clone(c.told)}
	for _, key := range c.counters {
		b.states[key] = c.state(key)
		for mark, n := range b.states[key] {
			b.marks[mark] += n
			sort, id, _ := strings.Cut(mark, "/")
			switch p, known := c.plans[id]; {
			case sort == "did" && (!known || p.To != key):
				c.t.Errorf("%s has run %s, which was not meant for this actor: %+v", key, id, p)
			case sort == "disorder":
				c.t.Errorf("%s got messages in the wrong order: %s", key, id)
			}
		}
	}
	return b
}

// within reports whether a task is a part of another task for which fits returns true.
func (c *chains) within(id string, fits func(id string) bool) bool {
	for i := strings.LastIndexByte(id, '.'); i > 0; i = strings.LastIndexByte(id, '.') {
		if id = id[:i]; fits(id) {
			return true
		}
	}
	return false
}

// often reports whether a task is a part of another task that may run several times.
func (c *chains) often(id string) bool {
	return c.within(id, func(id string) bool { return !c.plans[id].once() || c.plans[id].Do == "every" })
}

// check compares the effect of a task with the results that its callers got.
func (b *books) check(id string, p plan, resent map[string]bool) {
	if strings.HasPrefix(p.To, "e") {
		b.checkEcho(id, p)
		return
	}
	did := b.marks["did/"+id]
	done := b.marks["ok/"+id] + b.marks["sent/"+id] + b.marks["set/"+id]
	no := b.marks["no/"+id]
	tell := func(format string, args ...any) {
		b.t.Helper()
		b.t.Errorf("task %s (%q of %q at %s) took effect %d times: %s; results: %d done, %d not done, %d unknown; %+v",

			id, p.Do, p.from, p.To, did, fmt.Sprintf(format, args...), done, no, b.told["lost/"+id], p.Deed)
	}
	if p.dead() && !resent[id] {
		if did > 0 {
			tell("its message is a dead letter, so it must have no effect")
		}
		return
	}
	if !p.isOutside() {
		if !b.isUnknown(id) {
			b.checkInside(p, did, done, tell)
		}
		return
	}
	switch {
	case p.Do == "every":
	case done > 0 && did == 0:
		tell("its caller was told that it is done")
	case !p.once():
	case did > 1:
		tell("it must take effect at most once")
	case no > 0 && did > 0:
		tell("its caller was told that it had no effect")
	case done > 1 && p.Do != "keyed", done > 0 && no > 0:
		tell("its caller got two results")
	}
}

// checkInside compares the effect of a handler's task with the stored marks of the handler's turn. Both must exist,
// or neither.
func (b *books) checkInside(p plan, did, done int64, tell func(string, ...any)) {
	switch {
	case done == 0 && did > 0:
		tell("the turn with this task is not stored")
	case p.Do == "every", p.Do == "timer" && b.stops[p.Deed.ID]:
	case done > 0 && did == 0:
		tell("the turn with this task is stored")
	case p.Do == "timer" || p.Do == "keyed":
		if did > 1 && !b.often(p.Deed.ID) {
			tell("it must take effect at most once")
		}
	case p.once() && did != done:
		tell("the number of stored turns with this task differs")
	}
}

// isUnknown reports whether a task belongs to a call of an echo without a known result. An echo has no state, so
// checkEcho compares these effects.
func (b *books) isUnknown(id string) bool {
	for i := strings.LastIndexByte(id, '.'); i > 0; i = strings.LastIndexByte(id, '.') {
		id = id[:i]
		p := b.plans[id]
		if !strings.HasPrefix(p.To, "e") {
			return false
		}
		if p.isOutside() {
			return b.told["ok/"+id] == 0
		}
	}
	return false
}

// checkEcho checks the effects of an echo's handler whose caller got no reply. They must be the effects of exactly
// one run, or there must be none.
func (b *books) checkEcho(id string, p plan) {
	if !p.isOutside() || b.told["ok/"+id] > 0 {
		return
	}
	did := make(map[string]int64)
	for other, p := range b.plans {
		if n := b.marks["did/"+other]; n > 0 && p.isCall() && strings.HasPrefix(other, id+".") && b.isUnknown(other) {
			did[other] = n
		}
	}
	if len(did) == 0 {
		return
	}
	if b.told["no/"+id] > 0 {
		b.t.Errorf("the caller of %s was told that it had no effect, but it had the effects %v", id, did)
	}
	for _, marks := range b.echoed[id] {
		run := make(map[string]int64)
		for mark, n := range marks {
			if other, ok := strings.CutPrefix(mark, "ok/"); ok && b.plans[other].isCall() && !strings.HasPrefix(b.plans[other].To, "e") {
				run[other] = n
			}
		}
		if maps.Equal(run, did) {
			return
		}
	}
	b.t.Errorf("%s had the effects %v, which match no single run: %v", id, did, b.echoed[id])
}

// checkOrder checks that the last message of each sender has arrived.
func (b *books) checkOrder() {
	for from, marks := range b.states {
		for _, to := range b.counters {
			sent := marks["to/"+to]
			arrived := b.states[to]["from/"+from]
			if sent != arrived {
				b.t.Errorf("%s has sent %d messages to %s, but the last one that arrived is number %d", from, sent, to, arrived)
			}
		}
	}
}

// checkTicks checks that each due time of a timer took effect once. The due times must be whole periods apart, and
// none may follow the removal of the timer.
func (b *books) checkTicks() {
	phases := make(map[string]int64)
	for mark, n := range b.marks {
		tick, ok := strings.CutPrefix(mark, "tick/")
		if !ok {
			continue
		}
		var sequence, due int64
		id, rest, _ := strings.Cut(tick, "/")
		if _, err := fmt.Sscanf(rest, "%x@%d", &sequence, &due); err != nil {
			b.t.Errorf("the call ID of tick %s has the wrong form: %v", tick, err)
		}
		if n != 1 {
			b.t.Errorf("the tick %s took effect %d times, want 1", tick, n)
		}
		if at := b.stopped[id]; at != 0 && due > at {
			b.t.Errorf("the due time of tick %s is after the removal of its timer, at %d", tick, at)
		}
		if every := int64(b.plans[id].Every); every > 0 {
			set := fmt.Sprint(id, sequence)
			if phase, seen := phases[set]; seen && phase != due%every {
				b.t.Errorf("the tick %s is no whole number of periods after the other ticks of its timer", tick)
			}
			phases[set] = due % every
		}
	}
}

// checkRows checks that an actor has no stored messages, dead letters and timers left.
func (c *chains) checkRows(actor interface {
	cajun.Target
	fmt.Stringer
}) {
	for _, row := range rowsOf(c.t, c.records, c.client, actor) {
		if slices.Contains([]string{"o/", "i/", "d/", "t/", "n/"}, row[:2]) {
			c.t.Errorf("%v still has the row %q", actor, row)
		}
	}
}
