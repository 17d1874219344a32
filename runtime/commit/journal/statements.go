package journal

import (
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// This file lets entries with statements of the program share a store transaction.

// aloneAfterClash is how long such entries are written one by one after their statements were in each other's way. That happens if
// they are slow, or if two store transactions lock the same rows in another order.
const aloneAfterClash = time.Second

// statementLane returns the lane for an entry with statements, and decides whether it is written alone. The caller holds j.mu.
func (j *Journal) statementLane(e *entry) *lane {
	invariant.Held(&j.mu)
	l := &j.lanes[len(j.lanes)-1]
	limits := j.store.Limits()
	e.alone = !limits.SharesStatements || limits.Partitions > 1 || time.Now().Before(l.aloneUntil)
	return l
}

// has reports whether the entry has the statements of a transaction.
func (e *entry) has(transaction uint64) bool {
	return slices.ContainsFunc(e.commits, func(c state.Commit) bool {
		return slices.ContainsFunc(c.Statements, func(s state.Statement) bool { return s.Transaction == transaction })
	})
}

// splitAt handles the refusal of a statement in a batch with several entries, and returns the entries that are left to write. It
// writes those before the refused one, so that a further refusal does not make their statements run a third time. If sharing may be
// the reason, all entries go back to the lane, and are written alone.
func (j *Journal) splitAt(refused *state.StatementError, batch []*entry) []*entry {
	i := slices.IndexFunc(batch, func(e *entry) bool { return e.has(refused.Transaction) })
	if i >= 0 && !refused.Shared {
		batch[i].finish(refused)
		j.writeBatch(batch[:i])
		return batch[i+1:]
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	l := &j.lanes[len(j.lanes)-1]
	l.aloneUntil = time.Now().Add(aloneAfterClash)
	for _, e := range batch {
		e.alone = true
		j.enqueue(l, e, true)
	}
	return nil
}
