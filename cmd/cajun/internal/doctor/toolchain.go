package doctor

import (
	"context"
	"fmt"
	"go/version"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// patchedGo is the oldest release of Go without known vulnerabilities. docs/upgrading.md names it, too.
const patchedGo = "go1.27.3"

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
	if !version.IsValid(used) || version.Compare(used, patchedGo) >= 0 {
		return nil
	}
	return []string{fmt.Sprintf("%s has known vulnerabilities: build with at least %s, for example after go get toolchain@%[2]s", used, patchedGo)}
}
