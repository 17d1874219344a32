package pgstate

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/internal/seals"
)

// maxSeals is the maximum number of shards that one transaction seals, because it holds all their locks together.
const maxSeals = 256

// Seal implements state.Store with a transaction per 256 shards. The failure of a transaction does not change the
// results of the others. The transaction locks each fence that it does not raise, so a repeated or refused seal waits for the standbys, too.
//
// A seal waits for running commits under the old fence, and for those that have locked its session. It releases its locks after a quarter
// of a second for one lock, or a second for all, and starts again. So a commit that is blocked delays only the seal.
func (s *Store) Seal(ctx context.Context, all []state.Seal) []error {
	ctx, leave, err := s.connections.Enter(ctx)
	if err == nil {
		defer leave()
	}
	return seals.InGroups(all, maxSeals, err, func(group []state.Seal) []error { return s.sealGroup(ctx, group) })
}

// sealGroup sends seals in one transaction, and returns their errors.
func (s *Store) sealGroup(ctx context.Context, group []state.Seal) []error {
	current, err := s.sealBetweenCommits(ctx, group)
	errs := make([]error, len(group))
	for i, seal := range group {
		if err != nil {
			errs[i] = fmt.Errorf("state: the seal of shard %s with epoch %d %s: %w", seal.Shard, seal.Fence.Epoch,
				pgclient.Outcome(err), err)
		} else if fence, refused := current[i+1]; refused {
			errs[i] = &state.FencedError{Shard: seal.Shard, Current: fence}
		}
	}
	return errs
}

// sealBetweenCommits repeats sendSeals until it has got its locks, or ctx ends.
//
// Row locks are not fair in PostgreSQL: as long as new commits share a lock, they overtake a seal that waits for it. The lock of the table
// is fair, so all commits of all nodes wait behind it. A seal asks for that one only if it was overtaken: it still waits, although all
// transactions that it has watched have ended within longestCommit.
func (s *Store) sealBetweenCommits(ctx context.Context, group []state.Seal) (map[int]state.Fence, error) {
	var watched []string
	var watchedSince time.Time
	wasOvertaken := false
	for {
		current, err := s.sendSeals(ctx, group, wasOvertaken)
		code := pgclient.Code(err)
		hasTimedOut := code == lockNotAvailable || code == queryCanceled
		if !hasTimedOut || ctx.Err() != nil {
			return current, err
		}

		running, err := pgclient.Query(ctx, s.connections, pgclient.All(pgx.RowTo[string]), inSchema(s.schema, listRunning))
		if err != nil {
			return nil, err
		}
		haveEnded := !slices.ContainsFunc(running, func(transaction string) bool { return slices.Contains(watched, transaction) })
		wasOvertaken = haveEnded && time.Since(watchedSince) < longestCommit
		if haveEnded {
			watched = running
			watchedSince = time.Now()
		}
	}
}

// longestCommit is the time after which a commit counts as blocked. The statements of the program may take 2 s.
const longestCommit = 2500 * time.Millisecond

// listRunning lists the transactions for which a lock of the whole table would wait. Every role may ask.
const listRunning = `
select virtualtransaction from pg_catalog.pg_locks
where relation = '{schema}.fences'::regclass and granted and mode <> 'AccessShareLock'
  and database = (select oid from pg_catalog.pg_database where datname = current_database())`

// limitRows bounds an attempt with row locks. The lock_timeout in seal_v4 begins again for each shard. The function cannot set this limit,
// because a running statement keeps its timeout.
const limitRows = `select set_config('statement_timeout', '1s', true)`

// limitTable bounds how long other commits wait behind the lock of the table, if a commit has got blocked since listRunning.
const limitTable = `select set_config('lock_timeout', $1::bigint::text, true)`

// sendSeals calls seal_v4, with or without a lock of the whole table. It returns the stored fences of the shards that
// were refused. The map's keys are positions in the group, starting with 1.
func (s *Store) sendSeals(ctx context.Context, group []state.Seal, table bool) (map[int]state.Fence, error) {
	var kinds, sessions [][]byte
	var shards []int64
	var epochs []string
	for _, seal := range group {
		kinds = append(kinds, []byte(seal.Shard.Kind))
		shards = append(shards, int64(seal.Shard.Number))
		epochs = append(epochs, encodeEpoch(seal.Fence.Epoch))
		sessions = append(sessions, []byte(seal.Fence.Session))
	}
	var current map[int]state.Fence
	err := s.connections.Send(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		var batch pgx.Batch // one transaction, and one round trip
		if table {
			batch.Queue(limitTable, longestCommit.Milliseconds())
		} else {
			batch.Queue(limitRows)
		}
		current = make(map[int]state.Fence)
		batch.Queue(s.sql.seal, kinds, shards, epochs, sessions, table).Query(func(rows pgx.Rows) error {
			var at int
			var epoch *string
			var session []byte
			_, err := pgx.ForEachRow(rows, []any{&at, &epoch, &session}, func() (err error) {
				current[at], err = decodeFence(epoch, session)
				return err
			})
			return err
		})
		return c.SendBatch(ctx, &batch).Close()
	})
	return current, err
}
