package demo

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// This file has the endpoint that receives the webhooks of the shop, and their audit.

const (
	// webhookRate is the number of requests that the endpoint allows in any second.
	webhookRate = 5
	// The endpoint goes away after some requests, for the time outage.
	awayAfter, outage = 2, 3 * time.Second
	// tooManyEvery is the distance between two requests that get the status 429.
	tooManyEvery = 15
)

// webhook is a request to the endpoint.
type webhook struct {
	number     int
	key, event string
	at         time.Time
	// status is that of the answer.
	status int
}

// helpDesk is the endpoint. It enforces neither the order nor the rate, so that the audit sees what the shop does.
type helpDesk struct {
	mu       sync.Mutex
	requests []webhook
	// sinceOutage counts the requests after the outage.
	sinceOutage int
}

// ServeHTTP implements http.Handler.
func (h *helpDesk) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil { // the node was killed while it sent the request
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	before, event, _ := strings.Cut(string(body), ": ")
	number, _ := strconv.Atoi(before) // the audit finds a 0
	status := h.receive(webhook{number: number, key: r.Header.Get("Webhook-Id"), event: event})
	if status == http.StatusTooManyRequests {
		w.Header().Set("Retry-After", "1")
	}
	w.WriteHeader(status)
}

// receive notes a request, and returns the status of its answer.
func (h *helpDesk) receive(w webhook) (status int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	w.at = time.Now()
	w.status = http.StatusOK
	switch n := len(h.requests); {
	case n < awayAfter:
	case n == awayAfter || w.at.Sub(h.requests[awayAfter].at) < outage:
		w.status = http.StatusServiceUnavailable
	default:
		if h.sinceOutage%tooManyEvery == 0 {
			w.status = http.StatusTooManyRequests
		}
		h.sinceOutage++
	}
	h.requests = append(h.requests, w)
	return w.status
}

// seen returns all requests in the order of their times.
func (h *helpDesk) seen() []webhook {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.requests)
}

// auditWebhooks checks the order and the rate of all requests, and that the endpoint has accepted each event under one number.
func (e *evidence) auditWebhooks() (found []string) {
	got := make(map[string]int)
	want := make(map[string]int)
	first := make(map[int]webhook)
	latest := 0
	for _, w := range e.webhooks {
		if w.number == 0 || (w.number != latest && w.number != latest+1) {
			found = append(found, fmt.Sprintf("webhook %d came out of order, after %d", w.number, latest))
		}
		if before, known := first[w.number]; !known {
			first[w.number] = w
		} else if before.key != w.key || before.event != w.event {
			found = append(found, fmt.Sprintf("webhook %d has changed its ID or its text", w.number))
		}
		if w.status == http.StatusOK && w.number != latest {
			latest = w.number
			got[w.event]++
		}
	}
	for _, c := range e.customers {
		if c.isPoor() {
			want["order "+c.order()+" was declined"]++
		} else if c.refund {
			want["order "+c.order()+" was refunded"]++
		}
	}
	all := maps.Clone(got)
	maps.Copy(all, want)
	for _, event := range slices.Sorted(maps.Keys(all)) {
		if got[event] != want[event] {
			found = append(found, fmt.Sprintf("the endpoint has accepted %q %d times, want %d", event, got[event], want[event]))
		}
	}
	if peak := countWebhooks(e.webhooks).Peak; peak > webhookRate {
		found = append(found, fmt.Sprintf("the endpoint got %d requests in one second, and allows %d", peak, webhookRate))
	}
	return found
}

// WebhookCounts counts the requests to the endpoint.
type WebhookCounts struct {
	// Accepted counts different webhooks, and Repeats those that were accepted again.
	Accepted int `json:"accepted"`
	Repeats  int `json:"repeats"`
	// Away counts the requests during the outage, and TooMany those that got the status 429.
	Away    int `json:"while_away"`
	TooMany int `json:"told_to_wait"`
	// Peak is the largest number of requests in a second that begins at any time.
	Peak int `json:"most_in_a_second"`
}

func countWebhooks(all []webhook) (c WebhookCounts) {
	latest := 0
	oldest := 0
	for i, w := range all {
		switch {
		case w.status == http.StatusServiceUnavailable:
			c.Away++
		case w.status == http.StatusTooManyRequests:
			c.TooMany++
		case w.number == latest:
			c.Repeats++
		default:
			c.Accepted = c.Accepted + 1
			latest = w.number
		}
		for w.at.Sub(all[oldest].at) >= time.Second {
			oldest++
		}
		c.Peak = max(c.Peak, i-oldest+1)
	}
	return c
}

// provesAll reports whether the endpoint was away, has asked for a pause, and has seen the full rate.
func (c WebhookCounts) provesAll() bool { return c.Away > 0 && c.TooMany > 0 && c.Peak >= webhookRate }
