package effect

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/reflect/protoreflect"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/internal/difference"
	"github.com/cajun-go/cajun/state"
)

// next stands for the first number that a run appends to a log.
const next = "next"

// numbers adds to a clock which integers derive from the numbers that the run has appended. Others may append while a person reads, so
// these are written relative to the first one. An integer is only a value, and may be equal by chance. So it also needs a field
// whose name fits, and no such field may have had it before the run.
type numbers struct {
	*clock
	logs []appendedLog
	// named has the integers before the run in fields whose names fit. any has those of all fields.
	named, any map[int64]bool
	// own is the key of the appended row that is being written. It is the log's number in any case.
	own struct {
		field, text string
		number      int64
	}
}

// appendedLog is a collection with appended rows.
type appendedLog struct {
	*changedCollection
	// words are the ends of the names of the fields that may have one of its numbers.
	words []string
}

func newNumbers(c *clock, actors []changedActor) *numbers {
	n := &numbers{clock: c, named: make(map[int64]bool), any: make(map[int64]bool)}
	for _, a := range actors {
		for _, c := range a.collections {
			if len(c.appended) > 0 {
				n.logs = append(n.logs, appendedLog{c, []string{"number", lastWord(string(c.Key[0].Name())), lastWord(string(c.Row.Name())), lastWord(c.Name)}})
			}
		}
	}
	return n
}

// lastWord returns "entry" for last_entry, LedgerEntry and entries.
func lastWord(name string) string {
	word := strings.TrimPrefix(name[max(0, strings.LastIndexFunc(name, func(r rune) bool { return r == '_' || unicode.IsUpper(r) })):], "_")
	if stem, ok := strings.CutSuffix(strings.ToLower(word), "ies"); ok {
		return stem + "y"
	}
	return strings.TrimSuffix(strings.ToLower(word), "s")
}

// of returns the numbers for the values of one actor. Its own logs are the first ones, in case that several have appended the same number.
func (n *numbers) of(a *changedActor) *numbers {
	var own, others []appendedLog
	for _, log := range n.logs {
		if slices.Contains(a.collections, log.changedCollection) {
			own = append(own, log)
		} else {
			others = append(others, log)
		}
	}
	return &numbers{clock: n.clock, logs: append(own, others...), named: n.named, any: n.any}
}

// Number implements difference.Clock.
func (n *numbers) Number(value int64, field string) string {
	if len(n.logs) == 0 {
		return n.clock.Number(value, field)
	}
	if field == n.own.field && value == n.own.number {
		return n.own.text
	}
	text, word := "", lastWord(field)
	for _, log := range n.logs {
		switch fits := slices.Contains(log.words, word); {
		case n.isLearning:
			n.any[value], n.named[value] = true, n.named[value] || fits
		case fits && !n.named[value]:
			text = cmp.Or(text, log.nameOf(value))
		}
	}
	return cmp.Or(text, n.clock.Number(value, field))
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
	if n.leave(); len(c.appended) == 0 {
		return
	}
	number := row.Get(c.Key[0]).Int()
	if text := c.nameOf(number); text != "" {
		n.own.field, n.own.text, n.own.number = string(c.Key[0].Name()), text, number
	}
}

func (n *numbers) leave() { n.own.field = "" }

// trimmed returns the last deleted number as a text such as "next-1000", if a run appends to a log and deletes its beginning. It returns
// "" for other ranges, and if the run has begun with that limit.
func (n *numbers) trimmed(c *changedCollection, span state.Span) string {
	if len(c.appended) == 0 || span.From != "" || span.To == state.EndOfKeys {
		return ""
	}
	values, _ := difference.End(c.Spec, span)
	if last := values[0].(int64); last > 0 && last <= c.appended[len(c.appended)-1] && !n.any[last] && !n.any[last+1] {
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
