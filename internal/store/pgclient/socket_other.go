//go:build !linux

package pgclient

import (
	"net"
	"time"
)

// limitSilence makes the kernel close an idle connection whose peer is gone.
func limitSilence(c *net.TCPConn) {
	// If the kernel refuses a setting, its own limits apply.
	_ = c.SetKeepAliveConfig(net.KeepAliveConfig{Enable: true, Idle: 5 * time.Second, Interval: time.Second, Count: 3})
}
