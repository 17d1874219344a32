package operate

import (
	"errors"
	"fmt"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
)

// This file keeps nodes of v0.6.0 from changing more than a question has shown.

// unguardedAdvice tells how to make a change that a node cannot limit to what was shown.
const unguardedAdvice = "add --yes to change whatever is there at that moment"

// requireGuards returns an error if the node of the dashboard would ignore the limits and the idempotency key of a change.
func (s *session) requireGuards(advice string) error {
	c, err := s.cluster()
	if err != nil || c.GetGuardsChanges() {
		return err
	}
	return fmt.Errorf("nothing was changed, because node %s is too old to make sure that only this change is made, and only once: "+
		"connect to an updated node, or %s", human.Clean(c.GetAnsweredBy()), advice)
}

// errOldOwner is the error for an actor whose node cannot limit a change to what was shown.
var errOldOwner = errors.New("nothing was changed, because the actor's node is too old to limit the change to what the question shows: " +
	"update it, or " + unguardedAdvice)

// guardedError returns the error of a change that was limited to what a question has shown.
func guardedError(err error) error {
	if err != nil && connect.CodeOf(err) == connect.CodeUnimplemented {
		return errOldOwner
	}
	return err
}
