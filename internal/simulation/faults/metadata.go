package faults

import (
	"context"

	"github.com/cajun-go/cajun/metadata"
)

// Metadata returns a metadata store behind the connection.
func (c *Connection) Metadata(inner metadata.Store) metadata.Store { return &metadataStore{inner, c} }

type metadataStore struct {
	metadata.Store
	*Connection
}

func (s *metadataStore) share() float64 { return s.stores.Trouble().Metadata }

func (s *metadataStore) Get(ctx context.Context, key string) (entry metadata.Entry, found bool, err error) {
	_, err = read(ctx, s.Connection, s.share(), func() (_ any, err error) {
		entry, found, err = s.Store.Get(ctx, key)
		return nil, err
	})
	return entry, found, err
}

func (s *metadataStore) List(ctx context.Context, prefix string) (metadata.Snapshot, error) {
	return read(ctx, s.Connection, s.share(), func() (metadata.Snapshot, error) { return s.Store.List(ctx, prefix) })
}

func (s *metadataStore) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	return write(ctx, s.Connection, s.share(), func(ctx context.Context) (metadata.Result, error) { return s.Store.Commit(ctx, t) })
}

func (s *metadataStore) KeepAlive(ctx context.Context, id metadata.LeaseID) error {
	if s.isCut.Load() {
		return ErrLost
	}
	return s.Store.KeepAlive(ctx, id)
}

func (s *metadataStore) Revoke(ctx context.Context, id metadata.LeaseID) error {
	if s.isCut.Load() {
		return ErrLost
	}
	return s.Store.Revoke(ctx, id)
}

// Watch delays events, and sometimes ends with an error. Its reader waits for its goroutine, which closes the channel.
func (s *metadataStore) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	ctx, cancel := context.WithCancel(ctx)
	in := s.Store.Watch(ctx, prefix, after)
	out := make(chan metadata.Batch)
	go func() {
		defer close(out)
		defer cancel()
		for b := range in {
			if err := s.travel(ctx, s.share()); err != nil {
				b = metadata.Batch{Err: err}
			} else if s.stores.fails(s.share() / 5) {
				b = metadata.Batch{Err: metadata.ErrCompacted}
			}
			select {
			case out <- b:
			case <-ctx.Done():
				return
			}
			if b.Err != nil {
				return
			}
		}
	}()
	return out
}
