package doctor

import (
	"context"
	"fmt"
	"go/version"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// patchedGo returns the oldest patch releases of Go without known vulnerabilities, one for each minor version.
// docs/compatibility.md names them, too.
func patchedGo() []string { return []string{"go1.26.10", "go1.27.3"} }

// adviseToolchain returns advice if the go command builds the module in a folder with a vulnerable release. That is no finding, because
// another machine may build the program for production.
func adviseToolchain(ctx context.Context, dir string) []string {
	out, err := gocmd.RunOffline(ctx, dir, "env", "GOVERSION")
	if err != nil {
		return []string{"the version of Go is unknown, because go env GOVERSION fails"}
	}
	return adviseRelease(string(out))
}

// adviseRelease is adviseToolchain for a value of GOVERSION, which can end with a list of experiments.
func adviseRelease(goVersion string) []string {
	used, _, _ := strings.Cut(strings.TrimSpace(goVersion), " ")
	for _, patched := range patchedGo() {
		if version.Lang(used) == version.Lang(patched) && version.Compare(used, patched) < 0 {
			return []string{fmt.Sprintf("%s has known vulnerabilities: build with at least %s, for example after go get toolchain@%[2]s", used, patched)}
		}
	}
	return nil
}
