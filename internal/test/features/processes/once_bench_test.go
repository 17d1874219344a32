package processes

import (
	"strconv"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// BenchmarkOnce times workflows with one step on one node with stores in memory. Each new workflow has a new actor.
func BenchmarkOnce(b *testing.B) {
	harness.UseDefaultCollector(b)
	call := func(b *testing.B, o oncePid) error {
		_, err := o.Quote(b.Context(), say("quick"))
		return err
	}
	result := func(b *testing.B, o oncePid) error {
		_, err := cajun.ProcessOfCall(o.Quote).Result(b.Context())
		return err
	}
	for _, tt := range []struct {
		name  string
		once  cajun.Once
		isNew bool
		do    func(*testing.B, oncePid) error
	}{
		{"call without once", 0, true, call},
		{"call", cajun.OnceEver, true, call},
		{"Start and Result", cajun.OnceEver, true, func(b *testing.B, o oncePid) error {
			if err := cajun.ProcessOfCall(o.Quote).Start(b.Context(), say("quick")); err != nil {
				return err
			}
			return result(b, o)
		}},
		{"surplus Start", cajun.OnceEver, false, func(b *testing.B, o oncePid) error {
			return cajun.ProcessOfCall(o.Quote).Start(b.Context(), say("quick"))
		}},
		{"surplus call", cajun.OnceEver, false, call},
		{"Result", cajun.OnceEver, false, result},
		{"Status", cajun.OnceEver, false, func(b *testing.B, o oncePid) error {
			_, err := cajun.ProcessOfCall(o.Quote).Status(b.Context())
			return err
		}},
	} {
		b.Run(tt.name, func(b *testing.B) {
			meta, store := memmeta.New(), memstate.New()
			defer meta.Close()
			defer store.Close()
			s := newOnceOrders(b, onceOptions(tt.once))
			node, err := cajun.Start(b.Context(), cajun.WithMetadata(meta), cajun.WithState(store), s.host())
			s.Must(err)
			defer node.Close()
			o := s.orderOf(node, "ended")
			s.Must(call(b, o))

			for i := 0; b.Loop(); i++ {
				if tt.isNew {
					o = s.orderOf(node, strconv.Itoa(i))
				}
				s.Must(tt.do(b, o))
			}
		})
	}
}
