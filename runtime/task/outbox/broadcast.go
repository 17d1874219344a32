package outbox

import (
	"context"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file delivers broadcasts, which are messages to many actors of one kind.
//
//  1. The broadcasts of one sender to one kind share a queue, whose receiver is Everybody. So they are delivered one at a time.
//  2. An attempt brings the message to one page of receivers. The page is done when each of them has stored the effect, or the message
//     itself after a failure of its handler. So no handler stops the broadcast.
//  3. The row then gets the position behind the page. A new owner continues there, and the receivers recognize repeats.
//  4. The other messages of the sender to this kind keep their places before and behind the broadcast. See order.go. A receiver whose
//     earlier message has failed is left out until that has ended, and the page waits for it.

// Everybody is the key of the receiver of broadcasts. No actor has it, because it is not UTF-8.
const Everybody = "\xff"

// maxRefused is how many receivers one commit makes dead letters.
const maxRefused = 60

// broadcastBackoff is the backoff of a page with receivers that cannot be reached. All other receivers wait, so it is short.
var broadcastBackoff = sleep.Backoff{First: 10 * time.Millisecond, Longest: time.Second, Jitter: sleep.BelowStep}

// progress is what the outbox knows about a broadcast under way. It belongs to the worker of the queue.
type progress struct {
	// page is nil before it is read. isInDoubt is true if an attempt of it has no result.
	page      *page
	isInDoubt bool
	// letters stores dead letters, or is nil. Outbox.mu guards it.
	letters *Update
	// missed has the first receivers that wait for the next attempt, for example because their mailboxes are full. Outbox.mu guards it.
	missed []string
}

// maxMissed bounds progress.missed.
const maxMissed = 8

func (q *queue) isBroadcast() bool { return q.id.receiver.Key == Everybody }

// broadcast makes one attempt for the first broadcast, and ends the work of the worker.
func (q *queue) broadcast(e *entry) {
	o := q.outbox
	o.mu.Lock()
	letters := e.letters
	isEnded := e.isEnded
	o.mu.Unlock()
	if isEnded {
		q.finish(e, nil)
		return
	}
	if letters != nil { // its commit may have failed
		o.Shard.Store(q.id.sender, *letters)
		q.awaitUpdate()
		return
	}
	if e.page == nil {
		var err error
		e.page, err = o.readPage(q.id.sender, e.message)
		if err != nil {
			q.postpone(e, "the keys of the receivers cannot be read now: "+err.Error())
			return
		}
	}
	if reason := q.sendPage(e); reason != "" {
		q.postpone(e, reason)
		return
	}
	if len(e.page.refused) > 0 {
		q.storeRefused(e)
		return
	}
	rest := e.page.behind(len(e.page.keys))
	e.page = nil
	e.isInDoubt = false
	if isEmpty(rest.GetAudience()) {
		q.finish(e, nil)
		return
	}
	o.mu.Lock()
	e.message = rest
	q.failures = 0
	q.reason = ""
	o.mu.Unlock()
	o.Shard.Store(q.id.sender, progressTo(e.sequence, rest))
	q.release(0)
}

// progressTo returns the update that replaces a broadcast by its rest.
func progressTo(sequence uint64, rest *statev1.Message) Update {
	return Update{Changes: []journal.Change{journal.PutOutbox(sequence, &statev1.StoredTask{Message: rest})}, Replaces: sequence,
		Passed: rest.GetAudience().GetPassed()}
}

// SenderNumber returns the link.Task.Sender of the actor with this key.
func SenderNumber(key string) uint64 { return binary.BigEndian.Uint64(journal.SenderHash(key)) }

// BroadcastSender returns the name under which the receivers of its broadcasts know an actor of the shard.
func (o *Outbox) BroadcastSender(key string) string {
	return journal.BroadcastSender(journal.BroadcastCaller(o.ID), journal.SenderHash(key))
}

// sendPage brings a broadcast to the open receivers of its page. It returns the reason if some need another attempt.
//
// After a crash, the receivers only store the message, because its handler may be the cause. They then count the crashes, as for a
// message from outside. The same applies after an attempt without a result, so that a handler which hangs does not stop the others.
func (q *queue) sendPage(e *entry) (reason string) {
	o := q.outbox
	p := e.page
	ready, skipped, awaitsFailed := q.splitPage(e)
	p.open = skipped
	if len(ready) > 0 {
		reason = q.sendTo(e, ready)
	}

	o.mu.Lock()
	defer o.mu.Unlock()
	e.awaitsFailed = awaitsFailed
	if len(skipped) > 0 {
		reason = "an earlier message to one of them has failed, and is retried until it succeeds or its dead letter is discarded"
	}
	if len(p.open) == 0 {
		return ""
	}
	for _, at := range p.open[:min(len(p.open), maxMissed)] {
		e.missed = append(e.missed, p.keys[at])
	}
	return fmt.Sprintf("SendAll waits for %d of its receivers: %s", len(p.open), reason)
}

// splitPage returns the open receivers of a page that can get the broadcast, and those that have yet to get an earlier message.
func (q *queue) splitPage(e *entry) (ready, skipped []int, awaitsFailed bool) {
	o := q.outbox
	o.mu.Lock()
	defer o.mu.Unlock()

	e.missed = nil
	for _, at := range e.page.open {
		to := rpc.ActorID{Kind: q.id.receiver.Kind, Key: e.page.keys[at]}
		earlier := o.queues[queueID{sender: q.id.sender, receiver: to}]
		letter := o.letterUpTo(q.id.sender, to, e.sequence)
		switch {
		case earlier != nil && earlier.hasBefore(e.sequence):
			earlier.urge(e.sequence)
			skipped = append(skipped, at)
			awaitsFailed = awaitsFailed || !earlier.keepsPlace()
		case letter != nil:
			skipped = append(skipped, at)
			awaitsFailed = awaitsFailed || letter.isRetried
		default:
			ready = append(ready, at)
		}
	}
	return ready, skipped, awaitsFailed
}

// sendTo makes one attempt for some receivers of the page. It adds those that need another one to the open receivers, and returns why.
func (q *queue) sendTo(e *entry, receivers []int) (reason string) {
	o := q.outbox
	p := e.page
	r := &linkv1.BroadcastRequest{Message: single(p.of, ""), Keys: make([]string, len(receivers)), CallSession: journal.BroadcastCaller(o.ID),
		CallSequence: e.sequence, Sender: journal.SenderHash(q.id.sender), Repeat: e.repeat || e.isInDoubt, Accepts: e.mayHaveRun || e.isInDoubt,
		TimeoutNanos: int64(o.Shard.Timeout(p.of))}
	o.mu.Lock()
	r.Awaited = q.isAwaited()
	o.mu.Unlock()
	r.Watermark, _ = o.Sequencer.Watermark(q.id.receiver)
	for i, at := range receivers {
		r.Keys[i] = p.keys[at]
	}
	for _, f := range o.Shard.Broadcast(r) {
		at := receivers[f.GetIndex()]
		if !f.GetIsFinal() {
			p.open = append(p.open, at)
			reason = f.GetReason()
			e.isInDoubt = e.isInDoubt || f.GetMayHaveRun()
			continue
		}
		if p.refused == nil {
			p.refused = make(map[int]string)
		}
		p.refused[at] = f.GetReason()
	}
	return reason
}

// single returns a broadcast as a message to one actor.
func single(m *statev1.Message, key string) *statev1.Message {
	m = proto.CloneOf(m)
	m.Key = key
	m.Audience = nil
	return m
}

// postpone plans another attempt of a broadcast, and shows the reason to operators.
func (q *queue) postpone(e *entry, reason string) {
	o := q.outbox
	if o.Shard.IsGone() {
		return // the next owner continues
	}
	q.failures++
	if q.failures >= quietFailures {
		o.Logger.Log(context.Background(), logLevel(q.failures), "a message of SendAll cannot be delivered; trying again",
			o.about(e.message, o.callID(e.sequence), "attempts", q.failures, "error", reason)...)
	}
	q.failed(e, reason, false)
	q.release(broadcastBackoff.Pause(q.failures))
}

// quietFailures is the first failed attempt of a page that is logged. Each move of a shard makes a few fail.
const quietFailures = 8

// storeRefused makes dead letters for the first receivers of a page that cannot get the message. They are stored together with the
// position behind them, and the broadcast waits for that. So each is stored once.
func (q *queue) storeRefused(e *entry) {
	o := q.outbox
	p := e.page
	refused := slices.Sorted(maps.Keys(p.refused))
	refused = refused[:min(len(refused), maxRefused, max(1, journal.MaxItem/(proto.Size(single(p.of, ""))+2*attempt.MaxReason)))]
	u := progressTo(e.sequence, p.behind(refused[len(refused)-1]+1))
	for _, at := range refused {
		row := NewDeadLetter(o.Clock, single(p.of, strings.ToValidUTF8(p.keys[at], "\uFFFD")),
			&statev1.RetryState{Attempts: 1, Reason: attempt.Shortened(p.refused[at]), FirstNanos: o.Clock.Elapsed()})
		number := o.Sequencer.Next()
		o.logDeadLetter(q.id.sender, row, o.callID(number), 1)
		u.Changes = append(u.Changes, journal.PutDead(number, row))
		delete(p.refused, at)
	}
	u.Stored = func() {
		o.mu.Lock()
		isAwaited := e.letters == &u
		if isAwaited {
			e.letters = nil
		}
		o.mu.Unlock()
		if isAwaited {
			q.resume()
		}
	}
	o.mu.Lock()
	e.letters = &u
	o.mu.Unlock()
	o.Shard.Store(q.id.sender, u)
	q.awaitUpdate()
}

// EndBroadcast stops a broadcast after its present attempt, because its row is removed. If isStored is false, the next Load finds that out.
func (o *Outbox) EndBroadcast(sender string, sequence uint64, isStored bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, q := range o.broadcasting[sender] {
		if e := q.stored[sequence]; e != nil {
			e.isEnded = e.isEnded || isStored
			e.mayBeEnded = true
			q.schedule(0)
		}
	}
}

// confirmEnds finds the broadcasts whose ends were stored by a commit without an outcome, because later messages wait for that.
func (o *Outbox) confirmEnds(sender string, stored *journal.Actor) {
	var confirmed []func()
	o.mu.Lock()
	for _, q := range o.broadcasting[sender] {
		for _, e := range q.stored {
			switch {
			case stored.Sending(e.sequence) != nil:
			case e.removal != nil:
				confirmed = append(confirmed, e.removal.Stored)
			case e.mayBeEnded:
				confirmed = append(confirmed, func() { o.EndBroadcast(sender, e.sequence, true) })
			}
		}
	}
	o.mu.Unlock()
	for _, f := range confirmed {
		f()
	}
}
