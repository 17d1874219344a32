package member

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// ErrClosed is returned after Close.
var ErrClosed = errors.New("member: the session is closed")

// keyDeleted is the reason for a lost session, with advice for the operator.
const keyDeleted = "its member key was deleted: the lease ran out, or other nodes found that the address it " +
	"advertises refuses connections or belongs to another session (look at the advertised address, which is a loopback address " +
	"without cajun.WithListen, and at firewalls); start the node again"

// whyKeyDeleted returns the reason for the loss of the member key. Nobody dials a client, so only its lease can remove it.
func (s *Session) whyKeyDeleted() string {
	if s.Member().ClientOnly {
		return "its member key was deleted, because the lease ran out"
	}
	return keyDeleted
}

// Phase is the phase of a session.
type Phase uint8

// The phases of a session. A session can alternate between Active and Suspended. Lost and Closed are final.
const (
	Active Phase = iota + 1
	Suspended
	Lost
	Closed
)

// String returns the phase's name in lower case.
func (p Phase) String() string {
	switch p {
	case Active:
		return "active"
	case Suspended:
		return "suspended"
	case Lost:
		return "lost"
	case Closed:
		return "closed"
	}
	return fmt.Sprintf("Phase(%d)", uint8(p))
}

// State contains a session's phase and its number of suspensions.
type State struct {
	Phase Phase
	// Suspensions counts how often the session was suspended. If it has increased, there was a suspension, even if the
	// phase is Active again.
	Suspensions uint64
}

// status is an immutable state of a session. Check reads it through an atomic pointer, so that calls need no lock.
// Transitions replace it under Session.mu.
type status struct {
	state State
	// err is the result of Check. In the phase Active it is nil, and the grant decides.
	err   error
	grant grant
	// changed is closed when another state replaces this one. Renewals do not close it.
	changed chan struct{}
}

// Check reports whether the node may act for the session at this moment. It returns nil while the grant is valid,
// ErrSuspended after the grant has ended, and ErrLost or ErrClosed after the session has ended. It reads the clock once
// and takes no lock, so call it before each admission and again before each answer.
//
// The grant ends a TTL, minus a margin, after the last acknowledged renewal was sent. Before that, the store cannot
// have ended the lease. The first Check after the end suspends the session for all goroutines. So a process that was
// stopped and continues cannot pass Check with its old lease.
func (s *Session) Check() error { return s.CheckAt(time.Now()) }

// CheckAt is like Check, for a caller that has just got now from time.Now. It saves a second read of the clock. Do not
// wait between the two calls, because the result is valid only for the time now.
func (s *Session) CheckAt(now time.Time) error {
	for {
		st := s.status.Load()
		if st.err != nil {
			return st.err
		}
		if st.grant.left(s.clock, now) > 0 {
			return nil
		}
		s.expire(st)
	}
}

// WasActive reports whether the session was active at the latest Check. It does not read the clock.
func (s *Session) WasActive() bool { return s.status.Load().err == nil }

// LeaseLeft returns the time for which the node may act without another renewal of its lease. It returns 0 if the
// session is not active.
func (s *Session) LeaseLeft() time.Duration {
	st := s.status.Load()
	if st.err != nil {
		return 0
	}
	return max(0, st.grant.left(s.clock, time.Now()))
}

// State returns the session's state, and a channel that is closed when the state changes.
func (s *Session) State() (State, <-chan struct{}) {
	_ = s.Check() // suspends the session if its grant has ended unnoticed
	st := s.status.Load()
	return st.state, st.changed
}

// UntilActive waits while the session is suspended. It returns false if the session or ctx has ended.
func (s *Session) UntilActive(ctx context.Context) bool {
	for {
		state, changed := s.State()
		switch state.Phase {
		case Active:
			return true
		case Suspended:
			select {
			case <-changed:
			case <-ctx.Done():
				return false
			}
		default:
			return false
		}
	}
}

// expire suspends the session if its status is still st, whose grant has ended.
func (s *Session) expire(st *status) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.status.Load() == st {
		s.suspendLocked(st)
	}
}

func (s *Session) suspendLocked(st *status) {
	invariant.Held(&s.mu)

	s.enterLocked(State{Suspended, st.state.Suspensions + 1}, ErrSuspended, grant{})
	s.wake.Ring() // renew immediately
	s.log.Warn("session suspended: the metadata store did not confirm the lease in time")
}

// enterLocked changes the state of the session.
func (s *Session) enterLocked(state State, err error, g grant) {
	invariant.Held(&s.mu)
	close(s.status.Swap(&status{state: state, err: err, grant: g, changed: make(chan struct{})}).changed)
}

// renewed replaces the grant after an acknowledged renewal. It returns false if the previous grant has ended. The
// member key may then have been deleted unnoticed, so the caller must confirm it and call resumed.
func (s *Session) renewed(g grant) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.status.Load()
	if st.state.Phase != Active {
		return false
	}
	if st.grant.left(s.clock, time.Now()) <= 0 {
		s.suspendLocked(st)
		return false
	}
	next := *st
	next.grant = g
	s.status.Store(&next)
	return true
}

// resumed ends a suspension. The caller must have renewed the lease with g, and then read the member key. It returns
// false if that took so long that g has also ended.
func (s *Session) resumed(g grant) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.status.Load()
	if st.state.Phase != Suspended {
		return st.state.Phase == Active
	}
	if g.left(s.clock, time.Now()) <= 0 {
		return false
	}
	s.enterLocked(State{Active, st.state.Suspensions}, nil, g)
	s.log.Info("session resumed: its lease and its member key are confirmed")
	return true
}

// end changes the session to a final phase. It returns false if the session already has a final phase.
func (s *Session) end(phase Phase, err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.status.Load()
	if st.state.Phase == Lost || st.state.Phase == Closed {
		return false
	}
	s.enterLocked(State{phase, st.state.Suspensions}, err, grant{})
	s.stop()
	return true
}

// lose ends the session because its lease or its member key is gone.
func (s *Session) lose(why string, cause error) {
	err := fmt.Errorf("%w: %s", ErrLost, why)
	if cause != nil {
		err = fmt.Errorf("%w: %w", err, cause)
	} else if failure := s.unrenewed.Load(); failure != nil {
		err = fmt.Errorf("%w; before that, the lease could not be renewed: %v", err, *failure)
	}
	hasEnded := s.end(Lost, err)
	switch {
	case !hasEnded:
	case s.Member().ClientOnly:
		s.log.Warn("session lost; the client node joins the cluster again", "error", err)
	default:
		s.log.Error("session lost", "error", err)
	}
}
