package actor

import (
	"context"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/reflect/protoregistry"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/state"
)

// This file has what operators can see of the actors of a node.

// Inspector shows the actors of a node to operators. It never waits for a handler.
type Inspector struct{ *System }

// Actors calls yield for each actor of a kind that is in memory, in no particular order. An empty identity means all
// kinds.
func (in Inspector) Actors(identity string) func(yield func(Status) bool) {
	return func(yield func(Status) bool) {
		hot := in.remoteDelays.hot(time.Now())
		for s := range in.shards {
			if identity != "" && s.id.Kind != identity {
				continue
			}
			for _, a := range s.all() {
				status := a.status()
				status.Remote = hot[a.id()]
				if status.Running != "" || status.Queued > 0 {
					status.WaitsFor = a.waitsFor()
					status.Overdue = a.overdueName()
				}
				if !yield(status) {
					return
				}
			}
		}
	}
}

// Instances returns the keys of a home's actors that have an instance, in no particular order. An actor that is only loaded for its
// upkeep has none. It fails unless this node serves the shard.
func (in Inspector) Instances(id state.Shard, home string) (keys []string, fail *rpc.Failure) {
	s := in.served(id)
	if s == nil {
		return nil, in.notOwner(id.Kind, id.Number)
	}
	for _, a := range s.all() {
		if state.HomeOf(a.self.key) != home {
			continue
		}
		a.mu.Lock()
		if a.hasInstance {
			keys = append(keys, a.self.key)
		}
		a.mu.Unlock()
	}
	return keys, nil
}

// Awaited is an actor that another one waits for. Its kind is empty if there is none.
type Awaited struct {
	Kind, Key string
	Since     time.Time
	IsLock    bool
}

// waitsFor returns the actor of the oldest call that an actor waits for, or else the coordinator of the transaction that locks it.
func (a *activation) waitsFor() (w Awaited) {
	ws := &a.shard.node.waits
	ws.mu.Lock()
	if calls := ws.of[waiter{actor: a}]; len(calls) > 0 {
		w = Awaited{Kind: calls[0].to.Shard.Kind, Key: calls[0].to.Key, Since: calls[0].began}
	}
	ws.mu.Unlock()
	a.mu.Lock()
	defer a.mu.Unlock()
	if l := a.lock; w.Kind == "" && l != nil && a.current == nil {
		w.Kind, w.Key, _ = strings.Cut(l.Root, "/")
		w.Since = l.began
		w.IsLock = true
	}
	return w
}

// Loads returns the load of each kind that the node hosts, by identity.
func (in Inspector) Loads() map[string]Load {
	loads := make(map[string]Load, len(in.Kinds))
	for identity, h := range in.Kinds {
		loads[identity] = h.count()
	}
	return loads
}

// Failures returns the latest failed call of each actor that the node remembers.
func (in Inspector) Failures() map[state.Actor]PastCall {
	found := make(map[state.Actor]PastCall)
	if in.recent != nil {
		for c := range in.recent.failures.newestFirst {
			id := state.Actor{Shard: c.Shard, Key: c.Key}
			if _, known := found[id]; !known {
				found[id] = *c
			}
		}
	}
	return found
}

// Calls returns the latest calls of an actor that the node remembers. The newest one is the first.
func (in Inspector) Calls(id state.Actor) []PastCall {
	if h := in.Kinds[id.Shard.Kind]; h != nil {
		return in.recent.calls(h, id)
	}
	return nil
}

// Failing calls yield for the messages and timers of each actor that are tried again, because their latest attempt has
// failed.
func (in Inspector) Failing(yield func(outbox.Failing) bool) {
	for s := range in.shards {
		for _, f := range s.allFailing() {
			if f.IsDead { // these have their own list and warnings
				continue
			}
			if !yield(f) {
				return
			}
		}
	}
}

// SlowSteps calls yield for the steps of processes that have run for longer than d. kind is the identity of the actor's kind.
func (in Inspector) SlowSteps(d time.Duration) func(yield func(kind string, step process.SlowStep) bool) {
	return func(yield func(string, process.SlowStep) bool) {
		for s := range in.shards {
			for _, step := range s.processes.Slow(d) {
				if !yield(s.id.Kind, step) {
					return
				}
			}
		}
	}
}

// Passivate removes an actor from memory after the calls that wait for it. It abandons running code that nobody waits for, and returns
// the name of that code.
func (in Inspector) Passivate(id state.Actor) (wasInMemory bool, abandoned string) {
	a := in.find(id)
	if a == nil {
		return false, ""
	}

	a.requestPassivation()
	return true, a.abandonForOperator()
}

// Inspection is everything about one actor.
type Inspection struct {
	Status
	InMemory bool
	// Stored is what the state store has of the actor. It is nil without a state store.
	Stored *journal.Actor
	// Steps has the begins of the steps that run now, by the number of their process and their name.
	Steps map[uint64]map[string]int64
	// Queues describes the stored queues, and the empty ones that the kind declares. It is ordered by method.
	Queues []*statev1.QueueStatus
	// Process returns the code that this node has for the processes of a method, or nil.
	Process func(method string) *process.Method
	// SkipsWaits is true if operators may end the waits of processes.
	SkipsWaits bool
	// State is the stored state as JSON without the fields with debug_redact, or nil if the kind has no state.
	State []byte
}

// InspectWork is Inspect without the fields Queues and State, and with only the first timers.
func (in Inspector) InspectWork(ctx context.Context, id state.Actor) (Inspection, *rpc.Failure) {
	s := in.served(id.Shard)
	if s == nil {
		return Inspection{}, in.notOwner(id.Shard.Kind, id.Shard.Number)
	}
	return in.inspectWork(ctx, s, id, s.stored.LoadWithFirstTimers)
}

// storedLoader reads a copy of what the state store has of an actor.
type storedLoader func(ctx context.Context, key string) (*journal.Actor, error)

func (in Inspector) inspectWork(ctx context.Context, s *Shard, id state.Actor, load storedLoader) (Inspection, *rpc.Failure) {
	found := Inspection{Status: Status{Kind: id.Shard.Kind, Key: id.Key, Shard: id.Shard.Number}}
	if a := in.find(id); a != nil {
		found.Status = a.status()
		found.InMemory = true
	}
	found.Steps = s.processes.Running(id.Key)
	found.Process = s.kind.process
	found.SkipsWaits = s.kind.processes.SkipsWaits
	if in.journal == nil {
		return found, nil
	}
	ctx, cancel := context.WithTimeout(ctx, loadTimeout)
	defer cancel()
	var err error
	found.Stored, err = load(ctx, id.Key)
	if err != nil {
		return found, rpc.Unavailable("the stored data of the actor cannot be read now: %v", err).WithCause(err)
	}
	return found, nil
}

// readStored reads a copy of what the state store has of an actor, with only the first timers.
func (s *Shard) readStored(ctx context.Context, key string) (*journal.Actor, error) {
	ctx, cancel := context.WithTimeout(ctx, loadTimeout)
	defer cancel()
	return s.stored.LoadWithFirstTimers(ctx, key)
}

// Inspect reads everything about an actor whose shard this node serves. The actor need not be in memory, and Inspect
// does not activate it.
func (in Inspector) Inspect(ctx context.Context, id state.Actor) (Inspection, *rpc.Failure) {
	s := in.served(id.Shard)
	if s == nil {
		return Inspection{}, in.notOwner(id.Shard.Kind, id.Shard.Number)
	}
	found, fail := in.inspectWork(ctx, s, id, s.stored.Load)
	if found.Stored == nil {
		return found, fail
	}
	found.Queues = s.kind.queues.Describe(id.Key, found.Stored, &s.queues, in.Clock.Now())
	if s.kind.newState == nil {
		return found, nil
	}
	m, err := s.kind.decodeState(found.Stored.State())
	if err == nil {
		column.Hide(m.ProtoReflect(), protoregistry.GlobalTypes)
		found.State, err = protojson.MarshalOptions{AllowPartial: true}.Marshal(m)
	}
	if err != nil {
		return found, rpc.Unreadable(err)
	}
	return found, nil
}

// AwaitCommit is journal.Journal.AwaitCommit for an actor whose shard this node serves. It does not activate the actor.
func (in Inspector) AwaitCommit(ctx context.Context, id state.Actor, known uint64) (ticket uint64, fail *rpc.Failure) {
	if in.served(id.Shard) == nil {
		return 0, in.notOwner(id.Shard.Kind, id.Shard.Number)
	}
	if in.journal == nil {
		return 0, rpc.FailedPrecondition("node %s has no state store, so its actors have no commits", in.Node)
	}
	ticket, ok := in.journal.AwaitCommit(ctx, id, known)
	if !ok {
		return 0, rpc.Refuse(connect.CodeResourceExhausted, "operators await the commits of too many actors of node %s: ask again later", in.Node)
	}
	return ticket, nil
}

// Headers reads the stored headers of the collections of an actor whose shard this node serves. It does not activate the actor.
func (in Inspector) Headers(ctx context.Context, id state.Actor) (collection.Headers, *rpc.Failure) {
	s := in.served(id.Shard)
	if s == nil {
		return nil, in.notOwner(id.Shard.Kind, id.Shard.Number)
	}
	if len(s.kind.collections) == 0 {
		return nil, nil
	}
	stored, err := s.readStored(ctx, id.Key)
	if err != nil {
		return nil, rpc.Unavailable("the stored data of the actor cannot be read now: %v", err).WithCause(err)
	}
	return stored.Headers(), nil
}

// Notice tells operators about an actor, or about all actors of the node.
type Notice struct {
	Time time.Time
	Type NoticeType
	// Kind is the identity of the kind.
	Kind, Key string
	Shard     uint32
	Text      string
	// Detail can contain data of actors, such as the value of a panic.
	Detail string
}

// NoticeType is the reason of a Notice.
type NoticeType uint8

const (
	// NoticePanic means that a handler has panicked.
	NoticePanic NoticeType = iota + 1
	// NoticeDeadLetter means that a stored message has become a dead letter.
	NoticeDeadLetter
	// NoticeSuspended means that the node's lease was not confirmed in time, so all its actors wait.
	NoticeSuspended
	// NoticeAbandoned means that the actor continues without code that has not returned.
	NoticeAbandoned
)

// NoteFullStore takes a refusal for FullStore that no commit has met.
func (sys *System) NoteFullStore(err error) {
	if sys.journal != nil {
		sys.journal.NoteFull(err)
	}
}

// FullStore returns the error of the state store while that is full, and otherwise nil.
func (in Inspector) FullStore() error {
	if in.journal == nil {
		return nil
	}
	return in.journal.Full()
}
