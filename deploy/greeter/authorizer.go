package main

import (
	"context"
	"crypto/subtle"
	"net/http"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/gateway"
)

// authorizer accepts operators by their password, and Prometheus by its token. The token has no rights, so it reads only metrics
// and the status of the cluster. An empty password or token accepts nobody.
func authorizer(password, token string) console.Authorizer {
	operators := console.Password(password)
	scraper := console.Password(token)
	return func(r *http.Request) (console.Operator, error) {
		if _, err := scraper(r); err == nil {
			return console.Operator{Name: "prometheus"}, nil
		}
		return operators(r)
	}
}

// clientAuthorizer accepts the gateway's clients by one shared token. An empty token accepts nobody. Replace it with your own check of
// r.Header, r.Kind and r.Key.
func clientAuthorizer(token string) gateway.Authorizer {
	return func(_ context.Context, r gateway.Request) (principal string, err error) {
		if token == "" || subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+token)) != 1 {
			return "", connect.NewError(connect.CodeUnauthenticated, "invalid token")
		}
		return "backend", nil
	}
}
