package actor

import (
	"context"
	"hash/maphash"
	"slices"
	"strings"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/actor/slots"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/agenda"
	"github.com/cajun-go/cajun/runtime/task/outbox"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/state"
)

var _ placement.Host = (*System)(nil)

// System runs the actors of one node.
type System struct {
	*node
	began int64 // the cluster's time at New
	// periods has the times for which the shards count the calls of homes.
	periods trafficPeriods
	// pruning has a token while PruneKeys runs.
	pruning slots.Slots
}

// New returns the actors of a node. Start starts them.
func New(c Config) *System {
	c.Context = clustertime.With(c.Context, c.Time) // the contexts of streams and processes derive from it
	c.Context = context.WithValue(c.Context, ctxowner.Key{}, ctxowner.Node{})
	n := &node{Config: c, outboxes: outbox.NewWorkers(c.Tasks.Go), loads: make(slots.Slots, maxLoads),
		members: membersRefresher{slot: make(slots.Slots, 1)},
		places:  process.NewPlaces(), marks: maphash.MakeSeed(),
		waits: waits{of: make(map[waiter][]*Wait), sharing: make(map[*Wait]*Scope), searches: make(slots.Slots, maxSearches)}}
	n.handovers.init(n)
	n.keysArrived = sleep.NewBell()
	n.inbound = rpc.Chain(c.Inbound, invokeHandler)
	n.waiters.New = func() any { return rpc.NewWaiter() }
	if c.Metrics != nil {
		n.recent = &recentCalls{started: mono.Now()}
	}
	if c.State != nil && c.Clock != nil {
		n.journal = journal.New(c.State, sessions{n}, c.Clock, c.Logger)
		n.agendas = agenda.NewReader(c.Context, c.State, c.Tasks.Go)
		n.journal.Unique = n.uniqueFields()
		n.journal.Committed = c.Metrics.Committed
		n.journal.Cache = collection.NewCache(c.rowCacheBytes())
	}
	n.openGate()
	sys := &System{node: n, pruning: make(slots.Slots, 1)}
	if c.Clock != nil {
		sys.began = c.Clock.Now()
	}
	n.room = memory.New(memory.Config{Gauge: c.Gauge, Limit: c.MemoryLimit, Actors: sys.residents, ClearCache: n.places.Cache.Clear, Logger: c.Logger,
		Tick: func() int64 { return sys.advanceClock(1) }})
	for _, k := range c.Kinds {
		k.measure(c.Metrics)
		k.expectDelivery(c.Delivery)
		k.overdueArrived = sleep.NewBell()
	}
	return sys
}

// Start starts the goroutines that passivate idle actors, remove unused ones from the store, end streams, and find stuck code.
func (sys *System) Start() {
	sys.node.observeGauges()
	sys.observeAdmission()
	sys.Tasks.Go(func() { sys.gate.Run(sys.Context) })
	sys.Tasks.Go(sys.sweep)
	sys.Tasks.Go(sys.watchSuspension)
	if len(sys.Kinds) > 0 {
		sys.Tasks.Go(sys.watchCode)
	}
	sys.startPeriods()
	if sys.journal != nil {
		sys.Tasks.Go(sys.keepPruning)
		for _, h := range sys.Kinds {
			sys.Tasks.Go(func() { sys.keepUp(h) })
		}
	}
}

// Pause stops the timers and stored messages of this node. Calls still run, also the one-way calls that are not stored.
// What handlers store meanwhile waits, too. Call Pause before Start.
func (sys *System) Pause() { sys.paused.Store(true) }

// Resume ends the pause. Overdue timers and waiting messages run at once.
func (sys *System) Resume() {
	sys.paused.Store(false)
	for s := range sys.shards {
		s.agenda.Rearm()
		s.outbox.Resume()
	}
}

// closeTimeout is how long a closing node waits for handlers to return.
const closeTimeout = 5 * time.Second

// lastWriteTimeout is how long a closing node waits until its write-behind turns are stored.
const lastWriteTimeout = time.Second

// Close refuses all calls, cancels the contexts of running handlers, and tries to store the write-behind turns.
// The returned function waits for the handlers.
func (sys *System) Close() (wait func()) {
	shards := slices.Collect(sys.shards)
	for _, s := range shards {
		s.warnOfRunningCode("the node stops at once: to let it finish, stop the node with Drain or Run, and give it enough time")
		s.drop(rpc.ErrClosed, endWithShard)
	}

	ctx, cancel := context.WithTimeout(context.Background(), lastWriteTimeout)
	defer cancel()
	for _, s := range shards {
		s.backlog.Wait(ctx) // each actor warns of its own loss
	}
	return func() { sys.wait(shards) }
}

// wait waits until no handler runs, on a worker or on a caller's goroutine. After closeTimeout it leaves behind the
// handlers that ignore their contexts, because Go cannot stop them. Their results reach nobody.
func (sys *System) wait(shards []*Shard) {
	if sys.journal != nil {
		sys.journal.Close()
	}
	sys.workers.Close()
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	for _, s := range shards {
		s.waitIdle(ctx)
	}
	haveReturned := sys.workers.Wait(ctx)
	if !haveReturned {
		sys.Logger.Error("handlers still run after the end of their contexts; the node stops without them",
			"waited", closeTimeout)
	}
}

// CatchUp begins the work that is due after a jump of the cluster's time. It passivates idle actors, and sets the
// timers of all shards again.
func (sys *System) CatchUp() {
	sys.PassivateIdle()
	for s := range sys.shards {
		s.agenda.Rearm()
		s.processes.Rearm()
		s.outbox.Rearm()
	}
}

// sweep passivates idle actors several times per idle timeout, so that an idle actor needs no timer. Between these times, it
// passivates actors if the memory is near its limit.
func (sys *System) sweep() {
	defer sys.room.Finish()
	period := time.Minute
	for _, k := range sys.Kinds {
		period = min(period, k.spec.Idle()/sweepsPerTimeout)
	}
	period = max(period, time.Millisecond)
	for next := time.Now().Add(period); sys.Context.Err() == nil; {
		if !time.Now().Before(next) {
			sys.PassivateIdle()
			next = time.Now().Add(period)
		}
		pause := sys.room.Step(sys.Context)
		sys.room.Bell.Sleep(sys.Context, min(pause, time.Until(next)))
	}
}

// advanceClock sets the coarse clock to the present time, and forwards by at least this many nanoseconds. It returns the new value.
func (sys *System) advanceClock(least int64) int64 {
	for now := sys.Clock.Now() - sys.began; ; {
		old := sys.coarseClock.Load()
		next := max(now, old+least)
		if sys.coarseClock.CompareAndSwap(old, next) {
			return next
		}
	}
}

// PassivateIdle passivates idle actors and updates the coarse clock. It returns the number of actors that have not left
// memory yet.
func (sys *System) PassivateIdle() (leaving int) {
	if sys.Clock == nil {
		return 0 // the node hosts no actors
	}
	now := sys.advanceClock(0)
	for s := range sys.shards {
		before := now - int64(s.kind.spec.Idle())
		for _, a := range s.all() {
			if a.passivateIfIdle(before) {
				leaving++
			}
		}
	}
	return leaving
}

// sweepsPerTimeout is the number of sweeps per idle timeout. An actor leaves memory late by at most
// the time between two sweeps.
const sweepsPerTimeout = 8

// watchSuspension ends the streams of a node whenever it is suspended, because their events could
// be outdated.
func (sys *System) watchSuspension() {
	for {
		state, changed := sys.Session.State()
		if state.Phase == member.Suspended {
			if sys.Notify != nil {
				sys.Notify(Notice{Time: time.Now(), Type: NoticeSuspended,
					Text: "the metadata store has not confirmed the node's lease in time; the actors of the node wait"})
			}
			for s := range sys.shards {
				for _, a := range s.all() {
					a.endStreams(stream.ErrSuspended)
				}
			}
		}
		select {
		case <-changed:
		case <-sys.Context.Done():
			return
		}
	}
}

// Serve implements placement.Host.
func (sys *System) Serve(id state.Shard, epoch uint64, afterCrash bool) {
	h := sys.Kinds[id.Kind]
	if h == nil {
		return
	}
	s := newShard(sys.node, h, id, epoch, afterCrash)
	s.open()
	if sys.journal != nil {
		sys.Tasks.Go(func() {
			select {
			case <-sys.Opened:
				s.takeOver()
			case <-s.ctx.Done():
			}
		})
	}
}

// AwaitGap lets a move for balance wait until no step of a process runs, and all write-behind turns are stored. Package placement finds it
// by its name.
func (sys *System) AwaitGap(ctx context.Context, id state.Shard, epoch uint64) bool {
	s := sys.served(id)
	if s == nil || s.epoch != epoch {
		return true
	}

	s.beginUnplanned() // after a gap, no process starts here any more
	hasGap := s.processes.AwaitGap(ctx, s.backlog.Empty)
	if !hasGap {
		s.endUnplanned()
	}
	return hasGap
}

// Drain implements placement.Host.
func (sys *System) Drain(ctx context.Context, id state.Shard, epoch uint64) {
	if s := sys.served(id); s != nil && s.epoch == epoch {
		s.drain(ctx)
		s.withdraw()
	}
}

// Drop implements placement.Host.
func (sys *System) Drop(id state.Shard, epoch uint64) {
	if s := sys.served(id); s != nil && s.epoch == epoch {
		s.drop(rpc.ErrMoved, endWithShard)
		s.withdraw()
	}
}

// served returns the shard if this node serves it, and otherwise nil.
func (n *node) served(id state.Shard) *Shard {
	if h := n.Kinds[id.Kind]; h != nil {
		return h.Shard(id.Number)
	}
	return nil
}

// find returns an actor that is in memory, or nil.
func (n *node) find(id state.Actor) *activation {
	s := n.served(id.Shard)
	if s == nil {
		return nil
	}
	return s.find(id.Key)
}

// shards calls yield for every shard that this node serves.
func (sys *System) shards(yield func(*Shard) bool) {
	for _, h := range sys.Kinds {
		for s := range h.served {
			if !yield(s) {
				return
			}
		}
	}
}

// Hosted returns a kind that this node hosts, or nil.
func (sys *System) Hosted(identity string) *Hosted { return sys.Kinds[identity] }

// StoresNothing reports whether a shard that this node serves has nothing in memory that depends on the state store. Actors without
// a state can store replies, messages and timers.
func (sys *System) StoresNothing(id state.Shard) bool {
	k := sys.Kinds[id.Kind]
	s := k.Shard(id.Number)
	return k.newState == nil && s != nil && !s.stored.HasData()
}

// uniqueFields tells a journal what it has to know about the unique fields of all kinds.
func (n *node) uniqueFields() journal.Unique {
	return journal.Unique{
		Field: func(kind, index string) string {
			if k := n.Kinds[kind]; k != nil {
				for _, x := range k.spec.Indexes {
					if x.Name == index {
						return strings.ReplaceAll(x.Fields, ", ", " and ")
					}
				}
			}
			return "value in field " + index
		},
	}
}

// rowCacheBytes returns the size of the cache for rows. By default, it leaves most of a small memory limit to the actors.
func (c *Config) rowCacheBytes() int64 {
	if c.RowCache > 0 {
		return c.RowCache
	}
	if limit := memory.Limit(c.Gauge, c.MemoryLimit); limit > 0 {
		return min(collection.DefaultCacheBytes, limit/8)
	}
	return collection.DefaultCacheBytes
}
