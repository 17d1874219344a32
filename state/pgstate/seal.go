package pgstate

import (
	"context"
	"fmt"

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
// A seal waits for running commits under the old fence, and for those that have locked its session. Row locks are not fair in
// PostgreSQL: as long as new commits share a lock, they overtake a seal that waits for it. So after a quarter of a second for one lock, or
// a second for all, the seal starts again with a lock of the whole table. Running commits can then finish, and new commits of all shards
// wait until the seal is done.
func (s *Store) Seal(ctx context.Context, all []state.Seal) []error {
	ctx, leave, err := s.connections.Enter(ctx)
	if err == nil {
		defer leave()
	}
	return seals.InGroups(all, maxSeals, err, func(group []state.Seal) []error { return s.sealGroup(ctx, group) })
}

// sealGroup sends seals in one transaction, and returns their errors.
func (s *Store) sealGroup(ctx context.Context, group []state.Seal) []error {
	current, err := s.sendSeals(ctx, group, false)
	if code := pgclient.Code(err); code == lockNotAvailable || (code == queryCanceled && ctx.Err() == nil) {
		current, err = s.sendSeals(ctx, group, true)
	}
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

// limitSeal bounds the first attempt of a seal. The lock_timeout in seal_v4 begins again for each shard. The function cannot set this
// limit, because a running statement keeps its timeout.
const limitSeal = `select set_config('statement_timeout', '1s', true)`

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
		if !table {
			batch.Queue(limitSeal)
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
