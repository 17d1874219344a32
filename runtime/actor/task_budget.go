package actor

import (
	"sync"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/task/outbox"
)

// This file counts stored messages in the node's budget for them, memory.Keeper.Messages. A busy actor cannot leave memory, and the outbox
// of a shard keeps its messages even if their sender leaves. So the node refuses new messages instead.
//
// It never refuses to load or to deliver one, because only that makes room. The first memory.Small bytes that an actor keeps for itself
// do not count: they are a part of the actor, like its state.

// shardMessages counts the messages of one ownership. It returns all their bytes at its end, whatever is left in its actors and its outbox.
type shardMessages struct {
	budget *memory.Budget

	mu      sync.Mutex
	bytes   int64
	isEnded bool
}

// add counts bytes. A negative number returns them.
func (m *shardMessages) add(bytes int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.isEnded {
		m.bytes += int64(bytes)
		m.budget.Add(int64(bytes))
	}
}

func (m *shardMessages) end() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.isEnded = true
	m.budget.Add(-m.bytes)
	m.bytes = 0
}

// countMessages takes the present value of journal.MessageBytes.Kept, or 0 if the actor is not loaded.
func (a *activation) countMessages(kept int) {
	counted := int64(max(0, kept-memory.Small))
	if counted == a.countedMessages() {
		return
	}
	before := a.rareFields().messages.Swap(counted)
	a.shard.messages.add(int(counted - before))
}

func (a *activation) countedMessages() int64 {
	if rare := a.rare.Load(); rare != nil {
		return rare.messages.Load()
	}
	return 0
}

// roomToAccept refuses the message of a caller if the budget has no room for it. One that waits in a queue takes none.
func (d *durable) roomToAccept(c *call, m *statev1.Message) *rpc.Failure {
	if !c.hasCaller() || c.task.Kind.SetsTimer() {
		return nil
	}
	isQueued := d.isQueued(c.method)

	d.participant.Lock()
	own := d.journal.MessageBytes().Kept
	isBehindOthers := isQueued && d.journal.Queue(c.method.queue.NameInUse(d.journal)).Waiting() > 0
	share := memory.Plain
	if !isQueued && d.journal.LetterOfSender(c.sender(), d.activation.self.key) != 0 {
		share = memory.Blocked
	}
	d.participant.Unlock()

	size := outbox.SizeOf(m)
	n := d.activation.shard.node
	if isBehindOthers || own+size <= memory.Small || n.room.Messages.Fits(share, int64(own), int64(size)) {
		return nil
	}
	return n.messagesFillMemory()
}

// maxHopShares is the number of the links of a chain of messages that each get a further part of the reserve.
const maxHopShares = 8

// roomInBudget refuses a message of a turn to another actor if the budget has no room for it. e.mu is held.
//
// The budget may be full of messages whose handlers send further ones. So stored work can always send one message, or small ones, once
// the earlier ones of its actor are delivered. And each link of a chain may fill the budget further than the one before.
func (e *effects) roomInBudget(c *call, m *statev1.Message) *rpc.Failure {
	invariant.Held(&e.mu)

	d := e.durable
	d.participant.Lock()
	earlier := d.journal.MessageBytes().Sent
	isBlocked := d.journal.LetterBefore(m) != 0
	d.participant.Unlock()

	own := earlier
	for _, change := range e.changes {
		if sent := change.Sent(); sent != nil {
			own += outbox.SizeOf(sent)
		}
	}
	size := outbox.SizeOf(m)
	isSmall := own+size <= memory.Small
	isFirst := own == earlier && earlier <= memory.Small
	makesRoom := c.rules.isStored || c.rules.isHook // a message may need the hook of its receiver

	share := memory.Plain
	switch {
	case isBlocked && !isSmall:
		share = memory.Blocked
	case makesRoom && (isSmall || isFirst):
		return nil
	case makesRoom:
		share = memory.Preferred + memory.Share(min(c.Hops, maxHopShares))
	case isSmall:
		share = memory.Last
	}

	n := d.activation.shard.node
	if n.room.Messages.Fits(share, int64(own), int64(size)) {
		return nil
	}
	return n.messagesFillMemory()
}

// messagesFillMemory returns the failure of a message that does not fit into the budget.
func (n *node) messagesFillMemory() *rpc.Failure {
	return rpc.Exceeded(cajunv1.Limit_LIMIT_MEMORY, "the message was not stored, because waiting messages fill their part of the memory of "+
		"node %s: send it again later, see \"cajun waiting\" for why they wait, or raise the memory limit", n.Node)
}
