package recipes

import (
	"context"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

// thermostat is the digital twin in docs/realtime.md.
type thermostat struct {
	me    recipesv1cajun.ThermostatPid
	state *recipesv1.ThermostatState
}

func newThermostat(self *cajun.Self, state *recipesv1.ThermostatState) (*thermostat, error) {
	return &thermostat{recipesv1cajun.NewThermostatPid(self, self.Key()), state}, nil
}

func (t *thermostat) Report(ctx context.Context, r *recipesv1.Temperature) (*emptypb.Empty, error) {
	t.state.Celsius = r.Celsius
	t.state.Online = true
	timeout := cajun.Timer{Name: "offline", After: 30 * time.Second} // replaces the previous one
	return &emptypb.Empty{}, cajun.Schedule(ctx, t.me.MarkOffline, &emptypb.Empty{}, timeout)
}

func (t *thermostat) MarkOffline(context.Context, *emptypb.Empty) error {
	t.state.Online = false
	return nil
}

func (t *thermostat) SetTarget(_ context.Context, r *recipesv1.Temperature) (*emptypb.Empty, error) {
	t.state.TargetCelsius = r.Celsius
	return &emptypb.Empty{}, nil
}

func (t *thermostat) Target(context.Context, *emptypb.Empty) (*recipesv1.Temperature, error) {
	return &recipesv1.Temperature{Celsius: t.state.TargetCelsius}, nil
}
