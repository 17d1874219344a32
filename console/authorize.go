package console

import (
	"context"
	"crypto/subtle"
	"errors"
	"net/http"
	"net/url"
	"strings"

	"connectrpc.com/connect/v2"
)

// Operator is the client of a request, with its permissions.
type Operator struct {
	// Name appears in the log and in the event of each change.
	Name string
	// Data allows the operator to see keys, states and errors of actors, and to use keys in requests.
	Data bool
	// Changes allows the operator to resend dead letters, to refresh actor types, to resume the cluster and to stop nodes. With Data, the
	// operator can also call, watch, passivate and delete actors, change their pending work, discard dead letters, decide on approvals, and
	// reset the recorded state schemas.
	Changes bool
	// Bulk allows the operator to export, together with Data. With Changes, too, the operator can import, repair, release held work, erase
	// values from audit logs, and drop actor types. Only your own Authorizer can grant this permission.
	Bulk bool
	// Hidden extends Bulk to the fields with debug_redact. With Data, it shows the results of the steps of open workflows, which can be
	// values of such fields. Only your own Authorizer can grant this permission.
	Hidden bool
}

// Authorizer authenticates a request, and returns the operator that sent it. If it returns an error, the dashboard rejects the request. The
// client gets the error if it is a *connect.Error, and otherwise PermissionDenied. After Unauthenticated, a browser prompts for a name and
// a password. The Authorizer must not modify or read the request body. During a live query, the dashboard calls it again before each
// result, and at least every 5 s. It also calls it before each chunk of an export.
type Authorizer func(r *http.Request) (Operator, error)

// Password returns an Authorizer for operators with the permissions Data and Changes. Browsers send the password with HTTP Basic
// authentication, and the name that the user enters is the name of the operator. Programs can also send it as a bearer token. An empty
// password rejects all requests. Do not give it to Prometheus: an Operator without permissions can read /metrics.
func Password(password string) Authorizer {
	return func(r *http.Request) (Operator, error) {
		name, got, ok := r.BasicAuth()
		if !ok {
			name = "token"
			got, ok = strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
		}
		if !ok || password == "" || subtle.ConstantTimeCompare([]byte(got), []byte(password)) != 1 {
			return Operator{}, connect.NewError(connect.CodeUnauthenticated, "the dashboard password is missing or wrong")
		}
		return Operator{Name: name, Data: true, Changes: true}, nil
	}
}

// admission is the decision about a request.
type admission struct {
	operator Operator
	// user is the name that the client gives to itself. Nobody has checked it.
	user string
	err  *connect.Error
	// again decides anew about the same request. It is nil if nothing can change the decision.
	again func() admission
}

type admissionKey struct{}

// admissionFrom returns the decision about the request of a call.
func admissionFrom(ctx context.Context) admission {
	a, ok := ctx.Value(admissionKey{}).(admission)
	if !ok {
		a.err = connect.NewError(connect.CodeInternal, "the dashboard has not checked the request")
	}
	return a
}

// admit decides about a request. It sets the header that makes browsers ask for a password.
func (f Authorizer) admit(w http.ResponseWriter, r *http.Request) admission {
	a := f.decide(r)
	if a.err != nil && a.err.Code() == connect.CodeUnauthenticated {
		w.Header().Set("WWW-Authenticate", `Basic realm="cajun", charset="UTF-8"`)
	}
	return a
}

func (f Authorizer) decide(r *http.Request) admission {
	user, _ := url.PathUnescape(r.Header.Get("Cajun-User")) // empty after an error
	if f == nil {
		return admission{user: user, operator: Operator{Name: r.RemoteAddr, Data: true, Changes: true}}
	}
	operator, err := f(r)
	if err == nil {
		return admission{user: user, operator: operator, again: func() admission { return f.decide(r) }}
	}
	refusal := new(connect.Error)
	if !errors.As(err, &refusal) {
		refusal = connect.NewError(connect.CodePermissionDenied, "the dashboard rejects this client").WithCause(err)
	}
	return admission{err: refusal}
}
