package cajuntest

import (
	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/runtime/engine"
)

// WithDatabasePerHome returns an option for Start that makes the cluster behave as if each home had a database of its own. Use it if
// the program runs with package state/spread, or will one day. There, a transaction with two homes fails only if their names lead to
// different databases. With this option it always fails, with FailedPrecondition.
//
// For an actor of a kind without homes, the whole key counts as its home. A node does not start if a field is unique across homes.
// The option works with every state store.
func WithDatabasePerHome() cajun.Option {
	return cajun.WithRuntimeConfig(func(c *engine.Config) error {
		c.SeparatesHomes = true
		return nil
	})
}
