//go:build slow

package command

import (
	"encoding/json"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// TestDoctorComparesStates compares this repository with a cluster whose accounts have other states.
func TestDoctorComparesStates(t *testing.T) {
	console := httptest.NewServer(adminfake.New().Handler())
	defer console.Close()
	t.Setenv("CAJUN_ADDR", console.Listener.Addr().String())
	t.Chdir("../../../..")
	code, stdout, stderr := run(t, "doctor", "--cluster")
	if code != 1 || !strings.Contains(stdout, `"bool open = 1" was "int64 cents = 1" before`) ||
		!strings.Contains(stdout, "probe.v1.Auction is new, so") || // a second template generates this kind
		!strings.Contains(stdout, "under the old number") || stderr != "cajun: problems found: 3\n" {
		t.Errorf("exit code %d, %q, %q", code, stdout, stderr)
	}
	var report struct {
		OK             bool
		Problems, Plan []struct{ Where string }
	}
	code, stdout, _ = run(t, "doctor", "--cluster", "-o", "json")
	if err := json.Unmarshal([]byte(stdout), &report); err != nil || code != 1 || report.OK || len(report.Problems) != 3 || len(report.Plan) < 2 {
		t.Errorf("with JSON: exit code %d, %q, %v", code, stdout, err)
	}
	if code, stdout, stderr := run(t, "doctor", "--cluster", "--addr", "127.0.0.1:1"); code != 1 || !strings.Contains(stderr, "nothing listens") {
		t.Errorf("without a cluster: exit code %d, %q, %q", code, stdout, stderr)
	}
	if code, stdout, stderr := run(t, "doctor", "--against", "HEAD"); code != 0 || !strings.Contains(stdout, "the program can read the stored state of all ") {
		t.Errorf("against the last commit: exit code %d, %q, %q", code, stdout, stderr)
	}
}

func TestDoctor(t *testing.T) {
	t.Chdir("../../../..")
	if code, stdout, stderr := run(t, "doctor"); code != 0 || !strings.HasPrefix(stdout, "no problems found") || stderr != "" {
		t.Errorf("in this repository: exit code %d, %q, %q", code, stdout, stderr)
	}
	t.Chdir(t.TempDir())
	if code, stdout, stderr := run(t, "doctor"); code != 1 || stdout != "" || !strings.Contains(stderr, "there is no go.mod") {
		t.Errorf("in an empty folder: exit code %d, %q, %q", code, stdout, stderr)
	}
	if err := os.WriteFile("go.mod", []byte("module example.com/m\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	code, stdout, stderr := run(t, "doctor")
	if code != 1 || stderr != "cajun: problems found: 1\n" || !strings.HasPrefix(stdout, "buf.gen.yaml: does not exist, so no code can be generated\n  run cajun init") {
		t.Errorf("with nothing but a go.mod: exit code %d, %q, %q", code, stdout, stderr)
	}
}

// TestDoctorInFolder checks a project in another folder. The paths in the output begin in this one.
func TestDoctorInFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir("shop", 0o755); err != nil {
		t.Fatal(err)
	}
	if code, _, stderr := run(t, "doctor", "./shop"); code != 1 || !strings.Contains(stderr, "there is no go.mod in ./shop: run cajun doctor in the root") {
		t.Errorf("without a go.mod: exit code %d, %q", code, stderr)
	}
	for name, content := range map[string]string{"go.mod": "module example.com/m\n", "main.go": "package main\n"} {
		if err := os.WriteFile("shop/"+name, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if code, stdout, _ := run(t, "doctor", "./shop"); code != 1 || !strings.HasPrefix(stdout, "shop/buf.gen.yaml: does not exist") {
		t.Errorf("exit code %d, %q", code, stdout)
	}
	if code, _, stderr := run(t, "doctor", "shop/main.go"); code != 1 || !strings.Contains(stderr, "there is no go.mod in shop/main.go") {
		t.Errorf("with a file: exit code %d, %q", code, stderr)
	}
}
