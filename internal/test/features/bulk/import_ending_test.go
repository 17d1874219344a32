//go:build slow

package bulk_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// This file checks what an import says at its end.

// The third command finds the keys of the second one, but the plan is still that of the copy.
func TestPlanOfACopyIsNoticedAfterASecondKill(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,cents\nacme/1,1\nacme/2,2\n"
		o := bulk.Options{Kind: invoiceKind}
		killed := w.TempDir()
		w.run("acme/1", homeadmin.Add(1))
		w.killAt(file, o, "writing")
		w.useCopy()
		second := o
		second.Progress = func(p bulk.Progress) {
			if p.Phase == "writing" && os.CopyFS(killed, os.DirFS(w.folder)) != nil {
				w.Error("the folder cannot be copied")
			}
		}
		w.fails(file, second)
		w.folder = killed
		w.fails(file, o, "left out 1 lines", "once more")
	})
}

// The second command is killed before it can note the answer to its write, so the log of the third one looks like that of the second.
func TestPlanOfACopyIsNoticedAfterAnUnansweredWrite(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,cents\nacme/1,1\nacme/2,2\n"
		o := bulk.Options{Kind: invoiceKind}
		w.run("acme/1", homeadmin.Add(1))
		w.killAt(file, o, "writing")
		w.useCopy()
		killed := w.TempDir()
		second := o
		second.Progress = func(p bulk.Progress) {
			if p.Phase == "writing" && os.CopyFS(killed, os.DirFS(w.folder)) != nil {
				w.Error("the folder cannot be copied")
			}
		}
		w.fails(file, second)
		w.folder = killed
		w.cutLog()
		w.fails(file, o, "left out 1 lines", "once more")
	})
}

// cutLog removes the last entry from the log of the only import.
func (w *invoices) cutLog() {
	w.Helper()
	logs, _ := filepath.Glob(filepath.Join(w.folder, "*", "log*"))
	if len(logs) != 1 {
		w.Fatalf("the logs are %q", logs)
	}
	text, err := os.ReadFile(logs[0])
	if err != nil || os.WriteFile(logs[0], text[:len(text)-1], 0o600) != nil {
		w.Fatal("the log cannot be cut")
	}
}

// A call gives the actor the value of the file between the preview and the write, and another value before the repeat.
func TestRepeatOfAnUnchangedStepKeepsLaterChanges(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,cents\nacme/1,5\n"
		killed := w.TempDir()
		w.run("acme/1", homeadmin.Add(1))
		m := w.check(file, bulk.Options{Kind: invoiceKind, Replace: true, Progress: func(p bulk.Progress) {
			if p.Phase == "writing" && os.CopyFS(killed, os.DirFS(w.folder)) != nil {
				w.Error("the folder cannot be copied")
			}
		}})
		w.run("acme/1", homeadmin.Add(4))
		if r, err := m.Apply(w.Context()); err != nil || r.Unchanged != 1 || m.Close() != nil {
			w.Fatalf("the import gives %+v and %v", r, err)
		}
		w.folder = killed
		w.run("acme/1", homeadmin.Add(10))
		w.apply(file, bulk.Options{Kind: invoiceKind, Replace: true})
		w.wantCents("acme/1", 15)
	})
}

func TestTwoKillsInOneDatabaseAreNoFailure(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,cents\nacme/1,1\nacme/2,2\n"
		o := bulk.Options{Kind: invoiceKind}
		w.run("acme/1", homeadmin.Add(1))
		w.killAt(file, o, "writing")
		w.killAt(file, o, "writing")
		w.apply(file, o)
	})
}

// A second run of the file would get a new preview, and overwrite the change.
func TestOutdatedRepairIsNeverRecommended(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.apply("key,cents\nacme/1,1\nacme/2,1\n", bulk.Options{Kind: invoiceKind})
		file := "key,cents\nacme/1,1\nacme/2,2\n"
		o := bulk.Options{Kind: invoiceKind, Update: true}
		w.beginOnly(file, o)
		w.run("acme/2", homeadmin.Add(10))
		if _, text := w.fails(file, o, "Make a new file"); strings.Contains(text, "once more") {
			w.Errorf("the error is %s", text)
		}
	})
}

func TestFailedRestoreOfAnActorNamesItsHold(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		fill := bulk.Options{Kind: invoiceKind, Replace: true}
		file := new(strings.Builder)
		w.apply("key,cents,number\nacme/1,100,A\n", fill)
		w.Must(bulk.Export(w.Context(), w.node, bulk.Actor(invoiceKind, "acme/1"), file, bulk.ExportOptions{Hidden: true}))
		w.apply("key,number\nacme/1,B\n", fill)
		m := w.check(file.String(), restoring())
		w.apply("key,number\nbeta/1,A\n", fill)
		if _, err := m.Apply(w.Context()); err == nil || !strings.Contains(err.Error(), "1 actors hold their work: cajun release") {
			w.Errorf("the restore ends with %v", err)
		}
	})
}
