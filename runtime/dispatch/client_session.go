package dispatch

import (
	"errors"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file has the rules for the calls of a client node that loses its session, and joins again with a new one.
//
// Actors deduplicate EXACTLY_ONCE calls by session and number, and forget a session when it has ended. So they refuse such calls of
// an ended session. A call may take the new session only if it has never been executed. Calls with an idempotency key do not depend
// on the session.

// adoptSession prepares the next attempt of a client's call for the present session. It returns a failure if the attempt must not be made.
func (s *sender) adoptSession(o *outgoing) *rpc.Failure {
	session := s.Session.Get()
	inactive := session.Check()

	hasEnded := errors.Is(inactive, member.ErrLost) || o.CallID.Session != session.ID()
	if o.outstanding && hasEnded && o.outcome != guarantee.NotExecuted {
		return rpc.Refuse(connect.CodeUnavailable, "node %s lost its session during the call, and did not retry it, because the actor "+
			"could not deduplicate the retry: check the actor's state before you repeat the call, or use cajun.WithIdempotencyKey", s.Node)
	}
	if inactive != nil {
		if full := session.FullStore(); full != nil {
			return rpc.LeaseRefused(full)
		}
		// The session may have ended. An attempt would then be refused, dropped if it is one-way, or cut off with an unknown outcome.
		return rpc.Unavailable("the metadata store has not confirmed the session of node %s: check its connection to that store", s.Node)
	}
	if o.Task.Kind == link.TaskStore && o.scope.ID.Session != session.ID() {
		return rpc.Because(rpc.Conflict, "the transaction is retried: node %s lost its session before the commit", s.Node)
	}

	if o.outstanding {
		o.CallID.Session = session.ID()
	}
	return nil
}
