package gateway_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"
)

// TestTimeoutsOnTheWire checks that the gateway itself ends a call at its timeout, with a complete error, and not earlier. The
// client has no such deadline, so it reads the whole response.
func TestTimeoutsOnTheWire(t *testing.T) {
	const timeout = 20 * time.Millisecond
	o := open(t)
	o.on("wait", func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() })
	o.eachGateway(t, func(t *testing.T, base string) {
		const wait = `{"script": "wait"}`
		for n, c := range []struct{ method, contentType, body string }{
			{"Try", "application/json", wait},
			{"Try", "application/proto", "\x0a\x04wait"},
			{"Try", "application/grpc+json", frame(wait)},
			{"Try", "application/grpc-web+json", frame(wait)},
			{"Watch", "application/connect+json", frame("{}")},
			{"Watch", "application/grpc+json", frame("{}")},
			{"Watch", "application/grpc-web+json", frame("{}")},
		} {
			began := time.Now()
			ms := fmt.Sprint(timeout.Milliseconds())
			a := o.raw(base, "POST", fmt.Sprintf("/actors/late%d/desk.v1.Desk/%s", n, c.method), c.contentType, c.body,
				"Connect-Timeout-Ms", ms, "Grpc-Timeout", ms+"m", "Te", "trailers")
			if took := time.Since(began); took < timeout {
				t.Errorf("%s as %s ends after %v already", c.method, c.contentType, took)
			}
			if a.Code == "deadline_exceeded" || a.grpcStatus() == "4" {
				continue
			}
			// Streams of Connect and gRPC-Web have the error in their last frame.
			if _, end := lastFrame(t, a.body); !strings.Contains(end, "grpc-status: 4\r\n") &&
				!strings.Contains(end, `"code":"deadline_exceeded"`) {
				t.Errorf("%s as %s: %s %v %q %v", c.method, c.contentType, a.Status, a.Header, a.body, a.Trailer)
			}
		}
	})
}
