package messages

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const (
	modelNodes = 3
	// modelTime is how long senders, operators and faults go on.
	modelTime = 30 * time.Second
	// never is the end of a request whose effect may come at any later moment.
	never = math.MaxInt
)

// TestQueueModel gives an actor two queues with random rules. Senders of each sort add elements, runs fail, operators step in, and nodes, links
// and the store have faults. Then everything is worked off, and queues_model_check_test.go compares what has happened with the rules.
// The seed decides the rules and the plans. Goroutines still take turns in another order each time.
func TestQueueModel(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	seeds := thorough.Rounds(4, 60)
	if bubble.RaceDetector { // it makes a seed ten times as slow
		seeds = thorough.Rounds(2, 4)
	}
	for seed := range seed.Range(t, seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				m := newQueueModel(t, seed)
				m.live(seed)
				m.check(m.workOff())
			})
		})
	}
}

// queueModel is a cluster, and the record of what has happened in it. Moments are numbers that rise with each event.
type queueModel struct {
	*harness.World
	*clerkProgram
	client   *cajun.Node
	store    *jobStore
	stores   *faults.Stores
	injector *faults.Injector

	mu     sync.Mutex
	moment int
	// elements is indexed by the number of the job. Its first entry is nil.
	elements []*element
	orders   []modelOrder
	runs     []*modelRun
	requests []*operatorRequest
	// isCalm lets all runs succeed at once.
	isCalm bool
	events []string
}

// element is a job that a sender has tried to add to a queue.
type element struct {
	number int64
	queue  int
	sender string
	// The request that adds it has begun and ended at these moments. Without a known outcome, it has never ended.
	began, ended int
	// batch is the number of the first element of the same request.
	batch    int64
	isUndone bool
	// failures has the errors of its next runs, which take this time.
	failures []error
	takes    time.Duration
	// An operator has tried to resend or to discard its dead letter.
	isResent, isDiscarded bool
}

// modelOrder is what one call of the method Call does.
type modelOrder struct {
	adds              []*element
	fails, passivates bool
}

// modelRun is one run of a handler, or of the step of a process.
type modelRun struct {
	*element
	ctx    context.Context
	moment int
	at     time.Time
	// beside is the number of the runs of the queue that have gone on at its begin.
	beside            int
	isOver, hasFailed bool
}

// operatorRequest is a request of an operator.
type operatorRequest struct {
	name         string
	queue        int
	began, ended int
	endedAt      time.Time
}

func newQueueModel(t *testing.T, number uint64) *queueModel {
	r := rand.New(rand.NewPCG(number, 0))
	m := &queueModel{elements: []*element{nil}, store: new(jobStore), stores: faults.NewStores(seed.New(number, 1<<32))}
	m.clerkProgram = newClerkProgram(m.run, m.handle, randomRules(r, number%2 == 0, false), randomRules(r, number/2%2 == 0, r.IntN(4) > 0))
	t.Cleanup(m.stores.Wait)
	m.World = harness.Start(t, modelNodes, m.host, cajun.WithState(m.stores.Connect().State(m.store.open())),
		harness.Quiet(), cajun.WithProcessReplay(false))
	m.client = m.Client()
	m.injector = &faults.Injector{Cluster: m.Cluster, Nodes: modelNodes, Stores: m.stores}
	m.stores.SetPace(faults.Pick(r, time.Millisecond, 10*time.Millisecond, 40*time.Millisecond), 0)
	t.Cleanup(func() {
		if t.Failed() {
			m.mu.Lock()
			defer m.mu.Unlock()
			for i, r := range m.rules {
				t.Logf("queue %d: %+v, %+v", i, r, *r.queue)
			}
			t.Log(strings.Join(m.events, "\n"))
		}
	})
	return m
}

func randomRules(r *rand.Rand, isStrict, isProcess bool) rules {
	o := &cajun.QueueOptions{StrictOrder: isStrict, MaxLength: faults.Pick(r, 0, 0, 0, 150)}
	if r.IntN(3) > 0 {
		o.Per = faults.Pick(r, 100*time.Millisecond, time.Second, 5*time.Second)
		o.Rate = max(1, int(o.Per.Seconds()*faults.Pick(r, 5.0, 20, 50)))
	}
	if isProcess && !isStrict {
		o.AtOnce = faults.Pick(r, 1, 3, 20)
	}
	chosen := rules{queue: o, isProcess: isProcess, maxAttempts: faults.Pick(r, 0, 0, 3)}
	if isProcess {
		chosen.version = faults.Pick[uint32](r, 0, 1)
	}
	return chosen
}

// note adds an event to the record, and returns its moment. m.mu is held.
func (m *queueModel) note(format string, args ...any) int {
	m.moment++
	m.events = append(m.events, fmt.Sprintf("%d %s ", m.moment, time.Now().Format("04:05.000"))+fmt.Sprintf(format, args...))
	return m.moment
}

func (m *queueModel) log(format string, args ...any) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.note(format, args...)
}

// run is the code of all jobs. A run with a context that has ended is on a node that a real fault would have stopped.
func (m *queueModel) run(ctx context.Context, job *queuesv1.Job) (err error) {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if _, isStored := m.store.stored.Load(job.GetNumber()); !isStored {
		m.Errorf("%d runs before it is stored", job.GetNumber())
	}
	m.mu.Lock()
	e := m.elements[job.GetNumber()]
	this := &modelRun{element: e, ctx: ctx, at: cajun.Now(ctx)}
	takes := time.Duration(0)
	for _, other := range m.runs {
		if !other.isOver && other.queue == e.queue && other.ctx.Err() == nil {
			this.beside++
		}
	}
	if !m.isCalm {
		takes = e.takes
		if len(e.failures) > 0 {
			err = e.failures[0]
			e.failures = e.failures[1:]
		}
	}
	this.moment = m.note("queue %d runs %d: %v", e.queue, e.number, err)
	this.hasFailed = err != nil
	m.runs = append(m.runs, this)
	m.mu.Unlock()
	time.Sleep(takes)
	m.mu.Lock()
	defer m.mu.Unlock()
	this.isOver = true
	return err
}

// handle carries out the order with the number of a job.
func (m *queueModel) handle(ctx context.Context, c *clerk, job *queuesv1.Job) error {
	m.mu.Lock()
	o := m.orders[job.GetNumber()-1]
	m.mu.Unlock()
	c.state.IsOpen = !c.state.IsOpen // the change locks the actor
	if err := m.add(ctx, c, o.adds); err != nil {
		return err
	}
	if o.passivates {
		c.Passivate()
	}
	if o.fails {
		return errAway
	}
	return nil
}

func (m *queueModel) add(ctx context.Context, from cajun.Caller, elements []*element) error {
	for _, e := range elements {
		if err := m.to(from, e.queue)(ctx, job(e.number)); err != nil {
			return err
		}
	}
	return nil
}

// order lets an actor carry out an order.
func (m *queueModel) order(ctx context.Context, key string, o modelOrder) error {
	m.mu.Lock()
	m.orders = append(m.orders, o)
	number := len(m.orders)
	m.mu.Unlock()
	_, err := m.call(ctx, cajun.NewPid(m.client, m.kind, key), job(int64(number)))
	return err
}

// live runs the senders, the operators and the faults.
func (m *queueModel) live(seed uint64) {
	ctx, cancel := context.WithTimeout(m.TB.Context(), modelTime)
	defer cancel()
	var all sync.WaitGroup
	stream := uint64(0)
	start := func(f func(*rand.Rand)) {
		stream++
		r := rand.New(rand.NewPCG(seed, stream))
		all.Go(func() { f(r) })
	}
	for _, sender := range []string{"client", "timer", "w", "w", "other", "another"} {
		start(func(r *rand.Rand) {
			for sleep.For(ctx, faults.UpTo(r, 100*time.Millisecond, 4*time.Second)) {
				m.send(r, sender)
			}
		})
	}
	for queue := range m.rules {
		start(func(r *rand.Rand) {
			for sleep.For(ctx, faults.UpTo(r, 2*time.Second)) {
				m.operate(r, queue, seed%3 == 2)
			}
		})
	}
	start(func(r *rand.Rand) { m.disturb(ctx, r) })
	all.Wait()
}

// plan returns new elements of a sender.
func (m *queueModel) plan(r *rand.Rand, sender string, n int) (batch []*element) {
	m.mu.Lock()
	defer m.mu.Unlock()
	first := int64(len(m.elements))
	began := m.note("%s adds %d to %d", sender, first, first+int64(n)-1)
	queue := r.IntN(2)
	for range n {
		if r.IntN(10) == 0 {
			queue = 1 - queue
		}
		e := &element{number: int64(len(m.elements)), queue: queue, sender: sender, began: began, ended: never, batch: first,
			takes: faults.UpTo(r, 1, 1, 5*time.Millisecond, 50*time.Millisecond)}
		for fails := r.IntN(25) == 0; fails; fails = r.IntN(2) == 0 {
			e.failures = append(e.failures, faults.Pick(r, errAway, errAway, cajun.RetryIn(errAway, faults.UpTo(r, time.Second, 100*time.Second)),
				cajun.RetryAllIn(errAway, faults.UpTo(r, time.Second)), cajun.Final(errAway)))
		}
		m.elements, batch = append(m.elements, e), append(batch, e)
	}
	return batch
}

// send makes one request that adds elements. The senders with the names of actors send from their handlers.
func (m *queueModel) send(r *rand.Rand, sender string) {
	ctx, cancel := context.WithTimeout(m.TB.Context(), 20*time.Second)
	defer cancel()
	var batch []*element
	var err error
	switch sender {
	case "client":
		batch = m.plan(r, sender, 1)
		err = m.add(ctx, m.client, batch)
	case "timer":
		batch = m.plan(r, sender, 1)
		err = cajun.Schedule(ctx, m.to(m.client, batch[0].queue), job(batch[0].number),
			cajun.Timer{Name: fmt.Sprint(batch[0].number), After: 1 + faults.UpTo(r, 5*time.Second)})
	default:
		n := 1 + r.IntN(faults.Pick(r, 3, 12))
		if sender == "w" && r.IntN(4) == 0 {
			n = 50 + r.IntN(100)
		}
		batch = m.plan(r, sender, n)
		if r.IntN(2) == 0 {
			err = m.order(ctx, sender, modelOrder{batch, r.IntN(8) == 0, r.IntN(4) == 0})
		} else {
			err = m.inTransaction(ctx, r, sender, batch)
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	ended := m.note("%s has added %d: %v", sender, batch[0].number, err)
	for _, e := range batch {
		switch {
		case err == nil:
			e.ended = ended
		case errors.Is(err, errUndone) || cajun.OutcomeOf(err) != guarantee.MaybeExecuted:
			e.isUndone = true
		}
	}
}

var errUndone = errors.New("the transaction is undone")

// inTransaction lets a sender add elements in several calls, of which some fail. The transaction also changes an actor that the others
// need, so some run again.
func (m *queueModel) inTransaction(ctx context.Context, r *rand.Rand, sender string, batch []*element) error {
	first := r.IntN(len(batch) + 1)
	second := r.IntN(len(batch) + 1)
	first, second = min(first, second), max(first, second)
	middle := modelOrder{adds: batch[first:second], fails: r.IntN(2) == 0}
	m.mu.Lock()
	for _, e := range middle.adds {
		e.isUndone = middle.fails
	}
	m.mu.Unlock()
	shared := faults.Pick(r, "w", "other", "another")
	isUndone := r.IntN(6) == 0
	waits := faults.UpTo(r, 1, 100*time.Millisecond)
	return cajun.Atomically(ctx, m.client, func(ctx context.Context) error {
		if err := m.order(ctx, sender, modelOrder{adds: batch[:first]}); err != nil {
			return err
		}
		if err := m.order(ctx, sender, middle); err != nil && !middle.fails {
			return err
		}
		time.Sleep(waits)
		if err := errors.Join(m.order(ctx, shared, modelOrder{}), m.order(ctx, sender, modelOrder{adds: batch[second:]})); err != nil || !isUndone {
			return err
		}
		return errUndone
	})
}

// ask makes the request of an operator, and records it.
func (m *queueModel) ask(name string, queue int, do func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(m.TB.Context(), time.Minute)
	defer cancel()
	m.mu.Lock()
	this := &operatorRequest{name: name, queue: queue, began: m.note("%s in queue %d", name, queue), ended: never}
	m.requests = append(m.requests, this)
	m.mu.Unlock()
	err := do(ctx)
	now := m.Now()
	m.mu.Lock()
	defer m.mu.Unlock()
	if ended := m.note("end of %s in queue %d: %v", name, queue, err); err == nil {
		this.ended = ended
		this.endedAt = now
	}
	return err
}

func withoutResult(f func(context.Context) (bool, error)) func(context.Context) error {
	return func(ctx context.Context) error { _, err := f(ctx); return err }
}

// operate makes a random request of an operator. The record has its error.
func (m *queueModel) operate(r *rand.Rand, queue int, clears bool) {
	q := cajun.QueueOf(m.to(m.client, queue))
	switch n := r.IntN(20); {
	case n < 3:
		_ = m.ask("pause", queue, q.Pause)
		time.Sleep(faults.UpTo(r, 100*time.Millisecond, 4*time.Second))
		_ = m.ask("resume", queue, q.Resume)
	case n < 11:
		_ = m.ask("retry", queue, withoutResult(q.Retry))
	case n < 14:
		_ = m.ask("skip", queue, withoutResult(q.Skip))
	case n == 14 && clears:
		_ = m.ask("clear", queue, q.Clear)
	default:
		if letters := m.deadLetters(queue); len(letters) > 0 {
			_ = m.change(faults.Pick(r, letters...), r.IntN(3) == 0)
		}
	}
}

// deadLetters returns the dead letters of a queue, as far as they can be read.
func (m *queueModel) deadLetters(queue int) (all []cajun.DeadLetter) {
	for letter, err := range m.client.DeadLetters(m.TB.Context(), m.kind.Name) {
		if err == nil && letter.Method == string(rune('A'+queue)) {
			all = append(all, letter)
		}
	}
	return all
}

// change resends or discards a dead letter.
func (m *queueModel) change(letter cajun.DeadLetter, discards bool) error {
	m.mu.Lock()
	if numberOf(letter) == 0 || (letter.Key != "w" && !strings.Contains(letter.Reason, "its node crashed")) {
		m.Errorf("no run has made this dead letter: %+v", letter)
	}
	e := m.elements[max(numberOf(letter), 1)]
	e.isDiscarded = e.isDiscarded || discards
	e.isResent = e.isResent || !discards
	m.note("the dead letter of %d: %s", e.number, letter.Reason)
	m.mu.Unlock()
	if discards {
		return m.ask("discard", e.queue, func(ctx context.Context) error { return m.client.Discard(ctx, letter) })
	}
	return m.ask("resend", e.queue, func(ctx context.Context) error { return m.client.Resend(ctx, letter) })
}

// workOff ends the faults, and lets the queues become empty. It compares their lengths with what comes out, and returns the jobs that are done.
func (m *queueModel) workOff() (done []int64) {
	m.stores.SetPace(0, 0)
	m.mu.Lock()
	m.isCalm = true
	m.mu.Unlock()
	time.Sleep(10 * time.Second) // a paused node finds out that it has lost its lease
	m.injector.Revive()
	queues := []cajun.Queue{cajun.QueueOf(m.to(m.client, 0)), cajun.QueueOf(m.to(m.client, 1))}
	for i, q := range queues {
		m.Must(m.ask("pause", i, q.Pause))
	}
	time.Sleep(time.Second)
	m.Advance(2 * time.Minute)
	before, err := m.done(m.TB.Context(), m.client)
	m.Must(err)
	left := make([]int, len(queues))
	for i, q := range queues {
		s, err := q.Status(m.TB.Context())
		m.Must(err)
		// An operator can skip a process that a crash has stopped between its last Turn and its end. Its job is done already.
		toDo := slices.DeleteFunc(m.deadLetters(i), func(letter cajun.DeadLetter) bool {
			return m.rules[i].isProcess && slices.Contains(before, numberOf(letter))
		})
		left[i] = s.Length + len(toDo)
		m.Must(m.ask("resume", i, q.Resume))
	}
	for round, isBusy := 0, true; isBusy; round++ {
		m.Advance(10 * time.Minute)
		isBusy = false
		for i, q := range queues {
			s, err := q.Status(m.TB.Context())
			letters := m.deadLetters(i)
			m.Must(err)
			if (s.Length > 0 && (!s.Blocked || len(letters) == 0)) || round == 10 {
				m.Fatalf("queue %d does not go on: %+v", i, s)
			}
			for _, letter := range letters {
				isBusy = true
				m.Must(m.change(letter, false))
			}
		}
	}
	done, err = m.done(m.TB.Context(), m.client)
	m.Must(err)
	for _, n := range done[len(before):] {
		left[m.elements[n].queue]--
	}
	mayBeFull := m.rules[0].queue.MaxLength+m.rules[1].queue.MaxLength > 0 // further elements have then waited at their senders
	for i := range left {
		if left[i] > 0 || (left[i] < 0 && !mayBeFull) {
			m.Errorf("the length of queue %d was wrong by %d", i, left[i])
		}
	}
	if !slices.Equal(done[:len(before)], before) {
		m.Error("jobs that were done have changed")
	}
	return done
}
