//go:build slow

package main

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/examples/order/demo"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// direct calls the services without a network, so that tests can use fake time.
type direct struct{ http.Handler }

func (f direct) RoundTrip(r *http.Request) (*http.Response, error) {
	answer := httptest.NewRecorder()
	f.ServeHTTP(answer, r)
	if err := r.Context().Err(); err != nil { // the node was killed
		return nil, err
	}
	return answer.Result(), nil
}

// startMarket starts a cluster of the shop.
func startMarket(t *testing.T, options ...cajun.Option) (*cajuntest.Cluster, *demo.Market) {
	m := demo.NewMarket(1)
	c := cajuntest.Start(t, 0, hostShop(shop{http: http.Client{Transport: direct{m.Services()}}}))
	for range 3 {
		c.Add(options...)
	}
	m.Node = c.Client()
	m.HTTP.Transport = direct{newAPI(m.Node)}
	return c, m
}

// TestShop sells things in fake time while nodes are killed, and version 2 is deployed. cajuntest also runs each process again after every step.
func TestShop(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		c, m := startMarket(t, cajun.WithProcessVersion(shopv1cajun.OrderPid.Fulfil, 1))
		killNodes := func() (err error) {
			for i := range 5 {
				sleep.For(t.Context(), time.Second)
				victim := c.Size() - 1 - i%3
				err = errors.Join(err, m.Kill(func() (bool, error) { c.Kill(victim); return true, nil }))
				c.Restart(victim)
			}
			return err
		}
		r, err := m.Open(t.Context(), nil, func() error {
			err := killNodes()
			m.Deployment.From = time.Now()
			for old := range 3 {
				c.Add()
				sleep.For(t.Context(), time.Second/2)
				err = errors.Join(err, c.Node(old).Drain(t.Context()))
			}
			m.Deployment.To = time.Now()
			return errors.Join(err, killNodes())
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := r.SetVerdict(); err != nil {
			t.Errorf("%v: %+v", err, r)
		}
	})
}

// TestNight checks that there is one report each night, at the time of Berlin.
func TestNight(t *testing.T) {
	c, m := startMarket(t)
	for range 2 { // each node sets the timer at its start
		if err := scheduleReport(t.Context(), m.Node); err != nil {
			t.Fatal(err)
		}
	}
	if err := shopv1cajun.NewSalesPid(m.Node, shopName).Add(t.Context(), &shopv1.AddRequest{Cents: 100}); err != nil {
		t.Fatal(err)
	}
	c.Advance(24 * time.Hour)
	reports := m.Mails()
	if len(reports) != 1 {
		t.Fatalf("there were %d reports in a day: %v", len(reports), reports)
	}
	for _, r := range reports {
		_, until, _ := strings.Cut(r, "until ")
		at, err := time.Parse(time.RFC3339, until)
		if err != nil {
			t.Fatal(err)
		}
		berlin, err := time.LoadLocation("Europe/Berlin")
		if err != nil {
			t.Fatal(err)
		}
		if hour, minute, _ := at.In(berlin).Clock(); hour != 2 || minute != 0 || !strings.HasPrefix(r, "1 payments") {
			t.Errorf("at %v, the report was %q", at.In(berlin), r)
		}
	}
}

// TestShortRun checks that the market reaches the rate of the webhooks, although its customers have made too few orders for that.
func TestShortRun(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		_, m := startMarket(t)
		r, err := m.Open(t.Context(), nil, func() error { sleep.For(t.Context(), time.Second/4); return nil })
		if err != nil {
			t.Fatal(err)
		}
		if w := r.Webhooks; r.Violations > 0 || w.Peak != 5 || w.Away == 0 || w.TooMany == 0 {
			t.Errorf("the report is %+v", r)
		}
	})
}
