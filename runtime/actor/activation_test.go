package actor

import (
	"testing"
	"unsafe"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/task/outbox"
)

// TestActivationSize checks that an idle activation stays in its size class of Go's allocator. The next class would
// cost 16 more bytes for each idle actor.
func TestActivationSize(t *testing.T) {
	const class = 208
	if size := unsafe.Sizeof(activation{}); size > class {
		t.Errorf("an activation has %d bytes, more than %d: group small fields, or move a field that "+
			"idle actors do not need behind a pointer", size, class)
	}
}

// TestDurableSize does the same for the stored part of an actor.
func TestDurableSize(t *testing.T) {
	const class = 192
	if size := unsafe.Sizeof(durable{}); size > class {
		t.Errorf("the stored part has %d bytes, more than %d: group small fields, or move a field that "+
			"idle actors do not need behind a pointer", size, class)
	}
}

// TestCallSize does the same for a call, which each request allocates.
func TestCallSize(t *testing.T) {
	if invariant.Enabled {
		t.Skip("a call has further fields for assertions")
	}
	const class = 160
	if size := unsafe.Sizeof(call{}); size > class {
		t.Errorf("a call has %d bytes, more than %d: group small fields, or move a field into callExtras", size, class)
	}
}

// TestRestKeepsPendingWork checks that an idle activation frees empty lists, but keeps work that waits until the
// actor is loaded.
func TestRestKeepsPendingWork(t *testing.T) {
	a := &activation{shard: &Shard{node: new(node)}}
	a.mu.Lock()
	defer a.mu.Unlock()

	w := a.background.work()
	w.updates = []outbox.Update{{DeadLetter: 1}}
	a.markIdle()
	if !a.background.hasWork() {
		t.Fatal("the pending update is lost")
	}
	w.updates = nil
	a.markIdle()
	if a.background.pending != nil {
		t.Error("an idle activation still refers to empty lists")
	}
}
