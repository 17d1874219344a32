package harness

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httputil"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
)

// Site is the nodes of a web application behind a proxy, which stands for a load balancer. The proxy sends all
// requests to one node, so that each kill breaks the streams of all pages.
type Site struct {
	// URL is the address of the page.
	URL   string
	nodes Group
	// kills selects the node that serves the page.
	kills atomic.Int64
	stops []func()
}

// StartSite starts the store, the nodes with additional flags, and the proxy on a port of 127.0.0.1. It sets the address of the store in s.
func (s *Settings) StartSite(ctx context.Context, port int, args ...string) (_ *Site, err error) {
	c := &Site{}
	defer func() {
		if err != nil {
			c.Close()
		}
	}()
	stopStore, err := s.Store.Open(ctx, "")
	if err != nil {
		return nil, err
	}
	c.stops = append(c.stops, stopStore, func() { Stop(c.nodes) })
	c.nodes, err = s.StartNodes(ctx, slices.Concat([]string{"-lease", s.LeaseTTL.String()}, args)...)
	if err != nil {
		return nil, err
	}
	address, stopProxy, err := serve(port, c.proxy(s.Logger()))
	if err != nil {
		return nil, err
	}
	c.URL, c.stops = "http://"+address, append(c.stops, stopProxy)
	return c, nil
}

// proxy repeats nothing. If its node dies, a stream breaks, and a call gets the status 502.
func (c *Site) proxy(logger *slog.Logger) http.Handler {
	errorLog := slog.NewLogLogger(logger.Handler(), slog.LevelWarn)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		address, err := c.nodes[c.serving()].AwaitReady(r.Context())
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		toNode := func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme = "http"
			r.Out.URL.Host = address
		}
		(&httputil.ReverseProxy{Rewrite: toNode, ErrorLog: errorLog}).ServeHTTP(w, r)
	})
}

// serving returns the index of the node that serves the page.
func (c *Site) serving() int { return int(c.kills.Load()) % len(c.nodes) }

// Kill kills the node that serves the page with SIGKILL, and returns its name. The next node takes over, and
// the killed one starts again. Kill first waits until all nodes are ready.
func (c *Site) Kill(ctx context.Context) (name string, err error) {
	if err := c.nodes.AwaitReady(ctx); err != nil {
		return "", err
	}
	i := c.serving()
	c.kills.Add(1)
	_, err = c.nodes[i].Kill()
	return fmt.Sprintf("node-%d", i+1), err
}

// Close stops the proxy, the nodes and the store.
func (c *Site) Close() {
	for _, stop := range slices.Backward(c.stops) {
		stop()
	}
}

// ServeSite runs the node of a child process until standard input ends. Its ready line has the address of its site.
func (s Settings) ServeSite(ctx context.Context, start StartNode, newSite func(*cajun.Node) http.Handler) error {
	ctx = UntilStdinEnds(ctx)
	node, err := start(ctx, s.Options())
	if err != nil {
		return err
	}
	defer node.Close()
	address, stop, err := serve(0, newSite(node))
	if err != nil {
		return err
	}
	defer stop()
	fmt.Println(ReadyLine, address)
	return node.Run(ctx, Grace)
}

// serve serves HTTP on a port of 127.0.0.1 until stop is called.
func serve(port int, handler http.Handler) (address string, stop func(), err error) {
	listener, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
	if err != nil {
		return "", nil, err
	}
	server := &http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(listener) }) // it ends with Close
	return listener.Addr().String(), func() { _ = server.Close(); serving.Wait() }, nil
}
