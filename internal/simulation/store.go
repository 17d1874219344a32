package simulation

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

const (
	// readLag and commitLag are the longest times of requests without a fault. A late commit arrives lateTime after its error.
	readLag, commitLag, lateTime = time.Millisecond, 3 * time.Millisecond, 100 * time.Millisecond
	// maxRows bounds the rows that the timeline shows of one commit to a collection.
	maxRows = 3
)

// stored is what a run knows about the stored actors.
type stored struct {
	kinds map[string]storedKind
	// states has the latest state of each actor with a commit.
	states map[state.Actor]string
	// allowed has the kinds that may have dead letters.
	allowed map[string]bool
}

type storedKind struct {
	name string
	// isInFirst is true if the program of Start hosts it.
	isInFirst bool
	// state is nil if the kind has none.
	state       protoreflect.MessageType
	collections []*rowspec.Spec
}

func newStored() stored {
	return stored{make(map[string]storedKind), make(map[state.Actor]string), make(map[string]bool)}
}

func (r *Run) learnKind(h engine.Host) {
	k := storedKind{name: h.Kind.Name}
	if h.State != nil {
		k.state = h.State()
	}
	k.collections, _ = h.Kind.Collections() // the start of the node reports the error
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, name := range append([]string{h.Kind.Name}, h.Kind.Aliases...) {
		k.isInFirst = r.client == nil || r.kinds[name].isInFirst
		r.kinds[name] = k
	}
}

// nameOfKind returns the name that the program has for a stored kind.
func (r *Run) nameOfKind(stored string) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.kinds[stored].name
}

// store has the points of a node's state store.
type store struct{ node *node }

func newStore(n *node, inner state.Store) state.Store {
	s := &store{n}
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load, Rows: s.rows, Commit: s.commit})
}

// read is the point of a request that reads data of an actor.
func (s *store) read(what string, a state.Actor) error {
	if isOwnKind(a.Shard.Kind) {
		return nil
	}
	p := actorPoint(what, a.Shard.Kind, a.Key, "")
	r := s.node.run
	defer r.work()()
	time.Sleep(r.lag(p.name, readLag))
	if s.node.reach(p, offer{others: []faults.Kind{faults.LoseRequest}}, true) != "" {
		return faults.ErrLost
	}
	return nil
}

func (s *store) load(ctx context.Context, a state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if fence.Session != s.node.Session() { // the node only asks for the fence
		return next(ctx, a, fence)
	}
	if err := s.read("load ", a); err != nil {
		return state.Snapshot{}, err
	}
	return next(ctx, a, fence)
}

func (s *store) rows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if err := s.read("read rows of ", q.Actor); err != nil {
		return state.RowPage{}, err
	}
	return next(ctx, q)
}

func (s *store) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	commits = slices.Clone(commits) // a late one outlives this call
	var actors []state.Actor
	for _, c := range commits {
		if !c.Check && !isOwnKind(c.Actor.Shard.Kind) {
			actors = append(actors, c.Actor)
		}
	}
	if len(actors) == 0 {
		return next(ctx, commits)
	}
	slices.SortFunc(actors, compareActors)
	r := s.node.run
	defer r.work()()
	for _, a := range actors {
		s.node.mayLoseUnstored(r.nameOfKind(a.Shard.Kind), a.Key, "its commit")
	}
	fault := s.reachAll("commit ", actors, 0, offer{others: []faults.Kind{delay, faults.Kill, faults.LoseRequest, faults.LoseReply, faults.Late}})
	time.Sleep(r.lag("commit "+actorName(actors[0].Shard.Kind, actors[0].Key), commitLag))
	var err error
	write := func(ctx context.Context) {
		err = next(ctx, commits)
		if err == nil {
			s.node.noteCommits(commits)
		}
	}
	if fault == faults.LoseRequest || fault == faults.LoseReply || fault == faults.Late {
		return r.stores.Fail(ctx, fault, lateTime, write)
	}
	write(ctx)
	if err != nil {
		return err
	}
	s.reachAll("stored ", actors, r.takeSteps(actors), offer{main: []faults.Kind{faults.Kill, deploy, rollBack}, others: []faults.Kind{slowDeploy}})
	if s.node.isDead.Load() {
		return faults.ErrLost
	}
	return nil
}

func compareActors(a, b state.Actor) int {
	return cmp.Or(cmp.Compare(a.Shard.Kind, b.Shard.Kind), cmp.Compare(a.Key, b.Key))
}

// reachAll reaches the points of all actors of a commit. The search needs only one of them.
func (s *store) reachAll(what string, actors []state.Actor, steps int, offered offer) (fault faults.Kind) {
	for i, a := range actors {
		p := actorPoint(what, a.Shard.Kind, a.Key, "")
		p.steps = steps
		next := s.node.reach(p, offered, i == 0) // each point is reached, also after a fault
		fault = cmp.Or(fault, next)
	}
	return fault
}

// takeSteps returns point.steps for a commit of some actors. The step that has run least often counts.
func (r *Run) takeSteps(actors []state.Actor) (least int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, a := range actors {
		name := actorName(a.Shard.Kind, a.Key)
		if steps := r.unstored[name]; steps > 0 {
			least = min(cmp.Or(least, steps), steps)
		}
		delete(r.unstored, name)
	}
	return least
}

// noteCommits puts the changes of states and rows into the timeline.
func (n *node) noteCommits(commits []state.Commit) {
	r := n.run
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, c := range commits {
		if c.Check || isOwnKind(c.Actor.Shard.Kind) {
			continue
		}
		name := actorName(c.Actor.Shard.Kind, c.Actor.Key)
		kind := r.kinds[c.Actor.Shard.Kind]
		before := r.states[c.Actor]
		r.states[c.Actor], r.isSettled = before, false
		// A commit lacks a large state that has not changed.
		if encoded, err := journal.StateIn(state.Snapshot{Record: c.Record, Rows: c.Put}); err == nil && string(encoded) != before && kind.state != nil {
			r.states[c.Actor] = string(encoded)
			r.noteNews()
			r.note(line{who: n.name, text: name + " is persisted: " + decode(kind.state.New().Interface(), encoded), essence: "stored"})
		}
		for _, change := range c.Collections {
			for _, text := range kind.describe(change) {
				r.noteNews()
				r.note(line{who: n.name, text: name + " " + text, essence: "rows"})
			}
		}
		if r.version == 2 && journal.PlansRetry(&commits[i]) {
			r.rollForward()
		}
	}
}

// describe returns lines for the change of a collection that the program has declared.
func (k storedKind) describe(change state.CollectionChange) (lines []string) {
	i := slices.IndexFunc(k.collections, func(s *rowspec.Spec) bool { return uint64(s.Number) == change.Collection>>32 })
	if i < 0 || k.collections[i].Number == rowspec.HistoryNumber {
		return nil
	}
	spec := k.collections[i]
	for _, row := range change.Put[:min(len(change.Put), maxRows)] {
		lines = append(lines, "stores in "+spec.Name+": "+decode(dynamicpb.NewMessage(spec.Row), row.Value))
	}
	for _, key := range change.Delete[:min(len(change.Delete), maxRows)] {
		values, _ := spec.Decode(key)
		lines = append(lines, fmt.Sprint("deletes from ", spec.Name, ": ", values))
	}
	if more := len(change.Put) + len(change.Delete) - len(lines); more > 0 {
		lines = append(lines, fmt.Sprintf("changes %d more rows of %s", more, spec.Name))
	}
	return lines
}

func decode(m proto.Message, encoded []byte) string {
	if err := proto.Unmarshal(encoded, m); err != nil {
		return err.Error()
	}
	return show(m)
}

// slowMetadata lets the commits to the metadata store take time, so that the seed decides which node wins a claim.
type slowMetadata struct {
	metadata.Store
	node *node
}

func (m slowMetadata) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	name := "metadata of " + m.node.name
	if len(t.Then) > 0 {
		name += t.Then[0].Key // so the commits that come at random times do not change the lags of others
	}
	time.Sleep(m.node.run.lag(name, readLag))
	return m.Store.Commit(ctx, t)
}
