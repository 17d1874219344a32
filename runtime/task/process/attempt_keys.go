package process

import (
	"cmp"
	"context"
	"sync"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file finds two calls of one attempt that share an idempotency key. The actor would take the second one for a repeat, and skip it.

// maxUsedKeys bounds how many keys an attempt remembers.
const maxUsedKeys = 1 << 14

// KeyUse is a call with an idempotency key.
type KeyUse struct {
	Actor rpc.ActorID
	Key   string
	// Transaction identifies the run of a function of Atomically that makes the call, because the next run makes it again.
	Transaction any
}

// usedKeys has the calls of an attempt that are under way, or have succeeded.
type usedKeys struct {
	mu   sync.Mutex
	uses map[KeyUse]struct{}
	// refusal is the error of the first call that has lacked a key, or nil.
	refusal error
}

// UseKey notes a call of the attempt that ctx belongs to. It returns nil if the attempt has such a call already. Otherwise call free if
// the call fails, so that the step can repeat it.
func UseKey(ctx context.Context, use KeyUse) (free func()) {
	used := ctx.Value(attemptKey{}).(attemptValue).keys
	used.mu.Lock()
	defer used.mu.Unlock()
	if _, isUsed := used.uses[use]; isUsed {
		return nil
	}

	if used.uses == nil {
		used.uses = make(map[KeyUse]struct{})
	}
	if len(used.uses) < maxUsedKeys {
		used.uses[use] = struct{}{}
	}
	return func() {
		used.mu.Lock()
		defer used.mu.Unlock()
		delete(used.uses, use)
	}
}

// NoteRefusal makes err the result of the attempt that ctx belongs to.
func NoteRefusal(ctx context.Context, err error) {
	used := ctx.Value(attemptKey{}).(attemptValue).keys
	used.mu.Lock()
	defer used.mu.Unlock()
	used.refusal = cmp.Or(used.refusal, err)
}

// refusalOf returns the error of NoteRefusal, or nil.
func refusalOf(ctx context.Context) error {
	used := ctx.Value(attemptKey{}).(attemptValue).keys
	used.mu.Lock()
	defer used.mu.Unlock()
	return used.refusal
}
