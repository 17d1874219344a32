package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// This file adds workflows to the load. They have children, and last while a node is replaced.

// largeBytes is the size of a request that is stored apart from its workflow.
const largeBytes = 200 << 10

const sagaVersion = 1

type (
	// words is each request, and the state of a saga: what has happened to it so far.
	words       = wrapperspb.StringValue
	sagaProcess = cajun.Process[*words]
)

// sagas describes a kind whose workflow Run awaits the workflow Ask of a second actor, which waits for Note, also if it is cancelled.
type sagas struct {
	kind      *cajun.Kind
	run       *cajun.OneWay[*words]
	ask, note *cajun.Method[*words, *words]
}

func newSagas(version uint32) sagas {
	kind := &cajun.Kind{Name: fmt.Sprint("update.v1.Saga", version), Shards: 16, Delivery: guarantee.ExactlyOnce}
	return sagas{
		kind: kind,
		run:  cajun.NewOneWay[*words](kind, "Run", cajun.MethodOptions{Version: version}),
		ask:  cajun.NewMethod[*words, *words](kind, "Ask", cajun.MethodOptions{Version: version, Process: true}),
		note: cajun.NewMethod[*words, *words](kind, "Note", cajun.MethodOptions{}),
	}
}

// sagaPid stands for a generated Pid, because Await and Cancel take only its methods.
type sagaPid struct {
	sagas sagas
	actor cajun.Pid
}

func (s sagas) pid(from cajun.Caller, key string) sagaPid {
	return sagaPid{s, cajun.NewPid(from, s.kind, key)}
}

func (p sagaPid) Run(ctx context.Context, r *words) error { return p.sagas.run.Send(ctx, p.actor, r) }

func (p sagaPid) Ask(ctx context.Context, r *words) (*words, error) {
	return p.sagas.ask.Call(ctx, p.actor, r)
}

// Note adds a text to the state, and returns that.
func (p sagaPid) Note(ctx context.Context, r *words) (*words, error) {
	return p.sagas.note.Call(ctx, p.actor, r)
}

func (s sagas) host() cajun.Option {
	parent := func(p *sagaProcess, r *words) error {
		return runSaga(p, r, func() error {
			_, err := cajun.Await(p, "child", s.pid(p, p.Key()+"-child").Ask, r)
			return err
		})
	}
	child := func(p *sagaProcess, r *words) (*words, error) {
		return new(words), runSaga(p, r, func() error {
			p.Compensate(func(p *sagaProcess) error { return awaitApproval(p, "approval of the refund") })
			p.Compensate(func(p *sagaProcess) error { return noteTurn(p, "refund", "refunding ") })
			return awaitApproval(p, "approval")
		})
	}
	note := func(log *words, _ context.Context, r *words) (*words, error) {
		log.Value += r.GetValue()
		return wrapperspb.String(log.GetValue()), nil
	}
	return cajun.HostWithState(s.kind, func(_ *cajun.Self, log *words) (*words, error) { return log, nil },
		cajun.HandleProcess(s.run, parent), cajun.HandleProcessWithReply(s.ask, child), cajun.Handle(s.note, note))
}

func noteTurn(p *sagaProcess, name, text string) error {
	return p.Turn(name, func(_ context.Context, log *words) error {
		log.Value += text
		return nil
	})
}

func awaitApproval(p *sagaProcess, name string) error {
	cajun.Wait(p, name, cajun.NoLimit, func(log *words) (bool, bool) { return true, strings.Contains(log.GetValue(), "approved") })
	return nil
}

// runSaga notes each turn, with the version of the workflow and the size of its request.
func runSaga(p *sagaProcess, r *words, wait func() error) error {
	turn := func(p *sagaProcess, name string) error {
		return noteTurn(p, name, sagaTurn(name, p.Version(), len(r.GetValue())))
	}

	p.Compensate(func(p *sagaProcess) error { return turn(p, "undo") })
	if err := turn(p, "book"); err != nil {
		return err
	}
	if err := wait(); err != nil {
		return err
	}
	return turn(p, "close")
}

func sagaTurn(name string, version, size int) string {
	return fmt.Sprintf("%s@%d/%d ", name, version, size)
}

// saga is a parent with its child.
type saga struct {
	parent, child sagaPid
	version, size int
	isCancelled   bool
}

// traveller starts and ends sagas that nobody else calls.
type traveller struct {
	node *cajun.Node
	key  string
	// open has the sagas that wait, cancelled those that wait in a compensation, and ending those that are approved.
	open, cancelled, ending []saga
}

// turnOver advances the sagas, and starts one of each sort.
func (t *traveller) turnOver(ctx context.Context) error {
	if err := t.advance(ctx); err != nil {
		return err
	}

	kind := newSagas(sagaVersion)
	for _, size := range []int{1, largeBytes} {
		for _, isCancelled := range []bool{false, true} {
			key := fmt.Sprint(t.key, "-", len(t.open)+len(t.cancelled)+len(t.ending))
			s := saga{kind.pid(t.node, key), kind.pid(t.node, key+"-child"), sagaVersion, size, isCancelled}
			if err := s.parent.Run(ctx, wrapperspb.String(strings.Repeat("x", size))); err != nil {
				return err
			}
			t.open = append(t.open, s)
		}
	}
	return nil
}

// advance approves the cancelled sagas, and approves or cancels the open ones. So a cancellation also lasts while a node is replaced.
func (t *traveller) advance(ctx context.Context) error {
	toApprove := t.cancelled
	t.cancelled = nil
	for _, s := range t.open {
		if err := s.child.awaitLog(ctx, s.turn("book")); err != nil {
			return err
		}
		if !s.isCancelled {
			toApprove = append(toApprove, s)
			continue
		}
		if err := cajun.Cancel(ctx, s.parent.Run); err != nil {
			return err
		}
		t.cancelled = append(t.cancelled, s)
	}
	t.open = nil

	for _, s := range toApprove {
		if err := s.approve(ctx); err != nil {
			return err
		}
		t.ending = append(t.ending, s)
	}
	return nil
}

// audit ends all sagas, and checks that each turn has run once, with the whole request.
func (t *traveller) audit(ctx context.Context) error {
	for len(t.open)+len(t.cancelled) > 0 {
		if err := t.advance(ctx); err != nil {
			return err
		}
	}

	for _, s := range t.ending {
		parent := s.turn("book") + s.turn("close")
		child := s.turn("book") + "approved " + s.turn("close")
		if s.isCancelled {
			parent = s.turn("book") + s.turn("undo")
			child = s.turn("book") + "refunding approved " + s.turn("undo")
		}
		if err := errors.Join(s.parent.awaitLog(ctx, parent), s.child.awaitLog(ctx, child)); err != nil {
			return err
		}
	}
	return nil
}

func (s saga) turn(name string) string { return sagaTurn(name, s.version, s.size) }

// approve lets the child go on. If the saga is cancelled, it first waits until the child knows that.
func (s saga) approve(ctx context.Context) error {
	if s.isCancelled {
		if err := s.child.awaitLog(ctx, s.turn("book")+"refunding "); err != nil {
			return err
		}
	}
	_, err := s.child.Note(ctx, wrapperspb.String("approved "))
	return err
}

func (p sagaPid) awaitLog(ctx context.Context, want string) error {
	return settle(func() error {
		log, err := p.Note(ctx, new(words))
		if err == nil && log.GetValue() != want {
			return fmt.Errorf("%v has the log %q, want %q", p.actor, log.GetValue(), want)
		}
		return err
	})
}
