package imports

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const kind = "tenants.v1.Invoice"

type world struct {
	*testing.T
	*homeadmin.Program
	cluster *cajuntest.Cluster
	node    *cajun.Node
	folder  string
}

func (w *world) Context() context.Context { return neutral.Context(w.T) }

func test(t *testing.T, f func(w *world)) {
	bubble.Test(t, func(t *testing.T) {
		w := &world{T: t, Program: new(homeadmin.Program), folder: t.TempDir()}
		w.cluster = neutral.Start(t, 3, w.Host())
		w.node = w.cluster.Node(0)
		f(w)
	})
}

func (w *world) pid(key string) homeadmin.Pid { return tenantsv1cajun.NewInvoicePid(w.node, key) }

func (w *world) do(key string, f homeadmin.Function) *tenantsv1.InvoiceState {
	return w.Program.Run(w.T, w.pid(key), f)
}

func (w *world) wantCents(key string, want int64) {
	w.Helper()
	if got := w.do(key, nil).GetCents(); got != want {
		w.Errorf("%s has %d cents, want %d", key, got, want)
	}
}

func (w *world) check(file string, o bulk.Options) *bulk.Import {
	w.Helper()
	o.Folder = w.folder
	m, err := bulk.Check(w.Context(), w.node, strings.NewReader(file), o)
	if err != nil {
		w.Fatal(err)
	}
	w.Cleanup(func() { _ = m.Close() })
	return m
}

func (w *world) apply(file string, o bulk.Options) bulk.Result {
	w.Helper()
	m := w.check(file, o)
	result, err := m.Apply(w.Context())
	if err := errors.Join(err, m.Close()); err != nil {
		w.Fatal(err)
	}
	return result
}

// refused wants an error or refusals with some texts.
func (w *world) refused(file string, o bulk.Options, texts ...string) {
	w.Helper()
	o.Folder = w.folder
	m, err := bulk.Check(w.Context(), w.node, strings.NewReader(file), o)
	got := fmt.Sprint(err)
	if err == nil {
		defer m.Close()
		if _, err := m.Apply(w.Context()); !errors.Is(err, bulk.ErrRefused) {
			w.Errorf("Apply returns %v", err)
		}
		got = fmt.Sprint(m.Preview().Refusals)
	}
	for _, text := range texts {
		if !strings.Contains(got, text) {
			w.Errorf("%q is not in %s", text, got)
		}
	}
}

func (w *world) export(isHidden bool) string {
	w.Helper()
	var file bytes.Buffer
	if err := bulk.Export(w.Context(), w.node, bulk.Home("tenant", "acme"), &file, bulk.ExportOptions{Hidden: isHidden}); err != nil {
		w.Fatal(err)
	}
	return file.String()
}

func lines(header, format string, count int) string {
	var file strings.Builder
	file.WriteString(header + "\n")
	for i := 1; i <= count; i++ {
		fmt.Fprintf(&file, format+"\n", i)
	}
	return file.String()
}

func TestLoadAndRepair(t *testing.T) {
	test(t, func(w *world) {
		file := "key,cents,number\nacme/1,10,A\nacme/2,20,B\n"
		o := bulk.Options{Kind: kind}
		w.refused(file+"acme/1,5,C\nacme/3,5,B\n", o, "line 4", "line 2 has the same key", "same value of number")
		w.refused("key,iban\nacme/1,x\n", o, "--hidden")
		w.apply(file, o)
		if p := w.check(file, o).Preview(); p.Unchanged != 2 {
			w.Errorf("the same file gives %+v", p)
		}
		fixes := "key,cents\nacme/1,11\nacme/2,21\n"
		w.refused(fixes, o, "exists with other values")
		w.refused("key,number\nacme/1,B\nacme/2,A\n", bulk.Options{Kind: kind, Update: true}, "exchanges a unique value")
		m := w.check(fixes, bulk.Options{Kind: kind, Update: true})
		if got := fmt.Sprint(m.Preview().Examples[0].Fields); got != `[{cents "10" "11"}]` {
			w.Errorf("the example is %s", got)
		}
		w.do("acme/2", homeadmin.Add(5))
		if r, err := m.Apply(w.Context()); !errors.Is(err, bulk.ErrIncomplete) || r.Written != 1 || r.Problems[0].Line != 3 {
			w.Errorf("the repair gives %+v and %v", r, err)
		}
		w.wantCents("acme/1", 11)
		w.wantCents("acme/2", 25)
		w.apply("key,number\nacme/1,B\nacme/2,C\n", bulk.Options{Kind: kind, Update: true})
	})
}

func TestLargeActor(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	test(t, func(w *world) {
		w.apply(lines("key,number,text", "acme/1,%d,old", 6000), bulk.Options{Kind: kind, Rows: "lines"})
		file := w.export(true)
		w.apply(lines("key,number,text", "acme/1,%d,new", 6001), bulk.Options{Kind: kind, Rows: "lines", Replace: true})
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
	test(t, func(w *world) {
		w.Fill(w.T, w.pid("acme/1"))
		w.do("acme/2", homeadmin.Add(7))
		time.Sleep(time.Minute)
		file := w.export(true)
		partial := w.export(false)
		w.do("acme/1", homeadmin.Add(50))
		w.do("acme/3", homeadmin.Add(3))
		o := bulk.Options{Replace: true, Hidden: true}
		w.refused(file, bulk.Options{Hidden: true}, "add --replace")
		w.refused(file, bulk.Options{Replace: true}, "add --hidden")
		w.refused(partial, o, "export with --hidden")
		w.refused(file[:strings.LastIndex(file[:len(file)-1], "\n")+1], o, "cut")
		m := w.check(file, o)
		w.do("acme/4", homeadmin.Add(4))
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

// interrupt cancels an import in a phase.
func (w *world) interrupt(file string, o bulk.Options, phase string) {
	w.Helper()
	ctx, cancel := context.WithCancel(w.Context())
	defer cancel()
	o.Progress = func(p bulk.Progress) {
		if p.Phase == phase {
			cancel()
		}
	}
	m := w.check(file, o)
	if _, err := m.Apply(ctx); !errors.Is(err, context.Canceled) || m.Close() != nil {
		w.Fatalf("the import ends with %v", err)
	}
}

func TestCancelledRestoreReleases(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	test(t, func(w *world) {
		w.Fill(w.T, w.pid("acme/1"))
		w.do("acme/2", homeadmin.Add(7))
		w.interrupt(w.export(true), bulk.Options{Replace: true, Hidden: true}, "closing")
		time.Sleep(2 * time.Hour)
		w.wantCents("acme/1", 101)
	})
}

func TestCallsOnceAfterInterruption(t *testing.T) {
	test(t, func(w *world) {
		const actors = 2400 // more than are in flight
		file := lines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(homeadmin.Add(1)).GetFunction()), actors)
		o := bulk.Options{Kind: kind, Call: "Run"}
		w.interrupt(file, o, "writing")
		m := w.check(file, o)
		w.cluster.Kill(1)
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
	test(t, func(w *world) {
		file := lines("key,function", fmt.Sprintf("acme/%%d,%d", w.Request(nil).GetFunction()), 2400)
		o := bulk.Options{Kind: kind, Call: "Run"}
		w.interrupt(file, o, "writing")
		for i := range 3 {
			w.cluster.Kill(i)
		}
		time.Sleep(21 * time.Hour)
		w.cluster.Restart(0)
		w.node = w.cluster.Node(0)
		w.refused(file, o, "cannot go on")
	})
}

func TestRestoreUnderLoadKeepsTheSum(t *testing.T) {
	test(t, func(w *world) {
		const actors = 300 // two batches
		w.apply(lines("key,cents", "acme/%d,100", actors), bulk.Options{Kind: kind})
		file := w.export(true)
		load, stop := context.WithCancel(w.Context())
		var running sync.WaitGroup
		for client := range 8 {
			running.Go(func() {
				for i := client; load.Err() == nil; i += 8 {
					from := w.pid(fmt.Sprint("acme/", 1+i%20))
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
				w.cluster.Kill(2)
			}
		}})
		stop()
		running.Wait()
		time.Sleep(2 * time.Minute)
		var sum int64
		for i := 1; i <= actors; i++ {
			sum += w.do(fmt.Sprint("acme/", i), nil).GetCents()
		}
		if sum != 100*actors {
			w.Errorf("the sum is %d", sum)
		}
	})
}

func TestMistakesInFilesAreNamed(t *testing.T) {
	test(t, func(w *world) {
		w.do("acme/1", func(_ context.Context, i *homeadmin.Invoice) error { i.State.Number = "A"; return nil })
		w.refused("key,cents\n/4,1\n", bulk.Options{Kind: kind}, "line 2", "slash")
		w.refused("key,number\nacme/2,A\n", bulk.Options{Kind: kind}, `"acme/1"`)
		w.refused("number,scan\n,\n", bulk.Options{Kind: kind, Actor: "acme/1", Update: true}, "add a column with the key")
		notes := fmt.Sprint(w.check("key,number,text\nacme/1,1,tea\nacme/typo,1,tea\n", bulk.Options{Kind: kind, Rows: "lines"}).Preview().Notes)
		if !strings.Contains(notes, "do not exist yet, and are created with only these rows: 1, such as "+kind+"/acme/typo in line 3") {
			w.Errorf("the notes are %s", notes)
		}
	})
}

// An operator releases an actor while the restore runs. The import must not report a restore of one moment then.
func TestReleaseDuringARestoreIsNoticed(t *testing.T) {
	test(t, func(w *world) {
		w.do("acme/1", homeadmin.Add(1))
		w.do("acme/2", homeadmin.Add(2))
		var once sync.Once
		m := w.check(w.export(true), bulk.Options{Replace: true, Hidden: true, Progress: func(p bulk.Progress) {
			if p.Phase == "closing" {
				once.Do(func() {
					if _, err := bulk.Release(w.Context(), w.node, bulk.Actor(kind, "acme/2")); err != nil {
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
	test(t, func(w *world) {
		w.Fill(w.T, w.pid("acme/1"))
		var file strings.Builder
		if err := w.node.Home("tenant", "acme").Export(w.Context(), &file); err != nil {
			w.Fatal(err)
		}
		w.refused(file.String(), bulk.Options{Replace: true}, "cajun home export is not whole")
		if err := w.node.Home("tenant", "acme").Delete(w.Context()); err != nil {
			w.Fatal(err)
		}
		w.apply(file.String(), bulk.Options{})
		var rows int
		got := w.do("acme/1", func(ctx context.Context, i *homeadmin.Invoice) (err error) {
			rows, err = i.Lines.Count(ctx)
			return err
		})
		if got.GetCents() != 100 || rows != 2 {
			w.Errorf("the actor has %v and %d lines", got, rows)
		}
		if n, err := bulk.EraseHistory(w.Context(), w.node, kind, "acme/1", "number"); n != 1 || err != nil || !strings.Contains(w.export(true), "(erased") {
			w.Errorf("the erasure from the imported history gives %d and %v", n, err)
		}
	})
}
