package actor

import (
	"sync/atomic"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// attributes is the link.Envelope of a call without its sequence number, so that the calls of a sender can share it. It is immutable once
// the call is in a mailbox.
type attributes struct {
	callSession, callKey string
	Level                guarantee.Level
	Client               link.Client
	FromStep             bool
	Hops                 uint32
	Chain                []string
	Headers              map[string]string
}

// attributesOf returns attributes that belong to one call.
func attributesOf(e link.Envelope) *attributes {
	return &attributes{callSession: e.CallID.Session, callKey: e.CallID.Key, Level: e.Level, Client: e.Client, FromStep: e.FromStep,
		Hops: e.Hops, Chain: e.Chain, Headers: e.Headers}
}

// sharedAttributes has the latest attributes that can be compared cheaply.
type sharedAttributes struct{ latest atomic.Pointer[attributes] }

// of returns the attributes of an envelope. session replaces that of its ID.
func (s *sharedAttributes) of(e *link.Envelope, session string) *attributes {
	isComparable := e.CallID.Key == "" && len(e.Chain) == 0 && len(e.Headers) == 0
	if known := s.latest.Load(); isComparable && known != nil {
		isSame := known.callSession == session && known.Level == e.Level && known.Client == e.Client && known.Hops == e.Hops
		if isSame && known.FromStep == e.FromStep {
			return known
		}
	}

	own := attributesOf(*e)
	own.callSession = session
	if isComparable {
		s.latest.Store(own)
	}
	return own
}

func (c *call) callID() guarantee.CallID {
	return guarantee.CallID{Session: c.callSession, Sequence: c.sequence, Key: c.callKey}
}

// setCallID is only for a call that shares its attributes with no other.
func (c *call) setCallID(id guarantee.CallID) {
	c.callSession = id.Session
	c.sequence = id.Sequence
	c.callKey = id.Key
}

func (c *call) envelope() link.Envelope {
	return link.Envelope{CallID: c.callID(), Level: c.Level, Client: c.Client, FromStep: c.FromStep, Hops: c.Hops, Chain: c.Chain, Headers: c.Headers}
}
