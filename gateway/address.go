package gateway

import (
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
)

// KeyHeader is the request header with the actor's key, percent-encoded.
const KeyHeader = "Cajun-Key"

// address is the actor and the method that a request calls.
type address struct {
	service, method string
	// key is the actor's key if the path or a header contains it, which keyed reports.
	key   string
	keyed bool
}

// procedure returns the path of the method for Connect.
func (a address) procedure() string { return "/" + a.service + "/" + a.method }

// parseAddress reads the address from a path and the headers of its request.
func parseAddress(r *http.Request, path string) (address, error) {
	a, err := parsePath(r, path)
	if err != nil {
		return a, err
	}
	values := r.Header.Values(KeyHeader)
	if len(values) == 0 {
		return a, nil
	}
	if len(values) > 1 {
		return a, refuse(connect.CodeInvalidArgument, "the header %s occurs %d times: send it once", KeyHeader, len(values))
	}
	key, err := parseKey(values[0], "the header "+KeyHeader)
	if err != nil {
		return a, err
	}
	if a.keyed && a.key != key {
		return a, refuse(connect.CodeInvalidArgument,
			"the key in the path is %q, but the key in the header %s is %q: send only one key, or equal keys",
			a.key, KeyHeader, key)
	}
	a.key = key
	a.keyed = true
	return a, nil
}

// parsePath reads "/<service>/<method>", optionally after "/actors/<key>" or "/keys/<key>".
// Everything between "/actors/" and the last two elements is the key.
func parsePath(r *http.Request, full string) (a address, err error) {
	rest := full
	slash := strings.LastIndexByte(full, '/')
	if slash < 0 {
		return a, noSuchPath()
	}
	rest = full[:slash]
	a.method = full[slash+1:]
	slash = strings.LastIndexByte(rest, '/')
	if slash < 0 {
		return a, noSuchPath()
	}
	rest, a.service = rest[:slash], rest[slash+1:]
	if !isName(a.service) || !isName(a.method) {
		return a, noSuchPath()
	}
	if rest == "" {
		return a, nil
	}
	a.keyed = true
	if escaped, ok := strings.CutPrefix(rest, keysPrefix); ok {
		a.key, err = unescapeKey(escaped)
		return a, err
	}
	encoded, ok := strings.CutPrefix(rest+"/", actorsPrefix)
	if !ok {
		return a, noSuchPath()
	}
	encoded = strings.TrimSuffix(encoded, "/")
	a.key, err = parseKey(encoded, "the path")
	if err == nil && strings.Contains(encoded, "/") && isFragile(a.key) && !decodes(r) {
		return a, refuse(connect.CodeInvalidArgument,
			"the key in the path has unescaped slashes, which a proxy or a router may have merged or resolved: "+
				"encode it with gateway.EscapeKey, which gives %s%s/… for %q, or send it in the header %s",
			keysPrefix, EscapeKey(a.key), a.key, KeyHeader)
	}
	return a, err
}

// isFragile reports whether proxies and routers change a key whose slashes are not escaped. They merge slashes and
// resolve "." and "..". A key like "https:/example.com" is probably a URL that they have changed already.
func isFragile(key string) bool {
	scheme, rest, _ := strings.Cut(key, ":/")
	isURL := len(scheme) > 1 && rest != "" && !strings.ContainsAny(scheme, "/:")
	return isURL || path.Clean("/"+key) != "/"+key
}

func noSuchPath() error {
	return refuse(connect.CodeNotFound,
		"no such path: call /actors/<key>/<package.Service>/<Method> or /keys/<key>/<package.Service>/<Method>, or "+
			"/<package.Service>/<Method> with the header %s", KeyHeader)
}

// isName reports whether an element of a path can be a name from a proto file.
func isName(s string) bool {
	for i := range len(s) {
		c := s[i]
		if c != '.' && c != '_' && (c < '0' || c > '9') && (c|0x20 < 'a' || c|0x20 > 'z') {
			return false
		}
	}
	return s != "" && len(s) <= 1024
}

// originalPath returns the path that the client has sent. Routers clean paths: they merge slashes
// and resolve dots, which are parts of keys here. Some routers change the request's URL, but its
// RequestURI still has the original path. The router http.ServeMux redirects the client. Go's
// client then sends the original path in the header Referer.
func originalPath(r *http.Request) string {
	got := r.URL.EscapedPath()
	for _, sent := range []string{r.Referer(), r.RequestURI} {
		if sent == "" || sent == got {
			continue
		}
		u, err := url.Parse(sent)
		if err != nil {
			continue
		}
		escaped := u.EscapedPath()
		if at := strings.Index(escaped, actorsPrefix); at >= 0 && isCleaned(escaped[at:], got) {
			return escaped[at:]
		}
	}
	return got
}

// isCleaned reports whether a router has changed the path sent to got. Routers clean the path
// before or after they decode it, and http.ServeMux encodes it a second time.
func isCleaned(sent, got string) bool {
	if sent == got {
		return false
	}
	decoded, err := url.PathUnescape(got)
	if err != nil {
		return false
	}
	plain, err := url.PathUnescape(sent)
	return path.Clean(sent) == got || path.Clean(sent) == decoded || (err == nil && path.Clean(plain) == decoded)
}

// proxyHeaders are headers that proxies add.
var proxyHeaders = [...]string{"Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto",
	"X-Real-Ip"}

// decodes reports whether the client itself has decoded the key in the path. Only Go clients decode
// the path of their base URL. With other clients, or behind a proxy, several slashes may have
// become one.
func decodes(r *http.Request) bool {
	if isFromProxy(r) {
		return false
	}
	agent := r.UserAgent()
	return strings.HasPrefix(agent, "Go-http-client/") || strings.HasPrefix(agent, "connect-go/") ||
		strings.HasPrefix(agent, "grpc-go-connect/")
}

// isFromProxy reports whether a request has the marks of a proxy. For example, nginx uses HTTP/1.0 by default, and adds no header.
func isFromProxy(r *http.Request) bool {
	return !r.ProtoAtLeast(1, 1) || slices.ContainsFunc(proxyHeaders[:], func(name string) bool { return len(r.Header[name]) > 0 })
}
