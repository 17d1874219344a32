package outbox

import (
	"slices"
	"strconv"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file divides the receivers of a broadcast into pages. If it has both rows and keys, the rows come first.

// pageKeys and pageBytes bound the keys of a page. A large page has several actors of each shard, whose commits then share the check of the
// fence. The first page is small, so that the delivery begins soon.
const firstPageKeys, pageKeys, pageBytes = 1024, 8192, 256 << 10

// page is the first receivers of an audience.
type page struct {
	// of is the broadcast at the beginning of the page.
	of   *statev1.Message
	keys []string
	// rows has the row of each key, unless the audience is a list. spans is the number of spans that have no rows behind the page.
	rows  []state.Row
	spans int
	// open has the positions of the keys that need another attempt.
	open []int
	// refused has the reasons of those that will never get the message, by position.
	refused map[int]string
}

// readPage returns the first receivers of a broadcast. It may have none, although more follow.
func (o *Outbox) readPage(sender string, m *statev1.Message) (*page, error) {
	to := m.GetAudience()
	limit := pageKeys
	if to.GetPassed() == 0 {
		limit = firstPageKeys
	}
	p := &page{of: m, keys: to.GetKeys()[:min(len(to.GetKeys()), limit)]}
	if spans := collection.DecodeSpans(to.GetSpans()); len(spans) > 0 {
		spans = spans[:min(len(spans), state.MaxSpans)]
		stored, err := o.Shard.ReadRows(sender, state.RowQuery{Collection: to.GetCollection(), Spans: spans, Limit: limit, KeysOnly: true})
		if err != nil {
			return nil, err
		}
		p.rows, p.keys = stored.Rows, make([]string, len(stored.Rows))
		if !stored.More {
			p.spans = len(spans)
		}
		for i, row := range p.rows {
			p.keys[i] = journal.ReceiverIn(row.Name, to)
		}
	}
	p.open = make([]int, 0, len(p.keys))
	for i, bytes := 0, 0; i < len(p.keys); i++ {
		bytes += len(p.keys[i])
		if bytes > pageBytes {
			p.keys = p.keys[:i]
			p.spans = 0
			break
		}
		p.open = append(p.open, i)
	}
	return p, nil
}

// behind returns the broadcast without the first n receivers of the page.
func (p *page) behind(n int) *statev1.Message {
	m := proto.CloneOf(p.of)
	to := m.GetAudience()
	to.Passed += uint64(n)
	switch spans := collection.DecodeSpans(to.GetSpans()); {
	case len(spans) == 0:
		to.Keys = to.Keys[n:]
	case n == len(p.keys) && p.spans > 0:
		to.Spans = collection.EncodeSpans(spans[p.spans:])
	case n > 0:
		next := state.KeySpan(p.rows[n-1].Name).To
		for len(spans) > 0 && spans[0].To <= next {
			spans = spans[1:]
		}
		if len(spans) > 0 {
			spans[0].From = max(spans[0].From, next)
		}
		to.Spans = collection.EncodeSpans(spans)
	}
	return m
}

// ReadsRow reports whether a broadcast would find a row of this generation of a collection.
func ReadsRow(m *statev1.Message, generation uint64, row string) bool {
	return m.GetAudience().GetCollection() == generation && spanWith(m.GetAudience(), row) >= 0
}

// spanWith returns where the span with a row begins among the bounds of an audience, or -1.
func spanWith(to *statev1.Audience, row string) int {
	for i, bounds := 0, to.GetSpans(); i+1 < len(bounds); i += 2 {
		if string(bounds[i]) <= row && row < string(bounds[i+1]) {
			return i
		}
	}
	return -1
}

// DespiteChange returns a broadcast that has the same receivers after a row that it reads is added, or else deleted.
func DespiteChange(m *statev1.Message, row string, isAdded bool) *statev1.Message {
	m = proto.CloneOf(m)
	to := m.GetAudience()
	if isAdded {
		i := spanWith(to, row)
		parts := []state.Span{{From: string(to.Spans[i]), To: row}, {From: state.KeySpan(row).To, To: string(to.Spans[i+1])}}
		to.Spans = slices.Replace(to.Spans, i, i+2, collection.EncodeSpans(slices.DeleteFunc(parts, state.Span.IsEmpty))...)
	} else if at, isListed := slices.BinarySearch(to.Keys, journal.ReceiverIn(row, to)); !isListed {
		to.Keys = slices.Insert(to.Keys, at, journal.ReceiverIn(row, to))
	}
	return m
}

// isEmpty reports whether a broadcast has passed all its receivers.
func isEmpty(to *statev1.Audience) bool { return len(to.GetKeys())+len(to.GetSpans()) == 0 }

// DescribeAudience returns the receivers of a broadcast for people, without their keys. It is empty for other messages.
func DescribeAudience(to *statev1.Audience) string {
	switch {
	case to == nil:
		return ""
	case to.GetName() != "":
		return "the keys in " + to.GetName()
	}
	return "a list of " + strconv.FormatUint(to.GetPassed()+uint64(len(to.GetKeys())), 10) + " keys"
}
