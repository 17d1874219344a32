//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

func TestLoadAndRepair(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := "key,cents,number\nacme/1,10,A\nacme/2,20,B\n"
		o := bulk.Options{Kind: invoiceKind}
		w.refused(file+"acme/1,5,C\nacme/3,5,B\n", o, "line 4", "line 2 has the same key", "same value of number")
		w.refused("key,iban\nacme/1,x\n", o, "--hidden")
		w.apply(file, o)
		if p := w.check(file, o).Preview(); p.Unchanged != 2 {
			w.Errorf("the same file gives %+v", p)
		}
		fixes := "key,cents\nacme/1,11\nacme/2,21\n"
		w.refused(fixes, o, "exists with other values")
		w.refused("key,number\nacme/1,B\nacme/2,A\n", bulk.Options{Kind: invoiceKind, Update: true}, "exchanges a unique value")
		m := w.check(fixes, bulk.Options{Kind: invoiceKind, Update: true})
		if got := fmt.Sprint(m.Preview().Examples[0].Fields); got != `[{cents "10" "11"}]` {
			w.Errorf("the example is %s", got)
		}
		w.run("acme/2", homeadmin.Add(5))
		if r, err := m.Apply(w.Context()); !errors.Is(err, bulk.ErrIncomplete) || r.Written != 1 || r.Problems[0].Line != 3 {
			w.Errorf("the repair gives %+v and %v", r, err)
		}
		w.wantCents("acme/1", 11)
		w.wantCents("acme/2", 25)
		w.apply("key,number\nacme/1,B\nacme/2,C\n", bulk.Options{Kind: invoiceKind, Update: true})
	})
}

func TestImportOfALargeActor(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.apply(manyLines("key,number,text", "acme/1,%d,old", 6000), bulk.Options{Kind: invoiceKind, Rows: "lines"})
		file := w.export(true)
		w.apply(manyLines("key,number,text", "acme/1,%d,new", 6001), bulk.Options{Kind: invoiceKind, Rows: "lines", Replace: true})
		if got := strings.Count(w.export(true), `"text":"new"`); got < 6001 {
			w.Errorf("%d rows are new", got)
		}
		w.apply(file, bulk.Options{Replace: true, Hidden: true})
		if got := w.export(true); strings.Contains(got, `"text":"new"`) || strings.Count(got, `"text":"old"`) < 6000 {
			w.Error("the rows are not restored")
		}
		if left, _ := os.ReadDir(w.folder); len(left) > 0 {
			w.Errorf("%v is left", left)
		}
	})
}

func TestRestoreHoldsWork(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.Fill(w.TB, w.invoice("acme/1"))
		w.run("acme/2", homeadmin.Add(7))
		time.Sleep(time.Minute)
		file := w.export(true)
		partial := w.export(false)
		w.run("acme/1", homeadmin.Add(50))
		w.run("acme/3", homeadmin.Add(3))
		o := bulk.Options{Replace: true, Hidden: true}
		w.refused(file, bulk.Options{Hidden: true}, "add --replace")
		w.refused(file, bulk.Options{Replace: true}, "add --hidden")
		w.refused(partial, o, "export with --hidden")
		w.refused(file[:strings.LastIndex(file[:len(file)-1], "\n")+1], o, "cut")
		m := w.check(file, o)
		w.run("acme/4", homeadmin.Add(4))
		if r, err := m.Apply(w.Context()); err != nil || r.Written != 2 || r.Deleted != 2 || r.Held != 1 {
			w.Fatalf("the restore gives %+v and %v", r, err)
		}
		time.Sleep(2 * time.Hour)
		w.wantCents("acme/1", 100)
		w.wantCents("acme/4", 0)
		if n, err := bulk.Release(w.Context(), w.node, bulk.Home("tenant", "acme")); n != 1 || err != nil {
			w.Errorf("%d are released: %v", n, err)
		}
		time.Sleep(time.Minute)
		w.wantCents("acme/1", 101)
		w.refused(file, bulk.Options{Hidden: true, As: bulk.Home("tenant", "copy")}, "unique")
	})
}

func TestCancelledRestoreReleases(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.Fill(w.TB, w.invoice("acme/1"))
		w.run("acme/2", homeadmin.Add(7))
		w.interrupt(w.export(true), bulk.Options{Replace: true, Hidden: true}, "closing")
		time.Sleep(2 * time.Hour)
		w.wantCents("acme/1", 101)
	})
}

func TestCallsOnceAfterInterruption(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		const actors = 2400 // more than are in flight
		file := manyLines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(homeadmin.Add(1)).GetFunction()), actors)
		o := bulk.Options{Kind: invoiceKind, Call: "Run"}
		w.interrupt(file, o, "writing")
		m := w.check(file, o)
		w.Kill(1)
		if r, err := m.Apply(w.Context()); err != nil || r.Calls != actors || !m.Preview().Continues || m.Close() != nil {
			w.Fatalf("the rest gives %+v and %v", r, err)
		}
		for i := 1; i <= actors; i += 20 {
			w.wantCents(fmt.Sprint("acme/", i), 1)
		}
		w.fails(file, o, "nothing was called", "--again")
		w.wantCents("acme/1", 1)
	})
}

func TestOldProgressIsRefused(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		file := manyLines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(nil).GetFunction()), 2400)
		o := bulk.Options{Kind: invoiceKind, Call: "Run"}
		w.interrupt(file, o, "writing")
		for i := range 3 {
			w.Kill(i)
		}
		time.Sleep(21 * time.Hour)
		w.Restart(0)
		w.node = w.Node(0)
		w.refused(file, o, "cannot go on")
	})
}

func TestRestoreUnderLoadKeepsTheSum(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		const actors = 300 // two batches
		w.apply(manyLines("key,cents", "acme/%d,100", actors), bulk.Options{Kind: invoiceKind})
		file := w.export(true)
		load, stop := context.WithCancel(w.Context())
		var running sync.WaitGroup
		for client := range 8 {
			running.Go(func() {
				for i := client; load.Err() == nil; i += 8 {
					from := w.invoice(fmt.Sprint("acme/", 1+i%20))
					to := fmt.Sprint("acme/", actors-i%20)
					_, _ = from.Run(w.Context(), w.Request(func(ctx context.Context, a *homeadmin.Invoice) error {
						a.State.Cents--
						return tenantsv1cajun.NewInvoicePid(a.Self, to).Tell(ctx, w.Request(homeadmin.Add(1)))
					}))
					time.Sleep(20 * time.Millisecond)
				}
			})
		}
		time.Sleep(200 * time.Millisecond)
		w.apply(file, bulk.Options{Replace: true, Hidden: true, Progress: func(p bulk.Progress) {
			if p.Phase == "closing" && p.Done == actors {
				w.Kill(2)
			}
		}})
		stop()
		running.Wait()
		time.Sleep(2 * time.Minute)
		var sum int64
		for i := 1; i <= actors; i++ {
			sum += w.run(fmt.Sprint("acme/", i), nil).GetCents()
		}
		if sum != 100*actors {
			w.Errorf("the sum is %d", sum)
		}
	})
}

func TestMistakesInFilesAreNamed(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", func(_ context.Context, i *homeadmin.Invoice) error { i.State.Number = "A"; return nil })
		w.refused("key,cents\n/4,1\n", bulk.Options{Kind: invoiceKind}, "line 2", "slash")
		w.refused("key,number\nacme/2,A\n", bulk.Options{Kind: invoiceKind}, `"acme/1"`)
		w.refused("number,scan\n,\n", bulk.Options{Kind: invoiceKind, Actor: "acme/1", Update: true}, "add a column with the key")
		notes := fmt.Sprint(w.check("key,number,text\nacme/1,1,tea\nacme/typo,1,tea\n", bulk.Options{Kind: invoiceKind, Rows: "lines"}).Preview().Notes)
		if !strings.Contains(notes, "do not exist yet, and are created with only these rows: 1, such as "+invoiceKind+"/acme/typo in line 3") {
			w.Errorf("the notes are %s", notes)
		}
	})
}

// An operator releases an actor while the restore runs. The import must not report a restore of one moment then.
func TestReleaseDuringARestoreIsNoticed(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.run("acme/1", homeadmin.Add(1))
		w.run("acme/2", homeadmin.Add(2))
		var once sync.Once
		m := w.check(w.export(true), bulk.Options{Replace: true, Hidden: true, Progress: func(p bulk.Progress) {
			if p.Phase == "closing" {
				once.Do(func() {
					if _, err := bulk.Release(w.Context(), w.node, bulk.Actor(invoiceKind, "acme/2")); err != nil {
						w.Error(err)
					}
				})
			}
		}})
		if r, err := m.Apply(w.Context()); !errors.Is(err, bulk.ErrIncomplete) || !strings.Contains(fmt.Sprint(r.Problems), "--again") {
			w.Errorf("the restore gives %+v and %v", r, err)
		}
	})
}

func TestFilesOfHomeExport(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.Fill(w.TB, w.invoice("acme/1"))
		var file strings.Builder
		w.Must(w.node.Home("tenant", "acme").Export(w.Context(), &file))
		w.refused(file.String(), bulk.Options{Replace: true}, "cajun home export is not whole")
		w.Must(w.node.Home("tenant", "acme").Delete(w.Context()))
		w.apply(file.String(), bulk.Options{})
		var rows int
		got := w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) (err error) {
			rows, err = i.Lines.Count(ctx)
			return err
		})
		if got.GetCents() != 100 || rows != 2 {
			w.Errorf("the actor has %v and %d lines", got, rows)
		}
		if n, err := bulk.EraseHistory(w.Context(), w.node, invoiceKind, "acme/1", "number"); n != 1 || err != nil || !strings.Contains(w.export(true), "(erased") {
			w.Errorf("the erasure from the imported history gives %d and %v", n, err)
		}
	})
}
