//go:build slow

package operate_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	actors "github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// TestStatusShowsFailingWork follows work from its first failure until it succeeds. A message is a dead letter in between.
func TestStatusShowsFailingWork(t *testing.T) {
	sorts := map[string]struct {
		method string
		start  func(c queueCluster)
	}{
		"message":         {"Plain", func(c queueCluster) { c.send(c.worker("w").Plain, 1) }},
		"element":         {"Loose", func(c queueCluster) { c.send(c.worker("w").Loose, 1) }},
		"strict element":  {"Strict", func(c queueCluster) { c.send(c.worker("w").Strict, 1) }},
		"queued workflow": {"Parallel", func(c queueCluster) { c.send(c.worker("w").Parallel, 1) }},
		"timer": {"Plain", func(c queueCluster) {
			err := actors.Schedule(c.t.Context(), c.worker("w").Plain, new(queuesv1.Job), actors.Timer{Name: "t", After: time.Second})
			if err != nil {
				c.t.Fatal(err)
			}
		}},
	}
	for name, work := range sorts {
		t.Run(name, func(t *testing.T) {
			c := startQueues(t)
			var isMended atomic.Bool
			c.Change(func(code *queues.Code) {
				code.Job = func(context.Context, queues.Run) error {
					if isMended.Load() {
						return nil
					}
					return errors.New("no price")
				}
			})
			work.start(c)

			for _, wait := range []time.Duration{5 * time.Second, 5 * time.Minute} {
				c.Advance(wait)
				c.want(0, "status", "Problems", work.method+" .*no price", "!(?s)no price.*no price")
				c.want(0, "status --token changes", "Problems", "!no price")
			}

			isMended.Store(true)
			c.Advance(5 * time.Minute)
			c.want(0, "status", "!Problems")
		})
	}
}
