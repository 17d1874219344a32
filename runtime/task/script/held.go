package script

import (
	"strconv"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file replays a First or All that a conversion has written. Its losers may have returned before its winner. So a branch that would
// decide is held, until the log has the decision.

// deciderOf returns the number of the branch that has decided a stored group.
func deciderOf(row *statev1.Step) (_ uint32, isDecided bool) {
	index, err := strconv.ParseUint(string(row.GetValue()), 10, 32)
	return uint32(index), err == nil
}

// holds reports whether a group decides later than the return of its branch.
func (x *Script) holds(g *group) bool {
	return g.row.GetIsConverted() && (x.isBehind() || x.conversion != nil)
}

// release lets a held branch end.
func (x *Script) release(b *branch) {
	if b.isHeld {
		b.isHeld = false
		x.ready = append(x.ready, b)
	}
}

// decideHeld lets a branch decide its group, and runs the code until each branch waits again.
func (x *Script) decideHeld(g *group, by *branch) {
	x.decide(g, by)
	x.release(by)
	x.run()
}

// heldDecider returns the branch that decides with an entry, or nil. The winner of a First may still run after a Resend.
func (x *Script) heldDecider(e Entry) *branch {
	g := x.converted[e.Name]
	index, isDecided := deciderOf(e.Row)
	if e.Sort != End || g == nil || !isDecided || int(index) >= len(g.begun) {
		return nil
	}
	if b := g.begun[index]; b.isHeld || (g.isFirst && b.lostBy == nil) {
		return b
	}
	return nil
}

// decideOpen lets the branches decide that are still held at the end of the log, because a Resend has dropped their decision.
func (x *Script) decideOpen() {
	for _, b := range x.held {
		if b.isHeld && x.Err() == nil {
			x.decideHeld(b.group, b)
		}
	}
}
