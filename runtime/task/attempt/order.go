package attempt

import (
	"iter"
	"maps"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps messages in order through an outage. A dead letter may be retried minutes after the service that it needs has
// recovered. It would then overwrite the effects of later messages.
//
//  1. Before each attempt of a message, the older dead letters of its sender or its method get an extra attempt, oldest first. A dead
//     letter is such a message, too.
//  2. The message overtakes only those that fail again. So a poison message blocks nothing.
//  3. An extra attempt that fails does not count, and leaves the time of the next retry as it is. See AddFailure.
//  4. If a dead letter succeeds, the outage may just have ended. So the older ones get another attempt.
//
// Dead letters whose retries are exhausted take no part, because only an operator runs them. Nor do those that have crashed nodes
// so often that they run alone.
//
// Nothing of this is stored. An Order that is lost in a crash or a move only causes further extra attempts.

const (
	// MaxExtraFailures bounds the extra attempts that fail before one attempt of a message. It applies to each group separately.
	MaxExtraFailures = 16
	// MaxOvertaken is how many messages of one sort succeed before a dead letter counts as poison for this sort. They then give it only
	// one extra attempt per PoisonPause.
	MaxOvertaken = 4
	PoisonPause  = time.Minute
)

// Message is a message or a dead letter for one receiver. Later messages have higher numbers.
type Message struct {
	Number         uint64
	Sender, Method string
	// Retry is the record of its attempts, or nil.
	Retry *statev1.RetryState
}

// Order decides which dead letters of one receiver run before a message. The zero value is ready to use. It is not safe for concurrent use.
type Order struct{ letters map[uint64]*letter }

// letter is what an Order knows about a dead letter.
type letter struct {
	// runsFor is the message for which an extra attempt has begun, or nil.
	runsFor *Message
	// failedFor is the number of the message for whose first attempt the letter has failed last. failedAt is the time of its latest failure.
	failedFor uint64
	failedAt  int64
	// bySort has at most two entries for each method.
	bySort map[sortOf]*overtaking
}

// sortOf tells the messages behind a dead letter apart. The success of one sort says nothing about what another sort needs.
type sortOf struct {
	method       string
	isSameSender bool
}

// overtaking counts the messages of one sort that have overtaken a dead letter. extraAt is the time of its latest extra attempt for them.
type overtaking struct {
	count   int
	extraAt int64
}

// group is a set of dead letters that share MaxExtraFailures. So those that are less likely to matter take no attempts from the others.
type group struct{ isSameSenderAndMethod, isPoison bool }

// precedes reports whether a dead letter has to run before a message.
func (dead Message) precedes(m Message) bool {
	isRelated := dead.Sender == m.Sender || dead.Method == m.Method
	return dead.Number < m.Number && isRelated && !IsAlone(dead.Retry)
}

// of returns the entry of a dead letter, which it creates if necessary.
func (o *Order) of(number uint64) *letter {
	if o.letters == nil {
		o.letters = make(map[uint64]*letter)
	}
	if o.letters[number] == nil {
		o.letters[number] = &letter{bySort: make(map[sortOf]*overtaking)}
	}
	return o.letters[number]
}

// overtakingOf returns the entry of a dead letter for the sort of m, which it creates if necessary.
func (o *Order) overtakingOf(dead, m Message) *overtaking {
	l := o.of(dead.Number)
	sort := sortOf{m.Method, dead.Sender == m.Sender}
	if l.bySort[sort] == nil {
		l.bySort[sort] = new(overtaking)
	}
	return l.bySort[sort]
}

// hasFailedFor reports whether the letter has failed since the next attempt of m became due.
func (l *letter) hasFailedFor(m Message) bool {
	if due := m.Retry.GetRetryNanos(); due != 0 {
		return l.failedAt >= due
	}
	return l.failedFor == m.Number
}

// Next returns the dead letter that gets an extra attempt before the next attempt of m. It returns false if m can run. letters has the dead
// letters that are retried, oldest first.
func (o *Order) Next(m Message, letters iter.Seq[Message], now int64) (Message, bool) {
	failures := make(map[group]int)
	for dead := range letters {
		if dead.Number >= m.Number {
			break
		}
		if !dead.precedes(m) {
			continue
		}

		overtaken := o.overtakingOf(dead, m)
		g := group{dead.Sender == m.Sender && dead.Method == m.Method, overtaken.count >= MaxOvertaken}
		switch {
		case o.of(dead.Number).hasFailedFor(m):
			failures[g]++
		case failures[g] >= MaxExtraFailures:
		case g.isPoison && now-overtaken.extraAt < int64(PoisonPause):
		default:
			return dead, true
		}
	}
	return Message{}, false
}

// Begin notes that a dead letter gets its extra attempt for m.
func (o *Order) Begin(dead, m Message) { o.of(dead.Number).runsFor = &m }

// Failed notes that the handler of a dead letter has failed, in an extra attempt or in a retry.
func (o *Order) Failed(dead Message, now int64) {
	l := o.of(dead.Number)
	m := l.runsFor
	l.runsFor = nil
	l.failedAt = now
	if m == nil {
		return
	}

	o.overtakingOf(dead, *m).extraAt = now
	due := m.Retry.GetRetryNanos()
	l.failedAt = max(now, due) // the clock may have been set back
	if due == 0 {
		l.failedFor = m.Number
	}
}

// Succeeded notes that the handler of a message has succeeded. letters is as for Next, and includes m if that is a dead letter.
func (o *Order) Succeeded(m Message, letters iter.Seq[Message]) {
	var overtaken []Message
	wasDead := false
	for dead := range letters {
		if dead.Number >= m.Number {
			wasDead = dead.Number == m.Number
			break
		}
		if dead.precedes(m) {
			overtaken = append(overtaken, dead)
		}
	}

	for _, dead := range overtaken {
		o.overtakingOf(dead, m).count++
		if wasDead {
			o.of(dead.Number).forgetFailure()
		}
	}
	o.Forget(m.Number)
}

// Interrupted notes that a message could not be delivered. An outage may end before that is possible, so all failures are out of date.
func (o *Order) Interrupted() {
	for _, l := range o.letters {
		l.forgetFailure()
	}
}

func (l *letter) forgetFailure() {
	l.failedFor = 0
	l.failedAt = 0
}

// Forget drops what the order knows about a dead letter that is not retried any more.
func (o *Order) Forget(number uint64) { delete(o.letters, number) }

// Trim is Forget for the dead letters that have left unnoticed. At most count are left, and isRetried tells which.
func (o *Order) Trim(count int, isRetried func(number uint64) bool) {
	if len(o.letters) > 2*count {
		maps.DeleteFunc(o.letters, func(number uint64, _ *letter) bool { return !isRetried(number) })
	}
}
