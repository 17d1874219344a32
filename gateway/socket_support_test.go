package gateway_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/gateway/internal/board"
)

// pipeServer is an HTTP server without a network, for tests in fake time. Its connections have no buffers.
type pipeServer struct {
	*http.Server
	accepted chan net.Conn
	closed   chan struct{}
	close    func()
}

func servePipes(t testing.TB, h http.Handler) *pipeServer {
	var serving sync.WaitGroup
	p := &pipeServer{accepted: make(chan net.Conn), closed: make(chan struct{})}
	p.close = sync.OnceFunc(func() { close(p.closed) })
	p.Server = &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		serving.Add(1)
		defer serving.Done()
		h.ServeHTTP(w, r)
	})}
	serving.Go(func() { _ = p.Serve(pipeListener{p}) })
	t.Cleanup(func() {
		p.Close()
		serving.Wait()
	})
	return p
}

type pipeListener struct{ *pipeServer }

func (l pipeListener) Addr() net.Addr { return new(net.TCPAddr) }
func (l pipeListener) Close() error   { l.close(); return nil }

func (l pipeListener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.accepted:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (p *pipeServer) client() *http.Client {
	return &http.Client{Transport: &http.Transport{DisableKeepAlives: true,
		DialContext: func(context.Context, string, string) (net.Conn, error) {
			near, far := net.Pipe()
			select {
			case p.accepted <- far:
				return near, nil
			case <-p.closed:
				return nil, net.ErrClosed
			}
		}}}
}

// handshake opens a socket to the host api.example.com. The headers are pairs of names and values.
func (p *pipeServer) handshake(t testing.TB, headers ...string) (*websocket.Conn, *http.Response) {
	options := &websocket.DialOptions{HTTPClient: p.client(), HTTPHeader: http.Header{}}
	for i := 0; i < len(headers); i += 2 {
		options.HTTPHeader.Add(headers[i], headers[i+1])
	}
	options.Host = options.HTTPHeader.Get("Host")
	conn, response, err := websocket.Dial(t.Context(), "ws://api.example.com/cajun/socket", options)
	if response == nil {
		t.Fatal(err)
	}
	if conn != nil {
		t.Cleanup(func() { conn.CloseNow() })
	}
	return conn, response
}

// open returns a socket that has not sent its first frame.
func (p *pipeServer) open(t testing.TB, headers ...string) *socket {
	t.Helper()
	conn, response := p.handshake(t, headers...)
	if conn == nil {
		t.Fatalf("the handshake got %s", response.Status)
	}
	return newSocket(t, conn)
}

func socketHandler(n *cajun.Node, opts ...gateway.Option) http.Handler {
	return gateway.NewHandler(n, append(opts, gateway.WithSocket())...)
}

// socketOffice starts a node with desks and boards, and serves its gateway without a network.
func socketOffice(t testing.TB, opts ...gateway.Option) (*office, *pipeServer) {
	o := &office{t: t, Cluster: cajuntest.Start(t, 0), runs: map[string]int{}, scripts: map[string]func(context.Context) error{}}
	return o, servePipes(t, socketHandler(o.Node(o.Add(o.host(), board.Host())), opts...))
}

// socketFrame is a frame from a gateway.
type socketFrame struct {
	ID               int
	Method, Key, Tag string
	Reply            json.RawMessage
	Error            struct {
		Code, Message, Outcome string
		RetryAfter             int
		Details                []struct{ Type, Value string }
	}
	Last, Replayed, Closing bool
}

// String returns the ID, the compact reply or the code and the outcome, and the flags.
func (f socketFrame) String() string {
	reply, _ := json.Marshal(f.Reply)
	words := []string{fmt.Sprint(f.ID), strings.TrimPrefix(string(reply), "null"), f.Error.Code, f.Error.Outcome}
	for _, flag := range []struct {
		isSet bool
		name  string
	}{{f.Replayed, "replayed"}, {f.Last, "last"}, {f.Closing, "closing"}} {
		if flag.isSet {
			words = append(words, flag.name)
		}
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

// socket is a client that reads all the time. It drops heartbeats.
type socket struct {
	t      testing.TB
	conn   *websocket.Conn
	frames chan socketFrame
	// err is set before frames is closed.
	err error
}

func newSocket(t testing.TB, conn *websocket.Conn) *socket {
	s := &socket{t: t, conn: conn, frames: make(chan socketFrame, 4096)}
	var reading sync.WaitGroup
	reading.Go(func() {
		defer close(s.frames)
		for s.err == nil {
			var data []byte
			var f socketFrame
			_, data, s.err = conn.Read(context.Background())
			if s.err == nil && string(data) != "{}" {
				s.err = json.Unmarshal(data, &f)
				s.frames <- f
			}
		}
	})
	t.Cleanup(func() {
		conn.CloseNow()
		reading.Wait()
	})
	return s
}

func (s *socket) greet() *socket { return s.send(`{"type":"headers"}`) }

// send ignores errors, because the tests check how the socket ends.
func (s *socket) send(text string) *socket {
	_ = s.conn.Write(context.Background(), websocket.MessageText, []byte(text))
	return s
}

// desk sends a frame for a desk. rest has further members. The ID 0 is left out.
func (s *socket) desk(frameType string, id int, method, key, rest string) *socket {
	if id != 0 {
		rest += fmt.Sprintf(`,"id":%d`, id)
	}
	return s.send(fmt.Sprintf(`{"type":%q,"method":"desk.v1.Desk/%s","key":%q%s}`, frameType, method, key, rest))
}

func (s *socket) next() socketFrame {
	s.t.Helper()
	select {
	case f, ok := <-s.frames:
		if !ok {
			s.t.Fatalf("the socket has ended: %v", s.err)
		}
		return f
	case <-time.After(5 * time.Minute):
		s.t.Fatal("no frame has arrived")
		return socketFrame{}
	}
}

func (s *socket) want(text string) socketFrame {
	s.t.Helper()
	f := s.next()
	if f.String() != text {
		s.t.Fatalf("got %v (%s), want %s", f, f.Error.Message, text)
	}
	return f
}

// wantClose skips all frames, and checks the close frame.
func (s *socket) wantClose(code websocket.StatusCode, mention string) {
	s.t.Helper()
	timeout := time.AfterFunc(5*time.Minute, func() { s.conn.CloseNow() })
	defer timeout.Stop()
	for range s.frames {
	}
	wantCloseError(s.t, s.err, code, mention)
}

func wantCloseError(t testing.TB, err error, code websocket.StatusCode, mention string) {
	t.Helper()
	var got websocket.CloseError
	if !errors.As(err, &got) || got.Code != code || !strings.Contains(got.Reason, mention) {
		t.Errorf("the socket ended with %v, want %d and %q", err, code, mention)
	}
}

// block makes the script "block" wait until the returned function is called.
func (o *office) block() (release func()) {
	released := make(chan struct{})
	o.on("block", func(ctx context.Context) error {
		select {
		case <-released:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
	return func() { close(released) }
}

const (
	blocking = `,"request":{"script":"block"}`
	addOne   = `,"request":{"amount":1}`
)

// dialSocket opens a socket over TCP.
func dialSocket(t testing.TB, base string) *socket {
	t.Helper()
	conn, _, err := websocket.Dial(testContext(t), base+"/cajun/socket", nil)
	if err != nil {
		t.Fatal(err)
	}
	return newSocket(t, conn)
}
