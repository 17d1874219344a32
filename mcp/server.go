package mcp

import (
	"bytes"
	"context"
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
	"github.com/cajun-go/cajun/runtime/effect"
)

const (
	// sessionless is the first version of the protocol in which a server needs no session to ask the user.
	sessionless = "2026-07-28"
	// maxSessions bounds the sessions with older clients. Further ones are served without.
	maxSessions, sessionTimeout = 1024, 30 * time.Minute
	sessionHeader               = "Mcp-Session-Id"
	// exchangeHeader leads from a message to its HTTP request, because the SDK passes on only the headers.
	exchangeHeader = "Cajun-Exchange"
)

// server serves the tools of one gateway. It keeps nothing about calls, so each gateway can take each request. Only older clients that
// can ask their user get a session. At another gateway, their calls wait for operators.
type server struct {
	*site
	sdk                 *sdk.Server
	stateless, stateful http.Handler
	tools               toolList
	// exchanges has the running HTTP requests, which the gateway bounds.
	exchanges sync.Map
	last      atomic.Uint64
}

func newServer(shared *site) *server {
	s := &server{site: shared}
	s.sdk = sdk.NewServer(&sdk.Implementation{Name: "cajun", Version: cajun.Version}, &sdk.ServerOptions{
		Capabilities: &sdk.ServerCapabilities{Tools: new(sdk.ToolCapabilities)},
		Instructions: "Each tool calls an actor. A person approves changes before they are stored. It is safe to repeat a call with the " +
			"same arguments, because it has its effect once.",
	})
	s.sdk.AddReceivingMiddleware(s.findExchange)
	own := func(*http.Request) *sdk.Server { return s.sdk }
	// The gateway has checked the host.
	s.stateless = sdk.NewStreamableHTTPHandler(own, &sdk.StreamableHTTPOptions{Stateless: true, JSONResponse: true,
		DisableLocalhostProtection: true, MaxRequestBodyBytes: int64(s.MaxMessage())})
	s.stateful = sdk.NewStreamableHTTPHandler(own, &sdk.StreamableHTTPOptions{SessionTimeout: sessionTimeout,
		DisableLocalhostProtection: true, MaxRequestBodyBytes: int64(s.MaxMessage())})
	return s
}

// ServeHTTP implements http.Handler.
func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	r = r.Clone(r.Context())
	e := &exchange{Request: r.Clone(r.Context()), refusal: s.Admit(r)}
	if connect.CodeOf(e.refusal) == connect.CodeUnauthenticated {
		w.Header().Set("WWW-Authenticate", "Bearer")
		http.Error(w, e.refusal.Error(), http.StatusUnauthorized)
		return
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, int64(s.MaxMessage())))
	if err != nil {
		http.Error(w, fmt.Sprintf("the request has more than %d bytes, or came too slowly", s.MaxMessage()), http.StatusRequestEntityTooLarge)
		return
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	s.tools.update(r.Context(), s.site, s.sdk)
	number := strconv.FormatUint(s.last.Add(1), 10)
	r.Header.Set(exchangeHeader, number)
	e.hasSession = r.Method != http.MethodGet && s.needsSession(e, body) // a GET would hold a request of the gateway for ever
	s.exchanges.Store(number, e)
	defer s.exchanges.Delete(number)
	if e.hasSession {
		s.stateful.ServeHTTP(w, r)
	} else {
		s.stateless.ServeHTTP(w, r)
	}
}

// needsSession reports whether a request belongs to a session of this gateway, or begins one.
func (s *server) needsSession(e *exchange, body []byte) bool {
	id, sessions := e.Header.Get(sessionHeader), 0
	for session := range s.sdk.Sessions() {
		if sessions++; id != "" && session.ID() == id {
			return true
		}
	}
	var m struct {
		Method string
		Params struct {
			Capabilities struct{ Elicitation json.RawMessage }
		}
	}
	return id == "" && e.refusal == nil && !s.asksOperators && sessions < maxSessions && json.Unmarshal(body, &m) == nil &&
		m.Method == "initialize" && m.Params.Capabilities.Elicitation != nil
}

// findExchange gives the handler of a message its HTTP request, and ends it with that.
func (s *server) findExchange(next sdk.MethodHandler) sdk.MethodHandler {
	return func(ctx context.Context, method string, r sdk.Request) (sdk.Result, error) {
		if !strings.HasPrefix(method, "tools/") {
			return next(ctx, method, r)
		}
		found, ok := s.exchanges.Load(r.GetExtra().Header.Get(exchangeHeader))
		if !ok {
			return nil, errors.New("the request has ended")
		}
		e := found.(*exchange)
		if method != "tools/call" && e.refusal != nil {
			return nil, e.refusal
		}
		ctx, cancel := context.WithCancel(context.WithValue(ctx, exchangeKey{}, e))
		defer cancel()
		defer context.AfterFunc(e.Context(), cancel)()
		defer time.AfterFunc(effect.UserTime, cancel).Stop() // not a deadline, which would replace that of calls
		return next(ctx, method, r)
	}
}

// Close ends the sessions.
func (s *server) Close() {
	for session := range s.sdk.Sessions() {
		_ = session.Close() // its client has gone
	}
}
