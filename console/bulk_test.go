//go:build slow

package console_test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/internal/testserver"
)

const accounts = auditv1cajun.AccountKind

// openBank starts a node with the account secret-key, and returns a client of the operator olga.
func openBank(t *testing.T, opts ...console.Option) (*site, adminv1connect.BulkServiceClient) {
	t.Helper()
	addr := testserver.FreeAddress(t)
	s := &site{Cluster: cajuntest.Start(t, 0), url: "http://" + addr, log: new(records)}
	n := s.Add(append(new(auditlog.Program).Host(), console.With(addr, opts...), cajun.WithLogger(slog.New(slog.NewTextHandler(s.log, nil))))...)
	_, err := auditv1cajun.NewAccountPid(s.Node(n), "secret-key").Change(t.Context(), &auditv1.Request{Set: &auditv1.AccountState{Owner: "Ann", Pin: "4711"}})
	check(t, "the first change", err, 0)
	return s, adminv1connect.NewBulkServiceClient(s.connect("olga", "password"))
}

func as(o console.Operator) console.Option {
	o.Name = "olga"
	return console.WithAuthorize(func(*http.Request) (console.Operator, error) { return o, nil })
}

func exportOf(ctx context.Context, api adminv1connect.BulkServiceClient, withHidden bool) (file string, _ error) {
	stream, err := api.Export(ctx, &adminv1.ExportRequest{Selection: &adminv1.Selection{Kinds: []string{accounts}}, WithHidden: withHidden})
	if err != nil {
		return "", err
	}
	defer stream.Close()
	for {
		piece, err := stream.Receive()
		if errors.Is(err, io.EOF) {
			return file, nil
		} else if err != nil {
			return file, err
		}
		file += string(piece.GetData())
	}
}

func stepOf(step *statev1.ImportStep) []*adminv1.ActorSteps {
	return []*adminv1.ActorSteps{{Kind: accounts, Key: "secret-key", Steps: []*statev1.ImportStep{step}}}
}

func errorOf[T any](_ T, err error) error { return err }

func TestRightsForBulk(t *testing.T) {
	const reads, changes = "held export prepare check list", " import call erase"
	for name, role := range map[string]struct {
		option  console.Option
		allowed string
	}{
		"without WithAuthorize":    {nil, "held"},
		"Password":                 {console.WithAuthorize(console.Password("password")), "held"},
		"no rights":                {as(console.Operator{}), "held"},
		"Data":                     {as(console.Operator{Data: true}), "held"},
		"Changes":                  {as(console.Operator{Changes: true}), "held"},
		"Data and Changes":         {as(console.Operator{Data: true, Changes: true}), "held"},
		"all but Bulk":             {as(console.Operator{Data: true, Changes: true, Hidden: true}), "held"},
		"all but Data":             {as(console.Operator{Changes: true, Bulk: true, Hidden: true}), "held"},
		"all but Changes":          {as(console.Operator{Data: true, Bulk: true, Hidden: true}), reads + " export-hidden check-hidden"},
		"all but Hidden":           {as(console.Operator{Data: true, Changes: true, Bulk: true}), reads + changes},
		"all":                      {as(console.Operator{Data: true, Changes: true, Bulk: true, Hidden: true}), reads + changes + " export-hidden check-hidden import-hidden"},
		"refused by an Authorizer": {console.WithAuthorize(func(*http.Request) (console.Operator, error) { return console.Operator{}, io.EOF }), ""},
	} {
		t.Run(name, func(t *testing.T) {
			_, api := openBank(t, role.option)
			ctx := t.Context()
			plain := stepOf(&statev1.ImportStep{Action: statev1.ImportStep_ACTION_RELEASE})
			hidden := stepOf(&statev1.ImportStep{Action: statev1.ImportStep_ACTION_PATCH, Patch: &statev1.Patch{HasHidden: true}})
			for request, err := range map[string]error{
				"held":          errorOf(api.ListHeld(ctx, new(adminv1.ListHeldRequest))),
				"export":        errorOf(exportOf(ctx, api, false)),
				"export-hidden": errorOf(exportOf(ctx, api, true)),
				"prepare":       errorOf(api.PrepareImport(ctx, new(adminv1.PrepareImportRequest))),
				"check":         errorOf(api.CheckImport(ctx, &adminv1.CheckImportRequest{Actors: plain})),
				"check-hidden":  errorOf(api.CheckImport(ctx, &adminv1.CheckImportRequest{Actors: hidden})),
				"list":          errorOf(api.ListStored(ctx, &adminv1.ListStoredRequest{Selection: &adminv1.Selection{Kinds: []string{accounts}}})),
				"import":        errorOf(api.Import(ctx, &adminv1.ImportRequest{Actors: plain})),
				"import-hidden": errorOf(api.Import(ctx, &adminv1.ImportRequest{Actors: hidden})),
				"call":          errorOf(api.CallEach(ctx, &adminv1.CallEachRequest{Kind: accounts, Method: "Change"})),
				"erase":         errorOf(api.EraseHistory(ctx, &adminv1.EraseHistoryRequest{Kind: accounts, Key: "secret-key", Fields: []string{"owner"}})),
			} {
				want := connect.CodePermissionDenied
				if strings.Contains(" "+role.allowed+" ", " "+request+" ") {
					want = 0
				}
				check(t, request, err, want)
				if name == "Password" && err != nil && !strings.Contains(err.Error(), "operator.Bulk = true") {
					t.Errorf("the refusal does not tell how to give the right: %v", err)
				}
			}
		})
	}
}

func TestBulkLeavesOneEntryForEachRun(t *testing.T) {
	var isBlind atomic.Bool
	s, api := openBank(t, console.WithAuthorize(func(*http.Request) (console.Operator, error) {
		return console.Operator{Name: "olga", Data: !isBlind.Load(), Changes: true, Bulk: true}, nil
	}))
	for _, run := range []uint64{1, 1, 2, 1} {
		step := &statev1.ImportStep{Action: statev1.ImportStep_ACTION_HOLD, Run: run}
		check(t, "the step", errorOf(api.Import(t.Context(), &adminv1.ImportRequest{Actors: stepOf(step)})), 0)
	}
	file, err := exportOf(t.Context(), api, false)
	if err != nil || !strings.Contains(file, "Ann") || strings.Contains(file, "4711") {
		t.Errorf("the export has %s: %v", file, err)
	}
	log := s.log.String()
	if strings.Count(log, "an operator changes the cluster") != 2 || strings.Count(log, "an operator exports data") != 1 || strings.Contains(log, "secret-key") {
		t.Errorf("the log has\n%s", log)
	}
	isBlind.Store(true)
	held, err := api.ListHeld(t.Context(), new(adminv1.ListHeldRequest))
	if all := held.GetActors(); err != nil || len(all) != 1 || all[0].GetKey() != "" || all[0].GetHeldBy() != "operator:olga" {
		t.Errorf("an operator without Data sees %v: %v", held, err)
	}
}

func TestExportEndsWithoutItsRight(t *testing.T) {
	var asked atomic.Int64
	_, api := openBank(t, console.WithAuthorize(func(*http.Request) (console.Operator, error) {
		return console.Operator{Name: "olga", Data: true, Bulk: asked.Add(1) == 1}, nil
	}))
	file, err := exportOf(t.Context(), api, false)
	check(t, "the export", err, connect.CodePermissionDenied)
	if file != "" {
		t.Errorf("the export has %s", file)
	}
}
