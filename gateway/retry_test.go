package gateway_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state/memstate"
)

// wantRetryAfter checks that a gateway refuses a call and a stream in each protocol, and names these times.
func wantRetryAfter(t *testing.T, base, seconds, millis string) {
	t.Helper()
	for name, opts := range protocols {
		client := clientFor(t, base+"/actors/b", opts...)
		for what, call := range map[string]func(context.Context) error{
			"call": func(ctx context.Context) error {
				_, err := try(ctx, t, client, new(deskv1.TryRequest))
				return err
			},
			"stream": func(ctx context.Context) error {
				stream, err := client.CallServerStream(ctx, specOf(t, "Watch"), new(deskv1.LookRequest))
				if err != nil {
					return err
				}
				defer stream.Close()
				return stream.Receive(new(deskv1.AddResponse))
			},
		} {
			ctx, info := connect.NewClientContext(testContext(t))
			err := call(ctx)
			pushback := ""
			if strings.HasPrefix(name, "grpc") {
				pushback = millis
			}
			if connect.CodeOf(err) != connect.CodeResourceExhausted || strings.Contains(err.Error(), "secret") ||
				info.ResponseHeader().Get("Retry-After") != seconds || info.ResponseTrailer().Get("Grpc-Retry-Pushback-Ms") != pushback {
				t.Errorf("%s, %s: %v\nheaders %v\ntrailers %v", name, what, err, info.ResponseHeader(), info.ResponseTrailer())
			}
		}
	}
}

// TestRetryAfter lets the authorizer return each refusal of a node.
func TestRetryAfter(t *testing.T) {
	var refusal atomic.Pointer[rpc.Failure]
	o := open(t, gateway.WithPreviews(), gateway.WithCORS("https://shop.example"),
		gateway.WithAuthorize(func(context.Context, gateway.Request) (string, error) { return "", refusal.Load().Err() }))
	held := rpc.Refuse(connect.CodeResourceExhausted, "secret")
	held.Reason = rpc.HeldCalls
	for name, tt := range map[string]struct {
		fail            *rpc.Failure
		seconds, millis string
	}{
		"overload":  {rpc.Overloaded("secret", "why", 2010*time.Millisecond, false), "3", "2010"},
		"mailbox":   {rpc.Exceeded(cajunv1.Limit_LIMIT_MAILBOX, "the mailbox is full"), "1", "1000"},
		"memory":    {rpc.Exceeded(cajunv1.Limit_LIMIT_MEMORY, "the memory of secret is full"), "1", "1000"},
		"owners":    {held, "1", "1000"},
		"streams":   {rpc.Because(rpc.StreamsFull, "secret"), "1", "1000"},
		"watches":   {rpc.Because(rpc.WatchesFull, "secret"), "1", "1000"},
		"busy":      {rpc.Because(rpc.NodeBusy, "secret"), "1", "1000"},
		"too large": {fail: rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "the request is too large")},
	} {
		t.Run(name, func(t *testing.T) {
			refusal.Store(tt.fail)
			wantRetryAfter(t, o.here, tt.seconds, tt.millis)
			get := o.get(o.here, "/actors/b/desk.v1.Desk/Look?encoding=json&message={}", "Origin", "https://shop.example")
			for _, a := range []answer{get, o.curl(o.here, "/preview/actors/b/desk.v1.Desk/Try", "{}")} {
				a.want(t, 429, "resource_exhausted")
				if a.Header.Get("Retry-After") != tt.seconds {
					t.Errorf("%s: %v", a.Request.URL.Path, a.Header)
				}
			}
			if exposed := get.Header.Get("Access-Control-Expose-Headers"); !strings.Contains(exposed, "Retry-After") {
				t.Errorf("web pages see only %s", exposed)
			}
		})
	}
}

func TestNoRetryAfterIfExecuted(t *testing.T) {
	o := open(t, gateway.WithLogger(discard()))
	refused := rpc.Overloaded("secret", "why", time.Second, false)
	o.on("", func(context.Context) error { return refused.Err() })
	o.on("watch b", func(context.Context) error { return refused.Err() })
	wantRetryAfter(t, o.here, "", "")
	late := rpc.Overloaded("secret", "why", time.Second, false).WithOutcome(guarantee.MaybeExecuted)
	if text := gateway.PublicError(late.Err()).Error(); strings.Contains(text, "not executed") || gateway.RetryAfter(late.Err()) != 0 {
		t.Errorf("after an attempt without an answer: %s, retry after %v", text, gateway.RetryAfter(late.Err()))
	}
}

// post calls a method of an account, without a network.
func post(ctx context.Context, h http.Handler, key, method string, timeout time.Duration) *httptest.ResponseRecorder {
	r := httptest.NewRequestWithContext(ctx, http.MethodPost, "/actors/"+key+"/lab.v1.Account/"+method, strings.NewReader("{}"))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Connect-Timeout-Ms", fmt.Sprint(timeout.Milliseconds()))
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

func TestOverloadedNode(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		node := cajuntest.Start(t, 1, new(dryrun.Lab).Host(), cajun.WithState(dryrun.SlowStore(memstate.New())), cajun.WithLogger(discard())).Node(0)
		defer dryrun.Flood(node, time.Second)()
		time.Sleep(3 * time.Second)
		var calls sync.WaitGroup
		var refused atomic.Int32
		// No call waits for the one before. It would begin right after a commit, which is when the node has room again.
		for i := range 100 {
			time.Sleep(7 * time.Millisecond)
			calls.Go(func() {
				var log strings.Builder
				h := gateway.NewHandler(node, gateway.WithLogger(slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))))
				w := post(t.Context(), h, fmt.Sprint(i), "Run", time.Second)
				if w.Code != http.StatusTooManyRequests {
					return
				}
				refused.Add(1)
				if body := w.Body.String(); w.Header().Get("Retry-After") == "" || w.Header().Get(gateway.OutcomeHeader) != "NOT_EXECUTED" ||
					!strings.Contains(body, "node is overloaded") || strings.Contains(body, node.Name()) || log.Len() > 0 {
					t.Errorf("headers %v\nbody %s\nlog %s", w.Header(), body, &log)
				}
			})
		}
		calls.Wait()
		t.Logf("%d of 100 calls were refused", refused.Load())
		if refused.Load() == 0 {
			t.Error("no call was refused")
		}
	})
}

// TestFloodLeavesSlots floods one method with patient callers, which the node does not refuse.
func TestFloodLeavesSlots(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		l := &dryrun.Lab{Scripts: map[string]dryrun.Script{"": func(context.Context, *dryrun.Account, string) error {
			time.Sleep(time.Second)
			return nil
		}}}
		h := gateway.NewHandler(cajuntest.Start(t, 1, l.Host()).Node(0), gateway.WithMaxRequests(36))
		var calls sync.WaitGroup
		var refused atomic.Int32
		defer calls.Wait()
		for i := range 400 {
			calls.Go(func() {
				if post(t.Context(), h, fmt.Sprint(i), "Run", time.Minute).Code != http.StatusOK {
					refused.Add(1)
				}
			})
			time.Sleep(10 * time.Millisecond)
			if i > 150 {
				if w := post(t.Context(), h, "other", "Get", time.Minute); w.Code != http.StatusOK {
					t.Fatalf("another method, after %d calls: %s", i, w.Body)
				}
			}
		}
		if refused.Load() == 0 {
			t.Error("no call of the flood was refused")
		}
	})
}
