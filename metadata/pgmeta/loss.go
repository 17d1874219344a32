package pgmeta

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/metadata"
)

// This file makes revisions rise again after the database has lost some. Nodes ignore entries that seem older than those they know,
// so they would otherwise keep the lost owners of shards for ever.

var errWentBack = errors.New("pgmeta: the database has lost revisions: after a failover to a synchronous standby, only unconfirmed " +
	"ones; otherwise, was a backup restored, or did a standby take over that was not synchronous?")

// lostRevisions is more than a failover can lose. Other nodes may have seen higher revisions than this one.
const lostRevisions = 1 << 30

// skipLost gives all entries a revision above the lost ones, and ends the watches of all nodes, so that they list again. It does nothing if
// another node has done that. Its arguments are a lost revision, and lostRevisions.
const skipLost = `
do $$
declare
  next bigint;
begin
  update {schema}.metadata_revision set revision = greatest(revision, %[1]d) + %[2]d, compacted = greatest(revision, %[1]d) + %[2]d, volume = 0
    where id = 1 and compacted < %[1]d returning revision into next;
  if found then
    update {schema}.metadata_entries set modified = next;
    delete from {schema}.metadata_changes;
    perform pg_notify('cajun_metadata', '');
  end if;
end $$`

// readChanges returns the changes after $1. Its first column is true if one of the landmarks in $2 to $4 is lost, although it is not
// compacted.
const readChanges = `
select compacted < (select coalesce(max(l.revision), 0) from unnest($2::bigint[], $3::bytea[], $4::bytea[]) as l (revision, key, hash)
    where not exists (select from {schema}.metadata_changes c
      where c.revision = l.revision and c.key = l.key and sha256(coalesce(c.value, '')) = l.hash offset 0)),
  newest, compacted, revision, key, value, created, lease
from {schema}.metadata_changes_v1($1::bigint)`

// landmark identifies a change. If the database lacks it, it has lost revisions, even if new changes have reached their numbers again.
type landmark struct {
	revision int64
	key      string
	hash     [sha256.Size]byte
}

func landmarkOf(e metadata.Entry) landmark {
	return landmark{e.Modified, e.Key, sha256.Sum256(e.Value)}
}

// landmarkArgs returns the last arguments of readChanges.
func landmarkArgs(all []landmark) (revisions []int64, keys, hashes [][]byte) {
	for _, l := range all {
		revisions, keys, hashes = append(revisions, l.revision), append(keys, []byte(l.key)), append(hashes, l.hash[:])
	}
	return revisions, keys, hashes
}

// changeOf returns a change that an applied transaction has certainly made, or no entry. The deletion of a missing key is no change.
func changeOf(t metadata.Txn, r metadata.Result) metadata.Entry {
	for _, op := range t.Then {
		existed := func(c metadata.Cond) bool { return c.Key == op.Key && c.Kind != metadata.CondAbsent }
		switch {
		case !r.Applied:
		case !op.Delete:
			return metadata.Entry{Key: op.Key, Value: op.Value, Modified: r.Revision}
		case slices.ContainsFunc(t.If, existed):
			return metadata.Entry{Key: op.Key, Modified: r.Revision}
		}
	}
	return metadata.Entry{}
}

// maxUnread limits watches.unread, because a store without watches never reads.
const maxUnread = 1024

// saw notes a revision that a caller has got, and the latest change that it has got with it, if any. A later change does not replace an
// earlier one, because it may be from after a loss.
func (ws *watches) saw(revision int64, change metadata.Entry) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.newest = max(ws.newest, revision)
	if change.Modified > ws.last.revision && len(ws.unread) < maxUnread {
		ws.unread[landmarkOf(change)] = true
	}
}

// skipLost runs skipLost for a lost revision, and then ends the watches.
func (s *Store) skipLost(ctx context.Context, lost int64) error {
	err := s.write(ctx, "the step beyond lost revisions", func(ctx context.Context, c *pgxpool.Conn) error {
		_, err := c.Exec(ctx, fmt.Sprintf(s.sql.skipLost, lost, lostRevisions))
		return err
	})
	if err != nil {
		return err
	}
	s.watches.mu.Lock()
	defer s.watches.mu.Unlock()
	s.watches.last = landmark{}
	clear(s.watches.unread)
	for _, w := range s.watches.open.All() {
		w.Fail(errWentBack)
	}
	return nil
}
