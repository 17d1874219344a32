package simulation

import (
	"slices"
	"strings"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/seam"
	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// This file has the fault loseUnstored. Its points exist only while an actor has unstored write-behind turns, so a program without the
// option store_within never reaches one.

// noteWriteBehind lets the run see the write-behind turns of the actor that runs a handler.
func (n *node) noteWriteBehind(c seam.Code) {
	n.run.mu.Lock()
	defer n.run.mu.Unlock()
	n.writeBehind[actorID{c.Kind, c.Key}] = c.WriteBehind
}

// mayLoseUnstored is the point before the next handler or the commit of an actor, if it has unstored write-behind turns.
func (n *node) mayLoseUnstored(kind, key, next string) {
	n.run.mu.Lock()
	turns := n.writeBehind[actorID{kind, key}]
	n.run.mu.Unlock()

	if turns != nil && turns.IsUnstored() {
		n.reach(actorPoint("", kind, key, " before "+next), offer{main: []faults.Kind{loseUnstored}}, true)
	}
}

// noteLoss names the actors that lose changes if the node is killed now. The caller holds the lock of the run.
func (n *node) noteLoss() {
	invariant.Held(&n.run.mu)

	var names []string
	for id, turns := range n.writeBehind {
		if turns.IsUnstored() {
			names = append(names, actorName(id.kind, id.key))
		}
	}
	slices.Sort(names)
	n.run.note(line{who: n.name, text: "is killed, and unstored changes are lost: " + strings.Join(names, ", "), isFault: true})
}

// hurryWriteBehind begins to store all write-behind turns, and reports whether there are any. The time must not jump over their
// commit, because a later crash would then lose more than store_within allows.
func (r *Run) hurryWriteBehind() bool {
	var unstored []seam.WriteBehind
	r.mu.Lock()
	for _, n := range r.nodes {
		for _, turns := range n.writeBehind {
			if turns.IsUnstored() {
				unstored = append(unstored, turns)
			}
		}
	}
	r.mu.Unlock()

	for _, turns := range unstored {
		turns.Hurry()
	}
	return len(unstored) > 0
}
