// Package logmeta implements metadata.Store with any database that can store a list of records.
//
// A [Log] is much less work to implement than a metadata.Store:
//
//	store, err := logmeta.Open(ctx, myLog)
//	node, err := cajun.Start(ctx, cajun.WithMetadata(store))
package logmeta

import (
	"context"
	"errors"
)

// MaxRecord is the maximum size of a record in bytes.
const MaxRecord = 900 << 10

// ErrLost is returned by Append, Read and Trim if the database has lost records, for example in a failover. Such a Log
// compares the last record that this node has read or appended with the stored one. The store then ends all watches,
// and reads the log again from position 1. A Log whose database never loses confirmed records does not need ErrLost.
var ErrLost = errors.New("logmeta: the log has lost records")

// A Log is a list of records that all nodes of a cluster share. Positions start with 1 and have no gaps. A record never
// changes. The methods of a Log are safe for concurrent use.
type Log interface {
	// Append stores a record if position directly follows the last record, or is 1 in an empty log. It reports whether it
	// did. The position of a deleted record is never free again, because a node that was frozen may still append there.
	//
	// Append must check this in the same step in which it stores the record. If it checks first, other nodes can append
	// and delete records before it writes. After Append has returned false, Read must return the record at this position,
	// unless it was deleted.
	//
	// The record must be durable when Append returns true. If Append returns an error, the record may or may not have been
	// stored.
	Append(ctx context.Context, position int64, record []byte) (bool, error)
	// Read returns records in their order, without gaps, and the position of the first one. It starts at the position from,
	// or at the first record of the log if that is higher. It may return only some of the records, but at least one if
	// there are any. Unless more is set, it must return every record whose Append returned before the call of Read. The
	// store calls Read again if more is set.
	Read(ctx context.Context, from int64) (first int64, records [][]byte, more bool, err error)
	// Wait returns when the position may have a record, or after about half a second, or when ctx ends. The store then
	// calls Read. A database without notifications can wait for a fixed time.
	Wait(ctx context.Context, position int64)
	// Trim deletes the records below a position, in the order of their positions. The record at this position exists. Calls
	// of several nodes may overlap. A Log that can lose records also looks for the last record that this node has read or
	// appended, in the same step. If that one is gone, Trim deletes nothing and returns ErrLost.
	Trim(ctx context.Context, below int64) error
	// Close releases the resources of the Log. The store calls it once, after all other calls have returned.
	Close() error
}
