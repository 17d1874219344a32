package state

import (
	"context"
	"errors"
)

// FoundActor is an entry of an index with the data of its actor. Snapshot has at most the one row that was asked for.
type FoundActor struct {
	Found
	Snapshot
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
