package mcp

import "net/http"

// exchange is an HTTP request. refusal is not nil if its client may not list tools.
type exchange struct {
	*http.Request
	refusal    error
	hasSession bool
}

type exchangeKey struct{}
