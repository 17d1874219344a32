package dispatch

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file asks nodes whether the stamps of their actors are still valid, and answers these questions.

const (
	// answerTimeout is how long an answer may take beyond the wait.
	answerTimeout = 2 * time.Second
	// maxQuestions bounds the questions of other nodes that a node has not answered yet.
	maxQuestions = 256 << 10
	// maxSharedCheck bounds the stamps in a check that runs share. It waits at most checkPatience for the one before, which may be lost.
	maxSharedCheck, checkPatience = 4096, 2 * time.Millisecond
)

// errStampEnded is the cause of the failure of an evaluation whose stamps are no longer valid.
var errStampEnded = errors.New("an actor was changed after the watch had read it")

// bySession returns the numbers of the stamps for each node.
func bySession(stamps []transaction.Stamp) map[string][]uint64 {
	all := make(map[string][]uint64)
	for _, s := range stamps {
		all[s.Session] = append(all[s.Session], s.Number)
	}
	return all
}

// stampCheck is one question about the stamps of some evaluations. The mutex of watches.checks guards numbers and isSent.
type stampCheck struct {
	numbers []uint64
	isSent  bool
	// done is closed when the answer is there. ended is sorted.
	done  chan struct{}
	ended []uint64
	fail  *rpc.Failure
}

// stampChecks has the latest check for each node, until it has its answer.
type stampChecks struct {
	mu     sync.Mutex
	latest map[string]*stampCheck
}

// checkStamps returns a failure unless all stamps are still valid.
func (d *Dispatcher) checkStamps(ctx context.Context, stamps []transaction.Stamp) *rpc.Failure {
	checks := make(map[string]*stampCheck)
	for session, numbers := range bySession(stamps) {
		checks[session] = d.joinCheck(session, numbers)
	}
	for _, s := range stamps {
		c := checks[s.Session]
		if !c.await(ctx) {
			return rpc.Unavailable("the node of an actor has not answered in time")
		}
		if c.fail != nil {
			return rpc.Unavailable("%s", c.fail.Message).WithCause(errStampEnded) // a reused reply may be from a node that is gone
		}
		if _, hasEnded := slices.BinarySearch(c.ended, s.Number); hasEnded {
			return rpc.Because(rpc.Conflict, "%v", errStampEnded).WithCause(errStampEnded)
		}
	}
	return nil
}

// await returns false if ctx ends before the answer is there.
func (c *stampCheck) await(ctx context.Context) bool {
	select {
	case <-c.done:
		return true
	case <-ctx.Done():
		return false
	}
}

// joinCheck adds stamps to the next check of their node. Evaluations that end while a check is on its way share the next one. No evaluation joins a
// check that was sent already, because its answer may be older than the last call of the evaluation.
func (d *Dispatcher) joinCheck(session string, numbers []uint64) *stampCheck {
	all := &d.watches.checks
	all.mu.Lock()
	defer all.mu.Unlock()
	before := all.latest[session]
	if before != nil && !before.isSent && len(before.numbers)+len(numbers) <= maxSharedCheck {
		before.numbers = append(before.numbers, numbers...)
		return before
	}
	c := &stampCheck{numbers: numbers, done: make(chan struct{})}
	all.latest[session] = c
	d.Tasks.Go(func() {
		defer close(c.done)
		if before != nil {
			patient, cancel := context.WithTimeout(d.Context, checkPatience)
			before.await(patient)
			cancel()
		}
		all.mu.Lock()
		c.isSent = true
		all.mu.Unlock()
		c.ended, c.fail = d.askAboutStamps(d.Context, session, distinct(c.numbers), 0)
		c.ended = distinct(c.ended)
		all.mu.Lock()
		defer all.mu.Unlock()
		if all.latest[session] == c {
			delete(all.latest, session)
		}
	})
	return c
}

// distinct sorts numbers, and removes repeats.
func distinct(numbers []uint64) []uint64 {
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// answerNow reports whether these nodes answer, or have left. Writers must not wait for the locks of an evaluation that hangs.
func (d *Dispatcher) answerNow(ctx context.Context, sessions []string) bool {
	return !slices.ContainsFunc(sessions, func(session string) bool {
		_, fail := d.askAboutStamps(ctx, session, nil, 0)
		return fail != nil && d.View.Find(session) != nil
	})
}

// askAboutStamps is actor.System.AwaitStamps for the node with this session.
func (d *Dispatcher) askAboutStamps(ctx context.Context, session string, numbers []uint64, wait time.Duration) (
	ended []uint64, fail *rpc.Failure,
) {
	switch {
	case session == d.Session.ID():
		return d.Actors.AwaitStamps(ctx, numbers, wait), nil
	case d.View.Find(session) == nil:
		return nil, rpc.Unavailable("the node of an actor is not a member of the cluster")
	}
	ctx, cancel := context.WithTimeout(ctx, wait+answerTimeout)
	defer cancel()
	question := &linkv1.StampQuestion{Numbers: numbers, WaitNanos: int64(wait)}
	r := peer.Call(ctx, d.Peers.Peer(session), rpc.NodeCall(ctx, link.TaskAwaitStamps, question, rpc.TypeOf[*linkv1.StampAnswer]()), nil)
	answer, _ := r.Message.(*linkv1.StampAnswer)
	return answer.GetEnded(), r.Fail
}

// AnswerAboutStamps answers askAboutStamps and fetchParcel of another node. It does not block.
func (d *Dispatcher) AnswerAboutStamps(from *peer.Peer, r *link.Request) *rpc.Failure {
	q := new(linkv1.StampQuestion)
	id := r.ID // the link reuses r
	if err := proto.Unmarshal(r.Payload, q); err != nil {
		return rpc.Unreadable(err)
	}
	if d.watches.questions.Add(1) > maxQuestions {
		d.watches.questions.Add(-1)
		return rpc.Unavailable("%d questions of other nodes wait for the actors of node %s, which is the maximum", maxQuestions, d.Node)
	}
	ctx, cancel := context.WithCancel(d.Context)
	from.Register(id, canceler(cancel))
	d.Tasks.Go(func() {
		defer d.watches.questions.Add(-1)
		defer cancel()
		if q.GetParcel() != 0 {
			from.Respond(id, rpc.Result{Message: &linkv1.StampAnswer{Piece: d.Actors.Piece(q.GetParcel(), q.GetOffset())}})
			return
		}
		ended := d.Actors.AwaitStamps(ctx, q.GetNumbers(), min(time.Duration(q.GetWaitNanos()), maxStampWait))
		from.Respond(id, rpc.Result{Message: &linkv1.StampAnswer{Ended: ended}})
	})
	return nil
}

type canceler func()

func (c canceler) Cancel() { c() }
