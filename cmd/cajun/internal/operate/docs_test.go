//go:build slow

package operate_test

import (
	"flag"
	"os"
	"regexp"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

var update = flag.Bool("update", false, "write the present output into the examples")

// TestDocumentation checks that the commands in the manual and in testdata/examples.md have the output that the page
// shows, except for numbers.
func TestDocumentation(t *testing.T) {
	for page, least := range map[string]int{
		"../../../../docs/operations.md": 1, "../../../../docs/cli.md": 1, "../../../../docs/queues.md": 1, "testdata/examples.md": 10,
	} {
		if found := checkExamples(t, page); found < least {
			t.Errorf("%s has only %d examples", page, found)
		}
	}
}

// checkExamples returns the number of examples on a page.
func checkExamples(t *testing.T, page string) (found int) {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	example := regexp.MustCompile("(?s)```console\n\\$ cajun ([^\n]*)\n(.*?)```")
	varying := regexp.MustCompile(`(<?\d+(\.\d+)?(ms|[smhd])?)+| +`)
	same := func(output string) string { return varying.ReplaceAllString(output, " ") }
	written := example.ReplaceAllStringFunc(string(text), func(block string) string {
		found++
		part := example.FindStringSubmatch(block)
		start(t, adminfake.Queues{Service: adminfake.New()})
		code, stdout, stderr := cajun(t, part[1])
		if output := stdout + stderr; code != 0 || (!*update && same(output) != same(part[2])) {
			t.Errorf("cajun %s: exit code %d\n%s\nThe page shows\n%s\nRun the test with -update", part[1], code, output, part[2])
		}
		return "```console\n$ cajun " + part[1] + "\n" + stdout + stderr + "```"
	})
	if *update {
		if err := os.WriteFile(page, []byte(written), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return found
}
