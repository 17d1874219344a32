package transactions

import (
	"context"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
)

// A table is a collection, or one group of it, together with its map. K is the type of the field that orders its rows.
type table[K any, R proto.Message] struct {
	*exercise
	title string
	all   cajun.Range[K, R]
	// The table has the keys of model from first to last.
	model       map[int64]int64
	first, last int64
	// field returns the values of the field in their order. The value i belongs to the size keys from i*size on. Steps use the
	// values from from up to to, without to.
	field          func(i int64) K
	size, from, to int64
	row            func(key, value int64) R
	putAll         func(ctx context.Context, rows ...R) error
	delete         func(ctx context.Context, key int64) error
	// stored is called for each key that was put, unless it is nil.
	stored func(key int64)
}

// A selection is a range of a table.
type selection[K any, R proto.Message] struct {
	cajun.Range[K, R]
	part
}

// A part says which keys of a map a range has. A limit of 0 is none.
type part struct {
	first, last int64
	descending  bool
	limit       int
}

func (p part) String() string {
	return fmt.Sprintf("%d to %d (descending %v, limit %d)", p.first, p.last, p.descending, p.limit)
}

func (t table[K, R]) anyField() int64 { return t.from + t.r.Int64N(t.to-t.from) }

func (t table[K, R]) anyKey() int64 { return t.anyField()*t.size + t.r.Int64N(min(t.size, t.Width/3)) }

// anyRange returns a random range. Each end is open with a chance of one in open.
func (t table[K, R]) anyRange(open int) selection[K, R] {
	s := selection[K, R]{t.all, part{first: t.first, last: t.last}}
	low := t.anyField()
	high := min(low+t.r.Int64N(1+(t.to-t.from)/pick[int64](t.r, 1, 2, 8)), t.to-1)
	switch {
	case t.r.IntN(open) == 0:
	case t.r.IntN(2) == 0:
		s.Range = s.From(t.field(low))
		s.first = low * t.size
	default:
		s.Range = s.After(t.field(low))
		s.first = (low + 1) * t.size
	}
	switch {
	case t.r.IntN(open) == 0:
	case t.r.IntN(2) == 0:
		s.Range = s.UpTo(t.field(high))
		s.last = (high+1)*t.size - 1
	default:
		s.Range = s.Before(t.field(high))
		s.last = high*t.size - 1
	}
	if t.r.IntN(2) == 0 {
		s.Range = s.Descending()
		s.descending = true
	}
	return s
}

// keys returns the keys that the map has in a part, in its order.
func (t table[K, R]) keys(p part) (keys []int64) {
	for key := range t.model {
		if p.first <= key && key <= p.last {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	if p.descending {
		slices.Reverse(keys)
	}
	if p.limit > 0 {
		keys = keys[:min(p.limit, len(keys))]
	}
	return keys
}

// expectRows compares the result of a read with the rows of some keys, unless the read has failed. It returns err.
func (t table[K, R]) expectRows(what any, got []R, keys []int64, err error) error {
	if err != nil {
		return err
	}
	var want []R
	for _, key := range keys {
		if value, exists := t.model[key]; exists {
			want = append(want, t.row(key, value))
		}
	}
	t.expect(areSame(got, want), "%s, %v: got %d rows, want %d: %v, want %v", t.title, what, len(got), len(want), got, want)
	for _, row := range got {
		proto.Reset(row) // It is a copy.
	}
	return nil
}

// oneOrNone returns the result of First or Get as a list.
func oneOrNone[R proto.Message](row R) []R {
	if !row.ProtoReflect().IsValid() {
		return nil
	}
	return []R{row}
}

// audit compares all rows.
func (t table[K, R]) audit() error {
	got, err := t.all.Collect(t.ctx)
	return t.expectRows("all rows", got, t.keys(part{first: t.first, last: t.last}), err)
}

// compare reads a random range in a random way.
func (t table[K, R]) compare() error {
	s := t.anyRange(3)
	s.limit = pick(t.r, 0, 0, 1+t.r.IntN(4), 1+t.r.IntN(int(t.Width)))
	s.Range = s.Limit(s.limit)
	switch t.r.IntN(6) {
	case 0:
		row, err := s.First(t.ctx)
		s.limit = 1
		return t.expectRows(s.part, oneOrNone(row), t.keys(s.part), err)
	case 1:
		n, err := s.Count(t.ctx)
		want := len(t.keys(s.part))
		t.expect(err != nil || n == want, "%s, %v: Count is %d, want %d", t.title, s.part, n, want)
		return err
	case 2:
		return t.comparePages(s)
	}
	got, err := s.Collect(t.ctx)
	return t.expectRows(s.part, got, t.keys(s.part), err)
}

// comparePages reads the first pages of a range.
func (t table[K, R]) comparePages(s selection[K, R]) error {
	size := min(s.limit, 1000)
	s.limit = 0
	if size == 0 {
		size = 100
	}
	keys := t.keys(s.part)
	token := ""
	for range 4 {
		got, next, err := s.Page(t.ctx, token)
		n := min(size, len(keys))
		if err := t.expectRows("a page of "+s.String(), got, keys[:n], err); err != nil {
			return err
		}
		keys = keys[n:]
		token = next
		t.expect((token == "") == (len(keys) == 0), "%s, %v: %d rows follow the token %q", t.title, s.part, len(keys), token)
		if token == "" {
			break
		}
	}
	return nil
}

// change makes a random change.
func (t table[K, R]) change() error {
	switch n := t.r.IntN(20); {
	case n < 9:
		return t.put(t.anyKey())
	case n < 12:
		return t.remove(t.anyKey())
	case n < 15 && t.r.Int64N(t.Width) < 200: // Wide collections shall stay large for a while.
		return t.removeAll(t.anyRange(4))
	}
	return t.loop()
}

// put stores rows with one call. After an error, the map lacks those that were stored.
func (t table[K, R]) put(keys ...int64) error {
	var rows []R
	value := t.value()
	for _, key := range keys {
		rows = append(rows, t.row(key, value))
	}
	if err := t.putAll(t.ctx, rows...); err != nil {
		return err
	}
	for i, key := range keys {
		proto.Reset(rows[i]) // The collection has a copy.
		t.model[key] = value
		if t.stored != nil {
			t.stored(key)
		}
	}
	return nil
}

func (t table[K, R]) remove(key int64) error {
	err := t.delete(t.ctx, key)
	if err == nil {
		delete(t.model, key)
	}
	return err
}

func (t table[K, R]) removeAll(s selection[K, R]) error {
	if err := s.DeleteAll(t.ctx); err != nil {
		return err
	}
	for _, key := range t.keys(s.part) {
		delete(t.model, key)
	}
	return nil
}

// loop changes rows ahead of itself and behind itself. Each row must be the next one that the map has at that moment.
func (t table[K, R]) loop() error {
	s := t.anyRange(3)
	changes := 0
	rest := s.part
	rest.limit = 1
	for row, err := range s.All(t.ctx) {
		next := t.keys(rest)
		if err := t.expectRows("a loop at "+rest.String(), []R{row}, next, err); err != nil || len(next) == 0 {
			return err
		}
		if rest.descending {
			rest.last = next[0] - 1
		} else {
			rest.first = next[0] + 1
		}
		if t.r.IntN(2) == 0 {
			continue
		}
		changes++
		if changes > 4 {
			return nil
		}
		if err := t.changeNear(next[0]); err != nil {
			return err
		}
	}
	return t.expectRows("the end of a loop at "+rest.String(), nil, t.keys(rest), nil)
}

// changeNear changes a row near a key, and sometimes deletes a range.
func (t table[K, R]) changeNear(key int64) error {
	key = min(max(key+t.r.Int64N(7)-3, t.first), t.to*t.size-1)
	switch n := t.r.IntN(20); {
	case n == 0 && t.r.Int64N(t.Width) < 200:
		return t.removeAll(t.anyRange(2))
	case n < 10:
		return t.remove(key)
	}
	return t.put(key)
}

// keyed is a table whose field is the whole key.
type keyed[K any, R proto.Message] struct {
	table[K, R]
	byKey cajun.Rows[K, R]
}

// compare reads random keys, or a range.
func (t keyed[K, R]) compare() error {
	switch t.r.IntN(5) {
	case 0:
		return t.get(t.anyKey())
	case 1:
		var keys []int64
		var fields []K
		for range t.r.IntN(20) {
			key := t.anyKey()
			keys, fields = append(keys, key), append(fields, t.field(key))
		}
		got, err := t.byKey.GetAll(t.ctx, fields...)
		return t.expectRows(keys, got, keys, err)
	}
	return t.table.compare()
}

func (t keyed[K, R]) get(key int64) error {
	row, err := t.byKey.Get(t.ctx, t.field(key))
	return t.expectRows(key, oneOrNone(row), []int64{key}, err)
}
