// Package laundry is an application with packed jobs, results of workflows with the option once, a long log, many timers and a kept error.
// It writes the stored data of releases, and later versions finish its work. So do not change the steps of a workflow.
package laundry

import (
	"context"
	"fmt"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	laundryv1 "github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1"
	"github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1/laundryv1cajun"
	"github.com/cajun-go/cajun/internal/test/released/workshop"
)

const (
	// AtOnce is the concurrency of Wash in the proto file.
	AtOnce = 32
	// EasyJobs is the number of the last Wash that ends in a jammed laundry.
	EasyJobs = 20
)

// Laundry is one program of the application.
type Laundry struct {
	// Name appears in notes and receipts, so a test sees which program has done the work.
	Name string
	// Ledger gets each attempt of the step of Wash.
	Ledger *workshop.Ledger
	// IsJammed keeps that step from returning, except in the first EasyJobs.
	IsJammed bool
}

// Host returns the option for a node that hosts laundries.
func (l Laundry) Host() cajun.Option {
	newShop := func(_ *cajun.Self, state *laundryv1.LaundryState) (*shop, error) {
		return &shop{state, l.Name}, nil
	}
	return laundryv1cajun.HostLaundry(newShop, l)
}

type shop struct {
	state   *laundryv1.LaundryState
	program string
}

type process = cajun.Process[*shop]

func (s *shop) note(number int64, program string) {
	s.state.Notes = append(s.state.Notes, &laundryv1.Note{Number: number, Program: program})
}

func (s *shop) Get(context.Context, *emptypb.Empty) (*laundryv1.LaundryState, error) {
	return s.state, nil
}

func (s *shop) Open(context.Context, *emptypb.Empty) (*laundryv1.LaundryState, error) {
	s.state.IsOpen = true
	return s.state, nil
}

func (s *shop) Pay(_ context.Context, n *laundryv1.Number) (*laundryv1.LaundryState, error) {
	s.note(n.GetValue(), s.program)
	return nil, cajun.Keep(refusal(s.program))
}

func (s *shop) Remind(_ context.Context, n *laundryv1.Number) error {
	s.note(n.GetValue(), s.program)
	return nil
}

// Wash is a job of the queue.
func (l Laundry) Wash(p *process, n *laundryv1.Number) error {
	err := p.Step("wash", func(ctx context.Context, key string) error {
		attempt := workshop.Attempt{Bench: p.Key(), Step: fmt.Sprint("wash ", n.GetValue()), Key: key, Outcome: workshop.Done}
		if !l.IsJammed || n.GetValue() <= EasyJobs {
			l.Ledger.Add(attempt)
			return nil
		}

		attempt.Outcome = workshop.Running
		l.Ledger.Add(attempt)
		<-ctx.Done()
		return ctx.Err()
	})
	if err != nil {
		return err
	}
	return p.Turn("fold", func(_ context.Context, s *shop) error {
		s.note(n.GetValue(), l.Name)
		return nil
	})
}

// Quote ends as its order says.
func (l Laundry) Quote(p *process, order *laundryv1.Order) (*laundryv1.Receipt, error) {
	receipt := &laundryv1.Receipt{Program: l.Name}
	switch order.GetEnding() {
	case laundryv1.Order_ENDING_LARGE_REPLY:
		receipt.Notes = workshop.LargeText()
	case laundryv1.Order_ENDING_ERROR:
		return nil, refusal(l.Name)
	case laundryv1.Order_ENDING_AFTER_WAIT:
		awaitOpening(p)
	}
	return receipt, nil
}

// Iron runs steps whose results have a number, waits, and notes these results.
func (l Laundry) Iron(p *process, last *laundryv1.Number) (*laundryv1.Receipt, error) {
	type shirt struct {
		Number  int64
		Program string
	}
	var shirts []shirt
	for n := int64(1); n <= last.GetValue(); n++ {
		ironed, err := cajun.Step(p, fmt.Sprint("shirt ", n), func(context.Context, string) (shirt, error) { return shirt{n, l.Name}, nil })
		if err != nil {
			return nil, err
		}
		shirts = append(shirts, ironed)
	}

	awaitOpening(p)
	err := p.Turn("hang up", func(_ context.Context, s *shop) error {
		for _, ironed := range shirts {
			s.note(ironed.Number, ironed.Program)
		}
		return nil
	})
	return &laundryv1.Receipt{Program: l.Name}, err
}

func awaitOpening(p *process) {
	cajun.Wait(p, "open", cajun.NoLimit, func(s *shop) (bool, bool) { return true, s.state.GetIsOpen() })
}

func refusal(program string) error {
	return connect.NewError(connect.CodeOutOfRange, "refused by "+program)
}
