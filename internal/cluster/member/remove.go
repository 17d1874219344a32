package member

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/metadata"
)

// ErrNotRemoved is returned if a member was not removed, because the reports about it or its own record have changed. A
// member that writes its record is alive.
var ErrNotRemoved = errors.New("member: not removed: the reports or the member's record have changed")

// minRefusals is the number of watchers that must report that a member's process is gone. One watcher alone may have a
// network fault itself.
const minRefusals = 2

// IsDead reports whether the refusals prove that a member's process is gone. That needs two watchers whose connections
// are refused, or one watcher on the same machine that sees that the process has ended.
func IsDead(refusals []Refusal) bool { return proofOfDeath(refusals) != nil }

// proofOfDeath returns refusals that are sufficient to remove a member, or nil.
func proofOfDeath(refusals []Refusal) []Refusal {
	if i := slices.IndexFunc(refusals, func(r Refusal) bool { return r.Ended }); i >= 0 {
		return refusals[i : i+1]
	}
	if len(refusals) < minRefusals {
		return nil
	}
	return refusals[:minRefusals]
}

// RemoveDead removes the session of a dead process before its lease expires. It deletes the member key if the refusals
// that prove the death, and the member's record, have not changed since they were read. Then it revokes the lease. It
// returns nil if the session is already gone.
//
// After any error except ErrNotRemoved, the member may or may not have been removed, and a retry is safe.
func RemoveDead(ctx context.Context, store metadata.Store, space metadata.Space, dead Member,
	refusals []Refusal) error {
	if !IsDead(refusals) {
		return fmt.Errorf("member: only %d watchers report %s as dead, but %d are needed", len(refusals), dead.Session,
			minRefusals)
	}
	key := space.Member(dead.Session)
	txn := metadata.Txn{
		If:   []metadata.Cond{metadata.ModifiedAt(key, dead.Modified)},
		Then: []metadata.Op{metadata.Delete(key)},
	}
	for _, r := range proofOfDeath(refusals) {
		txn.If = append(txn.If, r.conditions(space)...)
	}
	res, err := store.Commit(ctx, txn)
	if err != nil || !res.Applied {
		// Revoking a lease has no condition. So it is allowed only if the member key is known to be gone.
		entry, found, readErr := store.Get(ctx, key)
		switch {
		case readErr != nil:
			return fmt.Errorf("member: removing %s: %w", dead.Session, errors.Join(err, readErr))
		case found && entry.Created == dead.Created && err != nil:
			return fmt.Errorf("member: removing %s: %w", dead.Session, err)
		case found && entry.Created == dead.Created:
			return fmt.Errorf("%w (session %s)", ErrNotRemoved, dead.Session)
		}
	}
	if dead.Lease == 0 {
		return nil
	}
	if err := store.Revoke(ctx, dead.Lease); err != nil {
		return fmt.Errorf("member: %s was removed, but its lease could not be revoked and will expire: %w", dead.Session, err)
	}
	return nil
}
