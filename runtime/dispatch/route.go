package dispatch

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

// router finds the owners of actors.
type router struct {
	Config
	routes     routeCache
	lastOwners lastOwners
}

// route is the destination of an attempt whose shard this node does not serve. With claim, the member has to claim the shard first. A route
// is immutable.
type route struct {
	to    *member.Member
	peer  *peer.Peer // nil with claim
	epoch uint64
	// hasMethod is true if the member certainly has the method.
	hasMethod bool
	claim     bool
	// isMoving is true while the shard moves to a new owner. The call then waits.
	isMoving bool
}

// route returns the destination of the next attempt.
func (rt *router) route(o *outgoing) (*route, *rpc.Failure) {
	if o.target != nil && o.redirect == nil && o.unservedEpoch == 0 {
		if w := o.target.cachedRoute(rt.View.Changed(), o.Shard); w != nil {
			return &w.route, nil
		}
	}

	// The channels come before the look-ups, so that a later change invalidates the cached route.
	records := rt.Table.Changed()
	members := rt.View.Changed()
	rec, found := rt.Table.Lookup(o.Kind, o.Shard)
	wait := o.unservedEpoch
	o.unservedEpoch = 0 // valid for one attempt

	if redirect := o.redirect; redirect != nil {
		o.redirect = nil // valid for one attempt, until the shard records are up to date
		if to := rt.View.Find(redirect.Owner); to != nil && redirect.Epoch > rec.Epoch {
			return rt.routeTo(to, redirect.Epoch), nil
		}
	}

	if found && rec.Phase == placement.Released {
		if rt.View.Find(rec.Target) != nil {
			return &route{isMoving: true}, nil
		}
	} else if found {
		if to := rt.View.Find(rec.Owner); to != nil {
			if wait == rec.Epoch || rec.Owner == rt.Session.ID() {
				return &route{to: to, epoch: rec.Epoch, claim: true}, nil
			}
			r := rt.routeTo(to, rec.Epoch)
			r.hasMethod = o.canRunOn(to)
			if r.hasMethod && o.target != nil {
				o.target.routes[o.Shard].Store(&cachedRoute{route: *r, records: records, members: members})
			}
			return r, nil
		}
	}
	return rt.claimant(o)
}

// claimant returns a route to the member that has to claim a shard without an owner. After a failed
// claim, the next member that hosts the kind gets its turn.
func (rt *router) claimant(o *outgoing) (*route, *rpc.Failure) {
	order := rt.Manager.ClaimOrder(o.Kind, o.Shard)
	capable := slices.DeleteFunc(slices.Clone(order), func(session string) bool {
		m := rt.View.Find(session)
		return m != nil && !o.canRunOn(m)
	})
	if len(capable) == 0 && len(order) > 0 {
		m, _ := rt.View.Get(order[0])
		return nil, rt.methodMissing(o, m.Name)
	}

	order = capable
	if len(order) == 0 {
		for m := range rt.View.Snapshot().All() {
			if m.Joining && m.Hosts(o.Kind) {
				return nil, rpc.Unavailable("node %s, which hosts %s, is just joining the cluster", m.Name, o.Method.Kind.Name)
			}
		}
		f := rpc.Refuse(connect.CodeUnavailable,
			"no live node of cluster %q hosts %s: "+
				"start one with its Host option, or wait until one is back", rt.Cluster, o.Method.Kind.Name)
		f.Retryable = o.waitsForHost()
		return nil, f
	}

	to := rt.View.Find(order[o.failedClaims%len(order)])
	if to == nil {
		return nil, rpc.Unavailable("the node that should claim the actor's shard has just left the cluster")
	}
	return &route{to: to, claim: true}, nil
}

// kindInfo returns the cluster's record of a kind. It also looks for the aliases of the kind,
// because the nodes may still know it only by an older name.
func (rt *router) kindInfo(k *rpc.Kind) (placement.KindInfo, bool) {
	info, ok := rt.Table.Kind(k.Name)
	for i := 0; !ok && i < len(k.Aliases); i++ {
		info, ok = rt.Table.Kind(k.Aliases[i])
	}
	return info, ok
}

// methodMissing returns the failure of an attempt that was not made, because the actor's node has
// no such method. The parameter name is the name of that node. If another node has the method, the
// call is retried, because the upgrade moves the actor.
func (rt *router) methodMissing(o *outgoing, name string) *rpc.Failure {
	for m := range rt.View.Snapshot().All() {
		if m.Hosts(o.Kind) && o.canRunOn(m) {
			f := rpc.Unavailable("the actor is on node %s, whose version of %s has no method %s; node %s has it: continue the "+
				"upgrade, which moves the actor", name, o.Method.Kind.Name, o.Method.Name, m.Name)
			f.Reason = rpc.MethodMissing
			return f
		}
	}
	return rpc.Refuse(connect.CodeUnimplemented,
		"no live node of cluster %q has the method %s of %s: the nodes run another version of the service; upgrade the "+
			"nodes before their callers", rt.Cluster, o.Method.Name, o.Method.Kind.Name)
}

// localShard returns the shard of the called actor if this node serves it, and otherwise nil.
func (rt *router) localShard(o *outgoing) *actor.Shard {
	var k *actor.Hosted
	if o.target != nil {
		k = o.target.local
	} else {
		k = rt.Actors.Hosted(o.Kind)
	}
	if k == nil {
		return nil
	}
	return k.Shard(o.Shard)
}

// routeTo returns the route to the owner of a shard.
func (rt *router) routeTo(to *member.Member, epoch uint64) *route {
	return &route{to: to, peer: rt.Peers.Peer(to.Session), epoch: epoch}
}

// maxTargets bounds the number of methods in the cache.
const maxTargets = 1024

// routeCache has the kind of each called method, and the owner of each called shard. Without the
// cache, these look-ups take a few percent of the time of a remote call.
type routeCache struct {
	mu sync.Mutex
	// targets is replaced by a changed copy, so that calls read it without a lock.
	targets atomic.Pointer[map[*rpc.Method]*target]
}

// target is what all calls of a method have in common.
type target struct {
	kind placement.KindInfo
	// generation is that of the kinds for which kind was confirmed. name is used for a method with aliases.
	generation atomic.Uint64
	name       atomic.Pointer[chosenName]
	level      guarantee.Level // as declared
	local      *actor.Hosted   // nil unless this node hosts the kind
	method     actor.LocalMethod
	metrics    *telemetry.Caller
	throttles  throttles
	// habit tells whether calls of the method from the goroutines of one handler overlap.
	habit actor.Habit
	// showsWriteBehind is the result of rpc.Method.ShowsWriteBehind.
	showsWriteBehind bool
	// routes has the latest route to each shard that calls of the method have used.
	routes []atomic.Pointer[cachedRoute]
	// lastOwners is shared by all methods of the kind.
	lastOwners []atomic.Pointer[lastOwner]
}

// cachedRoute is a route to a shard of another node that has the method. It is immutable.
type cachedRoute struct {
	route
	// The route is valid until records is closed, or the view returns another channel than members.
	records, members <-chan struct{}
}

// resolve sets the identity of the called kind, the shard of the actor, and the level that the method declares. Requests that name no
// method are rare, so the cache does not have them.
func (rt *router) resolve(o *outgoing) *rpc.Failure {
	if !o.Task.Kind.NamesMethod() {
		if kind, ok := rt.kindInfo(o.Method.Kind); ok {
			return o.address(&kind, o.Method.Declared(rt.Delivery))
		}
	} else if t := rt.target(o.Method); t != nil {
		o.target = t
		fail := o.address(&t.kind, t.level)
		rt.chooseName(o)
		return fail
	}
	return rpc.Refuse(connect.CodeNotFound, "no node of cluster %q has ever hosted the kind %s: start one with its Host option",
		rt.Cluster, o.Method.Kind.Name)
}

// address sets what resolve has found.
func (o *outgoing) address(kind *placement.KindInfo, level guarantee.Level) *rpc.Failure {
	o.Kind = kind.Identity
	o.Shard = kind.ShardOf(o.Key)
	o.Level = level
	if kind.Home == "" || o.audience != nil {
		return nil
	}
	return rpc.CheckHome(o.Method.Kind.Name, kind.Home, o.Key)
}

// target returns the target of a method, or nil if the cluster does not know the kind.
func (rt *router) target(spec *rpc.Method) *target {
	cache := &rt.routes
	generation := rt.Table.KindsGeneration()
	var cached *target
	if known := cache.targets.Load(); known != nil {
		cached = (*known)[spec]
		if cached != nil && cached.generation.Load() == generation {
			return cached
		}
	}

	kind, ok := rt.kindInfo(spec.Kind)
	if !ok {
		return nil
	}
	if cached != nil && cached.routesLike(&kind) {
		cached.generation.Store(generation)
		return cached
	}

	t := &target{kind: kind, local: rt.Actors.Hosted(kind.Identity),
		level: spec.Declared(rt.Delivery), metrics: rt.Metrics.Caller(spec.Kind.Name, spec.Name),
		routes: make([]atomic.Pointer[cachedRoute], kind.Shards), lastOwners: rt.lastOwners.of(&kind)}
	t.method = t.local.LocalMethod(spec)
	t.showsWriteBehind = spec.ShowsWriteBehind()
	t.generation.Store(generation)

	cache.mu.Lock()
	defer cache.mu.Unlock()
	changed := make(map[*rpc.Method]*target)
	if known := cache.targets.Load(); known != nil && len(*known) < maxTargets {
		maps.Copy(changed, *known)
	}
	changed[spec] = t
	cache.targets.Store(&changed)
	return t
}

// localMethod returns the field method. t may be nil.
func (t *target) localMethod() actor.LocalMethod {
	if t == nil {
		return actor.LocalMethod{}
	}
	return t.method
}

// routesLike reports whether the target maps keys to the same shards as a newer record of its kind.
func (t *target) routesLike(kind *placement.KindInfo) bool {
	return t.kind.Identity == kind.Identity && t.kind.Shards == kind.Shards && t.kind.Home == kind.Home
}

// cachedRoute returns the route to a shard, or nil without a valid one. members is the present channel of the view.
func (t *target) cachedRoute(members <-chan struct{}, shard uint32) *cachedRoute {
	w := t.routes[shard].Load()
	if w == nil || w.members != members {
		return nil
	}
	select {
	case <-w.records:
		return nil
	default:
		return w
	}
}
