package queues_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// site is a cluster with one node, whose program a test replaces.
type site struct {
	world
	*program
	node int
	// adjust changes each program before its start, and may be nil.
	adjust func(*program)

	mu sync.Mutex
	// errs has the errors of the jobs that fail, and began the begins of all runs.
	errs    map[int64]error
	began   []time.Time
	handler func(context.Context, *clerk) error
}

func atSite(t *testing.T, f func(s *site), opts ...cajun.Option) {
	t.Helper()
	t.Parallel()
	bubble.Test(t, func(t *testing.T) { f(newSite(t, opts...)) })
}

func newSite(t *testing.T, opts ...cajun.Option) *site {
	return &site{world: world{t: t, Cluster: neutral.Start(t, 0, opts...)}, node: -1, errs: make(map[int64]error)}
}

// deploy replaces the node by one whose methods have these rules.
func (s *site) deploy(all ...rules) {
	s.use(newProgram(func(ctx context.Context, job *queuesv1.Job) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.began = append(s.began, cajun.Now(ctx))
		return s.errs[job.GetNumber()]
	}, func(ctx context.Context, c *clerk, _ *queuesv1.Job) error {
		s.mu.Lock()
		handler := s.handler
		s.mu.Unlock()
		return handler(ctx, c)
	}, all...))
}

// use replaces the node by one with this program.
func (s *site) use(p *program) {
	s.program = p
	if s.adjust != nil {
		s.adjust(s.program)
	}
	old := s.node
	s.node = s.Add(s.host)
	if old >= 0 {
		s.check(s.Node(old).Drain(s.t.Context()))
	}
	s.client = s.Client()
}

// method returns a method of the actor for callers outside.
func (s *site) method(i int) method { return s.to(s.client, i) }

// fail lets the runs of some jobs return an error, which may be nil.
func (s *site) fail(err error, numbers ...int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, n := range numbers {
		s.errs[n] = err
	}
}

// inActor runs code as a handler of an actor.
func (s *site) inActor(key string, code func(context.Context, *clerk) error) {
	s.t.Helper()
	s.mu.Lock()
	s.handler = code
	s.mu.Unlock()
	_, err := s.call(s.t.Context(), cajun.NewPid(s.client, s.kind, key), job(1))
	s.check(err)
}

// addMany lets the actor add jobs to its first method.
func (s *site) addMany(first, last int64) {
	s.t.Helper()
	for numbers := range slices.Chunk(span(first, last), 200) {
		s.inActor("w", func(ctx context.Context, c *clerk) error {
			for _, n := range numbers {
				if err := s.to(c, 0)(ctx, job(n)); err != nil {
					return err
				}
			}
			return nil
		})
	}
}

// want lets some time pass, and compares the jobs that are done then.
func (s *site) want(after time.Duration, numbers ...int64) {
	s.t.Helper()
	s.Advance(after)
	got, err := s.program.done(s.t.Context(), s.client)
	s.check(err)
	if !slices.Equal(got, numbers) {
		s.t.Fatalf("the jobs that are done: %v, want %v", got, numbers)
	}
}

func (s *site) letters() (all []cajun.DeadLetter) {
	s.t.Helper()
	for letter, err := range s.client.DeadLetters(s.t.Context(), s.kind.Name) {
		s.check(err)
		all = append(all, letter)
	}
	return all
}

func queued(o cajun.QueueOptions) rules { return rules{queue: &o} }

func queuedProcess(o cajun.QueueOptions) rules { return rules{queue: &o, isProcess: true} }

func TestOptionIsAdded(t *testing.T) {
	atSite(t, func(s *site) {
		s.deploy(rules{maxAttempts: 1})
		s.fail(errAway, 6)
		s.send(s.method(0), 6) // a dead letter that is given up
		s.want(0)
		s.deploy(rules{})
		s.fail(cajun.RetryIn(errAway, time.Hour), 1)
		s.send(s.method(0), 1) // a dead letter that is retried
		s.want(0)
		s.fail(cajun.RetryIn(errAway, 50*time.Second), 2)
		s.send(s.method(0), 2, 3) // messages that wait
		s.check(cajun.Schedule(s.t.Context(), s.method(0), job(5), cajun.Timer{Name: "t", After: 2 * time.Hour}))
		s.want(0)

		s.deploy(queued(cajun.QueueOptions{StrictOrder: true}))
		s.fail(nil, span(1, 6)...)
		s.pause(s.method(0))
		s.send(s.method(0), 4)
		s.want(3 * time.Hour)
		s.check(s.client.Resend(s.t.Context(), s.letters()[0]))
		s.want(0)
		if s.status(s.method(0)).Length != 6 {
			s.t.Fatalf("the status: %+v", s.status(s.method(0)))
		}
		s.resume(s.method(0))
		s.want(0, span(1, 6)...)
	})
}

func TestRulesChange(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	atSite(t, func(s *site) {
		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 2, Per: day}))
		s.addMany(1, 300)
		s.want(time.Hour, 1, 2)
		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 5, Per: day})) // the earlier runs count
		s.want(time.Hour, span(1, 5)...)
		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 1, Per: day}))
		s.want(25*time.Hour, span(1, 6)...)

		s.fail(cajun.Final(errAway), 7)
		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true}))
		s.want(time.Hour, span(1, 6)...)
		if !s.status(s.method(0)).Blocked {
			s.t.Fatalf("the status: %+v", s.status(s.method(0)))
		}
		s.fail(cajun.RetryIn(errAway, time.Hour), span(8, 11)...)
		s.deploy(queuedProcess(cajun.QueueOptions{AtOnce: 4})) // the dead letter blocks nothing any more
		s.want(time.Minute, span(1, 6)...)
		if s.status(s.method(0)).Started != 4 {
			s.t.Fatalf("the status: %+v", s.status(s.method(0)))
		}
		s.deploy(queuedProcess(cajun.QueueOptions{}))
		s.fail(nil, span(7, 11)...)
		s.want(2*time.Hour, slices.Delete(span(1, 300), 6, 7)...)
	})
}

func TestOptionIsRemoved(t *testing.T) {
	for name, isProcess := range map[string]bool{"messages": false, "processes": true} {
		t.Run(name, func(t *testing.T) {
			atSite(t, func(s *site) {
				s.deploy(rules{queue: &cajun.QueueOptions{StrictOrder: true, Rate: 1, Per: day}, isProcess: isProcess})
				s.addMany(1, 300)
				s.want(0, 1)
				s.pause(s.method(0))
				s.deploy(rules{isProcess: isProcess})
				s.send(s.method(0), 301) // it follows the others
				s.want(time.Hour, 1)
				s.resume(s.method(0))
				s.want(0, span(1, 301)...)
				s.send(s.method(0), 302)
				s.want(0, span(1, 302)...)
				if _, err := cajun.QueueOf(s.method(0)).Status(s.t.Context()); err == nil {
					s.t.Error("the method still has a queue")
				}
			})
		})
	}
}

func TestMessagesBecomeProcesses(t *testing.T) {
	atSite(t, func(s *site) {
		s.deploy(queued(cajun.QueueOptions{StrictOrder: true, Rate: 1, Per: day}))
		s.addMany(1, 200)
		s.want(0, 1)
		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true}))
		s.want(0, span(1, 200)...)
	})
}

func TestNodeWithoutTheMethod(t *testing.T) {
	atSite(t, func(s *site) {
		s.deploy(rules{}, queued(cajun.QueueOptions{Rate: 1, Per: time.Minute}))
		s.send(s.method(1), 1, 2, 3)
		s.want(0, 1)
		s.deploy(rules{})
		s.send(s.method(0), 9)
		<-time.After(3 * time.Minute) // Advance would wait for the elements
		if done, err := s.program.done(s.t.Context(), s.client); err != nil || len(done) != 2 || len(s.letters()) > 0 {
			s.t.Fatalf("the jobs %v are done, error %v, dead letters %v", done, err, s.letters())
		}
		s.deploy(rules{}, queued(cajun.QueueOptions{}))
		s.want(0, 1, 9, 2, 3)
	})
}
