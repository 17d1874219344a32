package journal

import (
	"context"
	"reflect"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/state"
)

// Delta is a Write whose state and rules a test can set in one literal.
type Delta struct {
	State                              []byte
	Call                               guarantee.CallID
	Method                             string
	Watermark                          uint64
	Open                               []uint64
	Reply                              *statev1.Reply
	With, Others, Reads                []state.Commit
	Changes                            []Change
	Sweep                              *Sweep
	UseReserve, Unused, Clear, Deletes bool
	Statements                         []state.Statement
	Alone, Unpacks                     bool
}

// Write returns the same change as a Write.
func (t Delta) Write() Write {
	w := Write{Cause: ByHandler, Call: t.Call, Method: t.Method, Watermark: t.Watermark, Open: t.Open, Reply: t.Reply, With: t.With,
		Others: t.Others, Reads: t.Reads, Changes: t.Changes, Sweep: t.Sweep, UseReserve: t.UseReserve, Alone: t.Alone, Unpacks: t.Unpacks,
		Statements: t.Statements, clears: t.Clear, deletes: t.Deletes}
	w.SetState(t.State)
	if t.Unused {
		w.Cause = ByRefresh
	}
	return w
}

// Bare returns the state in its stored form as handlers see it.
func Bare(stored []byte) []byte { return bare(stored) }

// These methods are those of a Writer.
func (a *Actor) Remove(ctx context.Context) (bool, error) { return Writer{a}.Remove(ctx) }
func (a *Actor) Stage(t Delta)                            { Writer{a}.Stage(t.Write()) }
func (a *Actor) Prepare(t Delta) (Prepared, error)        { return Writer{a}.Prepare(t.Write()) }
func (a *Actor) Adopt()                                   { Writer{a}.Adopt() }

// Add stages a turn. It returns false if the next commit has no room for it.
func (a *Actor) Add(t Delta) bool {
	hasRoom := a.HasRoom(a.Size(t.Write()))
	if hasRoom {
		a.Stage(t)
	}
	return hasRoom
}

// Flush writes the added turns, and returns when the outcome is known.
func (a *Actor) Flush(ctx context.Context) error {
	if a.Waiting() == 0 {
		return nil
	}
	l, err := BeginFlush([]*Actor{a})
	if err == nil {
		err = l.Write([]context.Context{ctx})
	}
	if err == nil {
		l.Complete(0)
	}
	return a.Failure(err)
}

// Commit writes a single turn.
func (a *Actor) Commit(ctx context.Context, t Delta) error {
	a.Add(t)
	return a.Flush(ctx)
}

// Ticks returns how many due times of timers are stored, including the times of replaced timers.
func (a *Actor) Ticks() int { return len(a.items.due) }

// ExpireAfter sets Shard.TTL for an actor from Journal.Load.
func (a *Actor) ExpireAfter(ttl time.Duration) {
	a.shard.TTL = ttl
	a.doubtAgenda()
}

// KeepPast sets Shard.KeepsPast for an actor from Journal.Load.
func (a *Actor) KeepPast(d time.Duration) {
	a.shard.KeepsPast, a.own().keepsPast = d, d
	a.doubtAgenda()
}

// SharesNothing reports whether the extras that actors share are still empty.
func (j *Journal) SharesNothing() bool {
	return reflect.ValueOf(j.noExtras).IsZero() && reflect.DeepEqual(j.onlyApart, extras{apart: true})
}

// IsSmall reports whether the actor has neither a draft nor extras of its own.
func (a *Actor) IsSmall() bool { return a.draft == nil && a.sharesExtras() }

// WakeFor sets Shard.LatestWake for an actor from Journal.Load.
func (a *Actor) WakeFor(job func(*Actor) int64) {
	a.shard.LatestWake = job
	a.doubtAgenda()
}

// Transact makes one transaction of the store.
func (j *Journal) Transact(commits []state.Commit) error { return j.commit(commits) }
