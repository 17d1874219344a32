//go:build slow

package command

import (
	"bytes"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/protocol"
)

func run(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	var out, err bytes.Buffer
	code = Run(t.Context(), args, &out, &err)
	return code, out.String(), err.String()
}

func TestAnswers(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, tt := range []struct {
		args           []string
		code           int
		stdout, stderr string
	}{
		{[]string{"--version"}, 0, "cajun version v" + protocol.Release, ""},
		{[]string{"version"}, 0, "cajun version v" + protocol.Release, ""},
		{[]string{"--help"}, 0, "init ", ""},
		{[]string{"init", "--help"}, 0, "--program directory", ""},
		{[]string{"init", "--store", "mysql"}, 1, "", "use postgres or etcd"},
		{[]string{"generate", "--help"}, 0, "runs the same plugins", ""},
		{[]string{"generate"}, 1, "", "there is no buf.gen.yaml in this directory"},
		{[]string{"generate", "--path", "proto"}, 1, "", "there is no buf.gen.yaml in this directory"},
		{[]string{"generate", "--template", "x.yaml"}, 2, "", "the flag --template needs buf itself: install it"},
		{[]string{"generate", "-x", "gen"}, 2, "", "the flag -x needs buf itself"},
		{[]string{"generate", "proto"}, 2, "", `the argument "proto" needs buf itself`},
		{[]string{"nonsense"}, 2, "", `unknown command "nonsense"`},
		{[]string{"init", "--nonsense"}, 2, "", "unknown flag: --nonsense"},
		{[]string{"init", "a", "b"}, 2, "", "at most 1 arg"},
		{[]string{"init", "--program", "../elsewhere"}, 1, "", "use a subdirectory"},
	} {
		code, stdout, stderr := run(t, tt.args...)
		if code != tt.code || !strings.Contains(stdout, tt.stdout) || !strings.Contains(stderr, tt.stderr) ||
			(stdout == "") != (tt.stdout == "") || (stderr == "") != (tt.stderr == "") {
			t.Errorf("%q: exit code %d, %q, %q", tt.args, code, stdout, stderr)
		}
	}
}
