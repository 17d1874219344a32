//go:build slow && unix

package failpoint

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	failpointv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/failpoint/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/failpoint/v1/failpointv1cajun"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

const (
	// When the test retries a call, each attempt has the timeout attempt. A whole call with all its retries has the
	// timeout patient.
	attempt = 2 * time.Second
	patient = 40 * time.Second
)

// load calls scribes from several goroutines, and records the replies in its books.
type load struct {
	*books
	c      *cluster
	prefix string
	kinds  calls
	clocks []string
	// groupSize is the number of calls that go to one group of scribes before the next group. Nobody calls the
	// earlier groups then, so the nodes have to continue their stored messages and timers by themselves.
	groupSize int
	// rows is the number of scribes of each sort in a group.
	rows int

	next atomic.Int64
	stop chan struct{}
	work sync.WaitGroup
}

// job is one call that the load makes.
type job struct {
	// name is unique. It is also the idempotency key of the call.
	name string
	// place names the group and the row of the called scribes.
	place string
	// worker is the number of the calling goroutine.
	worker int
	random seed.Random
}

// calls are the sorts of calls that a load makes in turn.
type calls []func(*load, *job)

// everything lists all sorts of calls that a load can make.
var everything = calls{
	(*load).enter, (*load).enterOnce, (*load).enterLoosely, (*load).chain, (*load).chainLoosely, (*load).chainRefused,
	(*load).post, (*load).postLoosely, (*load).note, (*load).noteUnderKey, (*load).alarm,
	// Twice, so that calls of atomically go to both rows, and look reads a row that one of them has changed.
	(*load).atomically, (*load).atomically, (*load).look,
	// Often, because only some of these calls find a busy scribe on another node.
	(*load).pay, (*load).pay, (*load).pay,
}

// begin starts callers, which run until end, and clocks, which are scribes with a periodic timer.
func begin(c *cluster, prefix string, callers, clocks, groupSize, rows int, kinds calls) *load {
	l := &load{books: newBooks(), c: c, prefix: prefix, kinds: kinds, groupSize: groupSize, rows: rows, stop: make(chan struct{})}
	c.progress = l.next.Load
	for i := range clocks {
		l.clocks = append(l.clocks, fmt.Sprintf("%s-clock-%d", prefix, i))
	}
	for _, clock := range l.clocks {
		l.work.Go(func() { l.startClock(clock) })
	}
	for worker := range callers {
		l.work.Go(func() {
			for {
				select {
				case <-l.stop:
					return
				default:
					l.call(worker, int(l.next.Add(1)-1))
				}
			}
		})
	}
	return l
}

// end stops the callers and waits for their last calls.
func (l *load) end() {
	close(l.stop)
	l.work.Wait()
}

// call makes the n-th call.
func (l *load) call(worker, n int) {
	j := &job{name: fmt.Sprintf("%s-%d", l.prefix, n), place: fmt.Sprintf("%s-%d-%d", l.prefix, n/l.groupSize, n%l.rows), worker: worker,
		random: l.c.random}
	l.kinds[n%len(l.kinds)](l, j)
}

func scribeFor(from cajun.Caller, key string) failpointv1cajun.ScribePid {
	return failpointv1cajun.NewScribePid(from, key)
}

// insist retries a call with an idempotency key, each time from any of the clients, until it gets a reply.
func (l *load) insist(key string, call func(ctx context.Context, from *cajun.Node) error) (answered bool) {
	ctx, cancel := context.WithTimeout(l.c.t.Context(), process.Patience(patient))
	defer cancel()
	var last error
	over := poll(ctx, func() bool {
		ctx, cancel := context.WithTimeout(ctx, process.Patience(attempt))
		defer cancel()
		last = call(cajun.WithIdempotencyKey(ctx, key), l.c.anyClient())
		return last == nil || cajun.OutcomeOf(last) == guarantee.Answered
	})
	switch {
	case last == nil:
		return true
	case over:
		l.wrong("call %s returned an error of the handler: %v", key, last)
	default:
		l.wrong("call %s got no answer: %v", key, last)
	}
	return false
}

// once makes a call that the client retries by itself, and reports whether it succeeded.
func (l *load) once(what string, call func(ctx context.Context, from *cajun.Node) error) bool {
	ctx, cancel := context.WithTimeout(l.c.t.Context(), process.Patience(patient))
	defer cancel()
	err := call(ctx, l.c.anyClient())
	if err != nil {
		l.wrong("%s got no answer: %v: %v", what, cajun.OutcomeOf(err), err)
	}
	return err == nil
}

// loosely makes one attempt of a call, and returns what the result says about its effect.
func (l *load) loosely(call func(ctx context.Context, from *cajun.Node) error) fate {
	ctx, cancel := context.WithTimeout(l.c.t.Context(), process.Patience(attempt))
	defer cancel()
	err := call(ctx, l.c.anyClient())
	if err == nil {
		return happened
	}
	switch cajun.OutcomeOf(err) {
	case guarantee.NotExecuted, guarantee.NotCommitted:
		return never
	}
	return perhaps
}

// enter makes an entry with an idempotency key. One call in four is repeated after its reply.
func (l *load) enter(j *job) {
	scribe := j.place + "-enter"
	var first *failpointv1.EnterReply
	call := func(ctx context.Context, from *cajun.Node) error {
		r, err := scribeFor(from, scribe).Enter(ctx, &failpointv1.EnterRequest{Name: j.name})
		if err == nil && first != nil && r.GetEntries() != first.GetEntries() {
			l.wrong("call %s was answered with %d and then with %d", j.name, first.GetEntries(), r.GetEntries())
		}
		first = r
		return err
	}
	l.entry(scribe, j.name, perhaps)
	if l.insist(j.name, call) {
		l.entry(scribe, j.name, happened)
		if j.random.IntN(4) == 0 {
			l.insist(j.name, call)
		}
	}
}

// enterOnce makes an entry with a call that the client retries.
func (l *load) enterOnce(j *job) {
	scribe := j.place + "-enter"
	l.entry(scribe, j.name, perhaps)
	if l.once("entry "+j.name, func(ctx context.Context, from *cajun.Node) error {
		_, err := scribeFor(from, scribe).Enter(cajun.WithLevel(ctx, guarantee.ExactlyOnce), &failpointv1.EnterRequest{Name: j.name})
		return err
	}) {
		l.entry(scribe, j.name, happened)
	}
}

// enterLoosely makes an entry with a call that is not retried.
func (l *load) enterLoosely(j *job) {
	scribe := j.place + "-enter"
	l.entry(scribe, j.name, perhaps)
	l.entry(scribe, j.name, l.loosely(func(ctx context.Context, from *cajun.Node) error {
		_, err := scribeFor(from, scribe).Enter(ctx, &failpointv1.EnterRequest{Name: j.name})
		return err
	}))
}

// chain calls three scribes in one transaction. Each makes an entry and sends a note.
func (l *load) chain(j *job) {
	request, scribes := j.chain()
	l.together(j.name, scribes)
	var first *failpointv1.ChainReply
	if l.insist(j.name, func(ctx context.Context, from *cajun.Node) error {
		r, err := scribeFor(from, scribes[0]).Chain(ctx, request)
		if err == nil && first != nil && !slices.Equal(r.GetEntries(), first.GetEntries()) {
			l.wrong("chain %s was answered with %d and then with %d", j.name, first.GetEntries(), r.GetEntries())
		}
		first = r
		return err
	}) {
		l.entries(scribes, j.name, happened)
	}
}

// chainLoosely is like chain, but the call is not retried.
func (l *load) chainLoosely(j *job) {
	request, scribes := j.chain()
	l.together(j.name, scribes)
	l.entries(scribes, j.name, l.loosely(func(ctx context.Context, from *cajun.Node) error {
		_, err := scribeFor(from, scribes[0]).Chain(ctx, request)
		return err
	}))
}

// chain chooses the order of three scribes that many transactions call. Each scribe calls the next one, or the first
// one calls both others.
func (j *job) chain() (*failpointv1.ChainRequest, []string) {
	scribes := []string{j.place + "-one", j.place + "-two", j.place + "-three"}
	j.random.Shuffle(len(scribes), func(i, k int) { scribes[i], scribes[k] = scribes[k], scribes[i] })
	return &failpointv1.ChainRequest{Name: j.name, Next: scribes[1:], NoteTo: j.place + "-to", Spread: j.random.IntN(2) == 0}, scribes
}

// post calls a scribe, which sends notes and sets a timer.
func (l *load) post(j *job) {
	request, scribe := j.post()
	l.entry(scribe, j.name, perhaps)
	l.entry(scribe, ringOf(j.name), perhaps)
	var reply *failpointv1.PostReply
	if l.insist(j.name, func(ctx context.Context, from *cajun.Node) (err error) {
		reply, err = scribeFor(from, scribe).Post(ctx, request)
		return err
	}) {
		l.posted(scribe, request, reply)
	}
}

// postLoosely is like post, but the call is not retried.
func (l *load) postLoosely(j *job) {
	request, scribe := j.post()
	l.entry(scribe, j.name, perhaps)
	l.entry(scribe, ringOf(j.name), perhaps)
	var reply *failpointv1.PostReply
	switch f := l.loosely(func(ctx context.Context, from *cajun.Node) (err error) {
		reply, err = scribeFor(from, scribe).Post(ctx, request)
		return err
	}); f {
	case happened:
		l.posted(scribe, request, reply)
	default:
		l.entry(scribe, j.name, f)
		l.entry(scribe, ringOf(j.name), f)
	}
}

// post chooses a sender that one goroutine calls, and receivers that all goroutines share.
func (j *job) post() (*failpointv1.PostRequest, string) {
	return &failpointv1.PostRequest{
		Name: j.name, To: []string{j.place + "-to", j.place + "-too"}, Notes: 3,
		RingAfterNanos: int64(j.random.Below(300*time.Millisecond)) + 1, Witness: j.place + "-witness",
	}, fmt.Sprintf("%s-from-%d", j.place, j.worker)
}

// note sends a numbered note from a sender that is not a scribe.
func (l *load) note(j *job) {
	to := j.place + "-to"
	from := fmt.Sprintf("%s-outside-%d", l.prefix, j.worker)
	number := l.number(to, from)
	if l.once(fmt.Sprintf("note %d of %s", number, from), func(ctx context.Context, _ *cajun.Node) error {
		// All notes of a sender leave from the same client, because only that keeps their order.
		return scribeFor(l.c.clients[j.worker%len(l.c.clients)], to).Note(ctx, &failpointv1.NoteRequest{From: from, Number: number})
	}) {
		l.noted(to, from, number)
	}
}

// noteUnderKey sends a note with an idempotency key, from a sender with only this note.
func (l *load) noteUnderKey(j *job) {
	to := j.place + "-to"
	from := "outside-" + j.name
	number := l.number(to, from)
	if l.insist(j.name, func(ctx context.Context, node *cajun.Node) error {
		return scribeFor(node, to).Note(ctx, &failpointv1.NoteRequest{From: from, Number: number})
	}) {
		l.noted(to, from, number)
	}
}

// alarm sets a timer from outside of a handler.
func (l *load) alarm(j *job) {
	scribe := j.place + "-alarm"
	witness := j.place + "-witness"
	l.entry(scribe, ringOf(j.name), perhaps)
	timer := cajun.Timer{Name: j.name, After: j.random.Below(300 * time.Millisecond)}
	if l.insist(j.name, func(ctx context.Context, from *cajun.Node) error {
		return cajun.Schedule(ctx, scribeFor(from, scribe).Ring, &failpointv1.RingRequest{Name: j.name, Witness: witness}, timer)
	}) {
		l.rings(scribe, j.name, witness)
	}
}

// clockPeriod is the period of the periodic timers.
const clockPeriod = 50 * time.Millisecond

func (l *load) startClock(key string) {
	l.insist(key, func(ctx context.Context, from *cajun.Node) error {
		ring := &failpointv1.RingRequest{Name: key, EveryNanos: int64(clockPeriod), Witness: witnessOf(key)}
		return cajun.Schedule(ctx, scribeFor(from, key).Ring, ring, cajun.Timer{Name: key, Every: clockPeriod})
	})
}

func (l *load) stopClock(key string) {
	l.insist(key+" stops", func(ctx context.Context, from *cajun.Node) error {
		return cajun.Unschedule(ctx, scribeFor(from, key), key)
	})
}

func witnessOf(clock string) string { return clock + "-witness" }
