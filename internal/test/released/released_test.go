//go:build slow

package released

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

func page(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(usermodule.Checkout(t), "docs", "upgrading.md"))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestVersionsAgree compares .ci/released with the table of versions, and with the names of the protocols.
func TestVersionsAgree(t *testing.T) {
	text := page(t)
	last := ""
	for _, r := range All(t) {
		if row := fmt.Sprintf("\n| %s | `%s` |", r.Version, r.Commit); !strings.Contains(text, row) {
			t.Errorf("docs/upgrading.md has no row %q", row)
		}
		number, err := strconv.ParseUint(r.Protocol, 10, 32)
		name := protocol.Version(number).String()
		givesName := r.Protocol != last && protocol.Version(number) >= protocol.Unnumbered
		if err != nil || (givesName && strings.TrimSuffix(name, " or older") != r.Version) {
			t.Errorf("%s has introduced protocol %s, whose name is %s: %v", r.Version, r.Protocol, name, err)
		}
		last = r.Protocol
	}
	if !strings.Contains(text, "\n| v"+protocol.Release+" |") {
		t.Errorf("docs/upgrading.md has no row for v%s", protocol.Release)
	}
}

// TestPackagesAreListed checks that docs/upgrading.md names exactly the packages that a program can import.
func TestPackagesAreListed(t *testing.T) {
	var listed []string
	for _, row := range regexp.MustCompile(`(?m)^\| (packages for [^|]*|engine )\|.*`).FindAllString(page(t), -1) {
		for _, name := range regexp.MustCompile("`([^`]*)`").FindAllStringSubmatch(row, -1) {
			listed = append(listed, name[1])
		}
	}
	f := usermodule.New(t)
	f.Dir = usermodule.Checkout(t)
	importable := strings.Fields(f.Run(`go list -find -f '{{if and .GoFiles (ne .Name "main")}}{{.ImportPath}}{{end}}' ./... 2>/dev/null |
	sed -E 's|^github.com/cajun-go/(cajun/)?||' | grep -vE '(^|/)internal(/|$)|^(examples|runtime)/'
git ls-files link metadata state | sed -n 's|/go.mod$||p'`))
	for _, name := range importable {
		if !slices.Contains(listed, name) {
			t.Errorf("programs can import %s: move it to internal, or list it in docs/upgrading.md", name)
		}
	}
	for _, name := range listed {
		if !slices.Contains(importable, name) {
			t.Errorf("docs/upgrading.md lists %s, which is no package", name)
		}
	}
}

// TestRelease runs .ci/release in a small repository. Scripts take the places of .ci/due, and of the program that writes the stored data.
func TestRelease(t *testing.T) {
	f := usermodule.New(t)
	f.Set("CHECKOUT", usermodule.Checkout(t))
	f.Set("GIT_CONFIG_GLOBAL", "/dev/null")
	f.WithPath(filepath.Join(f.Dir, "bin"))
	f.Write("bin/go", "#!/bin/sh\necho \"$*\" >>written\n")
	f.Write("tools/go.mod", "")
	f.Write(".ci/released", "# a comment\n")
	f.Write("CHANGELOG.md", "## v"+protocol.Release+" (unreleased)\n")
	f.Run(`chmod +x bin/go
mkdir -p internal/protocol metadata/zk
cp "$CHECKOUT/.ci/release" .ci
printf '#!/bin/sh\necho $DUE\n' >.ci/due
chmod +x .ci/due
cp "$CHECKOUT"/internal/protocol/*.go internal/protocol
git init -q
commit() { git add -A && git -c user.name=test -c user.email=test@example.com commit -q -m change; }
commit
echo "v0.0.1 $(git rev-parse --short HEAD) 1" >>.ci/released
touch metadata/zk/go.mod
commit
echo "v0.0.2 $(git rev-parse --short HEAD) 2" >>.ci/released
commit`)
	// check runs a script, and compares the tags, each with the number of its commit.
	check := func(script, refusal, want string) {
		t.Helper()
		if out, err := f.Try(script); (err != nil) != (refusal != "") || !strings.Contains(out, refusal) {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
		if got := f.Run(`for tag in $(git tag); do printf '%s=%s ' $tag $(git rev-list --count $tag); done`); got != want {
			t.Fatalf("after %s, the tags are %q, want %q", script, got, want)
		}
	}
	const earlier, own = "metadata/zk/v0.0.2=2 v0.0.1=1 v0.0.2=2 ", "v" + protocol.Release
	const all = "metadata/zk/v0.0.2=2 metadata/zk/" + own + "=3 v0.0.1=1 v0.0.2=2 " + own + "=3 "
	check(".ci/release", "its date in CHANGELOG.md", "")
	f.Write("CHANGELOG.md", "## "+own+" (1 May 2030)\n")
	f.Run("git -c user.name=test -c user.email=test@example.com commit -q -a --amend --no-edit")
	check("git tag v0.0.2 && .ci/release -tags", "the tag v0.0.2 has the commit", "v0.0.2=3 ")
	check(".ci/release", "the tag v0.0.2 has the commit", "v0.0.2=3 ")
	check("git tag -d v0.0.2 && .ci/release -tags", "", earlier)
	check(".ci/release -tags", "", earlier)
	check("DUE=memory .ci/release", "these slices of the checks are due: memory", earlier)
	check(".ci/release", "", all)
	f.Run(fmt.Sprintf(`grep -x "%s $(git rev-parse --short=7 HEAD) %d" .ci/released && grep '%[1]s$' written`, own, protocol.Own))
	check(".ci/release", "commit or remove your changes", all)
	check("git add -A && git -c user.name=test -c user.email=test@example.com commit -q -m release && .ci/release", "is a release already", all)
}
