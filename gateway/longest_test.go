package gateway_test

import (
	"context"
	"math"
	"net/http"
	"testing"
	"time"

	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
)

// TestLongestTimeouts checks that no timeout of a gateway or a client overflows, which would end calls at once.
func TestLongestTimeouts(t *testing.T) {
	const longest = math.MaxInt64
	o := open(t, gateway.WithHeaderTimeout(longest), gateway.WithTransferTimeout(longest), gateway.WithIdleTimeout(longest))
	far, cancel := context.WithDeadline(t.Context(), time.Date(9999, 12, 31, 0, 0, 0, 0, time.UTC))
	defer cancel()
	o.eachGateway(t, func(t *testing.T, base string) {
		for name, opts := range protocols {
			if res, err := try(far, t, clientFor(t, base+"/actors/"+name[:4], opts...), &deskv1.TryRequest{}); err != nil || res.GetLeft() <= 0 {
				t.Errorf("%s: %d ms were left, %v", name, res.GetLeft(), err)
			}
		}
		if got := o.curl(base, "/actors/far/desk.v1.Desk/Try", `{}`, "Connect-Timeout-Ms", "9999999999"); got.StatusCode != http.StatusOK {
			t.Errorf("the longest timeout: %s %s", got.Status, got.body)
		}
	})
}
