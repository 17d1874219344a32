package rpc

import (
	"context"
	"maps"
)

// PrincipalHeader is the header with who has made a call from outside of the cluster.
const PrincipalHeader = "cajun-principal"

// ApproverHeader is the header with the operator who has approved a call. It passes on like the trace.
const ApproverHeader = "cajun-approver"

// OperatorPrincipal returns the principal of the operator with this name.
func OperatorPrincipal(name string) string { return "operator:" + name }

// PrincipalKey is the context key of the principal that the calls with this context get. Its value is a string.
type PrincipalKey struct{}

// WithPrincipalOf returns a context for work that a call with these headers has begun. Its calls get the principal of that call.
func WithPrincipalOf(ctx context.Context, headers map[string]string) context.Context {
	if principal := headers[PrincipalHeader]; principal != "" {
		return context.WithValue(ctx, PrincipalKey{}, principal)
	}
	return ctx
}

// InheritedPrincipal returns the principal of the handler, stream or step that ctx belongs to, or "".
func InheritedPrincipal(ctx context.Context) string {
	principal, _ := ctx.Value(PrincipalKey{}).(string)
	return principal
}

// AddPrincipal returns the headers with a principal, unless they have their own. An empty one counts, so that a handler can make a
// call for nobody.
func AddPrincipal(headers map[string]string, principal string) map[string]string {
	if _, isSet := headers[PrincipalHeader]; isSet || principal == "" {
		return headers
	}
	all := map[string]string{PrincipalHeader: principal}
	maps.Copy(all, headers)
	return all
}
