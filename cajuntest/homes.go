package cajuntest

import (
	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/engine"
)

// WithDatabasePerHome returns an option for Start that makes the cluster behave as if each home (a tenant's partition key) had its own
// database. Use it if the program runs with package state/spread, or may do so later. There, a transaction across two homes fails only if
// they map to different databases. With this option it always fails, with FailedPrecondition.
//
// For an actor type without homes, the whole key counts as the home. A node does not start if a field is unique across homes. The option
// works with every state store.
func WithDatabasePerHome() cajun.Option {
	return extend.WithConfig(func(c *engine.Config) error {
		c.SeparatesHomes = true
		return nil
	})
}
