package gateway_test

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/desk/v1/deskv1cajun"
)

// doorman is an authorizer whose answers the test changes. By default, the principal is the header Authorization.
type doorman struct {
	// answers has a principal or an error for some keys.
	answers sync.Map
	asked   atomic.Int64
	last    atomic.Pointer[gateway.Request]
}

func (g *doorman) authorize(_ context.Context, r gateway.Request) (string, error) {
	g.asked.Add(1)
	g.last.Store(&r)
	switch answer, _ := g.answers.Load(r.Key); answer := answer.(type) {
	case error:
		return "", answer
	case string:
		return answer, nil
	}
	return r.Header.Get("Authorization"), nil
}

func TestWatchHasPrincipalAndHeaders(t *testing.T) {
	t.Parallel()
	g := new(doorman)
	o := openBoards(t, gateway.WithAuthorize(g.authorize), gateway.WithForwardHeaders("X-Tenant"), gateway.WithReauthorize(time.Hour))
	ann, bob := watchAs(t, "ann", o.elsewhere, watchOf("Count", "a", `{"who":true}`)), watchAs(t, "bob", o.elsewhere, watchOf("Count", "a", `{"who":true}`))
	ann.want(0, `{"who":"ann/acme"}`)
	bob.want(0, `{"who":"bob/acme"}`)
	o.post("a", "1")
	ann.want(0, `{"count":1,"who":"ann/acme","last":"1"}`)
	bob.want(0, `{"count":1,"who":"bob/acme","last":"1"}`)
	if r := g.last.Load(); g.asked.Load() != 2 || r.Via != gateway.ViaWatch || r.Kind != "board.v1.Board" || r.Method != "Count" || r.Key != "a" {
		t.Errorf("the authorizer was asked %d times, last with %+v", g.asked.Load(), r)
	}
}

func TestWatchIsAuthorizedAgain(t *testing.T) {
	t.Parallel()
	g := new(doorman)
	o := openBoards(t, gateway.WithAuthorize(g.authorize), gateway.WithReauthorize(0))
	w := watchAs(t, "ann", o.here, watchOf("Count", "left", ""), watchOf("Notes", "shaky", ""), watchOf("Count", "renamed", `{"who":true}`))
	sse := eventsAt(t, o.here+"/keys/left/board.v1.Board/Count")
	for i := range uint32(3) {
		w.next(i)
	}
	sse.want("", `{}`)

	g.answers.Store("left", errors.New("no member"))
	o.post("left", "secret")
	w.want(0, "permission_denied last")
	sse.want("failure", "permission_denied")
	o.get(o.here, "/keys/left/board.v1.Board/Count", "Accept", "text/event-stream").want(t, 403, "permission_denied")

	// An authorizer that cannot decide holds a page back, but does not lose it.
	g.answers.Store("shaky", connect.NewError(connect.CodeUnavailable, "the directory is down"))
	o.post("shaky", "1")
	w.want(1, "unavailable")
	o.post("shaky", "2", "3")
	g.answers.Delete("shaky")
	w.wantNotes(1, "1", "2", "3")

	g.answers.Store("renamed", "bob")
	o.post("renamed", "1")
	w.want(2, `{"count":1,"who":"bob/","last":"1"}`)
}

func TestStreamIsAuthorizedAgain(t *testing.T) {
	t.Parallel()
	g := new(doorman)
	o := open(t, gateway.WithAuthorize(g.authorize), gateway.WithReauthorize(0))
	for key, c := range map[string]struct {
		answer any
		code   connect.Code
	}{"left": {errors.New("no member"), connect.CodePermissionDenied}, "renamed": {"bob", connect.CodeUnavailable}} {
		stream, err := clientFor(t, o.elsewhere).CallServerStream(testContext(t), specOf(t, "Watch"), &deskv1.LookRequest{Desk: key})
		if err != nil {
			t.Fatal(err)
		}
		if err := stream.Receive(new(deskv1.AddResponse)); err != nil {
			t.Fatal(err)
		}
		g.answers.Store(key, c.answer)
		if _, err := deskv1cajun.NewDeskPid(o.Client(), key).Add(testContext(t), &deskv1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		if err := stream.Receive(new(deskv1.AddResponse)); err == nil || connect.CodeOf(err) != c.code {
			t.Errorf("%s: got %v", key, err)
		}
		stream.Close()
	}
}
