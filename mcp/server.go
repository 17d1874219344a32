package mcp

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/effect"
)

const (
	// sessionless is the first version of the protocol in which a server needs no session to ask the user.
	sessionless   = "2026-07-28"
	versionHeader = "Mcp-Protocol-Version"
	// exchangeHeader leads from a message to its HTTP request, because the SDK passes on only the headers.
	exchangeHeader = "Cajun-Exchange"
	// maxSentName bounds the names of methods and tools in a request, in bytes.
	maxSentName = 1024
)

// server serves the tools of one gateway. It keeps nothing about calls, so each gateway can take each request. Only older clients that
// can ask their user get a session. At another gateway, their calls wait for operators.
type server struct {
	*site
	sdk                 *sdk.Server
	stateless, stateful http.Handler
	tools               toolList
	sessions            *sessions
	// exchanges has the running HTTP requests, which the gateway bounds.
	exchanges sync.Map
	last      atomic.Uint64
}

func newServer(shared *site) *server {
	s := &server{site: shared, sessions: &sessions{node: shared.node, gateway: rand.Text(), byID: make(map[string]*session)}}
	s.sdk = sdk.NewServer(&sdk.Implementation{Name: "cajun", Version: cajun.Version}, &sdk.ServerOptions{
		Capabilities: &sdk.ServerCapabilities{Tools: new(sdk.ToolCapabilities)},
		Instructions: "Each tool calls an actor. A person approves changes before they are stored. It is safe to retry a call with the " +
			"same arguments, because it commits exactly once.",
		GetSessionID: s.sessions.newID,
		// The authorizer decides who may see the tools, so no shared cache may keep them.
		SetCacheable: func(_ context.Context, _ sdk.Request, c *sdk.Cacheable) { c.CacheScope = "private" },
	})
	s.sessions.server = s.sdk
	s.sdk.AddReceivingMiddleware(s.findExchange)
	own := func(*http.Request) *sdk.Server { return s.sdk }
	// The gateway has checked the host and the origin.
	s.stateless = sdk.NewStreamableHTTPHandler(own, &sdk.StreamableHTTPOptions{Stateless: true, JSONResponse: true,
		DisableLocalhostProtection: true, MaxRequestBodyBytes: int64(s.MaxMessage())})
	s.stateful = sdk.NewStreamableHTTPHandler(own, &sdk.StreamableHTTPOptions{SessionTimeout: sessionTimeout,
		DisableLocalhostProtection: true, MaxRequestBodyBytes: int64(s.MaxMessage())})
	return s
}

// ServeHTTP implements http.Handler.
func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	r = r.Clone(r.Context())
	e := &exchange{Request: r.Clone(r.Context())}
	e.refusal = s.Admit(r)
	e.principal = r.Header.Get(gateway.PrincipalHeader)
	if connect.CodeOf(e.refusal) == connect.CodeUnauthenticated {
		s.login.challenge(w, r)
		http.Error(w, e.refusal.Error(), http.StatusUnauthorized)
		return
	}
	body, ok := s.readBody(w, r)
	if !ok {
		return
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	defer e.releaseMemory()
	if status, why := s.route(e, body); why != nil {
		http.Error(w, why.Error(), status)
		return
	}
	if id := r.Header.Get(sessionHeader); e.hasSession && id != "" {
		defer s.sessions.leave(id)
	}
	s.tools.update(r.Context(), s.site, s.sdk)
	number := strconv.FormatUint(s.last.Add(1), 10)
	r.Header.Set(exchangeHeader, number)
	s.exchanges.Store(number, e)
	defer s.exchanges.Delete(number)
	if s.login != nil {
		w = &loginWriter{ResponseWriter: w, login: s.login, exchange: e}
	}
	if e.hasSession && r.Method != http.MethodGet { // a GET would hold a request of the gateway for ever
		s.stateful.ServeHTTP(w, r)
	} else {
		s.stateless.ServeHTTP(w, r)
	}
}

// route finds out whether a request belongs to a session of this gateway, or begins one. It returns the status and the reason of a
// refusal. A request that has entered a session must leave it.
func (s *server) route(e *exchange, body []byte) (status int, why error) {
	var m struct {
		Method string
		Params struct {
			Name         string
			Capabilities struct{ Elicitation json.RawMessage }
		}
	}
	_ = json.Unmarshal(body, &m) // the SDK reports what is wrong
	id := e.Header.Get(sessionHeader)
	switch {
	case len(m.Method) > maxSentName, len(m.Params.Name) > maxSentName: // the errors of the SDK would repeat them
		return http.StatusBadRequest, fmt.Errorf("nothing was done, because a name in the request has more than %d bytes", maxSentName)
	case e.refusal != nil && m.Method == "tools/list":
		return statusOf(e.refusal), e.refusal
	case id == "" && (m.Method != "initialize" || m.Params.Capabilities.Elicitation == nil || s.asksOperators):
	case id == "" && e.refusal == nil:
		e.hasSession = s.sessions.makeRoom(e.principal) && s.sessions.charge(e)
	case id == "" && statusOf(e.refusal) == http.StatusForbidden: // it may still call tools
	case id == "":
		return statusOf(e.refusal), e.refusal // without a session, the client could not ask its user after the fault has ended
	case e.Header.Get(versionHeader) >= sessionless, s.sessions.isElsewhere(id):
	case e.refusal != nil:
		return statusOf(e.refusal), e.refusal // the principal is unknown
	case !s.sessions.enter(id, e.principal):
		return http.StatusNotFound, errors.New("nothing was done, because the session has ended or belongs to another user: begin a new one")
	default:
		e.hasSession = true
	}
	return http.StatusOK, nil
}

// isTemporary reports whether the same request may succeed later.
func isTemporary(err error) bool { return statusOf(err) == http.StatusServiceUnavailable }

// statusOf returns the status for an error of the authorizer or of an interceptor.
func statusOf(refusal error) int {
	switch connect.CodeOf(refusal) {
	case connect.CodeResourceExhausted:
		return http.StatusTooManyRequests
	case connect.CodeUnavailable, connect.CodeDeadlineExceeded, connect.CodeCanceled:
		return http.StatusServiceUnavailable
	case connect.CodeInternal, connect.CodeUnknown:
		return http.StatusInternalServerError
	}
	return http.StatusForbidden
}

// findExchange gives the handler of a message its HTTP request, and ends it with that.
func (s *server) findExchange(next sdk.MethodHandler) sdk.MethodHandler {
	return func(ctx context.Context, method string, r sdk.Request) (sdk.Result, error) {
		if !strings.HasPrefix(method, "tools/") && method != "initialize" {
			return next(ctx, method, r)
		}
		found, ok := s.exchanges.Load(r.GetExtra().Header.Get(exchangeHeader))
		if !ok {
			return nil, errors.New("the request has ended")
		}
		e := &message{exchange: found.(*exchange)}
		switch {
		case method == "initialize" && e.hasSession:
			s.sessions.bind(r.GetSession().ID(), e.exchange)
		case method == "tools/list" && e.refusal != nil: // the SDK decodes some bodies that route cannot
			return nil, e.refusal
		}
		ctx, cancel := context.WithCancel(context.WithValue(ctx, messageKey{}, e))
		defer cancel()
		defer context.AfterFunc(e.Context(), cancel)()
		defer time.AfterFunc(effect.UserTime, cancel).Stop() // not a deadline, which would replace that of calls
		result, err := next(ctx, method, r)
		if err != nil && e.isAsking {
			return failed("Nothing has changed, because the user has not approved the call: the client gave no valid answer (%v).", err), nil
		}
		return result, err
	}
}

// Close ends the sessions.
func (s *server) Close() {
	for session := range s.sdk.Sessions() {
		_ = session.Close() // its client has gone
	}
}
