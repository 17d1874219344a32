package connectlink

import (
	"context"
	"fmt"
	"net"
	"time"

	"github.com/cajun-go/cajun/internal/hosts"
	"github.com/cajun-go/cajun/link"
)

// A Network opens the connections between nodes. Close of a connection must end its pending reads and writes, and
// deadlines must work. With Config.TLS, the link encrypts the connections. If the addresses are not host:port,
// Config.TLS also needs a ServerName.
type Network interface {
	// Listen starts to accept connections for this node. The address is Config.Listen, and may be empty. Other nodes
	// dial the address of the returned listener, unless Config.Advertise is set.
	Listen(ctx context.Context, address string) (net.Listener, error)
	// Dial connects to another node. If nobody listens at the address, the error wraps link.ErrRefused or
	// syscall.ECONNREFUSED.
	Dial(ctx context.Context, address string) (net.Conn, error)
}

// tcp is the default Network.
type tcp struct{ cfg *link.Config }

// keepAlive returns the TCP keepalive settings. The kernel probes idle connections, and closes them after 3 s without
// an answer.
//
// Each node only receives data on one of the two connections to a peer. For TCP, that connection is idle even while the
// node sends on the other one. So the probes detect a broken network.
//
// TCP_USER_TIMEOUT limits the time for unacknowledged data. It is not used, because Linux also applies it while the
// receive buffer of a busy process is full.
func keepAlive() net.KeepAliveConfig {
	return net.KeepAliveConfig{Enable: true, Idle: time.Second, Interval: time.Second, Count: 2}
}

// Listen implements Network.
func (n tcp) Listen(ctx context.Context, address string) (net.Listener, error) {
	if address == "" {
		address = "127.0.0.1:0"
	}
	if err := n.mayListen(address); err != nil {
		return nil, err
	}
	listener, err := (&net.ListenConfig{KeepAliveConfig: keepAlive()}).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("connectlink: %w", err)
	}
	bound, ok := listener.Addr().(*net.TCPAddr)
	if n.cfg.Advertise == "" && ok && bound.IP.IsUnspecified() {
		_ = listener.Close()
		return nil, fmt.Errorf("connectlink: listening on all interfaces (%v) gives no address for others to dial: "+
			"set Config.Advertise (cajun.WithAdvertise)", bound)
	}
	return listener, nil
}

// mayListen refuses to listen on a network without TLS, unless the user has allowed it.
func (n tcp) mayListen(address string) error {
	if n.cfg.TLS != nil || n.cfg.Insecure {
		return nil
	}
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return fmt.Errorf("connectlink: the listen address %q is not host:port: %w", address, err)
	}
	if hosts.IsLoopback(host) {
		return nil
	}
	return fmt.Errorf("connectlink: listening on %q without TLS would let everyone on that network call every actor: "+
		"protect the link with Config.TLS (cajun.WithTLS), or consent with Config.Insecure (cajun.WithInsecureListen), "+
		"or listen on a loopback address", address)
}

// Dial implements Network.
func (n tcp) Dial(ctx context.Context, address string) (net.Conn, error) {
	return (&net.Dialer{KeepAliveConfig: keepAlive()}).DialContext(ctx, "tcp", address)
}
