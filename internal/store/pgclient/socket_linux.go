package pgclient

import (
	"net"
	"time"

	"golang.org/x/sys/unix"
)

// limitSilence makes the kernel close a connection whose packets are not acknowledged for 3 seconds. Otherwise a
// request without a deadline could wait for up to 15 minutes.
func limitSilence(c *net.TCPConn) {
	// If the kernel refuses a setting, its own limits apply.
	_ = c.SetKeepAliveConfig(net.KeepAliveConfig{Enable: true, Idle: 5 * time.Second, Interval: time.Second, Count: 3})
	if raw, err := c.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) {
			_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, 3000)
		})
	}
}
