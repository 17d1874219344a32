package unreachable

import (
	"errors"
	"net"
	"syscall"
	"testing"
)

func TestAddress(t *testing.T) {
	address := Address(t)
	if _, err := net.Dial("tcp", address); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("a connection: %v", err)
	}
	if l, err := net.Listen("tcp", address); err == nil {
		l.Close()
		t.Error("another test can listen at the address")
	}
}
