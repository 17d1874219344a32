package journal

import (
	"crypto/sha256"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// This file keeps the messages of one sender to one receiver in order while one of them fails. They form a line, and only its first
// message runs. That stays the first one as a dead letter, until it succeeds, is given up or is discarded.
//
// Package outbox applies the same rule to the messages on their way, because it cannot ask an actor whose handler runs.

// BlocksSender reports whether the later messages of its sender wait for a dead letter, which may be nil. The jobs of a queue follow the
// rules of that queue instead. A triggered call and a resent job are their own senders.
func BlocksSender(row *statev1.StoredTask) bool {
	isMessage := row.GetStartedNanos() == 0 && row.GetAddedNanos() == 0
	isAlone := row.GetInbox() && (row.GetSender() == "" || row.GetSender() == row.GetCallId())
	return isRetried(row) && isMessage && !isAlone
}

// line names the messages from one sender to the actor, or those from the actor to one receiver.
type line struct{ sender, kind, key string }

// lineTo returns the line of a message to another actor.
func lineTo(m *statev1.Message) line { return line{kind: m.GetKind(), key: m.GetKey()} }

// lineFrom returns the line of a sender's messages to the actor with this key. An actor is stored under several names as a sender: for its
// broadcasts, for its messages to others, and for those to itself.
func lineFrom(sender, key string) line {
	if !guarantee.IsShardCaller(sender) {
		return line{sender: sender}
	}
	if shard, isOwn := strings.CutSuffix(sender, "/"+key); isOwn {
		return line{sender: BroadcastSender(shard, SenderHash(key))}
	}
	return line{sender: strings.Replace(sender, broadcastSuffix+"/", "/", 1)}
}

// SenderHash stands for the key of an actor at the receivers of its messages.
func SenderHash(key string) []byte {
	sum := sha256.Sum256([]byte(key))
	return sum[:8]
}

func lineOfAccepted(row *statev1.StoredTask) line {
	return lineFrom(row.GetSender(), row.GetMessage().GetKey())
}

func lineOfLetter(row *statev1.StoredTask) line {
	if row.GetInbox() {
		return lineOfAccepted(row)
	}
	return lineTo(row.GetMessage())
}

// lines has the numbers of the dead letters that block each line. Only data that was stored without this rule has several in one.
type lines map[line]sequences

// set adds or removes a dead letter, which may be nil.
func (ls *lines) set(sequence uint64, row *statev1.StoredTask, isMember bool) {
	if !BlocksSender(row) {
		return
	}
	if *ls == nil {
		*ls = make(lines)
	}

	l := lineOfLetter(row)
	numbers := (*ls)[l]
	numbers.set(sequence, isMember)
	(*ls)[l] = numbers
	if len(numbers) == 0 {
		delete(*ls, l)
	}
}

// first returns the number of the oldest dead letter that blocks a line, or 0.
func (ls lines) first(l line) uint64 {
	if numbers := ls[l]; len(numbers) > 0 {
		return numbers[0]
	}
	return 0
}

// blocks reports whether a dead letter comes before the message of a line with this number.
func (ls lines) blocks(l line, sequence uint64) bool {
	first := ls.first(l)
	return first != 0 && first < sequence
}

// LetterOfSender returns the number of the dead letter that a new message of a sender would wait for, or 0. key is that of the actor.
func (it *items) LetterOfSender(sender, key string) uint64 {
	if len(it.lines) == 0 {
		return 0
	}
	return it.lines.first(lineFrom(sender, key))
}

// LetterTo returns the number of the dead letter that a new message to another actor would wait for, or 0.
func (it *items) LetterTo(m *statev1.Message) uint64 { return it.lines.first(lineTo(m)) }

// LetterBefore is LetterTo, also for the wait of a broadcast for such a dead letter, and of a message for that broadcast. It does not know
// the receivers of a broadcast, so the dead letter may block neither.
func (it *items) LetterBefore(m *statev1.Message) uint64 {
	if len(it.lines) == 0 {
		return 0
	}
	if letter := it.LetterTo(m); letter != 0 {
		return letter
	}

	letter := it.lines.firstByKind()[m.GetKind()]
	if letter == 0 || IsBroadcast(m) {
		return letter
	}
	for sequence, row := range it.outbox {
		if earlier := row.GetMessage(); IsBroadcast(earlier) && earlier.GetKind() == m.GetKind() && sequence > letter {
			return letter
		}
	}
	return 0
}

// SentFollowsLetter reports whether a message or a broadcast in the outbox may wait for a dead letter. Held ones do not count.
func (it *items) SentFollowsLetter() bool {
	if len(it.lines) == 0 {
		return false
	}

	ofKind := it.lines.firstByKind()
	for _, m := range it.Outbox() {
		to := m.Row.GetMessage()
		letter := it.LetterTo(to)
		if IsBroadcast(to) {
			letter = ofKind[to.GetKind()]
		}
		if letter != 0 && letter < m.Sequence && !m.Row.GetIsHeld() {
			return true
		}
	}
	return false
}

// firstByKind returns the number of the oldest dead letter that blocks the messages to an actor of each kind.
func (ls lines) firstByKind() map[string]uint64 {
	oldest := make(map[string]uint64)
	for l, numbers := range ls {
		if known := oldest[l.kind]; known == 0 || numbers[0] < known {
			oldest[l.kind] = numbers[0]
		}
	}
	return oldest
}

// HasMessageOf reports whether a message of a sender waits in the inbox, or is retried as a dead letter. A further one then has to
// enter the inbox, too. key is that of the actor.
func (it *items) HasMessageOf(sender, key string) bool {
	if len(it.inbox)+len(it.lines) == 0 {
		return false
	}

	l := lineFrom(sender, key)
	if it.lines.first(l) != 0 {
		return true
	}
	for _, row := range it.FirstOfLines {
		if lineOfAccepted(row) == l {
			return true
		}
	}
	return false
}

// FirstOfLines calls yield for each accepted message that follows no other one and no dead letter, ordered by sequence.
func (it *items) FirstOfLines(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	seen := make(map[string]bool) // senders as they are stored, and as their lines name them
	for sequence, row := range it.Received {
		if seen[row.GetSender()] {
			continue
		}

		isFirst := true
		if len(seen)+len(it.lines) > 0 {
			l := lineOfAccepted(row)
			isFirst = !seen[l.sender] && !it.lines.blocks(l, sequence)
		}
		if isFirst && !yield(sequence, row) {
			return
		}
		seen[row.GetSender()] = true
		seen[lineOfAccepted(row).sender] = true
	}
}

// firstSent calls yield for each message to another actor that follows no other one and no dead letter. It leaves out a broadcast that
// may wait for a failed message, and the later messages to its kind.
func (it *items) firstSent(yield func(*statev1.StoredTask) bool) {
	seen := make(map[line]bool)
	failed := it.lines.firstByKind()
	isStuck := make(map[string]bool) // kinds
	for _, m := range it.Outbox() {
		l := lineTo(m.Row.GetMessage())
		followsFailure := failed[l.kind] != 0 && failed[l.kind] < m.Sequence
		if followsFailure && IsBroadcast(m.Row.GetMessage()) {
			isStuck[l.kind] = true
		}
		if m.Row.GetIsHeld() || isStuck[l.kind] || seen[l] || it.lines.blocks(l, m.Sequence) {
			continue
		}

		seen[l] = true
		if !followsFailure && HasFailed(m.Row.GetRetry()) {
			failed[l.kind] = m.Sequence
		}
		if !yield(m.Row) {
			return
		}
	}
}

// RetryTime returns the time of the next retry of a dead letter in memory. It is 0 for never, and while an older one blocks its line.
func (it *items) RetryTime(sequence uint64) int64 {
	row := it.dead[sequence]
	if BlocksSender(row) && it.lines.blocks(lineOfLetter(row), sequence) {
		return 0
	}
	return row.GetRetry().GetRetryNanos()
}

// planRetries schedules the retry of a dead letter that has changed, and that of the one which has waited for it. old is its row before.
func (it *items) planRetries(sequence uint64, old *statev1.StoredTask) {
	it.planRetry(sequence)
	if !BlocksSender(old) {
		return
	}
	if next := it.lines.first(lineOfLetter(old)); next > sequence {
		it.planRetry(next)
	}
}

func (it *items) planRetry(sequence uint64) {
	if at := it.RetryTime(sequence); at != 0 {
		isInbox := it.dead[sequence].GetInbox()
		it.retries(isInbox).set(tick{at, numberedName("", sequence)}, it.retryOf(isInbox), len(it.dead))
	}
}
