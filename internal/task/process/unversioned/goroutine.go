package unversioned

import (
	"context"
	"fmt"
	"hash/fnv"
	"path"
	"runtime"
	"runtime/metrics"
	"strings"
	"sync"
	"time"
)

// This file finds out which goroutine begins a step. Processes start their goroutines with the go statement, so only the stack
// tells that.

// role is the sort of goroutine that begins a step.
type role uint8

const (
	// inPlain is a goroutine that the program has started. Others may wait for a value that it sends.
	inPlain role = iota
	// inErrGroup is a goroutine of errgroup, and inWaitGroup one of sync.WaitGroup.Go. Their groups notice when they exit.
	inErrGroup
	inWaitGroup
	// inCode is the goroutine of the process's method, and inBranch that of a branch or of compensations.
	inCode
	inBranch
	// inStep runs the function of another step, and inTurn that of a turn or a wait.
	inStep
	inTurn
)

// isOfProgram reports whether the program has started the goroutine.
func (r role) isOfProgram() bool { return r <= inWaitGroup }

// isOwn reports whether the run has started the goroutine for the code.
func (r role) isOwn() bool { return r == inCode || r == inBranch }

// caller is the goroutine that begins a step.
type caller struct {
	role role
	// id is the number of the goroutine. It is 0 for that of the process's method. Those of branches get one from their run.
	// parent has started it.
	id, parent uint64
	// site is a hash of the addresses that lead to the step, so it is never stored. entry is the function that the program has started
	// the goroutine with.
	site  uint32
	entry uintptr
	// source is the result of findSource, or 0 until an unknown step needs it.
	source uint32
	// panics is true in a deferred function that runs because of a panic.
	panics bool
}

// identify returns the goroutine that calls it.
func identify() (c caller) {
	var callers [32]uintptr
	for skip, n := 2, len(callers); n == len(callers); skip += n {
		n = runtime.Callers(skip, callers[:])
		for _, pc := range callers[:n] {
			c.site = (c.site ^ uint32(pc)) * 16777619
			switch f := runtime.FuncForPC(pc - 1); {
			case f.Name() == "runtime.gopanic":
				c.panics = true
			case c.role == inPlain && f.Name() != "runtime.goexit":
				c.role = roleOf(f.Name())
				if c.role == inPlain {
					c.entry = f.Entry()
				}
			}
		}
	}
	if !c.role.isOwn() {
		c.id, c.parent = ownAndParent()
	}
	return c
}

// IsInStep implements process.Driver.
func (*run) IsInStep() bool {
	role := identify().role
	return role == inStep || role == inTurn
}

// maxStacks bounds the entries of a knownStacks.
const maxStacks = 1024

// knownStacks has the callers of a method's steps by the addresses of their whole stacks, because names and lines are slow to find.
type knownStacks struct {
	mu      sync.RWMutex
	callers map[[24]uintptr]caller
}

// identify is the function identify with a cache.
func (k *knownStacks) identify() caller {
	var stack [24]uintptr
	isWhole := runtime.Callers(3, stack[:]) < len(stack)
	k.mu.RLock()
	c, isKnown := k.callers[stack]
	hasRoom := len(k.callers) < maxStacks
	k.mu.RUnlock()
	if isKnown {
		return c
	}
	c = identify()
	if isWhole && hasRoom && c.role.isOwn() { // the others have the number of their goroutine
		c.source = findSource()
		k.mu.Lock()
		defer k.mu.Unlock()
		if k.callers == nil {
			k.callers = make(map[[24]uintptr]caller)
		}
		k.callers[stack] = c
	}
	return c
}

// findSource returns a hash of the program's calls that lead to a step. It takes the names of their functions, and their lines within
// these. So it is the same in each build in which these functions have not changed, also with another version of Cajun. An inlined
// function has no line, so other flags of the compiler can change the hash. A process then stops, and never runs a step too many.
func findSource() uint32 {
	var callers [32]uintptr
	_, file, _, _ := runtime.Caller(0)
	engine := path.Dir(file)
	shared := path.Dir(engine)
	module := strings.TrimSuffix(shared, "/internal/task/process")
	hash := fnv.New32a()
	for skip, n := 2, len(callers); n == len(callers); skip += n {
		n = runtime.Callers(skip, callers[:])
		for _, pc := range callers[:n] {
			f := runtime.FuncForPC(pc - 1)
			if f.Name() == "runtime.goexit" || roleOf(f.Name()) != inPlain {
				return hash.Sum32()
			}
			file, line := f.FileLine(pc - 1)
			if dir := path.Dir(file); dir != engine && dir != shared && dir != module {
				_, first := f.FileLine(f.Entry())
				fmt.Fprintln(hash, f.Name(), line-first)
			}
		}
	}
	return hash.Sum32()
}

// roleOf returns the role of a goroutine that runs the function with this name.
func roleOf(function string) role {
	switch name := function[strings.LastIndexByte(function, '/')+1:]; {
	case name == "unversioned.(*Branch).runCode":
		return inCode
	case name == "unversioned.(*Branch).runBranch":
		return inBranch
	case name == "unversioned.(*run).runStep":
		return inStep
	case name == "process.runInTurn":
		return inTurn
	case strings.HasPrefix(name, "errgroup.(*Group)."):
		return inErrGroup
	case strings.HasPrefix(name, "sync.(*WaitGroup).Go."):
		return inWaitGroup
	}
	return inPlain
}

// goroutines is what a run knows about its goroutines.
type goroutines struct {
	// own counts those that the run has started for its code, and that have not ended.
	own int
	// resting counts those of them that wait within a step. hasLanes is true after an All.
	resting  int
	hasLanes bool
	// branches counts the goroutines that it has started for branches.
	branches uint64
	// codeID is the number of the method's goroutine.
	codeID uint64
	// result is how the method has ended, or nil while it runs.
	result error
	// strands has the strand of each other goroutine that has begun a step, by its number.
	strands map[uint64]int64
	// ofSteps tells which of them run the function of a step. The goroutines that they start do not belong to the run.
	ofSteps map[uint64]bool
	// inner has the goroutines that run the function of a step now, and those that these have started for steps. Later runs skip such steps
	// together with the one around them, so they have no order.
	inner map[uint64]bool
	// innerFailures has the failures of the steps that they have begun, until the step around takes them.
	innerFailures map[uint64]error
	// hasForeign is true if a goroutine of the program has begun a step. hasPlain is true if such a goroutine belongs to no group.
	hasForeign, hasPlain bool
	// hasJoined is true if a step has returned outside of the method's goroutine.
	hasJoined bool
	// mayHaveSpawned is false while the code certainly has started no goroutine. created is the number of all goroutines of the
	// program at the time when the code went on.
	mayHaveSpawned bool
	created        uint64
	// label is the value of runLabel, which labelled has. stays is the begin of the idle time in which the run stays in memory.
	label    string
	labelled context.Context
	stays    time.Time
	// nextLook is when watch looks again at a goroutine that was busy. Only watch uses it.
	nextLook time.Time
	// hasRefusal is true if a step has returned a final error to a goroutine of the program.
	hasRefusal bool
	// hasForeignResult is true if a goroutine of the program has run a step.
	hasForeignResult bool
	// deferred is a step that has not begun because of a panic.
	deferred *step
	// From the time unwound on, steps return at once, because the run has ended. refused counts them. isLate is true if one has
	// begun so much later that its code was slow, and did not only react to the end.
	unwound time.Time
	refused int
	isLate  bool
	// hasWarned is true after the warning of noteLate.
	hasWarned bool
}

// goroutinesCreated returns how many goroutines the program has started so far.
func goroutinesCreated() uint64 {
	sample := []metrics.Sample{{Name: "/sched/goroutines-created:goroutines"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

// noteSpawned is called when the method's goroutine stops running code of the process. If the whole program has started no
// goroutine meanwhile, the run need not wait for steps of other goroutines.
func (g *goroutines) noteSpawned() {
	g.mayHaveSpawned = g.mayHaveSpawned || goroutinesCreated() != g.created
}

// noteCaller notes the goroutine of a step.
func (g *goroutines) noteCaller(c caller) {
	if c.role == inCode {
		return
	}
	if g.strands == nil {
		g.strands, g.ofSteps, g.innerFailures = make(map[uint64]int64), make(map[uint64]bool), make(map[uint64]error)
	}
	if c.role == inStep {
		g.ofSteps[c.id] = true
	}
	if g.inner[c.parent] && c.role.isOfProgram() {
		g.inner[c.id] = true
	}
	g.strands[c.id] += 0
	g.mayHaveSpawned = true
	g.hasForeign = g.hasForeign || c.role.isOfProgram()
	g.hasPlain = g.hasPlain || c.role == inPlain
}

// enterStep adds the goroutine of a step's function to inner, until its result is called.
func (r *run) enterStep(id uint64) (exit func()) {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	if r.inner == nil {
		r.inner = make(map[uint64]bool)
	}
	r.inner[id] = true
	return func() {
		r.Mu.Lock()
		defer r.Mu.Unlock()
		delete(r.inner, id)
	}
}

// isParallel reports whether other goroutines have begun steps.
func (g *goroutines) isParallel() bool { return len(g.strands) > 0 }

// isExact reports whether the run takes its own goroutines for all that it has. Code with All has no reason to start others.
func (g *goroutines) isExact() bool { return g.hasLanes && !g.hasForeign && len(g.ofSteps) == 0 }

// isBetweenSteps reports whether a goroutine of the run runs code, and cannot be waiting for one of the program.
func (g *goroutines) isBetweenSteps() bool {
	return !g.hasForeign && g.own > g.resting && g.result == nil
}
