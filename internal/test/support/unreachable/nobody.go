// Package unreachable has addresses for tests of programs that cannot reach a server.
package unreachable

import (
	"net"
	"testing"
)

// Address returns a local address that refuses connections until the test ends. A client holds its port, so no other test
// can listen there meanwhile.
func Address(t testing.TB) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}} // binds the port, so that others cannot have it
	client, err := dialer.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	server, err := l.Accept()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	return client.LocalAddr().String()
}
