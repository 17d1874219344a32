//go:build slow

package console_test

import (
	"context"
	"crypto/tls"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// records keeps the text of a log.
type records struct {
	mu   sync.Mutex
	text strings.Builder
}

func (r *records) Write(p []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.text.Write(p)
}

func (r *records) String() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.text.String()
}

type greeter struct{ greeterv1cajun.Greeter }

func (greeter) Greet(context.Context, *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	return new(greeterv1.GreetResponse), nil
}

// site is a cluster of two nodes with a console on the first one.
type site struct {
	*cajuntest.Cluster
	url string
	log *records
}

// open starts a site with an actor that has the key secret-key.
func open(t *testing.T, opts ...console.Option) *site {
	t.Helper()
	s := &site{log: new(records)}
	host := cajun.Options(greeterv1cajun.HostGreeter(func(*cajun.Self, *greeterv1.GreeterState) (greeter, error) {
		return greeter{}, nil
	}),
		cajun.WithLogger(slog.New(slog.NewTextHandler(s.log, nil))))
	addr := testserver.FreeAddress(t)
	s.Cluster = cajuntest.Start(t, 0)
	s.Add(host, console.With(addr, opts...))
	s.Add(host)
	s.url = "http://" + addr
	pid := greeterv1cajun.NewGreeterPid(s.Node(1), "secret-key")
	if _, err := pid.Greet(t.Context(), new(greeterv1.GreetRequest)); err != nil {
		t.Fatal(err)
	}
	return s
}

// get sends a GET request, and returns the status and the body.
func (s *site) get(t *testing.T, path string, change func(*http.Request)) (int, string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, s.url+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	if change != nil {
		change(r)
	}
	reply, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer reply.Body.Close()
	body, err := io.ReadAll(reply.Body)
	if err != nil {
		t.Fatal(err)
	}
	return reply.StatusCode, string(body)
}

type withPassword struct{ name, password string }

func (p withPassword) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.SetBasicAuth(p.name, p.password)
	return http.DefaultTransport.RoundTrip(r)
}

// client returns a client of the API. The name can be empty.
func (s *site) client(name, password string) adminv1connect.AdminServiceClient {
	return adminv1connect.NewAdminServiceClient(s.connect(name, password))
}

func (s *site) connect(name, password string) *connect.Client {
	c := new(http.Client)
	if name != "" {
		c.Transport = withPassword{name, password}
	}
	return connect.NewClient(connecthttp.NewTransport(c, s.url))
}

// TestProxiesDoNotBuffer checks the header without which nginx holds back watches and events.
func TestProxiesDoNotBuffer(t *testing.T) {
	reply, err := http.Post(open(t).url+"/cajun.admin.v1.LiveService/WatchCall", "application/connect+json", strings.NewReader(""))
	if err != nil {
		t.Fatal(err)
	}
	defer reply.Body.Close()
	if got := reply.Header.Get("X-Accel-Buffering"); got != "no" {
		t.Errorf("X-Accel-Buffering is %q", got)
	}
}

// TestPaths checks that one port serves everything.
func TestPaths(t *testing.T) {
	s := open(t)
	for path, want := range map[string]string{
		"/": "<html", "/livez": "ok", "/readyz": "ok", "/metrics": `cajun_`,
	} {
		if status, body := s.get(t, path, nil); status != http.StatusOK || !strings.Contains(body, want) {
			t.Errorf("GET %s returned %d and %.200q", path, status, body)
		}
	}
	reply, err := s.client("", "").GetActor(t.Context(), &adminv1.GetActorRequest{Kind: greeterv1cajun.GreeterKind, Key: "secret-key"})
	if err != nil || !reply.GetActor().GetInMemory() {
		t.Errorf("GetActor returned %v, error %v", reply, err)
	}
	if status, _ := s.get(t, "/", func(r *http.Request) { r.Host = "page.example" }); status != http.StatusForbidden {
		t.Errorf("the console answers a request for the host name of another page with %d", status)
	}
}

// TestEventsOfLateNode checks that a node shows the changes from before its start, and each change once.
func TestEventsOfLateNode(t *testing.T) {
	t.Parallel()
	s := open(t)
	left := func(r *adminv1.WatchEventsRequest, most int) (n int) {
		stream, err := s.client("", "").WatchEvents(t.Context(), r)
		if err != nil {
			t.Fatal(err)
		}
		defer stream.Close()
		for n < most {
			reply, err := stream.Receive()
			if err != nil {
				break
			}
			if reply.GetEvent().GetType() == adminv1.EventType_EVENT_TYPE_MEMBER_LEFT {
				n++
			}
		}
		return n
	}
	s.Kill(1)
	left(&adminv1.WatchEventsRequest{History: 100}, 1) // waits until the first node has noticed it
	first := s.url
	addr := testserver.FreeAddress(t)
	s.Add(console.With(addr))
	for _, s.url = range []string{first, "http://" + addr} {
		if n := left(&adminv1.WatchEventsRequest{History: 100, HistoryOnly: true}, 2); n != 1 {
			t.Errorf("%s shows %d times that a member has left, want once", s.url, n)
		}
	}
}

// TestEvents checks that a client sees a new member, and that the stream ends when the node stops.
func TestEvents(t *testing.T) {
	t.Parallel()
	s := open(t)
	stream, err := s.client("", "").WatchEvents(t.Context(), new(adminv1.WatchEventsRequest))
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Close()
	s.Kill(1)
	for {
		reply, err := stream.Receive()
		if err != nil {
			t.Fatal(err)
		}
		if reply.GetEvent().GetType() == adminv1.EventType_EVENT_TYPE_MEMBER_LEFT {
			break
		}
	}
	closed := make(chan struct{})
	go func() {
		defer close(closed)
		s.Node(0).Close()
	}()
	for err == nil {
		_, err = stream.Receive()
	}
	select {
	case <-closed:
	case <-time.After(time.Minute):
		t.Error("the node waits for a client that follows events")
	}
}

// TestReadiness checks the answers of a node that drains.
func TestReadiness(t *testing.T) {
	t.Parallel()
	s := open(t)
	s.Pause(1) // cannot take over the shards, so the drain waits
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- s.Node(0).Drain(ctx) }()
	for deadline := time.Now().Add(time.Minute); ; {
		status, text := s.get(t, "/readyz", nil)
		if status == http.StatusServiceUnavailable && strings.Contains(text, "hands off") {
			break
		}
		if time.Now().After(deadline) {
			t.Fatalf("the node that drains answers with %d and %q", status, text)
		}
	}
	if status, _ := s.get(t, "/livez", nil); status != http.StatusOK {
		t.Errorf("a node that drains is not alive: %d", status)
	}
	s.Resume(1)
	cancel()
	<-done
}

// TestRights checks each combination of rights, and that the log names the operator of each change.
func TestRights(t *testing.T) {
	s := open(t, console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
		o, err := console.Password("pw")(r)
		o.Data, o.Changes = strings.Contains(o.Name, "data"), strings.Contains(o.Name, "change")
		return o, err
	}))
	list := &adminv1.ListActorsRequest{Kind: greeterv1cajun.GreeterKind}
	show := &adminv1.GetActorRequest{Kind: greeterv1cajun.GreeterKind, Key: "secret-key"}
	drop := &adminv1.PassivateActorRequest{Kind: greeterv1cajun.GreeterKind, Key: "secret-key"}
	resend := &adminv1.ResendDeadLettersRequest{Selection: &adminv1.DeadLetterSelection{Kind: greeterv1cajun.GreeterKind}, InPages: true}
	const ok, denied = connect.Code(0), connect.CodePermissionDenied
	for _, test := range []struct {
		name                     string
		show, passivate, resends connect.Code
	}{
		{"viewer", denied, denied, denied},
		{"data", ok, denied, denied},
		{"change", denied, denied, ok},
		{"data-change", ok, ok, ok},
	} {
		c := s.client(test.name, "pw")
		actors, err := c.ListActors(t.Context(), list)
		if err != nil || len(actors.GetActors()) != 1 {
			t.Fatalf("%s: ListActors returned %v, error %v", test.name, actors, err)
		}
		if seen := actors.GetActors()[0].GetKey() != ""; seen != (test.show == ok) {
			t.Errorf("%s sees the keys of actors: %v", test.name, seen)
		}
		_, err = c.GetActor(t.Context(), show)
		check(t, test.name+" shows an actor", err, test.show)
		_, err = c.ResendDeadLetters(t.Context(), resend)
		check(t, test.name+" resends", err, test.resends)
		_, err = c.PassivateActor(t.Context(), drop)
		check(t, test.name+" passivates", err, test.passivate)
	}
	log := s.log.String()
	if !strings.Contains(log, "operator=data-change method=PassivateActor") || strings.Contains(log, "operator=viewer") ||
		strings.Contains(log, "secret-key") {
		t.Errorf("the log has the wrong changes:\n%s", log)
	}
	if n := strings.Count(log, "inPages"); n != 2 {
		t.Errorf("%d requests are answered in pages, want those of both operators who may resend", n)
	}
	for path, want := range map[string]int{"/": 401, "/metrics": 401, "/livez": 200, "/readyz": 200} {
		if status, _ := s.get(t, path, nil); status != want {
			t.Errorf("GET %s without a password returned %d, want %d", path, status, want)
		}
	}
	_, err := s.client("data", "wrong").GetCluster(t.Context(), new(adminv1.GetClusterRequest))
	check(t, "a wrong password", err, connect.CodeUnauthenticated)
	if status, _ := s.get(t, "/metrics", func(r *http.Request) { r.Header.Set("Authorization", "Bearer pw") }); status != 200 {
		t.Errorf("GET /metrics with a bearer token returned %d", status)
	}
}

func check(t *testing.T, what string, err error, want connect.Code) {
	t.Helper()
	if err == nil && want == 0 {
		return
	}
	if err == nil || connect.CodeOf(err) != want {
		t.Errorf("%s: error %v, want the code %v", what, err, want)
	}
}

// TestAddresses checks which consoles other machines can reach.
func TestAddresses(t *testing.T) {
	pw := console.WithAuthorize(console.Password("pw"))
	cert := console.WithTLS(&tls.Config{Certificates: make([]tls.Certificate, 1)})
	anyClient := console.WithTLS(&tls.Config{Certificates: make([]tls.Certificate, 1), ClientAuth: tls.RequireAndVerifyClientCert})
	for _, test := range []struct {
		addr string
		opts []console.Option
		want string
	}{
		{"0.0.0.0:0", nil, "WithInsecure"},
		{":0", []console.Option{pw}, "WithInsecure"},
		{":0", []console.Option{cert}, "WithInsecure"},
		{":0", []console.Option{console.WithTLS(new(tls.Config))}, "no certificate"},
		{":0", []console.Option{pw, anyClient}, "ClientCAs"},
		{"127.0.0.1:0", []console.Option{console.WithAuthorize(nil)}, "nil"},
		{"127.0.0.1", nil, "host:port"},
		{":0", []console.Option{pw, cert}, ""},
		{":0", []console.Option{console.WithInsecure()}, ""},
		{"localhost:0", nil, ""},
	} {
		store := memmeta.New()
		n, err := cajun.Start(t.Context(), cajun.WithMetadata(store), cajun.WithLogger(slog.New(slog.DiscardHandler)),
			console.With(test.addr, test.opts...))
		if err == nil {
			n.Close()
		}
		store.Close()
		if (err == nil) != (test.want == "") || (err != nil && !strings.Contains(err.Error(), test.want)) {
			t.Errorf("a console on %q with %d options: error %v, want %q", test.addr, len(test.opts), err, test.want)
		}
	}
}
