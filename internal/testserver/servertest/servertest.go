// Package servertest starts the servers of other projects for tests.
package servertest

import (
	"errors"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/testserver"
)

// Start starts a server that ends with the test. It handles errors like Check.
func Start(t testing.TB, start func() (*testserver.Server, error)) *testserver.Server {
	t.Helper()
	s, err := start()
	Check(t, err)
	t.Cleanup(s.Stop)
	return s
}

// Check ends the test if a server did not start. If the server is not installed, Check skips the test if only the quick
// tests run.
func Check(t testing.TB, err error) {
	t.Helper()
	if errors.Is(err, testserver.ErrNotInstalled) && thorough.Quick() {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
}
