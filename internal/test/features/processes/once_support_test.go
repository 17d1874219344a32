package processes

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file has the kind for the tests of the option once. Its methods are declared by hand, because each test chooses their options.

type onceProcess = cajun.Process[*onceOrder]

const (
	// workTime is how long a workflow takes.
	workTime = time.Minute
	// largeReply is the size of the reply to the request "large".
	largeReply = 1 << 20
)

type onceOrder struct{ self *cajun.Self }

// onceOrders is a program with the workflows Fulfil and Quote, and a cluster that runs it.
type onceOrders struct {
	*harness.World

	kind      *cajun.Kind
	fulfil    *cajun.OneWay[*wrappedString]
	quote, do *cajun.Method[*wrappedString, *wrappedString]
	parent    *cajun.Method[*wrappedString, *wrappedString]
	// handler is the code of Do, and parentCode that of the workflow Parent.
	handler    func(context.Context, *onceOrder) error
	parentCode func(*onceProcess) error

	mu sync.Mutex
	// charges has the requests of the first steps. step is the name of that step in the deployed code.
	charges  []string
	step     string
	isMended bool
}

// newOnceOrders returns the program without a cluster. See open.
func newOnceOrders(t testing.TB, options cajun.MethodOptions) *onceOrders {
	s := &onceOrders{World: &harness.World{TB: t}, step: "charge", kind: &cajun.Kind{Name: "shop.v1.Order", Shards: 4, Delivery: guarantee.ExactlyOnce}}
	s.fulfil = cajun.NewOneWay[*wrappedString](s.kind, "Fulfil", options)
	options.Process = true
	s.quote = cajun.NewMethod[*wrappedString, *wrappedString](s.kind, "Quote", options)
	s.parent = cajun.NewMethod[*wrappedString, *wrappedString](s.kind, "Parent", cajun.MethodOptions{Process: true})
	s.do = cajun.NewMethod[*wrappedString, *wrappedString](s.kind, "Do", cajun.MethodOptions{})
	return s
}

// host returns the program. Its actors have a state only if a ttl needs one, and it stays empty. So only a result keeps them in the store.
func (s *onceOrders) host() cajun.Option {
	handlers := []cajun.Handler[*onceOrder]{
		cajun.HandleProcess(s.fulfil, func(p *onceProcess, req *wrappedString) error {
			_, err := s.run(p, req)
			return err
		}),
		cajun.HandleProcessWithReply(s.quote, s.run),
		cajun.HandleProcessWithReply(s.parent, func(p *onceProcess, _ *wrappedString) (*wrappedString, error) {
			return new(wrappedString), s.parentCode(p)
		}),
		cajun.Handle(s.do, func(o *onceOrder, ctx context.Context, _ *wrappedString) (*wrappedString, error) {
			return new(wrappedString), s.handler(ctx, o)
		}),
	}
	host := cajun.Host(s.kind, func(self *cajun.Self) (*onceOrder, error) { return &onceOrder{self}, nil }, handlers...)
	if s.kind.TTL > 0 {
		host = cajun.HostWithState(s.kind, func(self *cajun.Self, _ *wrappedString) (*onceOrder, error) { return &onceOrder{self}, nil }, handlers...)
	}
	return cajun.Options(host, harness.Quiet())
}

// run is the code of Fulfil and Quote. It returns its request, unless that asks for something else.
func (s *onceOrders) run(p *onceProcess, req *wrappedString) (*wrappedString, error) {
	s.mu.Lock()
	step, isMended := s.step, s.isMended
	s.mu.Unlock()

	if req.GetValue() == "undo" {
		p.Compensate(func(p *onceProcess) error {
			p.Sleep("refund", workTime)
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

	p.Sleep("ship", workTime)
	switch {
	case req.GetValue() == "large":
		return say(strings.Repeat("x", largeReply)), nil
	case req.GetValue() == "broken" && !isMended:
		panic("broken")
	}
	return req, nil
}

func withOnce(t *testing.T, once cajun.Once, f func(*onceOrders), options ...cajun.Option) {
	bubble.Test(t, func(t *testing.T) { f(newOnceOrders(t, onceOptions(once)).open(options...)) })
}

// withEachOnce runs a test with both values of the option.
func withEachOnce(t *testing.T, f func(*onceOrders), options ...cajun.Option) {
	t.Run("while open", func(t *testing.T) { withOnce(t, cajun.OnceWhileOpen, f, options...) })
	t.Run("ever", func(t *testing.T) { withOnce(t, cajun.OnceEver, f, options...) })
}

func onceOptions(once cajun.Once) cajun.MethodOptions {
	return cajun.MethodOptions{Once: once, Delivery: guarantee.ExactlyOnce, Retry: guarantee.RetryPolicy{MaxAttempts: 3}}
}

func (s *onceOrders) open(options ...cajun.Option) *onceOrders {
	s.World = harness.Start(s.TB, 0, options...)
	for range 2 {
		s.Add(s.host())
	}
	return s
}

func say(value string) *wrappedString { return wrapperspb.String(value) }

type oncePid struct {
	cajun.Pid
	s *onceOrders
}

func (s *onceOrders) orderOf(from cajun.Caller, key string) oncePid {
	return oncePid{cajun.NewPid(from, s.kind, key), s}
}

func (s *onceOrders) order() oncePid { return s.orderOf(s.Client(), "a") }

func (p oncePid) Fulfil(ctx context.Context, req *wrappedString) error {
	return p.s.fulfil.Send(ctx, p.Pid, req)
}

func (p oncePid) Quote(ctx context.Context, req *wrappedString) (*wrappedString, error) {
	return p.s.quote.Call(ctx, p.Pid, req)
}

func (p oncePid) Parent(ctx context.Context, req *wrappedString) (*wrappedString, error) {
	return p.s.parent.Call(ctx, p.Pid, req)
}

func (s *onceOrders) fulfilment() cajun.ProcessHandle { return cajun.ProcessOf(s.order().Fulfil) }

func (s *onceOrders) quotation() cajun.ProcessCall[*wrappedString, *wrappedString] {
	return cajun.ProcessOfCall(s.order().Quote)
}

func (s *onceOrders) start(request string) {
	s.Helper()
	s.Must(s.order().Fulfil(s.Context(), say(request)))
}

// inHandler runs f in a handler of an order.
func (s *onceOrders) inHandler(key string, f func(context.Context, *onceOrder) error) error {
	s.handler = f
	_, err := s.do.Call(s.Context(), s.orderOf(s.Client(), key).Pid, new(wrappedString))
	return err
}

// inParent runs f as a workflow of another order.
func (s *onceOrders) inParent(f func(*onceProcess) error) error {
	s.parentCode = f
	_, err := s.orderOf(s.Client(), "parent").Parent(s.Context(), new(wrappedString))
	return err
}

// crashOwner kills the node of the order, and starts it again.
func (s *onceOrders) crashOwner() { s.Crash(s.Owner(s.order())) }

// mend ends the failures of the requests "busy" and "broken".
func (s *onceOrders) mend() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.isMended = true
}

// resend resends all dead letters.
func (s *onceOrders) resend() {
	s.Helper()
	for letter, err := range s.Client().DeadLetters(s.Context(), s.kind.Name) {
		s.Must(err)
		s.Must(s.Client().Resend(s.Context(), letter))
	}
}

// change lets an operator change the open workflow of the order.
func (s *onceOrders) change(change adminv1.ProcessChange) {
	s.Helper()
	admin := extend.Engine(s.Client()).Admin()
	actor, err := admin.GetActor(s.Context(), &adminv1.GetActorRequest{Kind: s.kind.Name, Key: "a"})
	s.Must(err)
	open := actor.GetProcesses()[len(actor.GetProcesses())-1]
	_, err = admin.ChangeProcess(s.Context(), &adminv1.ChangeProcessRequest{Kind: s.kind.Name, Key: "a", Id: open.GetId(), Change: change})
	s.Must(err)
}

// wantCharges checks all first steps after some time.
func (s *onceOrders) wantCharges(after time.Duration, want string) {
	s.Helper()
	time.Sleep(after)
	s.mu.Lock()
	defer s.mu.Unlock()
	if got := strings.Join(s.charges, " "); got != want {
		s.Fatalf("the charges are %q, want %q", got, want)
	}
}

func (s *onceOrders) wantState(h cajun.ProcessHandle, want cajun.ProcessState) cajun.ProcessStatus {
	s.Helper()
	status, err := h.Status(s.Context())
	if err != nil || status.State != want {
		s.Fatalf("the status is %+v (error: %v), want %v", status, err, want)
	}
	return status
}

func (s *onceOrders) wantCode(err error, code connect.Code, part string) {
	s.Helper()
	if connect.CodeOf(err) != code || !strings.Contains(err.Error(), part) {
		s.Fatalf("the error is %v, want %v with %q", err, code, part)
	}
}

// wantReply returns a function that checks a result.
func (s *onceOrders) wantReply(want string) func(*wrappedString, error) {
	return func(reply *wrappedString, err error) {
		s.Helper()
		if err != nil || reply.GetValue() != want {
			s.Errorf("the reply is %.50q (error: %v), want %.50q", reply.GetValue(), err, want)
		}
	}
}

// wait begins to wait for a workflow. The result returns the error, and checks that this has come at once.
func (s *onceOrders) wait(h cajun.ProcessHandle) func(within time.Duration) error {
	ended := make(chan error, 1)
	go func() { ended <- h.Wait(s.Context()) }()
	time.Sleep(time.Second)
	return func(within time.Duration) error {
		s.Helper()
		select {
		case err := <-ended:
			return err
		case <-time.After(within):
			s.Fatalf("Wait has not returned within %v", within)
			return nil
		}
	}
}
