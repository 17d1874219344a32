package table

import (
	"testing"

	"github.com/cajun-go/cajun/internal/query"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
)

// FuzzWhere checks that each text is a condition or an error.
func FuzzWhere(f *testing.F) {
	for _, seed := range []string{"price > 1 and not (seller like 'a%' or rating is not null)", `key in ('a', "b")`, "'", "not", "ends < '2026-01-01 10:00'", "item.code = eA==", "seller like '\xff'"} {
		f.Add(seed)
	}
	a := query.Stored{Key: "a", State: &probev1.AuctionState{Price: 2}}
	f.Fuzz(func(t *testing.T, text string) {
		if c, err := parseWhere(a.State.ProtoReflect().Descriptor(), text); err == nil && (c.test(a) < no || c.test(a) > yes) {
			t.Errorf("%q is %d", text, c.test(a))
		}
	})
}
