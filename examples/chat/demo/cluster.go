package demo

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httputil"
	"slices"
	"sync/atomic"

	"github.com/cajun-go/cajun/examples/internal/harness"
)

// Cluster is the nodes of the chat behind a proxy, which stands for a load balancer. The proxy sends all
// requests to one node, so that each kill breaks the streams of all pages.
type Cluster struct {
	// URL is the address of the page.
	URL   string
	nodes harness.Group
	// kills selects the node that serves the page.
	kills atomic.Int64
	stops []func()
}

// Start starts the store, the nodes and the proxy.
func Start(ctx context.Context, s Settings) (_ *Cluster, err error) {
	c := &Cluster{}
	defer func() {
		if err != nil {
			c.Close()
		}
	}()
	stopStore, err := s.Store.Open(ctx, "")
	if err != nil {
		return nil, err
	}
	c.stops = append(c.stops, stopStore, func() { harness.Stop(c.nodes) })
	c.nodes, err = s.StartNodes(ctx, "-lease", s.LeaseTTL.String())
	if err != nil {
		return nil, err
	}
	address, stopProxy, err := serve(s.port, c.proxy(s.Logger()))
	if err != nil {
		return nil, err
	}
	c.URL, c.stops = "http://"+address, append(c.stops, stopProxy)
	return c, nil
}

// proxy repeats nothing. If its node dies, a stream breaks, and a call gets the status 502.
func (c *Cluster) proxy(logger *slog.Logger) http.Handler {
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
func (c *Cluster) serving() int { return int(c.kills.Load()) % len(c.nodes) }

// Kill kills the node that serves the page with SIGKILL, and returns its name. The next node takes over, and
// the killed one starts again. Kill first waits until all nodes are ready.
func (c *Cluster) Kill(ctx context.Context) (name string, err error) {
	if err := c.nodes.AwaitReady(ctx); err != nil {
		return "", err
	}
	i := c.serving()
	c.kills.Add(1)
	_, err = c.nodes[i].Kill()
	return fmt.Sprintf("node-%d", i+1), err
}

// Close stops the proxy, the nodes and the store.
func (c *Cluster) Close() {
	for _, stop := range slices.Backward(c.stops) {
		stop()
	}
}
