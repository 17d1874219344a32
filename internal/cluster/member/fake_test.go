package member

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

var errCut = errors.New("test: the store cannot be reached")

// faultyStore is the metadata store as one node sees it, with faults.
type faultyStore struct {
	metadata.Store
	// noWatch drops all events of watches.
	noWatch atomic.Bool
	// The hooks may be nil. beforeAck is called after a renewal was applied and before the session gets the answer.
	mu        sync.Mutex
	beforeAck func()
	onGet     func() error
	onCommit  func(metadata.Txn, metadata.Result, error) error
	healed    chan struct{} // not nil while the store is unreachable
	revoked   atomic.Int64
	renewals  atomic.Int64
}

func (w *faultyStore) hooks() (beforeAck func(), onGet func() error, onCommit func(metadata.Txn, metadata.Result, error) error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.beforeAck, w.onGet, w.onCommit
}

func (w *faultyStore) set(change func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	change()
}

// cut blocks all methods except Watch until heal is called, like a network partition.
func (w *faultyStore) cut() { w.set(func() { w.healed = make(chan struct{}) }) }

func (w *faultyStore) heal() { w.set(func() { close(w.healed); w.healed = nil }) }

func (w *faultyStore) fault(ctx context.Context) error {
	w.mu.Lock()
	healed := w.healed
	w.mu.Unlock()
	if healed == nil {
		return nil
	}
	select {
	case <-healed:
		return nil
	case <-ctx.Done():
		return errors.Join(errCut, ctx.Err())
	}
}

func (w *faultyStore) Get(ctx context.Context, key string) (metadata.Entry, bool, error) {
	if err := w.fault(ctx); err != nil {
		return metadata.Entry{}, false, err
	}
	if _, onGet, _ := w.hooks(); onGet != nil {
		if err := onGet(); err != nil {
			return metadata.Entry{}, false, err
		}
	}
	return w.Store.Get(ctx, key)
}

func (w *faultyStore) List(ctx context.Context, prefix string) (metadata.Snapshot, error) {
	if err := w.fault(ctx); err != nil {
		return metadata.Snapshot{}, err
	}
	return w.Store.List(ctx, prefix)
}

func (w *faultyStore) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	if err := w.fault(ctx); err != nil {
		return metadata.Result{}, err
	}
	res, err := w.Store.Commit(ctx, t)
	if _, _, onCommit := w.hooks(); onCommit != nil {
		err = onCommit(t, res, err)
	}
	return res, err
}

func (w *faultyStore) KeepAlive(ctx context.Context, id metadata.LeaseID) error {
	if err := w.fault(ctx); err != nil {
		return err
	}
	err := w.Store.KeepAlive(ctx, id)
	if beforeAck, _, _ := w.hooks(); beforeAck != nil {
		beforeAck()
	}
	w.renewals.Add(1)
	return err
}

func (w *faultyStore) Revoke(ctx context.Context, id metadata.LeaseID) error {
	if err := w.fault(ctx); err != nil {
		return err
	}
	w.revoked.Add(1)
	return w.Store.Revoke(ctx, id)
}

func (w *faultyStore) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	in := w.Store.Watch(ctx, prefix, after)
	out := make(chan metadata.Batch)
	go func() {
		defer close(out)
		for b := range in {
			if w.noWatch.Load() {
				continue
			}
			select {
			case out <- b:
			case <-ctx.Done():
			}
		}
	}()
	return out
}

// jumpClock is the bubble's clock, whose readings a test can change.
type jumpClock struct {
	start            time.Time
	mono, wall, boot atomic.Int64
	boots            atomic.Int64
}

func newJumpClock() *jumpClock { return &jumpClock{start: time.Now()} }

func (c *jumpClock) At(now time.Time) Reading {
	passed := now.Sub(c.start)
	return Reading{Mono: passed + time.Duration(c.mono.Load()), Wall: passed + time.Duration(c.wall.Load())}
}

func (c *jumpClock) Boot() time.Duration {
	c.boots.Add(1)
	return time.Since(c.start) + time.Duration(c.boot.Load())
}

func (c *jumpClock) BootID() string { return "" }

func (c *jumpClock) jump(mono, wall, boot time.Duration) {
	c.mono.Add(int64(mono))
	c.wall.Add(int64(wall))
	c.boot.Add(int64(boot))
}

func testSpace(t *testing.T) metadata.Space {
	t.Helper()
	space, err := metadata.NewSpace("test")
	if err != nil {
		t.Fatal(err)
	}
	return space
}

// newFaultyStore returns a new store, which is closed at the end of the test.
func newFaultyStore(t *testing.T) *faultyStore {
	t.Helper()
	store := memmeta.New()
	t.Cleanup(func() {
		if err := store.Close(); err != nil {
			t.Error(err)
		}
	})
	return &faultyStore{Store: store}
}

// join joins with the default configuration, changed by edit. It abandons the session at the end of the test, so that
// no test depends on Close.
func join(t *testing.T, store metadata.Store, edit func(*Config)) *Session {
	t.Helper()
	cfg := Config{Store: store, Space: testSpace(t), Member: Member{Name: "n", Kinds: map[string][]string{"k": {"A"}}}}
	if edit != nil {
		edit(&cfg)
	}
	s, err := Join(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Abandon)
	return s
}

// pass waits until the given fake time has passed.
func pass(d time.Duration) { <-time.After(d) }

func wantCheck(t *testing.T, s *Session, want error) {
	t.Helper()
	if err := s.Check(); !errors.Is(err, want) {
		t.Fatalf("Check() = %v, want %v", err, want)
	}
}

func wantPhase(t *testing.T, s *Session, want Phase) {
	t.Helper()
	if st, _ := s.State(); st.Phase != want {
		t.Fatalf("phase %v, want %v", st.Phase, want)
	}
}
