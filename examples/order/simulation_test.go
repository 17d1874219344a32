//go:build slow

package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// companies stands in for the other companies. It has the keys of the requests to each service.
type companies struct {
	s    *cajuntest.Sim
	keys map[string]map[string]bool
}

func (c companies) RoundTrip(r *http.Request) (*http.Response, error) {
	service := r.URL.Path
	if strings.HasPrefix(r.FormValue("to"), "warehouse") {
		service = "warehouse"
	}
	err := c.s.Outside(r.Context(), service, func() {
		c.keys[service][r.Header.Get("Idempotency-Key")+r.Header.Get("Webhook-Id")] = true
	})
	if err != nil {
		return nil, err
	}
	return httptest.NewRecorder().Result(), nil
}

// TestSimulation lets a customer send an order back after a week. Some runs deploy version 2 meanwhile, and go back.
func TestSimulation(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	const day = 24 * time.Hour
	cajuntest.Simulate(t, func(s *cajuntest.Sim) {
		others := companies{s, map[string]map[string]bool{"/charge": {}, "/refund": {}, "/mail": {}, "/webhook": {}, "warehouse": {}}}
		host := hostShop(shop{url: "http://example.com", http: http.Client{Transport: others}})
		client := s.Start(3, host, cajun.WithProcessVersion(shopv1cajun.OrderPid.Fulfil, 1))
		s.Next(host)
		order := shopv1cajun.NewOrderPid(client, "17")
		s.Go("ann", func(ctx context.Context) {
			if err := cajun.ProcessOfCall(order.Fulfil).Start(ctx, &shopv1.FulfilRequest{Cents: 500, ReturnPeriod: durationpb.New(30 * day)}); err != nil {
				s.Fatal(err)
			}
			s.Sleep(ctx, 7*day)
			if _, err := order.DecideRefund(ctx, &shopv1.DecideRefundRequest{Refund: true}); err != nil {
				s.Fatal(err)
			}
		})
		s.Settle(time.Hour)
		for path, want := range map[string]int{"/charge": 1, "/refund": 1, "/mail": 2, "/webhook": 1} {
			if len(others.keys[path]) != want {
				s.Errorf("%s has got %d different requests, want %d", path, len(others.keys[path]), want)
			}
		}
		if n := len(others.keys["warehouse"]); n > 1 { // version 1 sends none
			s.Errorf("the warehouse has got %d different mails", n)
		}
		if state, err := order.Show(s.Context(), &shopv1.ShowRequest{}); state.GetStatus() != shopv1.Status_STATUS_REFUNDED {
			s.Errorf("the order is %v (error: %v)", state, err)
		}
	})
}
