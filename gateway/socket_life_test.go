package gateway_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// TestOldSocketClosesWithoutLosingCalls has a client whose frames take a second, and a call that outlasts the grace period.
func TestOldSocketClosesWithoutLosingCalls(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		release := o.block()
		conn, _, err := websocket.Dial(t.Context(), "ws://localhost/cajun/socket", &websocket.DialOptions{HTTPClient: server.client(),
			OnPingReceived: func(context.Context, []byte) bool { time.Sleep(time.Second); return true }})
		if err != nil {
			t.Fatal(err)
		}
		s := newSocket(t, conn).greet()
		s.desk("watch", 1, "Look", "b", "").want(`1 {"desk":"b"}`)

		time.Sleep(12*time.Minute - time.Second)
		if len(s.frames) > 0 {
			t.Fatalf("a young socket got %v", s.next())
		}
		s.want("0 closing")
		time.Sleep(900 * time.Millisecond)
		s.desk("call", 2, "Try", "a", blocking).desk("call", 3, "Add", "a", addOne)
		s.want("1 unavailable NOT_EXECUTED last")

		time.Sleep(2 * gateway.DefaultGrace)
		release()
		s.next()
		s.want(`3 {"desk":"a","sum":"1"} last`)
		s.wantClose(1000, "maximum age")
	})
}

func TestCloseFrameWaitsForCallsWithoutID(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		o.on("slow", func(context.Context) error { time.Sleep(2 * gateway.DefaultGrace); return nil })
		s := server.open(t).greet().desk("call", 0, "Try", "a", `,"request":{"script":"slow"}`).desk("call", 0, "Add", "a", addOne)
		s.send(`{"type":"close"}`).wantClose(1000, "has asked")
		if n := o.runsOf("a"); n != 2 {
			t.Errorf("%d calls have run before the close frame, want 2", n)
		}
	})
}

func TestNodeFinishesTheSocketsOfItsHandler(t *testing.T) {
	for name, stop := range map[string]func(context.Context, *pipeServer, *cajun.Node) error{
		"Shutdown and Close": func(ctx context.Context, p *pipeServer, n *cajun.Node) error {
			return errors.Join(p.Shutdown(ctx), n.Close())
		},
		"Close of both": func(_ context.Context, p *pipeServer, n *cajun.Node) error { return errors.Join(p.Close(), n.Close()) },
		"Drain":         func(ctx context.Context, _ *pipeServer, n *cajun.Node) error { return n.Drain(ctx) },
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				o, _ := socketOffice(t)
				o.on("slow", func(context.Context) error { time.Sleep(3 * time.Second); return nil })
				n := o.Node(o.Add())
				server := servePipes(t, socketHandler(n))
				s := server.open(t).greet().desk("call", 0, "Try", "a", `,"request":{"script":"slow"}`).desk("call", 1, "Add", "a", addOne)
				time.Sleep(100 * time.Millisecond)

				if err := stop(t.Context(), server, n); err != nil {
					t.Fatal(err)
				}
				s.want("0 closing")
				s.want(`1 {"desk":"a","sum":"1"} last`)
				s.wantClose(1001, "the gateway is closing")
			})
		})
	}
}

func TestStuckSocketDelaysItsNodeOnlyForTheGrace(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t, gateway.WithAuthorize(func(context.Context, gateway.Request) (string, error) {
			time.Sleep(time.Minute)
			return "", nil
		}))
		server.open(t).greet().desk("call", 1, "Look", "a", "").send(`{"type":"close"}`).want("0 closing")

		began := time.Now()
		o.Node(0).Close()
		if took := time.Since(began); took < gateway.DefaultGrace || took > 2*gateway.DefaultGrace {
			t.Errorf("Close took %v", took)
		}
	})
}
