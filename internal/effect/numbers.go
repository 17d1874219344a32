package effect

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/runtime/commit/difference"
	"github.com/cajun-go/cajun/state"
)

// next stands for the first number that an attempt appends to a log.
const next = "next"

// numbers adds to a clock which integers derive from the numbers that the attempt has appended. Others may append while a person reads, so
// these are written relative to the first one. An integer may be equal to such a number by chance. So it derives from it only if it
// has moved with it in a probe, which is an attempt in which Append gives other numbers.
type numbers struct {
	*clock
	// logs has the collections with appended rows.
	logs []appendedLog
	// actor is the one whose values are written.
	actor string
	// found is filled by this attempt. probed is that of the probe, or nil.
	found, probed *integers
	// earlier has the integers of an attempt that has ended at least its timeUnit ago. It may be nil.
	earlier map[integer]bool
	// isForPeople is false for the text that is signed.
	isForPeople bool
	// own is the key of the appended row that is being written. It is the log's number in any case.
	own struct {
		field  protoreflect.FullName
		text   string
		number int64
	}
}

// appendedLog is a collection of an actor.
type appendedLog struct {
	*changedCollection
	actor string
}

// integers has the integers in the changes of an attempt.
type integers struct {
	// matches has those that may derive from an appended number, and others has the rest. Both are empty without appended rows.
	matches map[match]int64
	others  map[integer]bool
	// timeUnit is after how long each of all that looks like a time has another value, or 0 if none does.
	all      map[integer]bool
	timeUnit time.Duration
}

// integer is a value of a field in the changes of an actor.
type integer struct {
	actor string
	field protoreflect.FullName
	value int64
}

// match is an integer whose value is its distance from the appended number with this index. The end of a range has no field.
type match struct {
	integer
	logActor, log string
	index         int
}

func newNumbers(c *clock, actors []changedActor) *numbers {
	n := &numbers{clock: c, found: &integers{matches: make(map[match]int64), others: make(map[integer]bool), all: make(map[integer]bool)}}
	for _, a := range actors {
		for _, c := range a.collections {
			if len(c.appended) > 0 {
				n.logs = append(n.logs, appendedLog{c, a.path()})
			}
		}
	}
	return n
}

func (a *changedActor) path() string { return nameOf(a.kind) + "/" + a.key }

// of returns the numbers for the values of one actor.
func (n numbers) of(a *changedActor, isForPeople bool) *numbers {
	n.actor = a.path()
	n.isForPeople = isForPeople
	return &n
}

// Number implements difference.Clock.
func (n *numbers) Number(value int64, field protoreflect.FullName) string {
	if len(n.logs) == 0 || n.isLearning {
		return n.asTime(value, field)
	}
	if field == n.own.field && value == n.own.number {
		return n.own.text
	}
	text := ""
	isOther := true
	for _, log := range n.logs {
		if i, isAppended := slices.BinarySearch(log.appended, value); isAppended {
			isOther = false
			if n.follows(log, i, field, value) {
				text = cmp.Or(text, log.fromNext(value))
			}
		}
	}
	if isOther {
		n.found.others[integer{n.actor, field, value}] = true
	}
	asTime := n.asTime(value, field) // it also records the number, so it runs in any case
	return cmp.Or(text, asTime)
}

// maxUnixSeconds is above each present time in seconds, and below each one in smaller units.
const maxUnixSeconds = 1e11

// asTime returns a text such as "now+15m" for an integer that moves with the clock, and otherwise "". An amount may look like a time, but
// the earlier attempt had the same one.
func (n *numbers) asTime(value int64, field protoreflect.FullName) string {
	i := integer{n.actor, field, value}
	text := n.number(value)
	n.found.all[i] = true
	if text == "" || n.earlier[i] {
		return ""
	}
	n.found.timeUnit = max(n.found.timeUnit, time.Millisecond)
	if value < maxUnixSeconds {
		n.found.timeUnit = time.Second
	}
	if n.isForPeople {
		return fmt.Sprintf("%s (%d)", text, value)
	}
	return text
}

// follows notes a match, and reports whether the probe had it with another value. It had the same value if its node has not skipped
// numbers. A field of several rows may have the number in one and a constant in another, and then both are bound.
func (n *numbers) follows(log appendedLog, index int, field protoreflect.FullName, value int64) bool {
	m := match{integer{n.actor, field, value - log.appended[index]}, log.actor, log.Name, index}
	n.found.matches[m] = value
	if n.probed == nil {
		return false
	}
	probed, found := n.probed.matches[m]
	return found && probed != value && !n.probed.others[integer{n.actor, field, value}]
}

// nameOf returns a text such as "next+1" for an appended number, and otherwise "".
func (c *changedCollection) nameOf(number int64) string {
	if _, isAppended := slices.BinarySearch(c.appended, number); !isAppended {
		return ""
	}
	return c.fromNext(number)
}

func (c *changedCollection) fromNext(number int64) string {
	if number == c.appended[0] {
		return next
	}
	return fmt.Sprintf("%s%+d", next, number-c.appended[0])
}

// enter tells that a row of a collection is written. leave tells that none is.
func (n *numbers) enter(c *changedCollection, row protoreflect.Message) {
	n.leave()
	if len(c.appended) == 0 {
		return
	}
	number := row.Get(c.Key[0]).Int()
	if text := c.nameOf(number); text != "" {
		n.own.field = c.Key[0].FullName()
		n.own.text = text
		n.own.number = number
	}
}

func (n *numbers) leave() { n.own.field = "" }

// trimmed returns the last deleted number as a text such as "next-1000", if an attempt appends to a log and deletes its beginning. It returns
// "" for other ranges, and if the limit does not move with the appended numbers.
func (n *numbers) trimmed(c *changedCollection, span state.Span) string {
	if len(c.appended) == 0 || span.From != "" || span.To == state.EndOfKeys {
		return ""
	}
	values, _ := difference.End(c.Spec, span)
	last := values[0].(int64)
	log := appendedLog{c, n.actor}
	if ofFirst, ofLast := n.follows(log, 0, "", last), n.follows(log, len(c.appended)-1, "", last); ofFirst || ofLast {
		return c.fromNext(last)
	}
	return ""
}

// forgetReplaced removes the old value of each field that gets an appended number. It is usually the number of the latest other call.
func (n *numbers) forgetReplaced(changes []*effectv1.Change) {
	if len(n.logs) == 0 {
		return
	}
	isAppended := regexp.MustCompile(`^` + next + `(\+[0-9]+)?$`)
	for _, c := range changes {
		if isAppended.MatchString(c.GetAfter()) {
			c.Before = ""
		}
	}
}
