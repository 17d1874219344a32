package loads

import (
	"context"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// Cut is a state.FirstRows in the form that a database needs. The zero Cut leaves out no row.
type Cut struct {
	// Bounds divides all names of rows into ranges, in order. The second, fourth and so on is that of a prefix. The last bound is
	// nil, because that range has no end.
	Bounds [][]byte
	// Limit is the number of rows that are needed of each prefix, at least 1.
	Limit int
}

// CutOf returns the Cut for the state.FirstRows of a context. It ignores them if a prefix begins with another one, because a
// caller could not tell then where the rows of the shorter one were cut.
func CutOf(ctx context.Context) Cut {
	first := state.FirstRowsFrom(ctx)
	if first == nil || len(first.Prefixes) == 0 {
		return Cut{}
	}
	prefixes := first.Prefixes
	if !slices.IsSorted(prefixes) {
		prefixes = slices.Sorted(slices.Values(prefixes))
	}
	bounds := append(make([][]byte, 0, 2*len(prefixes)+2), []byte{})
	end := ""
	for _, prefix := range prefixes {
		span := state.PrefixSpan(prefix)
		if span.From < end || span.To == state.EndOfKeys {
			return Cut{}
		}
		bounds = append(bounds, []byte(span.From), []byte(span.To))
		end = span.To
	}
	return Cut{Bounds: append(bounds, nil), Limit: max(first.Limit, 1)}
}

// haveSameCut reports whether two loads can share a request.
func haveSameCut(a, b context.Context) bool {
	x := state.FirstRowsFrom(a)
	y := state.FirstRowsFrom(b)
	return x == y || (x != nil && y != nil && x.Limit == y.Limit && slices.Equal(x.Prefixes, y.Prefixes))
}
