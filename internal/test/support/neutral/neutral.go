// Package neutral gives tests options that must change nothing. Users set such options all the time, so each promise has to hold with them.
//
// A test that calls [Start] instead of cajuntest.Start gets some of them. The draw follows from the name of the test and from CAJUN_SEED.
// The environment variable CAJUN_NEUTRAL replaces it: "all", "none", or names with commas, such as "outbound,tracing".
package neutral

import (
	"context"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

const variable = "CAJUN_NEUTRAL"

// A Set contains options.
type Set uint8

const (
	// Inbound and Outbound add an interceptor that passes each call on.
	Inbound Set = 1 << iota
	Outbound
	// Tracing records the spans of most traces.
	Tracing
	// NoMetrics turns the metrics off.
	NoMetrics
	// WrappedStore puts the state store behind a wrapper without hooks.
	WrappedStore
	// Deadline gives the result of [Context] a deadline that no test reaches, and also the contexts that those interceptors pass on.
	Deadline

	// All contains each option.
	All Set = 1<<iota - 1
)

// names has the names of the options, in the order of their bits.
var names = []string{"inbound", "outbound", "tracing", "nometrics", "wrappedstore", "deadline"}

// far is longer than any test runs, also in fake time.
const far = 100 * 365 * 24 * time.Hour

// Start is cajuntest.Start with the options of the test. They come after opts, and the nodes of Add get them, too.
func Start(t testing.TB, nodes int, opts ...cajun.Option) *cajuntest.Cluster {
	t.Helper()
	return cajuntest.Start(t, nodes, cajun.Options(opts...), Options(t))
}

// Options returns the options of the test for a node. They must come after the option with the state store.
func Options(t testing.TB) cajun.Option {
	t.Helper()
	d := drawOf(t)
	return d.set.Options(d.random)
}

// Context returns the context of the test, with a deadline if the test has drawn one. That takes the place of the default timeout, so
// the context is not neutral for a call that is meant to time out.
func Context(t testing.TB) context.Context {
	t.Helper()
	return drawOf(t).ctx
}

// Except takes options from a test and its subtests, for example because the test reads metrics. Call it before the other functions.
func Except(t testing.TB, options Set) {
	name := t.Name()
	exceptions.Store(name, options|exceptionsOf(name))
	t.Cleanup(func() { exceptions.Delete(name) })
}

// Metrics returns the metrics of nodes as text. It fails a test that could draw NoMetrics, where each check for 0 would pass.
func Metrics(t testing.TB, nodes ...*cajun.Node) string {
	t.Helper()
	if exceptionsOf(t.Name())&NoMetrics == 0 {
		t.Fatal("the test reads metrics: begin it with neutral.Except(t, neutral.NoMetrics)")
	}

	var text strings.Builder
	for _, n := range nodes {
		if err := n.WriteMetrics(&text); err != nil {
			t.Fatal(err)
		}
	}
	return text.String()
}

// exceptions has the arguments of Except by the names of the running tests, and draws has a *draw for each testing.TB. So the
// helpers between a test and its cluster need not pass them on.
var exceptions, draws sync.Map

// exceptionsOf returns the options that a test or one of its parents cannot have.
func exceptionsOf(test string) (all Set) {
	for name, options := range exceptions.Range {
		if strings.HasPrefix(test+"/", name.(string)+"/") {
			all |= options.(Set)
		}
	}
	return all
}

// draw is what one test has drawn.
type draw struct {
	set    Set
	random seed.Random
	ctx    context.Context
}

func drawOf(t testing.TB) *draw {
	t.Helper()
	if known, ok := draws.Load(t); ok {
		return known.(*draw)
	}

	random := seed.For(t)
	set := Draw(t, random) &^ exceptionsOf(t.Name())
	if _, isBenchmark := t.(*testing.B); isBenchmark {
		set = 0 // the options do change what a call costs
	}
	ctx, cancel := set.Context(t.Context())
	first, _ := draws.LoadOrStore(t, &draw{set, random, ctx})
	t.Cleanup(func() {
		cancel()
		draws.Delete(t)
		if t.Failed() {
			t.Logf("the test had the options %s=%v, which must change nothing: compare it with %[1]s=none", variable, set)
		}
	})
	return first.(*draw)
}

// Draw returns the options for a test that has its own seed. Each has a chance of one in three, so that the defaults remain the most
// frequent case. The test has to report the result if it fails.
func Draw(t testing.TB, r seed.Random) (s Set) {
	t.Helper()
	for i := range names {
		if r.IntN(3) == 0 {
			s |= 1 << i
		}
	}

	switch text := os.Getenv(variable); text {
	case "":
		return s
	case "all":
		return All
	case "none":
		return 0
	default:
		return parse(t, text)
	}
}

func parse(t testing.TB, text string) (s Set) {
	t.Helper()
	for name := range strings.SplitSeq(text, ",") {
		i := slices.Index(names, name)
		if i < 0 {
			t.Fatalf("%s=%s: use all, none, or some of %v", variable, text, All)
		}
		s |= 1 << i
	}
	return s
}

// String returns the value of CAJUN_NEUTRAL that selects the options.
func (s Set) String() string {
	var has []string
	for i, name := range names {
		if s&(1<<i) != 0 {
			has = append(has, name)
		}
	}
	if len(has) == 0 {
		return "none"
	}
	return strings.Join(has, ",")
}

// Options returns the options for a node. They must come after the option with the state store. r decides which traces are sampled.
func (s Set) Options(r seed.Random) cajun.Option {
	var all []cajun.Option
	if s&Inbound != 0 {
		all = append(all, cajun.WithInbound(s.passOn))
	}
	if s&Outbound != 0 {
		all = append(all, cajun.WithOutbound(s.passOn))
	}
	if s&Tracing != 0 {
		all = append(all, cajun.WithTracerProvider(newTracers(r)))
	}
	if s&NoMetrics != 0 {
		all = append(all, cajun.WithoutMetrics())
	}
	if s&WrappedStore != 0 {
		all = append(all, extend.WithConfig(wrapState))
	}
	return cajun.Options(all...)
}

// Context returns ctx, or derives a context from it if the set contains Deadline.
func (s Set) Context(ctx context.Context) (context.Context, context.CancelFunc) {
	if s&Deadline == 0 {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, far)
}

func (s Set) passOn(next cajun.Invoker) cajun.Invoker {
	return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
		ctx, cancel := s.Context(ctx)
		defer cancel()
		return next(ctx, call, req)
	}
}

// wrapState wraps the state store of a node. If the node opens its stores itself, cajuntest must still recognize its own one, which it
// then takes away.
func wrapState(c *engine.Config) error {
	if len(c.OpenStores) == 0 {
		c.State = wrap(c.State)
		return nil
	}

	c.OpenStores = slices.Clone(c.OpenStores)
	for i, open := range c.OpenStores {
		c.OpenStores[i] = func(ctx context.Context, cluster string, log *slog.Logger) (metadata.Store, state.Store, func() error, error) {
			meta, store, closeStores, err := open(ctx, cluster, log)
			return meta, wrap(store), closeStores, err
		}
	}
	return nil
}

func wrap(s state.Store) state.Store {
	if s == nil {
		return nil
	}
	return statetest.Wrap(s, statetest.Hooks{})
}
