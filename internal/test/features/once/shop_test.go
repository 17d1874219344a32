package once

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// This file has a kind whose methods are declared by hand, because each test chooses their options.

type (
	text    = wrapperspb.StringValue
	process = cajun.Process[*order]
)

const (
	// work is how long a workflow takes.
	work = time.Minute
	day  = 24 * time.Hour
	// largeReply is the size of the reply to the request "large".
	largeReply = 1 << 20
)

type order struct{ self *cajun.Self }

// shop is a program with the workflows Fulfil and Quote, and a cluster that runs it.
type shop struct {
	*cajuntest.Cluster
	t testing.TB

	kind      *cajun.Kind
	fulfil    *cajun.OneWay[*text]
	quote, do *cajun.Method[*text, *text]
	parent    *cajun.Method[*text, *text]
	// handler is the code of Do, and parentCode that of the workflow Parent.
	handler    func(context.Context, *order) error
	parentCode func(*process) error

	mu sync.Mutex
	// charges has the requests of the first steps. step is the name of that step in the deployed code.
	charges  []string
	step     string
	isMended bool
}

func newShop(t testing.TB, options cajun.MethodOptions) *shop {
	s := &shop{t: t, step: "charge", kind: &cajun.Kind{Name: "shop.v1.Order", Shards: 4, Delivery: guarantee.ExactlyOnce}}
	s.fulfil = cajun.NewOneWay[*text](s.kind, "Fulfil", options)
	options.Process = true
	s.quote = cajun.NewMethod[*text, *text](s.kind, "Quote", options)
	s.parent = cajun.NewMethod[*text, *text](s.kind, "Parent", cajun.MethodOptions{Process: true})
	s.do = cajun.NewMethod[*text, *text](s.kind, "Do", cajun.MethodOptions{})
	return s
}

// host returns the program. Its actors have a state only if a ttl needs one, and it stays empty. So only a result keeps them in the store.
func (s *shop) host() cajun.Option {
	handlers := []cajun.Handler[*order]{
		cajun.HandleProcess(s.fulfil, func(p *process, req *text) error {
			_, err := s.run(p, req)
			return err
		}),
		cajun.HandleProcessWithReply(s.quote, s.run),
		cajun.HandleProcessWithReply(s.parent, func(p *process, _ *text) (*text, error) { return new(text), s.parentCode(p) }),
		cajun.Handle(s.do, func(o *order, ctx context.Context, _ *text) (*text, error) { return new(text), s.handler(ctx, o) }),
	}
	host := cajun.Host(s.kind, func(self *cajun.Self) (*order, error) { return &order{self}, nil }, handlers...)
	if s.kind.TTL > 0 {
		host = cajun.HostWithState(s.kind, func(self *cajun.Self, _ *text) (*order, error) { return &order{self}, nil }, handlers...)
	}
	return cajun.Options(host, cajun.WithLogger(slog.New(slog.DiscardHandler)))
}

// run is the code of Fulfil and Quote. It returns its request, unless that asks for something else.
func (s *shop) run(p *process, req *text) (*text, error) {
	s.mu.Lock()
	step, isMended := s.step, s.isMended
	s.mu.Unlock()

	if req.GetValue() == "undo" {
		p.Compensate(func(p *process) error {
			p.Sleep("refund", work)
			return nil
		})
	}
	err := p.Step(step, func(context.Context, string) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		switch req.GetValue() {
		case "busy":
			if s.isMended {
				break
			}
			return cajun.RetryIn(errors.New("the bank is busy"), 2*time.Second) // a backoff could be 0
		case "declined":
			return cajun.Final(connect.NewError(connect.CodePermissionDenied, "the card is declined"))
		}
		s.charges = append(s.charges, req.GetValue())
		return nil
	})
	if err != nil || req.GetValue() == "quick" {
		return req, err
	}

	p.Sleep("ship", work)
	switch {
	case req.GetValue() == "large":
		return say(strings.Repeat("x", largeReply)), nil
	case req.GetValue() == "broken" && !isMended:
		panic("broken")
	}
	return req, nil
}

func inShop(t *testing.T, once cajun.Once, f func(*shop), options ...cajun.Option) {
	bubble.Test(t, func(t *testing.T) { f(newShop(t, methodOptions(once)).open(options...)) })
}

// inShops runs a test with both values of the option.
func inShops(t *testing.T, f func(*shop), options ...cajun.Option) {
	t.Run("while open", func(t *testing.T) { inShop(t, cajun.OnceWhileOpen, f, options...) })
	t.Run("ever", func(t *testing.T) { inShop(t, cajun.OnceEver, f, options...) })
}

func methodOptions(once cajun.Once) cajun.MethodOptions {
	return cajun.MethodOptions{Once: once, Delivery: guarantee.ExactlyOnce, Retry: guarantee.RetryPolicy{MaxAttempts: 3}}
}

func (s *shop) open(options ...cajun.Option) *shop {
	s.Cluster = neutral.Start(s.t, 0, options...)
	for range 2 {
		s.Add(s.host())
	}
	return s
}

func say(value string) *text { return wrapperspb.String(value) }

type orderPid struct {
	cajun.Pid
	s *shop
}

func (s *shop) orderOf(from cajun.Caller, key string) orderPid {
	return orderPid{cajun.NewPid(from, s.kind, key), s}
}

func (s *shop) order() orderPid { return s.orderOf(s.Client(), "a") }

func (p orderPid) Fulfil(ctx context.Context, req *text) error {
	return p.s.fulfil.Send(ctx, p.Pid, req)
}

func (p orderPid) Quote(ctx context.Context, req *text) (*text, error) {
	return p.s.quote.Call(ctx, p.Pid, req)
}

func (p orderPid) Parent(ctx context.Context, req *text) (*text, error) {
	return p.s.parent.Call(ctx, p.Pid, req)
}

func (s *shop) fulfilment() cajun.ProcessHandle { return cajun.ProcessOf(s.order().Fulfil) }

func (s *shop) quotation() cajun.ProcessCall[*text, *text] {
	return cajun.ProcessOfCall(s.order().Quote)
}

func (s *shop) ctx() context.Context { return s.t.Context() }

func (s *shop) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *shop) start(request string) {
	s.t.Helper()
	s.must(s.order().Fulfil(s.ctx(), say(request)))
}

// inHandler runs f in a handler of an order.
func (s *shop) inHandler(key string, f func(context.Context, *order) error) error {
	s.handler = f
	_, err := s.do.Call(s.ctx(), s.orderOf(s.Client(), key).Pid, new(text))
	return err
}

// inParent runs f as a workflow of another order.
func (s *shop) inParent(f func(*process) error) error {
	s.parentCode = f
	_, err := s.orderOf(s.Client(), "parent").Parent(s.ctx(), new(text))
	return err
}

// crash kills the node of the order, and starts it again.
func (s *shop) crash() {
	owner := s.Owner(s.order())
	s.Kill(owner)
	s.Restart(owner)
}

// mend ends the failures of the requests "busy" and "broken".
func (s *shop) mend() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.isMended = true
}

// resend resends all dead letters.
func (s *shop) resend() {
	s.t.Helper()
	for letter, err := range s.Client().DeadLetters(s.ctx(), s.kind.Name) {
		s.must(err)
		s.must(s.Client().Resend(s.ctx(), letter))
	}
}

// change lets an operator change the open workflow of the order.
func (s *shop) change(change adminv1.ProcessChange) {
	s.t.Helper()
	admin := extend.Engine(s.Client()).Admin()
	actor, err := admin.GetActor(s.ctx(), &adminv1.GetActorRequest{Kind: s.kind.Name, Key: "a"})
	s.must(err)
	open := actor.GetProcesses()[len(actor.GetProcesses())-1]
	_, err = admin.ChangeProcess(s.ctx(), &adminv1.ChangeProcessRequest{Kind: s.kind.Name, Key: "a", Id: open.GetId(), Change: change})
	s.must(err)
}

// wantCharges checks all first steps after some time.
func (s *shop) wantCharges(after time.Duration, want string) {
	s.t.Helper()
	time.Sleep(after)
	s.mu.Lock()
	defer s.mu.Unlock()
	if got := strings.Join(s.charges, " "); got != want {
		s.t.Fatalf("the charges are %q, want %q", got, want)
	}
}

func (s *shop) wantState(h cajun.ProcessHandle, want cajun.ProcessState) cajun.ProcessStatus {
	s.t.Helper()
	status, err := h.Status(s.ctx())
	if err != nil || status.State != want {
		s.t.Fatalf("the status is %+v (error: %v), want %v", status, err, want)
	}
	return status
}

func (s *shop) wantError(err error, code connect.Code, part string) {
	s.t.Helper()
	if connect.CodeOf(err) != code || !strings.Contains(err.Error(), part) {
		s.t.Fatalf("the error is %v, want %v with %q", err, code, part)
	}
}

// wantReply returns a function that checks a result.
func (s *shop) wantReply(want string) func(*text, error) {
	return func(reply *text, err error) {
		s.t.Helper()
		if err != nil || reply.GetValue() != want {
			s.t.Errorf("the reply is %.50q (error: %v), want %.50q", reply.GetValue(), err, want)
		}
	}
}

// wait begins to wait for a workflow. The result returns the error, and checks that this has come at once.
func (s *shop) wait(h cajun.ProcessHandle) func(within time.Duration) error {
	ended := make(chan error, 1)
	go func() { ended <- h.Wait(s.ctx()) }()
	time.Sleep(time.Second)
	return func(within time.Duration) error {
		s.t.Helper()
		select {
		case err := <-ended:
			return err
		case <-time.After(within):
			s.t.Fatalf("Wait has not returned within %v", within)
			return nil
		}
	}
}
