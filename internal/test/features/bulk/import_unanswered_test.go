//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// This file has the lines that fail without an answer of their actors. No idempotency key keeps such a failure.

func TestLineWhoseActorHasNotStartedIsNotCalledAgain(t *testing.T) {
	onInvoices(t, func(w *invoices) {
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

// intercept begins a new cluster, in which check can refuse the calls of Run before they are sent.
func (w *invoices) intercept(check func(context.Context, cajun.Call) error) {
	w.start(1, w.Host(), cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, c cajun.Call, r proto.Message) (proto.Message, error) {
			if c.Method == "Run" {
				if err := check(ctx, c); err != nil {
					return nil, err
				}
			}
			return next(ctx, c, r)
		}
	}))
}

// refuseCalls is intercept for as many refusals as its result says.
func (w *invoices) refuseCalls() *atomic.Int64 {
	refusals := new(atomic.Int64)
	w.intercept(func(context.Context, cajun.Call) error {
		if refusals.Add(-1) < 0 {
			return nil
		}
		return connect.NewError(connect.CodePermissionDenied, "the interceptor refuses it")
	})
	return refusals
}

// losingService loses the answer to the first request, and calls then.
type losingService struct {
	*bulkapi.Service
	then func()
}

func (s *losingService) CallEach(ctx context.Context, r *adminv1.CallEachRequest) (*adminv1.CallEachResponse, error) {
	reply, err := s.Service.CallEach(ctx, r)
	if s.then == nil {
		return reply, err
	}
	s.then()
	s.then = nil
	return nil, connect.NewError(connect.CodeUnavailable, "the answer is lost")
}

func (w *invoices) callLosing(file string, then func()) (bulk.Result, error) {
	w.Helper()
	service := &losingService{serviceOf(w.node), then}
	m, err := importer.Check(w.Context(), service, strings.NewReader(file), importer.Options{Kind: invoiceKind, Call: "Run", Folder: w.folder})
	w.Must(err)
	defer m.Close()
	return m.Apply(w.Context())
}

// digits returns a file whose lines append the digits from 1 to n to the cents of acme/1.
func (w *invoices) digits(n int64) string {
	file := "key,function\n"
	for digit := range n {
		file += fmt.Sprintln("acme/1,", w.Request(appendDigit(digit+1)).GetFunction())
	}
	return file
}

func TestLostRefusalKeepsTheOrder(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.refuseCalls().Store(1)
		if _, err := w.callLosing(w.digits(3), func() {}); err != nil {
			w.Fatal(err)
		}
		w.wantCents("acme/1", 123)
	})
}

func TestLinesBehindARefusalRun(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.refuseCalls().Store(2)
		r, _ := w.fails(w.digits(4), bulk.Options{Kind: invoiceKind, Call: "Run"}, "line 2", "refuses")
		w.wantCents("acme/1", 34)
		if r.Failed != 2 || strings.Contains(fmt.Sprint(r.Problems), "may have run") {
			w.Errorf("the result is %+v", r)
		}
	})
}

// The line has run, and its repeat is refused before the actor can tell that. A retry from another file would double it.
func TestRefusedRepeatSaysThatTheLineMayHaveRun(t *testing.T) {
	t.Run("after a lost answer", func(t *testing.T) {
		onInvoices(t, func(w *invoices) {
			refusals := w.refuseCalls()
			_, err := w.callLosing(w.digits(1), func() { refusals.Store(1) })
			harness.WantError(w.TB, err, "line 2", "may have run")
		})
	})
	t.Run("after a kill", func(t *testing.T) {
		onInvoices(t, func(w *invoices) {
			refusals := w.refuseCalls()
			file := w.digits(1)
			o := bulk.Options{Kind: invoiceKind, Call: "Run"}
			w.killAt(file, o, "writing")
			refusals.Store(1)
			w.fails(file, o, "line 2", "may have run")
		})
	})
}

// The repeat gets stored replies, although this command has made the calls. --again would double them.
func TestLostAnswerAfterARehearsalAdvisesNoNewBeginning(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := w.digits(2)
		w.apply(file, bulk.Options{Kind: invoiceKind, Call: "Run"})
		w.useCopy()
		r, err := w.callLosing(file, func() {})
		harness.WantError(w.TB, err, "has got each line")
		if r.Calls != 2 || r.Earlier != 0 {
			w.Errorf("the import gives %+v and %v", r, err)
		}
	})
}

// The answer that the interceptor gets from another actor is not that of the line.
func TestRefusalAfterACallOfAnInterceptorIsRemembered(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		isLimited := true
		refusal := w.Request(homeadmin.Fail)
		w.intercept(func(ctx context.Context, c cajun.Call) (err error) {
			if isLimited && c.Key != "quota/1" {
				_, err = w.invoice("quota/1").Run(cajun.WithIdempotencyKey(ctx, "quota"), refusal)
			}
			return err
		})
		file := w.digits(1)
		o := bulk.Options{Kind: invoiceKind, Call: "Run"}
		w.fails(file, o, "line 2")
		isLimited = false
		w.fails(file, o, "line 2", "another file")
		w.wantCents("acme/1", 0)
	})
}

type sleepers struct {
	promisesv1cajun.CellProcesses[promisesv1cajun.UnimplementedCell]
}

func (sleepers) Twig(p *cajun.Process[promisesv1cajun.UnimplementedCell], _ *promisesv1.Request) (*promisesv1.Reply, error) {
	p.Sleep("work", 10*time.Second)
	return new(promisesv1.Reply), nil
}

func (s sleepers) Tree(p *cajun.Process[promisesv1cajun.UnimplementedCell], r *promisesv1.Request) (*promisesv1.Reply, error) {
	return s.Twig(p, r)
}

// hostSleepers begins a new cluster with cells whose processes Twig and Tree only sleep.
func (w *invoices) hostSleepers() {
	spawn := func(*cajun.Self, *promisesv1.CellState) (cell promisesv1cajun.UnimplementedCell, _ error) {
		return cell, nil
	}
	w.start(1, homeadmin.Visitors(), promisesv1cajun.HostCell(spawn, sleepers{}))
}

// The refusal of a full queue comes from a handler, but no key keeps it. So the line must not count as failed for good.
func TestLineWaitsForRoomForItsProcess(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.hostSleepers()
		for err := error(nil); connect.CodeOf(err) != connect.CodeResourceExhausted; {
			ctx, cancel := context.WithTimeout(w.Context(), time.Second)
			_, err = promisesv1cajun.NewCellPid(w.node, "a").Twig(ctx, new(promisesv1.Request))
			cancel()
		}
		w.apply("key,number\na,1\n", bulk.Options{Kind: promisesv1cajun.CellKind, Call: "Twig"})
	})
}

// A line that no result lists must stay open, or else nobody would know that it is missing.
func TestTooManyRefusalsStopTheImport(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		const listed, more = 10_000, 3
		refusals := w.refuseCalls()
		o := bulk.Options{Kind: invoiceKind, Call: "Run"}
		file := manyLines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(homeadmin.Add(1)).GetFunction()), listed+more)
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
