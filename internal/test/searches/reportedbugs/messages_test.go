//go:build slow

package reportedbugs

import (
	"context"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	pb "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1"
	actors "github.com/cajun-go/cajun/internal/test/support/gen/reported/v1/reportedv1cajun"
)

// overtakenOpening opens a journal by a message, and tells a sensor about it. The reading of the sensor can arrive first, because
// messages of different senders have no order.
// After https://discuss.lightbend.com/t/does-getting-started-guide-iot-example-rely-on-transitive-message-ordering/8308
func overtakenOpening(s *cajuntest.Sim, mended bool) {
	client := s.Start(3,
		actors.HostHub(func(self *cajun.Self, state *pb.HubState) (*hub, error) { return &hub{self, state, mended}, nil }),
		actors.HostSensor(func(self *cajun.Self, state *pb.SensorState) (*sensor, error) { return &sensor{self, state}, nil }),
		actors.HostJournal(func(_ *cajun.Self, state *pb.JournalState) (*journal, error) { return &journal{state}, nil }))
	s.Go("ann", func(ctx context.Context) {
		_, err := actors.NewHubPid(client, "house").Connect(ctx, &empty{})
		check(s, err)
	})
	s.Settle(time.Minute)
	if got := read(s, actors.NewJournalPid(client, "kitchen").Get).GetReadings(); got != 1 {
		s.Errorf("the journal has %d readings", got)
	}
}

type hub struct {
	self   *cajun.Self
	state  *pb.HubState
	mended bool
}

func (h *hub) Connect(ctx context.Context, _ *empty) (_ *empty, err error) {
	h.state.Connected = true
	if kitchen := actors.NewJournalPid(h.self, "kitchen"); h.mended {
		_, err = kitchen.Open(ctx, &empty{})
	} else {
		err = kitchen.OpenLater(ctx, &empty{})
	}
	if err != nil {
		return nil, err
	}
	return &empty{}, actors.NewSensorPid(h.self, "heat").Attach(ctx, &pb.Name{Text: "kitchen"})
}

type sensor struct {
	self  *cajun.Self
	state *pb.SensorState
}

func (s *sensor) Attach(ctx context.Context, name *pb.Name) error {
	s.state.Journal = name.GetText()
	return actors.NewJournalPid(s.self, name.GetText()).Record(ctx, &empty{})
}

type journal struct{ state *pb.JournalState }

func (j *journal) Open(ctx context.Context, r *empty) (*empty, error) {
	return &empty{}, j.OpenLater(ctx, r)
}

func (j *journal) OpenLater(context.Context, *empty) error {
	j.state.Open = true
	return nil
}

func (j *journal) Record(context.Context, *empty) error {
	if j.state.GetOpen() {
		j.state.Readings++
	}
	return nil
}

func (j *journal) Get(context.Context, *empty) (*pb.JournalState, error) { return j.state, nil }

// earlyReceipt takes the callback of a carrier only after the process has noted that it waits. The carrier can call back before the
// step that has asked it is over.
// After https://github.com/Azure/azure-functions-durable-extension/issues/573
func earlyReceipt(s *cajuntest.Sim, mended bool) {
	submitted := make(chan struct{})
	client := s.Start(3, actors.HostLetter(func(_ *cajun.Self, state *pb.LetterState) (*letter, error) {
		return &letter{state, mended}, nil
	}, mailroom{outside(s, "submit", sync.OnceFunc(func() { close(submitted) }))}))
	pid := actors.NewLetterPid(client, "17")
	s.Go("ann", func(ctx context.Context) { check(s, pid.Send(ctx, &empty{})) })
	s.Go("carrier", func(ctx context.Context) {
		select {
		case <-submitted:
			s.Sleep(ctx, time.Second)
			check(s, pid.Receipt(ctx, &empty{}))
		case <-ctx.Done():
		}
	})
	s.Settle(2 * time.Hour)
	if got := read(s, pid.Get).GetStatus(); got != "delivered" {
		s.Errorf("the letter is %s", got)
	}
}

type letter struct {
	state  *pb.LetterState
	mended bool
}

func (l *letter) Receipt(context.Context, *empty) error {
	if l.mended || l.state.GetStatus() == "submitted" {
		l.state.Receipt = true
	}
	return nil
}

func (l *letter) Get(context.Context, *empty) (*pb.LetterState, error) { return l.state, nil }

type mailroom struct{ submit step }

func (m mailroom) Send(p *cajun.Process[*letter], _ *empty) error {
	mark := func(status string) error {
		return p.Turn(status, func(_ context.Context, l *letter) error {
			l.state.Status = status
			return nil
		})
	}
	if err := p.Step("submit", m.submit); err != nil {
		return err
	}
	if err := mark("submitted"); err != nil {
		return err
	}
	if _, ok := cajun.Wait(p, "receipt", time.Hour, func(l *letter) (bool, bool) { return true, l.state.GetReceipt() }); !ok {
		return mark("lost")
	}
	return mark("delivered")
}
