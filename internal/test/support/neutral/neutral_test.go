package neutral

import (
	"context"
	"fmt"
	"log/slog"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/trace"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

var (
	probes = &cajun.Kind{Name: "neutral.v1.Probe", Delivery: cajun.ExactlyOnce, Shards: 1}
	probe  = cajun.NewMethod[*emptypb.Empty, *emptypb.Empty](probes, "Probe", cajun.MethodOptions{})
)

// observe makes calls in a cluster from Start, and returns the options that have had an effect. withState gives the cluster its store.
func observe(t *testing.T, withState func(state.Store) cajun.Option) (seen Set) {
	const calls = 40
	var inbound, outbound, wrappers, recorded int
	var hasDeadline bool
	store := statetest.Wrap(memstate.New(), statetest.Hooks{
		Commit: func(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
			if commits[0].Actor.Key == "a" {
				wrappers = strings.Count(string(debug.Stack()), "statetest.(*wrapper).Commit(")
			}
			return next(ctx, commits)
		},
	})
	host := cajun.Host(probes, func(*cajun.Self) (*int, error) { return new(int), nil },
		cajun.Handle(probe, func(_ *int, ctx context.Context, req *emptypb.Empty) (*emptypb.Empty, error) {
			end, _ := ctx.Deadline()
			hasDeadline = time.Until(end) > cajun.DefaultCallTimeout
			if trace.SpanFromContext(ctx).IsRecording() {
				recorded++
			}
			return req, nil
		}))

	// These interceptors come after the drawn ones.
	behind := func(count *int) cajun.Interceptor {
		return func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
				stack, _, _ := strings.Cut(string(debug.Stack()), "/runtime/actor.") // a local call may run on the goroutine of its caller
				*count = strings.Count(stack, "Set.passOn.")
				return next(ctx, call, req)
			}
		}
	}
	c := Start(t, 0, host, withState(store))
	node := c.Node(c.Add(cajun.WithInbound(behind(&inbound)), cajun.WithOutbound(behind(&outbound))))
	for range calls {
		if _, err := probe.Call(Context(t), cajun.NewPid(node, probes, "a"), new(emptypb.Empty)); err != nil {
			t.Fatal(err)
		}
	}
	var metrics strings.Builder
	_ = node.WriteMetrics(&metrics) // without metrics, there is nothing to write

	const ofTest = 2 // the wrapper above, and that of cajuntest
	for option, hasEffect := range map[Set]bool{Inbound: inbound > 0, Outbound: outbound > 0, Tracing: recorded > 0 && recorded < calls,
		NoMetrics: !strings.Contains(metrics.String(), "cajun_"), WrappedStore: wrappers > ofTest, Deadline: hasDeadline} {
		if hasEffect {
			seen |= option
		}
	}
	return seen
}

func TestEachOptionHasItsEffect(t *testing.T) {
	for _, want := range []Set{0, Inbound, Outbound, Tracing, NoMetrics, WrappedStore, Deadline, All} {
		t.Run(want.String(), func(t *testing.T) {
			t.Setenv(variable, want.String())
			bubble.Test(t, func(t *testing.T) {
				if got := observe(t, cajun.WithState); got != want {
					t.Errorf("the cluster behaves as with %v", got)
				}
			})
		})
	}
}

func TestOpenedStoreIsWrapped(t *testing.T) {
	t.Setenv(variable, "wrappedstore")
	bubble.Test(t, func(t *testing.T) {
		got := observe(t, func(s state.Store) cajun.Option {
			return cajun.WithStores(func(context.Context, string, *slog.Logger) (metadata.Store, state.Store, func() error, error) {
				return nil, s, nil, nil
			})
		})
		if got != WrappedStore {
			t.Errorf("the cluster behaves as with %v", got)
		}
	})
}

func TestExceptReachesSubtests(t *testing.T) {
	t.Setenv(variable, "all")
	t.Run("a", func(t *testing.T) {
		Except(t, Tracing)
		t.Run("inner", func(t *testing.T) {
			Except(t, Inbound)
			if got := drawOf(t).set; got != All&^(Tracing|Inbound) {
				t.Errorf("the options are %v", got)
			}
		})
		if got := exceptionsOf(t.Name() + "b"); got != 0 {
			t.Errorf("another test lacks %v", got)
		}
	})
	if got := drawOf(t).set; got != All {
		t.Errorf("the options are %v", got)
	}
}

func TestDrawsDifferByName(t *testing.T) {
	t.Setenv(variable, "")
	var some Set
	every := All
	for i := range 100 {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			some |= drawOf(t).set
			every &= drawOf(t).set
		})
	}
	if some != All || every != 0 {
		t.Errorf("some tests have %v, and all have %v", some, every)
	}
}
