//go:build slow

package console_test

import (
	"net/http"
	"testing"

	"github.com/cajun-go/cajun/console"
)

func TestWithHosts(t *testing.T) {
	s := open(t, console.WithHosts("ops.example.com"), console.WithHosts("proxy.example.com"))
	for host, isServed := range map[string]bool{
		"ops.example.com": true, "Proxy.example.com:8443": true, "localhost": true, "other.example.com": false,
	} {
		if status, body := s.get(t, "/metrics", func(r *http.Request) { r.Host = host }); (status == http.StatusOK) != isServed {
			t.Errorf("a request with the header Host: %s gets %d %.80q", host, status, body)
		}
	}
}
