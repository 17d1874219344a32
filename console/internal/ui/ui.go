// Package ui contains the page of the web console. The page needs no other host than the server of the API.
package ui

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"io/fs"
	"net/http"
	"path"
	"strconv"
	"strings"
)

//go:generate npm ci --prefix web --ignore-scripts --no-audit --no-fund --loglevel=error
//go:generate node web/build.js

//go:embed assets
var assets embed.FS

// policy allows scripts, styles and requests only to the origin of the page. Trusted types refuse text that a script
// inserts as HTML.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"

// mediaType returns the type of a file. It does not depend on the configuration of the system.
func mediaType(name string) string {
	switch path.Ext(name) {
	case ".html":
		return "text/html; charset=utf-8"
	case ".js":
		return "text/javascript; charset=utf-8"
	case ".css":
		return "text/css; charset=utf-8"
	case ".svg":
		return "image/svg+xml"
	}
	return "text/plain; charset=utf-8"
}

// file is an asset as it leaves the server.
type file struct {
	mediaType, hash string
	plain, zipped   []byte
}

// Handler serves the page at "/" and its files below "/assets/". The services of
// cajun.admin.v1 must be on the same server. Use http.StripPrefix to serve both below another path, which must
// end with a slash.
func Handler() http.Handler {
	files, err := load(assets)
	if err != nil {
		panic(fmt.Sprintf("the embedded files of the console cannot be read: %v", err)) // only a wrong build has no files
	}
	mux := http.NewServeMux()
	mux.Handle("GET /{$}", files["index.html"])
	for name, f := range files {
		mux.Handle("GET /assets/"+name, f)
	}
	return protect(mux)
}

// load reads and compresses all files. Links in the page get the hash of their file, so browsers may keep the file.
func load(source fs.FS) (map[string]*file, error) {
	entries, err := fs.ReadDir(source, "assets")
	if err != nil {
		return nil, err
	}
	files := make(map[string]*file, len(entries))
	for _, entry := range entries {
		data, err := fs.ReadFile(source, path.Join("assets", entry.Name()))
		if err != nil {
			return nil, err
		}
		files[entry.Name()] = newFile(entry.Name(), data)
	}
	page, ok := files["index.html"]
	if !ok {
		return nil, fmt.Errorf("index.html: %w", fs.ErrNotExist)
	}
	text := string(page.plain)
	for name, f := range files {
		text = strings.ReplaceAll(text, `"assets/`+name+`"`, `"assets/`+name+`?`+f.hash+`"`)
	}
	files["index.html"] = newFile("index.html", []byte(text))
	return files, nil
}

func newFile(name string, data []byte) *file {
	sum := sha256.Sum256(data)
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	_, _ = w.Write(data) // a buffer takes everything
	_ = w.Close()
	return &file{mediaType: mediaType(name), hash: hex.EncodeToString(sum[:8]), plain: data, zipped: zipped.Bytes()}
}

// ServeHTTP answers with the file. Browsers keep it for a year if the request has its hash. Otherwise they ask each
// time.
func (f *file) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	data := f.plain
	tag := `"` + f.hash + `"`
	h.Set("Cache-Control", "no-cache")
	if r.URL.RawQuery == f.hash {
		h.Set("Cache-Control", "public, max-age=31536000, immutable")
	}
	h.Set("Content-Type", f.mediaType)
	h.Set("Vary", "Accept-Encoding")
	if takesGzip(r) {
		data = f.zipped
		tag = `"` + f.hash + `-gzip"`
		h.Set("Content-Encoding", "gzip")
	}
	h.Set("ETag", tag)
	if strings.Contains(r.Header.Get("If-None-Match"), tag) {
		h.Del("Content-Encoding")
		w.WriteHeader(http.StatusNotModified)
		return
	}
	h.Set("Content-Length", strconv.Itoa(len(data)))
	_, _ = w.Write(data) // the browser has gone
}

// takesGzip reports whether a client accepts compressed files.
func takesGzip(r *http.Request) bool {
	for part := range strings.SplitSeq(strings.Join(r.Header.Values("Accept-Encoding"), ","), ",") {
		name, weight, _ := strings.Cut(strings.ReplaceAll(part, " ", ""), ";")
		if strings.EqualFold(name, "gzip") {
			return strings.Trim(strings.TrimPrefix(weight, "q="), "0.") != "" || weight == ""
		}
	}
	return false
}

// protect adds the headers for the security of the page to each answer.
func protect(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", policy)
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("X-Content-Type-Options", "nosniff")
		next.ServeHTTP(w, r)
	})
}
