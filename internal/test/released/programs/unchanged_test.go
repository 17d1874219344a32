package programs

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/usermodule"
)

// TestChangesAreRefused runs .ci/unchanged in a small repository with one release, before and after a change is committed.
func TestChangesAreRefused(t *testing.T) {
	const program, data = "internal/test/released/programs/testdata/abc1234", "internal/test/released/data/abc1234"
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
		"a release without a sum": {"echo 'def5678 2' >>.ci/released; cp -r " + program + " " + program + "/../def5678", "has no checksum"},
	} {
		t.Run(name, func(t *testing.T) {
			f := usermodule.New(t)
			f.Set("CHECKOUT", checkout)
			f.Set("GIT_CONFIG_GLOBAL", "/dev/null")
			for _, file := range []string{program + "/main.go", program + "/gen/a.go", data + "/etcd.want"} {
				f.Write(file, "1\n")
			}
			f.Write(".ci/released", "abc1234 1\n")
			f.Write(".ci/frozen", "")
			const commit = "git add -A && git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m change"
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
