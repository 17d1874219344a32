//go:build slow

package reportedbugs

import (
	"context"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	pb "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1"
	actors "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1/reportedv1cajun"
)

// staleIndex lets the jobs for one product run side by side. A slow one then overwrites the newer name in the search index.
// After https://github.com/ankane/searchkick/pull/651
func staleIndex(s *cajuntest.Sim, mended bool) {
	index := &searchIndex{s: s}
	client := s.Start(3, actors.HostProduct(func(self *cajun.Self, state *pb.ProductState) (*product, error) {
		return &product{actors.NewProductPid(self, self.Key()), state, mended}, nil
	}, index))
	s.Go("ann", func(ctx context.Context) {
		for _, name := range []string{"lamp", "desk lamp"} {
			_, err := actors.NewProductPid(client, "7").Rename(ctx, &pb.Name{Text: name})
			check(s, err)
			s.Sleep(ctx, time.Second)
		}
	})
	s.Settle(time.Minute)
	if index.name != "desk lamp" {
		s.Errorf("the index has the name %q", index.name)
	}
}

type product struct {
	pid    actors.ProductPid
	state  *pb.ProductState
	mended bool
}

func (p *product) Rename(ctx context.Context, name *pb.Name) (*empty, error) {
	p.state.Name = name.GetText()
	if p.mended {
		return &empty{}, p.pid.IndexInOrder(ctx, name)
	}
	return &empty{}, p.pid.Index(ctx, name)
}

type searchIndex struct {
	s       *cajuntest.Sim
	name    string
	version uint64
}

func (x *searchIndex) Index(p *cajun.Process[*product], name *pb.Name) error {
	return p.Step("write", func(ctx context.Context, _ string) error {
		return x.s.Outside(ctx, "index", func() { x.name = name.GetText() })
	})
}

// IndexInOrder also sends a version, because strict_order does not keep a paused node from writing after its successor.
func (x *searchIndex) IndexInOrder(p *cajun.Process[*product], name *pb.Name) error {
	return p.Step("write", func(ctx context.Context, _ string) error {
		version := cajun.AttemptID(ctx)
		return x.s.Outside(ctx, "index", func() {
			if version > x.version {
				x.name = name.GetText()
				x.version = version
			}
		})
	})
}

// orphanedLock keeps a mark against a second job, and clears it only after a success. If both attempts fail, which takes two faults,
// the course never gets a job again.
// After https://github.com/WikiEducationFoundation/WikiEduDashboard/issues/3048
func orphanedLock(s *cajuntest.Sim, mended bool) {
	client := s.Start(3, actors.HostCourse(func(self *cajun.Self, state *pb.CourseState) (*course, error) {
		return &course{actors.NewCoursePid(self, self.Key()), state}, nil
	}, importer{s, mended}))
	pid := actors.NewCoursePid(client, "biology")
	s.Go("ann", func(ctx context.Context) {
		_, err := pid.RequestImport(ctx, &empty{})
		check(s, err)
	})
	s.Settle(time.Minute)
	if read(s, pid.Get).GetImporting() {
		s.Error("the course refuses imports, although none runs")
	}
}

type course struct {
	pid   actors.CoursePid
	state *pb.CourseState
}

func (c *course) RequestImport(ctx context.Context, _ *empty) (*empty, error) {
	if c.state.GetImporting() {
		return &empty{}, nil
	}
	c.state.Importing = true
	return &empty{}, c.pid.Import(ctx, &empty{})
}

func (c *course) Get(context.Context, *empty) (*pb.CourseState, error) { return c.state, nil }

type importer struct {
	s      *cajuntest.Sim
	mended bool
}

func (i importer) Import(p *cajun.Process[*course], _ *empty) error {
	twice := p.With(cajun.StepOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 2}})
	if err := twice.Step("fetch", outside(i.s, "fetch", func() {})); err != nil && !i.mended {
		return nil // the next import fetches everything anyway
	}
	return p.Turn("unlock", func(_ context.Context, c *course) error {
		c.state.Importing = false
		return nil
	})
}
