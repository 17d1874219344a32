package gateway_test

import (
	"context"
	"testing"
	"time"

	"github.com/coder/websocket"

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
