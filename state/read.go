package state

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
)

// FoundActor is an entry of an index with the data of its actor. Snapshot has at most the one row that was asked for.
type FoundActor struct {
	Found
	Snapshot
}

// A Reader is a Store that reads many actors as of one moment. The result contains every commit that was applied before the
// call. No method checks a fence.
type Reader interface {
	// Read calls yield for the entries in a range, at most r.Limit and in order, until it returns false. Each actor has its
	// record, and its row with this name. yield may use the store.
	Read(ctx context.Context, r Range, row string, yield func(FoundActor) bool) error
	// Count returns the number of entries in a range. It ignores r.Limit, which must be valid.
	Count(ctx context.Context, r Range) (int, error)
}

// ReaderOf returns s if it is a Reader. Otherwise the result reads actor by actor, so each one is as of a moment of its own.
func ReaderOf(s Store) Reader {
	if r, ok := s.(Reader); ok {
		return r
	}
	return oneByOne{s}
}

type oneByOne struct{ Store }

// findPage is the number of entries that oneByOne finds at once.
const findPage = 1000

// Read implements Reader.
func (s oneByOne) Read(ctx context.Context, r Range, row string, yield func(FoundActor) bool) (failure error) {
	fences := make(map[Shard]Fence) // bounded by the shards of the kind
	err := s.each(ctx, r, func(f Found) bool {
		fence := fences[f.Actor.Shard]
		a := FoundActor{Found: f}
		a.Snapshot, failure = Peek(ctx, s, f.Actor, &fence)
		if failure != nil {
			return false
		}
		fences[f.Actor.Shard] = fence
		a.Rows = slices.DeleteFunc(a.Rows, func(r Row) bool { return r.Name != row })
		return a.Version == 0 || yield(a) // it may have been removed meanwhile
	})
	return cmp.Or(failure, err)
}

// Count implements Reader.
func (s oneByOne) Count(ctx context.Context, r Range) (n int, err error) {
	if r.Limit > 0 {
		r.Limit = math.MaxInt
	}
	err = s.each(ctx, r, func(Found) bool {
		n++
		return true
	})
	return n, err
}

// each calls yield for the entries in a range.
func (s oneByOne) each(ctx context.Context, r Range, yield func(Found) bool) error {
	for left := r.Limit; ; {
		r.Limit = min(left, findPage)
		page, err := s.Find(ctx, r)
		if err != nil {
			return err
		}
		for _, f := range page {
			if !yield(f) {
				return nil
			}
		}
		left -= len(page)
		if left == 0 || len(page) < r.Limit {
			return nil
		}
		r = r.Behind(page[len(page)-1].Position())
	}
}

// Behind returns the rest of a range after a position, in the order of the range.
func (r Range) Behind(last Position) Range {
	switch {
	case r.Descending:
		if r.To == (Position{}) || last.Compare(r.To) < 0 {
			r.To = last
		}
	case last.Next().Compare(r.From) > 0:
		r.From = last.Next()
	}
	return r
}

// Peek loads an actor whose shard the caller need not own. fence is a guess, which may be zero. Peek replaces it by the present
// fence of the shard.
func Peek(ctx context.Context, s Store, a Actor, fence *Fence) (Snapshot, error) {
	if *fence == (Fence{}) {
		*fence = Fence{Epoch: 1, Session: "?"}
	}
	for {
		snapshot, err := s.Load(ctx, a, *fence)
		fenced := new(FencedError)
		if !errors.As(err, &fenced) || fenced.Current == *fence {
			return snapshot, err
		}
		*fence = fenced.Current
	}
}
