package member

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/onekey"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
)

// marginShare defines the safety margin: the session ends its grant a fifth of the TTL before the lease expires, which
// is at least 200 ms. The margin covers the time between a successful Check and the reply on the wire (scheduler,
// garbage collection, send buffer), and the drift between the clocks of this machine and the store.
const marginShare = 5

// Renewals are sent after each renewShare-th of the TTL, so that three of them fit before the deadline. After a
// failure, the next attempt follows after a retryShare-th of the TTL.
const (
	renewShare = 4
	retryShare = 20
)

// Config contains the arguments of Join.
type Config struct {
	Store metadata.Store
	Space metadata.Space
	// Member describes the node. Join sets the revisions and the lease. Join also sets Session if it is empty. A node
	// can set Session to the result of NewID, because its link uses the session before the session is a member.
	Member Member
	// TTL is the time for which the session survives its last renewal. 0 means DefaultTTL. The store may round it up.
	TTL time.Duration
	// Logger is optional. If it is nil, nothing is logged.
	Logger *slog.Logger
	// Clock is optional. If it is nil, Join uses SystemClock.
	Clock Clock
	// Repeat runs each write of Join, and may run it again after an error. If it is nil, each runs once.
	Repeat func(ctx context.Context, write func(context.Context) error) error
}

// Session is the membership of a node from Join to its end. Its methods are safe for concurrent use.
type Session struct {
	store metadata.Store
	clock Clock
	log   *slog.Logger
	lease metadata.Lease
	key   string
	// created is the revision of the member key. A key with another revision does not belong to this session.
	created int64
	id      string

	status atomic.Pointer[status]
	mu     sync.Mutex // protects transitions of status

	// unrenewed is the error of the last renewal, or nil if it succeeded.
	unrenewed atomic.Pointer[error]

	self atomic.Pointer[Member] // as last written
	// released is set when Close does not have to revoke the lease.
	released atomic.Bool

	wake sleep.Bell // requests an immediate renewal
	stop context.CancelFunc
	done <-chan struct{} // closed by stop
	work sync.WaitGroup
}

// NewID returns the ID of a new session: 26 characters of base32, which contain 130 random bits.
func NewID() string { return strings.ToLower(rand.Text()) }

// Join makes this node a member. It acquires a lease, writes the member key with this lease, and renews the lease until
// Close. ctx limits only Join itself. If Join fails, everything that it may have written disappears with the lease.
func Join(ctx context.Context, cfg Config) (*Session, error) {
	cfg.TTL = cmp.Or(cfg.TTL, DefaultTTL)
	if cfg.TTL < MinTTL {
		return nil, fmt.Errorf("member: the lease TTL %v is too short: use %v or more", cfg.TTL, MinTTL)
	}
	if cfg.Store == nil {
		return nil, errors.New("member: Config.Store is missing")
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if cfg.Clock == nil {
		cfg.Clock = SystemClock()
	}
	if cfg.Repeat == nil {
		cfg.Repeat = func(ctx context.Context, write func(context.Context) error) error { return write(ctx) }
	}
	self := cfg.Member
	if self.Session == "" {
		self.Session = NewID()
	}
	self.Process = thisProcess()
	self.Loopback = thisLoopback()
	self.Protocol = protocol.Own
	value, err := self.Encode()
	if err != nil {
		return nil, err
	}

	var sent grant
	var lease metadata.Lease
	err = cfg.Repeat(ctx, func(ctx context.Context) (err error) {
		sent = newGrant(cfg.Clock, 0)
		lease, err = cfg.Store.Grant(ctx, cfg.TTL)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("member: cannot get a lease: %w", err)
	}
	sent.allow = lease.TTL - lease.TTL/marginShare
	err = cfg.Repeat(ctx, func(ctx context.Context) (err error) {
		self.Created, err = createKey(ctx, cfg.Store, cfg.Space.Member(self.Session), value, lease.ID)
		return err
	})
	if err != nil {
		// The write may have been applied, and nothing would renew its lease.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), lease.TTL/renewShare)
		defer cancel()
		return nil, errors.Join(fmt.Errorf("member: cannot write the member key: %w", err), cfg.Store.Revoke(ctx, lease.ID))
	}
	self.Modified = self.Created
	self.Lease = lease.ID
	return startSession(ctx, cfg, self, lease, sent), nil
}

// createKey writes a member key, and returns the revision of its creation. A key with the same lease is from an earlier attempt. It
// stays, because other nodes take the removal of a key for the end of its session.
func createKey(ctx context.Context, store metadata.Store, key string, value []byte, lease metadata.LeaseID) (int64, error) {
	res, err := store.Commit(ctx, metadata.Txn{
		If:   []metadata.Cond{metadata.Absent(key)},
		Then: []metadata.Op{metadata.Put(key, value, lease)},
	})
	if err != nil || res.Applied {
		return res.Revision, err
	}
	e, _, err := store.Get(ctx, key)
	if err == nil && e.Lease != lease {
		err = errors.New("its key exists already")
	}
	return e.Created, err
}

func startSession(ctx context.Context, cfg Config, self Member, lease metadata.Lease, sent grant) *Session {
	s := &Session{
		store:   cfg.Store,
		clock:   cfg.Clock,
		log:     cfg.Logger.With("session", self.Session),
		lease:   lease,
		key:     cfg.Space.Member(self.Session),
		created: self.Created,
		id:      self.Session,
		wake:    sleep.NewBell(),
	}
	s.self.Store(&self)
	s.status.Store(&status{state: State{Phase: Active}, grant: sent, changed: make(chan struct{})})
	ctx, s.stop = context.WithCancel(context.WithoutCancel(ctx))
	s.done = ctx.Done()
	s.work.Go(func() { s.keepAlive(ctx) })
	s.work.Go(func() { s.guard(ctx) })
	ownKey := onekey.Follower{Key: s.key, Observe: s.observeOwnKey}
	s.work.Go(func() { metadata.FollowAfter(ctx, s.store, s.key, s.created, ownKey, s.log) })
	return s
}

// ID returns the session's ID.
func (s *Session) ID() string { return s.id }

// Lease returns the lease to which the session's keys are bound.
func (s *Session) Lease() metadata.LeaseID { return s.lease.ID }

// TTL returns the time for which the store keeps the session after its last renewal.
func (s *Session) TTL() time.Duration { return s.lease.TTL }

// Key returns the session's member key.
func (s *Session) Key() string { return s.key }

// Created returns the revision at which the member key was created.
func (s *Session) Created() int64 { return s.created }

// Member returns the session's own record as last written.
func (s *Session) Member() Member { return *s.self.Load() }

// Present returns a condition that holds while this session is a member.
func (s *Session) Present() metadata.Cond { return metadata.CreatedAt(s.key, s.created) }

// Done returns a channel that is closed when the session is lost or closed.
func (s *Session) Done() <-chan struct{} { return s.done }

// Err returns the reason why the session was lost. It returns nil while the session is alive and after Close.
func (s *Session) Err() error {
	if st := s.status.Load(); st.state.Phase == Lost {
		return st.err
	}
	return nil
}

// Update changes the session's record. It calls change with a copy of the stored record, and calls it again if the
// record has changed in the meantime. The function must not modify Session, the revisions or the lease. It must replace
// Kinds instead of modifying it.
//
// After an error other than ErrLost and ErrClosed, the record may or may not have changed, and a retry is safe.
func (s *Session) Update(ctx context.Context, change func(*Member)) error {
	for {
		if st := s.status.Load(); st.state.Phase == Lost || st.state.Phase == Closed {
			return st.err
		}
		entry, err := s.readOwnKey(ctx)
		if err != nil {
			return err
		}
		m, err := Decode(s.id, entry)
		if err != nil {
			return err
		}
		change(&m)
		m.Session = s.id
		m.Created = s.created
		m.Lease = s.lease.ID
		value, err := m.Encode()
		if err != nil {
			return err
		}
		res, err := s.store.Commit(ctx, metadata.Txn{
			If:   []metadata.Cond{metadata.ModifiedAt(s.key, entry.Modified)},
			Then: []metadata.Op{metadata.Put(s.key, value, s.lease.ID)},
		})
		if errors.Is(err, metadata.ErrLeaseGone) {
			s.lose("its lease is gone", err)
			continue
		}
		if err != nil {
			return fmt.Errorf("member: cannot update the member key: %w", err)
		}
		if res.Applied {
			m.Modified = res.Revision
			s.remember(&m)
			return nil
		}
	}
}

// remember stores m as the session's own record, unless a later one is known.
func (s *Session) remember(m *Member) {
	for {
		known := s.self.Load()
		if known.Modified >= m.Modified || s.self.CompareAndSwap(known, m) {
			return
		}
	}
}

// readOwnKey reads the member key, and ends the session if the key is gone.
func (s *Session) readOwnKey(ctx context.Context) (metadata.Entry, error) {
	entry, found, err := s.store.Get(ctx, s.key)
	if err != nil {
		return entry, fmt.Errorf("member: cannot read the member key: %w", err)
	}
	if !found || entry.Created != s.created {
		s.lose(s.whyKeyDeleted(), nil)
		return entry, s.status.Load().err
	}
	return entry, nil
}

// Close ends the session. Check fails from now on, and the member key disappears because Close revokes the lease. Close
// waits for all goroutines of the session. If ctx ends first, Close returns an error, and the lease expires by itself.
// Close may then be called again.
func (s *Session) Close(ctx context.Context) error {
	s.end(Closed, ErrClosed)
	s.work.Wait()
	if s.released.Load() {
		return nil
	}
	if err := s.store.Revoke(ctx, s.lease.ID); err != nil && !errors.Is(err, metadata.ErrClosed) {
		return fmt.Errorf("member: cannot revoke the lease; it ends by itself within %v: %w", s.lease.TTL, err)
	}
	s.released.Store(true)
	return nil
}

// Abandon stops the session without informing the store, like a crash. The member key stays until its lease expires or
// other nodes remove it. Abandon is intended for tests.
func (s *Session) Abandon() {
	s.released.Store(true)
	s.end(Closed, ErrClosed)
	s.work.Wait()
}
