package collection

import "github.com/cajun-go/cajun/state"

// Query is a part of a collection, in an order.
type Query struct {
	state.Span
	Descending bool
	// want is the number of rows that the reader probably needs.
	want int
	// ahead is the number of rows that a read of the store returns at least, for the cache.
	ahead int
	// skipsCache keeps the rows of a long loop out of the cache. Only then may keysOnly be true.
	skipsCache, keysOnly bool
}

// page is the beginning of a query.
type page struct {
	// rows has all rows in covered, in the order of the query. There may be none, although the query has more.
	rows    []state.Row
	covered state.Span
}

// through returns the part of the query's span from its beginning up to and including a key.
func (q Query) through(key string) state.Span {
	if q.Descending {
		return state.Span{From: key, To: q.To}
	}
	return state.Span{From: q.From, To: key + "\x00"}
}

// before returns the part of the query's span that comes before a key.
func (q Query) before(key string) state.Span {
	if q.Descending {
		return state.Span{From: key + "\x00", To: q.To}
	}
	return state.Span{From: q.From, To: key}
}

// behind returns the part of the query's span that comes after another span.
func (q Query) behind(done state.Span) state.Span {
	if q.Descending {
		return state.Span{From: q.From, To: min(q.To, done.From)}
	}
	return state.Span{From: max(q.From, done.To), To: q.To}
}

// After returns the rest of the query behind a key.
func (q Query) After(key string) Query {
	q.Span = q.behind(state.KeySpan(key))
	return q
}

// within returns the query for a part of its span.
func (q Query) within(part state.Span) Query {
	q.Span = part
	return q
}
