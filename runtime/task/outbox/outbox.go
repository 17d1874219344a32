// Package outbox delivers the durable messages of actors to other actors.
//
// The commit of a turn stores the messages that its handler has sent. Then the Outbox of the sender's shard
// delivers each message until the receiver has handled it, and removes the stored row. The messages of one
// sender to one receiver are delivered one at a time and in order. A message whose handler keeps failing
// becomes a dead letter. The messages behind it wait as long as it is retried.
package outbox

import (
	"context"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/state"
)

// Shard connects an outbox to the shard whose actors send the messages.
type Shard interface {
	// Receiver returns the actor that a message is for. If this node does not know the kind, it also returns false.
	Receiver(m *statev1.Message) (rpc.ActorID, bool)
	// Delivers reports whether this node delivers messages of the shard now. A shard that moves to another
	// node delivers only awaited messages: a running turn waits for them.
	Delivers(awaited bool) bool
	// IsPaused reports whether the messages of the node wait until Resume. Calls then do not wait for messages.
	IsPaused() bool
	// IsGone reports whether the node has lost or released the shard. The next owner delivers its messages.
	IsGone() bool
	// Send makes one attempt to deliver a message. It returns nil after the receiver has handled the message.
	Send(d *Delivery) *attempt.Failure
	// Broadcast makes one attempt to bring a message to many actors, and returns the failures.
	Broadcast(r *linkv1.BroadcastRequest) []*linkv1.BroadcastFailure
	// ReadRows reads stored rows of an actor.
	ReadRows(key string, q state.RowQuery) (state.RowPage, error)
	// Timeout returns how long the handler of a message may run.
	Timeout(m *statev1.Message) time.Duration
	// FailStart is process.Processes.FailStart.
	FailStart(m *statev1.Message, next *statev1.RetryState, f *attempt.Failure) []journal.Change
	// Store stores an update together with the sending actor.
	Store(sender string, u Update)
}

// Delivery is one attempt to deliver a message.
type Delivery struct {
	// Sender is the key of the actor that has the message.
	Sender  string
	Message *statev1.Message
	// ID identifies the message at its receiver. Every attempt has the same ID.
	ID guarantee.CallID
	// Repeat is true if the receiver may have handled the message in an earlier attempt.
	Repeat bool
	// IsAwaited reports whether a running turn waits until the message is handled.
	IsAwaited func() bool
	// IsOwn is true if the sender is the receiver.
	IsOwn bool
	// HoldsMany is true if a broadcast, an Unschedule or a hold waits for the message, or a call that blocks all callers of the sender.
	HoldsMany bool
	// Retry is the record of the earlier attempts, or nil.
	Retry *statev1.RetryState
	// NeedsMark is true if the message must not run on this node. Send then returns a failure with Unmarked.
	NeedsMark bool
	// Whereabouts is updated by Send.
	*Whereabouts
	// Failed reports a failure while Send still tries. If skip is true, calls stop waiting for the message.
	Failed func(reason string, skip bool)
}

// Whereabouts is what the sender knows about a message at other nodes. The fields are sessions, or empty.
type Whereabouts struct {
	// RunsOn has got the message and has not answered. If this node has crashed, Send returns that failure before the message
	// goes to the next one.
	RunsOn string
	// FrontOn has the message at the front of its Quarantine.
	FrontOn string
}

// Update changes the stored messages of one actor outside of the actor's turns.
type Update struct {
	Changes []journal.Change
	// DeadLetter is the number of the dead letter that the update is about, or 0. The update is dropped if this
	// dead letter is not stored any more, because it was sent again or discarded.
	DeadLetter uint64
	// Replaces is the number of the message that the update makes a dead letter, or 0. The changes are dropped if this message is not
	// stored any more, because an update can arrive twice.
	Replaces uint64
	// Passed is set if that message is a broadcast, which stays. The changes are dropped if it has passed so many receivers already.
	Passed uint64
	// Stored is called after the update is stored. It may be nil.
	Stored func()
}

// Config has the environment of an outbox.
type Config struct {
	Shard Shard
	ID    state.Shard
	attempt.Takeover
	// Context ends with the ownership.
	Context context.Context
	// Quarantine is shared by all shards of the node.
	Quarantine *attempt.Quarantine
	Clock      attempt.Clock
	Workers    *Workers
	// CountBytes gets each change of the size of the messages in the queues. It may be nil.
	CountBytes func(int)
	// Metrics counts the dead letters. It is nil without metrics.
	Metrics *telemetry.KindCounters
	// LogsKeys is true if log lines may contain the keys of actors.
	LogsKeys bool
	Logger   *slog.Logger
	// DeadLetter is called for each new dead letter, with the key of the actor that stores it. It may be nil.
	DeadLetter func(key string, m *statev1.Message, reason string)
}

// Outbox delivers the messages of one shard during one ownership. The receivers see the shard as the caller, so
// they remember one row per sending shard, and not one per sending actor.
type Outbox struct {
	Config
	// Caller names the shard in the IDs of its messages.
	Caller string
	// Sequencer numbers the shard's messages. Each owner of the shard uses higher numbers than the owner before.
	Sequencer Sequencer

	// undelivered counts the messages in the queues. Calls look for messages to wait for only if there are any.
	undelivered atomic.Int64
	started     atomic.Bool

	mu     sync.Mutex
	queues map[queueID]*queue
	// broadcasting has the queues of broadcasts, by sender.
	broadcasting map[string][]*queue
	// retrying counts, per sender, the dead letters that are being sent again.
	retrying map[string]int
	// letters has the dead letters that are retried, by sender and receiver.
	letters map[string]map[rpc.ActorID][]*letter
	// unconfirmed has, per sender, the reservations whose commit may or may not be stored.
	unconfirmed map[string][]Reservation
}

// New returns the outbox of a shard. It delivers nothing before Start.
func New(c Config) *Outbox {
	o := &Outbox{Config: c, Caller: guarantee.ShardCaller(c.ID.Kind, c.ID.Number), queues: make(map[queueID]*queue),
		broadcasting: make(map[string][]*queue), letters: make(map[string]map[rpc.ActorID][]*letter)}
	o.Sequencer.last.Store(guarantee.StartSequence(c.Epoch, rand.Uint64()))
	return o
}

// Start begins to deliver messages. Call it after Load has seen every actor with messages of earlier owners,
// because the watermark must not pass their numbers.
func (o *Outbox) Start() {
	o.started.Store(true) // before Resume takes the lock, so that either Resume or Add schedules a queue
	o.Resume()
}

// Resume begins to deliver messages after a pause.
func (o *Outbox) Resume() {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, q := range o.queues {
		q.schedule(0)
	}
}

// Rearm sets the timers of failed messages again after a jump of the cluster's time.
func (o *Outbox) Rearm() {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, q := range o.queues {
		q.rearm()
	}
}

// Undelivered returns the number of messages that are not delivered yet.
func (o *Outbox) Undelivered() int64 { return o.undelivered.Load() }

// Failing returns the messages to other actors whose latest attempt has failed.
func (o *Outbox) Failing() (all []Failing) {
	if o.undelivered.Load() == 0 {
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, q := range o.queues {
		if f, fails := failingFirst(o.Clock, q); fails {
			all = append(all, f)
		}
	}
	return all
}

// IsRetrying reports whether a dead letter of an actor is on its way.
func (o *Outbox) IsRetrying(sender string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.retrying[sender] > 0
}

// Urge lets full queues take these messages of a sender. It ignores those that are held, or not added yet.
func (o *Outbox) Urge(sender string, messages []journal.Outgoing) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, m := range messages {
		to, _ := o.Shard.Receiver(m.Row.GetMessage())
		if q := o.queues[queueID{sender: sender, receiver: to}]; q != nil && q.stored[m.Sequence] != nil {
			q.urge(m.Sequence + 1)
		}
	}
}

// Started reports whether Start was called.
func (o *Outbox) Started() bool { return o.started.Load() }

// Load adds the stored messages of an actor. Call it each time the actor is loaded. Load ignores messages
// that the outbox already has.
func (o *Outbox) Load(sender string, stored *journal.Actor) {
	o.mu.Lock()
	unconfirmed := o.unconfirmed[sender]
	delete(o.unconfirmed, sender)
	o.mu.Unlock()
	for _, r := range unconfirmed {
		if stored.Sending(r.Sequence) == nil {
			o.Sequencer.Finish(r.To, r.Sequence)
		}
	}
	for sequence, row := range stored.DeadLetters {
		if to, _ := o.Shard.Receiver(row.GetMessage()); journal.KeepsNumber(row) {
			o.Sequencer.except(to, sequence)
		}
	}
	o.confirmEnds(sender, stored)
	o.loadLetters(sender, stored) // first, because Add begins to deliver
	o.Add(sender, stored.Outbox(), true)
}

// Unconfirmed keeps reservations after a commit that may have failed. The next Load releases
// the numbers of the messages that are not stored.
func (o *Outbox) Unconfirmed(sender string, reserved []Reservation) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.unconfirmed == nil {
		o.unconfirmed = make(map[string][]Reservation)
	}
	o.unconfirmed[sender] = append(o.unconfirmed[sender], reserved...)
}

// Add queues stored messages for delivery. Set repeat if an earlier owner of the shard may have sent them.
// Add ignores messages that are held, or in a queue. For messages that were delivered already it removes the row again,
// because the first attempt to remove it has failed.
func (o *Outbox) Add(sender string, messages []journal.Outgoing, repeat bool) {
	var again []Update
	o.mu.Lock()
	for _, m := range messages {
		if m.Row.GetIsHeld() {
			continue
		}
		to, _ := o.Shard.Receiver(m.Row.GetMessage())
		id := queueID{sender: sender, receiver: to}
		q := o.queues[id]
		if q == nil {
			q = &queue{outbox: o, id: id, stored: make(map[uint64]*entry)}
			o.queues[id] = q
			if q.isBroadcast() {
				o.broadcasting[sender] = append(o.broadcasting[sender], q)
			}
		}
		if old := q.stored[m.Sequence]; old != nil {
			if old.removal != nil {
				again = append(again, *old.removal)
			}
			continue
		}
		e := &entry{sequence: m.Sequence, message: m.Row.GetMessage(), retry: m.Row.GetRetry()}
		e.repeat = repeat || e.retry.GetMaybe()
		e.mayHaveRun = repeat && o.MayHaveRun(m.Sequence, e.retry.GetRetryNanos())
		q.stored[m.Sequence] = e
		q.insert(e)
		e.size = SizeOf(e.message)
		o.count(e.size)
		o.undelivered.Add(1)
		o.Sequencer.track(to, m.Sequence)
		o.endLetter(sender, Reservation{to, m.Sequence}) // an operator may have sent it again
		q.schedule(0)
		if link.TaskKind(e.message.GetTask()) == link.TaskUnschedule {
			q.urge(m.Sequence)
		}
	}
	o.mu.Unlock()
	for _, u := range again {
		o.Shard.Store(sender, u)
	}
}
