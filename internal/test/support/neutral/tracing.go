package neutral

import (
	"context"
	"encoding/binary"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"

	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// newTracers returns a provider that records three of four traces. It exports nothing, so it has no goroutine and needs no shutdown.
func newTracers(r seed.Random) trace.TracerProvider {
	sampler := sdktrace.ParentBased(sdktrace.TraceIDRatioBased(0.75))
	return sdktrace.NewTracerProvider(sdktrace.WithSampler(sampler), sdktrace.WithIDGenerator(ids{r}))
}

// ids draws the IDs of traces and spans from a seed, because the ID of a trace decides whether it is sampled.
type ids struct{ random seed.Random }

func (g ids) NewIDs(ctx context.Context) (id trace.TraceID, _ trace.SpanID) {
	binary.BigEndian.PutUint64(id[:8], g.random.Uint64()|1)
	binary.BigEndian.PutUint64(id[8:], g.random.Uint64())
	return id, g.NewSpanID(ctx, id)
}

func (g ids) NewSpanID(context.Context, trace.TraceID) (id trace.SpanID) {
	binary.BigEndian.PutUint64(id[:], g.random.Uint64()|1) // 0 is no ID
	return id
}
