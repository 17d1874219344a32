package mcp

import (
	"errors"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/extend"
)

// Option is an option of Serve.
type Option func(*config)

type config struct {
	only                        []string
	permit                      func(gateway.Request, *cajun.Effect) bool
	asksOperators, isSingleUser bool
	login                       *login
	errs                        []error
}

// SingleUser serves clients without a principal. They all count as one user, so identical calls from any of them are deduplicated.
func SingleUser() Option { return func(c *config) { c.isSingleUser = true } }

// Only serves the methods of these actor types, such as bankv1cajun.AccountKind.
func Only(kinds ...string) Option {
	return func(c *config) {
		c.only = append(c.only, kinds...)
		if len(kinds) == 0 {
			c.errs = append(c.errs, errors.New("mcp: Only needs the name of a kind"))
		}
	}
}

// Permit commits a call without asking for approval if f returns true. f sees all changed actors, which are locked while it runs. It may be
// called several times for one call. The effect of an actor without a state has IsUnknown, and no actors.
func Permit(f func(gateway.Request, *cajun.Effect) bool) Option {
	return func(c *config) {
		c.permit = f
		if f == nil {
			c.errs = append(c.errs, errors.New("mcp: the function of Permit is nil"))
		}
	}
}

// AskOperators asks operators for approval, in the dashboard and in "cajun approvals", instead of the client's user. Use it unless you
// trust all clients, because a client can approve its own calls. The agent retries its call to get the result.
func AskOperators() Option { return func(c *config) { c.asksOperators = true } }

// site is what all tools of a gateway share.
type site struct {
	extend.Port
	*config
	node *cajun.Node
}
