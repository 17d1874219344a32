package table

import (
	"context"
	"reflect"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/index"
)

// This file finds the parts of the indexes in which the rows of a request are. The condition is still tested for each actor that is
// read. An index differs from the columns of a table in these ways:
//
//   - A unique index lacks the actors with an empty value.
//   - It keeps only the beginning of a long text.
//   - A field without presence has its zero if the message around it is absent. Its column is null then.
//   - A field with a declared default is absent if it is not set. Its column has the default then.

// span is a part of an index that contains all actors that fit a request.
type span struct {
	actors query.Query
	// fields names the index. It is empty for the list of the keys.
	fields string
	// isPartial is true if the request limits the span. isExact is true if all its actors fit.
	isPartial, isExact bool
	// isSettled is nil unless the span has the order of the request. It gets the values of the sort column in a row, and in an actor that
	// was read not before that. It reports whether no actor behind that one precedes the row.
	isSettled func(row, read any) bool
}

// spans returns the span of the keys, and those of the indexes that can serve the request.
func (r *reading) spans() []span {
	spans := []span{r.keySpan()}
	for _, x := range r.Indexes {
		if s, ok := r.indexSpan(x); ok {
			spans = append(spans, s)
		}
	}
	return spans
}

// smallestOf returns the span with the fewest actors. It counts only those that are partial.
func smallestOf(ctx context.Context, spans []span) (smallest span, _ error) {
	partial := slices.DeleteFunc(slices.Clone(spans), func(s span) bool { return !s.isPartial })
	switch len(partial) {
	case 0:
		return spans[0], nil
	case 1:
		return partial[0], nil
	}

	fewest := 0
	for i, s := range partial {
		n, err := s.actors.Count(ctx)
		if err != nil {
			return span{}, err
		}
		if i == 0 || n < fewest {
			smallest = s
			fewest = n
		}
	}
	return smallest, nil
}

// bestOrdered returns a span with the order of the request. It prefers an exact one, and then a partial one.
func bestOrdered(spans []span) (best span, ok bool) {
	for _, s := range spans {
		isBetter := !ok || (!best.isExact && (s.isExact || (s.isPartial && !best.isPartial)))
		if s.isSettled != nil && isBetter {
			best = s
			ok = true
		}
	}
	return best, ok
}

// alwaysSettled is span.isSettled for a span with exactly the order of the request.
func alwaysSettled(_, _ any) bool { return true }

// isOrderedByKey reports whether the keys alone order the rows. They do so also if all rows have one value in the sort column.
func (r *reading) isOrderedByKey() bool {
	_, isFixed := r.where.equal(r.order)
	return r.order.isKey() || isFixed
}

func (r *reading) keySpan() span {
	prefix := r.request.GetKeyPrefix()
	limits := r.where.on(field{name: column.Key(r.State.Descriptor())})
	s := span{actors: r.Actors.Prefix(prefix), isPartial: prefix != "" || len(limits) > 0,
		isExact: r.where.hasOnlyLimits && len(limits) == len(r.where.limits)}
	if r.isOrderedByKey() {
		s.isSettled = alwaysSettled
	}

	var b bounds
	for _, l := range limits {
		key := l.operand.(string)
		b.narrow(l, key, key+"\x00")
	}
	s.actors = s.actors.From(b.low, true)
	if b.hasHigh {
		s.actors = s.actors.To(b.high, false)
	}
	return s
}

// indexSpan returns the span in which the first fields of an index equal the values of the request, and the next one is within its limits.
// It returns false if the index may lack actors that fit.
func (r *reading) indexSpan(x rpc.Index) (s span, ok bool) {
	values, err := index.ValuesOf(x.Name)
	fields, equal, ok := r.fieldsOf(x)
	if err != nil || !ok {
		return s, false
	}

	// exact counts the limits that hold for all actors in the span.
	exact := 0
	for len(fields) > 0 {
		value, isFixed := r.where.equal(fields[0])
		if !isFixed || !fields[0].hasIndexedValue() {
			break
		}
		if !r.mixesNullAndZero(fields[0]) {
			exact++
		}
		equal = append(equal, value)
		fields = fields[1:]
	}
	prefix := values.Prefix(equal...)
	b := bounds{low: prefix, high: index.After(prefix), hasHigh: index.After(prefix) != ""}
	s = span{fields: x.Fields, isPartial: len(equal) > 0}

	switch {
	case len(fields) == 0 && r.isOrderedByKey():
		s.isSettled = alwaysSettled
	case len(fields) > 0 && fields[0].hasIndexedValue():
		next := fields[0]
		encode := func(value any) (string, bool) { return values.Ordered(append(slices.Clip(equal), value)...) }
		for _, l := range r.where.on(next) {
			at, isWhole := encode(l.operand)
			if !isWhole || index.After(at) == "" {
				continue
			}
			b.low = max(b.low, values.Present(equal...))
			b.narrow(l, at, index.After(at))
			s.isPartial = true
			if !r.mixesNullAndZero(next) {
				exact++
			}
		}
		if next.name == r.order.name {
			s.isSettled = r.settledBy(encode, len(fields) == 1)
		}
	}

	s.actors = r.Actors.InIndex(x, b.low, b.high)
	s.isExact = r.where.hasOnlyLimits && exact == len(r.where.limits) && r.request.GetKeyPrefix() == ""
	return s, true
}

// fieldsOf returns the fields of an index. For an index within homes, it returns the home as the first value instead. It returns false
// if the index may lack actors that fit, or if they may have several homes.
func (r *reading) fieldsOf(x rpc.Index) (fields []field, equal []any, ok bool) {
	names := strings.Split(x.Fields, ",")
	if x.IsInHome() {
		home, _, isOne := strings.Cut(r.request.GetKeyPrefix(), "/")
		if !isOne || home == "" {
			return nil, nil, false
		}
		equal = []any{home}
		names = names[1:]
	}
	for _, name := range names {
		f, err := findField(r.State.Descriptor(), strings.TrimSpace(name))
		mayBeEmpty := err != nil || !f.hasIndexedValue() || !r.where.excludesZero(f)
		if err != nil || (x.IsUnique() && mayBeEmpty) {
			return nil, nil, false
		}
		fields = append(fields, f)
	}
	return fields, equal, true
}

// settledBy returns span.isSettled for an index that is ordered by the sort column, or nil if null has the wrong place in it. encode is
// index.Values.Ordered for that column. If it is the last one of the index, the keys order equal values.
func (r *reading) settledBy(encode func(any) (string, bool), isLast bool) func(row, read any) bool {
	isMixed := r.mixesNullAndZero(r.order)
	if isMixed && !r.order.beginsWithZero() {
		return nil
	}
	null, _ := encode(nil)
	return func(row, read any) bool {
		rowAt, _ := encode(row)
		readAt, isWhole := encode(read)
		hasOrder := isLast && isWhole && !(isMixed && readAt == null)
		return hasOrder || rowAt != readAt
	}
}

// mixesNullAndZero reports whether an index has the same value for both, and the condition allows the zero.
func (r *reading) mixesNullAndZero(f field) bool {
	return len(f.path) > 1 && !f.last().HasPresence() && !r.where.excludesZero(f)
}

// hasIndexedValue reports whether an index has the value of the column, unless that is null.
func (f field) hasIndexedValue() bool { return f.last().HasPresence() == column.IsNullable(f.last()) }

// beginsWithZero reports whether no value of the field is less than its zero.
func (f field) beginsWithZero() bool {
	switch f.last().Kind() {
	case protoreflect.StringKind, protoreflect.BytesKind, protoreflect.BoolKind,
		protoreflect.Uint32Kind, protoreflect.Uint64Kind, protoreflect.Fixed32Kind, protoreflect.Fixed64Kind:
		return true
	}
	return false
}

// on returns the limits of a field.
func (c condition) on(f field) []limit {
	return slices.DeleteFunc(slices.Clone(c.limits), func(l limit) bool { return l.name != f.name })
}

// equal returns the value that a field must have, if there is one.
func (c condition) equal(f field) (value any, ok bool) {
	for _, l := range c.on(f) {
		if slices.Equal(l.orders, []int{0}) {
			return l.operand, true
		}
	}
	return nil, false
}

// excludesZero reports whether a field must be neither null nor the zero of its type.
func (c condition) excludesZero(f field) bool {
	return slices.ContainsFunc(c.on(f), func(l limit) bool { return !l.holds(reflect.Zero(reflect.TypeOf(l.operand)).Interface()) })
}

// bounds is a range of bytes, from low to before high.
type bounds struct {
	low, high string
	hasHigh   bool
}

// narrow removes the values for which a limit does not hold. Those that equal its operand are the range from at to before after.
func (b *bounds) narrow(l limit, at, after string) {
	low := after
	high := at
	if slices.Contains(l.orders, 0) {
		low = at
		high = after
	}
	if !slices.Contains(l.orders, -1) {
		b.low = max(b.low, low)
	}
	if !slices.Contains(l.orders, 1) && (!b.hasHigh || high < b.high) {
		b.high = high
		b.hasHigh = true
	}
}
