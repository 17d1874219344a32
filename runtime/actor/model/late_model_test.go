//go:build slow

package model

import (
	"fmt"
	"strings"
)

// This file contains the second model: calls that their callers give up, and transactions that wait for each other. Unlike
// the first model, it has each call with its view, each lock with its prepared changes, and the ages of transactions. It has
// no crashes, and the store decides a write in one step. The other late_*_test.go files contain
// its events. See README.md.

// These are the limits of the second model. A transaction has two runs, so that a late call can meet the next attempt.
const maxCalls, runs = 6, 2 * transactions

// programs is the node on which functions of Atomically run. It has no actors.
const programs = actors

// lateRules is a set of rules that the second model can omit.
type lateRules uint32

const (
	earlierIsRefused       lateRules = 1 << iota // a lock refuses a call if it has seen a later place
	actorGoesBack                                // the actor goes back to the change that the call lists
	readsAreCompared                             // a version that was read is compared, although the actor is locked
	callChoosesStorer                            // the call decides whether the node is the storer, and not the lock
	readsAreStored                               // a read from another node waits for earlier turns, also under a lock
	laterCallInterrupts                          // a call interrupts a handler of its attempt that has an earlier place
	laterRunInterrupts                           // a call interrupts a handler of an earlier attempt
	readsHaveMarks                               // a call through another node recognizes the state that a local read has seen
	deadlocksAreBroken                           // a request to store follows the waits, and breaks a deadlock
	olderWounds                                  // a call undoes a younger transaction that is in its way
	locksInquire                                 // a lock that gets no decision asks for it
	readersKeepLocks                             // a function that only reads keeps its locks until its request is answered
	actorsDiffer                                 // calls that overlap go to different actors
	parallelCallsNobody                          // the handler of a parallel call stops before it calls an actor
	callersRunAgain                              // a call that has overlapped and has called actors is made again alone
	parallelHasNoStorer                          // a parallel call does not make its node the storer
	storerComesFirst                             // beside a call that may get a storer, no call sees changes that are not stored
	undeclaredCallsJoin                          // the call of an actor without a state belongs to its caller's transaction
	undeclaredMessagesWait                       // the one-way call of such an actor is stored with the transaction
	keptChangesJoin                              // the caller of a handler that keeps its changes with an error takes them over
	passedErrorsUndo                             // a handler that passes such an error on is undone with its calls
	callsOfHooksJoin                             // the calls of a hook belong to its transaction
	hookDeadlocksAreBroken                       // a call of a hook is refused if it waits for a transaction that waits for the hook
	endOfLateRules

	// callsTakeTurns is all that keeps the calls of goroutines apart.
	callsTakeTurns = actorsDiffer | parallelCallsNobody | callersRunAgain | parallelHasNoStorer | storerComesFirst

	// followsLatestCall is all that a lock must not take for granted when a call of its transaction arrives.
	followsLatestCall = earlierIsRefused | readsAreCompared | callChoosesStorer | readsAreStored |
		laterCallInterrupts | laterRunInterrupts | readsHaveMarks
)

// lateScene contains the parameters of one search.
type lateScene struct {
	// calls has the transactions, with the oldest one first. See parseTrees.
	calls string
	// nodes has the node of each actor as a digit. Without it, each actor has its own node.
	nodes string
	// stateless has the actors without a state. Their only change is a one-way call of a method without a declared level.
	stateless set
	// keeps has the called actors whose handlers return an error that keeps their changes.
	keeps set
	// hasHook is true if the last transaction is the OnActivate of its root.
	hasHook bool
	// timeouts is the number of calls that are given up. faults is that of partitions, lost writes and failed handlers.
	timeouts, faults uint8
	// attempts is the number of attempts that must be enough for the oldest transaction, or 0.
	attempts uint8
}

// value is the state of an actor: the set of calls that have changed it.
type value uint8

// doubled is in the value of an actor that one call has changed twice.
const doubled value = 1 << 7

// plus returns the value after further changes.
func (v value) plus(more value) value {
	if v&more != 0 {
		v |= doubled
	}
	return v | more
}

// site is a call in the code of a transaction. It comes after its caller, and after everything that earlier calls of this caller
// lead to. Index 0 is the root's turn, or the function of Atomically.
type site struct {
	// actor is -1 for a function. first and next are the first call of the handler and the next call of the caller, or 0.
	actor, caller, first, next int
	// change is 0 if the call only reads.
	change value
	path   string
	// hasGoroutines is true if the handler makes each call in a goroutine of its own.
	hasGoroutines bool
}

// These are the forms of a part.
const (
	unused      = iota
	sentPart    // the commit or the version, which any node can store or compare
	localPart   // the same, and a reference to an actor on the root's node
	storerPart  // only the ID of a change that stays at the storer
	checkedPart // the version of a local actor that was only read, as the staging has found it
)

// unstored is the version of a state that is not stored. No actor ever has it.
const unstored = 255

// part is what a view lists about one actor.
type part struct {
	form, version uint8
	// base is the state before the transaction. chain has the prepared changes, and also serves as the ID of the last one.
	base, chain value
	// The checks use these fields, and the protocol does not. own has the changes whose calls have succeeded. seen and
	// missed are the other transactions whose changes a call has found, and has not found.
	own          value
	seen, missed set
}

// Phases of a call. A call that is on its way may also wait in the mailbox.
const onItsWay, handled = 1, 2

// frame is a call that is on its way, or whose handler runs.
type frame struct {
	phase uint8
	// place is that of the call, and sent counts the calls of its handler. See lateModel.placeOf.
	place, sent uint8
	// awaits has the running calls that the handler waits for.
	awaits set
	line
	// parts has the actors whose parts the reply contains. Only scenes with goroutines need it.
	parts set
	// late is true if the caller has given the call up. spoiled is true if the actor was loaded again under the handler.
	late, spoiled                 bool
	local, allowsStorer, isStorer bool
	isParallel                    bool
	view                          [actors]part
}

// decided is the phase of a run after running, requested and staged.
const decided = 4

// run is an attempt of a transaction. It exists as long as a call or a lock refers to it.
type run struct {
	phase uint8
	// storer is the actor that stores the transaction.
	storer            uint8
	lockReads, stored bool
	// isLater is true if the other run of the transaction is an earlier attempt.
	isLater bool
	// These are sets of nodes. The decision is on its way to those in called. Those in heard have ended the transaction, and
	// those in doubts have done that without knowing its result.
	called, heard, doubts set
	// before has the transactions that were answered before this attempt began.
	before set
	// frames[0] keeps the view of the transaction after the root has returned.
	frames [maxCalls]frame
}

// lock reserves an actor for a run.
type lock struct {
	// run is counted from 1, and is 0 for a free actor. place is the latest one that the lock has seen.
	run, place         uint8
	chain              value
	isAtStorer, isSent bool
	isLost             bool // the actor was loaded again
	// isStaged is true after the staging. mustAsk is true if the actor has to find out the result in the store.
	isStaged, mustAsk bool
}

// cell is an actor in memory, and its record in the store.
type cell struct {
	// value contains the staged turns, and no prepared changes. staged is the set of their runs.
	value   value
	version uint8
	staged  set
	// run and call are the handler that runs. run is counted from 1.
	run, call uint8
	lock      lock
	record    record
}

// record is an actor in the store. by is the run whose prepared commit it is, counted from 1.
type record struct {
	value       value
	version, by uint8
}

// outcome is what the checks need to know about an answered transaction.
type outcome struct {
	own          [actors]value
	seen, missed [actors]set
	before       set
}

// lateState is a state of the second model.
type lateState struct {
	cells    [actors]cell
	runs     [runs]run
	outcomes [transactions]outcome
	// answered and repeated are sets of transactions. failures counts the failed attempts of the oldest one.
	answered, repeated         set
	timeouts, faults, failures uint8
}

// lateModel is a scene without some of the rules.
type lateModel struct {
	lateScene
	without lateRules
	trees   [][]site
	// hasGoroutines is true if a handler of the scene has them.
	hasGoroutines bool
	// changes has the changes that each transaction can make to each actor.
	changes [transactions][actors]value
}

func (m *lateModel) has(r lateRules) bool { return m.without&r == 0 }

// site returns a call of a run.
func (m *lateModel) site(r, c int) *site { return &m.trees[r/2][c] }

// node returns the node of an actor, or that of the programs for -1.
func (m *lateModel) node(actor int) int {
	switch {
	case actor < 0:
		return programs
	case m.nodes == "":
		return actor
	}
	return int(m.nodes[actor] - '0')
}

// home returns the node that decides about a run.
func (m *lateModel) home(r int) int { return m.node(m.site(r, 0).actor) }

// parseTrees reads the transactions of the scene, which are separated by "/". A call is the number of its actor, with r
// before it if it only reads. The calls of its handler follow in parentheses, or in braces if each has a goroutine. * is a function
// of Atomically.
func (m *lateModel) parseTrees() {
	change := value(1)
	for t, text := range strings.Split(m.calls, "/") {
		var tree []site
		caller := 0
		last := 0 // last is the previous call of caller, or 0
		for i, letter := range text {
			switch letter {
			case 'r', ',':
			case '(', '{':
				caller = len(tree) - 1
				last = 0
				tree[caller].hasGoroutines = letter == '{'
				m.hasGoroutines = m.hasGoroutines || letter == '{'
			case ')', '}':
				caller, last = tree[caller].caller, caller
			case '*':
				tree = append(tree, site{actor: -1})
			default:
				c := site{actor: int(letter - '0'), caller: caller}
				if i == 0 || text[i-1] != 'r' {
					c.change, change = change, change<<1
					m.changes[t][c.actor] |= c.change
				}
				if c.change == doubled {
					panic("the scene has too many changes: " + m.calls)
				}
				tree, last = appendSite(tree, c, last), len(tree)
			}
		}
		m.trees = append(m.trees, tree)
	}
}

// appendSite adds a call after the call last of the same caller.
func appendSite(tree []site, c site, last int) []site {
	if len(tree) == 0 {
		return append(tree, c)
	}
	if last == 0 {
		tree[c.caller].first = len(tree)
	} else {
		tree[last].next = len(tree)
	}
	n := 1
	for i := tree[c.caller].first; i != len(tree); i = tree[i].next {
		n++
	}
	c.path = strings.TrimPrefix(fmt.Sprintf("%s.%d", tree[c.caller].path, n), ".")
	return append(tree, c)
}

// These are the further errors that the second model looks for.
const (
	storedTwice   = "a change is stored twice"
	storedGivenUp = "the change of a call that has failed is stored"
	updateIsLost  = "a transaction has read an actor, and has overwritten a later change"
	starves       = "a transaction can fail in the same way in each attempt"
)

// wrong returns a description of an invalid state, or "".
func (m *lateModel) wrong(w *lateState) string {
	for a := range actors {
		e := &w.cells[a]
		if e.record.value&doubled != 0 {
			return storedTwice
		}
		if e.lock.run == 0 && e.staged == 0 && e.value != e.record.value {
			return seesUnstored
		}
		for t := range m.trees {
			o := &w.outcomes[t]
			stored := e.record.value & m.changes[t][a]
			switch {
			case !w.answered.has(t):
			case o.own[a]&^stored != 0:
				return answeredAndLost
			case stored&^o.own[a] != 0:
				return storedGivenUp
			case o.seen[a]&^m.authors(e.record.value, a) != 0:
				return seesUnstored
			case o.own[a] != 0 && o.seen[a].meets(o.missed[a]):
				return updateIsLost
			}
		}
	}
	if m.attempts > 0 && w.failures >= m.attempts {
		return starves
	}
	if !m.isSerializable(w) {
		return notSerializable
	}
	return ""
}

// authors returns the transactions whose changes a value of an actor contains.
func (m *lateModel) authors(v value, a int) (s set) {
	for t := range m.trees {
		if v&m.changes[t][a] != 0 {
			s.add(t)
		}
	}
	return s
}

// isSerializable reports whether the answered transactions have an order in which each one sees those before it.
func (m *lateModel) isSerializable(w *lateState) bool {
	var after [transactions]set
	for t := range m.trees {
		o := &w.outcomes[t]
		after[t] |= o.before
		for a := range actors {
			after[t] |= o.seen[a]
			for other := range m.trees {
				if o.missed[a].has(other) && w.outcomes[other].own[a] != 0 {
					after[other].add(t)
				}
			}
		}
	}
	for k := range transactions {
		for t := range transactions {
			if after[t].has(k) {
				after[t] |= after[k]
			}
		}
	}
	return !after[0].has(0) && !after[1].has(1) && !after[2].has(2)
}

// isComplete reports whether all transactions are answered, and no call or lock is left.
func (m *lateModel) isComplete(w *lateState) bool {
	return w.answered == only(len(m.trees))-1 && w.runs == [runs]run{}
}

// explore searches all states of the scene.
func (m lateModel) explore(max int) (problem string, trace []string, states int) {
	m.parseTrees()
	g := &stepper{lateModel: &m}
	return space[lateState]{first: lateState{timeouts: m.timeouts, faults: m.faults}, next: g.next, wrong: m.wrong,
		isComplete: m.isComplete}.explore(max)
}
