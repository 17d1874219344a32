//go:build slow

package storecopytest

import (
	"log/slog"
	"os"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunlocal"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
)

// fails checks that a command fails with a text.
func fails(t *testing.T, want string, args ...string) {
	t.Helper()
	var out strings.Builder
	if code := command.Run(t.Context(), args, &out, &out); code == 0 || !strings.Contains(out.String(), want) {
		t.Errorf("%q: exit code %d, want %q in\n%s", args, code, want, &out)
	}
}

// TestFolder moves a cluster from a folder to PostgreSQL, as the program of cajun init does, and from there to a new folder.
func TestFolder(t *testing.T) {
	postgres, _ := databases(t)
	t.Chdir(t.TempDir())
	c := newCounters(t, "")
	succeeds := func(args ...string) {
		t.Helper()
		var out strings.Builder
		if code := command.Run(t.Context(), args, &out, &out); code != 0 {
			t.Fatalf("%q: exit code %d\n%s", args, code, &out)
		}
		if !strings.Contains(out.String(), "Your actors with a state: 50.") {
			t.Errorf("%q does not tell the 50 counters from Cajun's own records:\n%s", args, &out)
		}
	}
	refused := func(store cajun.Option, want string) {
		t.Helper()
		node, err := cajun.Start(t.Context(), store, cajun.WithLogger(slog.New(slog.DiscardHandler)))
		if err == nil {
			node.Close()
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Fatalf("the error of the start is %v, want %q", err, want)
		}
	}
	folder := cajunlocal.With("data")
	database := cajun.Options(cajunlocal.RequireCopied("data"), cajunpg.With(postgres))
	toDatabase := []string{"state", "copy", "--yes", "--from", "data", "--to", postgres}

	stop := c.start(folder, 1)
	fails(t, "another program uses the folder data", toDatabase...)
	stop()
	succeeds("state", "check", "data")
	refused(database, "cajun state copy --from data")
	succeeds(toDatabase...)
	refused(folder, "was copied to another store")
	c.run(database, 2)

	succeeds("state", "copy", "--yes", "--from", postgres, "--to", "./back")
	c.run(cajunlocal.With("back"), 3)
	fails(t, "not empty", "state", "copy", "--yes", "--from", "back", "--to", "data")
	c.run(cajunlocal.With("back"), 4) // a copy that has failed does not mark its source

	if err := os.Remove("data/copied"); err != nil {
		t.Fatal(err)
	}
	c.run(folder, 2)
}

// TestMistakeMakesNoFolder checks addresses that are neither a URL nor a folder with data.
func TestMistakeMakesNoFolder(t *testing.T) {
	source := t.TempDir()
	newCounters(t, "").run(cajunlocal.With(source), 1)
	t.Chdir(t.TempDir())
	fails(t, "the data directory of an embedded store", "state", "check", "./dta")
	fails(t, "the data directory of an embedded store", "state", "check", ".")
	fails(t, "environment variable", "state", "copy", "--yes", "--from", source, "--to", "")
	fails(t, "./ for a new data directory", "state", "copy", "--yes", "--from", source, "--to", "postgres:/app:secret@db")
	if entries, err := os.ReadDir("."); err != nil || len(entries) > 0 {
		t.Errorf("the commands have left %v, %v", entries, err)
	}
}
