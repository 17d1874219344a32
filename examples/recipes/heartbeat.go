package recipes

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

type conversion struct{ progress *recipesv1.Progress }

func newConversion(_ *cajun.Self, progress *recipesv1.Progress) (*conversion, error) {
	return &conversion{progress}, nil
}

func (c *conversion) GetProgress(context.Context, *emptypb.Empty) (*recipesv1.Progress, error) {
	return proto.CloneOf(c.progress), nil
}

// Report keeps the highest number, because the heartbeat of an earlier attempt can arrive late.
func (c *conversion) Report(_ context.Context, r *recipesv1.Progress) (*emptypb.Empty, error) {
	c.progress.Frames = max(c.progress.Frames, r.GetFrames())
	return &emptypb.Empty{}, nil
}

type converter struct {
	// convert begins after the frame from. It calls beat whenever it has stored further frames, and returns an error when ctx ends.
	convert func(ctx context.Context, video string, from int64, beat func(frames int64) error) error
	// patience is the longest time without a heartbeat.
	patience time.Duration
}

var errSilent = errors.New("the conversion has sent no heartbeat in time")

func (c converter) Run(p *cajun.Process[*conversion], _ *emptypb.Empty) error {
	return p.Step("convert", func(ctx context.Context, key string) error {
		_ = key // a further attempt goes on at the checkpoint, and converting a frame twice does no harm
		ctx, cancel := context.WithCancelCause(ctx)
		defer cancel(nil)
		watchdog := time.AfterFunc(c.patience, func() { cancel(errSilent) })
		defer watchdog.Stop()

		me := recipesv1cajun.NewConversionPid(p, p.Key())
		checkpoint, err := me.GetProgress(ctx, &emptypb.Empty{})
		if err != nil {
			return err
		}
		err = c.convert(ctx, p.Key(), checkpoint.GetFrames(), func(frames int64) error {
			watchdog.Reset(c.patience)
			_, err := me.Report(ctx, &recipesv1.Progress{Frames: frames})
			return err
		})
		if err != nil && ctx.Err() != nil {
			return context.Cause(ctx) // operators see why the attempt has ended
		}
		return err
	})
}
