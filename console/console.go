package console

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/console/internal/ui"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/servertls"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/engine"
)

const (
	maxConnections = 256
	maxRequest     = 1 << 20 // bytes
	maxHeader      = 64 << 10
	headerTimeout  = 10 * time.Second
	bodyTimeout    = 30 * time.Second
	idleTimeout    = 2 * time.Minute
	// closeTimeout is how long running requests may continue when the node stops.
	closeTimeout = time.Second
)

// With adds the dashboard to a node. It listens on addr, as "host:port"; port 0 selects a free port. The address must be a loopback
// address, such as "127.0.0.1:9090", unless the options WithTLS and WithAuthorize protect it. The node does not start if the dashboard
// cannot start.
//
//go:noinline // see "Compile time" in docs/architecture.md
func With(addr string, opts ...Option) cajun.Option {
	return cajun.WithService(func(n *cajun.Node) (cajun.Service, error) { return listen(n, addr, newConfig(opts)) })
}

// server is the HTTP server of a node's console.
type server struct {
	node   *cajun.Node
	addr   string
	config *config
	log    *slog.Logger
	http   *http.Server
	// abort cancels all requests. serving waits until the server accepts no more connections.
	abort   context.CancelFunc
	serving sync.WaitGroup
	runs    runs
}

// listen starts the console of a node.
func listen(n *cajun.Node, addr string, c *config) (cajun.Service, error) {
	if err := c.check(addr); err != nil {
		return nil, err
	}
	l, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, fmt.Errorf("console: %w", err)
	}
	base, abort := context.WithCancel(context.Background())
	s := &server{node: n, addr: addr, config: c, log: n.Logger(), abort: abort}
	s.http = &http.Server{
		Handler: s.handler(), ReadHeaderTimeout: headerTimeout, IdleTimeout: idleTimeout, MaxHeaderBytes: maxHeader,
		BaseContext: func(net.Listener) context.Context { return base },
	}
	scheme := "http"
	if c.tls != nil {
		scheme = "https"
	}
	servertls.Prepare(s.http, c.tls, "console", s.log)
	limited := &input.Listener{Listener: l, Budget: engine.InputOf(extend.Engine(n)), Most: maxConnections}
	limited.Prepare(s.http)
	s.serving.Go(func() {
		if err := s.http.Serve(limited); !errors.Is(err, http.ErrServerClosed) {
			s.log.Error("the dashboard has stopped accepting connections", "error", err)
		}
	})
	s.log.Info("dashboard (console) started", "url", scheme+"://"+l.Addr().String())
	return s, nil
}

// Close implements cajun.Service. It ends streams at once, and gives other requests closeTimeout to end.
func (s *server) Close() error {
	s.abort()
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	if s.http.Shutdown(ctx) != nil {
		_ = s.http.Close()
	}
	s.serving.Wait()
	return nil
}

// handler returns the handler of all paths.
func (s *server) handler() http.Handler {
	api := connect.NewServer(readAhead, s.guard)
	adminv1connect.RegisterAdminServiceHandler(api, approval.Admin{AdminServiceHandler: extend.Engine(s.node).Admin(), Node: s.node,
		Operator: func(ctx context.Context) string { return admissionFrom(ctx).operator.Name }})
	adminv1connect.RegisterCollectionServiceHandler(api, extend.Engine(s.node).Collections())
	adminv1connect.RegisterHomeServiceHandler(api, approval.Homes{HomeServiceHandler: extend.Engine(s.node).Homes(), Node: s.node})
	adminv1connect.RegisterQueueServiceHandler(api, extend.Engine(s.node).Queues())
	adminv1connect.RegisterProcessServiceHandler(api, extend.Engine(s.node).Processes())
	adminv1connect.RegisterVersionServiceHandler(api, extend.Engine(s.node).Versions())
	adminv1connect.RegisterLiveServiceHandler(api, extend.Engine(s.node).Live())
	adminv1connect.RegisterDropServiceHandler(api, extend.Engine(s.node).Drops())
	bulk := bulkapi.New(engine.InspectorOf(extend.Engine(s.node)))
	bulk.CheckHidden = checkHidden
	adminv1connect.RegisterBulkServiceHandler(api, bulk)
	mux := http.NewServeMux()
	connecthttp.Mount(mux, api, connecthttp.WithReadMaxBytes(maxRequest), connecthttp.WithGRPC(), connecthttp.WithGRPCWeb(),
		connecthttp.WithCodecs(input.NewBinaryCodec(nil), input.NewJSONCodec()), connecthttp.WithCompressors(input.Gzip(engine.InputOf(extend.Engine(s.node)))))
	mux.Handle("/", s.forOperators(ui.Handler()))
	mux.Handle("GET /metrics", s.forOperators(http.HandlerFunc(s.metrics)))
	probes := http.NewServeMux()
	probes.HandleFunc("GET /livez", func(w http.ResponseWriter, _ *http.Request) { answer(w, http.StatusOK, "ok") })
	probes.HandleFunc("GET /readyz", s.ready)
	return s.charge(probes, s.check(occupy(mux)))
}

// check refuses requests that web pages of others have caused, and finds the operator.
func (s *server) check(next http.Handler) http.Handler {
	checked := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !s.config.allows(s.addr, r.Host) {
			answer(w, http.StatusForbidden, fmt.Sprintf("the dashboard does not accept the host name %.100q: use localhost or an "+
				"IP address, or add the name with console.WithHosts", r.Host))
			return
		}
		if now, isKnown := extend.Engine(s.node).ClusterTime(); isKnown {
			w.Header().Set("Cajun-Time", now.UTC().Format(time.RFC3339Nano)) // for the ages of stored tasks
		}
		w.Header().Set("X-Accel-Buffering", "no") // otherwise nginx holds back the messages of streams
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), admissionKey{}, s.config.authorize.admit(w, r))))
	})
	return http.NewCrossOriginProtection().Handler(checked)
}

// forOperators refuses requests without an operator. The API has its own check, which answers with an error of Connect.
func (s *server) forOperators(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch a := admissionFrom(r.Context()); {
		case a.err == nil:
			next.ServeHTTP(w, r)
		case a.err.Code() == connect.CodeUnauthenticated:
			answer(w, http.StatusUnauthorized, a.err.Message())
		default:
			answer(w, http.StatusForbidden, a.err.Message())
		}
	})
}

// ready answers a readiness probe. A node that drains is not ready, so that clients choose another one.
func (s *server) ready(w http.ResponseWriter, _ *http.Request) {
	err := s.node.Ready()
	switch {
	case err != nil:
		answer(w, http.StatusServiceUnavailable, err.Error())
	case s.node.Draining():
		answer(w, http.StatusServiceUnavailable, "the node is draining: it hands off its actors, and then stops")
	default:
		answer(w, http.StatusOK, "ok")
	}
}

// answer sends a line of text.
func answer(w http.ResponseWriter, status int, text string) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_, _ = io.WriteString(w, text+"\n") // the client has gone
}

// metrics writes the metrics of the node in the text format of Prometheus.
func (s *server) metrics(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", telemetry.ContentType)
	_ = s.node.WriteMetrics(w) // the client has gone
}
