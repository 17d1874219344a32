package pgclient

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/sleep"
)

// A firewall or a load balancer may drop the state of connections without closing them. Data on these connections is
// lost, while new connections work. The store must then close all old connections at once, because each of them would
// cost a caller a timeout.
const (
	// Silence is how long a request may wait for its answer, or a connection may be idle, before the store checks its
	// connections.
	Silence = time.Second
	// PingTimeout limits the time that a connection has to answer a check. The same limit applies to the new connection
	// for comparison.
	PingTimeout = time.Second
	// closeTimeout limits the time that a connection stays open after the store has closed it.
	closeTimeout = time.Second
)

// ErrSilent is the error of a request on a dead connection.
var ErrSilent = errors.New("the connection to PostgreSQL is dead: older connections do not answer, and new ones do")

// now returns a context that ends when the currently open connections are found dead.
func (cs *Connections) now() context.Context {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return cs.alive
}

// dead cancels the requests on all currently open connections.
func (cs *Connections) dead() {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.end()
	cs.alive, cs.end = context.WithCancel(context.Background())
}

// watch returns a context for a request. The context ends with ErrSilent if the connections are dead and the request
// has had no answer for the time Silence. stop ends the monitoring.
func (cs *Connections) watch(ctx context.Context) (_ context.Context, stop func()) {
	began := time.Now()
	ctx, cancel := context.WithCancelCause(ctx)
	unwatch := context.AfterFunc(cs.now(), func() {
		if sleep.For(ctx, Silence-time.Since(began)) {
			cancel(ErrSilent)
		}
	})
	check := time.AfterFunc(Silence, cs.check)
	return ctx, func() {
		check.Stop()
		unwatch()
		cancel(nil)
	}
}

// check pings the idle connections, unless another check is running.
func (cs *Connections) check() {
	ctx, leave, err := cs.Enter(context.Background())
	if err != nil {
		return // the store was closed
	}
	defer leave()
	select {
	case cs.checking <- struct{}{}:
		defer func() { <-cs.checking }()
	default:
		return
	}
	var pings sync.WaitGroup
	for _, c := range cs.Pool.AcquireAllIdle(ctx) {
		pings.Go(func() {
			defer c.Release()
			cs.answers(ctx, c.Conn())
		})
	}
	pings.Wait()
}

// answers reports whether a connection answers a ping. If it is silent, but a new connection answers, all connections
// are closed. If the server is slow or unreachable, neither answers, and the other connections stay open. Any other error
// concerns only this connection, because servers and proxies close connections that are idle for long.
func (cs *Connections) answers(ctx context.Context, c *pgx.Conn) bool {
	alive := cs.now()
	err := within(ctx, PingTimeout, c.Ping)
	if err == nil {
		return true
	}
	defer abort(c)
	if !timedOut(err) {
		return false
	}
	if ctx.Err() != nil {
		time.AfterFunc(0, cs.check) // the caller has no time left to check
		return false
	}
	select {
	case cs.comparing <- struct{}{}:
		defer func() { <-cs.comparing }()
	case <-ctx.Done():
		return false
	}
	if alive.Err() == nil && within(ctx, PingTimeout, cs.connect) == nil {
		cs.Pool.Reset()
		cs.dead()
	}
	return false
}

// timedOut reports whether the other side was silent, until a deadline or until the kernel has given up.
func timedOut(err error) bool {
	network := net.Error(nil)
	return pgconn.Timeout(err) || errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) ||
		(errors.As(err, &network) && network.Timeout())
}

// abort closes a connection without a termination message. The message would not arrive, and pgx would wait for an
// answer while the connection still counts towards the pool's limit.
func abort(c *pgx.Conn) { _ = c.PgConn().Conn().Close() }

// discard closes a connection, so that the pool removes it.
func discard(ctx context.Context, c *pgx.Conn) {
	_ = c.Close(ctx) // the connection is not used again in any case
}

// connect checks whether a new connection answers.
func (cs *Connections) connect(ctx context.Context) error {
	c, err := connect(ctx, cs.Pool.Config())
	if err != nil {
		return err
	}
	defer discard(ctx, c)
	return c.Ping(ctx)
}

// within calls do with a timeout.
func within(ctx context.Context, d time.Duration, do func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, d)
	defer cancel()
	return do(ctx)
}

// watched configures the pool so that dead connections are detected.
func (cs *Connections) watched(cfg *pgxpool.Config) *pgxpool.Config {
	if cfg.ShouldPing == nil {
		// answers has already closed a connection that does not answer, so the pool's own ping fails at once.
		cfg.ShouldPing = func(ctx context.Context, p pgxpool.ShouldPingParams) bool {
			return p.IdleDuration > Silence && !cs.answers(ctx, p.Conn)
		}
	}
	told := cfg.BeforeClose
	cfg.BeforeClose = func(c *pgx.Conn) {
		if told != nil {
			told(c)
		}
		time.AfterFunc(closeTimeout, func() { abort(c) })
	}
	dial := rememberingSockets(cfg.ConnConfig.DialFunc)
	cfg.ConnConfig.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		c, err := dial(ctx, network, address)
		if tcp, ok := c.(*net.TCPConn); ok && err == nil {
			limitSilence(tcp)
		}
		return c, err
	}
	return cfg
}
