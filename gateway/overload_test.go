package gateway_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	"github.com/cajun-go/cajun/state/memstate"
)

// run calls Run of an account from a web page, with a timeout of one second unless the headers have another one.
func run(h http.Handler, key, contentType, body string, headers ...string) *http.Response {
	return runAt(h, "lab.v1.Account", key, contentType, body, headers...)
}

// runAt is run for another kind.
func runAt(h http.Handler, kind, key, contentType, body string, headers ...string) *http.Response {
	r := httptest.NewRequest(http.MethodPost, "/actors/"+key+"/"+kind+"/Run", strings.NewReader(body))
	r.Header = http.Header{"Content-Type": {contentType}, "Connect-Timeout-Ms": {"1000"}, "Grpc-Timeout": {"1000000u"}, "Origin": {"https://shop.example"}}
	for i := 0; i < len(headers); i += 2 {
		if headers[i+1] == "" {
			r.Header.Del(headers[i])
		} else {
			r.Header.Set(headers[i], headers[i+1])
		}
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w.Result()
}

// every runs f in a new goroutine after each pause, until stop is called.
func every(pause time.Duration, f func(i int)) (stop func()) {
	var calls sync.WaitGroup
	var ended atomic.Bool
	calls.Go(func() {
		for i := 0; !ended.Load(); i++ {
			calls.Go(func() { f(i) })
			<-time.After(pause)
		}
	})
	return sync.OnceFunc(func() { ended.Store(true); calls.Wait() })
}

// shown returns what a client learns from a refusal.
func shown(r *http.Response) string {
	for name := range r.Header {
		if strings.HasSuffix(name, "Accept-Encoding") || strings.HasPrefix(name, "Trailer") { // r.Trailer has these
			delete(r.Header, name)
		}
	}
	body, _ := io.ReadAll(r.Body)
	return fmt.Sprintf("%d %v %q %v", r.StatusCode, r.Header, body, r.Trailer)
}

// sumOf returns the sum of the series of a metric that contain a text.
func sumOf(t *testing.T, node *cajun.Node, name, text string) (sum int) {
	var all strings.Builder
	if err := node.WriteMetrics(&all); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(all.String()) {
		if fields := strings.Fields(line); strings.HasPrefix(line, name) && strings.Contains(strings.ToLower(line), text) {
			n, _ := strconv.Atoi(fields[len(fields)-1])
			sum += n
		}
	}
	return sum
}

// TestRefusalBeforeDecoding floods a gateway on the actors' node, and one on another node. A gateway with an interceptor shows how
// the node itself refuses a call.
func TestRefusalBeforeDecoding(t *testing.T) {
	for _, isRemote := range []bool{false, true} {
		bubble.Test(t, func(t *testing.T) {
			c := cajuntest.Start(t, 1, new(dryrun.Lab).Host(), cajun.WithState(dryrun.SlowStore(memstate.New())), cajun.WithLogger(discard()))
			node := c.Node(0)
			if isRemote {
				node = c.Client()
			}
			h := gateway.NewHandler(node, gateway.WithCORS("*"))
			late := gateway.NewHandler(node, gateway.WithCORS("*"), gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc { return next }))
			var refused, good atomic.Int64
			call := func(h http.Handler, key, contentType, body string, headers ...string) *http.Response {
				r := run(h, key, contentType, body, headers...)
				if r.Header.Get("Retry-After") != "" {
					refused.Add(1)
				}
				return r
			}
			const json = "application/json"
			call(h, "a", json, "{}", "Idempotency-Key", "k")
			stop := every(2500*time.Microsecond, func(i int) {
				if call(h, fmt.Sprint(i), json, "{}").StatusCode == http.StatusOK {
					good.Add(1)
				}
			})
			defer stop()
			<-time.After(3*time.Second + time.Microsecond)
			if good.Load() < 250 {
				t.Errorf("%d calls have succeeded, and the store can take 300", good.Load())
			}
			awaitRefusal := func() {
				for i := 0; call(h, "a", json, "no JSON").StatusCode != http.StatusTooManyRequests; i++ {
					<-time.After(5 * time.Millisecond)
					if i > 200 {
						t.Fatal("each request was decoded")
					}
				}
			}
			awaitRefusal()
			gone, leave := context.WithCancel(t.Context())
			leave()
			afterLeaving := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { h.ServeHTTP(w, r.WithContext(gone)) })
			if r := call(afterLeaving, "a", json, "no JSON"); r.StatusCode != http.StatusTooManyRequests {
				t.Errorf("the request of a client that has left was decoded: %s", shown(r))
			}
			const empty = "\x00\x00\x00\x00\x00"
			bodies := map[string]string{json: "{}", "application/grpc+json": empty[1:] + "\x02{}", "application/grpc-web+json": empty[1:] + "\x02{}"}
			if !isRemote { // otherwise these may have a throttle of their own
				bodies["application/proto"], bodies["application/grpc"], bodies["application/grpc-web+proto"] = "", empty, empty
			}
			for contentType, body := range bodies {
				if got, want := shown(call(h, "a", contentType, "broken")), shown(call(late, "a", contentType, body)); got != want {
					t.Errorf("%s:\n got %s\nwant %s", contentType, got, want)
				}
			}
			if r := call(late, "a", json, "no JSON"); r.StatusCode != http.StatusBadRequest {
				t.Errorf("an interceptor has not seen its call: %s", shown(r))
			}
			if r := call(h, "a", json, "{}", "Connect-Timeout-Ms", "soon"); r.StatusCode != http.StatusBadRequest {
				t.Errorf("an invalid timeout: %s", shown(r))
			}
			for _, key := range []string{"k", "new"} {
				if got, want := shown(call(h, "a", json, "{}", "Idempotency-Key", key)), shown(call(late, "a", json, "{}", "Idempotency-Key", key)); got != want {
					t.Errorf("the idempotency key %s:\n got %s\nwant %s", key, got, want)
				}
			}
			for key, replayed := range map[string]string{"k": "true", "new": ""} {
				awaitRefusal()
				r := call(h, "a", json, "{}", "Idempotency-Key", key, "Connect-Timeout-Ms", "20000")
				if r.StatusCode != http.StatusOK || r.Header.Get(cajun.ReplayedHeader) != replayed {
					t.Errorf("a caller with time and the idempotency key %s: %s", key, shown(r))
				}
			}
			stop()
			failed := sumOf(t, node, "cajun_", `resource_exhausted",cajun_outcome="not`)
			byLanes := sumOf(t, node, "cajun_admission_refused", "")
			if want := int(refused.Load()); failed != want || (!isRemote && byLanes != want) {
				t.Errorf("the metrics have %d failures and %d refusals, want %d", failed, byLanes, want)
			}
		})
	}
}
