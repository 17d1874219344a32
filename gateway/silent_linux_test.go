package gateway_test

import (
	"io"
	"net"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun/gateway"
)

// TestVanishedClientLosesItsWatch has a client whose socket drops all packets, as if its network were gone.
func TestVanishedClientLosesItsWatch(t *testing.T) {
	t.Parallel()
	o := openBoards(t, gateway.WithSilence(200*time.Millisecond))
	conn := dial(t, o.here)
	if _, err := io.WriteString(conn, "GET /keys/a/board.v1.Board/Count HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	readLine(t, conn)
	raw, err := conn.(*net.TCPConn).SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	_ = raw.Control(func(fd uintptr) {
		//lint:ignore SA1019 package bpf cannot attach a filter
		err = syscall.AttachLsf(int(fd), []syscall.SockFilter{{Code: syscall.BPF_RET | syscall.BPF_K}})
	})
	if err != nil {
		t.Skipf("this system has no filters for sockets: %v", err)
	}
	o.post("a", "1")
	o.awaitFeeds(0, 0)
}
