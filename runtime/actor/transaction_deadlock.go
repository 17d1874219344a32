package actor

import (
	"context"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor/deadlock"
	"github.com/cajun-go/cajun/runtime/actor/slots"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file has the calls that handlers and transactions wait for. One that takes long searches for a deadlock with package deadlock,
// whose questions this file answers: who holds an actor, and what does a transaction wait for.

const (
	// searchOutside is how long a call outside of a transaction waits before its first search. The calls of transactions wait
	// for searchInside, because wound-wait breaks nearly all of their deadlocks. The pause doubles up to maxSearchPause.
	searchOutside  = 10 * time.Millisecond
	searchInside   = 200 * time.Millisecond
	maxSearchPause = time.Second
	// maxFollowerPause is that bound for a call that waits for earlier messages, because no other call breaks its deadlocks.
	maxFollowerPause = 100 * time.Millisecond
	// questionTimeout bounds the wait for the answer of one node.
	questionTimeout = 500 * time.Millisecond
	// maxSearches bounds the searches that a node makes at the same time, and maxToldWaits the waits in one answer.
	maxSearches  = 32
	maxToldWaits = 32
)

// waits has the calls that the handlers and the transactions of a node wait for.
type waits struct {
	mu sync.Mutex
	of map[waiter][]*Wait
	// sharing has the long waits of handlers that share their transaction with earlier turns.
	sharing  map[*Wait]*Scope
	searches slots.Slots
	// followers has the calls that wait for earlier messages, by the IDs of their waits.
	followers map[uint64]*follower
	// broadcasts has the requests that wait for receivers on this node.
	broadcasts map[*receivers]bool
}

// waiter is an actor whose handler or hook waits. Otherwise it is a transaction: a function of Atomically waits, or the request
// to store.
type waiter struct {
	actor       *activation
	transaction transaction.ID
}

// Wait is a call that a handler or a transaction waits for.
type Wait struct {
	node  *node
	id    uint64
	began time.Time
	// turn is the handler that waits. If it is nil, scope waits.
	turn  *Turn
	scope *Scope
	to    state.Actor
	call  guarantee.CallID
	// isJoined is true if the call belongs to the transaction of its caller, and stores if it is the request to store it.
	isJoined, stores, onlyReads bool
	// follower is set if the call is not made yet, and waits for the earlier messages of its caller.
	follower *follower

	// session is that of the node that got the latest attempt. timer is nil after the end. waits.mu guards both.
	session string
	timer   *time.Timer
	// searches counts the searches so far. Only they use these fields.
	searches int
	breaker  deadlock.Breaker
}

// BeginWait registers a call that goes to the node with this session. Either the handler of t waits for it, or else s. The caller
// must call Wait.End.
func (sys *System) BeginWait(t *Turn, s *Scope, o *rpc.Call, session string) *Wait {
	return sys.beginWait(&Wait{turn: t, scope: s, to: o.StateActor(), call: o.CallID, session: session,
		isJoined: o.Transaction != nil, stores: o.Task.Kind == link.TaskStore, onlyReads: o.Method.Options.NoSideEffects})
}

// beginWaitForMessages registers that a call of the handler waits for the earlier messages to its actor. The caller must call
// Wait.End.
func (t *Turn) beginWaitForMessages(o *rpc.Call, f *follower) *Wait {
	n := t.call.activation.shard.node
	return n.beginWait(&Wait{turn: t, to: o.StateActor(), session: n.Session.ID(), follower: f, breaker: deadlock.Breaker{Follower: f}})
}

// beginBroadcast registers a request that waits for its receivers, until the caller calls end.
func (ws *waits) beginBroadcast(b *receivers) (end func()) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if ws.broadcasts == nil {
		ws.broadcasts = make(map[*receivers]bool)
	}
	ws.broadcasts[b] = true
	return func() {
		ws.mu.Lock()
		defer ws.mu.Unlock()
		delete(ws.broadcasts, b)
	}
}

func (n *node) beginWait(w *Wait) *Wait {
	w.turn.assertYielded()
	w.node = n
	w.id = rand.Uint64()
	w.began = time.Now()

	ws := &n.waits
	key := w.waiter()
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.of[key] = append(ws.of[key], w)
	if w.follower != nil {
		if ws.followers == nil {
			ws.followers = make(map[uint64]*follower)
		}
		ws.followers[w.id] = w.follower
	}
	w.timer = time.AfterFunc(w.pause(), func() { w.node.Tasks.Go(w.search) })
	return w
}

// pause returns the time before the next search.
func (w *Wait) pause() time.Duration {
	backoff := sleep.Backoff{First: searchOutside, Longest: maxSearchPause}
	if w.isJoined || w.stores {
		backoff.First = searchInside
	} else if w.follower != nil {
		backoff.Longest = maxFollowerPause
	}
	return backoff.Pause(w.searches + 1)
}

func (w *Wait) waiter() waiter {
	if w.turn != nil {
		return waiter{actor: w.turn.call.activation}
	}
	return waiter{transaction: w.scope.ID}
}

// GoesTo registers that another attempt of the call goes to the node with this session.
func (w *Wait) GoesTo(session string) {
	w.node.waits.mu.Lock()
	defer w.node.waits.mu.Unlock()
	w.session = session
}

// End removes the wait, because the call has returned.
func (w *Wait) End() {
	session := w.remove()

	isRemoteCallOfTransaction := w.isJoined && w.turn != nil && session != w.node.Session.ID()
	if isRemoteCallOfTransaction {
		w.turn.call.activation.noteRemoteDelay(w.began)
	}
}

// remove returns the session of the node that got the latest attempt.
func (w *Wait) remove() (session string) {
	ws := &w.node.waits
	key := w.waiter()
	ws.mu.Lock()
	defer ws.mu.Unlock()

	w.timer.Stop()
	w.timer = nil
	delete(ws.sharing, w)
	delete(ws.followers, w.id)
	ws.of[key] = slices.DeleteFunc(ws.of[key], func(other *Wait) bool { return other == w })
	if len(ws.of[key]) == 0 {
		delete(ws.of, key)
	}
	return w.session
}

// search looks for a deadlock with this call, breaks it, and plans the next search.
func (w *Wait) search() {
	n := w.node
	ws := &w.node.waits
	w.searches++
	pause := w.pause()
	isLongWaitOfHandler := pause > searchInside && w.turn != nil
	if isLongWaitOfHandler || w.follower != nil {
		ws.noteSharing(w, w.turn.scope())
	}

	if own := w.describe(); own != nil {
		hasSlot := ws.searches.Try()
		if hasSlot {
			isAlert := w.breaker.Break(n.Context, w.ask, own)
			if isAlert {
				pause = deadlock.AlertPause
			}
			ws.searches.Release()
		}
	}

	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w.timer != nil {
		w.timer.Reset(pause)
	}
}

// noteSharing adds a long wait to ws.sharing if it belongs there. s is its transaction, or nil.
func (ws *waits) noteSharing(w *Wait, s *Scope) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	isSharingRoot := s.followsTurns() && s.root != nil
	hasReturned := w.timer == nil
	if isSharingRoot && !hasReturned && len(ws.sharing) < maxToldWaits {
		ws.sharing[w] = s
	}
}

// describeSharing returns the handlers for which commits of this node may wait.
func (ws *waits) describeSharing() (holders []*linkv1.Holder) {
	ws.mu.Lock()
	sharing := maps.Clone(ws.sharing)
	ws.mu.Unlock()
	for w, s := range sharing {
		if m := w.describe(); m != nil {
			h := holderOf(s.Info)
			h.Waits = []*linkv1.Wait{m}
			h.RootTurn = &linkv1.RootTurn{IsShared: true}
			holders = append(holders, h)
		}
	}
	return holders
}

// ask implements deadlock.Ask.
func (w *Wait) ask(ctx context.Context, session string, q *linkv1.WaitQuestion) *linkv1.WaitAnswer {
	n := w.node
	if session == n.Session.ID() {
		return n.AnswerAboutWait(q)
	}
	ctx, cancel := context.WithTimeout(ctx, questionTimeout)
	defer cancel()
	return n.Network.AskAboutWait(ctx, session, q)
}

// describe returns the wait for a search. It returns nil if the call has returned, or its caller has without waiting for it.
func (w *Wait) describe() *linkv1.Wait {
	w.node.waits.mu.Lock()
	session := w.session
	hasReturned := w.timer == nil
	w.node.waits.mu.Unlock()
	if hasReturned {
		return nil
	}
	if w.turn != nil && (w.turn.IsOver() || w.turn.hasEnded()) {
		return nil
	}

	m := &linkv1.Wait{Id: w.id, Actor: &linkv1.ActorVersion{Kind: w.to.Shard.Kind, Shard: w.to.Shard.Number, Key: w.to.Key},
		Session: session, CallSession: w.call.Session, CallSequence: w.call.Sequence, CallKey: w.call.Key,
		IsJoined: w.isJoined, Stores: w.stores, OnlyReads: w.onlyReads, FollowsMessages: w.follower != nil}
	if w.follower != nil {
		m.Actor.Key = "" // see deadlock.IsRelay
	}

	s := w.scope
	if w.turn != nil {
		s = w.turn.scope()
	}
	if s == nil {
		return m
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed && !w.stores {
		return nil
	}
	m.Transaction = s.ID.Message()
	for _, v := range s.view.Versions().All() {
		m.Called = append(m.Called, v.Actor.Shard.Kind+"/"+v.Actor.Key)
	}
	if !w.isJoined && w.follower == nil && len(s.schedule.running) > 0 { // the call of another goroutine may have locked the actor
		m.Called = append(m.Called, w.to.Shard.Kind+"/"+w.to.Key)
	}
	return m
}

// all returns the waits of a waiter, the oldest first.
func (ws *waits) all(of waiter) []*Wait {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return slices.Clone(ws.of[of])
}

// describe returns the oldest waits of a waiter.
func (ws *waits) describe(of waiter) (described []*linkv1.Wait) {
	for _, w := range ws.all(of) {
		if m := w.describe(); m != nil {
			described = append(described, m)
			if len(described) == maxToldWaits {
				break
			}
		}
	}
	return described
}

// AnswerAboutWait answers the question of a search for a deadlock, and does what it asks for. It does not block.
func (n *node) AnswerAboutWait(q *linkv1.WaitQuestion) *linkv1.WaitAnswer {
	id := transaction.IDOf(q.GetTransaction())
	w := q.GetWait()
	to := w.GetActor()
	a := n.find(state.Actor{Shard: state.Shard{Kind: to.GetKind(), Number: to.GetShard()}, Key: to.GetKey()})

	if q.GetAction() == linkv1.WaitQuestion_ACTION_UNDO && q.GetTransaction() != nil {
		if s := n.transactions.RootOf(id); s != nil {
			if t, isHandler := s.owner.(*Turn); isHandler && w != nil {
				t.call.letPass(w)
			}
			s.isInDeadlock.Store(true)
			s.hasGivenWay.CompareAndSwap(false, deadlock.IsRelay(w))
			s.abort(retryTransaction("it is in a deadlock"))
		}
		if a != nil {
			a.undoHandlerOf(id)
		}
		return new(linkv1.WaitAnswer)
	}

	if w == nil {
		return &linkv1.WaitAnswer{Holders: []*linkv1.Holder{n.describeTransaction(id)}}
	}
	if deadlock.IsRelay(w) {
		return &linkv1.WaitAnswer{Holders: []*linkv1.Holder{{Waits: n.describeRelay(w)}}}
	}

	switch {
	case a == nil:
	case q.GetAction() == linkv1.WaitQuestion_ACTION_UNDO:
		hasGivenWay := a.giveWay(w)
		return &linkv1.WaitAnswer{IsQueued: !hasGivenWay}
	case q.GetAction() == linkv1.WaitQuestion_ACTION_UNLOCK:
		a.giveUpLock(id)
	case q.GetAction() == linkv1.WaitQuestion_ACTION_REFUSE:
		a.refuseQueued(w, q.GetCircle())
	default:
		return a.describeHolders(w)
	}
	return new(linkv1.WaitAnswer)
}

// describeTransaction returns what a transaction waits for that this node decides about.
func (n *node) describeTransaction(id transaction.ID) *linkv1.Holder {
	h := &linkv1.Holder{Waits: n.waits.describe(waiter{transaction: id})}
	s := n.transactions.RootOf(id)
	if s == nil {
		return h
	}
	if t, isHandler := s.owner.(*Turn); isHandler && !t.hasEnded() {
		c := t.call
		h.Waits = n.waits.describe(waiter{actor: c.activation})
		h.RootTurn = &linkv1.RootTurn{IsShared: s.followsTurns(), IsNested: len(c.Chain) > 0, Undos: c.deadlocks}
	}
	return h
}

// isCallOf reports whether c is the call that a caller waits for.
func (c *call) isCallOf(w *linkv1.Wait) bool {
	if w.GetFollowsMessages() {
		return c.isMessage && c.callSession == w.GetCallSession() && c.sequence == w.GetCallSequence()
	}
	if c.callID() != (guarantee.CallID{Session: w.GetCallSession(), Sequence: w.GetCallSequence(), Key: w.GetCallKey()}) {
		return false
	}
	if c.transaction == nil { // calls of several transactions can have one idempotency key
		return !w.GetIsJoined()
	}
	return w.GetIsJoined() && c.transaction.ID == transaction.IDOf(w.GetTransaction())
}

// describeHolders returns what a call waits for at this actor: its own handler, or else another turn, a lock and a shared commit.
func (a *activation) describeHolders(w *linkv1.Wait) *linkv1.WaitAnswer {
	var queued *call
	isOutside := a.keepsOutside(w)
	a.mu.Lock()
	running := a.current
	l := a.lock
	isQueued := isOutside
	if !isOutside {
		isQueued = a.hasQueuedLocked(func(c *call) bool {
			queued = c
			return c.isCallOf(w)
		})
	}
	hasUndecidedLock := l != nil && l.decision == nil
	isLocked := isQueued && hasUndecidedLock && (isOutside || !l.admits(queued))
	a.mu.Unlock()

	answer := &linkv1.WaitAnswer{IsQueued: isQueued}
	if !isQueued && (running == nil || !running.isCallOf(w)) {
		// The call is on its way, or waits for its commit. That commit may wait for a handler that shares it.
		return &linkv1.WaitAnswer{IsQueued: true, Holders: a.shard.node.waits.describeSharing()}
	}

	h := new(linkv1.Holder)
	if running != nil { // otherwise OnPassivate may run
		if info := running.transactionInfo(); info != nil {
			h = holderOf(*info)
		} else if s := running.scope(); s != nil {
			h = holderOf(s.Info)
		}
		h.IsLate = running.turn().retried() != nil || (running.transaction != nil && a.shard.node.isOver(running.transaction.ID))
	}
	h.Waits = a.shard.node.waits.describe(waiter{actor: a})
	answer.Holders = append(answer.Holders, h)

	if isLocked {
		h = holderOf(l.Info)
		h.IsLock = true
		h.HasChanges = l.hasWrites.Load()
		answer.Holders = append(answer.Holders, h)
	}
	return answer
}

// holderOf describes a transaction that holds an actor.
func holderOf(info transaction.Info) *linkv1.Holder {
	return &linkv1.Holder{Transaction: info.ID.Message(), BeganNanos: info.Age.Began, Random: info.Age.Random, Root: info.Root}
}

// giveUpLock ends the lock of a transaction without its decision. That is always safe, because the actor finds out the result in
// the state store, and a transaction that relies on the lock runs again.
func (a *activation) giveUpLock(id transaction.ID) {
	a.mu.Lock()
	l := a.lock
	a.mu.Unlock()
	if l != nil && l.ID == id {
		l.decide(transaction.Decision{Unknown: true})
	}
}

// refuseQueued fails a call that waits in the mailbox and in this deadlock. An evaluation of a watch is repeated instead: all its calls belong to
// it, so only other work can have caused the deadlock.
func (a *activation) refuseQueued(w *linkv1.Wait, cycle string) {
	a.mu.Lock()
	refused := a.removeQueued(math.MaxInt, func(c *call) bool { return c.isCallOf(w) })
	a.mu.Unlock()
	if slices.ContainsFunc(refused, (*call).isWatched) {
		rejectAll(refused, retryTransaction("it is in a deadlock"))
		return
	}
	rejectAll(refused, inDeadlock(cycle))
}

// inDeadlock returns the failure of a call that is refused to break this deadlock.
func inDeadlock(cycle string) *rpc.Failure {
	return rpc.FailedPrecondition("%s", rpc.CleanText("the call was refused, because it is in a deadlock: "+cycle+
		": methods that declare AT_MOST_ONCE, streams and the OnActivate of a called actor do not belong to their caller's transaction, so raise the "+
		"level of the call, make it before the others, or pass the necessary data in the request"))
}
