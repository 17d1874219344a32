package etcdstate

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sort"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

// TestLastPart checks the search for a short range that contains the last keys.
func TestLastPart(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	r := rand.New(rand.NewPCG(1, 2))
	for name, key := range map[string]func(i int) string{
		"numbers": func(i int) string { return fmt.Sprintf("order-2026-%08d", i) },
		"bytes": func(int) string {
			b := make([]byte, 1+r.IntN(6))
			for i := range b {
				b[i] = []byte{0, 1, 0x7f, 0xfe, 0xff}[r.IntN(5)]
			}
			return string(b)
		},
		"prefixes of each other": func(i int) string { return strings.Repeat("\xff", i/20) + fmt.Sprint(i%20) },
	} {
		t.Run(name, func(t *testing.T) {
			keys := make([]string, 20000)
			for i := range keys {
				keys[i] = "p/" + key(i)
			}
			slices.Sort(keys)
			keys = slices.Compact(keys)
			for range 50 {
				a := r.IntN(len(keys))
				b := r.IntN(len(keys))
				testLastPart(t, keys, keys[min(a, b)], keys[max(a, b)]+"\x00", 1+r.IntN(300))
			}
			testLastPart(t, keys, "p/", "p0", 1)
			testLastPart(t, keys, "p/", "p0", len(keys)+1)
			testLastPart(t, keys, "p/", "p/\x00", 1)
		})
	}
}

func testLastPart(t *testing.T, keys []string, from, end string, limit int) {
	t.Helper()
	requests := 0
	number := func(from, end string) int { return sort.SearchStrings(keys, end) - sort.SearchStrings(keys, from) }
	start, err := lastPart(from, end, limit, func(bounds []string) (counts []int64, err error) {
		requests++
		if len(bounds)-1 > 128 || !slices.IsSorted(bounds) {
			t.Fatalf("the bounds of %d counts are %.200q", len(bounds)-1, bounds)
		}
		for i, b := range bounds[1:] {
			counts = append(counts, int64(number(bounds[i], b)))
		}
		return counts, nil
	})
	total := number(from, end)
	part := number(start, end)
	if err != nil || start < from || part < min(limit, total) || part > limit+maxSorted {
		t.Fatalf("the last %d of %d keys from %q to %q: %d keys from %q, %v", limit, total, from, end, part, start, err)
	}
	if most := 2 + 2*len(keys[len(keys)-1]); requests > most || (total <= maxSorted && requests > 1) {
		t.Errorf("%d requests to find the last %d of %d keys", requests, limit, total)
	}
}

// TestCompactedRead checks that lists start again if etcd removes their revision between two requests, and that all
// requests read the revision of the first.
func TestCompactedRead(t *testing.T) {
	shard := state.Shard{Kind: "k", Number: 1}
	for name, list := range map[string]func(ctx context.Context, s *Store) error{
		"Find": func(ctx context.Context, s *Store) error {
			_, err := s.Find(ctx, state.Range{Kind: "k", Index: "i", Descending: true, Limit: 1})
			return err
		},
		"Scan": func(ctx context.Context, s *Store) error {
			_, err := s.Scan(ctx, shard, "", 1)
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := &fakeRange{record: []byte(keyspace("/cajun/test/").record(state.Actor{Shard: shard, Key: "a"}))}
			store, _ := connectTo(t, f)
			if err := list(t.Context(), store); !errors.Is(err, state.ErrTooLarge) {
				t.Errorf("got %v, want the last answer", err)
			}
			if want := []int64{0, 7, 0, 7}; !slices.Equal(f.revisions, want) {
				t.Errorf("the requests read revisions %v, want %v", f.revisions, want)
			}
		})
	}
}

// fakeRange is an etcd server at revision 7 with one record and more to read. It refuses each second request.
type fakeRange struct {
	pb.UnimplementedKVServer
	record    []byte
	revisions []int64
}

func (f *fakeRange) Txn(_ context.Context, r *pb.TxnRequest) (*pb.TxnResponse, error) {
	f.revisions = append(f.revisions, r.Success[0].GetRequestRange().Revision)
	switch len(f.revisions) {
	case 2:
		return nil, rpctypes.ErrGRPCCompacted
	case 4:
		return nil, rpctypes.ErrGRPCTooManyOps
	}
	resp := &pb.TxnResponse{Header: &pb.ResponseHeader{Revision: 7}, Succeeded: true}
	for range r.Success {
		found := &pb.RangeResponse{Count: 1, More: true, Kvs: []*mvccpb.KeyValue{{Key: f.record, Version: 1}}}
		resp.Responses = append(resp.Responses, &pb.ResponseOp{Response: &pb.ResponseOp_ResponseRange{ResponseRange: found}})
	}
	return resp, nil
}
