package gateway

import (
	"encoding/hex"
	"net/url"
	"strings"
	"unicode/utf8"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
)

const (
	// actorsPrefix begins paths with a percent-encoded key.
	actorsPrefix = "/actors/"
	// keysPrefix begins paths with a key in the form of EscapeKey.
	keysPrefix = "/keys/"
)

// BaseURL returns the base URL with which a generated client calls the actor with this key. The
// argument server is the URL of a gateway, such as "https://api.example.com". The key has the form
// of EscapeKey, so routers and proxies do not change it.
func BaseURL(server, key string) string {
	return strings.TrimRight(server, "/") + keysPrefix + EscapeKey(key)
}

// EscapeKey encodes an actor's key for the path /keys/<key>/<package.Service>/<Method>. Letters,
// digits, "-" and "_" stay unchanged. Every other byte becomes "~" and two hexadecimal digits:
// "a/b" is "a~2Fb". Software that decodes, cleans or encodes paths does not change these
// characters.
func EscapeKey(key string) string {
	var b strings.Builder
	for i := range len(key) {
		if c := key[i]; isPlain(c) {
			b.WriteByte(c)
		} else {
			b.WriteByte('~')
			b.WriteString(strings.ToUpper(hex.EncodeToString([]byte{c})))
		}
	}
	return b.String()
}

// isPlain reports whether EscapeKey keeps a byte unchanged.
func isPlain(c byte) bool {
	return c == '-' || c == '_' || ('0' <= c && c <= '9') || ('a' <= c|0x20 && c|0x20 <= 'z')
}

// unescapeKey decodes a key from EscapeKey. "~" may arrive percent-encoded.
func unescapeKey(escaped string) (string, error) {
	plain, err := url.PathUnescape(escaped)
	for i := 0; err == nil && i < len(plain); i++ {
		if plain[i] != '~' && !isPlain(plain[i]) {
			err = url.EscapeError(plain[i : i+1])
		}
	}
	if err != nil {
		return "", refuse(connect.CodeInvalidArgument,
			"the key in the path %s<key>/… is not escaped: write every byte except letters, digits, - and _ as ~ and two "+
				"hexadecimal digits, "+
				"as gateway.EscapeKey does", keysPrefix)
	}
	return parseKey(strings.ReplaceAll(plain, "~", "%"), "the path")
}

// parseKey decodes an actor's key.
func parseKey(encoded, where string) (string, error) {
	key, err := url.PathUnescape(encoded)
	switch {
	case err != nil:
		return "", refuse(connect.CodeInvalidArgument, "the key in %s is not percent-encoded: write %% as %%25", where)
	case key == "":
		return "", refuse(connect.CodeInvalidArgument, "the key in %s is empty: a key has 1 to %d bytes", where, cajun.MaxKey)
	case len(key) > cajun.MaxKey:
		return "", refuse(connect.CodeInvalidArgument,
			"the key in %s has %d bytes, but the maximum is %d: use a hash of the key", where, len(key), cajun.MaxKey)
	case !utf8.ValidString(key):
		return "", refuse(connect.CodeInvalidArgument, "the key in %s is not UTF-8: encode it, for example as base64", where)
	}
	return key, nil
}
