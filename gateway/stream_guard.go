package gateway

import (
	"context"
	"net/http"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/sleep"
)

// This file authorizes an open stream again. A stream cannot be resumed, so the event that waits for a denial is lost. An expired token
// therefore leads to a denial only if the client has no better one.

const (
	// renewParameter in the query of a handshake or a stream tells that the client renews expired credentials.
	renewParameter = "renew"
	// shortestQuietCheck bounds how often a stream without events is authorized again.
	shortestQuietCheck = time.Second
)

// denial ends a stream whose client may get no more events.
type denial struct{ reason error }

func (d *denial) Error() string { return d.reason.Error() }

// streamGuard decides whether the client of a stream may get further events.
type streamGuard struct {
	caller *caller
	// opening is the question with which the stream was opened, and principal its answer.
	opening   Request
	principal string
	// isSocket is false over HTTP. renews is set if the client has sent renewParameter.
	isSocket, renews bool

	// turn has a token while a goroutine uses the fields below. That can last as long as the client takes to renew its headers.
	turn     chan struct{}
	decision decision
	// headers has the frame with the headers of the last decision. It is nil over HTTP.
	headers *headersFrame
}

func newStreamGuard(c *caller, in *inbound, m *schema.Method, d decision) *streamGuard {
	return &streamGuard{caller: c, opening: in.asking(string(m.Descriptor().Parent().FullName()), in.method, d.key), principal: d.principal,
		isSocket: in.headers != nil, renews: in.request.URL.Query().Has(renewParameter), turn: make(chan struct{}, 1), decision: d,
		headers: in.headers}
}

// checksWhileQuiet reports whether the stream should end as soon as its credentials expire, and not only with its next event. That is so
// if new credentials need a new connection: the client then has one before the event comes.
func (g *streamGuard) checksWhileQuiet() bool {
	needsConnection := !g.isSocket || g.opening.Header.Get("Cookie") != ""
	return g.renews && needsConnection && g.caller.config.authorize != nil
}

// awaitExpiry authorizes the stream whenever its decision gets old. It returns a denial when the credentials have expired, and nil when
// ctx ends. Other errors are left to the next event, by when they may have passed.
func (g *streamGuard) awaitExpiry(ctx context.Context) error {
	period := max(g.caller.config.reauthorize, shortestQuietCheck)
	for ctx.Err() == nil {
		g.turn <- struct{}{}
		decidedAt := g.decision.at
		<-g.turn
		if decidedAt.IsZero() { // the last check has failed
			decidedAt = time.Now()
		}

		if !sleep.For(ctx, time.Until(decidedAt.Add(period))) {
			break
		}
		err := g.decide(ctx)
		if isUnauthenticated(err) {
			return &denial{err}
		}
	}
	return nil
}

// admit returns a denial if the client may not get the next event.
func (g *streamGuard) admit(ctx context.Context) error {
	if g.caller.config.authorize == nil {
		return nil
	}

	err := g.decide(ctx)
	if err != nil {
		return &denial{err}
	}
	return nil
}

// decide asks the authorizer if its last decision is old. After expired credentials, it asks again with newer ones of the socket.
func (g *streamGuard) decide(ctx context.Context) error {
	g.turn <- struct{}{} // the waits of its holder end with ctx
	defer func() { <-g.turn }()

	if !g.decision.isOld(g.caller.config, time.Now()) {
		return nil
	}
	if !g.isSocket {
		return g.ask(ctx, g.opening.Header)
	}

	// Without renewParameter, a socket may carry the streams of several users. Each then keeps its headers until they expire.
	if g.renews {
		g.headers = g.headers.latest.Load()
	}
	err := g.askWithFrame(ctx)
	if !isUnauthenticated(err) {
		return err
	}

	rejected := g.headers
	if g.renews {
		g.headers = rejected.askForNext(ctx)
	} else {
		g.headers = rejected.latest.Load()
	}
	if g.headers == rejected {
		return err
	}
	return g.askWithFrame(ctx)
}

// askWithFrame asks with the headers of a frame. The handler still acts on the forwarded headers of the opening, such as a tenant, so
// the authorizer has to decide on those.
func (g *streamGuard) askWithFrame(ctx context.Context) error {
	header := g.headers.header.Clone()
	for _, name := range g.caller.config.forward {
		if http.CanonicalHeaderKey(name) == "Authorization" {
			continue
		}
		header.Del(name)
		for _, value := range g.opening.Header.Values(name) {
			header.Add(name, value)
		}
	}
	return g.ask(ctx, header)
}

// ask calls the authorizer. Only an answer with the stream's principal counts as a decision.
func (g *streamGuard) ask(ctx context.Context, header http.Header) error {
	ctx, cancel := context.WithTimeout(ctx, routeTimeout)
	defer cancel()

	question := g.opening
	question.Header = header
	g.decision = decision{}
	principal, err := g.decision.renew(ctx, g.caller, question)
	if err == nil && principal != g.principal {
		g.decision = decision{}
		return connect.NewError(connect.CodeUnavailable, "the stream ended because its principal has changed: open it again")
	}
	return err
}

func isUnauthenticated(err error) bool {
	return err != nil && connect.CodeOf(err) == connect.CodeUnauthenticated
}
