package state

import "context"

// A Pruner is a Store that deletes old rows without a commit of their actors. Nodes use it for idempotency keys. With other stores, each
// actor with keys needs an agenda, and is loaded to delete them.
type Pruner interface {
	// AllowsPruning reports whether Prune may be called for the store outer. The stores of this module allow that only for themselves,
	// because a store that embeds one of them may change names or values.
	AllowsPruning(outer Store) bool
	// Prune looks at the next rows of a shard, and deletes the old ones. Their number and size have a bound. It returns where the next
	// call begins, or the zero RowPosition at the end. After an error, any of the old rows may be deleted.
	//
	// A row is deleted only while it has the value that IsOld has got. It may stay if a commit is using it. The versions of the actors
	// do not change. Prune deletes nothing if the shard had another fence before the call.
	Prune(ctx context.Context, p Pruning) (next RowPosition, err error)
}

// Pruning selects rows that Commit.Put has written.
type Pruning struct {
	Shard Shard
	Fence Fence
	// From is the result of the previous call, or zero for the first one.
	From RowPosition
	// Prefix begins the names of the rows.
	Prefix string
	// IsOld gets the value of each row, one after the other. It must not keep or change the value, and must not call the store.
	IsOld func(value []byte) bool
}

// RowPosition is a position among the rows of a shard, which are ordered by the key of their actor and by their name.
type RowPosition struct{ Key, Name string }

// PrunerOf returns a store as a Pruner. It returns nil if the store is none, or has only inherited the methods.
func PrunerOf(s Store) Pruner {
	if p, ok := s.(Pruner); ok && p.AllowsPruning(s) {
		return p
	}
	return nil
}
