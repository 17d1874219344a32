package journal

import (
	"bytes"
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// This file stores a large state in a row beside the record. A commit always replaces the record, but it only writes the rows that have
// changed. So a stored reply, a step or an append does not write the state again.

const (
	// minApart is the size in bytes from which a state is stored in a row. Such a state leaves no room for replies in the record.
	minApart = maxRecordWithReplies
	// minApartWithRows is minApart for an actor with processes or collections, where many commits leave the state as it is. A row costs
	// about as much as a small state.
	minApartWithRows = 512
)

// isApart reports whether the next commit stores this state in a row.
func (a *Actor) isApart(encoded []byte) bool {
	return len(encoded) >= minApart || (len(encoded) >= minApartWithRows && a.hasProcessesOrCollections())
}

func (a *Actor) hasProcessesOrCollections() bool {
	return len(a.bySequence)+len(a.Headers()) > 0
}

// setApart notes whether the stored state is in a row.
func (a *Actor) setApart(apart bool) {
	if apart != a.apart {
		a.own().apart = apart
	}
}

// stateRows returns how many rows putState may change for this state.
func (a *Actor) stateRows(encoded []byte) int {
	if a.apart || len(encoded) >= minApart || a.hasProcessesOrCollections() {
		return 1
	}
	return 0
}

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
	encoded, err := storedStateIn(stored)
	return bare(encoded), err
}

// storedStateIn is StateIn in the form in which it is stored.
func storedStateIn(stored state.Snapshot) ([]byte, error) {
	record := new(statev1.ActorRecord)
	if err := proto.Unmarshal(stored.Record, record); err != nil {
		return nil, fmt.Errorf("%w: the record cannot be read: %w", ErrCorrupt, err)
	}
	return stateOf(record, stored.Rows), nil
}
