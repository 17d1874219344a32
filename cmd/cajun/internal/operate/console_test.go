//go:build slow

package operate_test

import (
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
)

// addConsole adds a node with a console, and sets CAJUN_ADDR to it.
func addConsole(t *testing.T, c *cajuntest.Cluster, authorize func(*http.Request) (console.Operator, error)) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	_ = l.Close()
	c.Add(console.With(l.Addr().String(), console.WithAuthorize(authorize)))
	t.Setenv("CAJUN_ADDR", l.Addr().String())
}

// addConsoleWithTokens is addConsole for an operator who has the rights that the token names, such as "data,changes". It sets CAJUN_TOKEN.
func addConsoleWithTokens(t *testing.T, c *cajuntest.Cluster, token string) {
	addConsole(t, c, func(r *http.Request) (console.Operator, error) {
		has := func(right string) bool { return strings.Contains(r.Header.Get("Authorization"), right) }
		return console.Operator{Name: "olga", Data: has("data"), Changes: has("changes"), Bulk: has("bulk"), Hidden: has("hidden")}, nil
	})
	t.Setenv("CAJUN_TOKEN", token)
	t.Setenv("CAJUN_USER", "olga")
}
