package transactions

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	historiesv1 "github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1"
	"github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1/historiesv1cajun"
)

// This file has the steps that use collections. A handler makes each change twice: to a collection, and to a Go map in its state. Both
// belong to the same transaction, so each read of the collection must agree with the map.

const (
	// A key of the map of pairs is its group times groupSize, plus its position in the group.
	groupSize, groups = 1000, 8
	// zeroMember is the position of the member 0, so that some members are negative.
	zeroMember = 3
)

// groupName returns names in their order. They have the bytes that keys escape, and are prefixes of each other.
func groupName(i int64) string {
	return [groups]string{"", "\x00", "\x01", "a", "a\x00", "aaaaaaaaa", "aaaaaaaab", "ÿ"}[i]
}

// name returns the words of four letters in their order, which are 21, 85, 341 or 1,365 by their maximum length. One letter has eight
// bytes, because PostgreSQL has a column for the first eight bytes of a key.
func (s *rowSettings) name(i int64) (word []byte) {
	for size := s.Width; i > 0; i = (i - 1) % size {
		size = (size - 1) / 4
		word = append(word, []string{"\x00", "\x01", "aaaaaaaa", "\xff"}[(i-1)/size]...)
	}
	return word
}

func numbered(key, value int64) *historiesv1.Numbered {
	return &historiesv1.Numbered{Number: key, Value: value}
}

func (s *rowSettings) named(key, value int64) *historiesv1.Named {
	return &historiesv1.Named{Name: s.name(key), Value: value}
}

func pair(key, value int64) *historiesv1.Pair {
	return &historiesv1.Pair{Group: groupName(key / groupSize), Member: int32(key%groupSize - zeroMember), Value: value}
}

// note returns a row whose ttl does not end during a history.
func note(key, value int64) *historiesv1.Dated {
	return &historiesv1.Dated{Id: uint32(key), Value: value, At: timestamppb.New(time.Date(3000, 1, 1, 0, 0, 0, 0, time.UTC))}
}

// oldNote returns a row whose ttl has ended. Reads may return it or not, so the map does not have it.
func oldNote(key int64) *historiesv1.Dated {
	return &historiesv1.Dated{Id: uint32(key), At: &timestamppb.Timestamp{Seconds: 1}}
}

func isOld(row *historiesv1.Dated) bool { return row.GetAt().GetSeconds() == 1 }

// An exercise is one step of a handler that uses collections.
type exercise struct {
	*actor
	*rowSettings
	ctx  context.Context
	step *step
	r    *rand.Rand
	rows historiesv1cajun.ChainCollections
}

// useRows runs a step. Its ID fixes what it does to a given state.
func (a *actor) useRows(ctx context.Context, s *step, hint int64) error {
	if a.state.IsCareless {
		return nil
	}
	e := &exercise{a, a.settings.Rows, ctx, s, rand.New(rand.NewPCG(a.settings.Seed, uint64(s.ID))), a.collections}
	for _, m := range []*map[int64]int64{&a.state.Log, &a.state.Names, &a.state.Pairs, &a.state.Notes} {
		if *m == nil {
			*m = map[int64]int64{}
		}
	}
	switch s.Do {
	case doFill:
		return e.fill()
	case doAudit:
		return cmp.Or(e.log().audit(), e.names().audit(), e.pairs().audit(), e.readNotes())
	case doChange:
		return e.change()
	}
	err := e.compare(hint)
	if err != nil && s.Careless {
		a.state.IsCareless = true
		return nil
	}
	return err
}

// value returns a value for a row. A third are 0, so that some rows have no bytes.
func (e *exercise) value() int64 { return e.r.Int64N(3) * e.step.ID }

// expect counts a read, and reports it if its result is wrong.
func (e *exercise) expect(isRight bool, format string, args ...any) {
	e.compared.Add(1)
	if !isRight {
		e.mismatch("step %d of %s on node %d: %s", e.step.ID, e.step.Key, e.node, fmt.Sprintf(format, args...))
	}
}

func (e *exercise) log() keyed[int64, *historiesv1.Numbered] {
	t := table[int64, *historiesv1.Numbered]{exercise: e, title: "log", all: e.rows.Log.Range, model: e.state.Log, size: 1,
		first: math.MinInt32, last: math.MaxInt32, from: max(-2, e.state.Last+3-e.Width), to: e.state.Last + 3,
		field: func(i int64) int64 { return i }, row: numbered, delete: e.rows.Log.Delete, putAll: e.rows.Log.Put,
		stored: func(key int64) { e.state.Last = max(e.state.Last, key) }}
	return keyed[int64, *historiesv1.Numbered]{t, e.rows.Log.Rows}
}

func (e *exercise) names() keyed[[]byte, *historiesv1.Named] {
	t := table[[]byte, *historiesv1.Named]{exercise: e, title: "names", all: e.rows.Names.Range, model: e.state.Names, size: 1,
		last: e.Width, to: e.Width, field: e.name, row: e.named, putAll: e.rows.Names.Put,
		delete: func(ctx context.Context, key int64) error { return e.rows.Names.Delete(ctx, e.name(key)) }}
	return keyed[[]byte, *historiesv1.Named]{t, e.rows.Names}
}

func (e *exercise) pairs() table[string, *historiesv1.Pair] {
	return table[string, *historiesv1.Pair]{exercise: e, title: "pairs", all: e.rows.Pairs.Range, model: e.state.Pairs, size: groupSize,
		last: groups * groupSize, to: groups, field: groupName, row: pair, putAll: e.rows.Pairs.Put, delete: e.deletePair}
}

// group returns the pairs of a random group.
func (e *exercise) group() keyed[int32, *historiesv1.Pair] {
	g := e.r.Int64N(groups)
	rows := e.rows.Pairs.Of(groupName(g))
	first := g * groupSize
	t := table[int32, *historiesv1.Pair]{exercise: e, title: "a group of pairs", all: rows.Range, model: e.state.Pairs, size: 1,
		first: first, last: first + groupSize - 1, from: first, to: first + e.Width/3,
		field: func(i int64) int32 { return int32(i - first - zeroMember) }, row: pair, putAll: rows.Put, delete: e.deletePair}
	return keyed[int32, *historiesv1.Pair]{t, rows}
}

func (e *exercise) deletePair(ctx context.Context, key int64) error {
	p := pair(key, 0)
	return e.rows.Pairs.Of(p.Group).Delete(ctx, p.Member)
}

// compare makes a random read.
func (e *exercise) compare(hint int64) error {
	switch e.r.IntN(12) {
	case 0, 1, 2:
		return e.log().compare()
	case 3, 4:
		return e.names().compare()
	case 5, 6:
		return e.group().compare()
	case 7:
		return e.pairs().compare()
	case 8:
		return e.readNotes()
	case 9:
		last, err := e.rows.Log.LastNumber(e.ctx)
		e.expect(err != nil || last == e.state.Last, "the last number is %d, want %d", last, e.state.Last)
		return err
	}
	return e.log().get(hint)
}

// change makes a random change of a few rows, or of a range. The handler continues if a limit refuses it.
func (e *exercise) change() (err error) {
	switch e.r.IntN(12) {
	case 0, 1:
		err = e.append()
	case 2, 3, 4:
		err = e.log().change()
	case 5, 6:
		err = e.names().change()
	case 7, 8:
		err = e.group().change()
	case 9:
		err = e.pairs().change()
	default:
		err = e.changeNote()
	}
	if connect.CodeOf(err) == connect.CodeResourceExhausted {
		return nil
	}
	return err
}

func (e *exercise) append() error {
	row := numbered(0, e.value())
	if err := e.rows.Log.Append(e.ctx, row); err != nil {
		return err
	}
	e.state.Last++
	e.expect(row.Number == e.state.Last, "Append has given the number %d, want %d", row.Number, e.state.Last)
	e.state.Log[row.Number] = row.Value
	row.Value = -1 // The collection has a copy.
	return nil
}

// fill adds three quarters of the rows that a transaction may change.
func (e *exercise) fill() error {
	var names, pairs []int64
	for range e.Limit / 4 {
		if err := e.append(); err != nil {
			return err
		}
		n := e.state.Last
		names, pairs = append(names, n%e.Width), append(pairs, n%groups*groupSize+n/groups%(e.Width/3))
	}
	return cmp.Or(e.names().put(names...), e.pairs().put(pairs...))
}

func (e *exercise) changeNote() error {
	key := e.r.Int64N(16)
	value := e.value()
	row := pick(e.r, note(key, value), oldNote(key))
	if err := e.rows.Notes.Put(e.ctx, row); err != nil {
		return err
	}
	e.state.Notes[key] = value
	if isOld(row) {
		delete(e.state.Notes, key)
	}
	return nil
}

func (e *exercise) readNotes() error {
	got, err := e.rows.Notes.Collect(e.ctx)
	got = slices.DeleteFunc(got, isOld)
	e.expect(err != nil || areSame(got, rowsOf(e.state.Notes, note)), "the notes are %v, want %v", got, e.state.Notes)
	return err
}

// rowsOf returns the rows of a map in the order of their keys.
func rowsOf[R proto.Message](model map[int64]int64, row func(key, value int64) R) (rows []R) {
	for _, key := range slices.Sorted(maps.Keys(model)) {
		rows = append(rows, row(key, model[key]))
	}
	return rows
}

func areSame[R proto.Message](a, b []R) bool {
	return slices.EqualFunc(a, b, func(a, b R) bool { return proto.Equal(a, b) })
}

// list returns the values of a list that is a collection. A careless handler takes a failed read for an empty list.
func (a *actor) list(ctx context.Context, s *step) ([]int64, error) {
	rows, err := a.collections.List.Collect(ctx)
	if err != nil && !s.Careless {
		return nil, err
	}
	return a.valuesOf(s.Key, rows), nil
}

// valuesOf returns the values in the rows of a list, and reports a number that is skipped.
func (w *workload) valuesOf(key string, rows []*historiesv1.Numbered) (values []int64) {
	for i, row := range rows {
		values = append(values, row.Value)
		if row.Number != int64(i+1) {
			w.mismatch("row %d of the list %s has the number %d", i+1, key, row.Number)
		}
	}
	return values
}

// mismatch reports that a collection differs from its map. The first reports are enough, because one fault causes many.
func (w *workload) mismatch(format string, args ...any) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.mismatches) < 10 {
		w.mismatches = append(w.mismatches, fmt.Sprintf(format, args...))
	}
}
