package gateway_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/gateway/internal/board"
	boardv1 "github.com/cajun-go/cajun/gateway/internal/gen/board/v1"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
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
	ann := watchAs(t, "ann", o.elsewhere, watchOf("Count", "a", `{"who":true}`))
	bob := watchAs(t, "bob", o.elsewhere, watchOf("Count", "a", `{"who":true}`))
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
		o.add(t, key, 1)
		if err := stream.Receive(new(deskv1.AddResponse)); err == nil || connect.CodeOf(err) != c.code {
			t.Errorf("%s: got %v", key, err)
		}
		stream.Close()
	}
}

// TestDecisionHoldsForTenSeconds checks the default, also with interceptors, which see each reply.
func TestDecisionHoldsForTenSeconds(t *testing.T) {
	for _, opt := range []gateway.Option{nil, gateway.WithInterceptors(passOn)} {
		bubble.Test(t, func(t *testing.T) {
			g := new(doorman)
			o := &office{t: t, Cluster: cajuntest.Start(t, 1, board.Host())}
			p := openPage(t, gateway.NewHandler(o.Node(0), gateway.WithAuthorize(g.authorize), opt), "/keys/a/board.v1.Board/Count")
			p.after(8 * time.Second)
			g.answers.Store("a", errors.New("no member"))
			o.post("a", "early")
			if got := p.after(2 * time.Second); !strings.Contains(got, "early") || g.asked.Load() != 1 {
				t.Errorf("after %d decisions: %s", g.asked.Load(), got)
			}
			o.post("a", "late")
			if got := p.after(time.Second); strings.Contains(got, "late") || !strings.Contains(got, "permission_denied") || !p.isOver.Load() {
				t.Errorf("got %s", got)
			}
		})
	}
}

// TestDecisionsAreBounded has an authorizer that hangs. The watches wait, give up, and begin later.
func TestDecisionsAreBounded(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var asked atomic.Int64
		works := make(chan struct{})
		h := gateway.NewHandler(cajuntest.Start(t, 1, board.Host()).Node(0), gateway.WithAuthorize(func(ctx context.Context, _ gateway.Request) (string, error) {
			asked.Add(1)
			select {
			case <-works:
			case <-ctx.Done():
			}
			return "", ctx.Err()
		}))
		var p *page
		for range 2 * gateway.MaxDecisions {
			p = openPage(t, h, "/keys/a/board.v1.Board/Count")
		}
		p.after(time.Second)
		if asked.Load() != gateway.MaxDecisions {
			t.Errorf("the authorizer runs %d times at once", asked.Load())
		}
		if got := p.after(10 * time.Second); !strings.Contains(got, "deadline_exceeded") {
			t.Errorf("got %q", got)
		}
		close(works)
		if got := p.after(time.Second); !strings.Contains(got, "data: {}") {
			t.Errorf("got %q", got)
		}
	})
}

// censor is the stream of an interceptor that halves a count, and hides its last note and all notes "secret".
type censor struct{ connect.ServerStream }

func (c censor) Receive(m any) error {
	err := c.ServerStream.Receive(m)
	r := m.(proto.Message).ProtoReflect()
	if without := r.Descriptor().Fields().ByName("without"); without != nil {
		r.Set(without, protoreflect.ValueOf("secret"))
	}
	return err
}

func (c censor) Send(m any) error {
	r := m.(proto.Message).ProtoReflect()
	if count := r.Descriptor().Fields().ByName("count"); count != nil {
		r.Set(count, protoreflect.ValueOf(int32(r.Get(count).Int()/2)))
		r.Clear(r.Descriptor().Fields().ByName("last"))
	}
	return c.ServerStream.Send(m)
}

// TestInterceptorsSeeEachRequestAndReply has two readers of each feed, and an interceptor that changes the messages of one.
func TestInterceptorsSeeEachRequestAndReply(t *testing.T) {
	t.Parallel()
	o := openBoards(t, gateway.WithInterceptors(func(next connect.ServerFunc) connect.ServerFunc {
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			if server, ok := connecthttp.ServerInfoForContext(ctx); !ok || (server.HTTPMethod() == http.MethodGet && server.RequestURL().Path != "/keys/a"+spec.Procedure) {
				return connect.NewError(connect.CodeInternal, "the interceptor does not see the request")
			}
			switch info, _ := connect.CallInfoForServerContext(ctx); info.RequestHeader().Get("Authorization") {
			case "guest":
				stream = censor{stream}
			case "cached":
				return stream.Send(new(boardv1.CountResponse))
			case "":
				return connect.NewError(connect.CodeUnauthenticated, "log in first")
			}
			return next(ctx, spec, stream)
		}
	}))
	o.eachGateway(t, func(t *testing.T, base string) {
		o.post(base, "1", "2")
		guest := watchAs(t, "guest", base, watchOf("Count", base, ""), watchOf("Notes", base, ""))
		owner := watchAs(t, "owner", base, watchOf("Count", base, ""), watchOf("Notes", base, ""))
		guest.want(0, `{"count":1}`)
		owner.want(0, `{"count":2,"last":"2"}`)
		o.post(base, "secret") // the guest's count stays the same, so an update would give the note away
		owner.want(0, `{"count":3,"last":"secret"}`)
		o.post(base, "3")
		guest.want(0, `{"count":2}`)
		guest.wantNotes(1, "1", "2", "3")
		owner.wantNotes(1, "1", "2", "secret", "3")

		waiting := watchAs(t, "guest", base, watchOf("Notes", base, `{"after":3,"alwaysNext":true}`))
		waiting.wantNotes(0, "3")
		waiting.want(0, `{"next":{"after":4,"alwaysNext":true}}`) // it is no page, and the interceptor has not changed this request
		o.post(base, "secret")
		waiting.want(0, `{"next":{"after":5,"alwaysNext":true}}`)

		watchAs(t, "cached", base, watchOf("Count", base, "")).want(0, "unimplemented last")
		watchAt(t, base, watchOf("Count", base, "")).want(0, "unauthenticated last")
		eventsAt(t, base+"/keys/a/board.v1.Board/Count", "Authorization", "guest").want("", `{}`)
		o.get(base, "/keys/a/board.v1.Board/Count", "Accept", "text/event-stream").want(t, 401, "unauthenticated")
	})
}
