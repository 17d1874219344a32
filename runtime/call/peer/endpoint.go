package peer

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
	"unicode"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/link"
)

// ErrUnreachable means that most other nodes cannot reach this node, or that this node cannot reach
// any of them. Ready returns errors that match it.
var ErrUnreachable = errors.New("cajun: this node and the others cannot reach each other")

const (
	// refusedLogDelay and timeoutLogDelay are how long connections to a node fail before that is
	// logged. Refused and broken connections, and the code unavailable, are normal while the other
	// process ends, and timeouts while the network is slow.
	refusedLogDelay = 500 * time.Millisecond
	timeoutLogDelay = 2 * time.Second
	// isolatedAfter is how long this node fails to reach all others before it is not ready.
	isolatedAfter = 3 * time.Second
	// maxReasons bounds how many different reasons per node are logged.
	maxReasons = 8
	// connectionAdvice follows the reason in errors and log lines, unless the node knows a better one.
	connectionAdvice = "look at the certificates, the advertised address (cajun.WithListen) and the firewalls of the two nodes"
)

// Endpoint is the link of a node. It records which nodes cannot be reached, and why. Errors of
// calls, Ready and the log contain these reasons.
type Endpoint struct {
	link.Endpoint
	// session is that of this node.
	session string
	view    *member.View
	log     *slog.Logger

	isClosed atomic.Bool

	// count is the length of failing. While it is 0, successful calls need no lock.
	count   atomic.Int32
	mu      sync.Mutex
	failing map[string]*dialFailure // by session
}

// dialFailure describes the failed connections to one node.
type dialFailure struct {
	err   error // the latest
	since time.Time
	// logged has the reasons that were logged, without their digits.
	logged map[string]bool
}

// NewEndpoint returns the Endpoint of the node with this session.
func NewEndpoint(e link.Endpoint, session string, view *member.View, log *slog.Logger) *Endpoint {
	return &Endpoint{Endpoint: e, session: session, view: view, log: log, failing: make(map[string]*dialFailure)}
}

// Close implements link.Endpoint. Repeated calls have no effect.
func (d *Endpoint) Close() error {
	wasClosed := d.isClosed.Swap(true)
	if wasClosed {
		return nil
	}
	return d.Endpoint.Close()
}

// Traffic returns the traffic of the link. It returns false if the link does not count its traffic.
func (d *Endpoint) Traffic() (link.Traffic, bool) {
	if m, ok := d.Endpoint.(link.Metered); ok {
		return m.Traffic(), true
	}
	return link.Traffic{}, false
}

// Send implements link.Endpoint.
func (d *Endpoint) Send(ctx context.Context, to link.Peer, f link.Frame) error {
	// An open stream does not show that a dial succeeds, because the other node may have opened it.
	dials := d.count.Load() > 0 && !d.Connected(to.Session)
	err := d.Endpoint.Send(ctx, to, f)
	if err != nil || dials {
		d.record(ctx, to, err)
	}
	return err
}

// Probe implements link.Endpoint.
func (d *Endpoint) Probe(ctx context.Context, to link.Peer) error {
	err := d.Endpoint.Probe(ctx, to)
	if err != nil || d.count.Load() > 0 {
		d.record(ctx, to, err)
	}
	return err
}

// record records the result of an attempt to reach a node.
func (d *Endpoint) record(ctx context.Context, to link.Peer, err error) {
	switch {
	case err == nil:
		d.recordSuccess(to)
		return
	case errors.Is(err, link.ErrTooLarge), errors.Is(err, link.ErrMalformed),
		errors.Is(err, link.ErrClosed), errors.Is(err, link.ErrNoAddress):
		return // these errors are not about the network
	case ctx.Err() != nil:
		if !errors.Is(ctx.Err(), context.DeadlineExceeded) || d.Connected(to.Session) {
			return
		}
		err = errNoAnswer
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	f := d.failing[to.Session]
	if f == nil {
		f = &dialFailure{since: time.Now(), logged: make(map[string]bool)}
		d.failing[to.Session] = f
		d.count.Store(int32(len(d.failing)))
	}

	known := f.err != nil && !errors.Is(f.err, errNoAnswer)
	switch {
	case known && isBroken(err) && !isBroken(f.err):
		// A node that refuses a certificate says so and closes the connection. Writing to
		// it may fail before that answer is read.
		return
	case known && errors.Is(err, errNoAnswer): // the known reason is more specific
	default:
		f.err = err
	}

	key := strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) {
			return -1 // ports and times differ from one attempt to the next
		}
		return r
	}, err.Error())
	delay := time.Duration(0)
	switch {
	case errors.Is(err, errNoAnswer):
		delay = timeoutLogDelay
	case errors.Is(err, link.ErrRefused), isBroken(err), connect.CodeOf(err) == connect.CodeUnavailable:
		delay = refusedLogDelay
	}
	if f.logged[key] || len(f.logged) >= maxReasons || time.Since(f.since) < delay {
		return
	}
	f.logged[key] = true
	d.log.Warn("cannot connect to another node: "+d.advice(to.Session), "peer", to.Session, "address", to.Address,
		"error", err)
}

// isBroken reports whether the connection ended without a reason from the other node, for example
// because its process ended.
func isBroken(err error) bool {
	if alert := (*net.OpError)(nil); errors.As(err, &alert) && alert.Op == "remote error" {
		return false // the other node has sent a TLS alert with the reason
	}
	for _, broken := range []error{io.EOF, io.ErrUnexpectedEOF, syscall.ECONNRESET, syscall.EPIPE} {
		if errors.Is(err, broken) {
			return true
		}
	}
	return false
}

// errNoAnswer is the reason of an attempt that has timed out.
var errNoAnswer = errors.New("cajun: no answer from its address yet")

// recordSuccess forgets the failures of a node that was reached.
func (d *Endpoint) recordSuccess(to link.Peer) {
	d.mu.Lock()
	defer d.mu.Unlock()
	f := d.failing[to.Session]
	if f == nil {
		return
	}
	delete(d.failing, to.Session)
	d.count.Store(int32(len(d.failing)))
	if len(f.logged) > 0 {
		d.log.Info("connected to another node again", "peer", to.Session, "address", to.Address,
			"after", time.Since(f.since).Round(time.Millisecond))
	}
}

// forgetDeparted forgets nodes that have left the cluster.
func (d *Endpoint) forgetDeparted(snap *member.Snapshot) {
	if d.count.Load() == 0 {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for session := range d.failing {
		if _, alive := snap.Get(session); !alive {
			delete(d.failing, session)
		}
	}
	d.count.Store(int32(len(d.failing)))
}

// Unreachable returns the number of nodes that this node cannot reach now.
func (d *Endpoint) Unreachable() int { return int(d.count.Load()) }

// Failure returns the latest reason why a node cannot be reached, and the time of the first
// failure. The error is nil if no failure is known.
func (d *Endpoint) Failure(session string) (since time.Time, err error) {
	if d.count.Load() == 0 {
		return time.Time{}, nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	f := d.failing[session]
	if f == nil {
		return time.Time{}, nil
	}
	return f.since, f.err
}
