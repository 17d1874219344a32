package console

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file serves BulkService. An import has thousands of large requests, so they are neither copied nor logged one by one.

// isBulk reports whether serveBulk serves a procedure. It removes no data from replies, so it serves only those that need the right Data.
func isBulk(procedure string) bool {
	needed, _ := rightsOf(procedure)
	return needed.data && strings.HasPrefix(procedure, "/"+adminv1connect.BulkServiceName+"/")
}

// checkHidden is bulkapi.Service.CheckHidden.
func checkHidden(ctx context.Context, reason string) error {
	if o := admissionFrom(ctx).operator; !o.Hidden {
		return denied(o, "lacks the permission Hidden, and %s. "+grantAdvice, reason, "Hidden")
	}
	return nil
}

// serveBulk makes a call of BulkService, whose rights serve has checked.
func (s *server) serveBulk(ctx context.Context, next connect.ServerFunc, spec connect.Spec, stream connect.ServerStream) error {
	a := admissionFrom(ctx)
	b := &bulkStream{ServerStream: stream, server: s, admission: a, isLong: spec.StreamType != connect.StreamTypeUnary}
	err := next(cajun.WithPrincipal(ctx, rpc.OperatorPrincipal(cut(a.operator.Name))), spec, b)
	if err != nil && b.event != nil {
		s.log.Warn("an operator's request failed", "operator", a.operator.Name, "error", err)
		b.event.Text, b.event.Detail = b.event.GetText()+", and gets an error", cut(err.Error())
		extend.Engine(s.node).Announce(b.event)
		s.runs.forget(b.run) // the next request may be the first one that succeeds
	}
	return err
}

// bulkStream is the stream of a call of BulkService.
type bulkStream struct {
	connect.ServerStream
	admission
	server *server
	isLong bool
	// event is nil unless the request has got one.
	event *adminv1.Event
	run   run
}

// Receive receives a request. An export, an erasure and the first request of a run leave a line in the log, and an event.
func (b *bulkStream) Receive(msg any) error {
	if err := b.ServerStream.Receive(msg); err != nil {
		return err
	}
	var method, facts string
	var public proto.Message
	b.run = run{operator: b.operator.Name}
	switch r := msg.(type) {
	case *adminv1.ExportRequest:
		method = "Export"
		public = r
	case *adminv1.EraseHistoryRequest:
		method, public, facts = "EraseHistory", r, cut(strings.Join(r.GetFields(), ", "))
		b.run.what = cut(r.GetKind()) + "/" + cut(r.GetKey()) + " " + facts
		if !b.server.runs.isNew(b.run) && r.GetAfter() > 0 {
			return nil
		}
	case *adminv1.CallEachRequest:
		method, public = "CallEach", &adminv1.CallEachRequest{Kind: r.GetKind(), Method: r.GetMethod()}
		b.run.number, b.run.what = r.GetRun(), cut(r.GetKind())+"/"+cut(r.GetMethod())
		if !b.server.runs.isNew(b.run) {
			return nil
		}
	case *adminv1.ImportRequest:
		i := slices.IndexFunc(r.GetActors(), func(a *adminv1.ActorSteps) bool { return len(a.GetSteps()) > 0 })
		if i < 0 {
			return nil
		}
		first := r.GetActors()[i]
		method, public = "Import", &adminv1.ActorSteps{Kind: first.GetKind()}
		if first.GetSteps()[0].GetAction() == statev1.ImportStep_ACTION_RELEASE {
			method = "ReleaseWork"
		}
		b.run.number = first.GetSteps()[0].GetRun()
		b.run.what = method
		if !b.server.runs.isNew(b.run) {
			return nil
		}
	default:
		return nil
	}
	b.announce(method, public, facts)
	return nil
}

func (b *bulkStream) announce(method string, request proto.Message, facts string) {
	b.event = eventOf(b.admission, method, request)
	if facts != "" {
		b.event.Text += ": " + facts
	}
	text := "an operator changes the cluster"
	if b.isLong {
		text = "an operator exports data"
	}
	b.server.log.Info(text, "operator", b.operator.Name, "method", method, "user", cut(b.user), "request", b.event.GetText())
	extend.Engine(b.server.node).Announce(b.event)
}

// Send sends a reply. It ends an export whose operator has lost a right.
func (b *bulkStream) Send(msg any) error {
	if b.isLong && b.again != nil {
		if a := b.again(); a.err != nil {
			return a.err
		} else if a.operator != b.operator {
			return connect.NewError(connect.CodePermissionDenied, "the operator "+b.operator.Name+" has lost the permission to export")
		}
	}
	return b.ServerStream.Send(msg)
}

const (
	// runSilence is the time without a request after which a run counts as a new one.
	runSilence = 10 * time.Minute
	maxRuns    = 256
)

// run identifies the requests of one command.
type run struct {
	operator, what string
	number         uint64
}

// runs remembers the recent runs with the times of their latest requests.
type runs struct {
	mu     sync.Mutex
	latest map[run]time.Time
}

// isNew notes a request, and reports whether it is the first one of its run.
func (r *runs) isNew(of run) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	latest, isKnown := r.latest[of]
	if r.latest == nil || (!isKnown && len(r.latest) == maxRuns) {
		r.latest = make(map[run]time.Time)
	}
	r.latest[of] = time.Now()
	return !isKnown || time.Since(latest) > runSilence
}

func (r *runs) forget(of run) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.latest, of)
}
