//go:build slow

package bulk_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// This file repairs data that has changed since the query.

// wantFailures applies an import, and wants exactly these lines to be left out.
func (w *invoices) wantFailures(m *bulk.Import, want ...int64) bulk.Result {
	w.Helper()
	r, err := m.Apply(w.Context())
	var got []int64
	for _, p := range r.Problems {
		got = append(got, p.Line)
	}
	if !errors.Is(err, bulk.ErrIncomplete) || r.Failed != int64(len(want)) || fmt.Sprint(got) != fmt.Sprint(want) {
		w.Errorf("the repair gives %+v and %v, want failures in the lines %v", r, err, want)
	}
	return r
}

func TestRepairKeepsChangesSinceTheQuery(t *testing.T) {
	for name, file := range map[string]string{
		"CSV":        manyLines("key,old:cents,cents", "acme/%d,-5,5", 6),
		"JSON Lines": manyLines("", `{"key":"acme/%d","cents":5,"old:cents":-5}`, 6),
	} {
		t.Run(name, func(t *testing.T) {
			onInvoices(t, func(w *invoices) {
				w.apply(manyLines("key,cents", "acme/%d,-5", 5), bulk.Options{Kind: invoiceKind})
				w.refused(file, bulk.Options{Kind: invoiceKind, Replace: true}, "only --update compares")

				w.run("acme/2", homeadmin.Add(9900))
				w.run("acme/3", homeadmin.Add(10)) // which gives the new value by chance
				m := w.check(file, bulk.Options{Kind: invoiceKind, Update: true})
				if p := m.Preview(); p.Changed != 3 || p.Outdated != 3 {
					w.Errorf("the preview is %+v", p)
				}

				w.run("acme/4", homeadmin.Add(100))
				w.run("acme/5", homeadmin.Add(10))
				r := w.wantFailures(m, 3, 4, 5, 6, 7)
				w.wantTexts(fmt.Sprint(r.Problems), `cents was "-5", and is "9895" now`, "does not exist")
				w.wantCents("acme/1", 5)
				w.wantCents("acme/2", 9895)
				w.wantCents("acme/4", 95)
			})
		})
	}
}

func TestRepairComparesFieldsThatItKeeps(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.apply(manyLines("key,cents,scan", "acme/%d,7,old", 3), bulk.Options{Kind: invoiceKind})
		w.run("acme/2", homeadmin.Add(1))
		m := w.check(manyLines("key,scan,old:cents", "acme/%d,new,7", 3), bulk.Options{Kind: invoiceKind, Update: true})
		w.run("acme/3", homeadmin.Add(1))
		w.wantFailures(m, 3, 4)

		w.wantTexts(w.export(true), `"acme/1","value":{"cents":"7","scan":"new"}`, `"acme/2","value":{"cents":"8","scan":"old"}`,
			`"acme/3","value":{"cents":"8","scan":"old"}`)
		w.refused("key,cents,old:iban\nacme/1,1,x\n", bulk.Options{Kind: invoiceKind, Update: true}, "--hidden")
		w.refused("key,cents,old:cnets\nacme/1,1,7\n", bulk.Options{Kind: invoiceKind, Update: true}, "no such field")
	})
}

func TestRepairComparesRows(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.apply("key,number,text\nacme/1,1,tea\nacme/1,2,milk\n", bulk.Options{Kind: invoiceKind, Rows: "lines"})
		o := bulk.Options{Kind: invoiceKind, Rows: "lines", Update: true}
		w.wantFailures(w.check("key,number,old:text,text\nacme/1,1,tea,coffee\nacme/1,2,tea,coffee\n", o), 3)
		w.wantTexts(w.export(true), `{"number":"1","text":"coffee"}`, `{"number":"2","text":"milk"}`)
	})
}

func TestCheckPassesOnEachChange(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		long := strings.Repeat("x", 100)
		var all []bulk.Change
		collect := func(c bulk.Change) error {
			all = append(all, c)
			return nil
		}
		p := w.check(manyLines("key,scan", "acme/%d,"+long, 30), bulk.Options{Kind: invoiceKind, Changes: collect}).Preview()
		if len(all) != 30 || !strings.Contains(all[29].Fields[0].New, long) {
			w.Errorf("the changes are %v", all)
		}
		if len(p.Examples) != 10 || strings.Contains(p.Examples[0].Fields[0].New, long) {
			w.Errorf("the examples are %v", p.Examples)
		}
	})
}

func TestRepairThatHasRunAdvisesNoNewFile(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		const advice = "Make a new file"
		o := bulk.Options{Kind: invoiceKind, Update: true}
		wantNoAdvice := func(err error) {
			w.Helper()
			harness.WantError(w.TB, err, "1 of them have the new values already", "may have run before")
			if strings.Contains(fmt.Sprint(err), advice) {
				w.Errorf("the error is %v", err)
			}
		}
		w.apply("key,cents,scan\nacme/1,5,a\n", bulk.Options{Kind: invoiceKind})
		m := w.check("key,old:cents,cents\nacme/1,5,500\n", o)
		w.run("acme/1", homeadmin.Add(495))
		_, err := m.Apply(w.Context())
		wantNoAdvice(err)

		// A further condition has changed, too.
		m = w.check("key,old:cents,old:scan,cents\nacme/1,5,b,500\n", o)
		wantNoAdvice(m.Preview().OutdatedError())
		_, err = m.Apply(w.Context())
		wantNoAdvice(err)

		m = w.check("key,old:cents,cents\nacme/1,5,7\n", o)
		w.wantTexts(fmt.Sprint(m.Preview().OutdatedError()), advice)
	})
}

func TestNoOptionDropsAConditionByChance(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.apply("key,cents\nacme/1,9895\n", bulk.Options{Kind: invoiceKind})
		o := bulk.Options{Kind: invoiceKind, Update: true, Table: bulk.Table{Ignore: []string{"old_cents"}}}
		w.wantFailures(w.check("key,old_cents,old:cents,cents\nacme/1,x,-5,5\n", o), 2)
		w.wantFailures(w.check(`{"key":"acme/1","old_cents":"x","old:cents":-5,"cents":5}`, o), 1)
		w.wantCents("acme/1", 9895)

		for _, name := range []string{"old:cnets", "Old:cents", "old :cents", "old_cents"} {
			_, err := w.check("key,cents,"+name+"\nacme/1,5,-5\n", bulk.Options{Kind: invoiceKind, Update: true}).Apply(w.Context())
			if text := fmt.Sprint(err); !strings.Contains(text, "exactly old:FIELD") || strings.Contains(text, "--ignore") {
				w.Errorf("%s gives the error %v", name, err)
			}
		}
	})
}

func TestMappingDecidesWhetherAColumnIsACondition(t *testing.T) {
	onInvoices(t, func(w *invoices) {
		w.apply("key,old:price\nacme/1,7\n", bulk.Options{Kind: invoiceKind, Table: bulk.Table{Columns: []string{"old:price=cents"}}})
		w.wantCents("acme/1", 7)

		o := bulk.Options{Kind: invoiceKind, Update: true, Table: bulk.Table{Columns: []string{"before=old:cents"}}}
		w.wantFailures(w.check("key,before,cents\nacme/1,6,8\n", o), 2)
		w.apply("key,before,cents\nacme/1,7,8\n", o)
		w.wantCents("acme/1", 8)

		o.Table.Columns = []string{"old:price=cents"}
		w.refused("key,old:price,cents\nacme/1,8,9\n", o, "=old:FIELD")
	})
}
