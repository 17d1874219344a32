//go:build slow && unix

package update

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

const (
	// present takes the place of a version for the code of this checkout.
	present = "present"
	// program, starter, renamer, alone, notes, courier, throttle and mailer are the main packages of this folder.
	program, starter = "internal/test/released/update/program", "internal/test/released/update/starter"
	renamer          = "internal/test/released/update/renamer"
	alone            = "internal/test/released/update/alone"
	notes            = "internal/test/released/update/notes"
	courier          = "internal/test/released/update/courier"
	throttle         = "internal/test/released/update/throttle"
	mailer           = "internal/test/released/update/mailer"
)

// sources are the folders that a release gets from this checkout. It keeps its own folders testdata, because generated code compiles
// only with the Cajun of its generator.
var sources = []string{program, starter, renamer, alone, notes, courier, throttle, mailer, "internal/test/released/forum"}

// builds has the binaries of one test run.
var builds struct {
	folder string
	// once has a func() error for the path of each binary.
	once sync.Map
}

func TestMain(m *testing.M) {
	var err error
	if builds.folder, err = os.MkdirTemp("", "cajun-update"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	code := m.Run()
	os.RemoveAll(builds.folder)
	os.Exit(code)
}

// beside runs a parallel subtest that has the name of a release.
func beside(t *testing.T, version string, test func(*testing.T)) {
	t.Parallel()
	t.Run(version, func(t *testing.T) {
		thorough.Only(t, "it compiles an earlier release")
		test(t)
	})
}

// besideNewest is beside for the newest release. The test gets the program, compiled with that release.
func besideNewest(t *testing.T, test func(t *testing.T, old string)) {
	version := released.Newest(t).Version
	beside(t, version, func(t *testing.T) { test(t, compile(t, version, program)) })
}

// compile returns the binary of a main package, with the Cajun of a version. It builds each one once.
func compile(t *testing.T, version, pkg string) (binary string) {
	t.Helper()
	binary = filepath.Join(builds.folder, filepath.Base(pkg)+"-"+version)
	checkout := usermodule.Checkout(t)
	source := checkout
	if version != present {
		source = released.Find(t, version).Checkout(t)
	}
	once, _ := builds.once.LoadOrStore(binary, sync.OnceValue(func() error { return build(checkout, source, pkg, binary) }))
	if err := once.(func() error)(); err != nil {
		t.Fatal(err)
	}
	return binary
}

// build compiles a package in the folder source. An overlay adds the sources of the checkout, so the folder stays as it is.
func build(checkout, source, pkg, binary string) error {
	files := make(map[string]string)
	for _, folder := range sources {
		stale, _ := filepath.Glob(filepath.Join(source, folder, "*.go")) // the pattern is valid
		for _, path := range stale {
			files[path] = ""
		}
		if err := filepath.WalkDir(filepath.Join(checkout, folder), func(path string, _ fs.DirEntry, err error) error {
			if filepath.Base(path) == "testdata" {
				return filepath.SkipDir
			}
			if strings.HasSuffix(path, ".go") {
				files[source+strings.TrimPrefix(path, checkout)] = path
			}
			return err
		}); err != nil {
			return err
		}
	}
	overlay, err := json.Marshal(map[string]any{"Replace": files})
	if err != nil {
		return err
	}
	if err := os.WriteFile(binary+".json", overlay, 0o600); err != nil {
		return err
	}
	// Without symbols for debuggers, the link takes less time.
	cmd := exec.Command("go", "build", "-overlay", binary+".json", "-ldflags=-s -w", "-o", binary, "./"+pkg)
	cmd.Dir, cmd.Env = source, append(os.Environ(), usermodule.Flags("-buildvcs=false"), "GOWORK=off")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s does not compile in %s: %w\n%s", pkg, source, err, out)
	}
	return nil
}
