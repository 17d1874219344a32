package etcdstate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/internal/loads"
)

const (
	// scanKeys is the number of keys that Scan reads in one request. Etcd limits a response only by the number of keys,
	// and a value can have 1.5 MiB.
	scanKeys = 64
	// scanBytes is the size of a page at which Scan stops.
	scanBytes = 4 << 20
	// maxSorted is how many entries etcd may sort for a descending page, in addition to the page.
	maxSorted = 1000
	// maxParts is the number of ranges that etcd counts in one request. It allows 128 operations.
	maxParts = 100
)

// Agenda implements state.Store. Its range read is linearizable, so it returns every commit that was applied before.
// Etcd sorts by the bytes of the escaped keys, which is the same order as that by actor key.
func (s *Store) Agenda(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Entry, error) {
	if err := s.refuse(state.CheckList(shard, limit)); err != nil {
		return nil, err
	}
	from, end := s.keys.agendasAfter(shard, after)
	found, err := s.latestPage(ctx, keyPage{from: from, end: end, limit: limit})
	if err != nil {
		return nil, fmt.Errorf("state: the agendas of shard %s could not be listed: %w", shard, err)
	}
	list := make([]state.Entry, len(found.Kvs))
	skip := len(s.keys.agendas(shard))
	for i, kv := range found.Kvs {
		agenda, err := decodeAgenda(kv.Value)
		if err != nil {
			return nil, err
		}
		list[i] = state.Entry{Key: unescape(string(kv.Key[skip:])), Agenda: agenda}
	}
	list, err = (format1Data{s}).withOld(ctx, list, shard, after, limit)
	if err != nil {
		return nil, fmt.Errorf("state: the agendas of shard %s could not be listed: %w", shard, err)
	}
	return list, nil
}

// AgendaShards implements state.Store. Each transaction reads one key for each of up to 100 neighbouring shards, and
// the first key after them. So it skips the other agendas of each shard, and gaps between the shards that have agendas.
func (s *Store) AgendaShards(ctx context.Context, kind string, from uint32, limit int) ([]uint32, error) {
	if err := s.refuse(state.CheckList(state.Shard{Kind: kind}, limit)); err != nil {
		return nil, err
	}
	var list []uint32
	for next, more := from, true; more && len(list) < limit; {
		resp, err := s.send(ctx, clientv3.OpTxn(nil, s.keys.firstAgendas(kind, next), nil))
		if err != nil {
			return nil, fmt.Errorf("state: the shards of %s with agendas could not be listed: %w", kind, err)
		}
		more = false
		for i, r := range resp.Responses {
			for _, kv := range r.GetResponseRange().Kvs {
				number, err := s.keys.agendaShard(kind, string(kv.Key))
				if err != nil {
					return nil, err
				}
				if i == neighbours {
					next = number
					more = true
				} else {
					list = append(list, number)
				}
			}
		}
	}
	return list[:min(len(list), limit)], nil
}

// view reads several ranges at one revision of etcd. The first request is linearizable, and its revision is used for
// the later ones.
type view struct {
	store *Store
	// revision is 0 before the first request.
	revision int64
	// witness is read with the first request. It may be nil.
	witness *state.Witness
}

// read returns the keys of each range.
func (v *view) read(ctx context.Context, ranges ...clientv3.Op) ([]*pb.RangeResponse, error) {
	for i := range ranges {
		clientv3.WithRev(v.revision)(&ranges[i])
	}
	ops := ranges
	if v.witness != nil {
		ops = append(slices.Clip(ops), clientv3.OpGet(v.store.keys.record(v.witness.Actor), clientv3.WithKeysOnly()))
	}
	resp, err := v.store.send(ctx, clientv3.OpTxn(nil, ops, nil))
	if err != nil {
		return nil, err
	}
	if v.revision == 0 {
		v.revision = resp.Header.Revision
	}
	found := make([]*pb.RangeResponse, len(ops))
	for i, r := range resp.Responses {
		found[i] = r.GetResponseRange()
	}
	if v.witness != nil {
		var record state.Snapshot
		for _, kv := range found[len(ranges)].Kvs {
			add(&record, "", kv)
		}
		v.witness.Report(record.Version)
		v.witness = nil
	}
	return found[:len(ranges)], nil
}

// page reads the first keys of one range.
func (v *view) page(ctx context.Context, p keyPage) (*pb.RangeResponse, error) {
	found, err := v.first(ctx, p)
	if err != nil {
		return nil, err
	}
	return found[0], nil
}

// latestPage reads a page at the latest revision.
func (s *Store) latestPage(ctx context.Context, p keyPage) (*pb.RangeResponse, error) {
	for {
		if found, err := s.latest().page(ctx, p); !errors.Is(err, rpctypes.ErrCompacted) { // the revision was removed between two requests
			return found, err
		}
	}
}

// latest returns a view of the revision at its first request.
func (s *Store) latest() *view { return &view{store: s} }

// viewOf is latest for a range of an index.
func (s *Store) viewOf(r state.Range) *view { return &view{store: s, witness: r.Witness} }

// Find implements state.Store.
func (s *Store) Find(ctx context.Context, r state.Range) ([]state.Found, error) {
	if err := s.refuse(r.Check()); err != nil {
		return nil, err
	}
	for {
		if list, err := s.viewOf(r).find(ctx, r); !errors.Is(err, rpctypes.ErrCompacted) { // the revision was removed between two requests
			return list, err
		}
	}
}

// find returns the entries in a range.
func (v *view) find(ctx context.Context, r state.Range) ([]state.Found, error) {
	from, end := v.store.keys.indexRange(r)
	if from >= end {
		return nil, nil
	}
	kvs, err := v.keys(ctx, from, end, r.Limit, r.Descending)
	if err != nil {
		return nil, fmt.Errorf("state: index %s of %s could not be read: %w", r.Index, r.Kind, err)
	}
	list := make([]state.Found, len(kvs))
	for i, kv := range kvs {
		list[i], err = v.store.keys.found(r.Kind, r.Index, string(kv.Key))
		if err != nil {
			return nil, err
		}
	}
	return list, nil
}

// keys reads the first keys of a range, or the last ones in descending order.
//
// For the last ones, etcd reads and sorts the whole range, whatever the limit is. So keys first searches a shorter range by
// counting keys. Etcd counts in memory, and the first count covers the whole range. The search takes about one request
// for each byte in which the last keys differ from the others. If the range has few keys, one request is enough.
func (v *view) keys(ctx context.Context, from, end string, limit int, descending bool) (_ []*mvccpb.KeyValue, err error) {
	if !descending {
		found, err := v.page(ctx, keyPage{from: from, end: end, limit: limit, keysOnly: true})
		return found.GetKvs(), err
	}
	from, err = lastPart(from, end, limit, func(bounds []string) ([]int64, error) { return v.count(ctx, bounds...) })
	if err != nil {
		return nil, err
	}
	found, err := v.read(ctx, clientv3.OpGet(from, clientv3.WithRange(end), clientv3.WithLimit(int64(limit)), clientv3.WithKeysOnly(),
		clientv3.WithSort(clientv3.SortByKey, clientv3.SortDescend)))
	if err != nil {
		return nil, err
	}
	return found[0].Kvs, nil
}

// count returns the numbers of keys between neighbouring bounds.
func (v *view) count(ctx context.Context, bounds ...string) ([]int64, error) {
	counts := make([]clientv3.Op, len(bounds)-1)
	for i := range counts {
		counts[i] = clientv3.OpGet(bounds[i], clientv3.WithRange(bounds[i+1]), clientv3.WithCountOnly())
	}
	found, err := v.read(ctx, counts...)
	list := make([]int64, len(found))
	for i := range found {
		list[i] = found[i].Count
	}
	return list, err
}

// lastPart returns the start of a range that ends at end. It contains the last limit keys of the given range, or all of
// them, and at most maxSorted other keys. The function count returns the number of keys between neighbouring bounds.
func lastPart(from, end string, limit int, count func(bounds []string) ([]int64, error)) (string, error) {
	missing := int64(limit)
	for {
		bounds := split(from, end)
		counts, err := count(bounds)
		if err != nil {
			return "", err
		}
		i := len(counts) - 1
		for ; i > 0 && counts[i] < missing; i-- {
			missing -= counts[i]
		}
		if counts[i] <= missing+maxSorted || len(counts) == 1 {
			return bounds[i], nil
		}
		from, end = bounds[i], bounds[i+1]
	}
}

// split returns from, end, and bounds between them, in order. The bounds differ in the first byte in which keys of the
// range can differ. Without bounds, the range contains only the key from.
func split(from, end string) []string {
	at := 0
	for at < len(from) && from[at] == end[at] {
		at++
	}
	last := int(end[at]) // the last value of the byte at this position
	if len(end) == at+1 {
		last--
	}
	first := func() int { // the first value that makes a bound greater than from
		if at == len(from) {
			return 0
		}
		return int(from[at]) + 1
	}
	for ; first() > last; last = 0xff {
		if at == len(from) {
			return []string{from, end}
		}
		at++
	}
	step := (last-first())/maxParts + 1
	bounds := []string{from}
	for b := first(); b <= last; b += step {
		bounds = append(bounds, from[:at]+string([]byte{byte(b)}))
	}
	return append(bounds, end)
}

// Scan implements state.Store. It reads the shard's records and rows in order, all at one revision, and stops after
// scanBytes. An actor whose last rows are still missing is then left to the next page, unless it is the only one.
func (s *Store) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	if err := s.refuse(state.CheckList(shard, limit)); err != nil {
		return nil, err
	}
	list, err := s.scan(ctx, s.latest(), shard, after, limit)
	for errors.Is(err, rpctypes.ErrCompacted) {
		list, err = s.scan(ctx, s.latest(), shard, after, limit)
	}
	if err != nil {
		return nil, fmt.Errorf("state: the actors of shard %s could not be read: %w", shard, err)
	}
	return list, nil
}

func (s *Store) scan(ctx context.Context, v *view, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	cut := loads.CutOf(ctx)
	all := s.keys.actors(shard)
	from := clientv3.GetPrefixRangeEnd(all + escape(after) + terminator)
	end := clientv3.GetPrefixRangeEnd(all)
	var list []state.Stored
	for size := 0; ; {
		found, err := v.page(ctx, keyPage{from: from, end: end, limit: scanKeys})
		if err != nil {
			return nil, err
		}
		for _, kv := range found.Kvs {
			key, name, _ := strings.Cut(string(kv.Key[len(all):]), terminator)
			if name == "" {
				if len(list) == limit {
					return list, nil
				}
				list = append(list, state.Stored{Key: unescape(key)})
			}
			add(&list[len(list)-1].Snapshot, name, kv)
			size += len(kv.Key) + len(kv.Value)
		}
		if !found.More {
			return list, nil
		}
		if size >= scanBytes && len(list) > 1 {
			return slices.Delete(list, len(list)-1, len(list)), nil
		}
		last := &list[len(list)-1]
		from = all + escape(last.Key) + terminator + behindCut(last.Rows, cut)
	}
}

// Fences implements state.Store. It orders the shards by the text of their keys.
func (s *Store) Fences(ctx context.Context, after state.Shard, limit int) ([]state.Seal, error) {
	if err := s.refuse(state.CheckLimit(limit)); err != nil {
		return nil, err
	}
	from := s.keys.fences()
	if after != (state.Shard{}) {
		from = s.keys.fence(after) + "\x00"
	}
	found, err := s.latestPage(ctx, keyPage{from: from, end: clientv3.GetPrefixRangeEnd(s.keys.fences()), limit: limit})
	if err != nil {
		return nil, fmt.Errorf("state: the fences could not be listed: %w", err)
	}
	var list []state.Seal
	for _, kv := range found.Kvs {
		kind, text, _ := strings.Cut(strings.TrimPrefix(string(kv.Key), s.keys.fences()), "/")
		number, err := strconv.ParseUint(text, 10, 32)
		if err != nil {
			return nil, fmt.Errorf("state: the key of a fence in etcd is damaged: %q", kv.Key)
		}
		fence, err := decodeFence(kv.Value)
		if err != nil {
			return nil, err
		}
		list = append(list, state.Seal{Shard: state.Shard{Kind: kind, Number: uint32(number)}, Fence: fence})
	}
	return list, nil
}

const (
	// readPage is the number of index entries that Read finds at once.
	readPage = 4096
	// readActors is the number of actors in one request. Each needs two of etcd's 128 operations.
	readActors = 64
)

// Read implements state.Store. All requests read the revision of the first one, so Read fails if etcd compacts that meanwhile.
func (s *Store) Read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) error {
	if err := s.refuse(r.Check()); err != nil {
		return err
	}
	v := s.viewOf(r)
	for left := r.Limit; ; {
		r.Limit = min(left, readPage)
		page, err := v.find(ctx, r)
		if err != nil {
			return err
		}
		for part := range slices.Chunk(page, readActors) {
			if more, err := v.actors(ctx, part, row, yield); !more {
				return err
			}
		}
		left -= len(page)
		if left == 0 || len(page) < r.Limit {
			return nil
		}
		r = r.Behind(page[len(page)-1].Position())
	}
}

// actors reads the actors of some entries for Read.
func (v *view) actors(ctx context.Context, entries []state.Found, row string, yield func(state.FoundActor) bool) (more bool, err error) {
	reads := make([]clientv3.Op, 0, 2*len(entries))
	for _, e := range entries {
		record := v.store.keys.record(e.Actor)
		reads = append(reads, clientv3.OpGet(record), clientv3.OpGet(record+row))
	}
	found, err := v.read(ctx, reads...)
	if err != nil {
		return false, fmt.Errorf("state: the actors of %s could not be read: %w", entries[0].Actor.Shard.Kind, err)
	}
	for i, e := range entries {
		a := state.FoundActor{Found: e}
		for n, name := range []string{"", row} {
			for _, kv := range found[2*i+n].Kvs {
				add(&a.Snapshot, name, kv)
			}
		}
		if a.Version != 0 && !yield(a) {
			return false, nil
		}
	}
	return true, nil
}

// Count implements state.Store. etcd counts the keys in its memory.
func (s *Store) Count(ctx context.Context, r state.Range) (int, error) {
	from, end := s.keys.indexRange(r)
	if err := s.refuse(r.Check()); err != nil || from >= end {
		return 0, err
	}
	counts, err := s.viewOf(r).count(ctx, from, end)
	if err != nil {
		return 0, fmt.Errorf("state: index %s of %s could not be counted: %w", r.Index, r.Kind, err)
	}
	return int(counts[0]), nil
}
