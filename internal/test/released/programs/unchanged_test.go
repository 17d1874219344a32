//go:build slow

package programs

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// commit is a script that commits all files.
const commit = "git add -A && git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m change"

// TestChangesAreRefused runs .ci/unchanged in a small repository with one release, before and after a change is committed.
func TestChangesAreRefused(t *testing.T) {
	const program, data = "internal/test/released/programs/testdata/v0.1.0", "internal/test/released/data/v0.1.0"
	const edit, forget = "echo 2 >>" + program + "/main.go", "\n: >.ci/frozen"
	checkout := usermodule.Checkout(t)
	for name, test := range map[string]struct{ change, refused string }{
		"another file":            {"echo 1 >README.md", ""},
		"an edit":                 {edit, program},
		"a removal":               {"rm " + program + "/gen/a.go", program},
		"an addition":             {"echo 1 >" + program + "/gen/b.go", program},
		"an ignored addition":     {"echo b.go >.gitignore; echo 1 >" + program + "/b.go", program},
		"another name":            {"mv " + program + "/main.go " + program + "/main.txt", program},
		"an edit of data":         {"echo 2 >>" + data + "/etcd.want", data},
		"with a new checksum":     {edit + forget + "\n.ci/unchanged -freeze || true", program},
		"without the release":     {"rm -r " + data + "\n: >.ci/released" + forget, data},
		"a release without a sum": {"echo 'v0.2.0 def5678 2' >>.ci/released; cp -r " + program + " " + program + "/../v0.2.0", "has no checksum"},
	} {
		t.Run(name, func(t *testing.T) {
			f := usermodule.New(t)
			f.Set("CHECKOUT", checkout)
			f.Set("GIT_CONFIG_GLOBAL", "/dev/null")
			for _, file := range []string{program + "/main.go", program + "/gen/a.go", data + "/etcd.want"} {
				f.Write(file, "1\n")
			}
			f.Write(".ci/released", "v0.1.0 abc1234 1\n")
			f.Write(".ci/frozen", "")
			f.Run("cp \"$CHECKOUT/.ci/unchanged\" .ci\ngit init -q\n" + commit + "\n.ci/unchanged -freeze\n" + commit)
			for _, step := range []string{test.change, commit} {
				f.Run(step)
				if out, err := f.Try(".ci/unchanged"); (err != nil) != (test.refused != "") || !strings.Contains(out, test.refused) {
					t.Errorf("after %q, the result is %v:\n%s", step, err, out)
				}
			}
		})
	}
}

// TestMovesAreChecked moves files that have checksums under their earlier paths, and gives them new checksums. The earlier ones
// must still count.
func TestMovesAreChecked(t *testing.T) {
	const data, query = "internal/test/released/data/v0.1.0", "runtime/internal/released/query_test.go"
	checkout := usermodule.Checkout(t)
	for name, test := range map[string]struct{ change, refused string }{
		"only a move":         {"", ""},
		"with an edit":        {"echo 2 >>" + data + "/etcd.want", data},
		"with another name":   {"mv " + data + "/etcd.want " + data + "/etcd.txt", data},
		"with an edited file": {"echo 2 >>" + query, query},
	} {
		t.Run(name, func(t *testing.T) {
			f := usermodule.New(t)
			f.Set("CHECKOUT", checkout)
			f.Set("GIT_CONFIG_GLOBAL", "/dev/null")
			for _, file := range []string{"internal/test/released/programs/testdata/v0.1.0/main.go", data + "/etcd.want", query} {
				f.Write(file, "1\n")
			}
			f.Write(".ci/released", "v0.1.0 abc1234 1\n")
			f.Run(`cp "$CHECKOUT/.ci/unchanged" .ci
git init -q
sum() { echo "$(echo 1 | git hash-object --stdin) $1" | git hash-object --stdin; }
echo "$(sum internal/released/data/abc1234/etcd.want) internal/released/data/abc1234" >.ci/frozen
echo "$(sum runtime/query/query_test.go) runtime/query/query_test.go" >>.ci/frozen
` + commit + "\n: >.ci/frozen\n" + test.change)
			if out, err := f.Try(".ci/unchanged -freeze"); (err != nil) != (test.refused != "") || !strings.Contains(out, test.refused) {
				t.Errorf("the result is %v:\n%s", err, out)
			}
		})
	}
}
