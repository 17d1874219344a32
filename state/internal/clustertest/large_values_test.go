//go:build slow

package clustertest

import (
	"bytes"
	"context"
	"errors"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

type (
	blob     = wrapperspb.BytesValue
	document struct{ isReleased *wrapperspb.BoolValue }
)

// largeBlob returns nearly 4 MiB that no store can compress.
func largeBlob(seed byte) *blob {
	b := make([]byte, 4<<20-5<<10)
	_, _ = rand.NewChaCha8([32]byte{seed}).Read(b)
	return &blob{Value: b}
}

// TestLargeValues has a process with a large request, result and reply. Its node is killed while it waits, and again after its end.
func TestLargeValues(t *testing.T) {
	eachStore(t, func(t *testing.T, store state.Store) {
		kind := &cajun.Kind{Name: "test.v1.Document", Delivery: guarantee.ExactlyOnce, Shards: 1}
		convert := cajun.NewMethod[*blob, *blob](kind, "Convert", cajun.MethodOptions{Process: true})
		release := cajun.NewMethod[*blob, *blob](kind, "Release", cajun.MethodOptions{})
		request := largeBlob(1)
		result := largeBlob(2)
		reply := largeBlob(3)
		var fetched atomic.Int64
		var waits atomic.Bool
		c := cajuntest.Start(t, 1, cajun.WithState(store), cajun.HostWithState(kind,
			func(_ *cajun.Self, s *wrapperspb.BoolValue) (*document, error) { return &document{s}, nil },
			cajun.Handle(release, func(d *document, _ context.Context, r *blob) (*blob, error) { d.isReleased.Value = true; return r, nil }),
			cajun.HandleProcessWithReply(convert, func(p *cajun.Process[*document], r *blob) (*blob, error) {
				got, err := cajun.Step(p, "fetch", func(context.Context, string) (*blob, error) { fetched.Add(1); return result, nil })
				if err != nil || !bytes.Equal(r.GetValue(), request.GetValue()) || !bytes.Equal(got.GetValue(), result.GetValue()) {
					return nil, cajun.Final(errors.Join(err, errors.New("the request or the result has changed")))
				}
				cajun.Wait(p, "release", time.Hour, func(d *document) (bool, bool) { waits.Store(true); return true, d.isReleased.GetValue() })
				return reply, nil
			})))
		pid := cajun.NewPid(c.Client(), kind, "a")
		ask := func() error {
			got, err := convert.Call(cajun.WithIdempotencyKey(t.Context(), "k"), pid, request)
			if err == nil && !bytes.Equal(got.GetValue(), reply.GetValue()) {
				return errors.New("the reply has changed")
			}
			return err
		}
		first := make(chan error, 1)
		go func() { first <- ask() }()
		pgtest.Until(t, "the process waits", waits.Load)
		c.Kill(0)
		c.Restart(0)
		if _, err := release.Call(t.Context(), pid, new(blob)); err != nil {
			t.Fatal(err)
		}
		if err := <-first; err != nil {
			t.Fatal(err)
		}
		c.Kill(0)
		c.Restart(0)
		if err := ask(); err != nil || fetched.Load() != 1 {
			t.Fatalf("the step has run %d times: %v", fetched.Load(), err)
		}
		pgtest.Until(t, "only the reply is left", func() bool { return piecesOf(t, store, kind) == 32 })
	})
}

// piecesOf counts the pieces of the only actor of a kind.
func piecesOf(t *testing.T, store state.Store, kind *cajun.Kind) int {
	shard := state.Shard{Kind: kind.Name}
	all, err := store.Scan(t.Context(), shard, "", 1)
	if err != nil || len(all) == 0 {
		t.Fatal("the actor cannot be read: ", err)
	}
	headers, err := collection.HeadersIn(all[0].Rows, nil)
	if err != nil {
		t.Fatal(err)
	}
	h, _ := headers.Live(collection.ValuesNumber)
	page, err := store.Rows(t.Context(), state.RowQuery{Actor: state.Actor{Shard: shard, Key: "a"}, Collection: h.ID,
		Spans: []state.Span{state.AllKeys()}, Limit: 100, KeysOnly: true})
	if err != nil {
		t.Fatal(err)
	}
	return len(page.Rows)
}
