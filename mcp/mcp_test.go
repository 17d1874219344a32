//go:build slow

package mcp_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
	"github.com/cajun-go/cajun/mcp"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// site is a node with the actors of a lab, and two nodes with gateways. Alice has 500 cents.
type site struct {
	*testing.T
	*cajuntest.Cluster
	gateways []string
	admin    approval.Admin
}

// login lets users call all accounts, and see only their own.
func login(_ context.Context, r gateway.Request) (string, error) {
	switch user := r.Header.Get("User"); {
	case user == "":
		return "", connect.NewError(connect.CodeUnauthenticated, "log in")
	case user == "guest", r.Method == gateway.ReadState && r.Key != user, r.Key == "vault":
		return "", errors.New("no")
	case user == "nameless":
		return "", nil
	default:
		return user, nil
	}
}

func start(t *testing.T, options ...mcp.Option) *site {
	l := &dryrun.Lab{Scripts: map[string]dryrun.Script{
		"many": func(_ context.Context, a *dryrun.Account, _ string) error {
			a.State.Log = make([]string, 101)
			return nil
		},
		"delete": func(ctx context.Context, a *dryrun.Account, _ string) error { return a.Self.Delete(ctx) },
		"who": func(ctx context.Context, a *dryrun.Account, _ string) error {
			a.State.Log = append(a.State.Log, cajun.Principal(ctx))
			return nil
		},
		"ask who": func(ctx context.Context, a *dryrun.Account, _ string) error {
			_, err := a.Other("alice").Run(ctx, &labv1.Script{Name: "who"})
			return err
		},
	}}
	s := &site{T: t, Cluster: cajuntest.Start(t, 0)}
	dryrun.Put(t, s.Node(s.Add(l.Host())), "alice", 500)
	for _, store := range []cajun.Option{cajun.Options(), cajun.WithClientOnly()} {
		n := s.Node(s.Add(store, gateway.With("127.0.0.1:0", gateway.WithAuthorize(login), gateway.WithCORS(page), mcp.Serve(options...)),
			cajun.WithInbound(reviewsHaveNoPrincipal(t))))
		m, _ := n.Member(n.ID())
		s.gateways = append(s.gateways, m.Gateway)
	}
	s.admin = approval.Admin{AdminServiceHandler: extend.Engine(s.Node(0)).Admin(), Node: s.Node(0), Operator: func(context.Context) string { return "Olga" }}
	return s
}

// reviewsHaveNoPrincipal checks the timers of approvals, which stay after the personal data are erased.
func reviewsHaveNoPrincipal(t *testing.T) cajun.Interceptor {
	return func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, c cajun.Call, r proto.Message) (proto.Message, error) {
			if c.Method == "Review" && cajun.Principal(ctx) != "" {
				t.Error("the timer of an approval has stored the principal")
			}
			return next(ctx, c, r)
		}
	}
}

// agent is a client of a user.
type agent struct {
	*site
	user, version string
	// answer is nil if the client cannot ask. With spreads, each request goes to another gateway.
	answer    func(question string) bool
	spreads   bool
	requests  atomic.Int64
	connected *sdk.ClientSession
}

func (a *agent) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("User", a.user)
	if a.spreads {
		r.URL.Host = a.gateways[a.requests.Add(1)%2]
	}
	return http.DefaultTransport.RoundTrip(r)
}

func (a *agent) connect() (err error) {
	options := new(sdk.ClientOptions)
	if a.answer != nil {
		options.ElicitationHandler = func(_ context.Context, r *sdk.ElicitRequest) (*sdk.ElicitResult, error) {
			return &sdk.ElicitResult{Action: "accept", Content: map[string]any{"approve": a.answer(r.Params.Message)}}, nil
		}
	}
	transport := &sdk.StreamableClientTransport{Endpoint: "http://" + a.gateways[1] + mcp.Path, HTTPClient: &http.Client{Transport: a}}
	a.connected, err = sdk.NewClient(&sdk.Implementation{Name: "test"}, options).Connect(a.Context(), transport, &sdk.ClientSessionOptions{ProtocolVersion: a.version})
	if err == nil {
		a.Cleanup(func() { a.connected.Close() })
	}
	return err
}

// call returns the text of a tool's result.
func (a *agent) call(tool, arguments string) (text string) {
	a.Helper()
	if a.connected == nil {
		if err := a.connect(); err != nil {
			a.Fatal(err)
		}
	}
	result, err := a.connected.CallTool(a.Context(), &sdk.CallToolParams{Name: tool, Arguments: json.RawMessage(arguments)})
	if err != nil {
		return err.Error()
	}
	for _, c := range result.Content {
		text += c.(*sdk.TextContent).Text + "\n"
	}
	return text
}

// wants makes a call, and checks a part of its result, and the cents of Alice.
func (a *agent) wants(tool, arguments, part string, cents int64) {
	a.Helper()
	got := a.call(tool, arguments)
	if has := dryrun.Get(a.T, a.Node(0), "alice").GetCents(); !strings.Contains(got, part) || has != cents {
		a.Errorf("%s %s: got %q and %d cents, want %q and %d", tool, arguments, got, has, part, cents)
	}
}

func yes(string) bool { return true }

const pay, payBob = "Account_Pay", `{"account":"alice","to":"bob","cents":100}`

func TestUserApproves(t *testing.T) {
	for _, version := range []string{"2026-07-28", "2025-11-25", "2025-06-18"} {
		t.Run(version, func(t *testing.T) {
			s := start(t)
			questions := make(chan string, 10)
			accepts := false
			a := &agent{site: s, user: "alice", version: version, spreads: version > "2026", answer: func(question string) bool {
				questions <- question
				if len(questions) == 2 {
					dryrun.Put(t, s.Node(0), "alice", 600) // while the user reads
				}
				return accepts || len(questions) > 1
			}}
			a.wants(pay, payBob, "has not approved", 500)
			a.wants(pay, payBob, `"500"`, 500)
			const want = "Approve these changes?\n\nlab.v1.Account/alice Pay {\"to\":\"bob\",\"cents\":\"100\"}\n\n" +
				"lab.v1.Account/alice\n  cents: 500 → 400\nlab.v1.Account/bob\n  changes, but you may not see how\n"
			if first, _, last := <-questions, <-questions, <-questions; first != want || !strings.Contains(last, "600 → 500") {
				t.Errorf("the questions were\n%s\n%s", first, last)
			}
			a.wants(pay, `{"cents":"100","repeat":1.0,"pin":"","to":"bob","account":"alice"}`, "not executed again; to do the same on purpose, add `repeat: 2`", 500)
			accepts = true
			if a.connected.InitializeResult().ProtocolVersion != version || len(questions) > 0 {
				t.Error("the client has another version, or was asked again")
			}
			a.wants(pay, `{"account":"alice","to":"bob","cents":1e2,"repeat":2.0}`, `"400"`, 400)
		})
	}
}

func TestEqualCallsHaveOneEffect(t *testing.T) {
	s := start(t, mcp.Permit(func(r gateway.Request, e *cajun.Effect) bool { return r.Method == "Pay" && len(e.Actors) == 2 }))
	a := &agent{site: s, user: "alice", spreads: true}
	const tooMuch = `{"account":"alice","to":"bob","cents":550}`
	a.wants(pay, tooMuch, "not enough money. This call has changed nothing.", 500)
	var all sync.WaitGroup
	for range 30 {
		all.Go(func() { a.wants(pay, payBob, `"400"`, 400) })
	}
	all.Wait()
	(&agent{site: s, user: "bob"}).wants(pay, payBob, `"300"`, 300) // another user
	dryrun.Put(t, s.Node(0), "alice", 600)
	a.wants(pay, tooMuch, `"50"`, 50) // errors are not kept
	a.wants("Account_Put", `{"account":"alice"}`, "waits for the approval of an operator", 50)
	a.wants("Account_Put", `{"account":"alice","cents":50}`, "{}", 50) // changes nothing, and is not kept
	dryrun.Put(t, s.Node(0), "alice", 60)
	a.wants("Account_Put", `{"account":"alice","cents":50}`, "waits for", 60)
}

func TestTools(t *testing.T) {
	s := start(t)
	a := &agent{site: s, user: "alice", answer: yes}
	a.wants("Account_Get", `{"account":"alice"}`, `"500"`, 500)
	list, err := a.connected.ListTools(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	if list.CacheScope != "private" {
		t.Errorf("the list has the cache scope %q, although an authorizer guards it", list.CacheScope)
	}
	tools := make(map[string]string)
	for _, tool := range list.Tools {
		text, _ := json.Marshal(tool)
		tools[tool.Name] = string(text)
	}
	if got := fmt.Sprint(slices.Sorted(maps.Keys(tools))); got != "[Account_Get Account_Pay Account_Put Account_Run Account_Ship Account_Tell Printer_Print]" {
		t.Error(got)
	}
	for name, parts := range map[string][]string{
		pay:           {"Pay moves money to another account.", "The key of the receiver.", `"required":["account"]`, "Account has money."},
		"Account_Get": {`"readOnlyHint":true`}, "Printer_Print": {`"required":["name"]`, `"repeatCall"`},
	} {
		if slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(tools[name], part) }) {
			t.Errorf("%s lacks one of %q", tools[name], parts)
		}
	}
	a.wants("Printer_Print", `{"name":"p","repeat":3}`, "{}", 500)
	a.wants("Account_Get", `{"account":"nobody"}`, `"0"`, 500)
	a.wants("Account_Tell", `{"account":"alice","name":"who"}`, "{}", 500)
	a.wants("Account_Ship", `{"account":"alice","name":"who"}`, "{}", 500)
	s.Advance(time.Second)
	if fmt.Sprint(dryrun.Get(t, s.Node(0), "alice").GetLog()) != "[alice alice]" {
		t.Error("a one-way method or a process has not run for the principal")
	}
	a.wants(pay, `{"account":"alice","to":"bob","euros":1}`, "unknown field", 500)
	a.wants(pay, `{"to":"bob"}`, "account must be a string", 500)
	a.wants(pay, `{"account":"vault","to":"bob"}`, "permission_denied", 500)
	a.wants("Account_Deposit", payBob, "unknown tool", 500)
	a.wants("Account_Run", `{"account":"alice","name":"many"}`, "waits for the approval of an operator", 500)
	(&agent{site: s, user: "nameless", answer: yes}).wants(pay, payBob, "log in first", 500)
	if (&agent{site: s}).connect() == nil {
		t.Error("a client without a login has connected")
	}
	guest := &agent{site: s, user: "guest"}
	guest.wants("Account_Get", `{"account":"alice"}`, "permission_denied", 500)
	if _, err := guest.connected.ListTools(t.Context(), nil); err == nil {
		t.Error("a refused client has got the tools")
	}
	(&agent{site: start(t, mcp.Only(labv1cajun.PrinterKind)), user: "alice"}).wants(pay, payBob, "unknown tool", 500)
}

func TestLoginIsNeeded(t *testing.T) {
	node, err := cajun.Start(t.Context(), cajun.WithMetadata(memmeta.New()), gateway.With("127.0.0.1:0", mcp.Serve()))
	if err == nil {
		node.Close()
	}
	if !strings.Contains(fmt.Sprint(err), "mcp.SingleUser()") {
		t.Errorf("the start without a login returns %v", err)
	}
}

func TestInterceptorsSeeTools(t *testing.T) {
	s := start(t)
	n := s.Node(s.Add(gateway.With("127.0.0.1:0", mcp.Serve(mcp.SingleUser()), gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			if strings.HasSuffix(spec.Procedure, "/Pay") {
				return connect.NewError(connect.CodeResourceExhausted, "too many payments")
			}
			return next(ctx, spec, stream)
		}
	}))))
	m, _ := n.Member(n.ID())
	s.gateways[1] = m.Gateway
	a := &agent{site: s, answer: yes}
	a.wants(pay, payBob, "too many payments", 500)
	a.wants("Account_Put", `{"account":"alice","cents":1}`, "{}", 1)
}

func TestNoResources(t *testing.T) {
	a := &agent{site: start(t), user: "alice"}
	if err := a.connect(); err != nil {
		t.Fatal(err)
	}
	if c := a.connected.InitializeResult().Capabilities; c.Resources != nil || c.Prompts != nil || c.Tools == nil {
		t.Errorf("%+v", c)
	}
}
