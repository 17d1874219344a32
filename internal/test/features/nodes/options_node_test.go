package nodes

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	sdkmetric "go.opentelemetry.io/otel/sdk/metric"
	"go.opentelemetry.io/otel/sdk/metric/metricdata"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state/memstate"
)

type number = wrapperspb.Int64Value

// counters is a kind whose actors add numbers to their state.
type counters struct {
	kind   *cajun.Kind
	method *cajun.Method[*number, *number]
	// runs counts the runs of all handlers.
	runs atomic.Int64
}

func newCounters(kind *cajun.Kind, opts cajun.MethodOptions) *counters {
	kind.Name = "test.v1.Counter"
	kind.Delivery = cajun.ExactlyOnce
	return &counters{kind: kind, method: cajun.NewMethod[*number, *number](kind, "Add", opts)}
}

type counter struct{ state *number }

func newCounter(_ *cajun.Self, s *number) (*counter, error) { return &counter{s}, nil }

func (c *counters) host() cajun.Option {
	return cajun.HostWithState(c.kind, newCounter,
		cajun.Handle(c.method, func(a *counter, _ context.Context, r *number) (*number, error) {
			c.runs.Add(1)
			a.state.Value += r.GetValue()
			return wrapperspb.Int64(a.state.GetValue()), nil
		}))
}

// add adds 1 to an actor, and returns its sum.
func (c *counters) add(t *testing.T, from *cajun.Node, key string) int64 {
	t.Helper()
	sum, err := c.method.Call(neutral.Context(t), cajun.NewPid(from, c.kind, key), wrapperspb.Int64(1))
	if err != nil {
		t.Fatal(err)
	}
	return sum.GetValue()
}

// startAlone starts a node that is a cluster of its own, with the default link.
func startAlone(t *testing.T, opts ...cajun.Option) (*cajun.Node, error) {
	store := memmeta.New()
	t.Cleanup(func() { store.Close() })
	n, err := cajun.Start(neutral.Context(t), cajun.WithMetadata(store), harness.Quiet(), cajun.Options(opts...))
	if err == nil {
		t.Cleanup(func() { n.Close() })
	}
	return n, err
}

// startMember starts a node, and returns what the cluster knows of it.
func startMember(t *testing.T, opts ...cajun.Option) cajun.ClusterMember {
	t.Helper()
	n, err := startAlone(t, opts...)
	if err != nil {
		t.Fatal(err)
	}
	m, _ := n.Member(n.ID())
	return m
}

func TestWithName(t *testing.T) {
	if got := startMember(t, cajun.WithName("shop-7")).Name; got != "shop-7" {
		t.Errorf("the cluster calls the node %q", got)
	}
}

func TestWithListenAndWithAdvertise(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	listen := l.Addr().String()
	if _, err := startAlone(t, cajun.WithListen(listen)); err == nil || !strings.Contains(err.Error(), listen) {
		t.Errorf("a node on a port that is in use: %v", err)
	}
	l.Close()
	advertise := strings.Replace(listen, "127.0.0.1", "localhost", 1)
	if got := startMember(t, cajun.WithListen(listen), cajun.WithAdvertise(advertise)).Address; got != advertise {
		t.Errorf("other nodes dial %s, want %s", got, advertise)
	}
}

func TestWithInsecureListen(t *testing.T) {
	public := cajun.Options(cajun.WithListen(":0"), cajun.WithAdvertise("localhost:0"))
	if _, err := startAlone(t, public); err == nil || !strings.Contains(err.Error(), "TLS") {
		t.Errorf("without the option: %v", err)
	}
	if _, err := startAlone(t, public, cajun.WithInsecureListen()); err != nil {
		t.Errorf("with the option: %v", err)
	}
}

func TestWithConfig(t *testing.T) {
	rename := extend.WithConfig(func(c *engine.Config) error { c.Name += "-b"; return nil })
	if got := startMember(t, cajun.WithName("a"), rename).Name; got != "a-b" {
		t.Errorf("the cluster calls the node %q", got)
	}
	refusal := errors.New("not today")
	if _, err := startAlone(t, extend.WithConfig(func(*engine.Config) error { return refusal })); !errors.Is(err, refusal) {
		t.Errorf("Start returns %v, want the error of the function", err)
	}
}

func TestHostIfPossible(t *testing.T) {
	host := extend.HostIfPossible(newCounters(new(cajun.Kind), cajun.MethodOptions{}).host())
	for name, tt := range map[string]struct {
		option cajun.Option
		kinds  int
	}{
		"with a state store":    {cajun.WithState(memstate.New()), 1},
		"twice":                 {cajun.Options(cajun.WithState(memstate.New()), host), 1},
		"without a state store": {nil, 0},
		"client":                {cajun.Options(cajun.WithState(memstate.New()), cajun.WithClientOnly()), 0},
	} {
		if got := startMember(t, host, tt.option).Kinds; len(got) != tt.kinds {
			t.Errorf("%s: the node hosts %q, want %d kinds", name, got, tt.kinds)
		}
	}
}

func TestWithHandlerReplay(t *testing.T) {
	k := newCounters(new(cajun.Kind), cajun.MethodOptions{})
	c := neutral.Start(t, 1, k.host(), extend.WithHandlerReplay())
	if sum := k.add(t, c.Node(0), "a"); sum != 1 || k.runs.Load() != 2 {
		t.Errorf("the sum is %d after %d runs, want 1 after 2", sum, k.runs.Load())
	}
}

func TestWithWeight(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		k := newCounters(&cajun.Kind{Shards: 100}, cajun.MethodOptions{})
		c := neutral.Start(t, 1, k.host())
		heavy := c.Add(cajun.WithWeight(9))
		hosted := 0
		for i := range 200 {
			k.add(t, c.Node(0), fmt.Sprint(i))
		}
		time.Sleep(time.Minute) // of fake time, in which shards move
		for i := range 200 {
			if c.Owner(cajun.NewPid(c.Node(0), k.kind, fmt.Sprint(i))) == heavy {
				hosted++
			}
		}
		if hosted < 150 {
			t.Errorf("the node with 90%% of the weight hosts %d of 200 actors", hosted)
		}
	})
}

// metricsOfACall makes a call. It returns the number of Cajun's metrics that a provider has got, and the text of WriteMetrics.
func metricsOfACall(t *testing.T, opts ...cajun.Option) (provided int, written string) {
	t.Helper()
	reader := sdkmetric.NewManualReader()
	k := newCounters(new(cajun.Kind), cajun.MethodOptions{})
	c := cajuntest.Start(t, 1, k.host(), cajun.WithMeterProvider(sdkmetric.NewMeterProvider(sdkmetric.WithReader(reader))), cajun.Options(opts...))
	k.add(t, c.Node(0), "a")
	var got metricdata.ResourceMetrics
	if err := reader.Collect(neutral.Context(t), &got); err != nil {
		t.Fatal(err)
	}
	for _, scope := range got.ScopeMetrics {
		for _, m := range scope.Metrics {
			if strings.HasPrefix(m.Name, "cajun") {
				provided++
			}
		}
	}
	var text strings.Builder
	if err := c.Node(0).WriteMetrics(&text); err != nil {
		t.Fatal(err)
	}
	return provided, text.String()
}

func TestWithMeterProvider(t *testing.T) {
	if provided, written := metricsOfACall(t); provided == 0 || !strings.Contains(written, "test.v1.Counter") {
		t.Errorf("the provider has %d metrics, and the node writes\n%s", provided, written)
	}
}

func TestWithoutMetrics(t *testing.T) {
	if provided, written := metricsOfACall(t, cajun.WithoutMetrics()); provided != 0 || written != "" {
		t.Errorf("the provider has %d metrics, and the node writes\n%s", provided, written)
	}
}

// TestLoggerOfTheLeader checks that WithLogger reaches leader.Config.Logger.
func TestLoggerOfTheLeader(t *testing.T) {
	var log bytes.Buffer
	harness.FakeTime(t, func(t *testing.T) {
		neutral.Start(t, 1, cajun.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		time.Sleep(time.Minute) // of fake time, in which the node is elected
	})
	if !strings.Contains(log.String(), "this node is the leader") {
		t.Errorf("the log is\n%s", &log)
	}
}
