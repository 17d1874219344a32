//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// TestLargeHomeExport exports actors that span several pages, while their nodes fail, and begins again after interruptions.
func TestLargeHomeExport(t *testing.T) {
	const lines, dead = 1200, 300
	harness.FakeTime(t, func(t *testing.T) {
		w := startHomes(t, 3)
		w.run("acme/a", func(_ context.Context, i *homeadmin.Invoice) error {
			i.State.Scan = strings.Repeat("\x01", 750_000) // its line is larger than a frame
			return nil
		})
		for range lines / 100 {
			w.run("acme/b", func(ctx context.Context, i *homeadmin.Invoice) (err error) {
				for range 100 {
					err = errors.Join(err, i.Lines.Append(ctx, &tenantsv1.Line{Text: strings.Repeat("x", 900)}))
				}
				return err
			})
		}
		failing := w.Request(homeadmin.Fail)
		failing.Text = strings.Repeat("y", 4000)
		for range dead {
			if err := w.invoice("acme/c").Tell(neutral.Context(t), failing); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(time.Minute)
		whole := w.exportHome("acme")
		if strings.Count(whole, `"type":"row"`) != lines || strings.Count(whole, `"type":"dead_letter"`) != dead || len(outline(t, whole)) != 3 ||
			w.homeTotals("acme").GetDeadLetters() != dead {
			t.Fatalf("the export has %d lines, and the home has %v", strings.Count(whole, "\n"), w.homeTotals("acme"))
		}

		name := filepath.Join(t.TempDir(), "acme.jsonl")
		pages := 0
		ctx, cancel := context.WithCancel(neutral.Context(t))
		defer cancel()
		err := w.home("acme").WithProgress(func(cajun.HomeProgress) {
			pages++
			switch pages {
			case 1:
				w.Pause(w.Owner(w.invoice("acme")))
			case 2:
				w.Kill(w.Owner(w.invoice("acme")))
			case 3:
				cancel()
			}
		}).ExportFile(ctx, name)
		if _, missing := os.Stat(name); err == nil || pages != 3 || missing == nil {
			t.Fatalf("the export has ended after %d pages with the error %v", pages, err)
		}
		finish := func(what string) {
			defer os.Remove(name)
			var last cajun.HomeProgress
			err := w.home("acme").WithProgress(func(p cajun.HomeProgress) { last = p }).ExportFile(neutral.Context(t), name)
			if text, _ := os.ReadFile(name); err != nil || string(text) != whole || last != (cajun.HomeProgress{Actors: 3, Bytes: int64(len(whole))}) {
				t.Errorf("%s, the file has %d of %d bytes, progress %v, error %v", what, len(text), len(whole), last, err)
			}
		}
		finish("after the cancellation")
		for _, size := range []int{10, strings.Index(whole, "\n") + 1, len(whole) - 10} {
			if err := os.WriteFile(name+".part", []byte(whole[:size]), 0o600); err != nil {
				t.Fatal(err)
			}
			finish(fmt.Sprint("after ", size, " bytes"))
		}
	})
}

// TestHomeExportKeepsOtherFiles checks that a part of another home is not replaced, and that a failed export leaves nothing.
func TestHomeExportKeepsOtherFiles(t *testing.T) {
	w := startHomes(t, 1)
	name := filepath.Join(t.TempDir(), "export")
	if err := w.Client().Home("team", "acme").ExportFile(neutral.Context(t), name); err == nil {
		t.Error("a home without kinds was exported")
	}
	if files, _ := os.ReadDir(filepath.Dir(name)); len(files) > 0 {
		t.Errorf("the failed export has left %v", files)
	}
	w.run("acme-2/1", homeadmin.Add(1))
	other := w.exportHome("acme-2")
	if err := os.WriteFile(name+".part", []byte(other), 0o600); err != nil {
		t.Fatal(err)
	}
	err := w.home("acme").ExportFile(neutral.Context(t), name)
	if text, _ := os.ReadFile(name + ".part"); err == nil || string(text) != other {
		t.Errorf("the part of another home is now %q, error %v", text, err)
	}
}

// TestHomeExportReplacesNothing exports to a file that is complete, and to one that another export writes.
func TestHomeExportReplacesNothing(t *testing.T) {
	w := startHomes(t, 1)
	name := filepath.Join(t.TempDir(), "export")
	w.run("acme/1", homeadmin.Add(1))
	whole := w.exportHome("acme")
	err := w.home("acme").WithProgress(func(cajun.HomeProgress) {
		if err := w.home("acme").ExportFile(neutral.Context(t), name); runtime.GOOS != "windows" && !strings.Contains(fmt.Sprint(err), "another export") {
			t.Errorf("a second export at the same time has the error %v", err)
		}
	}).ExportFile(neutral.Context(t), name)
	if err := errors.Join(err, w.home("acme").Delete(neutral.Context(t))); err != nil {
		t.Fatal(err)
	}
	err = w.home("acme").ExportFile(neutral.Context(t), name)
	if text, _ := os.ReadFile(name); !errors.Is(err, fs.ErrExist) || string(text) != whole {
		t.Errorf("the file has %q, error %v", text, err)
	}
}

// TestExportOfChangedHome checks that no line of an interrupted export stays if its home has changed meanwhile.
func TestExportOfChangedHome(t *testing.T) {
	remove := func(ctx context.Context, i *homeadmin.Invoice) error { return i.Self.Delete(ctx) }
	for _, deleted := range [][]string{{"acme/1"}, {"acme/2"}, {"acme/3"}, {"acme/1", "acme/2", "acme/3"}} {
		w := startHomes(t, 1)
		name := filepath.Join(t.TempDir(), "export")
		for _, key := range []string{"acme/1", "acme/2", "acme/3"} {
			w.run(key, func(_ context.Context, i *homeadmin.Invoice) error {
				i.State.Scan = strings.Repeat("x", 600_000) // each has a page of its own
				return nil
			})
		}
		if err := os.WriteFile(name+".part", []byte(w.exportHome("acme")), 0o600); err != nil {
			t.Fatal(err)
		}
		for _, key := range deleted {
			w.run(key, remove)
		}
		w.run("acme/20", homeadmin.Add(1))
		err := w.home("acme").ExportFile(neutral.Context(t), name)
		if text, _ := os.ReadFile(name); err != nil || !slices.Equal(outline(t, string(text)), outline(t, w.exportHome("acme"))) {
			t.Errorf("without %v, the file has %v, error %v", deleted, outline(t, string(text)), err)
		}
	}
}

// TestExportOfDeletedHome checks that the incomplete export of a home stays when a job runs again after the deletion.
func TestExportOfDeletedHome(t *testing.T) {
	w := startHomes(t, 1)
	name := filepath.Join(t.TempDir(), "export")
	w.run("acme/1", homeadmin.Add(1))
	lines := w.exportHome("acme")
	if err := errors.Join(os.WriteFile(name+".part", []byte(lines), 0o600), w.home("acme").Delete(neutral.Context(t))); err != nil {
		t.Fatal(err)
	}
	err := w.home("acme").ExportFile(neutral.Context(t), name)
	if text, _ := os.ReadFile(name + ".part"); err == nil || string(text) != lines {
		t.Errorf("the part has %q, error %v", text, err)
	}
}
