package pgtest

import (
	"context"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// Mode is a fault that a proxy injects into one connection.
type Mode int32

const (
	forward Mode = iota
	// DropAnswer closes the connection when the server answers.
	DropAnswer
	// DropRequest closes the connection when the client sends a request.
	DropRequest
	// Stall forwards a request except for its end, and then nothing more.
	Stall
)

// Proxy forwards connections between a store and the server.
type Proxy struct {
	t        *testing.T
	listener net.Listener
	upstream func(ctx context.Context) (net.Conn, error)
	conns    sync.WaitGroup
	ctx      context.Context

	// Next is the Mode for the next matching connection. Struck reports that the fault was injected.
	Next   atomic.Int32
	Struck chan struct{}
	// Cut closes all connections.
	Cut context.CancelFunc
	// Forgets counts how often the proxy has dropped the state of all its connections, like a firewall. The counter
	// Lost has the number of connections that have lost a request or an answer since then.
	Forgets, Lost atomic.Int64
}

// NewProxy starts a proxy. It also returns a function that configures a pool to use the proxy.
func NewProxy(t *testing.T) (*Proxy, func(*pgxpool.Config)) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	cfg := Config(t, "proxy").ConnConfig
	ctx, cancel := context.WithCancel(context.Background())
	p := &Proxy{t: t, listener: l, Struck: make(chan struct{}, 1), ctx: ctx, Cut: cancel}
	p.upstream = func(ctx context.Context) (net.Conn, error) {
		network, address := pgconn.NetworkAddress(cfg.Host, cfg.Port)
		return new(net.Dialer).DialContext(ctx, network, address)
	}
	p.conns.Go(p.accept)
	t.Cleanup(func() {
		cancel()
		l.Close()
		p.conns.Wait()
	})
	return p, func(c *pgxpool.Config) {
		c.ConnConfig.DialFunc = func(ctx context.Context, _, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", l.Addr().String())
		}
		// A ping before the commit would trigger the fault instead of the commit.
		c.ShouldPing = func(context.Context, pgxpool.ShouldPingParams) bool { return false }
	}
}

func (p *Proxy) accept() {
	for {
		client, err := p.listener.Accept()
		if err != nil {
			return
		}
		upstream, err := p.upstream(p.ctx)
		if err != nil {
			client.Close()
			if p.ctx.Err() == nil {
				p.t.Error(err)
			}
			continue
		}
		stop := context.AfterFunc(p.ctx, func() { client.Close(); upstream.Close() })
		p.conns.Go(func() {
			defer stop()
			defer client.Close()
			p.pipe(client, upstream, DropAnswer)
		})
		p.conns.Go(func() {
			defer upstream.Close()
			p.pipe(upstream, client, DropRequest, Stall)
		})
	}
}

// pipe copies until the connection ends, or until next is one of modes.
func (p *Proxy) pipe(to, from net.Conn, modes ...Mode) {
	buffer := make([]byte, 64<<10)
	known := p.Forgets.Load()
	for {
		n, err := from.Read(buffer)
		if p.Forgets.Load() != known {
			if n > 0 && buffer[0] != 'X' { // X is Terminate
				p.Lost.Add(1)
			}
			_, _ = io.Copy(io.Discard, from)
			return
		}
		for _, m := range modes {
			if n == 0 || !p.Next.CompareAndSwap(int32(m), int32(forward)) {
				continue
			}
			if m == Stall {
				// The second to last message is Execute. Half of it is not forwarded.
				_, _ = to.Write(buffer[:n-8])
				p.Struck <- struct{}{}
				_, _ = io.Copy(io.Discard, from)
				return
			}
			p.Struck <- struct{}{}
			return
		}
		if _, werr := to.Write(buffer[:n]); err != nil || werr != nil {
			return
		}
	}
}
