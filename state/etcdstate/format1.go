package etcdstate

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun/internal/store/format1"
	"github.com/cajun-go/cajun/state"
)

// This file converts the data of release v0.1.0. That release wrote the keys of agendas without leading zeros, as
// agendas/<kind>/3/<key>. So etcd did not list them in the order of the shards' numbers. An actor whose rows have an
// old format always has such an agenda.

const (
	// upgradeWorkers is the number of groups of actors that Upgrade converts at a time.
	upgradeWorkers = 8
	// upgradeActors is the number of actors in a group. For each actor, one request reads up to upgradeRows timers and
	// as many dead letters. A row can have 112 KiB.
	upgradeActors, upgradeRows = 30, 8
	// upgradeWrites and upgradeBytes limit one transaction.
	upgradeWrites, upgradeBytes = 100, 512 << 10
)

// format1Data reads and converts the data of release v0.1.0 in a store.
type format1Data struct{ *Store }

// upgrade converts the timers and dead letters of each actor, and then the key of its agenda. Each transaction checks that
// what it replaces is unchanged.
func (s format1Data) upgrade(ctx context.Context, converted func(actors int)) error {
	for kind := ""; ; {
		var err error
		kind, err = s.nextKind(ctx, kind)
		if err != nil || kind == "" {
			s.upgraded.Store(err == nil)
			return err
		}
		for _, r := range s.keys.oldAgendas(kind) {
			if err := s.upgradeRange(ctx, kind, r, converted); err != nil {
				return fmt.Errorf("state: the actors of %s that release v0.1.0 has stored cannot be converted: %w", kind, err)
			}
		}
	}
}

// keyRange is a range of keys, without its end.
type keyRange struct{ from, end string }

// oldAgendas returns the ranges of the old keys of a kind's agendas. Present keys begin with several zeros.
func (k keyspace) oldAgendas(kind string) []keyRange {
	all := k.agendasOfKind(kind)
	return []keyRange{{all + "0/", all + "00"}, {all + "1", all + ":"}}
}

// oldAgendasOf returns the common prefix of the old keys of a shard's agendas.
func (k keyspace) oldAgendasOf(s state.Shard) string {
	return k.agendasOfKind(s.Kind) + strconv.FormatUint(uint64(s.Number), 10) + "/"
}

// nextKind returns the first kind behind another one that has agendas, or "".
func (s format1Data) nextKind(ctx context.Context, after string) (string, error) {
	all := string(s.keys) + "agendas/"
	from := all
	if after != "" {
		from = clientv3.GetPrefixRangeEnd(s.keys.agendasOfKind(after))
	}
	found, err := s.latestPage(ctx, keyPage{from: from, end: clientv3.GetPrefixRangeEnd(all), limit: 1, keysOnly: true})
	if err != nil || len(found.Kvs) == 0 {
		return "", err
	}
	kind, _, _ := strings.Cut(strings.TrimPrefix(string(found.Kvs[0].Key), all), "/")
	return kind, nil
}

// upgradeRange converts the actors whose old agendas are in a range.
func (s format1Data) upgradeRange(ctx context.Context, kind string, r keyRange, converted func(actors int)) error {
	workers, ctx := errgroup.WithContext(ctx)
	workers.SetLimit(upgradeWorkers)
	for more := true; more && ctx.Err() == nil; {
		found, err := s.latestPage(ctx, keyPage{from: r.from, end: r.end, limit: upgradeWorkers * upgradeActors})
		if err != nil {
			workers.Go(func() error { return err })
			break
		}
		page := found.Kvs
		for group := range slices.Chunk(page, upgradeActors) {
			workers.Go(func() error {
				if err := s.upgradeGroup(ctx, kind, group); err != nil {
					return err
				}
				converted(len(group))
				return nil
			})
		}
		more = found.More
		if more {
			r.from = string(page[len(page)-1].Key) + "\x00"
		}
	}
	return workers.Wait()
}

// upgradeGroup converts the rows of the actors with these agendas, and then the agendas.
func (s format1Data) upgradeGroup(ctx context.Context, kind string, agendas []*mvccpb.KeyValue) error {
	moves := make([]clientv3.Op, len(agendas))
	var rows []keyRange
	for i, kv := range agendas {
		number, key, _ := strings.Cut(strings.TrimPrefix(string(kv.Key), s.keys.agendasOfKind(kind)), "/")
		n, err := strconv.ParseUint(number, 10, 32)
		if err != nil {
			return fmt.Errorf("the key of an agenda in etcd is damaged: %q", kv.Key)
		}
		old, err := decodeAgenda(kv.Value)
		if err != nil {
			return err
		}
		actor := state.Actor{Shard: state.Shard{Kind: kind, Number: uint32(n)}, Key: unescape(key)}
		for _, prefix := range []string{format1.DeadPrefix, format1.TimerPrefix} {
			all := s.keys.record(actor) + prefix
			rows = append(rows, keyRange{all, clientv3.GetPrefixRangeEnd(all)})
		}
		to := s.keys.agenda(actor)
		moves[i] = ifUnchanged(kv,
			// The actor may have got another agenda since.
			clientv3.OpTxn([]clientv3.Cmp{absent(to)},
				[]clientv3.Op{clientv3.OpPut(to, string(encodeAgenda(format1.Agenda(old))))}, nil),
			clientv3.OpDelete(string(kv.Key)))
	}
	for len(rows) > 0 {
		var err error
		rows, err = s.upgradeRows(ctx, rows)
		if err != nil {
			return err
		}
	}
	_, err := s.send(ctx, clientv3.OpTxn(nil, moves, nil))
	return err
}

// ifUnchanged returns an operation that runs others unless the key has changed.
func ifUnchanged(kv *mvccpb.KeyValue, then ...clientv3.Op) clientv3.Op {
	return clientv3.OpTxn([]clientv3.Cmp{clientv3.Compare(clientv3.ModRevision(string(kv.Key)), "=", kv.ModRevision)},
		then, nil)
}

// upgradeRows converts the first rows in each range, and returns the ranges of the others.
func (s format1Data) upgradeRows(ctx context.Context, ranges []keyRange) (rest []keyRange, err error) {
	reads := make([]clientv3.Op, len(ranges))
	for i, r := range ranges {
		reads[i] = clientv3.OpGet(r.from, clientv3.WithRange(r.end), clientv3.WithLimit(upgradeRows))
	}
	found, err := s.latest().read(ctx, reads...)
	if err != nil {
		return nil, err
	}
	var writes []clientv3.Op
	size := 0
	flush := func() error {
		if len(writes) == 0 {
			return nil
		}
		_, err := s.send(ctx, clientv3.OpTxn(nil, writes, nil))
		writes = nil
		size = 0
		return err
	}
	for i, page := range found {
		for _, kv := range page.Kvs {
			_, name, _ := strings.Cut(string(kv.Key[len(s.keys):]), terminator)
			value, changed, err := format1.Convert(state.Row{Name: name, Value: kv.Value})
			if err != nil {
				return nil, err
			}
			if !changed {
				continue
			}
			writes = append(writes, ifUnchanged(kv, clientv3.OpPut(string(kv.Key), string(value))))
			size += len(kv.Key) + len(value)
			if len(writes) == upgradeWrites || size >= upgradeBytes {
				if err := flush(); err != nil {
					return nil, err
				}
			}
		}
		if page.More {
			rest = append(rest, keyRange{string(page.Kvs[len(page.Kvs)-1].Key) + "\x00", ranges[i].end})
		}
	}
	return rest, flush()
}

// withOld adds the agendas of release v0.1.0 to a page of a shard's agendas. Nodes convert them when they start. The
// tools for stopped clusters also read stores that no later node has opened, and change nothing there.
func (s format1Data) withOld(ctx context.Context, page []state.Entry, shard state.Shard, after string, limit int) (
	[]state.Entry, error) {
	if s.upgraded.Load() {
		return page, nil
	}
	all := s.keys.oldAgendasOf(shard)
	found, err := s.latestPage(ctx, keyPage{from: all + escape(after) + "\x00", end: clientv3.GetPrefixRangeEnd(all), limit: limit})
	if err != nil || len(found.Kvs) == 0 {
		return page, err
	}
	for _, kv := range found.Kvs {
		old, err := decodeAgenda(kv.Value)
		if err != nil {
			return nil, err
		}
		e := state.Entry{Key: unescape(string(kv.Key[len(all):])), Agenda: format1.Agenda(old)}
		at, present := slices.BinarySearchFunc(page, e.Key, func(e state.Entry, key string) int {
			return strings.Compare(e.Key, key)
		})
		if !present {
			page = slices.Insert(page, at, e)
		}
	}
	return page[:min(len(page), limit)], nil
}
