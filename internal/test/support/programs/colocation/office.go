// Package colocation has actors with homes.
package colocation

import (
	"cmp"
	"context"
	"fmt"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	officev1 "github.com/cajun-go/cajun/internal/test/support/gen/office/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/office/v1/officev1cajun"
)

// Host returns the option that hosts all kinds.
func Host() cajun.Option {
	return cajun.Options(
		officev1cajun.HostOffice(newSum), officev1cajun.HostBoard(newSum),
		officev1cajun.HostDesk(func(self *cajun.Self, s *officev1.Count) (*desk, error) {
			return &desk{sum: sum{s}, self: self, rows: officev1cajun.NewDeskCollections(self)}, nil
		}, work{}),
	)
}

// sum implements Office and Board.
type sum struct{ state *officev1.Count }

func newSum(_ *cajun.Self, s *officev1.Count) (*sum, error) { return &sum{s}, nil }

func (s *sum) Add(ctx context.Context, r *officev1.AddRequest) (*officev1.Count, error) {
	s.state.N += r.GetN()
	return s.Get(ctx, nil)
}

func (s *sum) Get(context.Context, *emptypb.Empty) (*officev1.Count, error) {
	return proto.CloneOf(s.state), nil
}

func (s *sum) Tell(ctx context.Context, r *officev1.AddRequest) error {
	_, err := s.Add(ctx, r)
	return err
}

type desk struct {
	sum
	self *cajun.Self
	rows officev1cajun.DeskCollections
}

func (d *desk) Add(ctx context.Context, r *officev1.AddRequest) (*officev1.Count, error) {
	if err := d.rows.Lines.Append(ctx, &officev1.Line{N: r.GetN()}); err != nil {
		return nil, err
	}
	if _, err := officev1cajun.NewOfficePid(d.self, cmp.Or(r.GetOther(), d.self.Home())).Add(ctx, r); err != nil {
		return nil, err
	}
	return d.sum.Add(ctx, r)
}

// Get fails unless the lines have the sum that the state has.
func (d *desk) Get(ctx context.Context, r *emptypb.Empty) (*officev1.Count, error) {
	missing := d.state.GetN()
	for line, err := range d.rows.Lines.All(ctx) {
		if err != nil {
			return nil, err
		}
		missing -= line.GetN()
	}
	if missing != 0 {
		return nil, fmt.Errorf("the lines lack %d", missing)
	}
	return d.sum.Get(ctx, r)
}

func (d *desk) Tell(ctx context.Context, r *officev1.AddRequest) error {
	_, err := d.Add(ctx, r)
	return err
}

func (d *desk) Forward(ctx context.Context, r *officev1.AddRequest) (*emptypb.Empty, error) {
	return new(emptypb.Empty), officev1cajun.NewDeskPid(d.self, r.GetOther()).Tell(ctx, &officev1.AddRequest{N: r.GetN()})
}

type work struct{}

func (work) Work(p *cajun.Process[*desk], r *officev1.AddRequest) error {
	return p.Turn("add", func(ctx context.Context, d *desk) error { return d.Tell(ctx, r) })
}
