package usermodule

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// NewWithRepository returns an empty folder like New. Its go command finds the framework in a git repository instead of a
// published version, as if it were private. Branch main of the repository is this checkout with all its changes, and has a tag.
func NewWithRepository(t testing.TB) *Folder {
	t.Helper()
	f := New(t)
	home := t.TempDir()
	repository := filepath.Join(home, "cajun.git")
	commit(t, repository)
	config := "[url \"file://" + repository + "\"]\n\tinsteadOf = https://github.com/cajun-go/cajun\n"
	if err := os.WriteFile(filepath.Join(home, "gitconfig"), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	f.Set("GIT_CONFIG_GLOBAL", filepath.Join(home, "gitconfig"))

	// The user's settings and module cache stay as they are. The cache is the first proxy, so that only modules that it
	// lacks are downloaded.
	settings := strings.Split(goCommand(t, "env", "GOMODCACHE", "GOPROXY", "GOENV"), "\n")
	own, err := os.ReadFile(settings[2])
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(home, "goenv"), own, 0o600); err != nil {
		t.Fatal(err)
	}
	f.Set("GOENV", filepath.Join(home, "goenv"))
	f.Set("GOPROXY", "file://"+settings[0]+"/cache/download,"+settings[1])
	f.Set("GOPRIVATE", "") // the script sets it
	f.Set("GOMODCACHE", filepath.Join(home, "mod"))
	f.SetFlags("-trimpath", "-modcacherw") // without -trimpath, each new module cache would be compiled anew
	f.Set("GOBIN", filepath.Join(home, "bin"))
	f.WithPath(filepath.Join(home, "bin"))
	return f
}

// commit creates a bare repository with the history of this checkout. Its branch main also has the changes that are not
// committed yet.
func commit(t testing.TB, repository string) {
	t.Helper()
	checkout := Checkout(t)
	git := func(env []string, args ...string) string {
		t.Helper()
		cmd := exec.Command("git", args...)
		cmd.Dir, cmd.Env = checkout, append(os.Environ(), env...)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("git %s: %v\n%s", strings.Join(args, " "), err, out)
		}
		return strings.TrimSpace(string(out))
	}
	git(nil, "init", "--quiet", "--bare", "--initial-branch=main", repository)
	git(nil, "push", "--quiet", repository, "HEAD:refs/heads/main")
	in := []string{"GIT_DIR=" + repository, "GIT_WORK_TREE=" + checkout}
	git(in, "read-tree", "main")
	git(in, "add", "--all")
	if git(in, "status", "--porcelain") != "" {
		git(in, "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--quiet", "--no-verify", "--message=changes")
	}
	git(in, "tag", version, "main")
}

func goCommand(t testing.TB, args ...string) string {
	t.Helper()
	out, err := exec.Command("go", args...).Output()
	if err != nil {
		t.Fatalf("go %s: %v", strings.Join(args, " "), err)
	}
	return strings.TrimSpace(string(out))
}
