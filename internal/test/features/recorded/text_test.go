package recorded

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/timestamppb"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/state"
)

const (
	// longList is the number of the elements of a list that are shown, and longText that of the bytes of a text.
	longList, longText = 6, 1000
	// historyNumber is the number of the collection with the history. Backlogs have higher ones.
	historyNumber = 1 << 29
	// Sequences begin at a random number above firstSequence. Those within nearSequence of each other have the same begin.
	firstSequence, nearSequence = 1 << 32, 5000
)

// text describes commits without their random values.
type text struct {
	strings.Builder
	zero time.Time
	// precision is the unit to which times are rounded.
	precision time.Duration
	// sessions has pairs of the ID and the name of each node. seen has the random values by their sort, and sequences their begins.
	sessions  []string
	seen      map[string][]string
	sequences []uint64
	// actor has the present commit. process is the number of the latest process in the text.
	actor   state.Actor
	process uint64
}

// stateOf returns an empty state of an actor, or nil if it does not belong to the tests.
func stateOf(a state.Actor) proto.Message {
	switch a.Shard.Kind {
	case seamsv1cajun.CellKind, seamsv1cajun.DeskKind:
		return new(seamsv1.State)
	case promisesv1cajun.CellKind:
		return new(promisesv1.CellState)
	}
	return nil
}

func nameOf(a state.Actor) string {
	if a.Shard.Kind == seamsv1cajun.DeskKind {
		return "desk:" + a.Key
	}
	return a.Key
}

func (x *text) event(e event) {
	x.actor = e.Actor
	verb := "commit"
	switch {
	case e.isRead:
		fmt.Fprintf(x, "%s: read of rows at %s FAILS\n", nameOf(e.Actor), x.time(e.at))
		return
	case e.isResult:
		verb = fmt.Sprintf("result, with %d rows in all collections, of the commits that end", e.collectionRows)
	case e.Check:
		verb = "check"
	case e.Remove:
		verb = "remove"
	}
	if e.Version == 0 && !e.isResult {
		verb += " of a new actor"
	}
	fmt.Fprintf(x, "%s: %s at %s", nameOf(e.Actor), verb, x.time(e.at))
	if len(e.others) > 0 {
		fmt.Fprint(x, " with ", strings.Join(e.others, ", "))
	}
	if e.err != nil {
		x.WriteString(" FAILS")
	}
	x.WriteString("\n")
	x.changes(e.Commit)
}

func (x *text) changes(c state.Commit) {
	if len(c.Record) > 0 {
		x.list("record", []string{x.decode(c.Record, new(statev1.ActorRecord))})
	}
	if a := c.Agenda; a != nil {
		x.list("agenda", []string{fmt.Sprintf("due:%s dead:%d", x.due(a.Due), a.Dead)})
	}
	byName := func(a, b state.Row) int { return strings.Compare(a.Name, b.Name) }
	x.list("delete prefix", sorted(slices.Sorted(slices.Values(c.DeletePrefixes)), x.rowName))
	x.list("delete", sorted(slices.Sorted(slices.Values(c.Delete)), x.rowName))
	x.list("put", sorted(slices.SortedFunc(slices.Values(c.Put), byName), x.row))
	entry := func(e state.IndexEntry) string { return fmt.Sprintf("%s=%x", e.Index, e.Value) }
	x.list("delete index", sorted(c.DeleteIndex, entry))
	x.list("put index", sorted(c.PutIndex, entry))
	x.list("statement", each(c.Statements, func(s state.Statement) string {
		return fmt.Sprintf("%q %q no_wait:%v %s", s.SQL, s.Args, s.NoWait, x.random("transaction", s.Transaction))
	}))
	for _, of := range c.Collections {
		x.collection(of)
	}
}

func (x *text) collection(c state.CollectionChange) {
	name := collectionName(c.Collection)
	span := func(s state.Span) string { return keyOf(s.From) + " to " + keyOf(s.To) }
	x.list(name+" purge", each(c.Purge, span))
	x.list(name+" delete", each(c.Delete, keyOf))
	x.list(name+" put", each(c.Put, func(r state.Row) string {
		var row proto.Message = new(seamsv1.Item)
		if number := c.Collection >> 32; number == historyNumber {
			row = new(historyv1.Entry)
		} else if number > historyNumber {
			row = new(statev1.StoredTask)
		}
		return keyOf(r.Name) + " " + x.decode(r.Value, row)
	}))
	if c.SetsGaps {
		x.list(name+" gaps", []string{fmt.Sprint(each(c.Gaps, span))})
	}
	if c.Remove {
		x.list(name, []string{"remove"})
	}
}

func collectionName(id uint64) string {
	if id>>32 == historyNumber {
		return fmt.Sprint("history.", uint32(id))
	} else if id>>32 > historyNumber {
		return fmt.Sprintf("backlog%x.%d", id>>32, uint32(id))
	}
	return fmt.Sprintf("rows%d.%d", id>>32, uint32(id))
}

func keyOf(key string) string { return strconv.Quote(strings.ReplaceAll(key, state.EndOfKeys, "END")) }

func (x *text) list(label string, lines []string) {
	for _, line := range shortened(lines) {
		fmt.Fprintf(x, "  %s %s\n", label, line)
	}
}

func shortened(all []string) []string {
	if len(all) <= longList {
		return all
	}
	hash := sha256.Sum256([]byte(strings.Join(all, "\n")))
	return append(all[:2:2], fmt.Sprintf("and %d more, hash %x", len(all)-2, hash[:4]))
}

func each[T any](all []T, f func(T) string) (texts []string) {
	for _, v := range all {
		texts = append(texts, f(v))
	}
	return texts
}

func sorted[T any](all []T, f func(T) string) []string {
	return slices.Sorted(slices.Values(each(all, f)))
}

func (x *text) rowName(name string) string {
	if len(name) < 10 || !strings.Contains("oidpshwrb", name[:1]) {
		return x.words(name)
	}
	number := binary.BigEndian.Uint64([]byte(name[2:]))
	switch name[0] {
	case 'r':
		return name[:2] + collectionName(number)
	case 'p':
		x.process = number
	}
	return strings.TrimSuffix(name[:2]+x.sequence(number)+"/"+x.words(name[10:]), "/")
}

func (x *text) row(r state.Row) string {
	var value proto.Message = new(statev1.StoredTask)
	switch r.Name[:2] {
	case "c/":
		value = new(statev1.CallerRow)
	case "k/":
		value = new(statev1.KeyRow)
	case "r/":
		value = new(statev1.CollectionHeader)
	case "v/":
		value = stateOf(x.actor)
	}
	return x.rowName(r.Name) + " " + x.decode(r.Value, value)
}

func (x *text) decode(encoded []byte, m proto.Message) string {
	if err := proto.Unmarshal(encoded, m); err != nil {
		return fmt.Sprintf("%q", encoded)
	}
	return x.message(m.ProtoReflect())
}

func (x *text) message(m protoreflect.Message) string {
	if t, ok := m.Interface().(*timestamppb.Timestamp); ok {
		return x.time(t.AsTime())
	}
	var parts []string
	for i, fields := 0, m.Descriptor().Fields(); i < fields.Len(); i++ {
		f := fields.Get(i)
		if !m.Has(f) || f.Name() == "commit_id" {
			continue
		}
		var values []string
		switch v := m.Get(f); {
		case f.IsMap():
			for key, value := range v.Map().Range {
				var described string
				if f.MapValue().Kind() == protoreflect.MessageKind {
					described = x.message(value.Message())
				} else {
					described = x.words(value.String())
				}
				values = append(values, key.String()+"="+described)
			}
			slices.Sort(values)
		case f.IsList():
			for i := range v.List().Len() {
				values = append(values, x.value(f, v.List().Get(i)))
			}
			if f.Name() == "callers" { // their order depends on their IDs
				slices.Sort(values)
			}
		default:
			parts = append(parts, string(f.Name())+":"+x.value(f, v))
			continue
		}
		parts = append(parts, fmt.Sprint(f.Name(), ":", shortened(values)))
	}
	if unknown := m.GetUnknown(); len(unknown) > 0 {
		parts = append(parts, fmt.Sprintf("unknown:%q", unknown))
	}
	return "{" + strings.Join(parts, " ") + "}"
}

func (x *text) value(f protoreflect.FieldDescriptor, v protoreflect.Value) string {
	name := string(f.Name())
	switch name {
	case "index":
		entry := v.Message().Interface().(*statev1.IndexEntry)
		return fmt.Sprintf("%s=%x", entry.GetIndex(), entry.GetValue())
	case "state":
		if f.Kind() == protoreflect.BytesKind {
			return x.decode(v.Bytes(), stateOf(x.actor))
		}
	case "row":
		return x.decode(v.Bytes(), new(statev1.CallerRow))
	case "birth":
		if v.Uint() > 2 {
			return fmt.Sprint(x.random("birth", v.Uint()|1), "/", v.Uint()&1)
		}
	case "transaction", "running_epoch":
		return x.random(name, v.Interface())
	case "request_hash", "request_digest": // some requests contain random values
		return "set"
	case "collection":
		return collectionName(v.Uint())
	case "due_millis", "since":
		return x.due(v.Int())
	case "used", "expires", "first_expiry":
		return x.nanos(v.Int() * 1e9)
	}
	switch f.Kind() {
	case protoreflect.MessageKind:
		return x.message(v.Message())
	case protoreflect.StringKind:
		if len(v.String()) > longText {
			return fmt.Sprintf("%.10q of %d bytes", v.String(), len(v.String()))
		}
		return `"` + x.words(v.String()) + `"`
	case protoreflect.BytesKind:
		return keyOf(string(v.Bytes()))
	case protoreflect.Uint64Kind:
		return x.sequence(v.Uint())
	case protoreflect.Int64Kind:
		if n := v.Int(); strings.HasSuffix(name, "_nanos") {
			return x.nanos(n)
		}
	}
	return v.String()
}

// nanos describes a time or a duration.
func (x *text) nanos(n int64) string {
	if t := time.Unix(0, n); t.Year() > 2200 {
		return "never"
	} else if t.Year() > 1990 {
		return x.time(t)
	}
	return x.duration(time.Duration(n))
}

// due describes a time in milliseconds, whose two low bits are flags.
func (x *text) due(millis int64) string {
	if millis < 8 {
		return fmt.Sprint(millis)
	}
	return strings.TrimSuffix(fmt.Sprint(x.nanos(millis&^3*1e6), "|", millis&3), "|0")
}

func (x *text) time(t time.Time) string { return "+" + x.duration(t.Sub(x.zero)) }

func (x *text) duration(d time.Duration) string { return d.Round(x.precision).String() }

// random returns the name of a random value.
func (x *text) random(sort string, value any) string {
	v := fmt.Sprint(value)
	if !slices.Contains(x.seen[sort], v) {
		x.seen[sort] = append(x.seen[sort], v)
	}
	return fmt.Sprint(sort, slices.Index(x.seen[sort], v)+1)
}

// sequence describes a number that may count from a random begin. A letter stands for the first one that has appeared.
func (x *text) sequence(n uint64) string {
	if n < firstSequence {
		return fmt.Sprint(n)
	}
	i := slices.IndexFunc(x.sequences, func(first uint64) bool { return max(n, first)-min(n, first) < nearSequence })
	if i < 0 {
		i, x.sequences = len(x.sequences), append(x.sequences, n)
	}
	return fmt.Sprintf("%c%+04d", 'A'+i, int64(n-x.sequences[i]))
}

// words replaces the sessions, sequences and times in a text.
func (x *text) words(s string) string {
	s = strconv.Quote(strings.NewReplacer(x.sessions...).Replace(s))
	s = timerSequence.ReplaceAllStringFunc(s, func(part string) string {
		n, _ := strconv.ParseUint(strings.Trim(part, "/@"), 16, 64)
		return "/" + x.sequence(n) + "@"
	})
	return longNumber.ReplaceAllStringFunc(s[1:len(s)-1], func(digits string) string {
		n, _ := strconv.ParseUint(digits, 10, 64)
		if time.Unix(0, int64(n)).Year() == x.zero.Year() {
			return x.nanos(int64(n))
		}
		return x.sequence(n)
	})
}

var longNumber, timerSequence = regexp.MustCompile(`\d{10,}`), regexp.MustCompile(`/[0-9a-f]{9,}@`)
