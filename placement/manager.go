package placement

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/ended"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

// Manager manages the shards that one node owns. It claims shards when a caller needs them, and when they are orphaned.
// It hands off shards that the leader moves, and drops shards that it has lost. Its methods are safe for concurrent
// use.
type Manager struct {
	cfg     Config
	me      string         // the session of this node
	kinds   map[string]int // hosted kinds with their number of shards
	peers   peers
	order   *claimOrder
	orphans *orphanQueue
	records *recordStore
	fences  *sealer

	ctx    context.Context // for all work of the manager
	cancel context.CancelFunc
	work   sync.WaitGroup
	// behind ensures that the manager logs only once that records are older than fences.
	behind sync.Once
	// active is false if there are neither slots nor orphans, so that the manager can ignore new members.
	active atomic.Bool
	takeovers

	mu       sync.Mutex
	slots    map[state.Shard]*slot
	draining bool
	// handlersEnd is when a draining node cancels its handlers. It is zero unless the time of Drain is limited.
	handlersEnd time.Time
	// ended is the reason why the manager serves no shards any more.
	ended error
	// idle rings when Drain must count the remaining shards again.
	idle sleep.Bell
}

// Start starts to manage the shards of this node's kinds, which must be in the table already. The manager claims
// orphans from now on. ctx limits only Start itself.
func Start(ctx context.Context, cfg Config) (*Manager, error) {
	cfg.Logger = cmp.Or(cfg.Logger, slog.New(slog.DiscardHandler))
	m := &Manager{
		cfg:   cfg,
		me:    cfg.Session.ID(),
		kinds: make(map[string]int),
		slots: make(map[state.Shard]*slot),
		idle:  sleep.NewBell(),
	}
	for _, k := range cfg.Kinds {
		if info, ok := m.cfg.Table.Kind(k.Identity); !ok || info.Identity != k.Identity || info.Shards != k.Shards {
			return nil, fmt.Errorf("placement: the cluster has no kind %q with %d shards: register it first", k.Identity,
				k.Shards)
		}
		m.kinds[k.Identity] = k.Shards
	}
	stored, err := storedEpochs(ctx, cfg.State, m.kinds)
	if err != nil {
		return nil, err
	}
	m.ctx, m.cancel = context.WithCancel(context.WithoutCancel(ctx))
	m.peers = peers{me: m.me, view: cfg.View}
	m.order = &claimOrder{peers: m.peers, table: cfg.Table}
	m.orphans = &orphanQueue{claimOrder: m.order, kinds: m.kinds, noticed: sleep.NewBell(), surveys: make(map[string]kindSurvey)}
	m.records = newRecordStore(m.ctx, cfg, m.orphans, m.work.Go)
	m.fences = newSealer(m.ctx, cfg.State, stored, m.me, m.work.Go)
	m.cfg.Table.onChange(m.recordChanged)
	// Records that existed before onChange were not reported. The leader may move shards to a member as soon as the
	// member exists.
	for kind := range m.kinds {
		for n, rec := range m.cfg.Table.Claimed(kind) {
			if rec.Owner == m.me || rec.Target == m.me {
				m.recordChanged(state.Shard{Kind: kind, Number: n})
			}
		}
	}
	m.work.Go(m.watch)
	if m.cfg.State != nil {
		if losses := m.cfg.State.Limits().Losses; losses != nil && len(m.kinds) > 0 {
			m.work.Go(func() { losses.Watch(m.ctx, m.reclaim) })
		}
		for kind, shards := range m.kinds {
			u := &unrecorded{cfg: cfg, peers: m.peers, records: m.records, kind: kind, shards: shards}
			m.work.Go(func() { u.record(m.ctx) })
		}
	}
	return m, nil
}

// Close drops every shard, and waits for all goroutines of the manager. The records stay, and other nodes take over the
// shards when the session has ended.
func (m *Manager) Close() {
	m.cfg.Table.onChange(nil)
	m.end(ErrClosed)
	m.work.Wait()
}

// end drops all shards and makes all later calls fail.
func (m *Manager) end(why error) {
	m.cancel()
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.ended == nil {
		m.ended = why
	}
	for _, sl := range m.slots {
		m.startLocked(sl)
	}
	m.idle.Ring()
}

// watch reacts to changes of the session and the members until the manager ends.
func (m *Manager) watch() {
	changed, cancel := m.cfg.View.Subscribe(func(_, after *member.Member) bool { return after == nil || m.active.Load() })
	defer cancel()
	_, standing := m.cfg.Session.State()
	for {
		m.active.Store(true) // members that join during the survey must cause another one
		due := m.orphans.survey(m.claimOrphan)
		m.mu.Lock()
		m.active.Store(len(m.slots)+m.orphans.found > 0)
		m.mu.Unlock()
		select {
		case <-changed:
			m.wakeAll()
		case <-standing:
			_, standing = m.cfg.Session.State()
			m.wakeAll()
		case <-m.orphans.noticed:
		case <-due:
		case <-m.cfg.Session.Done():
			m.end(cmp.Or(m.cfg.Session.Err(), member.ErrClosed))
			return
		case <-m.ctx.Done():
			return
		}
	}
}

// claimOrphan claims a shard for which no caller waits.
func (m *Manager) claimOrphan(s state.Shard) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.ended != nil {
		return
	}
	sl := m.slotLocked(s)
	sl.asked = true
	m.startLocked(sl)
}

// recordChanged is called by the table.
func (m *Manager) recordChanged(s state.Shard) {
	rec, found := m.cfg.Table.Lookup(s.Kind, s.Number)
	m.mu.Lock()
	sl := m.slots[s]
	if sl == nil && found && (rec.Owner == m.me || rec.Target == m.me) {
		sl = m.slotLocked(s)
	}
	if sl != nil {
		m.wakeLocked(sl)
	}
	m.mu.Unlock()
	if found {
		m.orphans.notice(s, rec)
	}
}

// Claim claims a shard for this node if that is allowed, and returns the shard's record when this node serves it. If
// the record names another live owner or a target, Claim returns that record without an error. The caller must then use
// that node.
//
// Otherwise Claim returns ErrNotHosted, ErrDraining, ErrUnreachable, ErrUnsealed, ErrClosed, the error of ctx, or the
// error of a suspended or ended session. Concurrent claims of one shard share one attempt, which continues when ctx
// ends.
//
// The table may name this node before the node serves the shard. Claim waits until it does.
func (m *Manager) Claim(ctx context.Context, s state.Shard) (Record, error) {
	shards, hosted := m.kinds[s.Kind]
	if hosted && int64(s.Number) >= int64(shards) {
		return Record{}, fmt.Errorf("placement: there is no shard %s: the kind has %d", s, shards)
	}
	answer := make(chan claimed, 1)
	m.mu.Lock()
	if m.ended != nil {
		m.mu.Unlock()
		return Record{}, m.ended
	}
	sl := m.slotLocked(s)
	sl.asked = true
	sl.waiters = append(sl.waiters, answer)
	m.startLocked(sl)
	m.mu.Unlock()
	select {
	case c := <-answer:
		return c.record, c.err
	case <-ctx.Done():
		err := fmt.Errorf("placement: waiting for shard %s: %w", s, ended.Why(ctx))
		if failure := m.forget(s, answer); failure != nil {
			err = fmt.Errorf("%w; before that: %v", err,
				failure) // the second error is only text, so that errors.Is finds the end of ctx
		}
		return Record{}, err
	}
}

// forget removes a caller that does not wait any longer. It returns the error of a store that has failed in the
// meantime, or nil.
func (m *Manager) forget(s state.Shard, answer chan claimed) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	sl := m.slots[s]
	if sl == nil {
		return nil
	}
	sl.waiters = slices.DeleteFunc(sl.waiters, func(w chan claimed) bool { return w == answer })
	return sl.failure
}

// Preferred returns the session that should claim a shard without an owner, or false if no live member takes shards of
// the kind. Nodes usually return the same session. If they do not, the shard's record decides.
func (m *Manager) Preferred(kind string, shard uint32) (session string, ok bool) {
	order := m.ClaimOrder(kind, shard)
	if len(order) == 0 {
		return "", false
	}
	return order[0], true
}

// ClaimOrder returns the sessions that may claim a shard without an owner, in the order in which callers should ask
// them. The first one is the result of Preferred. The list is empty if no live member takes shards of the kind.
func (m *Manager) ClaimOrder(kind string, shard uint32) []string {
	return m.order.sessions(kind, shard)
}

// Owned returns the shards that this node serves, with their epochs.
func (m *Manager) Owned() map[state.Shard]uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	owned := make(map[state.Shard]uint64)
	for s, sl := range m.slots {
		if sl.epoch != 0 {
			owned[s] = sl.epoch
		}
	}
	return owned
}

// Fenced reports that the state store has refused a commit under this epoch. The manager drops the shard, and claims it
// again if its record still names this node.
func (m *Manager) Fenced(s state.Shard, epoch uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if sl := m.slots[s]; sl != nil && sl.epoch == epoch {
		sl.fenced = true
		m.startLocked(sl)
	}
}

// reclaim treats the shards of a partition as fenced, because the state store may have lost commits there. The host then cuts off their
// calls, and keeps nothing of their actors. A shard stays if the host knows that it stores nothing, or if it is not served yet.
func (m *Manager) reclaim(partition int) {
	m.cfg.Logger.Warn("the server of the state store has changed or restarted, and may have lost the latest commits; this node "+
		"loads its actors again", "database", partition+1)
	limits := m.cfg.State.Limits()
	host, _ := m.cfg.Host.(interface{ StoresNothing(state.Shard) bool })
	for s, epoch := range m.Owned() {
		if limits.Partition(s) == partition && (host == nil || !host.StoresNothing(s)) {
			m.Fenced(s, epoch)
		}
	}
}

// Drain hands off all shards. The leader moves them, for which the member record of this node must have Draining set.
// If no other member can take a shard, Drain releases it to any node. Drain returns nil when this node owns nothing.
//
// Handlers may run until handoverTime before the deadline of ctx. If ctx ends first, Drain returns its error, and the
// node takes shards again. Calls of Drain must not be concurrent.
func (m *Manager) Drain(ctx context.Context) error {
	var handlersEnd time.Time
	if end, limited := ctx.Deadline(); limited {
		handlersEnd = time.Now().Add(max(time.Until(end)-handoverTime, handoverTime))
	}
	m.setDraining(true, handlersEnd)
	for {
		m.mu.Lock()
		isDone := m.leftLocked(1) == 0
		over := m.ended
		m.mu.Unlock()
		if isDone || over != nil {
			return over
		}
		select {
		case <-m.idle:
		case <-ctx.Done():
			m.mu.Lock()
			left := m.leftLocked(len(m.slots))
			m.mu.Unlock()
			if left == 0 {
				continue // the last one has just left
			}
			m.setDraining(false, time.Time{})
			return fmt.Errorf("placement: %d shards are not handed over: %w", left, ended.Why(ctx))
		}
	}
}

func (m *Manager) setDraining(draining bool, handlersEnd time.Time) {
	m.mu.Lock()
	m.draining = draining
	m.handlersEnd = handlersEnd
	m.mu.Unlock()
	m.wakeAll()
}

// leftLocked counts the shards that are served or have a running task, up to most. A shard whose record names this node without
// being served also has a task, until the record names another node.
func (m *Manager) leftLocked(most int) int {
	invariant.Held(&m.mu)

	left := 0
	for _, sl := range m.slots {
		if sl.epoch != 0 || sl.busy {
			left++
		}
		if left == most {
			break
		}
	}
	return left
}
