package turns

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// watchBound is the number in docs/limits.md.
const watchBound = 262_144

type boundedDraft struct {
	text  string
	reads *atomic.Int64
}

func (d *boundedDraft) Append(_ context.Context, r *livev1.Text) (*livev1.Text, error) {
	d.text += r.GetText()
	return r, nil
}

func (d *boundedDraft) Get(context.Context, *livev1.Text) (*livev1.Text, error) {
	d.reads.Add(1)
	return &livev1.Text{Text: d.text}, nil
}

// startDrafts starts a node and a client. reads counts the runs of Get.
func startDrafts(t *testing.T) (host, client *cajun.Node, reads *atomic.Int64) {
	reads = new(atomic.Int64)
	c := cajuntest.Start(t, 1, livev1cajun.HostDraft(func(*cajun.Self) (*boundedDraft, error) { return &boundedDraft{reads: reads}, nil }))
	return c.Node(0), c.Client(), reads
}

// watchDraft begins a watch, and takes its first result.
func watchDraft(t *testing.T, from *cajun.Node, key string) (*dispatch.Reader, error) {
	t.Helper()
	read, err := dispatch.CaptureRead(t.Context(), livev1cajun.NewDraftPid(from, key).Get, new(livev1.Text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := dispatch.Watch(t.Context(), read, sleep.NewBell())
	if err != nil {
		return nil, err
	}
	return r, r.Next(t.Context()).Err
}

func TestWatchesOfANodeAreBounded(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		host, _, _ := startDrafts(t)
		readers, _ := dispatch.WatchCounts(dispatch.Of(extend.Engine(host)))
		readers.Store(watchBound - 1)
		for range 2 { // neither the end of a watch nor a refusal keeps a place
			last, err := watchDraft(t, host, "a")
			if err != nil {
				t.Fatal(err)
			}
			if _, err := watchDraft(t, host, "b"); connect.CodeOf(err) != connect.CodeResourceExhausted || !strings.Contains(err.Error(), "262144") {
				t.Fatalf("a watch above the bound has the error %v", err)
			}
			last.Close()
		}
	})
}

func TestFeedsAboveTheBoundOfQuestionsPoll(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		host, client, reads := startDrafts(t)
		runsIn := func(d time.Duration) int64 {
			before := reads.Load()
			<-time.After(d)
			synctest.Wait()
			return reads.Load() - before
		}
		_, questions := dispatch.WatchCounts(dispatch.Of(extend.Engine(host)))
		const others = watchBound - 2 // a question counts for a moment after its answer, when the next one may already come
		questions.Store(others)
		r, err := watchDraft(t, client, "a")
		if runs := runsIn(10 * time.Second); err != nil || runs != 0 {
			t.Fatalf("within the bound, the feed has run %d times without a change, with the error %v", runs, err)
		}
		questions.Add(2)
		runsIn(time.Minute) // its open question ends
		if runs := runsIn(20 * time.Second); runs < 15 || runs > 80 {
			t.Errorf("above the bound, the feed has run %d times in 20 s", runs)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 1100*time.Millisecond)
		defer cancel()
		if _, err := livev1cajun.NewDraftPid(client, "a").Append(ctx, &livev1.Text{Text: "new"}); err != nil {
			t.Fatal(err)
		}
		if u := r.Next(ctx); u.Err != nil || u.Reply.(*livev1.Text).GetText() != "new" {
			t.Errorf("above the bound, the feed has the result %v, %v", u.Reply, u.Err)
		}
		questions.Add(-2)
		runsIn(2 * time.Second)
		if runs := runsIn(time.Minute); runs != 0 {
			t.Errorf("the feed has run %d times after a place was free", runs)
		}
		r.Close()
		runsIn(time.Second)
		if questions.Load() != others {
			t.Errorf("%d questions are left", questions.Load()-others)
		}
	})
}
