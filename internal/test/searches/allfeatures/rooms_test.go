package allfeatures

import (
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/state"
)

// This file has the checks of the feature WriteBehind.

const (
	durableSeesStored promise = "write-behind: nothing durable, and no reply of a durable call, has seen a change that is not stored"
	durableIsWhole    promise = "write-behind: a turn with another effect is stored with its transaction, before its reply"
	storedInTime      promise = "write-behind: a turn is stored within its time and one commit"
	onlyCrashesLose   promise = "write-behind: only a crash within that time loses a turn"
	lossIsSuffix      promise = "write-behind: each stored turn follows the stored one before it"
	timersFollowState promise = "write-behind: the state and the timers are stored and lost together"
	failuresStayOut   promise = "write-behind: nothing is stored of a turn that has failed"
	roomsCatchUp      promise = "write-behind: the last result of a watch is the stored state"

	timerName = "tick"
	timerRow  = "t/" + timerName

	// These repeat the options of the methods. Tick has that of Input.
	inputWithin, reportWithin = 100 * time.Millisecond, 2 * time.Second
	// noticeTime is how long the effects of a fault can outlast it: a stalled request, a lease, and the pause before a retry.
	noticeTime = 15 * time.Second
)

// rooms has what is known about the rooms of a history. trace.mu guards it.
type rooms struct {
	w    *history
	keys []string
	// visits has each run of a room, and all has them in their order.
	visits map[*run]*visit
	all    []*visit
	// states and timers have what is stored of each room. A timer is the number of the run that has set it.
	states map[string]*promisesv1.RoomState
	timers map[string]int64
	// watched is the run behind the latest result of the watch, or nil.
	watched *run
	// busy has the rooms on which an operator works.
	busy sync.Map
}

// A visit is a run of a room. The run itself is only marked if it must be durable, so the other checks take a write-behind turn as a read.
type visit struct {
	run *run
	// saw is the last change of the state with which it began, or nil.
	saw             *visit
	changes, isTick bool
	stored          moment
}

func newRooms(w *history, keys []string) *rooms {
	return &rooms{w: w, keys: keys, visits: map[*run]*visit{}, states: map[string]*promisesv1.RoomState{}, timers: map[string]int64{}}
}

func (s *rooms) visitOf(id int64) *visit { return s.visits[subject[run](&s.w.trace, id)] }

// enter records a run of a room. Unless it is a hook or a read, it changes the state.
func (s *rooms) enter(r *run) {
	s.w.mu.Lock()
	defer s.w.mu.Unlock()
	v := &visit{run: r, saw: s.visitOf(r.actor.room.GetLast()), changes: !r.isHook && !r.isGet}
	s.visits[r] = v
	s.all = append(s.all, v)
	if v.saw != nil {
		s.w.note("the room has the change of run", v.saw.run.id)
	}

	if v.changes {
		r.actor.room.Last = int64(r.id)
		r.isMarked = r.request != nil && !r.request.isWriteBehind()
	}
}

// observe finds the visits of a commit, and compares its state with its timer.
func (s *rooms) observe(c state.Commit, now moment) {
	key := c.Actor.Key
	if !isRoom(key) {
		return
	}
	record := new(statev1.ActorRecord)
	room := new(promisesv1.RoomState)
	if proto.Unmarshal(c.Record, record) != nil || record.GetApart() || proto.Unmarshal(record.GetState(), room) != nil {
		panic("the state of a room is not in its record: keep it small")
	}
	s.states[key] = room

	s.noteStored(s.visitOf(room.GetLast()), now)
	for _, r := range s.w.store.changes[key] {
		if r.deletes { // its proof shows it
			s.noteStored(s.visits[r], now)
		}
	}

	s.readTimer(c)
	isRestored := slices.ContainsFunc(s.w.holds[key], func(h *hold) bool { return h.released != 0 && h.ended > now })
	if isRestored {
		return // a restore writes a closed actor in several commits
	}
	s.w.expect(timersFollowState, s.timers[key] == room.GetTimer(), "commit %v leaves {%v} with the timer of run %d", now, room, s.timers[key])
}

func (s *rooms) noteStored(last *visit, now moment) {
	for v := last; v != nil && v.stored == 0; v = v.saw {
		v.stored = now
		if v.run.isMarked {
			s.w.store.noteStored(int64(v.run.id), now)
		}
	}
}

func (s *rooms) readTimer(c state.Commit) {
	isCleared := slices.ContainsFunc(c.DeletePrefixes, func(prefix string) bool { return strings.HasPrefix(timerRow, prefix) })
	if c.Remove || isCleared || slices.Contains(c.Delete, timerRow) {
		delete(s.timers, c.Actor.Key)
	}
	for _, row := range c.Put {
		task := new(statev1.StoredTask)
		m := new(promisesv1.Request)
		if row.Name == timerRow && proto.Unmarshal(row.Value, task) == nil && proto.Unmarshal(task.GetMessage().GetPayload(), m) == nil {
			s.timers[c.Actor.Key] = m.GetNumber()
		}
	}
}

// checkDurable checks what transactions and hooks have seen of rooms.
func (s *rooms) checkDurable() {
	w := s.w
	for _, t := range w.transactions {
		var at moment
		switch {
		case len(t.changes) > 0:
			at = t.changes[0].stored
		case mayShowUnstored(t.request):
			continue
		default:
			at = t.request.ended
		}

		runs := t.root.tree(true)
		for _, r := range runs {
			v := s.visits[r]
			if v == nil {
				continue
			}
			if v.saw != nil && !slices.Contains(runs, v.saw.run) {
				w.expect(durableSeesStored, v.saw.stored != 0 && v.saw.stored <= at, "%v, a part of %v, has seen %v", r, t.request, v.saw.run)
			}
			if v.changes && r.transaction == t && len(t.changes) > 0 {
				isEarly := t.request.reply == t.root && t.request.ended < at
				w.expect(durableIsWhole, v.stored == at && !isEarly, "%v is stored at %v, and %v at %v", r, v.stored, t.request, at)
			}
		}
	}

	for _, v := range s.all {
		if !v.run.isHook || v.saw == nil || s.acknowledged(v.saw) == 0 {
			continue
		}
		for _, q := range v.run.requests {
			if effect := q.effect(); effect != nil {
				w.expect(durableSeesStored, v.saw.stored != 0 && v.saw.stored <= effect.stored, "%v has seen %v, and has caused %v", v.run, v.saw.run, effect)
			}
		}
	}
}

// mayShowUnstored reports whether the manual lets the result of a request that stores nothing show unstored changes.
func mayShowUnstored(q *request) bool {
	return q.isWriteBehind() || q.way == "Watch" || (q.way == wayGet && isRoom(q.to))
}

// acknowledged returns the moment at which a write-behind turn has succeeded, or 0.
func (s *rooms) acknowledged(v *visit) moment {
	q := v.run.request
	switch {
	case v.isTick && v.run.err == nil:
		return v.run.ended
	case q != nil && q.isWriteBehind() && q.reply == v.run && q.err == nil:
		return q.ended
	}
	return 0
}

// checkLosses checks which turns are stored, and when.
func (s *rooms) checkLosses() {
	w := s.w
	latest := map[string]*visit{}
	for _, v := range s.all {
		r := v.run
		if v.changes && r.err != nil {
			w.expect(failuresStayOut, v.stored == 0, "%v is stored at %v", r, v.stored)
		}
		if v.stored != 0 {
			before := latest[r.key]
			isReborn := v.saw == nil && before != nil && before.run.deletes
			w.expect(lossIsSuffix, v.saw == before || isReborn, "%v does not follow %v", r, before.runOrNil())
			latest[r.key] = v
		}

		// A tick has no reply that would show that its turn has counted, but its timer stays if it has not.
		at := s.acknowledged(v)
		if at == 0 || (v.isTick && v.stored == 0) {
			continue
		}
		due := s.dueTime(r, at)
		if v.stored != 0 {
			w.expect(storedInTime, w.timeOf(v.stored) <= due, "%v is due at %v, and stored at %v", r, due, v.stored)
			w.numbers["replies before their commit"] += min(1, max(0, int(v.stored-at)))
		} else {
			w.expect(onlyCrashesLose, s.mayCrash(r, due), "%v is lost", r)
			w.numbers["lost write-behind turns"]++
		}
	}

	for key, v := range latest {
		w.expect(lossIsSuffix, v.run.deletes || s.states[key].GetLast() == int64(v.run.id), "the store has lost %v", v.run)
	}
}

func (v *visit) runOrNil() *run {
	if v == nil {
		return nil
	}
	return v.run
}

// dueTime returns the time by which a turn must be stored. One commit includes its wait for those that are on their way, and the time
// in which the store fails or cannot be reached.
func (s *rooms) dueTime(r *run, acknowledged moment) time.Duration {
	const slowestCommit, commitsInLine = 12, 3 // see faults.Connection.State
	w := s.w
	within := inputWithin
	if r.request != nil && r.request.way == wayReport {
		within = reportWithin
	}
	commit := w.commit
	if w.has["overload"] {
		commit = overloadedCommit
	}

	due := w.timeOf(acknowledged) + within + commitsInLine*slowestCommit*commit
	for _, e := range w.events {
		f, _ := e.subject.(faults.Fault)
		end := e.at + f.Lasts + noticeTime
		hitsStore := f.Kind == faults.Store || (f.Kind == faults.Pause && f.Node == r.actor.machine)
		if hitsStore && e.at <= due && end >= w.timeOf(r.id) {
			due = max(due, end)
		}
	}
	return due
}

// mayCrash reports whether the node of a run may have crashed or lost its lease between that run and a time.
func (s *rooms) mayCrash(r *run, until time.Duration) bool {
	began := s.w.timeOf(r.id)
	return slices.ContainsFunc(s.w.events, func(e event) bool {
		if line, _ := e.subject.(string); strings.Contains(line, "a shard moves before its write-behind turns are stored") {
			return e.at >= began && e.at <= until
		}

		f, _ := e.subject.(faults.Fault)
		isOwn := f.Node == r.actor.machine
		switch {
		case e.at > until:
			return false
		case f.Kind == faults.Kill, f.Kind == faults.Close:
			return isOwn && e.at >= began
		case f.Kind == faults.Pause && isOwn, f.Kind == faults.Partition, f.Kind == faults.Lose, f.Kind == faults.Store && f.Trouble.Metadata > 0:
			return e.at+f.Lasts+noticeTime >= began
		}
		return false
	})
}

// checkEnd checks the rooms at rest.
func (s *rooms) checkEnd() {
	w := s.w
	for key, room := range s.states {
		w.expect(timersFollowState, room.GetTimer() == 0, "the timer of %s has never fired: {%v}", key, room)
	}
	if w.has["watches"] && w.expect(roomsCatchUp, s.watched != nil, "the watch of a room has had no result") {
		present := s.visitOf(s.states[s.keys[0]].GetLast())
		w.expect(roomsCatchUp, s.visits[s.watched].saw == present, "the watch shows %v, and lacks %v", s.watched, present.runOrNil())
	}
}
