package gateway_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// openLab returns a gateway for the accounts of a lab. Alice has 500 cents.
func openLab(t *testing.T, opts ...gateway.Option) (*office, string) {
	l := &dryrun.Lab{Scripts: map[string]dryrun.Script{
		"book": func(ctx context.Context, a *dryrun.Account, _ string) error {
			_, err := labv1cajun.NewLedgerPid(a.Self, "secret").Deposit(ctx, &labv1.PayRequest{Cents: 1})
			return errors.Join(err, a.Other("bob").Tell(ctx, &labv1.Script{Text: "secret"}))
		},
		"many": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.Log = make([]string, 101)
			return nil
		},
		"print": func(ctx context.Context, a *dryrun.Account, _ string) error {
			_, err := labv1cajun.NewPrinterPid(a.Self, "p").Print(ctx, new(labv1.PrintRequest))
			return err
		},
	}}
	o := &office{t: t, Cluster: cajuntest.Start(t, 0)}
	dryrun.Put(t, o.Node(o.Add(l.Host())), "alice", 500)
	return o, o.base(o.Add(gateway.With("127.0.0.1:0", opts...)))
}

type previewed struct {
	Effect struct{ ID, Text, Refusal string }
	Reply  struct{ Cents string }
	Stored bool
}

func (a answer) previewed(t *testing.T, status int) (p previewed) {
	t.Helper()
	if err := json.Unmarshal([]byte(a.body), &p); err != nil || a.StatusCode != status {
		t.Fatalf("%s, %v: %s", a.Status, err, a.body)
	}
	return p
}

const payPath, payBob = "/actors/alice/lab.v1.Account/Pay", `{"to":"bob","cents":100}`

func TestPreview(t *testing.T) {
	o, base := openLab(t, gateway.WithPreviews())
	first := o.curl(base, "/preview"+payPath, payBob, "Accept-Encoding", "gzip").previewed(t, 200)
	if first.Stored || first.Reply.Cents != "400" || !strings.Contains(first.Effect.Text, "cents: 0 → 100") {
		t.Errorf("%+v", first)
	}
	dryrun.Put(t, o.Node(0), "bob", 1)
	second := o.curl(base, "/approved/"+first.Effect.ID+payPath, payBob).previewed(t, 409)
	for _, replayed := range []string{"", "true"} {
		a := o.curl(base, "/approved/"+second.Effect.ID+"/lab.v1.Account/Pay", payBob, "Cajun-Key", "alice")
		if p := a.previewed(t, 200); !p.Stored || a.Header.Get(cajun.ReplayedHeader) != replayed || dryrun.Get(t, o.Node(0), "bob").GetCents() != 101 {
			t.Errorf("%v %s", a.Header, a.body)
		}
	}
	const run = "/preview/actors/alice/lab.v1.Account/Run"
	if p := o.curl(base, run, `{"name":"many"}`).previewed(t, 200); p.Effect.ID != "" || strings.Count(p.Effect.Text, "log:") != 100 {
		t.Errorf("more than 100 changes: %+v", p)
	}
	o.curl(base, run, `{"name":"print"}`).want(t, 400, "failed_precondition", "Printer/Print may change")
	o.curl(base, "/preview"+payPath, `{"to":"bob","cents":900}`).want(t, 400, "failed_precondition", "not enough money")
	o.curl(base, "/approved/x"+payPath, payBob).want(t, 400, "invalid_argument", "not the ID")
	o.curl(base, "/preview"+payPath, payBob, "Idempotency-Key", "k").want(t, 400, "invalid_argument", "remove the header")
	o.get(base, "/preview/actors/alice/lab.v1.Account/Get").want(t, 400, "invalid_argument", "application/json")
	o.curl(base, "/preview/actors/alice/lab.v1.Account/Deposit", payBob).want(t, 404, "unimplemented")
	o.curl(base, "/preview/grpc.health.v1.Health/Check", "{}").want(t, 404, "unimplemented")

	plain := o.base(o.Add(gateway.With("127.0.0.1:0")))
	o.curl(plain, "/preview"+payPath, payBob).want(t, 404, "unimplemented", "WithPreviews")
	o.curl(plain, "/approved/"+second.Effect.ID+payPath, payBob).want(t, 404, "unimplemented", "WithPreviews")
}

func TestPreviewHidesActors(t *testing.T) {
	onlyOwn := gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
		if user := r.Header.Get("User"); r.Key == user && r.Via == gateway.ViaPreview {
			return user, nil
		}
		return "", errors.New("no")
	})
	o, base := openLab(t, onlyOwn)
	o.curl(base, "/preview"+payPath, payBob, "User", "alice").want(t, 404, "unimplemented", "WithPreviews")
	o, base = openLab(t, onlyOwn, gateway.WithPreviews())
	dryrun.Put(t, o.Node(0), "bob", 987654321)
	o.curl(base, "/preview"+payPath, payBob, "User", "bob").want(t, 403, "permission_denied")
	for _, c := range []struct{ path, body, want string }{
		{payPath, payBob, "lab.v1.Account/alice\n  cents: 500 → 400\nlab.v1.Account/bob\n  changes, but you may not see how\n"},
		{"/actors/alice/lab.v1.Account/Run", `{"name":"book"}`,
			"lab.v1.Account/alice\n  sends lab.v1.Account/bob Tell\nan internal actor\n  changes, but you may not see how\n"},
	} {
		id := strings.Repeat("0", 88)
		for _, status := range []int{409, 200} {
			a := o.curl(base, "/approved/"+id+c.path, c.body, "User", "alice")
			p := a.previewed(t, status)
			id = p.Effect.ID
			if p.Effect.Text != c.want || regexp.MustCompile("987654|secret|Ledger").Match([]byte(a.body)) {
				t.Errorf("got %s", a.body)
			}
		}
	}
}

// TestPreviewPage runs the commands for curl in the manual.
func TestPreviewPage(t *testing.T) {
	page, err := os.ReadFile("../docs/preview.md")
	if _, missing := exec.LookPath("curl"); missing != nil {
		thorough.Missing(t, "curl")
	}
	o, base := openLab(t, gateway.WithPreviews())
	_, script, _ := strings.Cut(string(page), "```sh\n")
	script, _, _ = strings.Cut(script, "```")
	out, failure := exec.Command("sh", "-ec", strings.ReplaceAll(script, "http://127.0.0.1:8080", base)).CombinedOutput()
	if err = cmp.Or(err, failure); err != nil || dryrun.Get(t, o.Node(0), "bob").GetCents() != 100 {
		t.Errorf("%v: %s", err, out)
	}
}
