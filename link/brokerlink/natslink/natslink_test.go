package natslink

import (
	"context"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/brokerlink/brokertest"
	"github.com/cajun-go/cajun/link/linktest"
)

// startServer starts a NATS server. Port -1 means a free port.
func startServer(t testing.TB, port int) *server.Server {
	t.Helper()
	return startWith(t, server.Options{Port: port})
}

func startWith(t testing.TB, o server.Options) *server.Server {
	t.Helper()
	o.Host = "127.0.0.1"
	o.NoLog = true
	o.NoSigs = true
	s, err := server.NewServer(&o)
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	if !s.ReadyForConnections(patience) {
		t.Fatal("the server is not ready")
	}
	t.Cleanup(func() { stop(s) })
	return s
}

func stop(s *server.Server) {
	s.Shutdown()
	s.WaitForShutdown()
}

// patience is the maximum time that a test waits for an expected event.
const patience = 20 * time.Second

func TestConformance(t *testing.T) {
	url := startServer(t, -1).ClientURL()
	linktest.Run(t, func(testing.TB) func() link.Transport {
		return func() link.Transport {
			d := new(dialer)
			return linktest.Killable(New(url, nats.SetCustomDialer(d)), d.cut)
		}
	})
}

// restartable implements brokertest.Server.
type restartable struct {
	t      *testing.T
	server *server.Server
	port   int
}

func (r *restartable) Kill() { stop(r.server) }

func (r *restartable) Start() error {
	r.server = startServer(r.t, r.port)
	return nil
}

// TestServerWithoutAddress checks that one server of a list is enough. Go does not look up the first name.
func TestServerWithoutAddress(t *testing.T) {
	brokertest.Connect(t, broker{"nats://nats..0:4222," + startServer(t, -1).ClientURL(), []nats.Option{nats.DontRandomize()}}, "a")
}

func TestBroker(t *testing.T) {
	s := startServer(t, -1)
	brokertest.Run(t, broker{url: s.ClientURL()}, &restartable{t, s, s.Addr().(*net.TCPAddr).Port})
}

// dialer is a dialer for NATS that can cut its connection, and refuses further ones.
type dialer struct {
	mu   sync.Mutex
	conn net.Conn
	dead bool
}

func (d *dialer) Dial(network, address string) (net.Conn, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.dead {
		return nil, net.ErrClosed
	}
	var err error
	d.conn, err = net.Dial(network, address)
	return d.conn, err
}

func (d *dialer) cut(link.Endpoint) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.dead = true
	_ = d.conn.Close()
}

// receiver counts its calls.
type receiver struct{ frames, downs atomic.Int64 }

func (r *receiver) Receive(string, link.Frame) { r.frames.Add(1) }
func (r *receiver) PeerDown(string, error)     { r.downs.Add(1) }

// TestServerRestarts checks that nodes connect again to a server at the same address.
func TestServerRestarts(t *testing.T) {
	s := startServer(t, -1)
	var at [2]receiver
	var nodes [2]link.Endpoint
	for i := range nodes {
		cfg := link.Config{Cluster: "c", Session: string('a' + rune(i)), Receiver: &at[i]}
		e, err := New(s.ClientURL()).Open(t.Context(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		nodes[i] = e
	}
	send := func() error {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		return nodes[0].Send(ctx, link.Peer{Session: "b", Address: "b"}, link.Frame{Request: &link.Request{ID: 1}})
	}
	if err := send(); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the frame", func() bool { return at[1].frames.Load() == 1 })
	port := s.Addr().(*net.TCPAddr).Port
	stop(s)
	eventually(t, "PeerDown", func() bool { return at[0].downs.Load() == 1 && at[1].downs.Load() == 1 })
	if err := send(); err == nil || !strings.Contains(err.Error(), "unreachable") {
		t.Errorf("Send says %v while the server is down", err)
	}
	startServer(t, port)
	eventually(t, "a new stream", func() bool { return send() == nil })
	eventually(t, "the second frame", func() bool { return at[1].frames.Load() > 1 })
}

// missing is a Handler that passes the names of missing inboxes to a test.
type missing chan string

func (missing) Receive([]byte)         {}
func (m missing) NoInbox(inbox string) { m <- inbox }
func (missing) Lost(error)             {}

// TestCloseDeletesInbox checks that a message directly after Close is reported as undeliverable.
func TestCloseDeletesInbox(t *testing.T) {
	b := broker{url: startServer(t, -1).ClientURL()}
	reports := make(missing, 1)
	sender, err := b.Connect(t.Context(), "sender", reports)
	if err != nil {
		t.Fatal(err)
	}
	defer sender.Close()
	for range 50 {
		c, err := b.Connect(t.Context(), "with.dots", make(missing))
		if err != nil {
			t.Fatal(err)
		}
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
		if err := sender.Publish(t.Context(), "with.dots", []byte("message")); err != nil {
			t.Fatal(err)
		}
		select {
		case inbox := <-reports:
			if inbox != "with.dots" {
				t.Fatalf("%q is missing", inbox)
			}
		case <-time.After(patience):
			t.Fatal("the message was not reported")
		}
	}
}

// TestBadServer checks that Connect fails if the server does not let the node send and receive all messages.
func TestBadServer(t *testing.T) {
	all := []string{"cajun.link.>"}
	other := []string{"other.>"}
	for name, test := range map[string]struct {
		publish, subscribe []string
		maxPayload         int32
		says               string
	}{
		"all is well":          {all, all, 0, ""},
		"no right to publish":  {other, all, 0, "allow the user"},
		"no right to listen":   {all, other, 0, "allow the user"},
		"small messages, only": {all, all, 32 << 10, "max_payload"},
	} {
		t.Run(name, func(t *testing.T) {
			user := &server.User{Username: "u", Password: "p", Permissions: &server.Permissions{
				Publish:   &server.SubjectPermission{Allow: test.publish},
				Subscribe: &server.SubjectPermission{Allow: test.subscribe},
			}}
			s := startWith(t, server.Options{Port: -1, MaxPayload: test.maxPayload, Users: []*server.User{user}})
			b := broker{s.ClientURL(), []nats.Option{nats.UserInfo("u", "p")}}
			c, err := b.Connect(t.Context(), "inbox", make(missing))
			switch {
			case err == nil && test.says != "":
				t.Error("Connect works")
			case err != nil && (test.says == "" || !strings.Contains(err.Error(), test.says)):
				t.Errorf("Connect says %v", err)
			}
			if err == nil {
				_ = c.Close()
			}
		})
	}
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	deadline := time.NewTimer(patience)
	defer deadline.Stop()
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for !holds() {
		select {
		case <-tick.C:
		case <-deadline.C:
			t.Fatalf("timeout after %v, while waiting for %s", patience, what)
		}
	}
}
