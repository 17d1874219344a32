// Package pgmeta stores the metadata of clusters in PostgreSQL, version 13 or later.
//
// Most programs use package cajunpg instead, which also closes the store with the node.
//
//	store, err := pgmeta.Open(ctx, "postgres://cajun@db.example.com/app")
//	node, err := cajun.Start(ctx, cajun.WithMetadata(store))
//
// All writes of a database take turns, because each has the next revision. A commit is one statement and one round
// trip, so a node that crashes or freezes holds no lock. Renewals of leases wait for no commit. They have a connection
// of their own, so use a separate store for the state of actors, such as package pgstate. Both can share a schema.
//
// # Requirements for the server
//
// Only one primary may accept connections, and a standby that takes over must have every acknowledged commit. So fail
// over only to synchronous standbys (synchronous_commit on or remote_apply, and synchronous_standby_names). Otherwise a
// failover may undo what nodes already rely on:
//
//   - A shard gets an owner, and the claim is lost. The next claim gets the same epoch. The fence in the state store
//     then refuses one of the two owners, so no stored data is damaged. But both answer reads for a moment.
//   - A member that was removed appears again until its lease expires, and its shards wait for it.
//   - The first node of a cluster has written the cluster's ID, and it is lost. No other node can join until its state
//     store is checked.
//
// The result of each write waits for the standbys, also if nothing had to be written. Get, List and Watch can show a write whose wait was
// cancelled. That is safe, because a node acts only after a write of its own, such as its claim of a shard or the renewal of its lease.
//
// A store that notices lost revisions gives all entries a higher one, and ends all watches. So nodes then follow what the database has.
//
// The store replaces weaker values of synchronous_commit for its own connections. Behind a pooler it cannot, so Open
// refuses values that lose commits. fsync and autovacuum must be on.
//
// # Leases
//
// No clock of a node counts, and the server's clock may step. The time of leases passes only while nodes can write to
// the database. If nobody could for three seconds, all leases start again with their whole TTL. So an outage, a restart
// or a failover ends no lease. A lease ends when a transaction deletes it and its entries at one revision, up to two
// seconds after its TTL. Until then, a late renewal saves it.
//
// # Watches
//
// Notifications (LISTEN) tell stores about new revisions, within milliseconds. Each store also asks for the latest
// revision 2.5 times per second, so a lost notification delays a watch by at most 0.4 seconds. Behind a pooler such as
// pgbouncer there are no notifications. Then the store asks five times per second. Such a request reads two rows.
//
// # Networks and permissions
//
// Dead connections, poolers and the permissions of the role are handled as in package pgstate. Open needs a role that may
// create the tables, unless they exist.
package pgmeta

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/metadata"
)

// Store is a metadata.Store in a schema of a PostgreSQL database.
type Store struct {
	tables      pgclient.Tables
	sql         statements
	connections *pgclient.Connections
	// slots limits the connections of calls, so that renewals and watches always get one.
	slots   chan struct{}
	watches *watches
}

var _ metadata.Store = (*Store)(nil)

// statements holds the SQL statements of a store, with the schema's name filled in. The casts are for connections that
// do not prepare statements and therefore do not know the types.
type statements struct {
	get, list, commit, grant, renew, revoke, upkeep, changes, skipLost string
}

// leaseResult ends the statements of changeLease.
const leaseResult = `select count(*) > 0, ` + pgclient.ReadPrimary + ` from changed`

func newStatements(schema string) statements {
	in := func(sql string) string { return pgclient.InSchema(schema, sql) }
	return statements{
		// This statement has the same columns as list. Get needs no revision.
		get: in(`select 0::bigint, key, value, created, modified, lease from {schema}.metadata_entries where key = $1::bytea`),
		// Without an end, the list contains all keys from $1 on.
		list: in(`
select r.revision, e.key, e.value, e.created, e.modified, e.lease
from {schema}.metadata_revision r
left join {schema}.metadata_entries e
  on e.key >= $1::bytea
  and e.key < coalesce($2::bytea, (select key || '\x00' from {schema}.metadata_entries order by key desc limit 1))
where r.id = 1 order by e.key`),
		// The server locks the table of "locked" before its snapshot. The stable function that compares the conditions would lock it
		// afterwards, and take it for empty if an administrator has replaced it meanwhile.
		commit: in(`
with locked as (select from {schema}.metadata_entries)
select applied, gone, revision, ` + pgclient.ReadPrimary + `
from {schema}.metadata_commit_v1($1::bigint[], $2::bytea[], $3::bigint[], $4::bytea[], $5::bytea[], $6::bigint[])`),
		grant: in(`
insert into {schema}.metadata_leases (ttl, deadline)
values ($1::bigint, $1::bigint + {schema}.metadata_time_v1()) returning id`),
		renew: in(`
with changed as (update {schema}.metadata_leases set deadline = ttl + {schema}.metadata_time_v1() where id = $1::bigint returning id)
` + leaseResult),
		revoke: in(`
with changed as materialized (select {schema}.metadata_end_leases_v1(id, null) from {schema}.metadata_leases where id = $1::bigint)
` + leaseResult),
		upkeep:   in(`select {schema}.metadata_upkeep_v1()`),
		changes:  in(readChanges),
		skipLost: in(skipLost),
	}
}

// start starts the goroutines of the store.
func (s *Store) start() {
	every := pooledInterval
	if !s.connections.Pooled {
		every = upkeepInterval
		s.connections.Go(s.listen)
	}
	s.connections.Go(s.follow)
	s.connections.Go(func(ctx context.Context) { s.upkeep(ctx, every) })
}

// enter begins a call, and waits for a slot. leave ends the call.
func (s *Store) enter(ctx context.Context) (_ context.Context, leave func(), err error) {
	return s.connections.EnterSlot(ctx, s.slots, "pgmeta: all connections are busy")
}

// Get implements metadata.Store.
func (s *Store) Get(ctx context.Context, key string) (metadata.Entry, bool, error) {
	ctx, leave, err := s.enter(ctx)
	if err != nil {
		return metadata.Entry{}, false, err
	}
	defer leave()
	found, err := pgclient.QueryByKey(ctx, s.connections, scanEntries, s.sql.get, []byte(key))
	if err != nil {
		return metadata.Entry{}, false, fmt.Errorf("pgmeta: get %q: %w", key, err)
	}
	if len(found.Entries) == 0 {
		return metadata.Entry{}, false, nil
	}
	s.watches.saw(found.Entries[0].Modified, found.Entries[0])
	return found.Entries[0], true, nil
}

// List implements metadata.Store with one statement, which sees the database at one moment.
func (s *Store) List(ctx context.Context, prefix string) (metadata.Snapshot, error) {
	ctx, leave, err := s.enter(ctx)
	if err != nil {
		return metadata.Snapshot{}, err
	}
	defer leave()
	list, err := pgclient.QueryByKey(ctx, s.connections, scanEntries, s.sql.list, []byte(prefix), pgclient.PrefixEnd(prefix))
	if err != nil {
		return metadata.Snapshot{}, fmt.Errorf("pgmeta: list %q: %w", prefix, err)
	}
	var latest metadata.Entry
	for _, e := range list.Entries {
		if e.Modified > latest.Modified {
			latest = e
		}
	}
	s.watches.saw(list.Revision, latest)
	return list, nil
}

// scanEntries reads the result of the statements get and list.
func scanEntries(rows pgx.Rows) (list metadata.Snapshot, err error) {
	var key, value []byte
	var created, modified, lease *int64
	_, err = pgx.ForEachRow(rows, []any{&list.Revision, &key, &value, &created, &modified, &lease}, func() error {
		if key != nil { // a list without entries has one row with the revision
			list.Entries = append(list.Entries, metadata.Entry{
				Key: string(key), Value: value, Created: *created, Modified: *modified, Lease: metadata.LeaseID(*lease),
			})
		}
		return nil
	})
	return list, err
}

// Commit implements metadata.Store with one call of a function, which is a transaction of its own. The call is sent
// once, except after errors with which the server has rolled it back.
func (s *Store) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	if err := t.Validate(); err != nil {
		return metadata.Result{}, err
	}
	ctx, leave, err := s.enter(ctx)
	if err != nil {
		return metadata.Result{}, err
	}
	defer leave()
	var r metadata.Result
	var gone bool
	var primary pgclient.Primary
	err = s.write(ctx, "the commit", func(ctx context.Context, c *pgxpool.Conn) error {
		row := c.QueryRow(ctx, s.connections.Guard.Of(s.sql.commit), commitArgs(t)...)
		return pgclient.ExplainGuard(row.Scan(&r.Applied, &gone, &r.Revision, &primary))
	})
	hasLockedRevision := r.Applied && len(t.Then) > 0
	if err == nil && !hasLockedRevision {
		err = s.confirm(ctx, "the commit", primary)
	}
	if err != nil {
		return metadata.Result{}, err
	}
	if gone {
		return metadata.Result{}, metadata.ErrLeaseGone
	}
	s.watches.saw(r.Revision, changeOf(t, r))
	s.watches.changed(r.Revision)
	return r, nil
}

// commitArgs returns the arguments of metadata_commit_v1.
func commitArgs(t metadata.Txn) []any {
	kinds := []int64{}
	revisions := []int64{}
	leases := []int64{}
	condKeys := [][]byte{}
	keys := [][]byte{}
	values := [][]byte{}
	for _, c := range t.If {
		kinds = append(kinds, int64(c.Kind))
		condKeys = append(condKeys, []byte(c.Key))
		revisions = append(revisions, c.Revision)
	}
	for _, op := range t.Then {
		keys = append(keys, []byte(op.Key))
		leases = append(leases, int64(op.Lease))
		switch {
		case op.Delete:
			values = append(values, nil)
		case op.Value == nil:
			values = append(values, []byte{})
		default:
			values = append(values, op.Value)
		}
	}
	return []any{kinds, condKeys, revisions, keys, values, leases}
}

// write sends a request that writes.
func (s *Store) write(ctx context.Context, what string, do func(context.Context, *pgxpool.Conn) error) error {
	err := s.connections.Send(ctx, do)
	if pgclient.IsFull(err) {
		err = fmt.Errorf("%w: %w", metadata.ErrFull, err)
	}
	if err != nil {
		return fmt.Errorf("pgmeta: %s %s: %w", what, pgclient.Outcome(err), err)
	}
	return nil
}

// confirm follows a request that has written nothing, and so has not waited for the standbys.
func (s *Store) confirm(ctx context.Context, what string, primary pgclient.Primary) error {
	if err := s.connections.AwaitStandbys(ctx, s.tables, primary); err != nil {
		return fmt.Errorf("pgmeta: %s has changed nothing, but %w", what, err)
	}
	return nil
}

// Close implements metadata.Store. It cancels running calls, whose errors then leave open whether they were applied. It
// waits for these calls and for the connections, for at most 15 seconds if the server does not answer.
func (s *Store) Close() error {
	s.watches.end(metadata.ErrClosed)
	s.connections.Close()
	return nil
}
