package collection

import (
	"cmp"
	"encoding/binary"
	"strings"

	"github.com/cajun-go/cajun/internal/sorted"
	"github.com/cajun-go/cajun/state"
)

// factOverhead estimates the memory of a fact besides its key and its value.
const factOverhead = 160

// fact tells all about a span of a collection: it has no row, or one at its first key. So facts also know which rows do not exist,
// and each can be forgotten by itself.
type fact struct {
	id uint64
	state.Span
	value  []byte
	hasRow bool
	bytes  int32
	// used is facts.now at the latest use.
	used         int64
	newer, older *fact
}

// entry is a fact in a set. It repeats the collection and the first eight bytes of the key, so that a search seldom reads a fact. In a
// large cache, each such read waits for the memory.
type entry struct {
	id, lead uint64
	*fact
}

func entryOf(f *fact) entry {
	var first [8]byte
	copy(first[:], f.From)
	return entry{f.id, binary.BigEndian.Uint64(first[:]), f}
}

func compareEntries(a, b entry) int {
	switch {
	case a.id != b.id:
		return cmp.Compare(a.id, b.id)
	case a.lead != b.lead:
		return cmp.Compare(a.lead, b.lead)
	}
	return strings.Compare(a.From, b.From)
}

// facts is what somebody knows about the collections of an actor. The facts do not overlap.
type facts struct {
	set   sorted.Set[entry]
	bytes int
	// now is the time for fact.used, in any unit.
	now int64
	// ring is before the newest fact, and after the oldest one. It also is the argument of searches, which saves an allocation.
	ring fact
}

func newFacts() *facts {
	fs := &facts{set: sorted.New(compareEntries)}
	fs.ring.newer = &fs.ring
	fs.ring.older = &fs.ring
	return fs
}

// at returns the argument for a search. It is valid until the next call.
func (fs *facts) at(id uint64, key string) entry {
	fs.ring.id = id
	fs.ring.From = key
	return entryOf(&fs.ring)
}

// about returns the fact whose span has a key, or nil.
func (fs *facts) about(id uint64, key string) *fact {
	if e, ok := fs.set.Floor(fs.at(id, key)); ok && e.id == id && key < e.To {
		return e.fact
	}
	return nil
}

// use makes a fact the newest one.
func (fs *facts) use(f *fact) {
	if f.newer != nil {
		f.newer.older = f.older
		f.older.newer = f.newer
	}
	f.newer = &fs.ring
	f.older = fs.ring.older
	f.used = fs.now
	f.newer.older = f
	f.older.newer = f
}

// oldest returns the fact that was not used for the longest time, or nil.
func (fs *facts) oldest() *fact {
	if fs.set.IsEmpty() {
		return nil
	}
	return fs.ring.newer
}

func (fs *facts) add(f *fact) {
	fs.set.Put(entryOf(f))
	fs.changed(f)
}

// changed counts the bytes of a fact again, and makes it the newest one.
func (fs *facts) changed(f *fact) {
	bytes := len(f.From) + len(f.To) + cap(f.value) + factOverhead
	fs.bytes, f.bytes = fs.bytes+bytes-int(f.bytes), int32(bytes)
	fs.use(f)
}

func (fs *facts) forget(f *fact) {
	fs.set.Delete(entryOf(f))
	f.newer.older = f.older
	f.older.newer = f.newer
	fs.bytes -= int(f.bytes)
}

// each calls yield for the facts that overlap the span of a query, in its order. yield must not add or forget one.
func (fs *facts) each(id uint64, q Query, yield func(*fact) bool) {
	if q.Descending {
		for f := range fs.set.Below(fs.at(id, q.To)) {
			if f.id != id || f.To <= q.From || !yield(f.fact) {
				return
			}
		}
		return
	}
	for f := range fs.set.Below(fs.at(id, q.From)) {
		if f.id == id && f.To > q.From && !yield(f.fact) {
			return
		}
		break
	}
	for f := range fs.set.From(fs.at(id, q.From)) {
		if f.id != id || f.From >= q.To || !yield(f.fact) {
			return
		}
	}
}

// learn notes that a span has exactly these rows, which are in ascending or descending order.
func (fs *facts) learn(id uint64, span state.Span, rows []state.Row) {
	var left *fact
	var replaced []*fact
	end := span.To // no other rows follow until here
	for f := range fs.set.From(fs.at(id, span.To)) {
		if f.id == id && f.From == span.To && !f.hasRow {
			replaced = append(replaced, f.fact)
			end = f.To
		}
		break
	}
	for f := range fs.set.Below(fs.at(id, span.To)) {
		if f.id != id || f.To < span.From {
			break
		}
		end = max(end, f.To)
		if f.From < span.From {
			left = f.fact
			break
		}
		replaced = append(replaced, f.fact)
	}
	for _, f := range replaced {
		fs.forget(f)
	}
	for i := range rows {
		r := rows[len(rows)-1-i]
		if rows[0].Name > rows[len(rows)-1].Name {
			r = rows[i]
		}
		fs.add(&fact{id: id, Span: state.Span{From: r.Name, To: end}, hasRow: true, value: r.Value})
		end = r.Name
	}
	if left != nil {
		left.To = end
	} else if span.From < end {
		fs.add(&fact{id: id, Span: state.Span{From: span.From, To: end}})
	}
}

// apply notes the result of an op.
func (fs *facts) apply(o *op) {
	if o.kind != put {
		fs.learn(o.id, o.span, nil)
		return
	}
	switch f, key := fs.about(o.id, o.span.From), o.span.From; { // the first two cases only save searches
	case f != nil && f.From == key:
		f.value = o.value
		f.hasRow = true
		fs.changed(f)
	case f != nil:
		fs.add(&fact{id: o.id, Span: state.Span{From: key, To: f.To}, hasRow: true, value: o.value})
		f.To = key
	default:
		fs.learn(o.id, o.span, []state.Row{{Name: key, Value: o.value}})
	}
}

// doubt forgets all about a span.
func (fs *facts) doubt(id uint64, span state.Span) {
	var all []*fact
	fs.each(id, Query{Span: span}, func(f *fact) bool { all = append(all, f); return true })
	for _, f := range all {
		fs.forget(f)
	}
}

// get returns the row with a key. isKnown is false if the facts do not tell whether there is one.
func (fs *facts) get(id uint64, key string) (value []byte, exists, isKnown bool) {
	f := fs.about(id, key)
	if f == nil {
		return nil, false, false
	}
	fs.use(f)
	return f.value, f.hasRow && f.From == key, true
}

// page returns as much of the beginning of a query as the facts tell, up to the rows that it wants. The page may cover nothing.
func (fs *facts) page(id uint64, q Query) (p page) {
	left := q.Span
	fs.each(id, q, func(f *fact) bool {
		if (q.Descending && f.To < left.To) || (!q.Descending && f.From > left.From) {
			return false // nothing is known about the keys before it
		}
		fs.use(f)
		if f.hasRow && q.Contains(f.From) {
			if p.rows == nil {
				p.rows = make([]state.Row, 0, min(q.want, 64))
			}
			p.rows = append(p.rows, state.Row{Name: f.From, Value: f.value})
		}
		left = q.behind(f.Span)
		return len(p.rows) < q.want
	})
	p.covered = (state.Span{From: q.From, To: min(left.From, q.To)})
	if q.Descending {
		p.covered = state.Span{From: max(left.To, q.From), To: q.To}
	}
	return p
}

// over lays the facts over a page of a query, so that they replace what it says about their spans. The result ends early if
// it has the rows that the query wants. isChanged is false if no fact concerns it. fs may be nil.
func (fs *facts) over(id uint64, q Query, base page) (p page, isChanged bool) {
	if fs == nil || base.covered.IsEmpty() {
		return base, false
	}
	q = q.within(base.covered)
	p.covered = base.covered
	rest := base.rows
	want := max(q.want, len(base.rows))
	fs.each(id, q, func(f *fact) bool {
		for ; len(rest) > 0 && !q.behind(f.Span).Contains(rest[0].Name); rest = rest[1:] {
			if !f.Contains(rest[0].Name) {
				p.rows = append(p.rows, rest[0])
			}
		}
		isChanged = true
		if !f.hasRow || !q.Contains(f.From) {
			return true
		}
		p.rows = append(p.rows, state.Row{Name: f.From, Value: f.value})
		if len(p.rows) >= want {
			p.covered = q.through(f.From)
			rest = nil
		}
		return len(p.rows) < want
	})
	if !isChanged {
		return base, false
	}
	p.rows = append(p.rows, rest...)
	return p, true
}
