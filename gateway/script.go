package gateway

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// This file serves the script for web pages. The folder script has its sources.

//go:generate npm ci --prefix script --ignore-scripts --no-audit --no-fund --loglevel=error
//go:generate node script/build.js

var (
	//go:embed watch.js
	watchScript string
	//go:embed watch.d.ts
	watchTypes string
)

// serveScript serves the request if it is for the script or its types, and reports that.
func serveScript(w http.ResponseWriter, r *http.Request) bool {
	var content, contentType string
	switch {
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		return false
	case r.URL.Path == "/cajun/watch.js":
		content = watchScript
		contentType = "text/javascript; charset=utf-8"
	case r.URL.Path == "/cajun/watch.d.ts":
		content = watchTypes
		contentType = "text/plain; charset=utf-8"
	default:
		return false
	}
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("Cache-Control", "no-cache") // browsers ask whether it has changed
	w.Header().Set("ETag", fmt.Sprintf(`"%.12x"`, sha256.Sum256([]byte(content))))
	http.ServeContent(w, r, "", time.Time{}, strings.NewReader(content))
	return true
}
