package main

import (
	"net/http"

	"github.com/cajun-go/cajun/console"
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
