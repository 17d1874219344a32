package gateway_test

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// sequence gets increasing amounts. Its state counts the commits of each, and notes those that came after a higher one.
type sequence struct {
	probev1cajun.UnimplementedCounter
	state *probev1.CounterState
}

func (s *sequence) Note(_ context.Context, r *probev1.AddRequest) error {
	if r.GetScript() == "slow" { // the small mailbox overflows
		time.Sleep(20 * time.Millisecond)
	}
	if s.state.ByLabel == nil {
		s.state.ByLabel = map[string]int64{}
	}
	s.state.ByLabel[fmt.Sprint(r.GetAmount())]++
	if r.GetAmount() < s.state.GetSum() {
		s.state.ByLabel[fmt.Sprint("late ", r.GetAmount())] = s.state.GetSum()
	}
	s.state.Sum = max(s.state.GetSum(), r.GetAmount())
	return nil
}

func (s *sequence) NoteSure(ctx context.Context, r *probev1.AddRequest) error { return s.Note(ctx, r) }
func (s *sequence) NoteOnce(ctx context.Context, r *probev1.AddRequest) error { return s.Note(ctx, r) }

func (s *sequence) Add(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	return new(probev1.AddReply), s.Note(ctx, r)
}

func (s *sequence) AddSure(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	return s.Add(ctx, r)
}

func (s *sequence) AddOnce(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	return s.Add(ctx, r)
}

func (s *sequence) Get(context.Context, *probev1.GetRequest) (*probev1.AddReply, error) {
	return &probev1.AddReply{ByLabel: maps.Clone(s.state.GetByLabel())}, nil
}

// TestSocketKeepsOrder mixes calls and one-way calls of all levels, while the owners of their actors are drained and killed.
func TestSocketKeepsOrder(t *testing.T) {
	for n := range seed.Range(t, thorough.Rounds(4, 60)) {
		t.Run(fmt.Sprint("seed ", n), func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) { checkSocketOrder(t, seed.New(n, 0), n%2 == 0) })
		})
	}
}

func checkSocketOrder(t *testing.T, random seed.Random, gatewayHosts bool) {
	host := probev1cajun.HostCounter(func(_ *cajun.Self, s *probev1.CounterState) (*sequence, error) { return &sequence{state: s}, nil })
	c := cajuntest.Start(t, 0)
	if gatewayHosts {
		c.Add(host)
	} else {
		c.Add()
	}
	c.Add(host)
	c.Add(host)
	delay := func(next connect.ServerFunc) connect.ServerFunc { // without lanes, this would shuffle the frames
		return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
			time.Sleep(random.Below(2 * time.Millisecond))
			return next(ctx, spec, stream)
		}
	}
	s := servePipes(t, socketHandler(c.Node(0), gateway.WithInterceptors(delay))).open(t).greet()

	const frames, actors = 450, 3
	methods := []string{"Add", "Note", "AddSure", "NoteSure", "AddOnce", "NoteOnce"}
	sent := make([]string, frames+1)
	var sending sync.WaitGroup
	sending.Go(func() {
		for id := 1; id <= frames; id++ {
			sent[id] = methods[random.IntN(len(methods))]
			s.send(fmt.Sprintf(`{"type":"call","id":%d,"method":"probe.v1.Counter/%s","key":"%d","request":{"amount":%[1]d,"script":%[4]q}}`,
				id, sent[id], id%actors, []string{"slow", "", ""}[random.IntN(3)]))
			if random.IntN(10) == 0 {
				time.Sleep(random.Below(100 * time.Millisecond))
			}
		}
	})
	for round := range 4 {
		time.Sleep(random.Below(500 * time.Millisecond))
		victim := c.Owner(probev1cajun.NewCounterPid(c.Node(0), fmt.Sprint(round%actors)))
		if victim <= 0 {
			victim = c.Size() - 1
		}
		if round%2 == 1 {
			c.Kill(victim)
		} else if err := c.Node(victim).Drain(t.Context()); err != nil {
			t.Error(err)
		}
		c.Add(host)
	}
	sending.Wait()

	answers := make([]socketFrame, frames+1)
	for range frames {
		f := s.next()
		answers[f.ID] = f
	}
	time.Sleep(time.Minute)
	var commits [actors]map[string]int64
	for i := range commits {
		reply, err := probev1cajun.NewCounterPid(c.Node(0), fmt.Sprint(i)).Get(t.Context(), new(probev1.GetRequest))
		if err != nil {
			t.Fatal(err)
		}
		commits[i] = reply.GetByLabel()
	}

	succeeded := 0
	for id := 1; id <= frames; id++ {
		f := answers[id]
		count := commits[id%actors][fmt.Sprint(id)]
		overtaker := commits[id%actors][fmt.Sprint("late ", id)]
		if f.Error.Code == "" {
			succeeded++
		}
		switch {
		case overtaker != 0:
			t.Errorf("%s %d has overtaken %s %v", sent[overtaker], overtaker, sent[id], f)
		case f.Error.Code == "" && count == 0 && sent[id] != "Note",
			f.Error.Outcome == "NOT_EXECUTED" && count > 0,
			count > 1 && !strings.HasSuffix(sent[id], "Sure"):
			t.Errorf("%s %v has committed %d times", sent[id], f, count)
		}
	}
	if succeeded < frames/2 {
		t.Errorf("only %d of %d frames have succeeded", succeeded, frames)
	}
}
