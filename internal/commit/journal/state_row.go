package journal

import (
	"bytes"
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// This file stores the state of an actor with processes or collections in a row beside the record. A commit always replaces the record, but
// it only writes the rows that have changed. So a step or an append does not write the state again.

// minApart is the size in bytes from which a state is stored in a row. A row costs about as much as a small state.
const minApart = 512

// isApart reports whether the next commit stores this state in a row.
func (a *Actor) isApart(encoded []byte) bool {
	return a.stateRows() > 0 && len(encoded) >= minApart
}

// setApart notes whether the stored state is in a row.
func (a *Actor) setApart(apart bool) {
	if apart != a.apart {
		a.own().apart = apart
	}
}

// stateRows returns how many rows putState may change.
func (a *Actor) stateRows() int { return min(len(a.bySequence)+len(a.Headers()), 1) }

// withoutState returns a record without its state, if that is in a row.
func withoutState(r *statev1.ActorRecord, apart bool) *statev1.ActorRecord {
	if apart {
		r.State = nil
		r.Apart = true
	}
	return r
}

// putState adds the row with the state to a commit if that has changed, or removes it.
func (a *Actor) putState(c *state.Commit, encoded []byte) {
	switch apart := a.isApart(encoded); {
	case apart && !(a.apart && bytes.Equal(encoded, a.state)):
		c.Put = append(c.Put, state.Row{Name: StateRow, Value: encoded})
	case !apart && a.apart:
		c.Delete = append(c.Delete, StateRow)
	}
}

// stateOf returns the state of a stored actor.
func stateOf(r *statev1.ActorRecord, rows []state.Row) []byte {
	if !r.GetApart() {
		return r.GetState()
	}
	for _, row := range rows {
		if row.Name == StateRow {
			return row.Value
		}
	}
	return nil
}

// StateIn returns the encoded state of a stored actor. Of its rows, it needs only StateRow.
func StateIn(stored state.Snapshot) ([]byte, error) {
	record := new(statev1.ActorRecord)
	if err := proto.Unmarshal(stored.Record, record); err != nil {
		return nil, fmt.Errorf("%w: the record cannot be read: %w", ErrCorrupt, err)
	}
	return bare(stateOf(record, stored.Rows)), nil
}
