//go:build slow

package storecopytest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cmd/cajun/internal/storecopy"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/rowadmin"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// chat starts a node with collections, and appends 300 messages to a room that has had the given number of runs.
func (c *counters) chat(store cajun.Option, runs int64) {
	c.Helper()
	rooms := new(rowadmin.Club)
	node, err := cajun.Start(c.Context(), store, cajun.WithCluster(c.cluster), cajun.WithLogger(slog.New(slog.DiscardHandler)), rooms.Host())
	if err != nil {
		c.Fatal(err)
	}
	defer node.Close()
	rooms.Fill(c, node, "go", 300)
	rooms.Run(c, node, "go", func(ctx context.Context, r *rowadmin.Room) error {
		all, err := r.Messages.Collect(ctx)
		if want := 300 * runs; int64(len(all)) != want || all[0].GetText() != "m1" || all[want-1].GetText() != fmt.Sprint("m", want) {
			c.Errorf("the room has %d messages, want %d", len(all), want)
		}
		return err
	})
	if err := node.Drain(c.Context()); err != nil {
		c.Error(err)
	}
}

// TestGuardIsCopied has the record that releases up to v0.6.0 have written beside collections. It is no valid record of an actor.
func TestGuardIsCopied(t *testing.T) {
	from := memstate.New()
	to := memstate.New()
	guard := state.Actor{Shard: state.Shard{Kind: journal.GuardKind}, Key: "guard"}
	fence := state.Fence{Epoch: 1, Session: "guard"}
	from.Seal(t.Context(), []state.Seal{{Shard: guard.Shard, Fence: fence}})
	commit(t, from, state.Commit{Actor: guard, Fence: fence, Record: []byte{0xff}})

	read, err := storecopy.State(t.Context(), from, to, nil)
	if err != nil || read != sumOf(t, to) {
		t.Errorf("the copy has read %+v, and written %+v: %v", read, sumOf(t, to), err)
	}
}

var (
	large      = state.Actor{Shard: state.Shard{Kind: "chat.v1.Room"}, Key: "large"}
	largeFence = state.Fence{Epoch: 1, Session: "s"}
)

const largeCollection = 1 << 32

// fillLarge writes an actor with a record that nearly fills a commit, 5,000 rows beside it, and a collection of 5,000 rows, of
// which 1,000 are in a gap.
func fillLarge(t *testing.T) (s *memstate.Store, version uint64) {
	s = memstate.New()
	s.Seal(t.Context(), []state.Seal{{Shard: large.Shard, Fence: largeFence}})
	for ; version < 50; version++ {
		var rows []state.Row
		for i := range uint64(100) {
			rows = append(rows, state.Row{Name: fmt.Sprintf("k/%04d", 100*version+i), Value: make([]byte, 1+i*i)})
		}
		commit(t, s, state.Commit{Actor: large, Fence: largeFence, Version: version, Put: rows,
			Collections: []state.CollectionChange{{Collection: largeCollection, Put: rows}}})
	}
	header, _ := proto.Marshal(&statev1.CollectionHeader{Gaps: collection.EncodeSpans([]state.Span{{From: "k/1000", To: "k/2000"}})})
	record, _ := proto.Marshal(&statev1.ActorRecord{State: make([]byte, s.Limits().Bytes-1000)})
	commit(t, s, state.Commit{Actor: large, Fence: largeFence, Version: version, Record: record,
		Put: []state.Row{{Name: collection.HeaderRow + "\x00\x00\x00\x01\x00\x00\x00\x00", Value: header}}})
	return s, version + 1
}

// shortScan fails if a scan returns a large actor whole.
func shortScan(ctx context.Context, shard state.Shard, after string, limit int, next statetest.ScanFunc) ([]state.Stored, error) {
	all, err := next(ctx, shard, after, limit)
	if len(all) > 0 && len(all[0].Rows) > 1000 {
		return nil, fmt.Errorf("a scan has returned %d rows of one actor", len(all[0].Rows))
	}
	return all, err
}

func TestLargeActor(t *testing.T) {
	from, version := fillLarge(t)
	to := memstate.New()
	read, err := storecopy.State(t.Context(), statetest.Wrap(from, statetest.Hooks{Scan: shortScan}), to, nil)
	if err != nil || read.Rows != 5001+4000 || read != sumOf(t, to) || to.CollectionRows() != 4000 {
		t.Fatalf("the copy has read %+v, and written %d rows of collections: %v", read, to.CollectionRows(), err)
	}
	stored, err := to.Load(t.Context(), large, largeFence)
	if err != nil || len(stored.Rows) != 5001 || len(stored.Record) == 0 {
		t.Fatalf("the target has %d rows beside the record: %v", len(stored.Rows), err)
	}
	commit(t, from, state.Commit{Actor: large, Fence: largeFence, Version: version, Record: stored.Record,
		Collections: []state.CollectionChange{{Collection: largeCollection, Put: []state.Row{{Name: "k/4000", Value: []byte{1}}}}}})
	if sumOf(t, from).Hash == read.Hash {
		t.Error("the hash does not depend on the rows of collections")
	}
}

// TestKeysGetTheirSweep copies an idempotency key to a store that deletes it, and to one in which its actor has to do that.
func TestKeysGetTheirSweep(t *testing.T) {
	from := memstate.New()
	if err := from.Seal(t.Context(), []state.Seal{{Shard: large.Shard, Fence: largeFence}})[0]; err != nil {
		t.Fatal(err)
	}
	commit(t, from, state.Commit{Actor: large, Fence: largeFence, Put: []state.Row{{Name: "k/Add\x00one"}}})
	for want, to := range []state.Store{memstate.New(), statetest.Wrap(memstate.New(), statetest.Hooks{WithoutPruning: true})} {
		if read, err := storecopy.State(t.Context(), from, to, nil); err != nil || read != sumOf(t, to) {
			t.Fatalf("the copy has read %+v: %v", read, err)
		}
		if list, err := to.Agenda(t.Context(), large.Shard, "", 10); err != nil || len(list) != want {
			t.Errorf("the agendas are %v, %v, want %d", list, err, want)
		}
	}
}

// TestStoreWithoutRowsIsRefused has a store like PostgreSQL for a role without rights on the tables of rows.
func TestStoreWithoutRowsIsRefused(t *testing.T) {
	denied := errors.New("permission denied")
	withoutRows := func(s state.Store) state.Store {
		return statetest.Wrap(s, statetest.Hooks{
			Limits: func(l state.Limits) state.Limits {
				l.CollectionRows = 0
				return l
			},
			Rows: func(context.Context, state.RowQuery, statetest.RowsFunc) (state.RowPage, error) {
				return state.RowPage{}, denied
			},
		})
	}
	from := memstate.New()
	fill(t, from)
	to := memstate.New()

	for side, stores := range map[string][2]state.Store{"source": {withoutRows(from), to}, "target": {from, withoutRows(to)}} {
		_, err := storecopy.State(t.Context(), stores[0], stores[1], nil)
		if !errors.Is(err, denied) || !strings.Contains(err.Error(), side) {
			t.Errorf("got %v, want a refusal of the %s", err, side)
		}
	}
	if written := sumOf(t, to); written != sumOf(t, memstate.New()) {
		t.Errorf("the target has %+v", written)
	}
	if _, err := storecopy.Of(t.Context(), withoutRows(from), nil); !errors.Is(err, denied) {
		t.Errorf("the check returns %v", err)
	}
}
