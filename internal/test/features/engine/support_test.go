package engine_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
)

// stage holds the data that a test shares with its actors.
type stage struct {
	mu sync.Mutex
	// runs counts the runs of handlers by the key of the actor.
	runs map[string]int
	// acts holds the actions of handlers by the script of the request.
	acts map[string]func(context.Context, *cajun.Self) error
	// streams holds the iterators of streams by the script of the request.
	streams map[string]func(context.Context) iter.Seq2[*probev1.AddReply, error]
	// seen lists the calls whose handlers ran.
	seen []cajun.Call
	// hook runs when a counter is activated.
	hook func(context.Context, *cajun.Self) error
	// leaving runs in OnPassivate of an echo.
	leaving func(key string)
	// hooks lists the activations and passivations in order.
	hooks []string
	// instances has the contexts of the counters whose ends are not in hooks yet, by key. It is nil before followCounters.
	instances map[string][]context.Context
}

func newStage() *stage {
	return &stage{runs: map[string]int{}, acts: map[string]func(context.Context, *cajun.Self) error{}, streams: map[string]func(context.Context) iter.Seq2[*probev1.AddReply, error]{}}
}

// on makes handlers run f if the script or text of the request is name.
func (s *stage) on(name string, f func(context.Context, *cajun.Self) error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.acts[name] = f
}

// onWatch makes Watch return the events of f if the script of the request is name.
func (s *stage) onWatch(name string, f func(ctx context.Context) iter.Seq2[*probev1.AddReply, error]) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.streams[name] = f
}

func (s *stage) play(ctx context.Context, self *cajun.Self, script string) error {
	call, _ := cajun.CallFrom(ctx)
	s.mu.Lock()
	s.runs[self.Key()]++
	s.seen = append(s.seen, call)
	f := s.acts[script]
	s.mu.Unlock()
	if f == nil {
		return nil
	}
	return f(ctx, self)
}

func (s *stage) runsOf(key string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.runs[key]
}

func (s *stage) calls() []cajun.Call {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]cajun.Call(nil), s.seen...)
}

func (s *stage) note(hook string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hooks = append(s.hooks, hook)
}

// followCounters makes hooks list the ends of the counters that are activated from now on. Counters have a state, and so no OnPassivate.
func (s *stage) followCounters() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.instances = map[string][]context.Context{}
}

// noteActivation lists the activation of a counter, behind the ends of its earlier instances.
func (s *stage) noteActivation(self *cajun.Self) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.noteEnds()
	s.hooks = append(s.hooks, "+"+self.Key())
	if s.instances != nil {
		s.instances[self.Key()] = append(s.instances[self.Key()], self.Context())
	}
}

// noteEnds lists the counters that were passivated, deleted or moved since its last call. With context.AfterFunc, the next activation
// could come first. The caller holds s.mu.
func (s *stage) noteEnds() {
	for key, instances := range s.instances {
		var living []context.Context
		for _, ctx := range instances {
			cause := context.Cause(ctx)
			mentions := func(word string) bool { return strings.Contains(cause.Error(), word) }
			if cause == nil {
				living = append(living, ctx)
			} else if mentions("passivated") || mentions("deleted") || mentions("moving") {
				s.hooks = append(s.hooks, "-"+key)
			}
		}
		s.instances[key] = living
	}
}

func (s *stage) noted() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.noteEnds()
	return strings.Join(s.hooks, " ")
}

// options returns an option that hosts both kinds of actors.
func (s *stage) options() cajun.Option {
	return cajun.Options(
		probev1cajun.HostCounter(func(self *cajun.Self, st *probev1.CounterState) (*counter, error) {
			return &counter{stage: s, self: self, state: st}, nil
		}),
		probev1cajun.HostEcho(func(self *cajun.Self) (*echo, error) {
			return &echo{stage: s, self: self}, nil
		}),
	)
}

// counter is an actor with durable state.
type counter struct {
	stage *stage
	self  *cajun.Self
	state *probev1.CounterState
	sums  cajun.Topic[*probev1.AddReply]
}

func (c *counter) OnActivate(ctx context.Context) error {
	c.stage.noteActivation(c.self)
	if c.stage.hook != nil {
		return c.stage.hook(ctx, c.self)
	}
	return nil
}

// beforeChange begins a script of Add that runs before the change of the state.
const beforeChange = "first "

func (c *counter) Add(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	if script, isFirst := strings.CutPrefix(r.GetScript(), beforeChange); isFirst {
		if err := c.stage.play(ctx, c.self, script); err != nil {
			return nil, err
		}
		r = &probev1.AddRequest{Amount: r.GetAmount()}
	}
	c.state.Sum += r.GetAmount()
	c.state.Runs++
	for k, v := range r.GetLabels() {
		if c.state.ByLabel == nil {
			c.state.ByLabel = map[string]int64{}
		}
		c.state.ByLabel[k] += v
	}
	if err := c.stage.play(ctx, c.self, r.GetScript()); err != nil {
		return nil, err
	}
	reply := &probev1.AddReply{Sum: c.state.Sum, Runs: c.state.Runs, ByLabel: c.state.ByLabel}
	switch r.GetScript() {
	case "huge":
		reply.Padding = make([]byte, link.DefaultMaxMessage+1)
	case "nil":
		return nil, nil
	case "grow":
		c.state.ByLabel = map[string]int64{strings.Repeat("x", 2<<20): 1}
	case "garbled state":
		c.state.ByLabel = map[string]int64{"M\xfcnchen": 1}
	case "garbled reply":
		reply.ByLabel = map[string]int64{"M\xfcnchen": 1}
	case "scribble":
		r.Amount = -1
	}
	return reply, c.sums.Publish(ctx, &probev1.AddReply{Sum: c.state.Sum, Runs: c.state.Runs})
}

func (c *counter) AddSure(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	return c.Add(ctx, r)
}

func (c *counter) AddOnce(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	return c.Add(ctx, r)
}

func (c *counter) Get(ctx context.Context, r *probev1.GetRequest) (*probev1.AddReply, error) {
	if r.GetScript() == "scribble" {
		c.state.Sum = -1
	}
	if err := c.stage.play(ctx, c.self, r.GetScript()); err != nil {
		return nil, err
	}
	return &probev1.AddReply{Sum: c.state.Sum, Runs: c.state.Runs}, nil
}

func (c *counter) Watch(ctx context.Context, r *probev1.GetRequest) (iter.Seq2[*probev1.AddReply, error], error) {
	if err := c.stage.play(ctx, c.self, r.GetScript()); err != nil {
		return nil, err
	}
	c.stage.mu.Lock()
	f := c.stage.streams[r.GetScript()]
	c.stage.mu.Unlock()
	if f != nil {
		return f(ctx), nil
	}
	return c.sums.Subscribe(ctx, &probev1.AddReply{Sum: c.state.Sum, Runs: c.state.Runs}), nil
}

func (c *counter) Note(ctx context.Context, r *probev1.AddRequest) error {
	_, err := c.Add(ctx, r)
	return err
}

func (c *counter) NoteSure(ctx context.Context, r *probev1.AddRequest) error { return c.Note(ctx, r) }
func (c *counter) NoteSlow(ctx context.Context, r *probev1.AddRequest) error { return c.Note(ctx, r) }
func (c *counter) NoteOnce(ctx context.Context, r *probev1.AddRequest) error { return c.Note(ctx, r) }

// echo is an actor without state.
type echo struct {
	stage *stage
	self  *cajun.Self
	last  *probev1.EchoRequest
}

func (e *echo) OnPassivate(context.Context) error {
	e.stage.note("-" + e.self.Key())
	if e.stage.leaving != nil {
		e.stage.leaving(e.self.Key())
	}
	return nil
}

func (e *echo) Echo(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	e.last = r
	if err := e.stage.play(ctx, e.self, r.GetText()); err != nil {
		return nil, err
	}
	return &probev1.EchoReply{Text: r.GetText(), Payload: r.GetPayload()}, nil
}

func (e *echo) EchoSure(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	return e.Echo(ctx, r)
}

func (e *echo) EchoOnce(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	return e.Echo(ctx, r)
}

func (e *echo) EchoShared(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	return e.Echo(ctx, r)
}

func (e *echo) EchoQuick(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	return e.Echo(ctx, r)
}

func (e *echo) EchoKey(ctx context.Context, r *probev1.KeyRequest) (*probev1.EchoReply, error) {
	return e.Echo(ctx, &probev1.EchoRequest{Text: r.GetActor()})
}

func (e *echo) EchoNumber(ctx context.Context, r *probev1.NumberRequest) (*probev1.EchoReply, error) {
	return e.Echo(ctx, &probev1.EchoRequest{Text: fmt.Sprint(r.GetActor())})
}

func (e *echo) EchoColor(ctx context.Context, r *probev1.ColorRequest) (*probev1.EchoReply, error) {
	return e.Echo(ctx, &probev1.EchoRequest{Text: r.GetActor().String()})
}

func (e *echo) Note(ctx context.Context, r *probev1.EchoRequest) error {
	_, err := e.Echo(ctx, r)
	return err
}

func (e *echo) NoteSure(ctx context.Context, r *probev1.EchoRequest) error {
	return e.Note(ctx, r)
}

// stepLimit returns the time limit for one step of a test.
func stepLimit() time.Duration {
	if inBubble() {
		return 10 * time.Minute
	}
	return 20 * time.Second
}

// testContext returns a context that ends after stepLimit.
func testContext(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), stepLimit())
	t.Cleanup(cancel)
	return ctx
}

// eventually is harness.Until with stepLimit.
func eventually(t testing.TB, what string, holds func() bool) {
	t.Helper()
	harness.Until(t, stepLimit(), what, holds)
}

// wantOutcome checks the outcome of an error, and that its text contains the mentions.
func wantOutcome(t testing.TB, err error, outcome guarantee.Outcome, mentions ...string) {
	t.Helper()
	if err == nil {
		t.Fatalf("got no error, want an error with outcome %v", outcome)
	}
	if got := cajun.OutcomeOf(err); got != outcome {
		t.Errorf("the error has the outcome %v, want %v: %v", got, outcome, err)
	}
	for _, m := range mentions {
		if !strings.Contains(err.Error(), m) {
			t.Errorf("the error does not mention %q: %v", m, err)
		}
	}
}

var errRehearsed = errors.New("the test asked for this error")

// rounds is thorough.Rounds for simulations. The race detector makes them ten times as slow, so it always gets few rounds.
func rounds(few, many int) int {
	if bubble.RaceDetector {
		many = few
	}
	return thorough.Rounds(few, many)
}
