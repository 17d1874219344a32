//go:build slow

package bulk_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state/memstate"
)

// This file continues imports in clusters that are not as the interrupted command has left them.

// useCopy goes on with a cluster that has the same ID and no actors, like a backup from before the test.
func (w *invoices) useCopy() {
	w.Helper()
	store := memstate.New()
	id, err := engine.InspectorOf(extend.Engine(w.node)).State.Cluster(w.Context())
	w.Must(errors.Join(err, store.Bind(w.Context(), id)))
	w.start(1, w.Host(), cajun.WithState(store), cajun.WithRecovery(id))
}

// killAt makes an import, and leaves its folder as a kill at the last report of a phase would.
func (w *invoices) killAt(file string, o bulk.Options, phase string) {
	w.Helper()
	var killed string
	o.Progress = func(p bulk.Progress) {
		if p.Phase == phase {
			if killed = w.TempDir(); os.CopyFS(killed, os.DirFS(w.folder)) != nil {
				w.Error("the folder cannot be copied")
			}
		}
	}
	w.apply(file, o)
	w.folder = killed
}

// ageLog lets the import in the folder have begun a day earlier. Fake time begins with the year 2000.
func (w *invoices) ageLog() {
	w.Helper()
	logs, _ := filepath.Glob(filepath.Join(w.folder, "*", "log"))
	text, err := os.ReadFile(logs[0])
	w.Must(errors.Join(err, os.WriteFile(logs[0], bytes.ReplaceAll(text, []byte("2000-01-01T"), []byte("1999-12-31T")), 0o600)))
}

func TestRehearsalOnACopySkipsNothing(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		calls := fmt.Sprintf("key,function\nacme/1,%d\n", w.Request(homeadmin.Add(1)).GetFunction())
		states := "key,cents\nacme/2,2\n"
		call := bulk.Options{Kind: invoiceKind, Call: "Run"}
		fill := bulk.Options{Kind: invoiceKind}
		w.killAt(calls, call, "writing")
		w.killAt(states, fill, "writing")
		w.useCopy()
		if called, filled := w.apply(calls, call), w.apply(states, fill); called.Calls != 1 || filled.Written != 1 || called.Earlier+filled.Earlier > 0 {
			w.Errorf("the imports give %+v and %+v", called, filled)
		}
		w.wantCents("acme/1", 1)
		w.wantCents("acme/2", 2)
		w.fails(calls, call, "nothing was called")
		w.wantCents("acme/1", 1)
	})
}

// Production has got a part of the file. The rest is tried on a copy first, which ends the import for this machine.
func TestImportThatHasEndedOnACopyGoesOn(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		const actors = 2400 // more than are in flight
		file := manyLines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(homeadmin.Add(1)).GetFunction()), actors)
		o := bulk.Options{Kind: invoiceKind, Call: "Run"}
		w.interrupt(file, o, "writing")
		production := w.node
		w.useCopy()
		w.apply(file, o)
		w.node = production
		if r := w.apply(file, o); r.Calls != actors || r.Earlier == 0 || r.Earlier == actors {
			w.Errorf("the rest gives %+v", r)
		}
		for i := 1; i <= actors; i += 20 {
			w.wantCents(fmt.Sprint("acme/", i), 1)
		}
	})
}

// The keys have the age of the first import, however often it is repeated.
func TestCompleteCallsAreNotRepeatedAfterADay(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file, o := w.interruptedCall()
		w.apply(file, o)
		for range 2 {
			w.fails(file, o, "nothing was called")
			for i := range 3 {
				w.Kill(i)
			}
			time.Sleep(11 * time.Hour)
			for i := range 3 {
				w.Restart(i)
			}
			w.node = w.Node(0)
		}
		w.refused(file, o, "already given", "at 2000-", "--again")
	})
}

func TestRepairThatHasEndedOnACopyIsNamed(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,cents\nacme/1,1\n"
		o := bulk.Options{Kind: invoiceKind, Replace: true}
		w.beginOnly(file, o)
		w.apply(file, o)
		w.wantTexts(fmt.Sprint(w.check(file, o).Preview().Notes), "has come to its end", "begins anew")
	})
}

func TestPlanOfACopyIsNoticed(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,cents\nacme/1,1\nacme/2,2\n"
		o := bulk.Options{Kind: invoiceKind}
		w.run("acme/1", homeadmin.Add(1))
		w.killAt(file, o, "writing")
		w.useCopy()
		w.fails(file, o, "left out 1 lines", "once more")
		w.apply(file, o)
		w.wantCents("acme/1", 1)
	})
}

func TestRestoreOfACopyDoesNotGoOn(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.apply(manyLines("key,cents", "acme/%d,1", 3), bulk.Options{Kind: invoiceKind})
		file := w.export(true)
		w.killAt(file, restoring(), "writing")
		w.useCopy()
		r, text := w.fails(file, restoring(), "3 actors", "another import", "database", "--again")
		if len(r.Problems) != 1 || r.Failed != 3 || strings.Contains(text, "refuse calls") || strings.Contains(text, "the same import") {
			w.Errorf("the restore gives %+v and %s", r, text)
		}
	})
}

func TestDeletionBeforeTheRestIsNoticed(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", homeadmin.Add(1))
		file := w.export(true)
		o := bulk.Options{Hidden: true, As: bulk.Home("tenant", "copy")}
		w.killAt(file, o, "writing")
		w.Must(w.node.Home("tenant", "copy").Delete(w.Context()))
		if r, _ := w.fails(file, o, "deleted after", "begins anew"); r.Written > 0 {
			w.Errorf("the rest gives %+v", r)
		}
		w.apply(file, o)
		w.wantCents("copy/1", 1)
	})
}

func TestRestOfAFinishedRestoreTellsTheTruth(t *testing.T) {
	for _, isReleased := range []bool{false, true} {
		t.Run(fmt.Sprint("isReleased=", isReleased), func(t *testing.T) {
			onInvoices(t, func(w *invoices) {
				w.Fill(w.TB, w.invoice("acme/1"))
				w.run("acme/2", homeadmin.Add(2))
				time.Sleep(time.Minute)
				file := w.export(true)
				o := restoring()
				w.run("acme/3", homeadmin.Add(3))
				w.killAt(file, o, "writing")
				w.run("acme/2", homeadmin.Add(5))
				if !isReleased {
					if r := w.apply(file, o); r.Written != 2 || r.Deleted != 1 || r.Earlier != 3 || r.Held != 1 {
						w.Errorf("the rest gives %+v", r)
					}
					w.wantCents("acme/2", 7)
					return
				}
				w.release(bulk.Home("tenant", "acme"))
				if r, _ := w.fails(file, o, "nothing was replaced", "--again"); r.Earlier != 3 || r.Held != 0 {
					w.Errorf("the rest gives %+v", r)
				}
				o.Again = true
				w.apply(file, o)
				w.wantCents("acme/2", 2)
			})
		})
	}
}

// The keys of the first calls end a day after these, however late the interruption was.
func TestLongImportRepeatsNoForgottenCall(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file, o := w.interruptedCall()
		w.ageLog()
		w.refused(file, o, "cannot go on")
	})
}

func TestStoppedImportNamesTheWayOn(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		ctx, cancel := context.WithCancel(w.Context())
		cancel()
		r, err := w.check("key,cents\nacme/1,1\n", bulk.Options{Kind: invoiceKind}).Apply(ctx)
		harness.WantError(w.TB, err, "more may be written", "same command", "Do not cut the file")
		if !r.IsPartial {
			w.Errorf("the result is %+v", r)
		}
	})
}

// The operator may have tried a failed line again from another file meanwhile.
func TestRestCallsNoFailedLineAgain(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		var runs atomic.Int32
		r := w.Request(func(ctx context.Context, i *homeadmin.Invoice) error { runs.Add(1); return homeadmin.Fail(ctx, i) })
		file := fmt.Sprintf("key,function\nacme/1,%d\n", r.GetFunction())
		o := bulk.Options{Kind: invoiceKind, Call: "Run"}
		killed := w.TempDir()
		o.Progress = func(p bulk.Progress) {
			if p.Phase == "writing" && os.CopyFS(killed, os.DirFS(w.folder)) != nil {
				w.Error("the folder cannot be copied")
			}
		}
		w.fails(file, o)
		w.folder = killed
		o.Progress = nil
		w.fails(file, o)
		if runs.Load() != 1 {
			w.Errorf("the handler has run %d times", runs.Load())
		}
	})
}
