package placement

import (
	"context"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// recordDelay is the minimum time after which a node also searches for shards without records, if a longer running node has not
// left. A random delay of up to the same length is added, so that the nodes do not search at the same time.
const recordDelay = 5 * time.Minute

// agendaPage is the number of shards in one request to the state store. A store may need a round trip for each shard,
// and must finish within storeTimeout.
const agendaPage = 100

// unrecorded writes a record for each shard of a kind that has an agenda and no record. Such shards exist after the
// metadata store was lost or restored from an older backup. The record makes the shard an orphan, which a node then
// claims. Without a record, the shard's timers and stored messages would wait until the next call to one of its actors.
type unrecorded struct {
	cfg     Config
	peers   peers
	records *recordStore
	kind    string
	shards  int
}

// record writes the records, unless ctx ends first. The oldest member that hosts the kind does this immediately. The others
// do it some minutes later, because the oldest one may not reach the state store. Each node retries after errors, with
// delays that grow to about 30 seconds.
func (u *unrecorded) record(ctx context.Context) {
	if !u.awaitOldest(ctx, recordDelay+rand.N(recordDelay)) {
		return
	}
	backoff := sleep.Backoff{First: 100 * time.Millisecond, Longest: 30 * time.Second, Jitter: sleep.AroundStep}
	task := stall.Task{Work: stall.Timers, Subject: u.kind}
	defer u.cfg.Stalled.Note(task, nil)
	for attempt := 1; ; attempt++ {
		written, err := u.recordMissing(ctx)
		u.cfg.Stalled.Note(task, err)
		if written > 0 {
			u.cfg.Logger.Warn("shards with timers or stored messages had no record, as after a restore of the metadata store; "+
				"nodes claim them now",
				"kind", u.kind, "shards", written)
		}
		if err == nil || ctx.Err() != nil {
			return
		}
		u.cfg.Logger.Warn("cannot look for shards that have timers or stored messages and no record; retrying", "kind",
			u.kind,
			"error", err)
		if !backoff.Wait(ctx, attempt) {
			return
		}
	}
}

// awaitOldest waits until this node is the oldest member that hosts the kind, but at most for the given time. It
// returns false if ctx ends first.
func (u *unrecorded) awaitOldest(ctx context.Context, patience time.Duration) bool {
	left, cancel := u.cfg.View.Subscribe(member.Left)
	defer cancel()
	timeout := time.After(patience)
	for !u.peers.oldestHost(u.kind) {
		select {
		case <-left:
		case <-timeout:
			return true
		case <-ctx.Done():
			return false
		}
	}
	return true
}

// recordMissing writes the missing records, and returns their number. It reads pages from the state store, starting
// with the first shard without a record.
func (u *unrecorded) recordMissing(ctx context.Context) (written int, err error) {
	for from, more := u.firstUnrecorded(0); more; from, more = u.firstUnrecorded(from) {
		ctx, cancel := context.WithTimeout(ctx, storeTimeout)
		page, err := u.cfg.State.AgendaShards(ctx, u.kind, from, agendaPage)
		cancel()
		if err != nil {
			return written, err
		}
		n, err := u.recordAll(page)
		written += n
		if err != nil || len(page) < agendaPage {
			return written, err
		}
		from = page[len(page)-1] + 1
	}
	return written, nil
}

// firstUnrecorded returns the first shard without a record in the table, starting with the shard from.
func (u *unrecorded) firstUnrecorded(from uint32) (number uint32, ok bool) {
	for ; int64(from) < int64(u.shards); from++ {
		if _, found := u.cfg.Table.Lookup(u.kind, from); !found {
			return from, true
		}
	}
	return 0, false
}

// recordAll writes a record for each of the shards that has none.
func (u *unrecorded) recordAll(numbers []uint32) (int, error) {
	var work errgroup.Group
	var written atomic.Int32
	for _, number := range numbers {
		if _, found := u.cfg.Table.Lookup(u.kind, number); found || int64(number) >= int64(u.shards) {
			continue
		}
		work.Go(func() error {
			conds := []metadata.Cond{u.cfg.Session.Present(), metadata.Absent(u.cfg.Space.Shard(u.kind, number))}
			_, applied, err := u.records.write(state.Shard{Kind: u.kind, Number: number}, conds, Unowned())
			if applied {
				written.Add(1)
			}
			return err
		})
	}
	err := work.Wait()
	return int(written.Load()), err
}
