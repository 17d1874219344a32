package imports

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	"github.com/cajun-go/cajun/internal/test/tenants"
	"github.com/cajun-go/cajun/internal/view/bulkapi"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file has the lines that fail without an answer of their actors. No idempotency key keeps such a failure.

func TestLineWhoseActorHasNotStartedIsNotCalledAgain(t *testing.T) {
	test(t, func(w *world) {
		file, o := w.interruptedCall()
		w.IsBroken.Store(true)
		w.fails(file, o, "line 2", "broken")
		w.IsBroken.Store(false)
		for range 2 {
			w.fails(file, o, "line 2", "another file")
			w.wantCents("acme/1", 0)
		}
	})
}

// refuseCalls begins a new cluster, whose interceptor refuses as many calls as the result says.
func (w *world) refuseCalls() *atomic.Int64 {
	refusals := new(atomic.Int64)
	w.cluster = cajuntest.Start(w.T, 1, w.Host(), cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, c cajun.Call, r proto.Message) (proto.Message, error) {
			if c.Method == "Run" && refusals.Add(-1) >= 0 {
				return nil, connect.NewError(connect.CodePermissionDenied, "the interceptor refuses it")
			}
			return next(ctx, c, r)
		}
	}))
	w.node = w.cluster.Node(0)
	return refusals
}

// losing loses the answer to the first request, and calls then.
type losing struct {
	*bulkapi.Service
	then func()
}

func (s *losing) CallEach(ctx context.Context, r *adminv1.CallEachRequest) (*adminv1.CallEachResponse, error) {
	reply, err := s.Service.CallEach(ctx, r)
	if s.then == nil {
		return reply, err
	}
	s.then()
	s.then = nil
	return nil, connect.NewError(connect.CodeUnavailable, "the answer is lost")
}

func (w *world) callLosing(file string, then func()) (bulk.Result, error) {
	w.Helper()
	service := &losing{bulkapi.New(engine.InspectorOf(w.node.Runtime())), then}
	m, err := importer.Check(w.Context(), service, strings.NewReader(file), importer.Options{Kind: kind, Call: "Run", Folder: w.folder})
	if err != nil {
		w.Fatal(err)
	}
	defer m.Close()
	return m.Apply(w.Context())
}

// digits returns a file whose lines append the digits from 1 to n to the cents of acme/1.
func (w *world) digits(n int64) string {
	file := "key,function\n"
	for digit := range n {
		file += fmt.Sprintln("acme/1,", w.Request(func(_ context.Context, i *tenants.Invoice) error {
			i.State.Cents = i.State.GetCents()*10 + digit + 1
			return nil
		}).GetFunction())
	}
	return file
}

func TestLostRefusalKeepsTheOrder(t *testing.T) {
	test(t, func(w *world) {
		w.refuseCalls().Store(1)
		if _, err := w.callLosing(w.digits(3), func() {}); err != nil {
			w.Fatal(err)
		}
		w.wantCents("acme/1", 123)
	})
}

func TestLinesBehindARefusalRun(t *testing.T) {
	test(t, func(w *world) {
		w.refuseCalls().Store(2)
		r, _ := w.fails(w.digits(4), bulk.Options{Kind: kind, Call: "Run"}, "line 2", "refuses")
		if w.wantCents("acme/1", 34); r.Failed != 2 || strings.Contains(fmt.Sprint(r.Problems), "may have run") {
			w.Errorf("the result is %+v", r)
		}
	})
}

// The line has run, and its repeat is refused before the actor can tell that. A retry from another file would double it.
func TestRefusedRepeatSaysThatTheLineMayHaveRun(t *testing.T) {
	t.Run("after a lost answer", func(t *testing.T) {
		test(t, func(w *world) {
			refusals := w.refuseCalls()
			_, err := w.callLosing(w.digits(1), func() { refusals.Store(1) })
			w.wantTexts(fmt.Sprint(err), "line 2", "may have run")
		})
	})
	t.Run("after a kill", func(t *testing.T) {
		test(t, func(w *world) {
			refusals, file, o := w.refuseCalls(), w.digits(1), bulk.Options{Kind: kind, Call: "Run"}
			w.killAt(file, o, "writing")
			refusals.Store(1)
			w.fails(file, o, "line 2", "may have run")
		})
	})
}

// A line that no result lists must stay open, or else nobody would know that it is missing.
func TestTooManyRefusalsStopTheImport(t *testing.T) {
	test(t, func(w *world) {
		const listed, more = 10_000, 3
		refusals, o := w.refuseCalls(), bulk.Options{Kind: kind, Call: "Run"}
		file := lines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(tenants.Add(1)).GetFunction()), listed+more)
		refusals.Store(2 * listed)
		m := w.check(file, o)
		_, err := m.Apply(w.Context())
		w.wantTexts(fmt.Sprint(errors.Join(err, m.Close())), "can list no more", "same command")
		refusals.Store(0)
		if r, _ := w.fails(file, o); r.Calls != more || len(r.Problems) != listed {
			w.Errorf("the rest calls %d lines, and lists %d", r.Calls, len(r.Problems))
		}
	})
}
