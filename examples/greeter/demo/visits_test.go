//go:build slow

package demo

import (
	"context"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// TestVisits checks that each method arrives with its declared guarantee, and that the audit finds a wrong level or counter.
func TestVisits(t *testing.T) {
	const view, ring, sign = 0, 1, 2 // the first guestbook of each method
	for name, test := range map[string]struct {
		spoil      func(ctx context.Context, books []*book)
		violations int
	}{
		"as declared":        {func(context.Context, []*book) {}, 0},
		"a lost view":        {func(_ context.Context, books []*book) { books[view].calls.OK++ }, 1},
		"an unknown view":    {func(_ context.Context, books []*book) { books[view].calls.Unknown++ }, 0},
		"a second view":      {func(_ context.Context, books []*book) { books[view].calls.OK-- }, 1},
		"a lost ring":        {func(_ context.Context, books []*book) { books[ring].calls.OK++ }, 1},
		"a second ring":      {func(_ context.Context, books []*book) { books[ring].calls.OK-- }, 0},
		"a lost signature":   {func(_ context.Context, books []*book) { books[sign].calls.OK++ }, 1},
		"a second signature": {func(_ context.Context, books []*book) { books[sign].calls.OK-- }, 1},
		"another guarantee": {func(ctx context.Context, books []*book) {
			books[view].visit(cajun.WithLevel(ctx, cajun.ExactlyOnce))
		}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				v := newVisits(cajuntest.Start(t, 1, hostGuestbook("node")).Node(0), "run")
				for _, b := range v.books {
					b.visit(t.Context())
				}
				test.spoil(t.Context(), v.books)

				var r report
				err := v.audit(t.Context(), &r)
				if err != nil {
					t.Fatal(err)
				}
				if r.Violations != test.violations || len(r.Declared) != 3 {
					t.Errorf("%d violations (%s) in %d methods, want %d in 3", r.Violations, r.firstViolation, len(r.Declared), test.violations)
				}
			})
		})
	}
}

// TestNoGuestbooks checks that the example still works with nodes that host only greeters.
func TestNoGuestbooks(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		v := newVisits(cajuntest.Start(t, 1, hostGreeter("node")).Node(0), "run")
		stop := v.start(t.Context(), 1)
		stop()

		var r report
		err := v.audit(t.Context(), &r)
		if err != nil || len(r.Declared) != 0 {
			t.Errorf("the report has %d methods: %v", len(r.Declared), err)
		}
	})
}
