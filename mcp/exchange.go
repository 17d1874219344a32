package mcp

import (
	"net/http"
	"sync/atomic"

	"github.com/cajun-go/cajun/internal/budget"
)

// exchange is an HTTP request. refusal is not nil if its client may not list tools.
type exchange struct {
	*http.Request
	refusal    error
	principal  string
	hasSession bool
	// memory is for a session that the request may begin. The session takes it.
	memory atomic.Pointer[budget.Client]
	// needsLogin is set if a tool was refused, because the client has not logged in.
	needsLogin atomic.Bool
}

// message is a message of an exchange. isAsking is true while its call waits for the answer of the user.
type message struct {
	*exchange
	isAsking bool
}

type messageKey struct{}

// releaseMemory returns the memory for a session, unless one has begun.
func (e *exchange) releaseMemory() {
	if unused := e.memory.Swap(nil); unused != nil {
		unused.Close()
	}
}
