//go:build slow

package model

import (
	"slices"
	"strings"
)

// This file contains a bounded model of transactions whose actors are free again before the commit: up to three
// transactions over three actors on two nodes. events_test.go and store_test.go contain what nodes and
// the store may do, and search_test.go searches all orders of these events. See README.md.
//
// The model has no numbers for versions and epochs. Instead, each reference to one has a bit that is set while it is the
// current one. So the number of states is finite, and only crashes and changes of ownership are limited.

// These are the limits of the model.
const actors, nodes, transactions, writes = 3, 2, 3, 3

// outside is the home of a transaction whose function runs in a program (Atomically).
const outside = nodes

// rule is a rule of the protocol that the model can omit.
type rule int

const (
	allRules              rule = iota // omits no rule
	lockUntilReturn                   // a call locks the actor until the outermost handler has returned
	readsAreCurrent                   // the staging fails if an actor has changed after the transaction has read it
	calledActorsRemain                // the staging fails if a called actor was loaded again or freed since
	callsSeeOneState                  // a further call of an actor finds the state that the transaction has seen before
	groupsAreLinked                   // who has seen an unstored change is stored together with it
	commitsCompareFence               // a commit compares the fence of each actor
	commitsCompareVersion             // a commit compares the version of each actor
	actorsAppearOnce                  // a store transaction contains each actor once
	repliesWait                       // a reply waits for its group
	readersWait                       // the reply to a reader waits for what it has seen
	failedActorsReload                // an actor whose write was refused is loaded again
	groupsFailTogether                // a failure undoes all actors of the group
	loadsAwaitWrites                  // an actor is not loaded while a write of it is on its way
	resultsAreSettled                 // a lost result is found out by a write of the old state
	nextActorSettles                  // if the shard of that actor is gone, the next actor finds out
	unknownIsTold                     // actors on other nodes are told that a result is unknown
	othersSeeStored                   // a call from a transaction that another node stores sees stored state only
	rootIsStored                      // earlier turns of the root are stored before another node stores its transaction
	storerIsAlone                     // no other node stores a transaction that has called actors on the node of its root
	rootAwaitsStorer                  // the root is locked while another node stores its transaction
	keysFindStaged                    // a call with an idempotency key finds replies that are not stored yet
	messagesWait                      // messages and timers begin after the commit
	actorsStayUntilStored             // an actor with unstored changes does not leave the memory
	dependentsAreCut                  // a refused statement also undoes the transactions of its write that have seen its changes
	cutActorsReload                   // an actor that loses turns in this way is loaded again, and its later turns are undone
	refusalsWait                      // a caller gets a refusal only when all that its transaction has seen is stored
	countOfRules
)

// scene contains the parameters of one search.
type scene struct {
	// calls has the calls of each transaction in their order. See parse.
	calls string
	// away places actor 2 on node 1. All others are on node 0.
	away bool
	// storer makes the node of a busy actor store the transaction. Otherwise, the root's node does.
	storer bool
	// reader adds a reader of actor 1 who takes no part in a transaction.
	reader bool
	// refusals lets the store refuse the statements of any transaction in a write.
	refusals       bool
	crashes, takes uint8
}

// set is a set of actors or of transactions.
type set uint8

func only(i int) set           { return 1 << i }
func (s set) has(i int) bool   { return s&only(i) != 0 }
func (s *set) add(i int)       { *s |= only(i) }
func (s *set) remove(i int)    { *s &^= only(i) }
func (s set) meets(t set) bool { return s&t != 0 }

// changes counts how often each transaction has changed an actor.
type changes [transactions]uint8

// by returns the transactions that have changed the actor.
func (c changes) by() (s set) {
	for t, n := range c {
		if n > 0 {
			s.add(t)
		}
	}
	return s
}

// plan is what a transaction does.
type plan struct {
	calls []call
	// program is true for Atomically: the transaction has no root actor, and the actor of the call busy stores the reply.
	program bool
	// busy is the number of the call whose node stores the transaction in a scene with storer.
	busy int
	// by is the transaction whose message begins this one, counted from 1, or 0. sender is the actor that sends it.
	by, sender int
	actors     set
}

// call is one call of a transaction. The first one is the root's own turn.
type call struct {
	actor              int
	reads, key, leaves bool
}

// memory is an actor in the memory of a node that believes to own it.
type memory struct {
	loaded         bool
	fence, version bool    // the fence and the version that the node knows are the current ones
	won            bool    // the stored record is the one of the write that the actor waits for
	changes        changes // with those that are not stored
	group          uint8   // the group of its unstored turns, or 0
	write          uint8   // the store write of earlier turns, counted from 1. Meanwhile the actor continues
	lock           uint8   // the transaction that has locked the actor, counted from 1
	atStorer       bool    // the lock lasts until the decision, because another node stores the transaction
	orphan         bool    // nobody will send the decision
	failed         bool    // the actor is loaded again when its write has ended
}

// Phases of a transaction. In requested, the root's node has asked another node to store it.
const idle, running, requested, staged, answered = 0, 1, 2, 3, 4

// attempt is the present attempt of a transaction.
type attempt struct {
	phase, step uint8
	node, home  uint8 // the node that stores the transaction, and that of the root
	group       uint8 // after the staging
	gone        bool  // the root's node has crashed after its request
	relies      set   // called actors whose memory has to remain until the staging
	reads       set   // unchanged actors, whose versions the commit compares
	far         set   // those of them that are on other nodes
	remote      set   // changed actors on other nodes
	repeats     set   // actors that have returned the stored reply to a key
	outdated    bool  // an actor has changed after the transaction has read it
	lost        bool  // an actor was loaded again or freed after the call
	refused     bool  // the store will refuse a part
	saw         [actors]set
	before      set // the transactions that were answered before this one began
}

// write is a store transaction of a group.
type write struct {
	underway       bool // the store has not decided
	forgotten      bool // nobody waits for it any more
	stored, refuse bool
	actors         set
	transactions   set
	changes        [actors]changes
	remote         [transactions]set
	reads          set
	saw            [transactions][actors]set
	before         [transactions]set
	// refusedSaw has the transactions that a refused one has seen, if its caller gets the refusal after this write.
	refusedSaw set
}

// reader is a call that only reads, and whose reply waits.
type reader struct {
	waits, wrong       bool
	node, group, write uint8
	changes            changes
}

type state struct {
	store          [actors]changes
	saw            [transactions][actors]set // by stored transactions
	before         [transactions]set
	memory         [nodes][actors]memory
	attempts       [transactions]attempt
	writes         [writes]write
	reader         reader
	sent           set  // transactions whose message has left
	misjudged      bool // a caller has got a refusal that depends on a transaction which is not stored
	crashes, takes uint8
}

// model is a scene without one of the rules.
type model struct {
	scene
	without rule
	plans   []plan
	tracing bool
}

func (m *model) omits(r rule) bool { return m.without == r }

// parse returns the plans of a scene. Transactions are separated by "/" and calls by ",". A call is the number of its
// actor, with letters before it: r only reads, k uses an idempotency key, d deletes the actor, and ! marks the busy actor,
// which otherwise is the first called one. A transaction that
// begins with * belongs to a program. One that begins with > is begun by a message or a timer, which the last actor of
// the transaction before it has stored.
func parse(calls string) (plans []plan) {
	for i, text := range strings.Split(calls, "/") {
		p := plan{program: text[0] == '*'}
		if !p.program {
			p.busy = 1
		}
		if text[0] == '>' {
			p.by, p.sender = i, plans[i-1].calls[len(plans[i-1].calls)-1].actor
		}
		for _, c := range strings.Split(strings.TrimLeft(text, "*>"), ",") {
			a := int(c[len(c)-1] - '0')
			p.actors.add(a)
			if strings.Contains(c, "!") {
				p.busy = len(p.calls)
			}
			p.calls = append(p.calls, call{a, strings.Contains(c, "r"), strings.Contains(c, "k"), strings.Contains(c, "d")})
		}
		plans = append(plans, p)
	}
	return plans
}

// root returns the actor that stores the reply.
func (p *plan) root() int {
	if p.program {
		return p.calls[p.busy].actor
	}
	return p.calls[0].actor
}

// changesOf returns how often the transaction changes an actor if no key has been used before.
func (p *plan) changesOf(actor int) (n uint8) {
	for _, c := range p.calls {
		if c.actor == actor && !c.reads {
			n++
		}
	}
	return n
}

// keyed reports whether calls of the actor have the idempotency key.
func (m *model) keyed(actor int) bool {
	return slices.ContainsFunc(m.plans, func(p plan) bool {
		return slices.ContainsFunc(p.calls, func(c call) bool { return c.actor == actor && c.key })
	})
}

// start returns the first state: each actor is loaded by its owner.
func (m *model) start() state {
	m.plans = parse(m.calls)
	s := state{crashes: m.crashes, takes: m.takes}
	for _, p := range m.plans {
		for a := range actors {
			if n := 0; p.actors.has(a) {
				if a == 2 && m.away {
					n = 1
				}
				s.memory[n][a] = memory{loaded: true, fence: true, version: true}
			}
		}
	}
	return s
}

// wrong returns a description of an invalid state, or "".
func (m *model) wrong(s *state) string {
	for a := range actors {
		for n := range nodes {
			e := &s.memory[n][a]
			if e.loaded && e.fence && e.group+e.write+e.lock == 0 && e.changes != s.store[a] {
				return seesUnstored
			}
		}
	}
	if s.reader.wrong || s.misjudged {
		return seesUnstored
	}
	for t := range m.plans {
		p := &m.plans[t]
		stored := s.store[p.root()][t] > 0
		for a := range actors {
			n := s.store[a][t]
			if want := p.changesOf(a); !m.keyed(a) && ((stored && n != want) || (!stored && n != 0)) {
				return storedPartly
			}
		}
		if s.attempts[t].phase == answered && !stored {
			return answeredAndLost
		}
		if s.sent.has(t) && s.store[p.sender][p.by-1] == 0 {
			return sentTooEarly
		}
	}
	if m.usesKeyWrongly(s) {
		return keyUsedTwice
	}
	if !m.isSerializable(s) {
		return notSerializable
	}
	return ""
}

// These are the errors that the search looks for.
const (
	seesUnstored    = "a reader sees what is not stored, or misses what is"
	storedPartly    = "a transaction is stored partly, or twice"
	answeredAndLost = "a transaction was answered and is not stored"
	sentTooEarly    = "a message has left, and the turn that has sent it is not stored"
	keyUsedTwice    = "two calls with one idempotency key have changed the actor, or none"
	notSerializable = "the transactions are not strictly serializable"
	neverEnds       = "a transaction never ends, or an actor stays locked"
)

// isComplete reports whether all transactions are answered, and all actors are free and stored.
func (m *model) isComplete(s *state) bool {
	for t := range m.plans {
		if s.attempts[t].phase != answered {
			return false
		}
	}
	for n := range nodes {
		for a := range actors {
			if e := &s.memory[n][a]; e.lock+e.group+e.write > 0 {
				return false
			}
		}
	}
	return !s.reader.waits
}

// usesKeyWrongly reports whether the stored calls with the key have changed an actor twice, or not at all.
func (m *model) usesKeyWrongly(s *state) bool {
	for a := range actors {
		if !m.keyed(a) {
			continue
		}
		n := uint8(0)
		want := uint8(0)
		for t := range m.plans {
			n += s.store[a][t]
			if p := &m.plans[t]; p.changesOf(a) > 0 && s.store[p.root()][t] > 0 {
				want = 1
			}
		}
		if n != want {
			return true
		}
	}
	return false
}

// isSerializable reports whether the stored transactions have an order in which each one sees those before it. The order
// in which callers see them is a part of it.
func (m *model) isSerializable(s *state) bool {
	var before [transactions][transactions]bool
	for t := range m.plans {
		for o := range m.plans {
			if t == o || s.store[m.plans[t].root()][t] == 0 || s.store[m.plans[o].root()][o] == 0 {
				continue
			}
			before[o][t] = before[o][t] || s.before[t].has(o)
			for a := range actors {
				if !m.plans[t].actors.has(a) || s.store[a][o] == 0 {
					continue
				}
				if s.saw[t][a].has(o) {
					before[o][t] = true
				} else {
					before[t][o] = true
				}
			}
		}
	}
	for k := range transactions {
		for i := range transactions {
			for j := range transactions {
				before[i][j] = before[i][j] || (before[i][k] && before[k][j])
			}
		}
	}
	return !before[0][0] && !before[1][1] && !before[2][2]
}
