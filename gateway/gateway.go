package gateway

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"

	"golang.org/x/net/netutil"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/servertls"
)

// abortTimeout is how long Close waits for calls after it has canceled them.
const abortTimeout = 5 * time.Second

// drainTimeout is how long a gateway that closes still waits for requests on accepted connections. http.Server.Shutdown
// would drop requests on some of them, and would wait for seconds on others.
const drainTimeout = 250 * time.Millisecond

// maxPerConnection is the maximum number of concurrent requests on one HTTP/2 connection.
const maxPerConnection = 256

// gateway is the HTTP server of a node's gateway.
type gateway struct {
	handler  *handler
	listener *input.Listener
	server   *http.Server
	address  string
	// serving is closed when the server no longer accepts connections. connections counts the open
	// ones.
	serving     chan struct{}
	connections connections
	// abort ends all requests.
	abort  context.CancelCauseFunc
	closed sync.Once
	err    error
}

// With adds a gateway to the node. It listens on addr, as "host:port"; port 0 selects a free port.
// The node does not start if the gateway cannot start, and closes the gateway before it stops.
func With(addr string, opts ...Option) cajun.Option {
	var all []cajun.Option
	for _, e := range newConfig(opts).extensions {
		all = append(all, e.Node)
	}
	return cajun.Options(append(all, cajun.WithService(func(n *cajun.Node) (cajun.Service, error) {
		return listen(n, addr, newConfig(opts))
	}))...)
}

// listen starts the gateway of a node.
func listen(n *cajun.Node, addr string, c *config) (cajun.Service, error) {
	if err := errors.Join(append(c.errs, checkAddress(addr, c))...); err != nil {
		return nil, err
	}
	h := newHandler(extend.Engine(n), c)
	if err := startExtensions(h, n); err != nil {
		return nil, err
	}
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, fmt.Errorf("gateway: %w", err)
	}
	base, abort := context.WithCancelCause(context.Background())
	g := &gateway{handler: h, address: cmp.Or(c.advertise, listener.Addr().String()), serving: make(chan struct{}), abort: abort}
	in := newIntake()
	h.intake = in
	g.server = &http.Server{
		Handler:           in.counting(allowOrigins(c, h)),
		ReadHeaderTimeout: c.headerTimeout,
		IdleTimeout:       c.idleTimeout,
		MaxHeaderBytes:    c.maxHeader,
		BaseContext:       func(net.Listener) context.Context { return base },
		ConnState:         g.connections.observe,
		HTTP2: &http.HTTP2Config{
			MaxConcurrentStreams: maxPerConnection,
			SendPingTimeout:      30 * time.Second, // detects clients that have disappeared
			PingTimeout:          15 * time.Second,
			WriteByteTimeout:     c.transferTimeout,
		},
	}
	servertls.Prepare(g.server, c.tls, "gateway", c.logger)
	limited := netutil.LimitListener(intakeListener{dropSilent(listener, c.silence), in}, c.maxConnections)
	g.listener = &input.Listener{Listener: limited, Budget: h.budget}
	g.listener.Prepare(g.server)
	go g.accept()
	c.logger.Info("gateway started", "address", listener.Addr().String(), "tls", c.tls != nil)
	return g, nil
}

// accept accepts connections until the server is closed.
func (g *gateway) accept() {
	defer close(g.serving)
	if err := g.server.Serve(g.listener); !errors.Is(err, http.ErrServerClosed) && g.handler.closing.Err() == nil {
		g.handler.config.logger.Error("the gateway has stopped accepting connections", "error", err)
	}
}

// GatewayAddress implements cajun.Announced.
func (g *gateway) GatewayAddress() string { return g.address }

// finishRequests closes the listener of a drained node's gateway. Then it serves one more request
// on each accepted connection, so that no call is lost.
func (g *gateway) finishRequests(ctx context.Context) {
	if !g.handler.node.Draining() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, drainTimeout)
	defer cancel()
	_ = g.listener.Close()
	g.connections.wait(ctx)
}

// shutdown waits until running requests have ended, and closes all connections. It returns an error if ctx ends first.
func (g *gateway) shutdown(ctx context.Context) error {
	for {
		round, cancel := context.WithTimeout(ctx, drainTimeout)
		err := g.server.Shutdown(round)
		cancel()
		if err == nil || ctx.Err() != nil {
			return err
		}
		g.connections.closeQuiet(drainTimeout)
	}
}

// Close implements cajun.Service. It closes the listener, gives running requests the grace period
// to end, and ends the others.
func (g *gateway) Close() error {
	g.closed.Do(func() {
		ctx, cancel := context.WithTimeout(context.Background(), g.handler.config.grace)
		defer cancel()
		g.handler.close() // ends all streams
		g.finishRequests(ctx)
		err := g.shutdown(ctx)
		g.handler.sockets.wait(ctx)
		// First, because the handlers of actors on other nodes continue with this cause. A closed connection cancels them.
		g.abort(cajun.ErrClosed)
		if err != nil {
			_ = g.server.Close()
		}
		late, stop := context.WithTimeout(context.Background(), abortTimeout)
		defer stop()
		<-g.serving
		for _, e := range g.handler.extensions {
			e.Close()
		}
		if !g.handler.calls.wait(late) || !g.connections.wait(late) {
			g.err = fmt.Errorf("gateway: calls still run %v after they were canceled: an interceptor or the function of "+
				"WithAuthorize ignores its context", abortTimeout)
		}
	})
	return g.err
}
