package mcp

import (
	"crypto/rand"
	"maps"
	"strings"
	"sync"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/cajun-go/cajun"
)

const (
	// maxSessions bounds the sessions with older clients. Further ones are served without.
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

	mu         sync.Mutex
	principals map[string]string
}

func (s *sessions) newID() string { return s.node.ID() + "." + s.gateway + "." + rand.Text() }

// running returns the IDs of the sessions that have not ended.
func (s *sessions) running() map[string]bool {
	ids := make(map[string]bool)
	for session := range s.server.Sessions() {
		if id := session.ID(); id != "" {
			ids[id] = true
		}
	}
	return ids
}

// bind gives a new session to a principal, and forgets those that have ended.
func (s *sessions) bind(id, principal string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	running := s.running()
	maps.DeleteFunc(s.principals, func(id, _ string) bool { return !running[id] })
	s.principals[id] = principal
}

// belongsTo reports whether a principal has a running session with this ID here.
func (s *sessions) belongsTo(id, principal string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	owner, ok := s.principals[id]
	return ok && owner == principal && s.running()[id]
}

// isElsewhere reports whether an ID is from another gateway whose node still runs.
func (s *sessions) isElsewhere(id string) bool {
	node, rest, _ := strings.Cut(id, ".")
	_, isMember := s.node.Member(node)
	return isMember && rest != "" && !strings.HasPrefix(rest, s.gateway+".")
}
