package turns

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// BenchmarkHistory changes one number of a state, with and without a history. The store is in memory.
func BenchmarkHistory(b *testing.B) {
	harness.UseDefaultCollector(b)
	meta := memmeta.New()
	defer meta.Close()
	node, err := cajun.Start(b.Context(), append(new(auditlog.Program).Host(), cajun.WithMetadata(meta), cajun.WithState(memstate.New()),
		cajun.WithTransport(memlink.NewNetwork().Transport()))...)
	if err != nil {
		b.Fatal(err)
	}
	defer node.Close()
	ann := cajun.WithPrincipal(b.Context(), "ann")
	for _, size := range []int{100, 10_000} {
		key := fmt.Sprint(size)
		for name, change := range map[string]func(context.Context, *auditv1.Request) (*auditv1.AccountState, error){
			"without": auditv1cajun.NewPlainPid(node, key).Change, "with": auditv1cajun.NewCardPid(node, key).Change,
		} {
			b.Run(key+"/"+name, func(b *testing.B) {
				b.ReportAllocs()
				r := &auditv1.Request{Set: &auditv1.AccountState{Owner: strings.Repeat("x", size)}}
				for n := int64(1); b.Loop(); n++ {
					if _, err := change(ann, r); err != nil {
						b.Fatal(err)
					}
					r = cents(n)
				}
			})
		}
	}
}
