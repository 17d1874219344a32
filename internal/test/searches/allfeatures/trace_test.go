package allfeatures

import (
	"cmp"
	"fmt"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
)

// A moment is the number of an event. It rises with each one, also while the fake time stands still. 0 means never.
type moment int64

// A way is a sort of requests.
type way string

// A request is a call, or work that runs later, such as a message.
type request struct {
	way  way
	to   string
	plan *plan
	// isWork is true if nobody waits for the handler. isUndone is true if it must store nothing.
	isWork, isUndone bool
	// hasTimeout is true if the caller may give up early.
	hasTimeout bool
	// undoesBranch is true for a turn in the compensation of a branch.
	undoesBranch bool
	// key is its idempotency key, or empty.
	key string
	// parts has a request for each receiver, if there are several.
	parts map[string]*request
	// mayLack reports whether accepted work needs no effect. It is nil if it always needs one.
	mayLack func() bool
	// follows is a request whose result must not be newer, or nil.
	follows *request

	// The request comes from a run, or from a client on the node with this session.
	from    *run
	client  *client
	session string

	// began also identifies the request.
	began, ended moment
	err          error
	// isKept is true if the caller has got an error with the outcome Kept. That counts as a reply, so err is nil.
	isKept bool
	// reply is the run whose reply or error the caller has got, or nil.
	reply *run
	// runs lacks those of Get. failures counts those that have failed by their own fault.
	runs     []*run
	failures int
}

// A run is one execution of a handler, a hook, or a function of a client.
type run struct {
	// id is the moment of its begin.
	id, ended moment
	w         *history
	caller    cajun.Caller
	// actor is nil and key is empty for a function of a client.
	actor  *actor
	key    string
	isHook bool
	// isGet is true for a run of the method Get.
	isGet bool
	// isHurried is true if it has begun shortly before its deadline.
	isHurried bool
	// request is nil for Get and for hooks.
	request *request
	plan    *plan
	// saw is the last change of the state with which it began, or nil.
	saw      *run
	requests []*request
	err      error
	// keeps is true if it has returned an error with cajun.Keep. That counts as a reply, so err is nil.
	keeps bool
	// isMarked is true if the store can recognize the run. stored is then the moment of its commit.
	isMarked, deletes bool
	stored            moment
	// unmarked has the values of a cell that the mark has replaced.
	unmarked struct{ last, secret int64 }
	// transaction is set before the checks if the run counts.
	transaction *transaction
}

// A trace has all that has happened in a history. mu guards it, with the runs and requests, and the records of features.
type trace struct {
	mu       sync.Mutex
	start    time.Time
	events   []event
	plans    []*plan
	runs     []*run
	requests []*request
}

// An event is a line of the timeline. Its subject is printed at the end, when its result is known.
type event struct {
	at      time.Duration
	text    string
	subject any
}

func (t *trace) locked(f func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f()
}

// note adds an event. The caller holds mu.
func (t *trace) note(text string, subject any) moment {
	t.events = append(t.events, event{time.Since(t.start), text, subject})
	return moment(len(t.events))
}

func (t *trace) timeOf(m moment) time.Duration { return t.events[m-1].at }

// subject returns the run or the request with a number, or nil. The caller holds mu.
func subject[T any](t *trace, number int64) (found *T) {
	if number > 0 && number <= int64(len(t.events)) {
		found, _ = t.events[number-1].subject.(*T)
	}
	return found
}

// begin records a request, and returns its message.
func (t *trace) begin(q *request) *promisesv1.Request {
	t.mu.Lock()
	defer t.mu.Unlock()
	q.began, t.requests = t.note("", q), append(t.requests, q)
	if q.from != nil {
		q.from.requests = append(q.from.requests, q)
	}
	return &promisesv1.Request{Plan: q.plan.id, Number: int64(q.began)}
}

// end records the result of a request, and returns err.
func (t *trace) end(q *request, reply *promisesv1.Reply, err error) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	q.ended, q.err, q.reply = t.note("end of request", q.began), err, subject[run](t, cmp.Or(reply.GetRun(), failedRun(err)))
	if isKept(err) {
		q.isKept = true
		q.err = nil
		q.reply = subject[run](t, keptRun(err))
	}
	if q.from != nil && q.from.isHook {
		q.reply = nil // nobody sees whether the hook has committed, so its call counts as one without an answer
	}
	return err
}

// isJoined reports whether the handler of the request belongs to the transaction of its caller.
func (q *request) isJoined() bool { return !q.isWork && q.from != nil && !q.from.isHook }

// isReplay reports whether the caller has got the reply to another request.
func (q *request) isReplay() bool {
	return q.reply != nil && q.reply.request != nil && q.reply.request != q
}

// isAccepted reports whether Cajun has taken the work.
func (q *request) isAccepted() bool {
	return q.ended != 0 && q.err == nil && (q.from == nil || q.from.isHook || q.from.stored != 0)
}

// effect returns the stored run of a request, or nil.
func (q *request) effect() *run {
	for _, r := range q.runs {
		if r.stored != 0 {
			return r
		}
	}
	return nil
}

// origin returns the request that has begun the transaction of a run, or nil for Get and for hooks.
func (r *run) origin() *request {
	q := r.request
	for q != nil && q.isJoined() {
		q = q.from.request
	}
	return q
}

// tree returns a run, and the runs whose replies it has got at any depth. With errors, it also has those whose errors it has got.
func (r *run) tree(withErrors bool) []*run {
	all := []*run{r}
	for _, q := range r.requests {
		if q.isJoined() && q.reply != nil && !q.isReplay() && (q.err == nil || withErrors) {
			all = append(all, q.reply.tree(withErrors)...)
		}
	}
	return all
}

func (q *request) String() string {
	text := fmt.Sprintf("request %d: %s %s %v", q.began, q.way, q.to, q.plan)
	if q.from != nil {
		text += fmt.Sprintf(" from run %d of %s", q.from.id, cmp.Or(q.from.key, "a client"))
	} else {
		text += fmt.Sprintf(" from client %d on node %d", q.client.number, q.client.machine)
	}
	if q.key != "" {
		text += " with " + q.key
	}
	if q.reply != nil {
		text += fmt.Sprint(", answered by run ", q.reply.id)
	}
	if q.err != nil {
		text += fmt.Sprintf(", %v: %.400v", cajun.OutcomeOf(q.err), q.err)
	}
	return text
}

func (r *run) String() string {
	if r == nil {
		return "no run"
	}
	text := fmt.Sprintf("run %d of %s %v", r.id, cmp.Or(r.key, "a client"), r.plan)
	if r.actor != nil {
		text += fmt.Sprint(" on node ", r.actor.machine)
	}
	if r.request != nil {
		text += fmt.Sprintf(" for %s %d", r.request.way, r.request.began)
	}
	if r.saw != nil {
		text += fmt.Sprint(", after ", r.saw.id)
	}
	if r.stored != 0 {
		text += fmt.Sprint(", STORED at ", r.stored)
	}
	if r.err != nil {
		text += fmt.Sprintf(", returns %.200v", r.err)
	}
	return text
}
