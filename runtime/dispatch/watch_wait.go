package dispatch

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file waits for the end of stamps. The feeds of a node share the question about a stamp, and the question outlasts their evaluations.
// So after a change, a node asks only about the new stamps, however many feeds have read the actor.

const (
	// A question is renewed after firstStampWait, and then after twice the time up to maxStampWait. That repairs a lost answer.
	firstStampWait, maxStampWait = time.Second, 30 * time.Second
	// maxEndedStamps bounds the ended stamps that an evaluation names. With more, it reuses no replies.
	maxEndedStamps = 64
)

// awaitedStamps has the stamps for which the feeds of a node wait. Its mutex guards all that changes in this file.
type awaitedStamps struct {
	mu      sync.Mutex
	byStamp map[transaction.Stamp]*awaitedStamp
}

// awaitedStamp is in awaitedStamps as long as it has a question.
type awaitedStamp struct {
	transaction.Stamp
	waits    map[*stampWait]struct{}
	question *stampQuestion
}

// stampQuestion asks one node again and again, with one goroutine.
type stampQuestion struct {
	// stamps may contain some that have left the question. open counts the others.
	stamps []*awaitedStamp
	open   int
	cancel context.CancelFunc
}

// stampWait waits for the end of the stamps of a result.
type stampWait struct {
	all *awaitedStamps
	// over rings when a stamp has ended, or a node does not answer.
	over   sleep.Bell
	stamps []*awaitedStamp
	began  time.Time

	ended     []transaction.Stamp
	hasFailed bool
	// mayReuse is true if the result has several stamps, and no evaluation has begun since.
	mayReuse bool
}

// awaitStamps begins a wait. The caller has to end it.
func (d *Dispatcher) awaitStamps(stamps []transaction.Stamp) *stampWait {
	all := &d.watches.awaited
	w := &stampWait{all: all, over: sleep.NewBell(), stamps: make([]*awaitedStamp, len(stamps)), began: time.Now(), mayReuse: len(stamps) > 1}
	questions := make(map[string]*stampQuestion)
	all.mu.Lock()
	defer all.mu.Unlock()
	for i, stamp := range stamps {
		s := all.byStamp[stamp]
		if s == nil {
			q := questions[stamp.Session]
			if q == nil {
				q = d.startQuestion(stamp.Session)
				questions[stamp.Session] = q
			}
			s = &awaitedStamp{Stamp: stamp, waits: make(map[*stampWait]struct{}), question: q}
			all.byStamp[stamp] = s
			q.stamps = append(q.stamps, s)
			q.open++
		}
		w.stamps[i] = s
		s.waits[w] = struct{}{}
	}
	return w
}

// startQuestion starts a question, which begins when the caller has added its stamps and has released the mutex.
func (d *Dispatcher) startQuestion(session string) *stampQuestion {
	invariant.Held(&d.watches.awaited.mu)

	ctx, cancel := context.WithCancel(d.Context)
	all := &d.watches.awaited
	q := &stampQuestion{cancel: cancel}
	d.Tasks.Go(func() {
		for wait := firstStampWait; ; wait = min(2*wait, maxStampWait) {
			numbers := all.numbersOf(q)
			if len(numbers) == 0 || ctx.Err() != nil {
				return
			}
			ended, fail := d.askAboutStamps(ctx, session, numbers, wait)
			all.answer(q, distinct(ended), fail != nil)
		}
	})
	return q
}

// numbersOf returns what a question has to ask next. It drops the stamps whose waits are all over, because their feeds run anyway.
func (all *awaitedStamps) numbersOf(q *stampQuestion) (numbers []uint64) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, s := range q.stamps {
		if s.question != nil && s.isNeeded() {
			numbers = append(numbers, s.Number)
		} else {
			all.drop(s)
		}
	}
	q.stamps = slices.DeleteFunc(q.stamps, func(s *awaitedStamp) bool { return s.question == nil })
	return numbers
}

func (s *awaitedStamp) isNeeded() bool {
	for w := range s.waits {
		if len(w.ended) == 0 && !w.hasFailed {
			return true
		}
	}
	return false
}

// answer wakes the waits for the stamps that have ended, or all waits of a question that has failed. ended is sorted.
func (all *awaitedStamps) answer(q *stampQuestion, ended []uint64, hasFailed bool) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, s := range q.stamps {
		if _, hasEnded := slices.BinarySearch(ended, s.Number); !hasEnded && !hasFailed {
			continue
		}
		for w := range s.waits {
			w.ended = append(w.ended, s.Stamp)
			w.hasFailed = w.hasFailed || hasFailed
			w.over.Ring()
		}
		all.drop(s)
	}
}

// drop takes a stamp out of its question, which ends with its last stamp. The caller holds all.mu.
func (all *awaitedStamps) drop(s *awaitedStamp) {
	invariant.Held(&all.mu)

	if q := s.question; q != nil {
		delete(all.byStamp, s.Stamp)
		s.question = nil
		s.waits = nil
		q.open--
		if q.open == 0 {
			q.cancel()
		}
	}
}

// sessions returns the nodes of the stamps.
func (w *stampWait) sessions() (all []string) {
	for _, s := range w.stamps {
		if !slices.Contains(all, s.Session) {
			all = append(all, s.Session)
		}
	}
	return all
}

// hasFailedAtOnce reports whether a node has given no answer, and the wait has hardly taken time.
func (w *stampWait) hasFailedAtOnce() bool {
	w.all.mu.Lock()
	defer w.all.mu.Unlock()
	return w.hasFailed && time.Since(w.began) < firstStampWait
}

// reuse returns which earlier replies the next evaluation may reuse. Only the first evaluation after a change reuses any.
func (w *stampWait) reuse() (watch transaction.Watch) {
	w.all.mu.Lock()
	defer w.all.mu.Unlock()
	hasFewChanges := len(w.ended) > 0 && len(w.ended) <= maxEndedStamps
	if w.mayReuse && !w.hasFailed && hasFewChanges {
		watch = transaction.Watch{Reuses: true, Ended: slices.Clone(w.ended)}
	}
	w.mayReuse = false
	return watch
}

// end ends the wait, and the questions that no other wait needs.
func (w *stampWait) end() {
	w.all.mu.Lock()
	defer w.all.mu.Unlock()
	for _, s := range w.stamps {
		delete(s.waits, w)
		if len(s.waits) == 0 {
			w.all.drop(s)
		}
	}
}
