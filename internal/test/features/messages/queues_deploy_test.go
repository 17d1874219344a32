package messages

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// clerks is a cluster with one node, whose program a test replaces.
type clerks struct {
	queueClient
	*clerkProgram
	node int
	// adjust changes each program before its start, and may be nil.
	adjust func(*clerkProgram)

	mu sync.Mutex
	// errs has the errors of the jobs that fail, and began the begins of all runs.
	errs    map[int64]error
	began   []time.Time
	handler func(context.Context, *clerk) error
}

// withClerks runs a test in fake time. The cluster has no node before the first deployment.
func withClerks(t *testing.T, f func(w *clerks), opts ...cajun.Option) {
	t.Helper()
	harness.FakeTime(t, func(t *testing.T) {
		f(&clerks{queueClient: queueClient{World: harness.Start(t, 0, opts...)}, node: -1, errs: make(map[int64]error)})
	})
}

// deploy replaces the node by one whose methods have these rules.
func (w *clerks) deploy(all ...rules) {
	w.use(newClerkProgram(func(ctx context.Context, job *queuesv1.Job) error {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.began = append(w.began, cajun.Now(ctx))
		return w.errs[job.GetNumber()]
	}, func(ctx context.Context, c *clerk, _ *queuesv1.Job) error {
		w.mu.Lock()
		handler := w.handler
		w.mu.Unlock()
		return handler(ctx, c)
	}, all...))
}

// use replaces the node by one with this program.
func (w *clerks) use(p *clerkProgram) {
	w.clerkProgram = p
	if w.adjust != nil {
		w.adjust(w.clerkProgram)
	}
	old := w.node
	w.node = w.Add(w.host)
	if old >= 0 {
		w.Must(w.Node(old).Drain(w.TB.Context()))
	}
	w.client = w.Client()
}

// method returns a method of the actor for callers outside.
func (w *clerks) method(i int) jobMethod { return w.to(w.client, i) }

// fail lets the runs of some jobs return an error, which may be nil.
func (w *clerks) fail(err error, numbers ...int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, n := range numbers {
		w.errs[n] = err
	}
}

// inActor runs code as a handler of an actor.
func (w *clerks) inActor(key string, code func(context.Context, *clerk) error) {
	w.Helper()
	w.mu.Lock()
	w.handler = code
	w.mu.Unlock()
	_, err := w.call(w.TB.Context(), cajun.NewPid(w.client, w.kind, key), job(1))
	w.Must(err)
}

// addMany lets the actor add jobs to its first method.
func (w *clerks) addMany(first, last int64) {
	w.Helper()
	for numbers := range slices.Chunk(span(first, last), 200) {
		w.inActor("w", func(ctx context.Context, c *clerk) error {
			for _, n := range numbers {
				if err := w.to(c, 0)(ctx, job(n)); err != nil {
					return err
				}
			}
			return nil
		})
	}
}

// want lets some time pass, and compares the jobs that are done then.
func (w *clerks) want(after time.Duration, numbers ...int64) {
	w.Helper()
	w.Advance(after)
	got, err := w.done(w.TB.Context(), w.client)
	w.Must(err)
	if !slices.Equal(got, numbers) {
		w.Fatalf("the jobs that are done: %v, want %v", got, numbers)
	}
}

func (w *clerks) deadLetters() []cajun.DeadLetter {
	w.Helper()
	return listDeadLetters(w.World, w.client, w.kind.Name)
}

func queued(o cajun.QueueOptions) rules { return rules{queue: &o} }

func queuedProcess(o cajun.QueueOptions) rules { return rules{queue: &o, isProcess: true} }

func TestQueueOptionIsAdded(t *testing.T) {
	withClerks(t, func(w *clerks) {
		w.deploy(rules{maxAttempts: 1})
		w.fail(errAway, 6)
		w.send(w.method(0), 6) // a dead letter that is given up
		w.want(0)
		w.deploy(rules{})
		w.fail(cajun.RetryIn(errAway, time.Hour), 1)
		w.send(w.method(0), 1) // a dead letter that is retried
		w.want(0)
		w.fail(cajun.RetryIn(errAway, 50*time.Second), 2)
		w.send(w.method(0), 2, 3) // messages that wait
		w.Must(cajun.Schedule(w.TB.Context(), w.method(0), job(5), cajun.Timer{Name: "t", After: 2 * time.Hour}))
		w.want(0)

		w.deploy(queued(cajun.QueueOptions{StrictOrder: true}))
		w.fail(nil, span(1, 6)...)
		w.pause(w.method(0))
		w.send(w.method(0), 4)
		w.want(3 * time.Hour)
		w.Must(w.client.Resend(w.TB.Context(), w.deadLetters()[0]))
		w.want(0)
		if w.status(w.method(0)).Length != 6 {
			w.Fatalf("the status: %+v", w.status(w.method(0)))
		}
		w.resume(w.method(0))
		w.want(0, span(1, 6)...)
	})
}

func TestQueueRulesChange(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	withClerks(t, func(w *clerks) {
		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 2, Per: day}))
		w.addMany(1, 300)
		w.want(time.Hour, 1, 2)
		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 5, Per: day})) // the earlier runs count
		w.want(time.Hour, span(1, 5)...)
		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 1, Per: day}))
		w.want(25*time.Hour, span(1, 6)...)

		w.fail(cajun.Final(errAway), 7)
		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true}))
		w.want(time.Hour, span(1, 6)...)
		if !w.status(w.method(0)).Blocked {
			w.Fatalf("the status: %+v", w.status(w.method(0)))
		}
		w.fail(cajun.RetryIn(errAway, time.Hour), span(8, 11)...)
		w.deploy(queuedProcess(cajun.QueueOptions{AtOnce: 4})) // the dead letter blocks nothing any more
		w.want(time.Minute, span(1, 6)...)
		if w.status(w.method(0)).Started != 4 {
			w.Fatalf("the status: %+v", w.status(w.method(0)))
		}
		w.deploy(queuedProcess(cajun.QueueOptions{}))
		w.fail(nil, span(7, 11)...)
		w.want(2*time.Hour, slices.Delete(span(1, 300), 6, 7)...)
	})
}

func TestQueueOptionIsRemoved(t *testing.T) {
	for name, isProcess := range map[string]bool{"messages": false, "processes": true} {
		t.Run(name, func(t *testing.T) {
			withClerks(t, func(w *clerks) {
				w.deploy(rules{queue: &cajun.QueueOptions{StrictOrder: true, Rate: 1, Per: day}, isProcess: isProcess})
				w.addMany(1, 300)
				w.want(0, 1)
				w.pause(w.method(0))
				w.deploy(rules{isProcess: isProcess})
				w.send(w.method(0), 301) // it follows the others
				w.want(time.Hour, 1)
				w.resume(w.method(0))
				w.want(0, span(1, 301)...)
				w.send(w.method(0), 302)
				w.want(0, span(1, 302)...)
				if _, err := cajun.QueueOf(w.method(0)).Status(w.TB.Context()); err == nil {
					w.Error("the method still has a queue")
				}
			})
		})
	}
}

func TestMessagesBecomeProcesses(t *testing.T) {
	withClerks(t, func(w *clerks) {
		w.deploy(queued(cajun.QueueOptions{StrictOrder: true, Rate: 1, Per: day}))
		w.addMany(1, 200)
		w.want(0, 1)
		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true}))
		w.want(0, span(1, 200)...)
	})
}

func TestNodeWithoutTheMethod(t *testing.T) {
	withClerks(t, func(w *clerks) {
		w.deploy(rules{}, queued(cajun.QueueOptions{Rate: 1, Per: time.Minute}))
		w.send(w.method(1), 1, 2, 3)
		w.want(0, 1)
		w.deploy(rules{})
		w.send(w.method(0), 9)
		<-time.After(3 * time.Minute) // Advance would wait for the elements
		if done, err := w.done(w.TB.Context(), w.client); err != nil || len(done) != 2 || len(w.deadLetters()) > 0 {
			w.Fatalf("the jobs %v are done, error %v, dead letters %v", done, err, w.deadLetters())
		}
		w.deploy(rules{}, queued(cajun.QueueOptions{}))
		w.want(0, 1, 9, 2, 3)
	})
}
