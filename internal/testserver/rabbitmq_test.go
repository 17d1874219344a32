//go:build slow

package testserver

import (
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestRabbitMQ checks that the server leaves nothing behind. Erlang's daemon epmd would outlive the server.
func TestRabbitMQ(t *testing.T) {
	thorough.Only(t, "the start of RabbitMQ takes long")
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	epmd := l.Addr().String()
	_, port, _ := net.SplitHostPort(epmd)
	t.Setenv("ERL_EPMD_PORT", port)
	_ = l.Close()

	s, err := RabbitMQ()
	if err != nil {
		t.Fatal(err)
	}
	defer s.Stop()
	// The server runs this command every minute to start epmd.
	installed, err := findRabbitMQ()
	if err != nil {
		t.Fatal(err)
	}
	erl := exec.Command(filepath.Join(installed.erlang, "erl"), "-sname", "starter", "-noinput", "-s", "erlang", "halt")
	erl.Env = s.process.Env
	if out, err := erl.CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, out)
	}
	if accepts(epmd) {
		t.Error("the server has started epmd")
	}
	s.Stop()
	if accepts(s.Address()) {
		t.Error("the server accepts connections after Stop")
	}
	if _, err := os.Stat(s.Dir); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("Stop has not deleted the folder: %v", err)
	}
}

func accepts(address string) bool {
	conn, err := net.Dial("tcp", address)
	if err != nil {
		return false
	}
	_ = conn.Close()
	return true
}
