package imports

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/tenants"
)

// interruptedCall returns a file with one call, whose import has begun and can go on.
func (w *world) interruptedCall() (string, bulk.Options) {
	w.Helper()
	file, o := fmt.Sprintf("key,function\nacme/1,%d\n", w.Request(tenants.Add(1)).GetFunction()), bulk.Options{Kind: kind, Call: "Run"}
	ctx, cancel := context.WithCancel(w.Context())
	cancel()
	m := w.check(file, o)
	if _, err := m.Apply(ctx); !errors.Is(err, context.Canceled) || m.Close() != nil {
		w.Fatalf("the import ends with %v", err)
	}
	return file, o
}

func TestPreviewOfNewBeginningKeepsProgress(t *testing.T) {
	test(t, func(w *world) {
		file, o := w.interruptedCall()
		again := o
		again.Again = true
		if m := w.check(file, again); m.Preview().Continues || m.Close() != nil {
			w.Fatal("the import does not begin anew")
		}
		w.apply(file, o)
		w.wantCents("acme/1", 1)
		w.apply(file, again)
		w.wantCents("acme/1", 2)
	})
}

func TestOtherFlagsRepeatNoCalls(t *testing.T) {
	test(t, func(w *world) {
		file, o := w.interruptedCall()
		other := o
		other.Table.Format = "csv"
		w.refused(file, other, "other flags")
		w.apply(file, o)
		w.refused(file, other, "already given")
		w.wantCents("acme/1", 1)
	})
}

func TestLateAnswerRepeatsNoCalls(t *testing.T) {
	test(t, func(w *world) {
		m := w.check(w.interruptedCall())
		for i := range 3 {
			w.cluster.Kill(i)
		}
		time.Sleep(21 * time.Hour)
		if _, err := m.Apply(w.Context()); err == nil || !strings.Contains(err.Error(), "too long ago") {
			w.Errorf("the import ends with %v", err)
		}
	})
}

// TestRestoreGoesOnOnlyWhileClosed stops a restore halfway with a unique value that another tenant has taken.
func TestRestoreGoesOnOnlyWhileClosed(t *testing.T) {
	for _, isReleased := range []bool{false, true} {
		test(t, func(w *world) {
			fill, o := bulk.Options{Kind: kind, Replace: true}, bulk.Options{Replace: true, Hidden: true}
			w.apply("key,cents,number\nacme/1,100,A\nacme/2,100,B\n", fill)
			file := w.export(true)
			w.apply("key,cents,number\nacme/1,,\n", fill)
			m := w.check(file, o)
			w.apply("key,number\nbeta/1,A\n", fill)
			if _, err := m.Apply(w.Context()); !errors.Is(err, bulk.ErrIncomplete) || m.Close() != nil {
				w.Fatalf("the restore ends with %v", err)
			}
			w.apply("key,number\nbeta/1,C\n", fill)
			if isReleased {
				if _, err := bulk.Release(w.Context(), w.node, bulk.Home("tenant", "acme")); err != nil {
					w.Fatal(err)
				}
				w.do("acme/1", tenants.Add(-5))
				w.do("acme/2", tenants.Add(5))
				m := w.check(file, o)
				if _, err := m.Apply(w.Context()); err == nil || !strings.Contains(err.Error(), "--again") || m.Close() != nil {
					w.Fatalf("the rest ends with %v", err)
				}
				o.Again = true
			}
			w.apply(file, o)
			w.wantCents("acme/1", 100)
			w.wantCents("acme/2", 100)
		})
	}
}
