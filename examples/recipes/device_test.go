package recipes

import (
	"context"
	"iter"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

func TestDeviceGoesOffline(t *testing.T) {
	inCluster(t, recipesv1cajun.HostThermostat(newThermostat), func(t *testing.T, c *cajuntest.Cluster) {
		twin := recipesv1cajun.NewThermostatPid(c.Client(), "t-1")
		online := func() int64 {
			return int64(must(recipesv1cajun.ThermostatsByOnline(c.Client()).Is(true).Count(t.Context()))(t))
		}
		for range 4 {
			must(twin.Report(t.Context(), &recipesv1.Temperature{Celsius: 19}))(t)
			time.Sleep(20 * time.Second)
			wantEqual(t, "devices online 20 s after a report", online(), 1)
		}

		crash(c, twin)
		time.Sleep(15 * time.Second)
		wantEqual(t, "devices online after 35 s and a crash", online(), 0)
	})
}

func TestDeviceGetsCommands(t *testing.T) {
	inCluster(t, recipesv1cajun.HostThermostat(newThermostat), func(t *testing.T, c *cajuntest.Cluster) {
		twin := recipesv1cajun.NewThermostatPid(c.Client(), "t-1")
		must(twin.Report(t.Context(), &recipesv1.Temperature{Celsius: 19}))(t)
		must(twin.SetTarget(t.Context(), &recipesv1.Temperature{Celsius: 21}))(t)
		crash(c, twin)

		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		next, stop := iter.Pull2(cajun.Watch(ctx, twin.Target, &emptypb.Empty{}))
		defer stop()
		target, err, _ := next()
		check(t, err)
		wantEqual(t, "the target that was set before the device connected", target.GetCelsius(), 21)

		must(twin.Report(t.Context(), &recipesv1.Temperature{Celsius: 20}))(t)
		must(twin.SetTarget(t.Context(), &recipesv1.Temperature{Celsius: 17}))(t)
		target, err, _ = next()
		check(t, err)
		wantEqual(t, "the next target", target.GetCelsius(), 17)
	})
}
