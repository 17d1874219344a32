package messages

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
)

func TestDeletionRemovesLimits(t *testing.T) {
	option := limits{Rate: 3, Per: time.Minute}
	own := limits{Rate: 1, Per: time.Hour}
	for name, remove := range map[string]func(*clerks){
		"handler": func(w *clerks) { w.inActor("w", func(ctx context.Context, c *clerk) error { return c.Delete(ctx) }) },
		"same turn": func(w *clerks) {
			w.inActor("w", func(ctx context.Context, c *clerk) error {
				return errors.Join(cajun.QueueOf(w.to(c, 0)).SetLimits(ctx, limits{Rate: 2, Per: day}), c.Delete(ctx))
			})
		},
		"operator": func(w *clerks) {
			_, err := extend.Engine(w.Node(w.node)).Admin().DeleteActor(w.TB.Context(), &adminv1.DeleteActorRequest{Kind: w.kind.Name, Key: "w"})
			w.Must(err)
		},
		"ttl": func(w *clerks) { w.Advance(12 * day) },
	} {
		t.Run(name, func(t *testing.T) {
			withClerks(t, func(w *clerks) {
				w.adjust = func(p *clerkProgram) { p.kind.TTL = 10 * day }
				w.deploy(queued(cajun.QueueOptions{Rate: option.Rate, Per: option.Per}))
				w.limit(own)
				w.Advance(5 * day)
				w.wantLimits(w.method(0), own)
				remove(w)
				w.wantLimits(w.method(0), option)
				w.addMany(1, 4)
				w.want(time.Second, 1, 2, 3)
			})
		})
	}
}
