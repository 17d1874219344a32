package gateway_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func TestLargeRequestsAreRefused(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	o := open(t, gateway.WithMaxMessage(1<<10), gateway.WithMaxHeader(4<<10))
	o.eachGateway(t, func(t *testing.T, base string) {
		for name, opts := range protocols {
			for what, size := range map[string]int{"much": 2 << 20, "little": 2 << 10} {
				_, err := try(testContext(t), t, clientFor(t, base+"/actors/large", opts...), &deskv1.TryRequest{Padding: make([]byte, size)})
				if connect.CodeOf(err) != connect.CodeResourceExhausted {
					t.Errorf("%s, %s too large: %v", name, what, err)
				}
			}
		}
		// This body is small when compressed and too large afterwards.
		bomb := gzipped(t, append([]byte("\x12\x80\x80\x40"), make([]byte, 1<<20)...))
		req, err := http.NewRequestWithContext(testContext(t), http.MethodPost, base+"/actors/large/desk.v1.Desk/Try", strings.NewReader(string(bomb)))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/proto")
		o.do(req, "Content-Encoding", "gzip").want(t, 429, "resource_exhausted")
		for what, request := range map[string]string{
			"a large header": "POST /actors/large/desk.v1.Desk/Try HTTP/1.1\r\nX-Large: " + strings.Repeat("x", 16<<10),
			"a large query":  "GET /actors/large/desk.v1.Desk/Look?connect=v1&encoding=json&message=" + strings.Repeat("x", 16<<10),
		} {
			conn := dial(t, base)
			_, _ = io.WriteString(conn, request)
			// The client may not get the rest of the response before the connection closes.
			if text, _ := io.ReadAll(conn); len(text) > 0 && !strings.HasPrefix(string(text), "HTTP/1.1 431") {
				t.Errorf("%s: %s", what, text)
			}
		}
	})
	if o.runsOf("large") != 0 {
		t.Error("a large request reached the actor")
	}
}

func TestConcurrentRequestsAreBounded(t *testing.T) {
	o := open(t, gateway.WithMaxRequests(2))
	entered := make(chan struct{}, 2)
	release := make(chan struct{})
	o.on("wait", func(context.Context) error {
		entered <- struct{}{}
		<-release
		return nil
	})
	done := make(chan error, 2)
	for i := range 2 {
		go func() {
			_, err := try(testContext(t), t, clientFor(t, fmt.Sprintf("%s/actors/b%d", o.here, i)), &deskv1.TryRequest{Script: "wait"})
			done <- err
		}()
		<-entered
	}
	a := o.curl(o.here, "/actors/b/desk.v1.Desk/Try", `{}`)
	a.want(t, 429, "resource_exhausted", "the maximum number of requests")
	if a.outcome() != "OUTCOME_NOT_EXECUTED" {
		t.Errorf("the outcome is %q", a.outcome())
	}
	wantRetryAfter(t, o.here, "1", "1000")
	close(release)
	for range 2 {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
	if a := o.curl(o.here, "/actors/b/desk.v1.Desk/Try", `{}`); a.StatusCode != 200 {
		t.Errorf("a place is free again: %s %s", a.Status, a.body)
	}
}

func TestConnectionsAreBounded(t *testing.T) {
	o := open(t, gateway.WithMaxConnections(1), gateway.WithIdleTimeout(time.Minute))
	first := dial(t, o.here)
	request := "POST /actors/c/desk.v1.Desk/Try HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}"
	_, _ = io.WriteString(first, request)
	if line := readLine(t, first); !strings.Contains(line, "200") {
		t.Fatalf("got %q", line)
	}
	second := dial(t, o.here) // the kernel accepts the connection, but the gateway does not
	_, _ = io.WriteString(second, request)
	answered := make(chan string, 1)
	go func() { answered <- readLine(t, second) }()
	_, _ = io.WriteString(first, request)
	if line := readLine(t, first); !strings.Contains(line, "200") {
		t.Errorf("the first connection does not go on: %q", line)
	}
	select {
	case line := <-answered:
		t.Errorf("a connection too many got %q", line)
	default:
	}
	first.Close()
	if line := <-answered; !strings.Contains(line, "200") {
		t.Errorf("got %q", line)
	}
}

// lateBody is the body of a request that ends just after the gateway has interrupted the connection.
type lateBody struct {
	*httptest.ResponseRecorder
	interrupted context.Context
	interrupt   func()
}

func (b lateBody) SetReadDeadline(time.Time) error { b.interrupt(); return nil }

func (b lateBody) Read(p []byte) (int, error) {
	<-b.interrupted.Done()
	return copy(p, "{}"), io.EOF
}

// TestBodyEndsWithItsTimeout checks that the connection is closed then, because net/http would cancel all later requests on it.
func TestBodyEndsWithItsTimeout(t *testing.T) {
	t.Parallel()
	body := lateBody{ResponseRecorder: httptest.NewRecorder()}
	body.interrupted, body.interrupt = context.WithCancel(testContext(t))
	r := httptest.NewRequest(http.MethodPost, "/actors/late/desk.v1.Desk/Try", body)
	r.Header.Set("Content-Type", "application/json")
	gateway.NewHandler(open(t).Client(), gateway.WithTransferTimeout(100*time.Millisecond)).ServeHTTP(body, r)
	if got := body.Result().Header.Get("Connection"); got != "close" {
		t.Errorf("the header Connection is %q after the status %d", got, body.Code)
	}
}

// briefLimit is a timeout whose end a test waits for. On a busy machine, a prompt client may reach it, too.
const briefLimit = time.Second

// TestSlowClientsAreCutOff checks clients that send nothing, or one byte at a time.
func TestSlowClientsAreCutOff(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	o := open(t, gateway.WithHeaderTimeout(briefLimit), gateway.WithTransferTimeout(briefLimit), gateway.WithIdleTimeout(briefLimit))
	head := "POST /actors/slow/desk.v1.Desk/Try HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
	t.Run("idle", func(t *testing.T) {
		if rest, err := io.ReadAll(dial(t, o.here)); err != nil {
			t.Errorf("%q, %v", rest, err)
		}
	})
	t.Run("headers", func(t *testing.T) {
		conn := dial(t, o.here)
		_, _ = io.WriteString(conn, head)
		if _, err := io.ReadAll(conn); err != nil {
			t.Error(err)
		}
	})
	t.Run("body", func(t *testing.T) {
		conn := dial(t, open(t, gateway.WithTransferTimeout(briefLimit), gateway.WithHeaderTimeout(time.Hour)).here)
		_, _ = io.WriteString(conn, head+"Content-Length: 1000\r\n\r\n{")
		stop := trickle(conn, " ")
		defer stop()
		text, err := io.ReadAll(conn)
		if !strings.Contains(string(text), "429") || !strings.Contains(string(text), "took longer") || strings.Count(string(text), "CallStatus") != 1 {
			t.Errorf("got %q, %v", text, err)
		}
	})
	t.Run("body over HTTP/2", func(t *testing.T) {
		body, sender := io.Pipe()
		stop := trickle(sender, " ")
		defer stop()
		defer body.Close()
		req, err := http.NewRequestWithContext(testContext(t), http.MethodPost, o.here+"/actors/slow/desk.v1.Desk/Try", body)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/json")
		transport := &http.Transport{Protocols: new(http.Protocols)}
		transport.Protocols.SetUnencryptedHTTP2(true)
		defer transport.CloseIdleConnections()
		res, err := transport.RoundTrip(req)
		if err != nil {
			return // the stream was reset
		}
		defer res.Body.Close()
		if res.StatusCode != 429 {
			t.Errorf("got %s", res.Status)
		}
	})
	t.Run("reader", func(t *testing.T) {
		conn := dial(t, o.here)
		body := `{"padding":"` + strings.Repeat("AAAA", 700<<10) + `"}`
		// The client repeats the request until the buffers of both sides are full.
		var err error
		for err == nil {
			_, err = fmt.Fprintf(conn, "%sContent-Length: %d\r\n\r\n%s", head, len(body), body)
		}
		if errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("a client that reads nothing is still there: %v", err)
		}
	})
}

// TestSlowActorsAreNotCutOff has longer limits, because a write that waits for a processor must not reach them.
func TestSlowActorsAreNotCutOff(t *testing.T) {
	thorough.Only(t, "its prompt clients need an idle machine to stay within the timeouts")
	t.Parallel()
	const limit = 2 * time.Second
	o := open(t, gateway.WithHeaderTimeout(limit), gateway.WithTransferTimeout(limit), gateway.WithIdleTimeout(limit))
	head := "POST /actors/slow/desk.v1.Desk/Try HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
	o.on("long", func(ctx context.Context) error {
		timer := time.NewTimer(limit * 5 / 4)
		defer timer.Stop()
		select {
		case <-timer.C:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	})
	var calls sync.WaitGroup
	defer calls.Wait()
	for name, opts := range protocols {
		client := clientFor(t, gateway.BaseURL(o.here, name), opts...)
		calls.Go(func() {
			if _, err := try(testContext(t), t, client, &deskv1.TryRequest{Script: "long"}); err != nil {
				t.Errorf("%s: a slow actor: %v", name, err)
			}
		})
	}
	conn := dial(t, o.here)
	for range 2 {
		_, _ = io.WriteString(conn, head+"Content-Length: 17\r\n\r\n{\"script\":\"long\"}")
		res, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil || res.StatusCode != 200 {
			t.Fatalf("a slow actor: %v, %v", res, err)
		}
		res.Body.Close()
	}
}
