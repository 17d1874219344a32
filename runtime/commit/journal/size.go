package journal

import (
	"fmt"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

const (
	// MaxTurn is the maximum size of one turn's commit in bytes: state, replies and names together.
	MaxTurn = 768 << 10
	// MaxItem is the maximum size of a message or timer in bytes. A turn that records the outcome of a stored item must
	// always fit into a commit. So such a commit may exceed MaxTurn by two items and some notes. The second item is a
	// timer's next attempt.
	MaxItem        = 112 << 10
	maxWithReserve = MaxTurn + 2*MaxItem + 16<<10
	// MaxChanges is the maximum number of items that one turn may change.
	MaxChanges = 68
)

// MaxSharedChanges is MaxChanges for a turn that only stores how far many processes have come. A store with large transactions takes more.
func MaxSharedChanges(limits state.Limits) int { return max(MaxChanges, limits.Rows/5) }

// Size is an estimate of how much turns add to a store transaction.
type Size struct {
	// Turns is the number of turns, and Commits that of the commits and checks.
	Turns, Commits int
	Rows, Bytes    int
	// Awaited is the number of turns with Write.Others.
	Awaited int
	// own is the part of Bytes without Write.With and Write.Rows.
	own int
	// collectionRows counts against state.Limits.CollectionRows.
	collectionRows int
	// statements and statementBytes are the number and the size of the program's statements.
	statements, statementBytes int
}

// sizeOf returns the size of the commits of other actors, times sign.
func sizeOf(others []state.Commit, sign int) (s Size) {
	for i := range others {
		s.Commits, s.Rows, s.Bytes = s.Commits+sign, s.Rows+sign*others[i].RowCount(), s.Bytes+sign*others[i].Size()
		s.collectionRows += sign * others[i].CollectionRowCount()
		s.addStatements(others[i].Statements, sign)
	}
	return s
}

// Plus returns the sum of two sizes.
func (s Size) Plus(o Size) Size {
	return Size{s.Turns + o.Turns, s.Commits + o.Commits, s.Rows + o.Rows, s.Bytes + o.Bytes, s.Awaited + o.Awaited, s.own + o.own,
		s.collectionRows + o.collectionRows, s.statements + o.statements, s.statementBytes + o.statementBytes}
}

// addStatements adds the size of statements, times sign.
func (s *Size) addStatements(statements []state.Statement, sign int) {
	for _, st := range statements {
		s.statements, s.statementBytes = s.statements+sign, s.statementBytes+sign*st.Size()
	}
}

// Fits reports whether one store transaction can contain this much, and delete some obsolete rows.
func (s Size) Fits(limits state.Limits) bool {
	s.Rows += maxObsolete
	return s.isWithin(limits)
}

// isWithin reports whether one store transaction can contain this much.
func (s Size) isWithin(limits state.Limits) bool {
	return s.Commits <= limits.Commits && s.Rows <= limits.Rows && s.Bytes <= limits.Bytes && s.collectionRows <= limits.CollectionRows &&
		s.statements <= limits.Statements && s.statementBytes <= limits.Bytes
}

// sizeOfRows returns what changes of collections add to a store transaction. c may be nil.
func sizeOfRows(c *collection.Changes) Size {
	s := c.Size()
	return Size{Rows: s.Headers, Bytes: s.Bytes, collectionRows: s.Rows}
}

// checkTogether returns nil if one store transaction can contain a commit of the actor with this size together with
// others.
func checkTogether(limits state.Limits, id state.Actor, own Size, others []state.Commit) error {
	for i := range others {
		if err := limits.Together(id, others[i].Actor); err != nil {
			return &Error{Outcome: guarantee.NotCommitted, Err: err}
		}
	}
	s := own.Plus(sizeOf(others, 1))
	if s.isWithin(limits) {
		return nil
	}
	err := fmt.Errorf("%w: a transaction of %d actors with %d rows and %d bytes, at most %d, %d and %d",
		state.ErrTooLarge, s.Commits, s.Rows, s.Bytes, limits.Commits, limits.Rows, limits.Bytes)
	if s.collectionRows > limits.CollectionRows {
		err = fmt.Errorf("%w: a transaction changes %d rows of collections, at most %d", state.ErrTooLarge, s.collectionRows, limits.CollectionRows)
	}
	return &Error{Outcome: guarantee.NotCommitted, Err: err}
}

// maxCommit returns the maximum size of a commit in bytes. Turns with UseReserve have a higher limit, because the
// error "too large" must fit into a commit with any stored state.
func maxCommit(limits state.Limits, useReserve bool) int {
	if useReserve {
		return min(maxWithReserve, limits.Bytes)
	}
	return min(MaxTurn, limits.Bytes/4*3)
}

// maxShared returns the maximum size of a commit with several turns, for the estimates of Add.
func maxShared(limits state.Limits) int { return maxCommit(limits, false) / 12 * 11 }
