package etcdmeta

import (
	"context"
	"errors"
	"fmt"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/internal/feed"
)

// Watch implements metadata.Store.
//
// If the connection breaks, the client resumes after the last revision that it has received, on any reachable member.
// If a member has no leader, for example after a network partition, the watch ends with an error. If the reader falls a
// few megabytes behind, the watch ends with ErrCompacted.
func (s *Store) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	f := feed.New()
	if ctx.Err() != nil {
		f.End()
	} else if !s.calls.Go(func(context.Context) { s.watch(ctx, prefix, after, f) }) {
		f.Fail(metadata.ErrClosed)
	}
	return f.C()
}

// watch copies events from etcd to f until either ends. It never waits for the reader, because the client would buffer
// the events without a limit.
func (s *Store) watch(caller context.Context, prefix string, after int64, f *feed.Feed) {
	ctx, cancel := context.WithCancel(caller)
	defer cancel()
	defer context.AfterFunc(s.calls.Life, cancel)()

	// Progress notices advance the revision from which an idle watch resumes, so that this revision is not compacted.
	responses := s.client.Watch(clientv3.WithRequireLeader(ctx), prefix, clientv3.WithPrefix(),
		clientv3.WithRev(max(after, 0)+1), clientv3.WithProgressNotify())
	for resp := range responses {
		if err := resp.Err(); err != nil {
			s.end(caller, f, err)
			return
		}
		if b, ok := batch(resp); ok && !f.Add(b) {
			return
		}
	}
	s.end(caller, f, errors.New("the etcd client was closed"))
}

// end ends the feed with the reason for the reader.
func (s *Store) end(caller context.Context, f *feed.Feed, err error) {
	switch {
	case caller.Err() != nil:
		f.End()
	case s.calls.Life.Err() != nil:
		f.Fail(metadata.ErrClosed)
	case errors.Is(err, rpctypes.ErrCompacted):
		f.Fail(metadata.ErrCompacted)
	default:
		f.Fail(fmt.Errorf("etcdmeta: watch: %w", err))
	}
}

// batch converts a response. It returns false if the response contains no information.
//
// A batch is complete up to the revision of its last event, because etcd sends all events of one revision in one
// response. (Fragments are not enabled.)
//
// The revision in the response's header cannot be used instead. While a watch catches up, etcd sends the old changes in
// pieces, each with the newest revision of the store. The header is correct in a progress notice, which etcd sends only
// after a watch has caught up.
func batch(resp clientv3.WatchResponse) (metadata.Batch, bool) {
	if resp.IsProgressNotify() {
		return metadata.Batch{Revision: resp.Header.GetRevision()}, true
	}
	if len(resp.Events) == 0 {
		return metadata.Batch{}, false
	}
	events := make([]metadata.Event, len(resp.Events))
	for i, ev := range resp.Events {
		if ev.Type == clientv3.EventTypeDelete {
			events[i] = metadata.Event{
				Entry:   metadata.Entry{Key: string(ev.Kv.GetKey()), Modified: ev.Kv.GetModRevision()},
				Deleted: true,
			}
			continue
		}
		events[i] = metadata.Event{Entry: entry(ev.Kv)}
	}
	return metadata.Batch{
		Events:   events,
		Revision: events[len(events)-1].Entry.Modified,
	}, true
}
