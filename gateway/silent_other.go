//go:build !linux

package gateway

import (
	"net"
	"time"
)

// dropSilent leaves it to the operating system when a connection to a client that has vanished ends.
func dropSilent(l net.Listener, _ time.Duration) net.Listener { return l }
