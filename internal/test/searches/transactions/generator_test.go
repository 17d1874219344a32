package transactions

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// appendsPerList is the number of appends after which a new list takes the place of an old one. That keeps reads short.
const appendsPerList = 40

// A generator makes the operations of a history. The settings fix its results.
type generator struct {
	settings
	r *rand.Rand
	// lists are the keys in use. The hot ones come first.
	lists   []string
	appends map[string]int
	created int
	lastID  int64
}

// An access is a read of a list, or an append to it.
type access struct {
	key    string
	writes bool
}

func keysOf(accesses []access) (keys []string) {
	for _, a := range accesses {
		keys = append(keys, a.key)
	}
	return keys
}

func onlyReads(accesses []access) bool {
	return !slices.ContainsFunc(accesses, func(a access) bool { return a.writes })
}

// generate returns the load of a history, and a probe for each of its actors.
func generate(s settings) (load, probes []operation) {
	g := &generator{settings: s, r: rand.New(rand.NewPCG(s.Seed, 1)), appends: map[string]int{}}
	for range s.Hot + s.Cold {
		g.lists = append(g.lists, g.newList())
	}
	if s.Rows != nil {
		load = g.fillBoxes()
	}
	for len(load) < s.Operations {
		op := g.operation()
		load = append(load, op)
		if s.Rows != nil {
			g.addRows(op)
		}
	}
	probed := map[string]bool{"": true}
	for _, op := range load {
		for s := range op.Root.all() {
			if !probed[s.Key] {
				probed[s.Key] = true
				probes = append(probes, g.probe(s.Key))
			}
		}
	}
	return load, probes
}

// probe returns an operation that needs the lock of an actor.
func (g *generator) probe(key string) operation {
	root := g.step(doRun, key)
	if !isBoss(key) {
		root.Steps = []*step{g.step(doRead, key), g.step(doAppend, key)}
		if g.Rows != nil {
			root.Steps = append(root.Steps, g.step(doAudit, key))
		}
	}
	return operation{Way: wayProbe, Root: root}
}

func (g *generator) newList() string {
	g.created++
	key := fmt.Sprintf("k%03d", g.created)
	if g.Rows != nil && g.created%4 != 0 {
		key = "r" + key[1:]
	}
	if g.created%3 == 0 {
		key += "m"
	}
	return key
}

func (g *generator) oneIn(n int) bool { return g.r.IntN(n) == 0 }

// upTo returns a time of up to n commits.
func (g *generator) upTo(n int) time.Duration {
	return time.Microsecond + time.Duration(g.r.Int64N(int64(n)*int64(g.Commit))).Truncate(time.Microsecond)
}

func (g *generator) step(do action, key string) *step {
	g.lastID++
	return &step{ID: g.lastID, Do: do, Key: key}
}

func (g *generator) sleep(d time.Duration) *step {
	s := g.step(doSleep, "")
	s.Time = d
	return s
}

func (g *generator) access(writes bool) access {
	i := g.r.IntN(g.Hot)
	if g.oneIn(4) {
		i = g.Hot + g.r.IntN(g.Cold)
	}
	key := g.lists[i]
	if writes {
		g.appends[key]++
		if g.appends[key] == appendsPerList {
			g.lists[i] = g.newList()
		}
	}
	return access{key, writes}
}

// accesses returns what a transaction does to lists. An append often follows a read of its list, which shows lost updates.
func (g *generator) accesses(w way) (all []access) {
	reads := w == wayView || w == wayLook || w == wayStates
	n := 1 + g.r.IntN(4)
	if w == wayParallel {
		n += 2
	}
	for range n {
		a := g.access(!reads && g.r.IntN(5) < 3)
		if w == waySingle && len(all) > 0 {
			a.key = all[0].key
		}
		if a.writes && g.oneIn(2) {
			all = slices.Insert(all, g.r.IntN(len(all)+1), access{key: a.key})
		}
		all = append(all, a)
	}
	return all
}

func (g *generator) operation() operation {
	w := pick(g.r, g.Ways...)
	if w == wayAgain {
		return g.again()
	}
	if w == wayOld {
		return g.old()
	}
	if w == wayBox {
		return g.withTrouble(operation{Way: w, Root: g.boxCall(doRun, g.anyBox())})
	}
	accesses := g.accesses(w)
	root := g.step(doRun, g.rootKey(w, accesses))
	if w == wayLook || (w == waySingle && onlyReads(accesses)) {
		root.Do = doLook
	}
	switch {
	case w == wayStates:
		g.fill(root, place{}, accesses)
		return operation{Way: w, Root: root}
	case w == wayParallel:
		g.fillParallel(root, accesses)
	default:
		nests := w == wayNested || g.oneIn(4)
		g.fill(root, place{aims: keysOf(accesses), nests: nests, alone: w == waySingle, troubled: true}, accesses)
	}
	op := operation{Way: w, Root: root}
	if !w.isOneWay() && g.oneIn(10) {
		op.then = g.query(keysOf(accesses)...)
	}
	if w.isOneWay() { // This append shows that the message was handled.
		root.Steps = slices.Insert(root.Steps, 0, g.step(doAppend, root.Key))
	} else {
		root.End = g.ending()
	}
	return g.withTrouble(op)
}

// withTrouble sometimes gives an operation a short deadline or an idempotency key.
func (g *generator) withTrouble(op operation) operation {
	root := op.Root
	if g.Errors && g.oneIn(8) {
		root.Time, root.Cancel = g.upTo(8), g.oneIn(2)
	}
	takesKey := root.Key != "" && root.Do == doRun && root.End != endPanic && op.Way != wayTimer
	if g.Errors && takesKey && (g.oneIn(10) || (root.Time > 0 && g.oneIn(2))) {
		op.IdempotencyKey, op.Repeat = fmt.Sprint("key", root.ID), g.oneIn(2)
	}
	return op
}

// query returns an operation that reads lists from the store.
func (g *generator) query(keys ...string) *operation {
	root := g.step(doRun, "")
	for _, key := range keys {
		g.fill(root, place{}, []access{{key: key}})
	}
	return &operation{Way: wayStates, Root: root}
}

// again returns a short transaction that gives up a call of a list, may change another list, and then uses the first one.
// Other ways have this pattern too, but rarely without further calls that hide its result.
func (g *generator) again() operation {
	key := g.access(true).key
	other := g.access(true)
	root := g.step(doRun, pick(g.r, "", "", g.rootKey(wayBystander, nil), g.rootKey(wayBystander, nil), g.rootKey(wayBoss, nil)))
	root.Steps = []*step{g.givenUp(doRun, place{waiting: []string{root.Key}}, key)}
	op := operation{Way: wayAgain, Root: root}
	read := access{key: key}
	write := access{key, true}
	if g.oneIn(2) {
		root.Steps = append(root.Steps, g.sleep(g.upTo(2)))
	}
	switch g.r.IntN(4) {
	case 0:
		g.fill(root, place{}, []access{read})
		op.then = g.query(key)
	case 1:
		g.fill(root, place{}, []access{read})
		root.Steps = append(root.Steps, g.sleep(g.upTo(4)))
		g.fill(root, place{}, []access{write})
	default:
		g.fill(root, place{}, []access{other, write})
	}
	return op
}

// old returns a transaction that waits, and then changes one list in the handler of another one.
func (g *generator) old() operation {
	root := g.step(doRun, "")
	outer := g.access(true)
	inner := g.access(true)
	call := g.step(doRun, outer.key)
	g.fill(call, place{}, []access{outer, inner})
	root.Steps = []*step{g.sleep(g.upTo(50)), call}
	return operation{Way: wayOld, Root: root}
}

func (g *generator) rootKey(w way, accesses []access) string {
	switch {
	case w == wayAtomically || w == wayPreview || w == wayView || w == wayStates || (w == wayParallel && g.oneIn(3)):
		return ""
	case w == wayBoss || ((w == wayLook || w == wayParallel) && g.oneIn(2)):
		return fmt.Sprint("boss", g.r.IntN(4))
	case w == wayBystander:
		return fmt.Sprint("bystander", g.r.IntN(4))
	}
	return pick(g.r, accesses...).key
}

func (g *generator) ending() ending {
	switch {
	case g.Errors && g.oneIn(10):
		return endError
	case g.Panics && g.oneIn(12):
		return endPanic
	}
	return ""
}

// A place is the position of a handler in its transaction.
type place struct {
	// waiting are the actors that wait for the handler. It must not call them.
	waiting []string
	// aims are the lists that the transaction uses. The calls that are given up go to them.
	aims []string
	// nests lets called actors call further ones, and alone forbids all calls.
	nests, alone bool
	// troubled allows errors, timeouts and sleeps.
	troubled bool
}

// below returns the place of the handlers that the actor with this key calls.
func (p place) below(key string) place {
	p.waiting = append(slices.Clone(p.waiting), key)
	return p
}

// fill gives the handler of a call the steps that make these accesses.
func (g *generator) fill(call *step, at place, accesses []access) {
	for len(accesses) > 0 {
		a := accesses[0]
		n := 1
		switch {
		case a.key == call.Key && a.writes:
			call.Steps = append(call.Steps, g.step(doAppend, a.key))
		case a.key == call.Key:
			call.Steps = append(call.Steps, g.step(doRead, a.key))
		default:
			inner := at.below(call.Key)
			for at.nests && n < len(accesses) && !slices.Contains(inner.waiting, accesses[n].key) && !g.oneIn(3) {
				n++
			}
			call.Steps = append(call.Steps, g.call(call.Do, inner, accesses[:n]))
		}
		accesses = accesses[n:]
	}
	if at.troubled && !at.alone {
		g.addGivenUp(call, at)
		g.addAbandoned(call, at)
	}
}

// call returns a call that makes these accesses. caller is the action that has called the calling handler.
func (g *generator) call(caller action, at place, accesses []access) *step {
	s := g.step(doRun, accesses[0].key)
	if caller == doLook || (onlyReads(accesses) && !g.oneIn(4)) {
		s.Do = doLook
	}
	if at.nests && g.oneIn(6) {
		s.Key = g.helper(at)
		at.nests = false
	}
	g.fill(s, at, accesses)
	if !at.troubled {
		return s
	}
	if s.End = g.ending(); s.End != "" {
		s.Swallow = true
	}
	if g.r.IntN(400) < g.GiveUp {
		s.Swallow, s.Time, s.Cancel = true, g.upTo(3), g.oneIn(3)
	}
	return s
}

// helper returns an actor without a state that is not among the waiting ones.
func (g *generator) helper(at place) string {
	return fmt.Sprintf("boss%d-%d", len(at.waiting), g.r.IntN(4))
}

// aim returns a list of the transaction that the handler at this place may be called for.
func (g *generator) aim(at place) (key string, ok bool) {
	free := slices.DeleteFunc(slices.Clone(at.aims), func(key string) bool { return slices.Contains(at.waiting, key) })
	if len(free) == 0 {
		return "", false
	}
	return pick(g.r, free...), true
}

// touch returns a call that appends to a list. It reads if its caller may only read, and sometimes by chance.
func (g *generator) touch(caller action, key string) *step {
	call := g.step(doRun, key)
	do := doAppend
	if caller == doLook || g.oneIn(8) {
		call.Do = doLook
		do = doRead
	}
	call.Steps = []*step{g.step(do, key)}
	return call
}

// addGivenUp adds calls that the handler will probably give up. Sleeps between its other steps let these calls arrive there.
func (g *generator) addGivenUp(call *step, at place) {
	chance := g.GiveUp
	if len(at.waiting) > 0 {
		chance /= 3
	}
	for ; g.r.IntN(100) < chance; chance /= 2 {
		key, ok := g.aim(at.below(call.Key))
		if !ok {
			return
		}
		position := pick(g.r, 0, g.r.IntN(len(call.Steps)+1))
		call.Steps = slices.Insert(call.Steps, position, g.givenUp(call.Do, at.below(call.Key), key))
		for i := len(call.Steps) - 1; i > position; i-- {
			if g.oneIn(2) {
				call.Steps = slices.Insert(call.Steps, i, g.sleep(g.upTo(3)))
			}
		}
	}
}

// givenUp returns a call with a short timeout. It reaches the list directly, or through a handler that outlives its caller.
func (g *generator) givenUp(caller action, at place, key string) *step {
	s := g.touch(caller, key)
	timeout := g.upTo(2)
	switch g.r.IntN(6) {
	case 0: // The call times out if the actor is busy or far away.
	case 1:
		s.Steps = slices.Insert(s.Steps, 0, g.sleep(timeout+g.upTo(1)))
	case 2, 3:
		s.Steps = append(s.Steps, g.sleep(timeout))
	default:
		through := g.step(s.Do, g.helper(at))
		if other, ok := g.aim(at.below(key)); ok && g.oneIn(3) {
			through = g.touch(s.Do, other)
			through.Do = s.Do
		}
		through.Detach = !g.oneIn(4)
		through.Steps = append(through.Steps, g.sleep(pick(g.r, timeout, timeout, 0)+g.upTo(3)), s)
		if g.oneIn(3) {
			through.Steps = append(through.Steps, g.sleep(g.upTo(3)))
		}
		s = through
	}
	s.Swallow, s.Time, s.Cancel = true, timeout, g.oneIn(3)
	return s
}

// addAbandoned sometimes ends a handler with a call for which it does not wait.
func (g *generator) addAbandoned(call *step, at place) {
	if key, ok := g.aim(at.below(call.Key)); ok && g.Errors && g.oneIn(16) {
		s := g.touch(call.Do, key)
		s.Abandon = true
		call.Steps = append(call.Steps, s)
		if !g.oneIn(4) {
			call.Steps = append(call.Steps, g.sleep(g.upTo(1)))
		}
	}
}
