package recipes

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

// TestHeartbeats converts twelve frames, of which each takes a second. The first attempt hangs after five frames, and the node of the
// second one crashes after eight.
func TestHeartbeats(t *testing.T) {
	const patience = 3 * time.Second
	var starts, hangs chan int64
	convert := func(ctx context.Context, _ string, from int64, beat func(int64) error) error {
		starts <- from
		for frame := from + 1; frame <= 12; frame++ {
			time.Sleep(time.Second)
			if err := beat(frame); err != nil {
				return err
			}
			if frame == 5 || frame == 8 {
				hangs <- frame
				<-ctx.Done()
				return ctx.Err()
			}
		}
		return nil
	}

	inCluster(t, recipesv1cajun.HostConversion(newConversion, converter{convert, patience}), func(t *testing.T, c *cajuntest.Cluster) {
		starts, hangs = make(chan int64, 10), make(chan int64, 10)
		ctx, video := t.Context(), recipesv1cajun.NewConversionPid(c.Client(), "video")
		frames := func() int64 { return must(video.GetProgress(ctx, &emptypb.Empty{}))(t).GetFrames() }
		run := cajun.ProcessOf(video.Run)
		check(t, video.Run(ctx, &emptypb.Empty{}))

		wantEqual(t, "progress of a running step", <-hangs, frames())
		hung := time.Now()
		wantEqual(t, "progress of the second attempt", <-hangs, frames())
		if took := time.Since(hung); took > 3*patience {
			t.Errorf("the step has gone on %v after it hung", took)
		}
		if status := must(run.Status(ctx))(t); !strings.Contains(status.Reason, errSilent.Error()) {
			t.Errorf("the status is %+v", status)
		}

		crash(c, video)
		check(t, run.Wait(ctx))
		must(video.Report(ctx, &recipesv1.Progress{Frames: 6}))(t)
		wantEqual(t, "frames after a late heartbeat", frames(), 12)
		wantEqual(t, "attempts", len(starts), 3)
		wantEqual(t, "their first frames", fmt.Sprint(<-starts, <-starts, <-starts), "0 5 8")
	})
}
