package data

import (
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/internal/extend"
	keepv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1/keepv1cajun"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

// TestKeyAmongMany hides an idempotency key of v0.3.0 behind more keys than a load returns. It must be honoured, and deleted a day later.
func TestKeyAmongMany(t *testing.T) { t.Run("v0.3.0", keyAmongMany) }

func keyAmongMany(t *testing.T) {
	cfg, client := etcd(t, "v0.3.0/etcd.txt")
	at := time.Date(2026, 12, 26, 7, 20, 0, 0, time.UTC)
	node, store := startAt(t, cfg, client, at, Hosts()), etcdStore(t, client)
	add := func(key string, n int64) (*keepv1.AddResponse, error) {
		return keepv1cajun.NewKeeperPid(node, "a").Add(cajun.WithIdempotencyKey(t.Context(), key), &keepv1.AddRequest{N: n})
	}
	var calls sync.WaitGroup
	for i := range journal.FirstRows {
		calls.Go(func() {
			if _, err := add(fmt.Sprint("earlier-", i), 0); err != nil {
				t.Error(err)
			}
		})
	}
	calls.Wait()
	node.Close()

	node, err := cajun.Start(t.Context(), cajunetcd.With(cfg), Hosts(), cajun.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	if r, err := add("order-1", 7); err != nil || r.GetSum() != 7 {
		t.Errorf("a repeat of the call returned %v, %v", r, err)
	}
	keys := func() (n int) {
		for shard := range uint32(8) {
			page, err := store.Rows(t.Context(), state.RowQuery{Spans: []state.Span{state.PrefixSpan("k/")}, Limit: 1000,
				Actor: state.Actor{Shard: state.Shard{Kind: keepv1cajun.KeeperKind, Number: shard}, Key: "a"}})
			if err != nil {
				t.Fatal(err)
			}
			n += len(page.Rows)
		}
		return n
	}
	if n := keys(); n != journal.FirstRows+1 {
		t.Fatalf("the store has %d keys", n)
	}
	clock := engine.PartsOf(extend.Engine(node)).Actors().Clock
	if err := clock.AdvanceTo(t.Context(), clock.Now()+int64(27*time.Hour)); err != nil {
		t.Fatal(err)
	}
	waitFor(t, func() error {
		if n := keys(); n > 0 {
			return fmt.Errorf("the store still has %d keys", n)
		}
		return nil
	})
}
