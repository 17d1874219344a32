package queues_test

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
	for name, remove := range map[string]func(*site){
		"handler": func(s *site) { s.inActor("w", func(ctx context.Context, c *clerk) error { return c.Delete(ctx) }) },
		"same turn": func(s *site) {
			s.inActor("w", func(ctx context.Context, c *clerk) error {
				return errors.Join(cajun.QueueOf(s.to(c, 0)).SetLimits(ctx, limits{Rate: 2, Per: day}), c.Delete(ctx))
			})
		},
		"operator": func(s *site) {
			_, err := extend.Engine(s.Node(s.node)).Admin().DeleteActor(s.t.Context(), &adminv1.DeleteActorRequest{Kind: s.kind.Name, Key: "w"})
			s.check(err)
		},
		"ttl": func(s *site) { s.Advance(12 * day) },
	} {
		t.Run(name, func(t *testing.T) {
			atSite(t, func(s *site) {
				s.adjust = func(p *program) { p.kind.TTL = 10 * day }
				s.deploy(queued(cajun.QueueOptions{Rate: option.Rate, Per: option.Per}))
				s.limit(own)
				s.Advance(5 * day)
				s.wantLimits(s.method(0), own)
				remove(s)
				s.wantLimits(s.method(0), option)
				s.addMany(1, 4)
				s.want(time.Second, 1, 2, 3)
			})
		})
	}
}
