package mcp

import (
	"net/http"
	"sync/atomic"
)

// exchange is an HTTP request. refusal is not nil if its client may not list tools.
type exchange struct {
	*http.Request
	refusal    error
	principal  string
	hasSession bool
	// needsLogin is set if a tool was refused, because the client has not logged in.
	needsLogin atomic.Bool
}

// message is a message of an exchange. isAsking is true while its call waits for the answer of the user.
type message struct {
	*exchange
	isAsking bool
}

type messageKey struct{}
