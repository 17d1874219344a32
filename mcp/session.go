package mcp

import (
	"cmp"
	"crypto/rand"
	"strings"
	"sync"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/cajun-go/cajun"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/engine"
)

const (
	// maxSessions bounds the sessions with older clients. Further ones replace others, or are served without.
	maxSessions, sessionTimeout = 1024, 30 * time.Minute
	sessionHeader               = "Mcp-Session-Id"
)

// sessions knows whom the sessions of a server belong to. An ID is node.gateway.random, so that each gateway can tell a session that
// has ended from one that may go on at another gateway.
type sessions struct {
	node *cajun.Node
	// gateway tells the gateways of a node apart.
	gateway string
	server  *sdk.Server

	mu   sync.Mutex
	byID map[string]*session
	uses uint64
}

// session has the number of its running requests. used is the value of sessions.uses at the end of the latest one.
type session struct {
	principal string
	requests  int
	used      uint64
	memory    *budget.Client
}

func (s *sessions) newID() string { return s.node.ID() + "." + s.gateway + "." + rand.Text() }

// running returns the sessions that have not ended, and forgets the others. The caller holds mu.
func (s *sessions) running() map[string]*sdk.ServerSession {
	invariant.Held(&s.mu)

	all := make(map[string]*sdk.ServerSession)
	for session := range s.server.Sessions() {
		if id := session.ID(); id != "" {
			all[id] = session
		}
	}
	for id := range s.byID {
		if all[id] == nil {
			s.forget(id)
		}
	}
	return all
}

func (s *sessions) forget(id string) {
	invariant.Held(&s.mu)

	if memory := s.byID[id].memory; memory != nil {
		memory.Close()
	}
	delete(s.byID, id)
}

// charge reports whether the node has memory for a session, which keeps the request that begins it.
func (s *sessions) charge(e *exchange) bool {
	bytes := input.RequestOf(e.Context()).Held()
	memory := engine.InputOf(extend.Engine(s.node)).NewClient(nil)
	e.memory.Store(memory)
	charge := memory.NewCharge()
	return bytes <= budget.Small && charge.Keep(bytes) == nil
}

// makeRoom reports whether a principal may begin a session. It ends others if there are too many, because clients often leave without
// ending theirs.
func (s *sessions) makeRoom(principal string) bool {
	for {
		spare, isFull := s.takeSpare(principal)
		if spare == nil {
			return !isFull
		}
		_ = spare.Close() // its client gets the status 404
	}
}

// takeSpare returns the session that must end for a new one of a principal, if there are too many. Of the user who has the most, it is
// the one that has been idle for longest. Nobody loses a session to a user who would then have more.
func (s *sessions) takeSpare(principal string) (spare *sdk.ServerSession, isFull bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	running := s.running()
	if len(running) < maxSessions {
		return nil, false
	}
	counts := map[string]int{principal: 1}
	for _, c := range s.byID {
		counts[c.principal]++
	}
	var best *session
	for id, c := range s.byID {
		if c.requests > 0 || (c.principal != principal && counts[c.principal] <= counts[principal]) {
			continue
		}
		if best == nil || cmp.Or(counts[c.principal]-counts[best.principal], cmp.Compare(best.used, c.used)) > 0 {
			best, spare = c, running[id]
		}
	}
	if spare != nil {
		s.forget(spare.ID())
	}
	return spare, true
}

// bind gives a new session to the principal of its first request.
func (s *sessions) bind(id string, e *exchange) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.uses++
	if s.byID[id] == nil {
		s.byID[id] = &session{principal: e.principal, used: s.uses, memory: e.memory.Swap(nil)}
	}
}

// enter reports whether a principal has a running session with this ID here. makeRoom then spares it until leave.
func (s *sessions) enter(id, principal string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.running()
	c := s.byID[id]
	if c == nil || c.principal != principal {
		return false
	}
	c.requests++
	return true
}

func (s *sessions) leave(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c := s.byID[id]; c != nil {
		s.uses++
		c.requests = c.requests - 1
		c.used = s.uses
	}
}

// isElsewhere reports whether an ID is from another gateway whose node still runs.
func (s *sessions) isElsewhere(id string) bool {
	node, rest, _ := strings.Cut(id, ".")
	_, isMember := s.node.Member(node)
	return isMember && rest != "" && !strings.HasPrefix(rest, s.gateway+".")
}
