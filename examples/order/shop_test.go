package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/cajuntest"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/examples/internal/wait"
	"github.com/cajun-go/cajun/internal/test/bubble"
)

// RoundTrip calls the services without a network, so that tests can use fake time.
func (f *foreign) RoundTrip(r *http.Request) (*http.Response, error) {
	answer := httptest.NewRecorder()
	f.ServeHTTP(answer, r)
	if err := r.Context().Err(); err != nil { // the node was killed
		return nil, err
	}
	return answer.Result(), nil
}

// startMarket starts a cluster of the shop.
func startMarket(t *testing.T) (*cajuntest.Cluster, *market) {
	f := newForeign()
	c := cajuntest.Start(t, 3, hostShop(shop{http: http.Client{Transport: f}}))
	return c, &market{node: c.Client(), foreign: f}
}

// TestShop sells things in fake time while nodes are killed. cajuntest also runs each process again after every step.
func TestShop(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		c, m := startMarket(t)
		nights, cancel := context.WithCancel(t.Context())
		defer cancel()
		go m.nights(nights)
		enough, enoughSold := context.WithCancel(t.Context())
		sold := make(chan error, 1)
		go func() { sold <- m.sell(t.Context(), enough) }()
		for i := range 10 {
			wait.For(t.Context(), time.Second)
			began := time.Now()
			c.Kill(i % 3)
			m.kills = append(m.kills, kill{began, time.Now()})
			c.Restart(i % 3)
		}
		enoughSold()
		if err := <-sold; err != nil {
			t.Fatal(err)
		}
		e, found, err := m.audit(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		r := newReport(m, e, found, nil)
		if err := r.setVerdict(); err != nil {
			t.Errorf("%v: %+v", err, r)
		}
	})
}

// TestNight checks that there is one report each night, at the time of Berlin.
func TestNight(t *testing.T) {
	c, m := startMarket(t)
	for range 2 { // each node sets the timer at its start
		if err := scheduleReport(t.Context(), m.node); err != nil {
			t.Fatal(err)
		}
	}
	if err := shopv1cajun.NewSalesPid(m.node, shopName).Add(t.Context(), &shopv1.AddRequest{Cents: 100}); err != nil {
		t.Fatal(err)
	}
	c.Advance(24 * time.Hour)
	reports := latestMails(m.foreign.mails)
	if len(reports) != 1 {
		t.Fatalf("there were %d reports in a day: %v", len(reports), reports)
	}
	for _, r := range reports {
		_, until, _ := strings.Cut(r.text, "until ")
		at, err := time.Parse(time.RFC3339, until)
		if err != nil {
			t.Fatal(err)
		}
		berlin, err := time.LoadLocation("Europe/Berlin")
		if err != nil {
			t.Fatal(err)
		}
		if hour, minute, _ := at.In(berlin).Clock(); hour != 2 || minute != 0 || !strings.HasPrefix(r.text, "1 payments") {
			t.Errorf("at %v, the report was %q", at.In(berlin), r.text)
		}
	}
}
