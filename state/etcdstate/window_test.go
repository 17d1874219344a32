package etcdstate

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"sort"
	"strings"
	"sync/atomic"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

// countingKV is an etcd server with sorted keys. It adds up how many keys etcd would count.
type countingKV struct {
	pb.UnimplementedKVServer
	keys              []string
	counted, requests atomic.Int64
}

func (f *countingKV) Txn(_ context.Context, txn *pb.TxnRequest) (*pb.TxnResponse, error) {
	f.requests.Add(1)
	resp := &pb.TxnResponse{Header: &pb.ResponseHeader{Revision: 7}, Succeeded: true}
	for _, op := range txn.Success {
		r := op.GetRequestRange()
		found := new(pb.RangeResponse)
		if len(r.RangeEnd) > 0 {
			keys := f.keys[sort.SearchStrings(f.keys, string(r.Key)):sort.SearchStrings(f.keys, string(r.RangeEnd))]
			found.Count, found.More = int64(len(keys)), int64(len(keys)) > r.Limit
			for _, key := range keys[:min(found.Count, r.Limit)] {
				found.Kvs = append(found.Kvs, &mvccpb.KeyValue{Key: []byte(key), Value: make([]byte, agendaSize), Version: 1})
			}
		}
		f.counted.Add(found.Count)
		resp.Responses = append(resp.Responses, &pb.ResponseOp{Response: &pb.ResponseOp_ResponseRange{ResponseRange: found}})
	}
	return resp, nil
}

// pagedList is a list of the store. key returns the key in etcd for a name, and page reads the names after one.
type pagedList struct {
	key  func(name string) string
	page func(s *Store, after string) ([]string, error)
}

func namesOf[T any](list []T, name func(T) string) (names []string) {
	for _, item := range list {
		names = append(names, name(item))
	}
	return names
}

func pagedLists(ctx context.Context, limit int) map[string]pagedList {
	k := keyspace("/cajun/test/")
	shard := state.Shard{Kind: "k", Number: 1}
	actor := func(key string) state.Actor { return state.Actor{Shard: shard, Key: key} }
	return map[string]pagedList{
		"Scan": {func(name string) string { return k.record(actor(name)) }, func(s *Store, after string) ([]string, error) {
			list, err := s.Scan(ctx, shard, after, limit)
			return namesOf(list, func(a state.Stored) string { return a.Key }), err
		}},
		"Agenda": {func(name string) string { return k.agenda(actor(name)) }, func(s *Store, after string) ([]string, error) {
			list, err := s.Agenda(ctx, shard, after, limit)
			return namesOf(list, func(e state.Entry) string { return e.Key }), err
		}},
		"Find": {func(name string) string { return k.indexEntry(actor(name), state.IndexEntry{Index: "i"}) },
			func(s *Store, after string) ([]string, error) {
				list, err := s.Find(ctx, state.Range{Kind: "k", Index: "i", From: state.Position{Key: after}.Next(), Limit: limit})
				return namesOf(list, func(f state.Found) string { return f.Actor.Key }), err
			}},
		"Rows": {func(name string) string { return k.rows(actor("a"), 5) + name }, func(s *Store, after string) ([]string, error) {
			rest := state.Span{From: after + "\x00", To: state.EndOfKeys}
			page, err := s.Rows(ctx, state.RowQuery{Actor: actor("a"), Collection: 5, Spans: []state.Span{rest}, Limit: limit})
			return namesOf(page.Rows, func(r state.Row) string { return r.Name }), err
		}},
	}
}

// TestLargeRange reads large ranges page by page. The pages are complete, and etcd does not count the whole rest for each.
func TestLargeRange(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	const n, limit = 30_000, 60
	for shape, nameOf := range map[string]func(i int) string{
		"numbers": func(i int) string { return fmt.Sprint("hall/seat-", i) },
		"random":  func(i int) string { return fmt.Sprintf("%x", sha256.Sum224(fmt.Append(nil, i))) },
		"groups":  func(i int) string { return fmt.Sprint(i%5, strings.Repeat("\xff", 1+i%5*5), i) },
	} {
		names := make([]string, n)
		for i := range names {
			names[i] = nameOf(i)
		}
		slices.Sort(names)
		for method, list := range pagedLists(t.Context(), limit) {
			if method != "Scan" && shape != "numbers" {
				continue
			}
			t.Run(shape+"/"+method, func(t *testing.T) {
				t.Parallel()
				f := &countingKV{keys: append(namesOf(names, list.key), "/cajun/test0")}
				store, _ := connectTo(t, f)
				store.upgraded.Store(true)
				for at, after := 0, ""; at <= n; at += limit {
					page, err := list.page(store, after)
					if want := names[at:min(at+limit, n)]; err != nil || !slices.Equal(page, want) {
						t.Fatalf("the page after %q is %q, %v; want %q", after, page, err, want)
					}
					after = names[min(at+limit, n)-1]
				}
				// Without windows, etcd counts each key n/limit/2 times.
				if counted, requests := f.counted.Load(), f.requests.Load(); counted > 70*n || requests > 3*n/limit {
					t.Errorf("etcd has counted each key %d times, in %d requests for %d pages", counted/n, requests, n/limit)
				}
			})
		}
	}
}
