package actor

import "testing"

// TestAbortOfEarlierTurn makes an older transaction abort a turn that has just ended, while the next one already shares the
// transaction of the root. The commit must not wait for this next turn.
func TestAbortOfEarlierTurn(t *testing.T) {
	root := new(rootTransaction)
	ended := &Scope{root: root, owner: new(Turn)}
	next := &Scope{root: root, owner: new(Turn)}
	root.running = next
	d := &durable{root: root}
	if !d.IsShared() {
		t.Error("the commit does not wait for a running turn that shares it")
	}
	ended.abort(retryTransaction("an older transaction needs an actor"))
	if d.IsShared() {
		t.Error("the commit waits for a running turn, and an older transaction for the commit")
	}
}
