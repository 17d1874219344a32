package inspect

import (
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature/history"
	"github.com/cajun-go/cajun/state"
)

// This file reads a page of a home on the node that owns its shard.

const (
	// A page ends after homePageTime, or when it has passed maxReadActors, or has maxDeleted actors to delete.
	homePageTime              = time.Second
	maxReadActors, maxDeleted = 5000, 500
	// The reads of the store grow from firstScan to largestScan actors. So the last one has no more actors of other homes than this
	// home has, or only a few.
	firstScan, largestScan = 4, 512
)

// homeActor is an actor that is stored, or in memory, or both.
type homeActor struct {
	id       state.Actor
	stored   state.Snapshot
	inMemory bool
	journal.Contents
	// isDamaged is true if the record cannot be read. Then Contents is empty.
	isDamaged bool
}

// exists reports whether the actor is more than a tombstone.
func (a *homeActor) exists() bool { return a.inMemory || a.isDamaged || !a.IsTombstone() }

// readHome answers the request of a homeWalk.
func (l *Local) readHome(ctx context.Context, r *adminv1.ReadHome) (*adminv1.ReadHomeReply, *rpc.Failure) {
	from := r.GetPosition()
	home, fail := l.actorID(from.GetKind(), r.GetName())
	if fail != nil {
		return nil, fail
	}
	reply := &adminv1.ReadHomeReply{Counts: &adminv1.HomeKind{Kind: from.GetKind()}}
	var inMemory []string
	if !r.GetHasNoHost() {
		inMemory, fail = l.Actors.Instances(home.Shard, home.Key)
		if fail != nil {
			return nil, fail
		}
		reply.Counts.Node = l.Node
	}
	if l.State != nil {
		limits := l.State.Limits()
		reply.Database, reply.Databases = uint32(limits.Partition(home.Shard)+1), uint32(max(limits.Partitions, 1))
	}
	ctx, cancel := context.WithTimeout(ctx, homeReadTimeout)
	defer cancel()
	page := &homePage{Local: l, ReadHomeReply: reply, request: r, began: time.Now()}
	err := page.fill(ctx, l.homeActors(ctx, home, from, inMemory))
	if err == nil && from.GetQueueMark() != 0 { // also if the actor is gone
		err = page.checkQueues(ctx, state.Actor{Shard: home.Shard, Key: from.GetKey()}, from.GetQueueMark(), errMoved)
	}
	switch {
	case errors.Is(err, errClosed), errors.Is(err, errMoved):
		return nil, rpc.FailedPrecondition("%v", err)
	case errors.Is(err, errMoving): // the client asks again after a pause
		return nil, rpc.Refuse(connect.CodeUnavailable, "%v", err)
	case err != nil:
		return nil, rpc.Unavailable("the actors of %s cannot be read from the state store now: %v", from.GetKind(), err).WithCause(err)
	}
	reply.Lines = deflate(page.lines)
	return reply, nil
}

var errClosed = errors.New("the export is refused, because a restore has closed actors of the home, and others may be replaced already: " +
	"finish that import, or end it with cajun release")

// homePage collects a reply.
type homePage struct {
	*Local
	*adminv1.ReadHomeReply
	request *adminv1.ReadHome
	began   time.Time
	lines   []byte
	// hiders has those of the histories on the page, by kind.
	hiders map[string]*history.Hider
}

// fill adds actors until the page is full. Then it sets the field Next.
func (p *homePage) fill(ctx context.Context, actors iter.Seq2[*homeActor, error]) error {
	read := 0
	for a, err := range actors {
		switch {
		case err != nil:
		case p.request.GetPurpose() == adminv1.ReadHome_PURPOSE_EXPORT && journal.HoldIn(a.stored).GetIsClosed():
			err = errClosed
		case !a.exists():
			p.Counts.Traces++
		case p.request.GetPurpose() == adminv1.ReadHome_PURPOSE_EXPORT:
			err = p.export(ctx, a)
		case p.request.GetPurpose() == adminv1.ReadHome_PURPOSE_DELETE:
			err = p.listForDeletion(ctx, a)
		default:
			err = p.count(ctx, a)
		}
		if err != nil || p.Next != nil {
			return err
		}
		read++
		if read == maxReadActors || len(p.Keys)+len(p.Owing) == maxDeleted || time.Since(p.began) > homePageTime {
			p.Next = &adminv1.HomePosition{Kind: a.id.Shard.Kind, Key: a.id.Key}
			break
		}
	}
	return nil
}

// count adds an actor to the counts.
func (p *homePage) count(ctx context.Context, a *homeActor) error {
	dead, err := journal.CountDeadLetters(ctx, p.State, a.id, a.stored)
	c := p.Counts
	c.Actors++
	if a.inMemory {
		c.InMemory++
	}
	if a.Headers.AreLive() {
		c.WithRows++
	}
	if a.Headers.KeepValues() {
		c.WithHistory++
	}
	c.StateBytes += uint64(len(a.State))
	c.Timers += uint64(a.Timers)
	c.Messages += uint64(a.Messages)
	c.Queued += a.Queued
	c.Processes += uint64(a.Processes - leftoversOf(ctx, p.State, a))
	c.DeadLetters += uint64(dead)
	return err
}

// homeActors returns the actors of a home behind a position, and the one that it is in. They are ordered by key. home is the actor whose
// key is the name of the home. An error ends the list.
func (l *Local) homeActors(ctx context.Context, home state.Actor, from *adminv1.HomePosition, inMemory []string) iter.Seq2[*homeActor, error] {
	isWanted := func(key string) bool { return key > from.GetKey() || (key == from.GetKey() && from.GetPart() != 0) }
	inMemory = slices.DeleteFunc(inMemory, func(key string) bool { return !isWanted(key) })
	slices.Sort(inMemory)
	return func(yield func(*homeActor, error) bool) {
		next := func(s state.Stored) bool {
			a := &homeActor{id: state.Actor{Shard: home.Shard, Key: s.Key}, stored: s.Snapshot}
			a.inMemory = len(inMemory) > 0 && inMemory[0] == s.Key
			if a.inMemory {
				inMemory = inMemory[1:]
			}
			contents, err := journal.ContentsOf(s.Snapshot)
			a.isDamaged = err != nil
			if err == nil {
				a.Contents = contents
			}
			return yield(a, nil)
		}
		// before passes the actors that are only in memory, up to a key.
		before := func(key string) (more bool) {
			for more = true; more && len(inMemory) > 0 && inMemory[0] < key; {
				more = next(state.Stored{Key: inMemory[0]})
			}
			return more
		}
		for s, err := range l.storedInHome(ctx, home, from.GetKey(), isWanted) {
			if err != nil {
				yield(nil, err)
			}
			if err != nil || !before(s.Key) || !next(s) {
				return
			}
		}
		before(state.EndOfKeys)
	}
}

// storedInHome returns the stored actors of a home from a key on, if isWanted accepts them. An error ends the list.
//
// Other homes can lie between the key "acme" and the keys that begin with "acme/", such as "acme-2". A scan begins behind a key, and
// "acme/" is one, too. So these two are loaded, and the scan begins behind the second one.
func (l *Local) storedInHome(ctx context.Context, home state.Actor, from string, isWanted func(key string) bool) iter.Seq2[state.Stored, error] {
	return func(yield func(state.Stored, error) bool) {
		if l.State == nil {
			return
		}
		ctx := journal.WithFirstRows(ctx)
		fence := state.Fence{}
		after := max(from, home.Key+"/")
		for _, key := range slices.Compact([]string{home.Key, home.Key + "/", after}) {
			if !isWanted(key) || len(key) > state.MaxKeyBytes {
				continue
			}
			snapshot, err := state.Peek(ctx, l.State, state.Actor{Shard: home.Shard, Key: key}, &fence)
			if fence == (state.Fence{}) {
				return // the shard never had an actor
			}
			if ((err != nil || snapshot.Version > 0) && !yield(state.Stored{Key: key, Snapshot: snapshot}, err)) || err != nil {
				return
			}
		}
		for size := firstScan; len(after) <= state.MaxKeyBytes; size = min(2*size, largestScan) {
			page, err := l.State.Scan(ctx, home.Shard, after, size)
			if err != nil {
				yield(state.Stored{}, err)
			}
			for _, s := range page {
				after = s.Key
				if state.HomeOf(s.Key) != home.Key || !yield(s, nil) {
					return
				}
			}
			if len(page) == 0 {
				return
			}
		}
	}
}

// leftoversOf counts the rows of an actor that have the names of processes, and are none. The snapshot has all such rows.
func leftoversOf(ctx context.Context, store state.Store, a *homeActor) (n int) {
	if a.Processes == 0 {
		return 0
	}
	read := 0
	for task := range journal.ReadTasks(ctx, store, a.id, a.stored, string(journal.Process)) {
		if isLeftover(task.StoredTask) {
			n++
		}
		read++
		if read == a.Processes {
			break
		}
	}
	return n
}
