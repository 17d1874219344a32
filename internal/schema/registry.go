package schema

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/goroutines"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

const (
	// schemaTimeout bounds the time to read the schema of a kind.
	schemaTimeout = 5 * time.Second
	// schemaRetryPause is how long a node waits after it failed to read a schema, before it tries
	// again.
	schemaRetryPause = time.Second
)

// Hosted is a kind whose actors this node hosts.
type Hosted interface {
	// Spec returns the description in the generated code.
	Spec() *rpc.Kind
	// Method returns the description of a method, or nil if the node cannot run it.
	Method(name string) *rpc.Method
}

// Config describes what a Registry needs from the other parts of its node.
type Config struct {
	// Context ends when the node stops. Tasks runs the goroutines that the node waits for.
	Context context.Context
	Tasks   *goroutines.Group
	// Cluster and Node are the names of the cluster and of the node.
	Cluster, Node string
	Store         metadata.Store
	Space         metadata.Space
	Session       *member.Current
	View          *member.View
	Table         *placement.Table
	Peers         *peer.Peers
	// Hosted returns a kind that this node hosts, or nil.
	Hosted func(identity string) Hosted
	// HasInterceptors is true if outbound interceptors see the calls. They need decoded requests.
	HasInterceptors bool
	Logger          *slog.Logger
}

// Registry finds the kinds of the cluster by their names, also the ones that this program has no generated code for. It
// keeps at most one entry for each name of a kind that a live node hosts.
type Registry struct {
	Config
	mu    sync.Mutex
	known map[string]*knownKind
	// requests counts the types that are being described for other nodes. See maxTypeRequests.
	requests atomic.Int64
}

// NewRegistry returns a Registry.
func NewRegistry(c Config) *Registry { return &Registry{Config: c, known: make(map[string]*knownKind)} }

// knownKind is a kind under one of its names, with the name of its schema.
type knownKind struct {
	identity, schema string
	kind             *Kind
	fail             *rpc.Failure
	// generated is true if the generated code of this program describes the kind.
	generated bool
	// ages has the revisions at which the schemas of the live hosts were published, if these have different schemas.
	ages map[string]int64
	// generation identifies the list of members for which the entry was created. It is never 0.
	// retryAt is when the look-up must be repeated although the members are the same, or zero.
	generation uint64
	retryAt    time.Time
	// loading is closed when the running look-up has ended. It is nil without one.
	loading chan struct{}
}

// fresh reports whether the entry is valid for the present members.
func (k *knownKind) fresh(generation uint64) bool {
	return k.generation == generation && (k.retryAt.IsZero() || time.Now().Before(k.retryAt))
}

// Kind returns the kind with this full name or alias. The description comes from the newest schema of the live nodes
// that have all known methods of the kind. Without such a node, it comes from the newest schema of all hosts. If that
// is the schema of this node, its generated code describes the kind.
//
// Kind returns the same value until the description changes. For a moment after a change, and while
// the metadata store cannot be read, it returns the previous value. The error is NotFound if no
// node has ever hosted the kind. It is Unavailable if no live node hosts the kind, or if its schema
// cannot be read now. ctx bounds the wait.
func (r *Registry) Kind(ctx context.Context, name string) (*Kind, error) {
	kind, err := r.findKind(ctx, name)
	return kind, rpc.CallerError(ctx, time.Time{}, err)
}

func (r *Registry) findKind(ctx context.Context, name string) (*Kind, error) {
	info, ok := r.Table.Kind(name)
	if !ok {
		return nil, rpc.Refuse(connect.CodeNotFound,
			"no node of cluster %q has ever hosted the kind %s: start one with its Host option", r.Cluster, name).Err()
	}
	for {
		members := r.View.Snapshot()
		r.mu.Lock()
		k := r.entry(name, info.Identity, members)
		kind := k.kind
		fail := k.fail
		loading := k.loading
		r.mu.Unlock()
		switch {
		case loading == nil && kind == nil:
			return nil, fail.Err()
		case loading == nil:
			return kind, nil
		case kind != nil && isHosted(info.Identity, members):
			return kind, nil // calls do not wait for the store after each change of the members
		}
		select {
		case <-loading:
		case <-ctx.Done():
			return nil, rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted, "while the schema of "+name+" was read").Err()
		case <-r.Context.Done():
			return nil, rpc.Refuse(connect.CodeUnavailable, "node %s is closed", r.Node).Err()
		}
	}
}

// entry returns the entry of a kind. It starts a look-up, unless the entry is fresh or a look-up is running. The caller
// holds r.mu.
func (r *Registry) entry(name, identity string, members *member.Snapshot) *knownKind {
	invariant.Held(&r.mu)

	k := r.known[name]
	switch {
	case k == nil || k.identity != identity: // the name of a dropped kind can pass to another one
		r.prune(members)
		k = &knownKind{identity: identity}
		r.known[name] = k
	case k.loading != nil || k.fresh(members.Generation()):
		return k
	}
	k.loading = make(chan struct{})
	before := *k
	r.Tasks.Go(func() {
		after := r.lookUp(before, name, members)
		after.kind = after.kind.withNames(identity, members)
		r.mu.Lock()
		defer r.mu.Unlock()
		after.generation = members.Generation()
		after.loading = nil
		*k = after
		close(before.loading)
	})
	return k
}

// prune removes the kinds that no live node hosts. The caller holds r.mu.
func (r *Registry) prune(members *member.Snapshot) {
	invariant.Held(&r.mu)

	for name, k := range r.known {
		if k.loading == nil && !isHosted(k.identity, members) {
			delete(r.known, name)
		}
	}
}

// isHosted reports whether a live member hosts a kind.
func isHosted(identity string, members *member.Snapshot) bool {
	for m := range members.All() {
		if m.Hosts(identity) {
			return true
		}
	}
	return false
}

// describingMembers returns the live members that host a kind, in the order in which they are asked
// to describe it. Members that have every known method come first, then those with the newest schema,
// and then the youngest. So an old node that starts during an upgrade hides neither new methods nor
// new fields. The parameter ages can be nil.
func describingMembers(identity string, members *member.Snapshot, ages map[string]int64) []member.Member {
	var hosts []member.Member
	all := make(map[string]bool)
	for m := range members.Youngest() {
		if methods, ok := m.Kinds[identity]; ok {
			hosts = append(hosts, *m)
			for _, name := range methods {
				all[name] = true
			}
		}
	}
	lacks := func(m member.Member) int { return min(1, len(all)-len(m.Kinds[identity])) }
	slices.SortStableFunc(hosts, func(a, b member.Member) int {
		return cmp.Or(lacks(a)-lacks(b), cmp.Compare(ages[b.Schemas[identity]], ages[a.Schemas[identity]]))
	})
	return hosts
}

// schemaAges returns the revisions at which the schemas of a kind's live hosts were published. It reads only those that
// known does not have, and none if all hosts have the same schema.
func (r *Registry) schemaAges(ctx context.Context, identity string, members *member.Snapshot,
	known map[string]int64) (map[string]int64, error) {
	ages := make(map[string]int64)
	for m := range members.All() {
		if schema := m.Schemas[identity]; schema != "" {
			ages[schema] = known[schema]
		}
	}
	if len(ages) < 2 {
		return nil, nil
	}
	for schema, age := range ages {
		if age != 0 {
			continue
		}
		e, _, err := r.Store.Get(ctx, r.Space.Schema(schema))
		if err != nil {
			return ages, err
		}
		ages[schema] = e.Created
	}
	return ages, nil
}

// lookUp returns the present description of a kind.
func (r *Registry) lookUp(k knownKind, name string, members *member.Snapshot) knownKind {
	k.retryAt = time.Time{}
	k.fail = nil
	own, isMember := members.Get(r.Session.ID())
	hosted := r.Hosted(k.identity)
	if hosted != nil && !isMember {
		return r.describeOwn(k, hosted, "", name)
	}
	var trouble *rpc.Failure
	ctx, cancel := context.WithTimeout(r.Context, schemaTimeout)
	defer cancel()
	ages, err := r.schemaAges(ctx, k.identity, members, k.ages)
	k.ages = ages
	if err != nil {
		k.retryAt = time.Now().Add(schemaRetryPause)
	}
	for _, m := range describingMembers(k.identity, members, ages) {
		schema := m.Schemas[k.identity]
		if schema == k.schema && k.kind != nil {
			return k
		}
		if hosted != nil && schema == own.Schemas[k.identity] {
			return r.describeOwn(k, hosted, schema, name)
		}
		kind, fail := r.readSchema(ctx, m, k.identity, name)
		if fail == nil {
			k.kind = kind
			k.schema = schema
			k.generated = false
			return k
		}
		// The member may have an older version, or its schema may be missing. Try the next member.
		k.retryAt = time.Now().Add(schemaRetryPause)
		trouble = fail
		if ctx.Err() != nil {
			break // calls wait for the result
		}
	}
	if trouble != nil && k.kind != nil {
		return k // keep the last known description
	}
	if hosted != nil {
		return r.describeOwn(k, hosted, own.Schemas[k.identity], name)
	}
	k.kind = nil
	k.schema = ""
	k.fail = trouble
	if trouble == nil {
		k.fail = rpc.Refuse(connect.CodeUnavailable,
			"no live node of cluster %q hosts %s: "+
				"start one with its Host option, or wait until one is back", r.Cluster, name)
	}
	return k
}

// describeOwn returns the description of a kind by the generated code of this program, which has this schema.
func (r *Registry) describeOwn(k knownKind, h Hosted, schema, name string) knownKind {
	k.schema = schema
	if k.kind != nil && k.generated {
		return k
	}
	k.kind, k.fail = describeHosted(h, name)
	if k.kind != nil {
		k.kind.types = &Types{registry: r, identity: k.identity}
		k.generated = true
	}
	return k
}

// readSchema reads the schema that a member has published for a kind.
func (r *Registry) readSchema(ctx context.Context, m member.Member, identity, name string) (*Kind, *rpc.Failure) {
	schema, published := m.Schemas[identity]
	if !published {
		return nil, rpc.Refuse(connect.CodeUnavailable, "the node that hosts %s has not published its schema", name)
	}
	e, found, err := r.Store.Get(ctx, r.Space.Schema(schema))
	if err != nil {
		return nil, rpc.Refuse(connect.CodeUnavailable, "the schema of %s cannot be read now: %v", name, err).WithCause(err)
	}
	if !found {
		return nil, rpc.Refuse(connect.CodeUnavailable,
			"the metadata store has lost the schema of %s; restart a node that hosts it", name)
	}
	d, err := decode(e.Value)
	if err != nil {
		return nil, rpc.Refuse(connect.CodeInternal, "the schema of %s is damaged: %v", name, err)
	}
	for i := range d.main.Services().Len() {
		service := d.main.Services().Get(i)
		kind, ok := rpc.DescribeKind(service, name)
		if !ok || (string(service.FullName()) != identity && string(service.FullName()) != name &&
			!slices.Contains(kind.Aliases, identity) && !slices.Contains(kind.Aliases, name)) {
			continue
		}
		return r.describeRemote(service, d, identity, name)
	}
	return nil, rpc.Refuse(connect.CodeInternal, "the schema of %s does not declare it", name)
}

// Names returns the sorted names of the kinds that live nodes host, without aliases.
func (r *Registry) Names() []string {
	var names []string
	for m := range r.View.Snapshot().All() {
		for identity := range m.Kinds {
			names = append(names, identity)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
