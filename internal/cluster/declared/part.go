package declared

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// Part is a part of what a kind stores. Parts have earlier schemas, or can be counted, or both. Their texts are stored.
type Part string

const (
	// Whole is everything of the kind.
	Whole Part = "kind"
	// State is the state of the actors.
	State Part = "state"
	// Rows is the message that declares the collections. As a question, it stands for each collection.
	Rows Part = "rows"
	// Service has the names and options.
	Service Part = "service"
	// Any asks whether the store has anything of an actor, even only its tombstone. The count is 1 actor then.
	Any Part = "any"
	// Sent are the messages that the actors have for other kinds.
	Sent Part = "sent"
)

const requests, processes, replies, rows = "request", "process", "reply", "rows"

// Requests returns the part with the messages, timers, elements of queues, processes and dead letters of a method.
func Requests(method string) Part { return Part(method + "/" + requests) }

// Processes returns the part with the processes of a method.
func Processes(method string) Part { return Part(method + "/" + processes) }

// Replies returns the part with the replies of a method that idempotency keys keep.
func Replies(method string) Part { return Part(method + "/" + replies) }

// Collection returns the part with the rows of a collection, or of the history.
func Collection(number uint32) Part { return Part(fmt.Sprint(number, "/", rows)) }

// Method returns the name of the method to which the part belongs, or "".
func (p Part) Method() string {
	name, sort, _ := strings.Cut(string(p), "/")
	if sort == requests || sort == processes || sort == replies || strings.HasPrefix(sort, versionsPrefix) {
		return name
	}
	return ""
}

// IsReplies reports whether the part is a result of Replies.
func (p Part) IsReplies() bool { return p == Replies(p.Method()) }

// Collection returns the number of the collection that the part is, or 0.
func (p Part) Collection() uint32 {
	name, sort, _ := strings.Cut(string(p), "/")
	if number, err := strconv.ParseUint(name, 10, 32); err == nil && sort == rows {
		return uint32(number)
	}
	return 0
}

// Name returns the name of the part's schemas in package stateschema.
func (p Part) Name(kind string) string {
	if p == State {
		return kind
	}
	return kind + "/" + string(p)
}

// Split is the reverse of Part.Name.
func Split(name string) (kind string, p Part) {
	if kind, rest, ok := strings.Cut(name, "/"); ok {
		return kind, Part(rest)
	}
	return name, State
}

// Served returns the sorted parts that programs with these services store, and that wait for ever without such a program.
func Served(services ...*statev1.ServiceSchema) (all []Part) {
	for _, s := range services {
		if s.GetHasState() {
			all = append(all, State)
		}
		for _, c := range s.GetCollections() {
			all = append(all, Collection(c.GetNumber()))
		}
		for _, m := range s.GetMethods() {
			for _, name := range NamesOf(m) {
				if m.GetOneWay() {
					all = append(all, Requests(name))
				}
				if m.GetProcess() {
					all = append(all, Processes(name))
				}
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Serves reports whether Served has a part. For a result of Versions.Part, it reports whether the service supports one of the versions.
func Serves(s *statev1.ServiceSchema, p Part) bool {
	if versions, ok := p.Versions(); ok {
		m := MethodIn(s, p.Method())
		return m.GetProcess() && VersionsOf(m).overlaps(versions)
	}
	if name := p.Method(); name != "" {
		m := MethodIn(s, name)
		return (p == Requests(name) && m.GetOneWay()) || (p == Processes(name) && m.GetProcess())
	}
	return (p == State && s.GetHasState()) || CollectionIn(s, p.Collection()) != nil
}

// Missing returns the parts that earlier programs have served, and for which isServed is false. It leaves out the processes of a method
// whose requests are missing, because these contain them.
func (h Lineage) Missing(isServed func(Part) bool) []Part {
	return slices.DeleteFunc(Served(h.Services()...), func(p Part) bool {
		return isServed(p) || (p == Processes(p.Method()) && !isServed(Requests(p.Method())))
	})
}

// Label returns the name for people of a part that is neither a method nor the whole kind, or else "".
func (h Lineage) Label(p Part) string {
	switch number := p.Collection(); {
	case p == State:
		return "state"
	case p == Sent:
		return "messages for other kinds"
	case number == rowspec.HistoryNumber:
		return "history"
	case number != 0:
		for _, s := range slices.Backward(h.Services()) {
			if c := CollectionIn(s, number); c != nil {
				return fmt.Sprintf("collection %s = %d", c.GetName(), number)
			}
		}
		return fmt.Sprint("collection ", number)
	}
	return ""
}

// CollectionIn returns the collection with a number, or nil.
func CollectionIn(s *statev1.ServiceSchema, number uint32) *statev1.SchemaCollection {
	for _, c := range s.GetCollections() {
		if c.GetNumber() == number {
			return c
		}
	}
	return nil
}
