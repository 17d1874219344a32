package zkmeta

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/cajun-go/cajun/internal/ended"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata/logmeta"
)

const (
	// pause is how long Wait waits for a record.
	pause = 500 * time.Millisecond
	// retryPause is the time between two attempts without a connection.
	retryPause = 50 * time.Millisecond
	// maxCalls limits the requests that still wait for a server after their context has ended.
	maxCalls = 8
	// minReads and maxReads limit the number of records that are read at once. With two, a read finds out that there is
	// only one new record. maxDeletes is the number of records that are deleted at once.
	minReads, maxReads, maxDeletes = 2, 32, 500
	// anyVersion matches each version of a znode.
	anyVersion = -1
)

// znodes is a logmeta.Log that has a znode for each record. The name of a znode is its position. A new log has an empty
// record at position 0, so that Append can always check that there is a record before the new one.
type znodes struct {
	conn   *zk.Conn
	path   string
	rights []zk.ACL
	calls  *ended.Calls
	// reads is the number of records that the next Read asks for at once.
	reads atomic.Int32
	// waits runs one call at a time, which uses the fields below. The channel created has a value or is closed when the
	// server has reported the record at the position awaited.
	waits   *ended.Calls
	awaited int64
	created <-chan zk.Event
}

func newZnodes(conn *zk.Conn, cluster string, rights []zk.ACL) *znodes {
	return &znodes{
		conn: conn, path: root + "/" + url.PathEscape(cluster), rights: rights,
		calls: ended.NewCalls(maxCalls), waits: ended.NewCalls(1),
	}
}

// record returns the path of a record.
func (z *znodes) record(position int64) string { return fmt.Sprintf("%s/%020d", z.path, position) }

// ask calls f until it has an answer from a server. The store notices if a repeated Append finds its own record.
func ask[T any](ctx context.Context, z *znodes, f func() (T, error)) (T, error) {
	return ended.Call(ctx, z.calls, func() (T, error) {
		for {
			result, err := f()
			switch {
			case errors.Is(err, zk.ErrConnectionClosed), errors.Is(err, zk.ErrNoServer), errors.Is(err, zk.ErrSessionExpired),
				errors.Is(err, zk.ErrSessionMoved):
				if sleep.For(ctx, retryPause) {
					continue
				}
			}
			return result, err
		}
	})
}

// Append implements logmeta.Log.
func (z *znodes) Append(ctx context.Context, position int64, record []byte) (bool, error) {
	return ask(ctx, z, func() (bool, error) {
		_, err := z.conn.Multi(
			&zk.CheckVersionRequest{Path: z.record(position - 1), Version: anyVersion},
			&zk.CreateRequest{Path: z.record(position), Data: record, Acl: z.rights})
		if errors.Is(err, zk.ErrNoNode) || errors.Is(err, zk.ErrNodeExists) {
			return false, nil
		}
		return err == nil, err
	})
}

// found is the result of Read.
type found struct {
	first   int64
	records [][]byte
	more    bool
}

// Read implements logmeta.Log.
func (z *znodes) Read(ctx context.Context, from int64) (int64, [][]byte, bool, error) {
	f, err := ask(ctx, z, func() (found, error) {
		if _, err := z.conn.Sync(z.path); err != nil {
			return found{}, err
		}
		for ctx.Err() == nil {
			records, more, err := z.get(from)
			if err != nil || more {
				return found{from, records, more}, err
			}
			// Either there are no further records, or others have deleted the next one and those before it.
			exists, _, err := z.conn.Exists(z.record(from + int64(len(records)) - 1))
			if exists || len(records) > 0 || err != nil {
				return found{from, records, !exists}, err
			}
			all, err := z.positions()
			if errors.Is(err, zk.ErrNoNode) {
				err = z.create() // someone has deleted the whole log
			}
			if err != nil {
				return found{}, err
			}
			if len(all) == 0 || all[len(all)-1] < from-1 {
				return found{}, logmeta.ErrLost
			}
			from = max(from, all[0])
		}
		return found{}, ctx.Err()
	})
	return f.first, f.records, f.more, err
}

// get reads several records at once, in their order, and reports whether all of them exist. Then it asks for more of
// them the next time.
func (z *znodes) get(from int64) ([][]byte, bool, error) {
	count := max(minReads, z.reads.Load())
	records := make([][]byte, count)
	errs := make([]error, count)
	var running sync.WaitGroup
	for i := range records {
		running.Go(func() { records[i], _, errs[i] = z.conn.Get(z.record(from + int64(i))) })
	}
	running.Wait()
	end := slices.IndexFunc(errs, func(err error) bool { return err != nil })
	if end < 0 {
		z.reads.Store(min(2*count, maxReads))
		return records, true, nil
	}
	z.reads.Store(minReads)
	if !errors.Is(errs[end], zk.ErrNoNode) {
		return nil, false, errs[end]
	}
	return records[:end], false, nil
}

// positions returns the positions of all records in their order.
func (z *znodes) positions() ([]int64, error) {
	names, _, err := z.conn.Children(z.path)
	if err != nil {
		return nil, err
	}
	all := make([]int64, len(names))
	for i, name := range names {
		all[i], err = strconv.ParseInt(name, 10, 64)
		if err != nil {
			return nil, fmt.Errorf("%s contains the foreign znode %q", z.path, name)
		}
	}
	slices.Sort(all)
	return all, nil
}

// Wait implements logmeta.Log.
func (z *znodes) Wait(ctx context.Context, position int64) {
	ctx, cancel := context.WithTimeout(ctx, pause)
	defer cancel()
	created, err := ended.Call(ctx, z.waits, func() (<-chan zk.Event, error) { return z.notify(position) })
	if err != nil {
		<-ctx.Done()
		return
	}
	select {
	case <-created:
	case <-ctx.Done():
	}
}

// notify returns a channel that has a value or is closed when there is a record, or when the session has ended. It asks
// the server once for each position, because the client keeps all notifications until they arrive.
func (z *znodes) notify(position int64) (<-chan zk.Event, error) {
	if z.awaited == position {
		select {
		case <-z.created:
		default:
			return z.created, nil
		}
	}
	if exists, _, err := z.conn.Exists(z.record(position)); exists || err != nil {
		now := make(chan zk.Event)
		close(now)
		return now, err
	}
	_, _, created, err := z.conn.ExistsW(z.record(position))
	if err == nil {
		z.awaited = position
		z.created = created
	}
	return created, err
}

// Trim implements logmeta.Log.
func (z *znodes) Trim(ctx context.Context, below int64) error {
	_, err := ask(ctx, z, func() (any, error) {
		for ctx.Err() == nil {
			all, err := z.positions()
			if err != nil {
				return nil, err
			}
			var deletes []any
			for _, position := range all[:min(len(all), maxDeletes)] {
				if position < below {
					deletes = append(deletes, &zk.DeleteRequest{Path: z.record(position), Version: anyVersion})
				}
			}
			if len(deletes) == 0 {
				return nil, nil
			}
			// All of them are deleted, or none because another node has deleted some.
			if _, err := z.conn.Multi(deletes...); err != nil && !errors.Is(err, zk.ErrNoNode) {
				return nil, err
			}
		}
		return nil, ctx.Err()
	})
	return err
}

// Close implements logmeta.Log.
func (z *znodes) Close() error {
	z.conn.Close() // ends the requests that still run
	z.calls.Wait()
	z.waits.Wait()
	return nil
}
