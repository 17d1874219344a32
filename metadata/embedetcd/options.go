package embedetcd

import (
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"time"
)

// Option configures a server.
type Option func(*options)

type options struct {
	clientAddress string
	insecure      bool
	logger        *slog.Logger
	retention     time.Duration
	quota         int64
}

func defaults() options {
	return options{
		clientAddress: "127.0.0.1:0",
		logger:        slog.New(slog.DiscardHandler),
		retention:     time.Minute,
		quota:         8 << 30,
	}
}

// WithClientAddress sets the host and the port of the server. The default is a free port on the loopback interface. An
// address that other hosts can reach requires WithInsecureListen.
func WithClientAddress(addr string) Option {
	return func(o *options) { o.clientAddress = addr }
}

// WithInsecureListen allows a client address that other hosts can reach. The server requires no credentials and
// encrypts nothing, so only trusted hosts may have access to the network.
func WithInsecureListen() Option {
	return func(o *options) { o.insecure = true }
}

// WithLogger sends etcd's warnings and errors to l. By default they are discarded. Start always returns the error of a
// failed start.
func WithLogger(l *slog.Logger) Option {
	return func(o *options) { o.logger = l }
}

// WithHistory sets how long old revisions are kept at least. A watch can resume from these revisions. The default is
// one minute. Revisions are kept for at most twice as long. The data folder grows with this time.
func WithHistory(d time.Duration) Option {
	return func(o *options) { o.retention = d }
}

// WithQuota sets the maximum size of the data in bytes. The default is 8 GiB. When the data reaches the quota, the
// server refuses writes until an operator clears its alarm, or until its next start, which removes all old revisions.
func WithQuota(bytes int64) Option {
	return func(o *options) { o.quota = bytes }
}

// check returns an error for invalid options, and for an insecure address without WithInsecureListen.
func (o *options) check() error {
	if o.logger == nil {
		o.logger = slog.New(slog.DiscardHandler)
	}
	if o.retention <= 0 {
		return fmt.Errorf("embedetcd: WithHistory(%v) is invalid: it must be above zero, because otherwise the data grows "+
			"forever", o.retention)
	}
	if o.quota <= 0 {
		return fmt.Errorf("embedetcd: the quota of %d bytes is invalid: it must be above zero", o.quota)
	}
	host, _, err := net.SplitHostPort(o.clientAddress)
	if err != nil {
		return fmt.Errorf("embedetcd: the client address must be host:port: %w", err)
	}
	// etcd accepts IP addresses, and localhost as the only name.
	if ip, err := netip.ParseAddr(host); host != "localhost" && (err != nil || !ip.IsLoopback()) && !o.insecure {
		return fmt.Errorf("embedetcd: any host that reaches %s could read and write all data: "+
			"use a loopback address, or allow this address with WithInsecureListen", o.clientAddress)
	}
	return nil
}
