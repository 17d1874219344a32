package main

import (
	"context"
	"embed"
	"net/http"
	"net/url"
	"strings"
	"unicode"
	"unicode/utf8"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/arena/v1/arenav1cajun"
	"github.com/cajun-go/cajun/gateway"
)

//go:embed page
var page embed.FS

// newSite serves the page, and the gateway with its WebSocket. Each node has one, and none has sessions.
func newSite(node *cajun.Node) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", gateway.NewHandler(node, gateway.WithSocket(), gateway.WithAuthorize(authorize), gateway.WithHosts("localhost")))
	mux.Handle("GET /page/", http.FileServerFS(page))
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'")
		http.ServeFileFS(w, r, page, "page/index.html")
	})
	return mux
}

// authorize decides about each frame of the socket. Handlers get the name from cajun.Principal.
//
// There are no passwords: everybody can claim every name. Your program verifies a token here.
func authorize(_ context.Context, r gateway.Request) (principal string, err error) {
	escaped, found := strings.CutPrefix(r.Header.Get("Authorization"), "Name ")
	name, err := url.PathUnescape(escaped)
	if !found || err != nil || !isName(name) {
		return "", connect.Errorf(connect.CodeUnauthenticated,
			`send the header "Authorization: Name ann"; a name has 1 to %d printable characters, and does not begin with %q`, maxName, botPrefix)
	}

	switch {
	case r.Kind == arenav1cajun.RoomKind,
		r.Kind == arenav1cajun.LobbyKind && r.Key == lobbyKey,
		r.Kind == arenav1cajun.PlayerKind && r.Key == name:
		return name, nil
	}
	return "", connect.NewError(connect.CodePermissionDenied, "you may not call this actor")
}

const maxName = 12

func isName(s string) bool {
	length := utf8.RuneCountInString(s)
	isPrintable := utf8.ValidString(s) && !strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsPrint(r) })
	return length >= 1 && length <= maxName && isPrintable && !strings.HasPrefix(s, botPrefix)
}
