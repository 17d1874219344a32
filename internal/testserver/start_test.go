//go:build slow

package testserver_test

import (
	"net"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
)

// TestRestart kills each server, and starts it again on the same port.
func TestRestart(t *testing.T) {
	thorough.Only(t, "only tests of adapters need these servers")
	all := map[string]func() (*testserver.Server, error){"ZooKeeper": testserver.ZooKeeper}
	for name, start := range testserver.RedisAndValkey() {
		all[name] = func() (*testserver.Server, error) { return start() }
	}
	for name, start := range all {
		t.Run(name, func(t *testing.T) {
			s := servertest.Start(t, start)
			s.Kill()
			if conn, err := net.Dial("tcp", s.Address()); err == nil {
				t.Errorf("a killed server accepts connections: %v", conn.Close())
			}
			if err := s.Start(); err != nil {
				t.Fatal(err)
			}
		})
	}
}
