// Package faults has the faults of stores, links and nodes for random tests and for cajuntest.Simulate. It does only what can happen in
// production, so a correct program survives all of it.
//
// [Stores] makes stores slow and unreliable. An [Injector] causes one [Fault] of a cluster, and ends it. A [Watchdog] notices that the
// fake time stands still. The package does not import cajuntest, so that cajuntest can import it.
package faults

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// ErrLost is the error of a request that has got no answer. A write may have taken effect, or may still do so.
var ErrLost = errors.New("faults: the connection to the store is lost")

// Trouble says how stores fail. The numbers are shares of the requests, from 0 to 1. The zero value has no faults.
type Trouble struct {
	// Commits get no answer. A third of them are lost, a third are stored, and a third are stored after their error.
	Commits float64
	// Full is for the commits that the store refuses because it has no space.
	Full float64
	// Rows is for reading and pruning rows, and Others for all other requests to the state store, such as loads, seals and queries.
	Rows, Others float64
	// Metadata is for the requests and the watches of the metadata store. Leases have no faults.
	Metadata float64
	// Stalls is for requests that take up to Longest. It only concerns the sorts of requests that can fail, too.
	Stalls  float64
	Longest time.Duration
	// Jitter is the longest delay of their other requests.
	Jitter time.Duration
}

// Storm returns trouble for all requests of both stores. Some of them take longer than a lease.
func Storm() Trouble {
	return Trouble{Commits: 0.05, Rows: 0.05, Others: 0.03, Metadata: 0.03, Stalls: 0.025, Longest: 7 * time.Second,
		Jitter: 20 * time.Millisecond}
}

// Stores decides the delays and the faults of the stores of one cluster. It is safe for concurrent use.
type Stores struct {
	random       seed.Random
	trouble      atomic.Pointer[Trouble]
	commit, load atomic.Int64
	failed       atomic.Int64
	// most is the limit of failed, or 0.
	most atomic.Int64
	// late waits for the writes that arrive after their error.
	late sync.WaitGroup
}

// NewStores returns stores without delays and faults. Call Wait after the nodes have stopped.
func NewStores(random seed.Random) *Stores {
	s := &Stores{random: random}
	s.SetTrouble(Trouble{})
	return s
}

// SetPace sets the usual times of a commit and of a load. A read of rows takes half as long as a commit.
func (s *Stores) SetPace(commit, load time.Duration) {
	s.commit.Store(int64(commit))
	s.load.Store(int64(load))
}

// SetTrouble sets the faults of the requests that begin from now on.
func (s *Stores) SetTrouble(t Trouble) { s.trouble.Store(&t) }

// Trouble returns the present faults.
func (s *Stores) Trouble() Trouble { return *s.trouble.Load() }

// IsTroubled reports whether requests can fail now.
func (s *Stores) IsTroubled() bool { return s.Trouble() != Trouble{} }

// Failed returns the number of requests that have failed on purpose.
func (s *Stores) Failed() int { return int(s.failed.Load()) }

// Wait waits for the writes that arrive after their error.
func (s *Stores) Wait() { s.late.Wait() }

func (s *Stores) happens(share float64) bool { return share > 0 && s.random.Float64() < share }

func (s *Stores) fails(share float64) bool {
	if !s.happens(share) {
		return false
	}
	if n, most := s.failed.Add(1), s.most.Load(); most > 0 && n > most {
		s.failed.Add(-1)
		return false
	}
	return true
}

// commits returns a random time below that of n commits.
func (s *Stores) commits(n float64) time.Duration {
	return s.upTo(time.Duration(n * float64(s.commit.Load())))
}

func (s *Stores) upTo(limit time.Duration) time.Duration { return s.random.Below(limit + 1) }

// A Connection leads from nodes to the stores. All nodes of cajuntest can share one, because that package cuts a killed node off itself.
type Connection struct {
	stores *Stores
	isCut  atomic.Bool
}

// Connect returns a new connection.
func (s *Stores) Connect() *Connection { return &Connection{stores: s} }

// Cut makes all requests fail, as for a killed node. A write that has begun may still take effect.
func (c *Connection) Cut() { c.isCut.Store(true) }

// travel delays a request or an answer. share is the part of the requests of its sort that fail.
func (c *Connection) travel(ctx context.Context, share float64) error {
	if t := c.stores.Trouble(); share > 0 {
		limit := t.Jitter
		if c.stores.happens(t.Stalls) {
			limit = t.Longest
		}
		if limit > 0 && !sleep.For(ctx, c.stores.upTo(limit)) {
			return ctx.Err()
		}
	}
	if c.isCut.Load() {
		return ErrLost
	}
	return nil
}

// read sends a request that changes nothing.
func read[T any](ctx context.Context, c *Connection, share float64, request func() (T, error)) (none T, err error) {
	if err := c.travel(ctx, share); err != nil {
		return none, err
	}
	if c.stores.fails(share) {
		return none, ErrLost
	}
	return request()
}

// write sends a request that can take effect although it fails.
func write[T any](ctx context.Context, c *Connection, share float64, request func(context.Context) (T, error)) (none T, err error) {
	if c.isCut.Load() {
		return none, ErrLost
	}
	s := c.stores
	err = c.travel(ctx, share)
	if err == nil && !s.fails(share) {
		result, err := request(ctx)
		if lost := c.travel(ctx, share); lost != nil {
			return none, lost
		}
		return result, err
	}
	kind := Pick(s.random.Rand, LoseReply, Late, LoseRequest)
	delay := time.Duration(0)
	if kind == Late {
		delay = Pick(s.random.Rand, s.commits(10), s.commits(10)+s.upTo(s.Trouble().Longest))
	}
	return none, errors.Join(s.Fail(ctx, kind, delay, func(ctx context.Context) { _, _ = request(ctx) }), err)
}

// Fail gives a write the fault LoseRequest, LoseReply or Late, and returns ErrLost. A late write arrives after the delay.
func (s *Stores) Fail(ctx context.Context, kind Kind, delay time.Duration, write func(context.Context)) error {
	switch ctx := context.WithoutCancel(ctx); kind {
	case LoseReply:
		write(ctx)
	case Late:
		s.late.Go(func() {
			time.Sleep(delay)
			write(ctx)
		})
	}
	return ErrLost
}
