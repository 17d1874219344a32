package gateway

import (
	"context"
	"net/http"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/schema"
)

// Extension serves another protocol at a path of the gateway. It is for package mcp.
type Extension struct {
	// Path is closed to web pages, unless WithCORS allows their origin. Headers are added to WithCORSHeaders.
	Path    string
	Headers []string
	// Documents has further paths, which everybody may read.
	Documents map[string]http.Handler
	// Node is an option for the node of With.
	Node  cajun.Option
	Start func(*cajun.Node, Port) (ExtensionHandler, error)
}

// An Extension gets these types of the engine. Their names let a program implement a [Port], or fill a [DetouredCall].
type (
	// KindSchema describes an actor type. Its fields and methods may change in every release.
	KindSchema = schema.Kind
	// MethodSchema describes a method. Its fields and methods may change in every release.
	MethodSchema = schema.Method
	// Proposal is a call of a client: its Kind, Method, Key, Request, Principal and Headers. Name distinguishes identical calls, Approved
	// is the ID of an effect that a person has approved, and Then makes further calls in the transaction.
	Proposal = effect.Proposal
	// TryResult is what the function Then of a Proposal gets: the Effect and the Reply of the call, and whether it IsStored or
	// IsReplayed.
	TryResult = effect.TryResult
)

// ExtensionHandler serves an Extension until the gateway closes.
type ExtensionHandler interface {
	http.Handler
	Close()
}

// Port lets an Extension make calls as a client of the gateway, so interceptors, the authorizer and the option internal apply to it.
type Port interface {
	HasAuthorizer() bool
	MaxMessage() int
	// Methods returns an actor type and its public methods. An internal actor type has none.
	Methods(ctx context.Context, kind string) (*KindSchema, []*MethodSchema, error)
	// Admit returns the error of a client that may not list the methods. It sets PrincipalHeader of the request to the principal.
	Admit(*http.Request) error
	// Call makes a call with JSON for the client of r. key is empty if the request contains it. [cajun.RetryAfter] of the error is
	// the value of the header Retry-After.
	Call(ctx context.Context, r *http.Request, kind, method, key string, request []byte, d Detour) ([]byte, error)
}

// Detour makes a call in another way, after the interceptors and the authorizer have accepted it.
type Detour struct {
	Via string
	// Call returns the reply, or nil without one. Call returns the same errors as a call of an actor.
	Call func(context.Context, DetouredCall) (proto.Message, error)
	// principal receives that of a client of the gateway's own services. It may be nil.
	principal *string
}

// DetouredCall is the call that a Detour gets. Its embedded Proposal has the Kind, the Method, the Key and the Request, the Principal
// who calls, and the Headers for the handler. The other fields of the Proposal say how package mcp gets the call approved.
type DetouredCall struct {
	Proposal
	// Authorized is what the authorizer has accepted.
	Authorized Request
	// ForClient returns what the client may see of an effect.
	ForClient func(*cajun.Effect) *cajun.Effect
}
