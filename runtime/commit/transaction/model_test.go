package transaction

import (
	"fmt"
	"hash/maphash"
	"slices"
	"strings"
	"testing"
	"unsafe"
)

// This file contains a bounded model of the protocol, for two transactions over up to three actors on two nodes. The
// test visits every reachable state, breadth first. Messages can be lost, repeated or delayed. A store write can be
// applied late, after its node has crashed, or never, and its response can be lost. Nodes crash. A shard can get a new
// owner while the old one is alive and does not notice it.
//
// The model has no numbers for versions and epochs. Instead, each reference to one has a bit that is set while it is
// the current one. This makes the number of states finite. Only crashes and changes of ownership are limited, and the
// number of attempts is not.

// modelActors, modelNodes and modelAttempts are the limits of the model. Only attempts that something still refers to
// count.
const modelActors, modelNodes, modelAttempts = 3, 2, 3

// protection is a rule of the protocol that the model can disable.
type protection int

const (
	allProtections protection = iota
	compareFence              // a commit compares the fence of each actor
	compareVersion            // a commit compares the version of each actor
	compareReads              // a commit also compares actors that were only read
	resolveLock               // a participant reads the result from the store before it releases a lock without a decision
	resolveCommit             // the root reads the result from the store if a write got no response
	lockActors                // a changed actor is locked for other transactions
	woundYounger              // an older transaction interrupts a younger one
	nameCommits               // a decision lists the commits that are stored
	actorOnce                 // a store transaction contains each actor at most once
)

// setting contains the parameters of one run of the model.
type setting struct {
	// paths contains the actors of both transactions. The older transaction is the first one, and the root of each is
	// its first actor. The field reads has a bit for each position in a path that is only read.
	paths       [2][]int
	reads       [2]uint8
	without     protection
	crash, take uint8
}

// Phases of an actor in memory. In calling, a root handler waits for a reply. In committing, the root's write is in
// progress or has an unknown result. In locked, a participant waits for the decision.
const free, calling, committing, locked = 0, 1, 2, 3

// Messages between a root and its participants.
const frameCall, frameReply, frameStored, frameUndone = 0, 1, 2, 3

// modelPart is the contribution of an actor to a transaction. It contains two bits that are set while its fence and its
// version are current, and the state of the actor after the transaction. That state counts the effects of each outer
// call.
type modelPart struct {
	fence, version bool
	effects        [2]uint8
}

// modelMemory is an actor in the memory of a node that considers itself its owner. The field won is true if the actor's
// transaction has written the current version in the store.
type modelMemory struct {
	modelPart
	owned, won     bool
	phase, attempt uint8
}

// modelAttempt is one attempt of an outer call.
type modelAttempt struct {
	write    bool                   // the root's write is on its way to the store
	of, step uint8                  // the outer call, and the position in its path that the root calls, or 0
	at       uint8                  // a bit for each entry of memory that refers to this attempt
	frames   [4]uint8               // for each type of message, a bit for each participant
	parts    [modelActors]modelPart // the contents of the replies and of the write
}

type modelState struct {
	store       [modelActors][2]uint8
	saw         [2]uint8 // 1 if a stored transaction has seen nothing of the other one, 2 if it has seen a part
	memory      [modelNodes * modelActors]modelMemory
	attempts    [modelAttempts]modelAttempt
	crash, take uint8
}

// step is called for each successor of a state. forward is true for steps that a cluster takes even without further
// faults.
type step func(next modelState, forward bool)

// outdate clears the fence bits, or the version bits, of all references to an actor.
func (m *setting) outdate(s *modelState, actor int, fence bool) {
	old := func(p *modelPart) { p.fence, p.version = p.fence && !fence, p.version && fence }
	for i := actor; i < len(s.memory); i += modelActors {
		s.memory[i].won = false
		old(&s.memory[i].modelPart)
	}
	for t := range s.attempts {
		if i := slices.Index(m.paths[s.attempts[t].of], actor); i >= 0 {
			old(&s.attempts[t].parts[i])
		}
	}
}

// older reports whether a call of an older transaction is waiting for the actor.
func (m *setting) older(s *modelState, actor int, of uint8) bool {
	return m.without != woundYounger && slices.ContainsFunc(s.attempts[:], func(x modelAttempt) bool {
		i := slices.Index(m.paths[x.of], actor)
		return x.of < of && i > 0 && x.frames[frameCall]&(1<<i) != 0
	})
}

// end ends the waiting of an actor. If ask is true, the node reads the result from the store: it tries to write the
// actor's old state under the version that the transaction also needs. Otherwise it has received the decision.
func (m *setting) end(s *modelState, mem *modelMemory, actor int, ask bool) {
	isRoot := mem.phase == committing
	result := frameUndone
	switch {
	case ask && ((isRoot && m.without == resolveCommit) || (!isRoot && m.without == resolveLock)):
		// The protection is disabled: the actor returns to its old state.
	case mem.won:
		mem.effects = s.store[actor]
		mem.version = true
		result = frameStored
	case !mem.fence || !mem.version:
		*mem = modelMemory{} // the new owner has the current state, or this node must load it again
		return
	case ask:
		s.store[actor] = mem.effects
		m.outdate(s, actor, false)
		mem.version = true
	}
	mem.phase = free
	if isRoot {
		m.tell(&s.attempts[mem.attempt], result)
	}
}

// tell sends the decision to the participants.
func (m *setting) tell(x *modelAttempt, result int) { x.frames[result] = 1<<len(m.paths[x.of]) - 2 }

// apply applies the writes of attempts in one store transaction. All comparisons come before the first write.
func (m *setting) apply(s *modelState, attempts ...int) {
	for _, t := range attempts {
		s.attempts[t].write = false
		if !m.allowed(s, t) {
			return
		}
	}
	for _, t := range attempts {
		x := s.attempts[t]
		seen := [2]uint8{}
		for i, actor := range m.paths[x.of] {
			if j := slices.Index(m.paths[1-x.of], actor); j >= 0 && m.reads[1-x.of]&(1<<j) == 0 {
				seen[min(x.parts[i].effects[1-x.of], 1)] = 1
			}
			if m.reads[x.of]&(1<<i) != 0 {
				continue
			}
			before := s.memory
			s.store[actor] = x.parts[i].effects
			m.outdate(s, actor, false)
			for i := actor; i < len(s.memory); i += modelActors {
				s.memory[i].won = before[i].version && before[i].phase != free && int(before[i].attempt) == t
			}
		}
		s.saw[x.of] = seen[0] * (1 + seen[1])
	}
}

func (m *setting) allowed(s *modelState, t int) bool {
	x := &s.attempts[t]
	for i := range m.paths[x.of] {
		p := x.parts[i]
		if m.without == compareReads && m.reads[x.of]>>i&1 == 1 {
			continue
		}
		if (!p.fence && m.without != compareFence) || (!p.version && m.without != compareVersion) {
			return false
		}
	}
	return true
}

// next calls out for each successor of s.
func (m *setting) next(s *modelState, out step) {
	try := func(forward bool, do func(t *modelState)) {
		t := *s
		do(&t)
		m.normalize(&t)
		out(t, forward)
	}
	for i := range s.memory {
		m.stepMemory(s, i, try)
	}
	for i := range s.attempts {
		m.stepAttempt(s, i, try)
	}
}

type try func(forward bool, do func(t *modelState))

// stepMemory generates the steps of an actor in the memory of a node.
func (m *setting) stepMemory(s *modelState, i int, try try) {
	mem := s.memory[i]
	actor := i % modelActors
	if mem.owned && !mem.fence {
		try(true, func(t *modelState) { t.memory[i] = modelMemory{} }) // the node notices that it is not the owner
	}
	for of, path := range m.paths { // an outer call arrives, perhaps repeatedly
		id := slices.Index(s.attempts[:], modelAttempt{})
		if mem.owned && mem.phase == free && path[0] == actor && mem.effects[of] == 0 && id >= 0 {
			try(true, func(t *modelState) {
				t.attempts[id] = modelAttempt{of: uint8(of), step: 1, frames: [4]uint8{frameCall: 2}}
				t.memory[i].phase, t.memory[i].attempt = calling, uint8(id)
			})
		}
	}
	m.stepWaiting(s, i, try)
	if actor == 0 && s.crash > 0 {
		try(false, func(t *modelState) { clear(t.memory[i : i+modelActors]); t.crash-- })
	}
	owned := s.memory[actor].fence || s.memory[modelActors+actor].fence
	if slices.Contains(slices.Concat(m.paths[0], m.paths[1]), actor) && !mem.fence && (!owned || s.take > 0) {
		try(!owned, func(t *modelState) { // the node becomes the owner, increases the fence and loads the actor
			m.outdate(t, actor, true)
			if owned {
				t.take--
			}
			t.memory[i] = modelMemory{owned: true, modelPart: modelPart{true, true, s.store[actor]}}
		})
	}
}

// stepWaiting generates the steps of an actor that waits.
func (m *setting) stepWaiting(s *modelState, i int, try try) {
	mem := s.memory[i]
	actor := i % modelActors
	x := &s.attempts[mem.attempt]
	switch bit := uint8(1) << x.step; mem.phase {
	case calling:
		if x.frames[frameReply]&bit != 0 { // the handler makes its next call, or commits
			try(true, func(t *modelState) {
				y := &t.attempts[mem.attempt]
				y.frames[frameReply] = 0
				y.step++
				if int(y.step) < len(m.paths[y.of]) {
					y.frames[frameCall] |= 1 << y.step
					return
				}
				y.parts[0], y.write, t.memory[i].phase = mem.modelPart, true, committing
				y.parts[0].effects[y.of]++
			})
		} else if x.frames[frameCall]&bit == 0 {
			try(true, func(t *modelState) { t.attempts[mem.attempt].frames[frameCall] |= bit }) // the call is repeated
		}
		try(m.older(s, actor, x.of), func(t *modelState) { // the handler is undone
			m.tell(&t.attempts[mem.attempt], frameUndone)
			t.memory[i].phase = free
		})
	case committing:
		try(true, func(t *modelState) { m.end(t, &t.memory[i], actor, true) })
		if !x.write {
			try(true, func(t *modelState) { m.end(t, &t.memory[i], actor, false) })
		}
	case locked:
		bit = 1 << slices.Index(m.paths[x.of], actor)
		try(x.step == 0 || m.older(s, actor, x.of), func(t *modelState) { m.end(t, &t.memory[i], actor, true) })
		if (x.frames[frameStored]|x.frames[frameUndone])&bit != 0 {
			try(true, func(t *modelState) {
				m.end(t, &t.memory[i], actor, false)
				if m.without == nameCommits && x.frames[frameStored]&bit != 0 && !mem.won {
					t.memory[i].effects[x.of]++
				}
			})
		}
	}
}

// stepAttempt generates the steps of messages and of the store.
func (m *setting) stepAttempt(s *modelState, id int, try try) {
	x := &s.attempts[id]
	for f := range len(x.frames) * modelActors {
		frame := f / modelActors
		i := f % modelActors
		bit := uint8(1) << (f % modelActors)
		if x.frames[frame]&bit == 0 {
			continue
		}
		try(x.step == 0, func(t *modelState) { t.attempts[id].frames[frame] &^= bit }) // the message is lost
		for j := m.paths[x.of][i]; frame == frameCall && j < len(s.memory); j += modelActors {
			if mem := s.memory[j]; mem.owned && (mem.phase == free || (mem.phase == locked && int(mem.attempt) == id)) {
				try(x.step > 0, func(t *modelState) { m.serve(t, id, i, j) })
			}
		}
	}
	if x.write {
		try(true, func(t *modelState) { m.apply(t, id) })
		try(false, func(t *modelState) { t.attempts[id].write = false }) // the write is never applied
	}
	for o := range id {
		if m.without == actorOnce && x.write && s.attempts[o].write {
			try(false, func(t *modelState) { m.apply(t, id, o) })
		}
	}
}

// serve handles the call of an attempt at its i-th actor. j is the index of that actor in memory.
func (m *setting) serve(t *modelState, id, i, j int) {
	x := &t.attempts[id]
	mem := &t.memory[j]
	bit := uint8(1) << i
	part := mem.modelPart
	if m.reads[x.of]&bit == 0 {
		part.effects[x.of]++
		mem.phase, mem.attempt = locked, uint8(id)
		if m.without == lockActors {
			mem.phase = free
			mem.effects = part.effects
		}
	}
	if int(x.step) == i {
		x.parts[i], x.frames[frameReply] = part, bit
	}
}

// normalize gives equivalent states the same representation. It clears fields that can have no effect any more, and
// sorts the attempts.
func (m *setting) normalize(s *modelState) {
	at := [modelAttempts]uint8{}
	live := [modelAttempts]bool{}
	for i, mem := range s.memory {
		s.memory[i].won = mem.won && mem.phase != free
		at[mem.attempt] |= min(mem.phase, 1) << i
		live[mem.attempt] = live[mem.attempt] || mem.phase == calling || mem.phase == committing
	}
	order := [modelAttempts]int{0, 1, 2}
	old := s.attempts
	for t := range s.attempts {
		x := &old[t]
		x.at = at[t]
		if x.write && !m.allowed(s, t) {
			x.parts = [modelActors]modelPart{}
		}
		if !live[t] {
			x.frames[frameReply], x.step = 0, 0
			if !x.write {
				x.parts = [modelActors]modelPart{}
			}
		}
		if x.at == 0 && x.frames[frameCall] == 0 && !x.write {
			*x = modelAttempt{}
		}
	}
	slices.SortFunc(order[:], func(i, j int) int { return strings.Compare(raw(&old[j]), raw(&old[i])) })
	for i, t := range order {
		s.attempts[i] = old[t]
	}
	for i, mem := range s.memory {
		s.memory[i].attempt = uint8(slices.Index(order[:], int(mem.attempt))) * min(mem.phase, 1)
	}
}

func raw[T any](v *T) string { return unsafe.String((*byte)(unsafe.Pointer(v)), unsafe.Sizeof(*v)) }

// wrong returns a description of an invalid state, or "". quiet is true if both transactions are stored and no actor is
// locked.
func (m *setting) wrong(s *modelState) (what string, quiet bool) {
	quiet = true
	if s.saw[0]+s.saw[1] > 1 {
		what = "not serializable: a transaction has seen half of the other one, or neither has seen the other"
	}
	for i, mem := range s.memory {
		quiet = quiet && mem.phase == free
		e := s.store[i%modelActors]
		if mem.owned && mem.phase == free && ((mem.fence && mem.effects != e) || mem.effects[0] > e[0] || mem.effects[1] > e[1]) {
			what = "readers see a change that is not stored, or miss one that is"
		}
	}
	for of, path := range m.paths {
		stored := s.store[path[0]][of]
		quiet = quiet && stored > 0
		for i, actor := range path[1:] {
			want := stored > 0 && m.reads[of]&(2<<i) == 0
			if got := s.store[actor][of]; got > 1 || want != (got == 1) {
				what = "a transaction is stored partly, or twice"
			}
		}
	}
	return what, quiet
}

// explore visits all states. It returns the first problem, and the number of states.
func (m *setting) explore() (problem string, states int) {
	first := modelState{crash: m.crash, take: m.take}
	for _, actor := range slices.Concat(m.paths[0], m.paths[1]) {
		first.memory[actor%modelNodes*modelActors+actor] = modelMemory{owned: true, modelPart: modelPart{fence: true, version: true}}
	}
	seeds := [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}
	key := func(s *modelState) [2]uint64 {
		return [2]uint64{maphash.String(seeds[0], raw(s)), maphash.String(seeds[1], raw(s))}
	}
	index := map[[2]uint64]int32{key(&first): 0}
	var from, to []int32
	var ends []bool // whether both transactions are known to complete from a state, with forward steps only
	for queue := []modelState{first}; len(queue) > 0; queue = queue[1:] {
		i := int32(len(ends))
		what, quiet := m.wrong(&queue[0])
		if what != "" {
			return what, len(index)
		}
		ends = append(ends, quiet)
		m.next(&queue[0], func(t modelState, forward bool) {
			k := key(&t)
			j, known := index[k]
			if !known {
				j = int32(len(index))
				index[k], queue = j, append(queue, t)
			}
			if forward {
				from, to = append(from, i), append(to, j)
			}
		})
	}
	for e, idle := len(to)-1, 0; idle < len(to); e, idle = (e+len(to)-1)%len(to), idle+1 {
		if ends[to[e]] && !ends[from[e]] {
			ends[from[e]], idle = true, 0
		}
	}
	if slices.Contains(ends, false) {
		return "a transaction never completes, even without further faults", len(index)
	}
	return "", len(index)
}

// opposite returns a setting with two transfers in opposite order.
func opposite() setting { return setting{paths: [2][]int{{0, 1}, {1, 0}}} }

// skewed returns a setting in which each transaction reads what the other one writes.
func skewed() setting {
	return setting{paths: [2][]int{{0, 1, 2}, {1, 2}}, reads: [2]uint8{1 << 1, 1 << 1}}
}

// TestModel checks that no sequence of faults stores a transaction partly or twice, makes it visible before it is
// stored, or blocks it forever.
func TestModel(t *testing.T) {
	m := opposite()
	if !testing.Short() {
		m.crash = 1
	}
	problem, states := m.explore()
	t.Logf("%d states", states)
	if problem != "" {
		t.Error(problem)
	}
}

// TestModelNeedsEachProtection checks that the model finds a problem if any one of the protections is disabled.
func TestModelNeedsEachProtection(t *testing.T) {
	for p := compareFence; p <= actorOnce; p++ {
		t.Run(fmt.Sprint(int(p)), func(t *testing.T) {
			m := opposite()
			if p == compareReads || p == actorOnce {
				m = skewed()
			} else if p != woundYounger {
				m.crash = 1
			}
			m.without = p
			problem, states := m.explore()
			t.Logf("%d states: %s", states, problem)
			if problem == "" {
				t.Error("the model finds no problem")
			}
		})
	}
}
