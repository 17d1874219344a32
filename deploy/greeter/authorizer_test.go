package main

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/gateway"
)

func TestScraperHasNoRights(t *testing.T) {
	for _, c := range []struct {
		token, sent string
		want        console.Operator
		isRefused   bool
	}{
		{token: "token", sent: "token", want: console.Operator{Name: "prometheus"}},
		{token: "token", sent: "password", want: console.Operator{Name: "token", Data: true, Changes: true}},
		{token: "token", sent: "wrong", isRefused: true},
		{token: "", sent: "", isRefused: true},
	} {
		request := httptest.NewRequest(http.MethodGet, "/metrics", nil)
		request.Header.Set("Authorization", "Bearer "+c.sent)

		got, err := authorizer("password", c.token)(request)
		if got != c.want || (err != nil) != c.isRefused {
			t.Errorf("%+v: got %+v, %v", c, got, err)
		}
	}
}

func TestClientsNeedTheToken(t *testing.T) {
	for _, c := range []struct{ token, sent, want string }{{"token", "token", "backend"}, {"token", "wrong", ""}, {"", "", ""}} {
		got, err := clientAuthorizer(c.token)(t.Context(), gateway.Request{Header: http.Header{"Authorization": {"Bearer " + c.sent}}})
		if got != c.want || (err == nil) != (c.want != "") {
			t.Errorf("%+v: got %q, %v", c, got, err)
		}
	}
}
