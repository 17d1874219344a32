package dispatch

import (
	"maps"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/runtime/telemetry"
)

// maxTargets bounds the number of methods in the cache.
const maxTargets = 1024

// routeCache holds the kind of each called method, and the owner of each called shard. Without the
// cache, these look-ups take a few percent of the time of a remote call.
type routeCache struct {
	mu sync.Mutex
	// targets is replaced by a changed copy, so that calls read it without a lock.
	targets atomic.Pointer[map[*rpc.Method]*target]
}

// target is what all calls of a method have in common.
type target struct {
	identity string
	shards   int
	level    guarantee.Level // as declared
	local    *actor.Hosted   // nil unless this node hosts the kind
	metrics  *telemetry.Caller
	// routes holds the latest route to each shard that calls of the method have used.
	routes []atomic.Pointer[cachedRoute]
}

// cachedRoute is a route to a shard of another node that has the method. It is immutable.
type cachedRoute struct {
	route
	// The route is valid until records is closed, or the view returns another channel than members.
	records, members <-chan struct{}
}

// resolve sets the identity of the called kind, the shard of the actor, and the level that the method declares. It returns
// false if the cluster does not know the kind. Requests that name no method are rare, so the cache does not have them.
func (rt *router) resolve(o *outgoing) bool {
	if !o.Task.Kind.NamesMethod() {
		kind, ok := rt.kindInfo(o.Method.Kind)
		if ok {
			o.Kind, o.Shard, o.Level = kind.Identity, placement.ShardOf(o.Key, kind.Shards), o.Method.Declared(rt.Delivery)
		}
		return ok
	}
	t := rt.target(o.Method)
	if t == nil {
		return false
	}
	o.target, o.Kind, o.Shard, o.Level = t, t.identity, placement.ShardOf(o.Key, t.shards), t.level
	return true
}

// target returns the target of a method, or nil if the cluster does not know the kind.
func (rt *router) target(spec *rpc.Method) *target {
	cache := &rt.routes
	if known := cache.targets.Load(); known != nil {
		if t := (*known)[spec]; t != nil {
			return t
		}
	}
	kind, ok := rt.kindInfo(spec.Kind)
	if !ok {
		return nil
	}
	t := &target{identity: kind.Identity, shards: kind.Shards, local: rt.Actors.Hosted(kind.Identity),
		level: spec.Declared(rt.Delivery), metrics: rt.Metrics.Caller(spec.Kind.Name, spec.Name),
		routes: make([]atomic.Pointer[cachedRoute], kind.Shards)}
	cache.mu.Lock()
	defer cache.mu.Unlock()
	changed := map[*rpc.Method]*target{spec: t}
	if known := cache.targets.Load(); known != nil && len(*known) < maxTargets {
		maps.Copy(changed, *known)
	}
	cache.targets.Store(&changed)
	return t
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
