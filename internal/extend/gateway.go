package extend

import (
	"context"
	"net/http"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/schema"
)

// Gateway is the config of a gateway while its options are applied.
type Gateway interface{ Extend(Extension) }

// GatewayOption is the interface behind gateway.Option.
type GatewayOption interface{ apply(Gateway) }

// GatewayFunc is a function as a GatewayOption.
type GatewayFunc func(Gateway)

func (f GatewayFunc) apply(g Gateway) { f(g) }

// ApplyToGateway applies an option.
func ApplyToGateway(o GatewayOption, g Gateway) { o.apply(g) }

// WithExtension adds an extension to a gateway. It includes gateway.WithPreviews.
func WithExtension(e Extension) GatewayOption {
	return GatewayFunc(func(g Gateway) { g.Extend(e) })
}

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
	Methods(ctx context.Context, kind string) (*schema.Kind, []*schema.Method, error)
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
	// Principal receives that of a client of the gateway's own services. It may be nil.
	Principal *string
}

// DetouredCall is the call that a Detour gets. Its embedded Proposal has the Kind, the Method, the Key and the Request, the Principal
// who calls, and the Headers for the handler. The other fields of the Proposal say how package mcp gets the call approved.
type DetouredCall struct {
	effect.Proposal
	// Authorized is the gateway.Request that the authorizer has accepted.
	Authorized any
	// ForClient returns what the client may see of an effect.
	ForClient func(*cajun.Effect) *cajun.Effect
}
