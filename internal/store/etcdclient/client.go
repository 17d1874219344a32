// Package etcdclient opens etcd clients that continue to work when a minority of the etcd members
// fails.
package etcdclient

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"github.com/cajun-go/cajun/internal/sleep"
)

const (
	// firstPause and longestPause are the bounds of the reconnect backoff. With gRPC's defaults of
	// one second and two minutes, nodes could not renew their leases long after etcd has recovered.
	firstPause   = 50 * time.Millisecond
	longestPause = time.Second
	// connectTimeout is the timeout of one attempt to connect.
	connectTimeout = 2 * time.Second
	// pingAfter is the time without traffic after which the client sends a keepalive ping. gRPC and
	// etcd's servers do not allow a shorter time.
	pingAfter = 10 * time.Second
	// pingTimeout is the timeout of a ping. On Linux it is also the timeout for TCP
	// acknowledgements.
	pingTimeout = 2 * time.Second
	// attemptTimeout is the timeout of one attempt to get the first answer. So a member that hangs
	// leaves time for the other members.
	attemptTimeout = 2 * time.Second
	// attemptPause is the pause between two attempts.
	attemptPause = 100 * time.Millisecond
)

// Client is an etcd client whose connections avoid members that do not answer.
type Client struct {
	*clientv3.Client
	members *members // nil when there is only one endpoint
}

// New returns a client for cfg. It adds timeouts and backoffs that cfg does not set. It waits for
// etcd only if cfg has a user name, because the client then logs in. This takes at most
// cfg.DialTimeout. The client logs when it starts to avoid a member, and when this member answers
// again.
//
// With several endpoints the client connects directly and ignores the proxy of the environment. A
// dialer in cfg.DialOptions replaces the client's dialer, and then the client does not avoid
// members.
func New(cfg clientv3.Config, log *slog.Logger) (*Client, error) {
	cfg = withDefaults(cfg)
	m, err := newMembers(cfg, log)
	if err != nil {
		return nil, err
	}
	var own []grpc.DialOption
	if m != nil {
		own = append(own, m.options()...)
	}
	if cfg.Username != "" {
		own = append(own, newLogins().options()...)
	}
	cfg.DialOptions = append(own, cfg.DialOptions...) // later options have priority
	client, err := clientv3.New(cfg)
	if err != nil {
		m.close()
		return nil, err
	}
	return &Client{Client: client, members: m}, nil
}

// Close closes the client and waits for its goroutines.
func (c *Client) Close() error {
	err := c.Client.Close()
	c.members.close()
	if errors.Is(err, context.Canceled) { // clientv3 returns this error after a normal Close
		return nil
	}
	return err
}

// Open returns a client after etcd has answered and the login has succeeded. The error contains the
// endpoints and the reason, for example a refused connection, a certificate or a wrong password.
// The context limits only Open, and must have a deadline. Open logs a warning if the version of etcd
// has known faults.
func Open(ctx context.Context, cfg clientv3.Config, log *slog.Logger) (*Client, error) {
	for _, endpoint := range cfg.Endpoints {
		if strings.Contains(endpoint, "@") && !strings.HasPrefix(endpoint, "unix") { // errors would show a password
			return nil, errors.New("an endpoint of etcd contains @: write only its address there, and set the fields " +
				"Username and Password")
		}
	}
	if err := reach(ctx, cfg); err != nil {
		return nil, fmt.Errorf("no etcd answers at %q: start one there, or correct the endpoints or the TLS settings: %w",
			cfg.Endpoints, err)
	}
	var reason error
	for {
		attempt := cfg
		if deadline, ok := ctx.Deadline(); ok && attempt.DialTimeout == 0 {
			attempt.DialTimeout = max(time.Until(deadline), time.Nanosecond) // the login ignores ctx
		}
		client, err := New(attempt, log)
		if err == nil {
			// Otherwise the first writes could go to a member that hangs.
			client.members.wait(ctx)
			warnOfFaults(ctx, client.members.reachable(client.Client), log)
			return client, nil
		}
		if answered(err) {
			return nil, fmt.Errorf("cannot open a client for etcd at %q: %w", cfg.Endpoints, err)
		}
		reason = sleep.KeepReason(ctx, err, reason)
		if !sleep.For(ctx, attemptPause) {
			return nil, fmt.Errorf("cannot log in to etcd at %q: %w: %w", cfg.Endpoints, ctx.Err(), reason)
		}
	}
}

// reach waits for any answer from etcd. It does not log in, because the error of a login that times
// out does not contain the reason.
func reach(ctx context.Context, cfg clientv3.Config) error {
	client, err := clientv3.New(anonymous(withDefaults(cfg)))
	if err != nil {
		return err
	}
	defer client.Close()
	var reason error
	for {
		attempt, cancel := context.WithTimeout(ctx, attemptTimeout)
		err := ask(attempt, client)
		cancel()
		if answered(err) {
			return nil
		}
		reason = sleep.KeepReason(ctx, err, reason)
		if !sleep.For(ctx, attemptPause) {
			return fmt.Errorf("%w: %w", ctx.Err(), reason)
		}
	}
}

// withDefaults sets the defaults for fields that the caller has not set.
func withDefaults(cfg clientv3.Config) clientv3.Config {
	if cfg.Logger == nil && cfg.LogConfig == nil {
		cfg.Logger = zap.NewNop() // the client returns every failure as an error
	}
	if cfg.DialKeepAliveTime == 0 {
		cfg.DialKeepAliveTime = pingAfter
		cfg.DialKeepAliveTimeout = pingTimeout
	}
	pauses := backoff.DefaultConfig
	pauses.BaseDelay = firstPause
	pauses.MaxDelay = longestPause
	reconnect := grpc.WithConnectParams(grpc.ConnectParams{Backoff: pauses, MinConnectTimeout: connectTimeout})
	cfg.DialOptions = append([]grpc.DialOption{reconnect}, cfg.DialOptions...) // later options have priority
	return cfg
}
