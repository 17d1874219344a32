package gateway

import (
	"net"
	"syscall"
	"time"
)

// tcpUserTimeout is TCP_USER_TIMEOUT, which package syscall lacks.
const tcpUserTimeout = 0x12

// dropSilent returns a listener whose connections end if the client acknowledges no data for some time. Otherwise a client that has
// vanished would keep its watches for a quarter of an hour: heartbeats fit into the buffer, and keep the probes of TCP from running.
func dropSilent(l net.Listener, after time.Duration) net.Listener { return silentListener{l, after} }

type silentListener struct {
	net.Listener
	after time.Duration
}

// Accept implements net.Listener. A connection also works without the option.
func (l silentListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if tcp, ok := conn.(*net.TCPConn); ok {
		if raw, err := tcp.SyscallConn(); err == nil {
			_ = raw.Control(func(fd uintptr) {
				_ = syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, tcpUserTimeout, int(min(l.after, 24*time.Hour).Milliseconds()))
			})
		}
	}
	return conn, err
}
