package loads_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/inflight"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/internal/loads"
)

// database answers each request after a minute of fake time. The record of an actor is its key.
type database struct {
	*loads.Queue
	t       *testing.T
	callers sync.WaitGroup
	mu      sync.Mutex
	// requests has the keys of each request, with "!" if it was cancelled.
	requests []string
}

func withDatabase(t *testing.T, requests int, test func(*database)) {
	withGathering(t, requests, 0, test)
}

func withGathering(t *testing.T, requests int, gather time.Duration, test func(*database)) {
	bubble.Test(t, func(t *testing.T) {
		d := &database{t: t}
		d.Queue = loads.New(loads.Config{Requests: requests, Actors: 3, Gather: gather, Linger: time.Second, Many: d.many,
			One: func(ctx context.Context, a state.Actor, _ state.Fence) (state.Snapshot, error) {
				return state.Snapshot{Record: []byte(a.Key)}, d.request(ctx, a.Key)
			}})
		defer d.Close()
		test(d)
	})
}

func (d *database) request(ctx context.Context, keys string) error {
	d.mu.Lock()
	n := len(d.requests)
	d.requests = append(d.requests, keys)
	d.mu.Unlock()
	if !sleep.For(ctx, time.Minute) {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.requests[n] += "!"
	}
	return ctx.Err()
}

func (d *database) many(ctx context.Context, all []*loads.Load) error {
	keys := ""
	for _, l := range all {
		keys += l.Actor.Key
		l.Snapshot.Record = []byte(l.Actor.Key)
		if l.Actor.Key == "L" {
			l.Err = loads.ErrAlone
		}
	}
	return d.request(ctx, keys)
}

// load begins a load for each letter, one after the other.
func (d *database) load(keys string, patience time.Duration, want error) {
	for key := range strings.SplitSeq(keys, "") {
		d.callers.Go(func() {
			ctx, cancel := context.WithTimeout(d.t.Context(), patience)
			defer cancel()
			ctx = state.WithFirstRows(ctx, &state.FirstRows{Prefixes: []string{fmt.Sprint(key == "A" || key == "B")}})
			began := time.Now()
			got, err := d.Load(ctx, state.Actor{Shard: state.Shard{Kind: "k"}, Key: key}, state.Fence{})
			if !errors.Is(err, want) || (err == nil && string(got.Record) != key) || time.Since(began) > patience {
				d.t.Errorf("load of %s: %q, %v after %v, want the error %v", key, got.Record, err, time.Since(began), want)
			}
		})
		synctest.Wait()
	}
}

func (d *database) want(requests ...string) {
	d.t.Helper()
	synctest.Wait()
	d.mu.Lock()
	defer d.mu.Unlock()
	if got := slices.Sorted(slices.Values(d.requests)); !slices.Equal(got, requests) {
		d.t.Errorf("requests %q, want %q", got, requests)
	}
}

func TestWaitingLoadsShareRequests(t *testing.T) {
	withDatabase(t, 2, func(d *database) {
		d.load("abacdef", time.Hour, nil)
		d.want("a", "b") // at once, and the second load of a does not take the old result
		d.callers.Wait()
		d.want("a", "acd", "b", "ef")
	})
}

func TestLoadsGatherBehindFastRequest(t *testing.T) {
	withGathering(t, 4, 2*time.Minute, func(d *database) {
		d.load("abc", 2*time.Minute+time.Second, nil) // b and c begin at the end of a
		d.want("a")
		d.callers.Wait()
		d.want("a", "bc")
	})
}

func TestSlowRequestDelaysOthersBriefly(t *testing.T) {
	withGathering(t, 3, time.Second, func(d *database) {
		d.load("ab", time.Hour, nil)
		time.Sleep(time.Second / 2)
		d.load("A", time.Hour, nil) // cannot share a request with b, and does not prolong its wait
		d.want("a")
		time.Sleep(time.Second / 2)
		d.want("a", "b")
		time.Sleep(time.Second)
		d.want("A", "a", "b")

		d.load("c", time.Hour, nil)
		time.Sleep(10 * time.Second)
		d.want("A", "a", "b") // all requests are in use
		d.callers.Wait()
	})
}

func TestFullRequestDoesNotGather(t *testing.T) {
	withGathering(t, 4, time.Second, func(d *database) {
		d.load("abcde", time.Hour, nil)
		d.want("a", "bcd")
		d.callers.Wait()
	})
}

func TestLoadGathersAfterCancelledOne(t *testing.T) {
	withGathering(t, 2, time.Second, func(d *database) {
		d.load("a", time.Hour, nil)
		d.load("b", time.Second/2, context.DeadlineExceeded)
		time.Sleep(2 * time.Second)
		d.load("c", time.Hour, nil)
		time.Sleep(time.Second)
		d.want("a", "c")
		d.callers.Wait()
	})
}

func TestLargeActorIsLoadedAlone(t *testing.T) {
	withDatabase(t, 1, func(d *database) {
		d.load("abLcde", time.Hour, nil)
		d.callers.Wait()
		d.want("L", "a", "bLc", "de")
	})
}

func TestLoadsEndWithCallers(t *testing.T) {
	withDatabase(t, 1, func(d *database) {
		d.load("a", time.Hour, nil)
		d.load("x", time.Second, context.DeadlineExceeded)    // in the queue
		d.load("b", 90*time.Second, context.DeadlineExceeded) // in a request that another caller needs
		d.load("c", time.Hour, nil)
		d.callers.Wait()
		d.want("a", "bc")

		d.load("d", time.Second, context.DeadlineExceeded)
		d.callers.Wait()
		d.want("a", "bc", "d") // it lingers
		time.Sleep(time.Second)
		d.want("a", "bc", "d!")
	})
}

// TestPatientCallerSendsItself checks that such a caller waits while its request lingers, and that the queue goes on after it.
func TestPatientCallerSendsItself(t *testing.T) {
	withDatabase(t, 1, func(d *database) {
		d.callers.Go(func() {
			ctx, cancel := context.WithTimeout(inflight.WithPatience(d.t.Context()), time.Second)
			defer cancel()
			began := time.Now()
			_, err := d.Load(ctx, state.Actor{Shard: state.Shard{Kind: "k"}, Key: "a"}, state.Fence{})
			if took := time.Since(began); !errors.Is(err, context.DeadlineExceeded) || took != 2*time.Second {
				d.t.Errorf("the load returns %v after %v", err, took)
			}
		})
		d.want("a")
		d.load("bc", time.Hour, nil)
		d.callers.Wait()
		d.want("a!", "bc")
	})
}

func TestCloseEndsLoads(t *testing.T) {
	withDatabase(t, 1, func(d *database) {
		d.load("a", time.Hour, context.Canceled)
		d.load("bc", time.Hour, state.ErrClosed)
		d.Close()
		d.load("d", time.Hour, state.ErrClosed)
		d.callers.Wait()
		d.want("a!")
	})
}

// TestRequestsHaveOneCut mixes the loads of A and B with others, which have other state.FirstRows.
func TestRequestsHaveOneCut(t *testing.T) {
	withDatabase(t, 1, func(d *database) {
		d.load("abAcB", time.Hour, nil)
		d.callers.Wait()
		d.want("AB", "a", "bc")
	})
}
