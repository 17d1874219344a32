// Package mcp exposes the public methods of all actors to AI agents, as Model Context Protocol (MCP) tools.
//
//	node, err := cajun.Start(ctx, store, gateway.With(addr, gateway.WithAuthorize(login), mcp.Serve()))
//
// A person approves the changes of each call before they commit, and identical calls are deduplicated. See docs/preview.md.
package mcp

import (
	"errors"
	"net/http"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/extend"
)

// Path is where the gateway serves the tools.
const Path = "/mcp"

// Serve returns the option of a gateway that serves tools at Path. It includes gateway.WithPreviews. The function of
// gateway.WithAuthorize must return a principal for each user, unless there is a SingleUser.
//
// The node of gateway.With also hosts the calls that wait for operators, if it has a state store. Otherwise see HostApprovals.
func Serve(options ...Option) gateway.Option {
	c := new(config)
	for _, o := range options {
		o(c)
	}
	e := extend.Extension{Path: Path, Node: HostApprovals(),
		Headers: []string{versionHeader, sessionHeader, "Mcp-Method", "Mcp-Name", "Last-Event-Id", "WWW-Authenticate"}}
	if c.login != nil {
		e.Documents = make(map[string]http.Handler)
		for _, path := range c.login.paths {
			e.Documents[path] = c.login.metadata
		}
	}
	e.Start = func(n *cajun.Node, p extend.Port) (extend.ExtensionHandler, error) {
		if !p.HasAuthorizer() && !c.isSingleUser {
			return nil, errors.New("mcp: without a login, equal calls of two users would count as one: add gateway.WithAuthorize with a " +
				"principal for each user, or write mcp.Serve(mcp.SingleUser())")
		}
		return newServer(&site{p, c, n}), errors.Join(c.errs...)
	}
	return extend.WithExtension(e)
}

// HostApprovals makes a node with a state store host the calls that wait for operators. Use it if Serve runs only on nodes that host no
// actors, or in gateway.NewHandler.
func HostApprovals() cajun.Option { return approval.Host() }
