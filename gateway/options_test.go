package gateway_test

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestWithIdleTimeout waits for the end of a connection after a complete request, where no other limit applies.
func TestWithIdleTimeout(t *testing.T) {
	conn := dial(t, open(t, gateway.WithIdleTimeout(10*time.Millisecond)).here)
	_, err := io.WriteString(conn, "POST /actors/a/desk.v1.Desk/Try HTTP/1.1\r\nHost: localhost\r\n"+
		"Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}")
	must(t, err)
	if text, err := io.ReadAll(conn); err != nil || !strings.Contains(string(text), "200 OK") {
		t.Errorf("got %q, %v", text, err)
	}
}

// TestWithGrace checks that Close cuts a running call off before the default time is over.
func TestWithGrace(t *testing.T) {
	o := open(t, gateway.WithGrace(time.Millisecond), gateway.WithLogger(discard()))
	entered := make(chan struct{})
	release := make(chan struct{})
	defer close(release)
	o.on("slow", func(context.Context) error {
		close(entered)
		<-release
		return nil
	})
	conn := dial(t, o.elsewhere)
	_, err := io.WriteString(conn, "POST /actors/a/desk.v1.Desk/Try HTTP/1.1\r\nHost: localhost\r\n"+
		"Content-Type: application/json\r\nContent-Length: 17\r\n\r\n"+`{"script":"slow"}`)
	must(t, err)
	<-entered
	if thorough.On() { // a busy machine may need that time anyway
		must(t, conn.SetDeadline(time.Now().Add(gateway.DefaultGrace)))
	}
	must(t, o.Node(2).Close())
	if text, err := io.ReadAll(conn); err != nil || strings.Contains(string(text), "200 OK") {
		t.Errorf("got %q, %v", text, err)
	}
}

// teapot is the handler of an extension.
type teapot struct{ closed chan struct{} }

func (teapot) ServeHTTP(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) }
func (p teapot) Close()                                         { close(p.closed) }

func TestExtend(t *testing.T) {
	o := open(t)
	pot := teapot{make(chan struct{})}
	added := o.Add(gateway.With("127.0.0.1:0", extend.WithExtension(extend.Extension{
		Path: "/tea", Documents: map[string]http.Handler{"/menu": pot}, Node: cajun.WithName("kitchen"),
		Start: func(*cajun.Node, extend.Port) (extend.ExtensionHandler, error) { return pot, nil },
	})))
	for _, path := range []string{"/tea", "/menu"} {
		res, err := http.Get(o.base(added) + path)
		must(t, err)
		res.Body.Close()
		if res.StatusCode != http.StatusTeapot {
			t.Errorf("%s: %s", path, res.Status)
		}
	}
	if name := o.Node(added).Name(); name != "kitchen" {
		t.Errorf("the node has the name %q", name)
	}
	must(t, o.Node(added).Close())
	select {
	case <-pot.closed:
	default:
		t.Error("the gateway has not closed the extension")
	}
}
