package dispatch

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/call/peer"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
)

// This file asks nodes whether the stamps of their actors hold, and answers these questions.

const (
	// A wait for stamps is renewed after firstStampWait, and then after twice the time up to maxStampWait. That repairs a lost answer.
	firstStampWait, maxStampWait = time.Second, 30 * time.Second
	// answerTimeout is how long an answer may take beyond the wait.
	answerTimeout = 2 * time.Second
	// maxQuestions bounds the questions of other nodes that a node has not answered yet.
	maxQuestions = 256 << 10
	// maxEndedStamps bounds the ended stamps that a run names. With more, it reuses no replies.
	maxEndedStamps = 64
)

// errStampEnded is the cause of the failure of a run whose stamps do not hold.
var errStampEnded = errors.New("an actor was changed after the watch had read it")

// bySession returns the numbers of the stamps for each node.
func bySession(stamps []transaction.Stamp) map[string][]uint64 {
	all := make(map[string][]uint64)
	for _, s := range stamps {
		all[s.Session] = append(all[s.Session], s.Number)
	}
	for session, numbers := range all {
		slices.Sort(numbers)
		all[session] = slices.Compact(numbers)
	}
	return all
}

// checkStamps returns a failure unless all stamps still hold.
func (d *Dispatcher) checkStamps(ctx context.Context, stamps []transaction.Stamp) *rpc.Failure {
	all := bySession(stamps)
	failures, left := make(chan *rpc.Failure, len(all)), len(all)
	var asking sync.WaitGroup
	for session, numbers := range all {
		ask := func() {
			ended, fail := d.askAboutStamps(ctx, session, numbers, 0)
			if len(ended) > 0 {
				fail = rpc.Refuse(connect.CodeAborted, "%v", errStampEnded).WithCause(errStampEnded)
			} else if fail != nil {
				fail = rpc.Unavailable("%s", fail.Message).WithCause(errStampEnded) // a reused reply may be from a node that is gone
			}
			if fail != nil {
				failures <- fail
			}
		}
		if left--; left == 0 || session == d.session {
			ask()
		} else {
			asking.Go(ask)
		}
	}
	asking.Wait()
	close(failures)
	return <-failures
}

// answerNow reports whether these nodes answer, or have left. Writers must not wait for the locks of a run that hangs.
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
	case session == d.session:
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

// AnswerAboutStamps answers askAboutStamps of another node. It does not block.
func (d *Dispatcher) AnswerAboutStamps(from *peer.Peer, r *link.Request) *rpc.Failure {
	q, id := new(linkv1.StampQuestion), r.ID // the link reuses r
	if err := proto.Unmarshal(r.Payload, q); err != nil {
		return rpc.Unreadable(err)
	}
	if d.watches.questions.Add(1) > maxQuestions {
		d.watches.questions.Add(-1)
		return rpc.Unavailable("%d watches of other nodes wait for the actors of node %s, which is the maximum", maxQuestions, d.Node)
	}
	ctx, cancel := context.WithCancel(d.Context)
	from.Register(id, canceler(cancel))
	d.Tasks.Go(func() {
		defer d.watches.questions.Add(-1)
		defer cancel()
		ended := d.Actors.AwaitStamps(ctx, q.GetNumbers(), min(time.Duration(q.GetWaitNanos()), maxStampWait))
		from.Respond(id, rpc.Result{Message: &linkv1.StampAnswer{Ended: ended}})
	})
	return nil
}

type canceler func()

func (c canceler) Cancel() { c() }

// stampWait waits for the end of the stamps of a result, with one goroutine for each node.
type stampWait struct {
	// over rings when a stamp has ended, or a node does not answer.
	over     sleep.Bell
	sessions []string
	began    time.Time
	cancel   context.CancelFunc
	asking   sync.WaitGroup

	mu        sync.Mutex
	ended     []transaction.Stamp
	hasFailed bool
	// mayReuse is true if the result has several stamps, and no run has begun since.
	mayReuse bool
}

// awaitStamps begins a wait. The caller has to end it.
func (d *Dispatcher) awaitStamps(ctx context.Context, stamps []transaction.Stamp) *stampWait {
	w := &stampWait{over: sleep.NewBell(), began: time.Now(), mayReuse: len(stamps) > 1}
	ctx, w.cancel = context.WithCancel(ctx)
	for session, numbers := range bySession(stamps) {
		w.sessions = append(w.sessions, session)
		w.asking.Go(func() {
			for wait := firstStampWait; ctx.Err() == nil; wait = min(2*wait, maxStampWait) {
				if ended, fail := d.askAboutStamps(ctx, session, numbers, wait); len(ended) > 0 || fail != nil {
					w.note(session, ended, fail != nil)
					return
				}
			}
		})
	}
	return w
}

func (w *stampWait) note(session string, ended []uint64, hasFailed bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, number := range ended {
		w.ended = append(w.ended, transaction.Stamp{Session: session, Number: number})
	}
	w.hasFailed = w.hasFailed || hasFailed
	w.over.Ring()
}

// hasFailedAtOnce reports whether a node has given no answer, and the wait has hardly taken time.
func (w *stampWait) hasFailedAtOnce() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.hasFailed && time.Since(w.began) < firstStampWait
}

// reuse returns which earlier replies the next run may reuse. Only the first run after a change reuses any.
func (w *stampWait) reuse() (watch transaction.Watch) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.mayReuse && !w.hasFailed && len(w.ended) > 0 && len(w.ended) <= maxEndedStamps {
		watch = transaction.Watch{Reuses: true, Ended: slices.Clone(w.ended)}
	}
	w.mayReuse = false
	return watch
}

// end stops the goroutines of the wait.
func (w *stampWait) end() {
	w.cancel()
	w.asking.Wait()
}
