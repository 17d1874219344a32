//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/approval/gen/v1/approvalv1cajun"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

func TestPrepareImport(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		request := &adminv1.PrepareImportRequest{Kinds: []string{invoiceKind}}
		reply := harness.Must(w.api.PrepareImport(w.ctx, request))
		k := reply.GetKinds()[0]
		set := new(descriptorpb.FileDescriptorSet)
		err := proto.Unmarshal(k.GetFiles(), set)
		_, missing := harness.Must(protodesc.NewFiles(set)).FindDescriptorByName(protoreflect.FullName(k.GetService()))
		if err != nil || missing != nil || k.GetHome() != "tenant" || reply.GetClusterId() == "" {
			w.Fatalf("%v, %v, %q, %q", err, missing, k.GetHome(), reply.GetClusterId())
		}
		var lines []*tenantsv1.Line
		for i := range reply.GetStepRows() {
			lines = append(lines, &tenantsv1.Line{Number: int64(i + 1), Text: strings.Repeat("x", int(reply.GetStepBytes()/reply.GetStepRows()))})
		}
		if got := w.write(linesStep("acme/1", insert, lines...))[0]; got.GetResult().GetOutcome() != statev1.ImportResult_OUTCOME_DONE {
			w.Errorf("the largest step gets %v", got)
		}

		_, err = w.api.Import(w.ctx, &adminv1.ImportRequest{Actors: []*adminv1.ActorSteps{{Kind: approvalv1cajun.ApprovalKind, Key: "a"}}})
		w.wantCode(err, connect.CodeFailedPrecondition, "belongs to Cajun itself")
		w.wantCode(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error {
			_, err := w.api.PrepareImport(ctx, request)
			return err
		}), connect.CodeFailedPrecondition, "Atomically")
	})
}

// TestCheckAgreesWithTheOwner checks each step, and then makes it.
func TestCheckAgreesWithTheOwner(t *testing.T) {
	type (
		invoice = tenantsv1.InvoiceState
		line    = tenantsv1.Line
	)
	onBulkService(t, func(w *bulkService) {
		w.run("acme/cut", func(ctx context.Context, i *homeadmin.Invoice) error {
			return i.Lines.Put(ctx, &line{Number: 1, Text: "a"})
		})
		w.run("acme/cut", func(ctx context.Context, i *homeadmin.Invoice) error { return i.Lines.Delete(ctx, 1) })
		for i, test := range []struct {
			steps *adminv1.ActorSteps
			want  string // an outcome, or a part of a refusal
		}{
			{stateStep("acme/1", update, &invoice{Cents: 1}), "MISSING"},
			{stateStep("acme/empty", insert, &invoice{}), "DONE"},
			{stateStep("acme/empty", insert, &invoice{}), "UNCHANGED"},
			{stateStep("acme/empty", insert, &invoice{Cents: 1}), "EXISTS"},
			{stateStep("acme/1", insert, &invoice{Cents: 1, Number: "A"}), "DONE"},
			{stateStep("acme/1", insert, &invoice{Cents: 1, Number: "A"}), "UNCHANGED"},
			{stateStep("acme/1", insert, &invoice{Cents: 2}), "EXISTS"},
			{stateStep("acme/1", update, &invoice{Cents: 2, Number: "A"}), "DONE"},
			{stateStep("acme/2", overwrite, &invoice{Number: "A"}), "unique field"},
			{stateStep("acme/2", overwrite, &invoice{Scan: strings.Repeat("x", 800<<10)}), "at most"},
			{stateStep("/2", overwrite, &invoice{Cents: 1}), "has no tenant"},
			{linesStep("acme/3", update, &line{Number: 1, Text: "a"}), "MISSING"},
			{linesStep("acme/3", insert, &line{Number: 1, Text: "a"}), "DONE"},
			{linesStep("acme/3", insert, &line{Number: 1, Text: "b"}), "EXISTS"},
			{linesStep("acme/3", update, &line{Number: 1, Text: "b"}), "DONE"},
			{linesStep("acme/3", overwrite, &line{Number: 1, Text: "b"}), "UNCHANGED"},
			{linesStep("acme/3", overwrite, &line{Number: 1, Text: strings.Repeat("x", 300<<10)}), "at most"},
			{linesStep("acme/cut", insert, &line{Number: 1, Text: "b"}), "DONE"},
			{stateStep("acme/3", update, &invoice{Cents: 3}), "DONE"}, // it has only rows
		} {
			checked := w.checkSteps(test.steps)
			row := checked.GetRows()[0]
			test.steps.Steps[0].Rows[0].Expected = row.GetValues()
			got := w.write(test.steps)[0]
			refusal := checked.GetRefusal() + row.GetRefusal()
			isRight := got.GetResult().GetOutcome() == row.GetOutcome() && row.GetOutcome().String() == "OUTCOME_"+test.want
			if refusal != "" {
				isRight = strings.Contains(refusal, test.want) && got.GetFailure() != nil && !got.GetFailure().GetIsTransient()
			}
			if !isRight || (test.want == "unique field" && checked.GetTakenBy() != "acme/1") {
				w.Errorf("step %d: the check has %v, and the owner %v, want %s", i, checked, got, test.want)
			}
		}
		whole := &statev1.ImportStep{Action: statev1.ImportStep_ACTION_CREATE}
		if has, lacks := w.checkSteps(oneStep("acme/3", whole)).GetStored(), w.checkSteps(oneStep("acme/9", whole)).GetStored(); !has.GetHasRows() || lacks != nil {
			w.Errorf("the actors have %v and %v", has, lacks)
		}
	})
}

// TestCheckOfManyRows needs several reads for the number of the keys, and for the size of the rows.
func TestCheckOfManyRows(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		var lines []*tenantsv1.Line
		for i := range 1500 {
			lines = append(lines, &tenantsv1.Line{Number: int64(i + 1), Text: strings.Repeat("x", 2000)})
			if i%100 == 99 && i < 1400 {
				w.write(linesStep("acme/1", insert, lines[i-99:]...))
			}
		}
		rows := w.checkSteps(linesStep("acme/1", insert, lines...)).GetRows()
		if len(rows) != len(lines) {
			w.Fatalf("the reply has %d rows", len(rows))
		}
		for i, row := range rows {
			if row.GetExists() != (i < 1400) {
				w.Fatalf("row %d has %v", i, row.GetOutcome())
			}
		}
	})
}

func TestStepsKeepTheirOrderAndTheirKey(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		var all []*adminv1.ActorSteps
		for i := range 300 {
			a := stateStep(fmt.Sprint("acme/", i), insert, &tenantsv1.InvoiceState{Cents: 1})
			a.Steps = append(a.Steps, stateStep("", overwrite, &tenantsv1.InvoiceState{Cents: 2}).GetSteps()...)
			a.CallKey = "file"
			all = append(all, a)
		}
		w.run("acme/0", homeadmin.Add(5))
		for i, got := range w.write(all...) {
			if want := min(i+1, 2); int(got.GetAnswered()) != want {
				w.Fatalf("actor %d has %v, want %d answers", i, got, want)
			}
		}
		w.run("acme/1", homeadmin.Add(5))
		all[1].Steps = all[1].GetSteps()[1:]
		if got := w.write(all[1])[0]; got.GetResult().GetOutcome() != statev1.ImportResult_OUTCOME_DONE || w.run("acme/1", nil).GetCents() != 7 {
			w.Errorf("the repeat has %v, or has written again", got)
		}
		_, err := w.api.Import(w.ctx, &adminv1.ImportRequest{Actors: []*adminv1.ActorSteps{all[1], all[1]}})
		w.wantCode(err, connect.CodeInvalidArgument, "twice")
	})
}

// TestStuckActorsStopNoOthers also checks that a request answers in time, and that a repeat may follow.
func TestStuckActorsStopNoOthers(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		runs := make(chan struct{})
		goOn := make(chan struct{})
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			w.run("acme/1", func(context.Context, *homeadmin.Invoice) error { close(runs); <-goOn; return nil })
		}()
		<-runs
		began := time.Now()
		s := &tenantsv1.InvoiceState{Cents: 1}
		got := w.write(stateStep("acme/1", insert, s), stateStep("acme/2", insert, s))
		if !got[0].GetFailure().GetIsTransient() || got[1].GetAnswered() != 1 || time.Since(began) > 9*time.Second {
			w.Errorf("%v after %v", got, time.Since(began))
		}
		close(goOn)
		<-ended
	})
}

func TestImportGivesWayToCallers(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		duration := func(cents int64) time.Duration {
			var all []*adminv1.ActorSteps
			for i := range 160 {
				all = append(all, stateStep(fmt.Sprint("acme/", i), overwrite, &tenantsv1.InvoiceState{Cents: cents}))
			}
			began := time.Now()
			w.write(all...)
			return time.Since(began)
		}
		duration(1) // it claims the shard
		alone := duration(2)
		goOn := make(chan struct{})
		var callers sync.WaitGroup
		for i := range 20 {
			callers.Go(func() {
				w.run(fmt.Sprint("busy", i, "/1"), func(context.Context, *homeadmin.Invoice) error { <-goOn; return nil })
			})
		}
		harness.Pass(time.Second)
		if beside := duration(3); beside < alone+50*time.Millisecond {
			w.Errorf("the import takes %v alone, and %v while callers wait", alone, beside)
		}
		close(goOn)
		callers.Wait()
	}, cajun.WithMaxRunning(1))
}

func TestCallEachRunsOnce(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		digit := func(n int64) []byte {
			return harness.Must(proto.Marshal(w.accounts.Do(func(_ context.Context, a *auditlog.Actor) error {
				a.Cents = a.Cents*10 + n
				if n == 0 {
					return connect.NewError(connect.CodeUnavailable, "the handler refuses")
				}
				return nil
			})))
		}
		for _, method := range []string{"Change", "Tell", "Work"} {
			request := &adminv1.CallEachRequest{Kind: auditv1cajun.AccountKind, Method: method}
			digits := []int64{1}
			want := int64(1)
			if method == "Change" {
				digits = []int64{1, 0, 2}
				want = 12
			}
			for i, n := range digits {
				request.Calls = append(request.Calls, &adminv1.KeyedCall{Key: method, Request: digit(n), CallKey: fmt.Sprint("line ", i)})
			}
			for round := range 2 {
				for i, r := range harness.Must(serviceOf(w.Node(round)).CallEach(w.ctx, request)).GetResults() {
					if r.GetIsRepeat() != (round == 1) || (r.GetFailure() != nil) != (digits[i] == 0) || r.GetFailure().GetIsTransient() {
						w.Errorf("%s, round %d, call %d: %v", method, round, i, r)
					}
				}
				harness.Pass(time.Minute)
			}
			if got := harness.Must(auditv1cajun.NewAccountPid(w.Node(0), method).Get(w.ctx, new(emptypb.Empty))).GetCents(); got != want {
				w.Errorf("%s has made %d, want %d", method, got, want)
			}
		}
		_, err := w.api.CallEach(w.ctx, &adminv1.CallEachRequest{Kind: auditv1cajun.AccountKind, Method: "Get"})
		w.wantCode(err, connect.CodeInvalidArgument, "no side effects")
		_, err = w.api.CallEach(w.ctx, &adminv1.CallEachRequest{Kind: auditv1cajun.AccountKind, Method: "Change", Calls: []*adminv1.KeyedCall{{Key: "a"}}})
		w.wantCode(err, connect.CodeInvalidArgument, "no idempotency key")
	})
}

func TestHiddenValuesNeedTheirRight(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		denied := errors.New("denied")
		w.api.CheckHidden = func(context.Context, string) error { return denied }
		whole := func(action statev1.ImportStep_Action, s *tenantsv1.InvoiceState, rows ...*statev1.ImportedRow) *adminv1.ActorSteps {
			return oneStep("acme/1", &statev1.ImportStep{Action: action, State: harness.Must(proto.Marshal(s)), Rows: rows})
		}
		const create = statev1.ImportStep_ACTION_CREATE
		flagged := stateStep("acme/1", insert, nil)
		notes := linesStep("acme/1", insert, &tenantsv1.Line{Number: 1})
		flagged.Steps[0].Patch.HasHidden, notes.Steps[0].Patch.Collection = true, 2
		byToken := linesStep("a", insert, &tenantsv1.Line{})
		byToken.Kind, byToken.Steps[0].Patch.Collection = auditv1cajun.AccountKind, 3
		nested := oneStep("a", &statev1.ImportStep{Action: create, State: harness.Must(proto.Marshal(&auditv1.AccountState{Address: &auditv1.Address{DoorCode: "1"}}))})
		nested.Kind = auditv1cajun.AccountKind
		for name, a := range map[string]*adminv1.ActorSteps{
			"the flag": flagged, "a hidden collection": notes, "a hidden key": byToken, "a nested field": nested,
			"a field that the patch does not name": stateStep("acme/1", insert, &tenantsv1.InvoiceState{Iban: "x"}),
			"a whole state":                        whole(create, &tenantsv1.InvoiceState{Iban: "x"}),
			"a whole row":                          whole(create, nil, &statev1.ImportedRow{Collection: 1, Value: harness.Must(proto.Marshal(&tenantsv1.Line{Discount: "x"}))}),
			"a replacement":                        whole(statev1.ImportStep_ACTION_REPLACE, nil),
		} {
			_, checking := w.api.CheckImport(w.ctx, &adminv1.CheckImportRequest{Actors: []*adminv1.ActorSteps{a}})
			_, writing := w.api.Import(w.ctx, &adminv1.ImportRequest{Actors: []*adminv1.ActorSteps{a}})
			if !errors.Is(checking, denied) || !errors.Is(writing, denied) {
				w.Errorf("%s: %v, %v", name, checking, writing)
			}
		}
		if got := w.write(whole(create, &tenantsv1.InvoiceState{Cents: 1}))[0]; got.GetAnswered() != 1 {
			w.Errorf("a state without hidden values gets %v", got)
		}
	})
}

func TestListsAndRelease(t *testing.T) {
	const many = 1100 // more than a page
	onBulkService(t, func(w *bulkService) {
		step := func(action statev1.ImportStep_Action, key string) *adminv1.ActorSteps {
			return oneStep(key, &statev1.ImportStep{Action: action})
		}
		holds := []*adminv1.ActorSteps{step(statev1.ImportStep_ACTION_CLOSE, "other/1")}
		var states []*adminv1.ActorSteps
		for i := range many {
			key := fmt.Sprint("acme/secret", i)
			holds, states = append(holds, step(statev1.ImportStep_ACTION_HOLD, key)), append(states, stateStep(key, insert, &tenantsv1.InvoiceState{Cents: 1}))
		}
		w.write(states...)
		w.write(holds...)
		w.run("acme/secret1", func(ctx context.Context, i *homeadmin.Invoice) error {
			return tenantsv1cajun.NewInvoicePid(i.Self, "acme/free").Tell(ctx, w.Request(homeadmin.Add(1)))
		})
		w.api = serviceOf(w.restartAll())
		acme := &adminv1.Selection{Option: "tenant", Name: "acme"}
		other := &adminv1.Selection{Kinds: []string{invoiceKind}, Key: "other/1"}
		held := func(of *adminv1.Selection) (text string) {
			var actors, closed, messages uint64
			for a, err := range operator.Held(w.ctx, w.api, of) {
				actors, messages = actors+1, messages+harness.Must(a, err).GetMessages()
				if a.GetIsClosed() && a.GetHeldBy() == "operator:olga" {
					closed++
				}
			}
			return fmt.Sprint(actors, closed, messages)
		}
		if got := []string{held(nil), held(acme), held(other), held(&adminv1.Selection{Kinds: []string{invoiceKind}})}; strings.Join(got, "|") != "1101 1 1|1100 0 1|1 1 0|1101 1 1" {
			w.Errorf("held are %q", got)
		}
		first := harness.Must(w.api.ListStored(w.ctx, &adminv1.ListStoredRequest{Selection: acme}))
		rest := harness.Must(w.api.ListStored(w.ctx, &adminv1.ListStoredRequest{Selection: acme, PageToken: first.GetNextPageToken()}))
		if n := len(first.GetActors()) + len(rest.GetActors()); n != many || rest.GetNextPageToken() != "" {
			w.Errorf("%d actors are stored", n)
		}
		_, err := w.api.ListHeld(w.ctx, &adminv1.ListHeldRequest{Selection: acme, PageToken: first.GetNextPageToken()})
		w.wantCode(err, connect.CodeInvalidArgument, "page token")

		if n := harness.Must(operator.Release(w.ctx, w.api, acme)); n != many || held(nil) != "1 1 0" {
			w.Errorf("%d are released, and %s held", n, held(nil))
		}
		harness.Pass(time.Minute)
		if w.run("acme/free", nil).GetCents() != 1 {
			w.Error("the released message has not run")
		}
	})
}
