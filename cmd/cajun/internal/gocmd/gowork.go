package gocmd

import (
	"context"
	"encoding/json"
	"go/version"
	"os"
	"path/filepath"
	"strings"
)

// Unused reports whether the workspace around a folder needs `go work use .`. That is so if it does not use the folder's
// module, or has an older version of Go than the module.
func Unused(ctx context.Context, dir string) bool {
	out, err := RunOffline(ctx, dir, "env", "GOWORK")
	gowork := strings.TrimSpace(string(out))
	if err != nil || gowork == "" || gowork == "off" {
		return false
	}
	var work struct {
		Go  string
		Use []struct{ DiskPath string }
	}
	out, err = RunOffline(ctx, dir, "work", "edit", "-json", gowork)
	if err != nil || json.Unmarshal(out, &work) != nil {
		return false // the go command reports this error itself
	}
	own, err := os.Stat(dir)
	if err != nil {
		return false
	}
	used := false
	for _, use := range work.Use {
		folder := filepath.FromSlash(use.DiskPath)
		if !filepath.IsAbs(folder) {
			folder = filepath.Join(filepath.Dir(gowork), folder)
		}
		info, err := os.Stat(folder)
		used = used || (err == nil && os.SameFile(info, own))
	}
	m, err := Read(ctx, dir)
	return !used || (err == nil && version.Compare("go"+m.Go, "go"+work.Go) > 0)
}
