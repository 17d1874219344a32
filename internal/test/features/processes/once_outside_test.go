package processes

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file uses a generated kind, because gateways and exports need descriptors. Its Fulfil is ONCE_EVER, and has a reply.

type generatedOrder struct {
	shopv1cajun.OrderHandlers
	charges *atomic.Int64
}

func (g generatedOrder) host() cajun.Option {
	return shopv1cajun.HostOrder(func(*cajun.Self, *shopv1.OrderState) (generatedOrder, error) { return g, nil }, g)
}

// paid returns a reply with some further bytes.
func paid(bytes int64) *shopv1.FulfilResponse {
	reply := &shopv1.FulfilResponse{Status: shopv1.Status_STATUS_PAID}
	if bytes > 0 {
		reply.ProtoReflect().SetUnknown(protowire.AppendBytes(protowire.AppendTag(nil, 99, protowire.BytesType), make([]byte, bytes)))
	}
	return reply
}

func (g generatedOrder) Fulfil(p *cajun.Process[generatedOrder], r *shopv1.FulfilRequest) (*shopv1.FulfilResponse, error) {
	err := p.Step("charge", func(context.Context, string) error {
		g.charges.Add(1)
		return nil
	})
	p.Sleep("ship", time.Second)
	return paid(r.GetCents()), err
}

func TestGatewayCallsShareOneWorkflow(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		g := generatedOrder{charges: new(atomic.Int64)}
		c := harness.Start(t, 2, g.host())
		h := gateway.NewHandler(c.Client())
		post := func() {
			r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "http://127.0.0.1/shop.v1.Order/Fulfil", strings.NewReader("{}"))
			r.Header.Set("Content-Type", "application/json")
			r.Header.Set("Cajun-Key", "17")
			w := httptest.NewRecorder()
			h.ServeHTTP(w, r)
			if w.Code != http.StatusOK || !strings.Contains(w.Body.String(), "STATUS_PAID") {
				t.Errorf("the response is %d %s", w.Code, w.Body)
			}
		}

		var posts sync.WaitGroup
		for range 3 {
			posts.Go(post)
		}
		posts.Wait()
		post()
		if n := g.charges.Load(); n != 1 {
			t.Errorf("the card was charged %d times", n)
		}
	})
}

func TestImportKeepsResult(t *testing.T) {
	for name, tt := range map[string]struct {
		bytes          int64
		hidden, isLost bool
	}{
		"small":                {},
		"large":                {bytes: 100 << 10, hidden: true},
		"large without hidden": {bytes: 100 << 10, isLost: true},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				g := generatedOrder{charges: new(atomic.Int64)}
				s := &onceOrders{World: harness.Start(t, 1, g.host())}
				from, to := s.Client(), harness.Start(t, 1, g.host()).Client()
				_, err := shopv1cajun.NewOrderPid(from, "17").Fulfil(t.Context(), &shopv1.FulfilRequest{Cents: tt.bytes})
				s.Must(err)

				var file bytes.Buffer
				s.Must(bulk.Export(t.Context(), from, bulk.Kind(shopv1cajun.OrderKind), &file, bulk.ExportOptions{Hidden: tt.hidden}))
				checked, err := bulk.Check(t.Context(), to, &file, bulk.Options{Folder: t.TempDir(), Hidden: tt.hidden})
				s.Must(err)
				defer checked.Close()
				_, err = checked.Apply(t.Context())
				s.Must(err)

				reply, err := shopv1cajun.NewOrderPid(to, "17").Fulfil(t.Context(), new(shopv1.FulfilRequest))
				if tt.isLost {
					s.wantCode(err, connect.CodeFailedPrecondition, "has completed")
				} else if err != nil || !proto.Equal(reply, paid(tt.bytes)) {
					t.Errorf("the reply has %d bytes (error: %v)", proto.Size(reply), err)
				}
				if n := g.charges.Load(); n != 1 {
					t.Errorf("the card was charged %d times", n)
				}
			})
		})
	}
}
