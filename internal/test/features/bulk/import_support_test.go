//go:build slow

package bulk_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// onInvoices runs a test in fake time, with three nodes.
func onInvoices(t *testing.T, test func(w *invoices)) {
	harness.FakeTime(t, func(t *testing.T) { test(startInvoices(t, 3)) })
}

func (w *invoices) check(file string, o bulk.Options) *bulk.Import {
	w.Helper()
	o.Folder = w.folder
	m, err := bulk.Check(w.Context(), w.node, strings.NewReader(file), o)
	w.Must(err)
	w.Cleanup(func() { _ = m.Close() })
	return m
}

func (w *invoices) apply(file string, o bulk.Options) bulk.Result {
	w.Helper()
	m := w.check(file, o)
	result, err := m.Apply(w.Context())
	w.Must(errors.Join(err, m.Close()))
	return result
}

// refused wants an error or refusals with some texts.
func (w *invoices) refused(file string, o bulk.Options, texts ...string) {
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
	w.wantTexts(got, texts...)
}

func (w *invoices) export(isHidden bool) string {
	w.Helper()
	var file bytes.Buffer
	w.Must(bulk.Export(w.Context(), w.node, bulk.Home("tenant", "acme"), &file, bulk.ExportOptions{Hidden: isHidden}))
	return file.String()
}

func manyLines(header, format string, count int) string {
	var file strings.Builder
	file.WriteString(header + "\n")
	for i := 1; i <= count; i++ {
		fmt.Fprintf(&file, format+"\n", i)
	}
	return file.String()
}

// interrupt cancels an import in a phase.
func (w *invoices) interrupt(file string, o bulk.Options, phase string) {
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

// fails makes an import that has to be incomplete, with some texts in its error.
func (w *invoices) fails(file string, o bulk.Options, texts ...string) (bulk.Result, string) {
	w.Helper()
	m := w.check(file, o)
	r, err := m.Apply(w.Context())
	if !errors.Is(err, bulk.ErrIncomplete) || m.Close() != nil {
		w.Fatalf("the import gives %+v and %v", r, err)
	}
	w.wantTexts(err.Error(), texts...)
	return r, err.Error()
}

func (w *invoices) wantTexts(got string, texts ...string) {
	w.Helper()
	for _, text := range texts {
		if !strings.Contains(got, text) {
			w.Errorf("%q is not in %s", text, got)
		}
	}
}

func (w *invoices) release(of bulk.Selection) {
	w.Helper()
	if _, err := bulk.Release(w.Context(), w.node, of); err != nil {
		w.Fatal(err)
	}
}

func restoring() bulk.Options { return bulk.Options{Replace: true, Hidden: true} }
