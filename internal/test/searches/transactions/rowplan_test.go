package transactions

import (
	"fmt"
	"math/rand/v2"
	"slices"
)

// boxes is the number of the actors that have many rows and no list. They are the bystanders. So they can be deleted.
const boxes = 4

// rowSettings describe the collections of a history.
type rowSettings struct {
	// Cache is the size of each node's cache in bytes.
	Cache int64
	// Limit is the number of rows that a transaction may change. A range becomes a gap if it has more than half of that.
	Limit int
	// Width is the number of keys that the steps use in a collection.
	Width int64
}

// drawRowSettings returns the settings of a seed for a history with collections.
func drawRowSettings(seed uint64) settings {
	s := drawSettings(seed)
	r := rand.New(rand.NewPCG(seed, 100))
	s.Rows = pick(r, &rowSettings{Limit: 24, Width: 21}, &rowSettings{Limit: 24, Width: 85}, &rowSettings{Limit: 24, Width: 85},
		&rowSettings{Limit: 64, Width: 85}, &rowSettings{Limit: 64, Width: 341})
	if seed%13 == 0 { // Only loops over more than 1,024 rows pass the cache by.
		s.Rows = &rowSettings{Limit: 240, Width: 1365}
	}
	s.Rows.Cache = pick[int64](r, 1, 4<<10, 16<<10, 64<<10, 1<<20)
	s.Operations, s.Ways = 250, append(s.Ways, wayPreview)
	s.Ways = append(s.Ways, slices.Repeat([]way{wayBox}, len(s.Ways)/2)...)
	return s
}

// anyBox returns the key of a box. The first one is the busiest.
func (g *generator) anyBox() string { return fmt.Sprint("bystander", max(0, g.r.IntN(boxes+2)-2)) }

// fillBoxes returns the operations that give two boxes all their rows.
func (g *generator) fillBoxes() (all []operation) {
	for i := range 2 * (1 + int(g.Rows.Width)/(g.Rows.Limit/4)) {
		root := g.step(doRun, fmt.Sprint("bystander", i%2))
		root.Steps = []*step{g.step(doFill, root.Key)}
		all = append(all, operation{Way: wayBox, Root: root})
	}
	return all
}

// boxCall returns a call of a box that calls nobody.
func (g *generator) boxCall(caller action, key string) *step {
	call := g.step(doRun, key)
	if caller == doLook || g.oneIn(5) {
		call.Do = doLook
	}
	g.addRowSteps(call, 1+g.r.IntN(5))
	call.End = g.ending()
	return call
}

// addRowSteps gives a handler steps that use its collections.
func (g *generator) addRowSteps(call *step, n int) {
	for range n {
		s := g.step(doCompare, call.Key)
		switch n := g.r.IntN(200); {
		case call.Do == doLook:
		case n == 0 && isBox(call.Key):
			s.Do = doDelete
		case n < 8 && isBox(call.Key):
			s.Do = doFill
		case n < 110:
			s.Do = doChange
		default:
			s.Careless = g.oneIn(2)
		}
		g.insert(call, s)
	}
	isDeleted := false
	for _, s := range call.Steps {
		if isDeleted && (s.Do == doChange || s.Do == doFill) { // Cajun refuses new rows after the deletion
			s.Do = doCompare
		}
		isDeleted = isDeleted || s.Do == doDelete
	}
}

// insert adds steps at a random position. A call for which the handler does not wait stays the last call.
func (g *generator) insert(call *step, steps ...*step) {
	end := slices.IndexFunc(call.Steps, func(s *step) bool { return s.Abandon })
	if end < 0 {
		end = len(call.Steps)
	}
	call.Steps = slices.Insert(call.Steps, g.r.IntN(end+1), steps...)
}

// addRows makes the handlers of an operation use collections.
func (g *generator) addRows(op operation) {
	for s := range op.Root.all() {
		if op.Way == wayPreview && isBoss(s.Key) { // A preview refuses actors without a state.
			s.Key = "for " + s.Key
		}
	}
	switch {
	case op.Way == wayStates || op.Way == wayBox:
	case op.Way.isOneWay(): // A message must stay below the limit, because it would never be handled otherwise.
		op.Root.Steps = append(op.Root.Steps, g.step(doChange, op.Root.Key), g.step(doCompare, op.Root.Key))
	default:
		g.addRowsBelow(op.Root, op.Root.Key, op.Way == waySingle, op.Way == wayView)
	}
}

// addRowsBelow adds steps to a handler and to those that it calls. Unless alone is true, they also call boxes other than the root.
func (g *generator) addRowsBelow(call *step, root string, alone, onlyLooks bool) {
	for _, s := range call.Steps {
		s.Careless = s.Do == doRead && isInRows(s.Key) && g.oneIn(2)
		if s.isCall() {
			g.addRowsBelow(s, root, alone, false)
		}
	}
	// The other turns of a list in rows leave its state as it is.
	if call.Key != "" && !isBoss(call.Key) && (isBox(call.Key) || g.oneIn(3)) {
		g.addRowSteps(call, 1+g.r.IntN(2))
	}
	caller := call.Do
	box := g.anyBox()
	if onlyLooks {
		caller = doLook
	}
	if alone || box == root || !g.oneIn(4) {
		return
	}
	for range 1 + g.r.IntN(3) { // The later calls see changes that only their transaction has.
		s := g.boxCall(caller, box)
		s.Swallow = s.End != "" || g.oneIn(2)
		if g.r.IntN(200) < g.GiveUp {
			timeout := g.upTo(2)
			g.insert(s, g.sleep(pick(g.r, timeout, g.upTo(2))))
			s.Swallow, s.Time, s.Cancel, s.Detach = true, timeout, g.oneIn(3), g.oneIn(2)
		}
		g.insert(call, s)
	}
}
