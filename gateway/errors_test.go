package gateway_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/desk/v1/deskv1cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state"
)

// TestNodeNamesAreHidden checks that no error of the runtime reveals names of nodes to clients.
func TestNodeNamesAreHidden(t *testing.T) {
	detail, err := connectproto.NewErrorDetail(&cajunv1.CallStatus{Outcome: cajunv1.Outcome_OUTCOME_NOT_EXECUTED})
	if err != nil {
		t.Fatal(err)
	}
	for code, text := range map[connect.Code]string{
		connect.CodeUnavailable:        "node n1 cannot be reached: dial tcp 10.0.0.5:7000",
		connect.CodeDeadlineExceeded:   "the deadline passed while the actor's node n1 handled it",
		connect.CodeCanceled:           "the caller cancelled the call while the actor's node n1 handled it",
		connect.CodeFailedPrecondition: "EXACTLY_ONCE calls need a state store on the actor's node, and node n1 has none: start it with WithState",
		connect.CodeUnimplemented:      `no live node of cluster "n1" has the method Add of desk.v1.Desk`,
		connect.CodeNotFound:           `no node of cluster "n1" has ever hosted the kind desk.v1.Desk`,
	} {
		got := gateway.PublicError(connect.NewError(code, text).WithDetail(detail))
		if connect.CodeOf(got) != code || cajun.OutcomeOf(got) != guarantee.NotExecuted || strings.Contains(got.Error(), "n1") {
			t.Errorf("%v: %v", code, got)
		}
	}
	for want, fail := range map[string]*rpc.Failure{
		"the store is full":           rpc.LeaseRefused(fmt.Errorf("%w: etcd at n1", state.ErrFull)),
		"maximum number of streams":   rpc.Because(rpc.StreamsFull, "n1 is full"),
		"too many calls of this sort": rpc.Because(rpc.NodeBusy, "n1 is full").Exceeds(cajunv1.Limit_LIMIT_MAILBOX),
	} {
		if got := gateway.PublicError(fail.Err()).Error(); strings.Contains(got, "n1") || !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	// Clients do get texts about their own request.
	const text = "the request of desk.v1.Desk/Try has 5 bytes, at most 4 are allowed: send less at a time"
	if got := gateway.PublicError(connect.NewError(connect.CodeResourceExhausted, text).WithDetail(detail)); !strings.Contains(got.Error(), text) {
		t.Errorf("got %v", got)
	}
}

// TestOutcomeAfterPanic checks the outcome after a panic in an interceptor. Before
// the call of next it is NOT_EXECUTED, and after it MAYBE_EXECUTED.
func TestOutcomeAfterPanic(t *testing.T) {
	o := open(t, gateway.WithLogger(discard()), gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			info, _ := connect.CallInfoForServerContext(ctx)
			if info.RequestHeader().Get("X-Panic") == "before" {
				panic("as the test wants it")
			}
			defer func() {
				if info.RequestHeader().Get("X-Panic") == "after" {
					panic("as the test wants it")
				}
			}()
			return next(ctx, spec, stream)
		}
	}))
	o.on("fail", func(context.Context) error {
		return connect.NewError(connect.CodeAborted, "nothing is sent before the panic")
	})
	o.eachGateway(t, func(t *testing.T, base string) {
		for when, outcome := range map[string]string{"before": "OUTCOME_NOT_EXECUTED", "after": "OUTCOME_MAYBE_EXECUTED"} {
			a := o.curl(base, "/actors/"+when+"/desk.v1.Desk/Try", `{"script": "fail"}`, "X-Panic", when)
			a.want(t, 500, "internal", "the gateway failed")
			if a.outcome() != outcome {
				t.Errorf("a panic %s the call: outcome %q", when, a.outcome())
			}
		}
	})
}

// TestInterceptorCallsNextTwice checks an interceptor that calls next twice. The handler must not run
// again, and the client must not get the outcome NOT_EXECUTED.
func TestInterceptorCallsNextTwice(t *testing.T) {
	var asked atomic.Int64
	o := open(t, gateway.WithLogger(discard()), gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			if next(ctx, spec, stream) == nil {
				return nil
			}
			return next(ctx, spec, stream)
		}
	}), gateway.WithAuthorize(func(context.Context, gateway.Request) (string, error) {
		if asked.Add(1)%2 == 0 {
			return "", connect.NewError(connect.CodeResourceExhausted, "one call each")
		}
		return "", nil
	}))
	o.on("fail", func(context.Context) error { panic("as the test wants it") })
	o.eachGateway(t, func(t *testing.T, base string) {
		key := strings.ReplaceAll(t.Name(), "/", ".")
		a := o.curl(base, "/actors/"+key+"/desk.v1.Desk/Try", `{"script": "fail"}`)
		a.want(t, 500, "internal", "twice")
		if a.outcome() != "OUTCOME_MAYBE_EXECUTED" || o.runsOf(key) != 1 {
			t.Errorf("outcome %q after %d runs", a.outcome(), o.runsOf(key))
		}
		asked.Store(0)
	})
}

// TestPassedLimit checks that a client learns which limit a handler has met, but not the text of its error.
func TestPassedLimit(t *testing.T) {
	o := open(t, gateway.WithLogger(discard()))
	o.on("large", func(ctx context.Context) error {
		_, err := deskv1cajun.NewDeskPid(o.Client(), "b").Try(ctx, &deskv1.TryRequest{Script: strings.Repeat("x", 5<<20)})
		return fmt.Errorf("secret: %w", err)
	})
	o.on("nested", func(ctx context.Context) error {
		_, err := deskv1cajun.NewDeskPid(o.Client(), "c").Try(ctx, &deskv1.TryRequest{Script: "large"})
		return err
	})
	for script, limit := range map[string]cajunv1.Limit{"messages": cajunv1.Limit_LIMIT_MESSAGES, "timers": cajunv1.Limit_LIMIT_TIMERS} {
		const misleading = "secret (a limit of size)" // the text decides nothing
		o.on(script, func(context.Context) error { return rpc.Exceeded(limit, misleading).Err() })
	}
	o.eachGateway(t, func(t *testing.T, base string) {
		for script, text := range map[string]string{"large": "a retry usually fails, too (log reference ", "nested": "rows or bytes",
			"messages": "too many messages", "timers": "too many timers"} {
			a := o.curl(base, "/actors/a/desk.v1.Desk/Try", `{"script": "`+script+`"}`)
			a.want(t, 429, "resource_exhausted", text)
			if strings.Contains(string(a.body), "secret") {
				t.Errorf("%s: %s", script, a.body)
			}
		}
	})
}

// TestUnexpectedErrors checks that a handler's unexpected error is an internal error for the client, and that the log
// has its text. Errors that the handler has chosen stay as they are.
func TestUnexpectedErrors(t *testing.T) {
	var log lines
	o := open(t, gateway.WithLogger(slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn}))))
	o.on("go error", func(context.Context) error { return errors.New("secret") })
	o.on("refused call", func(ctx context.Context) error {
		_, err := deskv1cajun.NewDeskPid(o.Client(), "").Try(ctx, &deskv1.TryRequest{})
		if connect.CodeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("the call without a key: got %v", err)
		}
		return fmt.Errorf("secret: %w", err)
	})
	o.on("panic", func(context.Context) error { panic("oh") })
	o.on("late", func(context.Context) error { return context.DeadlineExceeded })
	o.on("chosen", func(context.Context) error { return connect.NewError(connect.CodeInvalidArgument, "no such day") })
	o.eachGateway(t, func(t *testing.T, base string) {
		before := log.count("code=internal")
		try := func(script string) answer {
			return o.curl(base, "/actors/a/desk.v1.Desk/Try", `{"script": "`+script+`"}`)
		}
		for _, script := range []string{"go error", "refused call", "go error"} {
			a := try(script)
			a.want(t, 500, "internal", "the actor failed")
			if a.outcome() != "OUTCOME_ANSWERED" || strings.Contains(string(a.body), "secret") {
				t.Errorf("%s: %s", script, a.body)
			}
		}
		try("late").want(t, 504, "deadline_exceeded", "the actor failed")
		try("chosen").want(t, 400, "invalid_argument", "no such day")
		if n := log.count("code=internal") - before; n != 2 {
			t.Errorf("the log has %d warnings, want one per sort of errors", n)
		}
		for script, text := range map[string]string{"go error": "secret", "refused call": "secret: invalid_argument: ", "late": "deadline exceeded", "panic": "panicked"} {
			a := try(script)
			_, reference, _ := strings.Cut(strings.TrimSuffix(a.Message, ")"), "the actor failed (log reference ")
			if line := "reference=" + reference + " "; log.count(line) != 1 || log.count(line, text) != 1 {
				t.Errorf("%s: the log has no line for %s", script, a.body)
			}
		}
	})
}

// TestWarningsAreBounded checks that a method's errors are logged once per minute.
func TestWarningsAreBounded(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var log lines
		warn := gateway.LogFaults(slog.New(slog.NewTextHandler(&log, nil)))
		for range 121 { // two minutes
			warn(errors.New("secret"))
			time.Sleep(time.Second)
		}
		if n := log.count("secret"); n != 3 {
			t.Errorf("the log has %d warnings, want 3", n)
		}
		for i := range 50 {
			warn(fmt.Errorf("the calendar is wrong: %s", strings.Repeat("x", i)))
		}
		if n := log.count("the calendar is wrong"); n != 50 {
			t.Errorf("the log has %d of 50 different errors", n)
		}
		nested := func(text string) error {
			return rpc.NewError(connect.CodeFailedPrecondition, guarantee.NotExecuted, "%s", text)
		}
		for i := range 1000 {
			warn(nested("no such customer: " + strings.Repeat("x", i%400)))
		}
		warn(nested("the database is away"))
		for i := range 1000 {
			warn(fmt.Errorf("%c%c", 'a'+i%26, 'a'+i/26))
		}
		if n := log.count("reference="); n > 210 || log.count("the database is away") != 1 {
			t.Errorf("after a flood, the log has %d warnings, and %d about the other error", n, log.count("the database is away"))
		}
	})
}

// lines is a log.
type lines struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *lines) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *lines) count(texts ...string) (n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for line := range strings.Lines(l.text.String()) {
		if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(line, text) }) {
			n++
		}
	}
	return n
}
