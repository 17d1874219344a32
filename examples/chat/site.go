package main

import (
	"context"
	"embed"
	"net/http"
	"strings"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/chat/v1/chatv1cajun"
	"github.com/cajun-go/cajun/gateway"
)

//go:embed page
var page embed.FS

// newSite serves the page, and the gateway for its calls and watches. Each node has one, and none has sessions.
func newSite(node *cajun.Node) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", gateway.NewHandler(node, gateway.WithAuthorize(authorize), gateway.WithHosts("localhost")))
	mux.Handle("GET /page/", http.FileServerFS(page))
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'")
		http.ServeFileFS(w, r, page, "page/index.html")
	})
	return mux
}

// authorize decides about each call and each watch. Handlers get the name from cajun.Principal.
//
// There are no passwords: everybody can claim every name. Your program verifies a token here.
func authorize(_ context.Context, r gateway.Request) (principal string, err error) {
	name, found := strings.CutPrefix(r.Header.Get("Authorization"), "Name ")
	if !found || !isName(name) {
		return "", connect.NewError(connect.CodeUnauthenticated, `send the header "Authorization: Name ann"; `+nameRule)
	}
	switch {
	case r.Kind == chatv1cajun.UserKind && r.Key == name,
		r.Kind == chatv1cajun.DirectoryKind && r.Key == directoryKey,
		r.Kind == chatv1cajun.ChannelKind, r.Kind == chatv1cajun.TypingKind: // their handlers check the membership
		return name, nil
	}
	return "", connect.NewError(connect.CodePermissionDenied, "you may not call this actor")
}

const nameRule = "a name has 1 to 24 of the characters a-z, 0-9 and -"

// isName checks the name of a user or a channel. Such a name needs no escaping in the path of a call.
func isName(s string) bool {
	return s != "" && len(s) <= 24 && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789-") == ""
}
