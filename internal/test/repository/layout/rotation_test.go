//go:build slow

package layout

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// TestRotation runs .ci/run and .ci/due in a small repository. Its slices note their runs in a file that git ignores.
func TestRotation(t *testing.T) {
	f := usermodule.New(t)
	f.Set("CHECKOUT", usermodule.Checkout(t))
	f.Set("GIT_CONFIG_GLOBAL", "/dev/null")
	f.Write("go.mod", "module "+module+"\n")
	f.Write("cajuntest/test.go", "package cajuntest\nimport _ \""+module+"/node\"\n")
	f.Write("node/node.go", "package node\n")
	f.Write("node/node_test.go", "package node\n")
	f.Write("pages/first", "")
	f.Write(".gitignore", "/runs\n/fails\n")
	f.Write(".ci/passed", "")
	f.Write(".ci/slices/manual", "# Folders: pages\necho manual >>runs\n")
	f.Write(".ci/slices/race-a", "# Folders: engine\necho race-a >>runs\ntest ! -e fails\ntrue\n")
	f.Write(".ci/slices/race-b", "# Folders: engine\n# Folders: pages\necho race-b >>runs\n")
	f.Run(`cp "$CHECKOUT/.ci/run" "$CHECKOUT/.ci/due" "$CHECKOUT/.ci/functions" .ci; git init -q`)
	const commit = `commit() { git add -A && git -c user.name=test -c user.email=test@example.com commit -q -m change; }; : >runs; `

	for _, step := range []struct{ script, refusal, runs, due string }{
		{script: "commit", due: "manual race-a race-b"},
		{script: ".ci/run race", runs: "race-a race-b", due: "manual"},
		{script: ".ci/run due 30", runs: "manual"},
		{script: `grep -x "manual $(git rev-parse --short=12 HEAD)" .ci/passed; commit; .ci/run due 30`},
		{script: "echo // >>node/node_test.go; commit"},
		{script: "echo text >>pages/first", due: "manual race-b"},
		{script: ".ci/run manual | grep 'does not note'", runs: "manual", due: "manual race-b"},
		{script: "commit; .ci/run manual", runs: "manual", due: "race-b"},
		{script: "echo // >>node/node.go; echo text >>pages/first; commit", due: "race-a race-b manual"},
		{script: "touch fails; .ci/run due 30", refusal: "FAILED", runs: "race-a race-b manual", due: "race-a"},
		{script: "rm fails; .ci/run due 30", runs: "race-a"},
		{script: "touch fails; .ci/run race-a", refusal: "FAILED", runs: "race-a", due: "race-a"},
		{script: "rm fails; echo race-a 0123456789ab >>.ci/passed", due: "race-a"},
		{script: ".ci/due 2>&1 | grep 'lacks the commit 0123456789ab'", due: "race-a"},
		{script: `sed -i 's/$/\r/' .ci/passed`, due: "race-a"},
		{script: "touch pages/new; .ci/run manual 2>&1 | grep -A 1 'will not count' | grep pages/new", runs: "manual", due: "race-a manual race-b"},
		{script: "rm pages/new; echo ======= >>.ci/passed; trap 'sed -i /===/d .ci/passed' EXIT; .ci/run manual", refusal: `"======="`, due: "race-a"},
		{script: "echo true >.ci/slices/new; trap 'rm .ci/slices/new' EXIT; .ci/run manual", refusal: "has no line", due: "race-a"},
		{script: "echo '# Folders: pages, node' >.ci/slices/new; trap 'rm .ci/slices/new' EXIT; .ci/due", refusal: `"pages,"`, due: "race-a"},
		{script: ".ci/run --help | grep 'due MINUTES'", due: "race-a"},
		{script: ".ci/run manual rac", refusal: `there is no slice "rac"`, due: "race-a"},
		{script: ".ci/run due soon", refusal: "usage", due: "race-a"},
		{script: "echo // >>go.mod; commit", due: "race-a manual race-b"},
		// Bash counts on from the value that SECONDS has in its environment, so the minute is over after the first slice.
		{script: "SECONDS=60 bash .ci/run due 1", runs: "race-a", due: "manual race-b"},
		{script: "echo true >>.ci/slices/race-a", due: "manual race-b race-a"},
		{script: "echo 'test ! -e fails || { touch generated; false; }' >>.ci/slices/manual; commit; .ci/run due 30", runs: "manual race-b race-a"},
		{script: "touch fails; .ci/run manual", refusal: "FAILED", runs: "manual", due: "manual"},
	} {
		out, err := f.Try(commit + step.script)
		if (err != nil) != (step.refusal != "") || !strings.Contains(out, step.refusal) {
			t.Fatalf("%s: %v\n%s", step.script, err, out)
		}
		runs := strings.Join(strings.Fields(f.Run("cat runs")), " ")
		due := strings.Join(strings.Fields(f.Run(".ci/due 2>/dev/null")), " ")
		if runs != step.runs || due != step.due {
			t.Fatalf("%s has run %q, and left %q due, want %q and %q\n%s", step.script, runs, due, step.runs, step.due, out)
		}
	}
}
