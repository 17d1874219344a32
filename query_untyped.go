package cajun

import (
	"context"
	"iter"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/view/query"
)

// selection does the work of a [Query]. A program compiles each method of a Query several times for each of its queries. So a
// selection only is a pointer, which these methods copy with little code, and its functions are not inlined into them.
type selection struct {
	query *query.Query // never changed; nil in the zero Query
}

func (s selection) get() (q query.Query) {
	if s.query != nil {
		q = *s.query
	}
	return q
}

//go:noinline
func selectByIndex(from Caller, kind *Kind, index int, equal []any) selection {
	return selection{new(query.New(engineOf(from), kind, kind.Indexes[index], equal...))}
}

//go:noinline
func selectByKey(from Caller, kind *Kind) selection {
	return selection{new(query.ByKey(engineOf(from), kind))}
}

//go:noinline
func (s selection) is(v any) selection {
	return selection{new(s.get().Is(v))}
}

//go:noinline
func (s selection) from(v any, inclusive bool) selection {
	return selection{new(s.get().From(v, inclusive))}
}

//go:noinline
func (s selection) to(v any, inclusive bool) selection {
	return selection{new(s.get().To(v, inclusive))}
}

//go:noinline
func (s selection) prefix(v any) selection {
	return selection{new(s.get().Prefix(v))}
}

//go:noinline
func (s selection) descending() selection {
	return selection{new(s.get().Descending())}
}

//go:noinline
func (s selection) limit(n int) selection {
	return selection{new(s.get().Limit(n))}
}

//go:noinline
func (s selection) all(ctx context.Context) iter.Seq2[string, error] {
	return s.get().All(ctx)
}

//go:noinline
func (s selection) page(ctx context.Context, token string) (keys []string, next string, err error) {
	return s.get().Page(ctx, token)
}

//go:noinline
func (s selection) count(ctx context.Context) (int, error) {
	return s.get().Count(ctx)
}

//go:noinline
func (s selection) states(ctx context.Context, like proto.Message) iter.Seq2[query.Stored, error] {
	return s.get().States(ctx, like.ProtoReflect().Type())
}

//go:noinline
func (s selection) statesPage(ctx context.Context, like proto.Message, token string) ([]query.Stored, string, error) {
	return s.get().StatesPage(ctx, like.ProtoReflect().Type(), token)
}
