package cajun_test

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"reflect"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link/connectlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	runtime "github.com/cajun-go/cajun/runtime"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// configOf returns the config of a node with these options. It starts no node.
func configOf(t *testing.T, opts ...cajun.Option) (config engine.Config) {
	t.Helper()
	enough := errors.New("the test has the config")
	read := cajun.WithRuntimeConfig(func(c *engine.Config) error { config = *c; return enough })
	if _, err := cajun.Start(t.Context(), append(opts, read)...); !errors.Is(err, enough) {
		t.Fatal(err)
	}
	config.Clock = nil // each config has a clock of its own
	return config
}

// TestOptionsWithValues checks that the old options configure a node like their successors, whose effects other tests check.
func TestOptionsWithValues(t *testing.T) {
	meta := memmeta.New()
	states := memstate.New()
	transport := connectlink.New()
	defer meta.Close()
	logger := slog.New(slog.DiscardHandler)
	secure := &tls.Config{ServerName: "a"}
	for name, twins := range map[string][2]cajun.Option{
		"Options":            {runtime.Options(cajun.WithName("a"), cajun.WithWeight(2)), cajun.Options(cajun.WithName("a"), cajun.WithWeight(2))},
		"WithAdvertise":      {runtime.WithAdvertise("localhost:1"), cajun.WithAdvertise("localhost:1")},
		"WithCallTimeout":    {runtime.WithCallTimeout(time.Hour), cajun.WithCallTimeout(time.Hour)},
		"WithClientOnly":     {runtime.WithClientOnly(), cajun.WithClientOnly()},
		"WithCluster":        {runtime.WithCluster("a"), cajun.WithCluster("a")},
		"WithDelivery":       {runtime.WithDelivery(guarantee.ExactlyOnce), cajun.WithDelivery(guarantee.ExactlyOnce)},
		"WithInsecureListen": {runtime.WithInsecureListen(), cajun.WithInsecureListen()},
		"WithLeaseTTL":       {runtime.WithLeaseTTL(time.Hour), cajun.WithLeaseTTL(time.Hour)},
		"WithListen":         {runtime.WithListen("localhost:1"), cajun.WithListen("localhost:1")},
		"WithLogger":         {runtime.WithLogger(logger), cajun.WithLogger(logger)},
		"WithMetadata":       {runtime.WithMetadata(meta), cajun.WithMetadata(meta)},
		"WithName":           {runtime.WithName("a"), cajun.WithName("a")},
		"WithState":          {runtime.WithState(states), cajun.WithState(states)},
		"WithTLS":            {runtime.WithTLS(secure), cajun.WithTLS(secure)},
		"WithTransport":      {runtime.WithTransport(transport), cajun.WithTransport(transport)},
		"WithWeight":         {runtime.WithWeight(2), cajun.WithWeight(2)},
	} {
		if got, want := configOf(t, twins[0]), configOf(t, twins[1]); !reflect.DeepEqual(got, want) || reflect.DeepEqual(got, configOf(t)) {
			t.Errorf("%s gives %+v, want %+v", name, got, want)
		}
	}
}

// TestOptionsWithFunctions checks that each old option adds its function to the right list.
func TestOptionsWithFunctions(t *testing.T) {
	pass := func(next runtime.Invoker) runtime.Invoker { return next }
	opened := ""
	c := configOf(t, runtime.WithInbound(pass), runtime.WithOutbound(pass, pass),
		runtime.WithService(func(*runtime.Node) (runtime.Service, error) { return nil, nil }),
		runtime.Host(&runtime.Kind{Name: "a.A"}, func(*runtime.Self) (int, error) { return 0, nil }),
		runtime.HostWithState(&runtime.Kind{Name: "a.B"}, func(*runtime.Self, *emptypb.Empty) (int, error) { return 0, nil }),
		runtime.WithStores(func(_ context.Context, cluster string) (metadata.Store, state.Store, func() error, error) {
			opened = cluster
			return nil, nil, nil, nil
		}))
	got := [...]int{len(c.Inbound), len(c.Outbound), len(c.Services), len(c.Hosts), len(c.OpenStores)}
	if want := [...]int{1, 2, 1, 2, 1}; got != want {
		t.Fatalf("the config has %v inbound and outbound interceptors, services, kinds and stores, want %v", got, want)
	}
	if _, _, _, err := c.OpenStores[0](t.Context(), "shop", nil); err != nil || opened != "shop" {
		t.Errorf("the stores of the cluster %q are opened: %v", opened, err)
	}
}
