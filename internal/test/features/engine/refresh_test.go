package engine_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/query"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// hostVersion hosts counters with indexes over these fields of the state. Each set of fields is a version of the
// program.
func (s *stage) hostVersion(fields ...protoreflect.FieldNumber) cajun.Option {
	kind := &cajun.Kind{Name: probev1cajun.CounterKind, IdleTimeout: 2 * time.Second, Shards: 64, MailboxCapacity: 100}
	for _, n := range fields {
		kind.Indexes = append(kind.Indexes, rpc.Index{Name: fmt.Sprint(n, ":int")})
	}
	add := cajun.NewMethod[*probev1.AddRequest, *probev1.AddReply](kind, "Add", cajun.MethodOptions{})
	get := cajun.NewMethod[*probev1.GetRequest, *probev1.AddReply](kind, "Get", cajun.MethodOptions{NoSideEffects: true})
	return cajun.HostWithState(kind, func(self *cajun.Self, st *probev1.CounterState) (*counter, error) {
		return &counter{stage: s, self: self, state: st}, nil
	}, cajun.Handle(add, (*counter).Add), cajun.Handle(get, (*counter).Get))
}

// population is a set of counters that clients create and change.
type population struct {
	*probes
	random seed.Random

	mu sync.Mutex
	// stored are the keys of actors whose first call has succeeded.
	stored []string
	next   int
	// limit is the number of calls after which most calls change existing actors.
	limit int
}

// populate starts a cluster without nodes.
func populate(t *testing.T) *population {
	s := newStage()
	return &population{probes: &probes{World: harness.Start(t, 0), stage: s}, random: seed.For(t), limit: 300}
}

// create creates actors.
func (p *population) create(n int) {
	var clients sync.WaitGroup
	for range 20 {
		clients.Go(func() {
			for range n / 20 {
				p.call()
			}
		})
	}
	clients.Wait()
}

// call creates an actor, or changes an existing one.
func (p *population) call() {
	p.mu.Lock()
	key := fmt.Sprintf("actor-%d", p.next)
	if p.random.IntN(len(p.stored)+1) > p.limit {
		key = p.stored[p.random.IntN(len(p.stored))]
	} else {
		p.next++
	}
	p.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	if _, err := counterFrom(p.Client(), key).Add(ctx, &probev1.AddRequest{Amount: 1}); err == nil {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.stored = append(p.stored, key)
	}
}

// load makes calls until the returned function is called.
func (p *population) load(clients int) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var all sync.WaitGroup
	for range clients {
		all.Go(func() {
			for ctx.Err() == nil {
				p.call()
				time.Sleep(p.random.Below(100 * time.Millisecond))
			}
		})
	}
	return func() {
		cancel()
		all.Wait()
	}
}

// missing reads an index, and returns the number of actors that it lacks. Only actors that were stored before the call
// count. complete is false if the node refuses the query, because the index is being built.
func (p *population) missing(node int, index string) (missing int, complete bool) {
	p.Helper()
	p.mu.Lock()
	stored := slices.Clone(p.stored)
	p.mu.Unlock()
	found := make(map[string]bool)
	from := extend.Engine(p.Node(node))
	kind := &rpc.Kind{Name: probev1cajun.CounterKind}
	q := query.ByKey(from, kind)
	if index != journal.Directory {
		q = query.New(from, kind, rpc.Index{Name: index})
	}
	for token, more := "", true; more; more = token != "" {
		page, next, err := q.Limit(500).Page(testContext(p.TB), token)
		if err != nil {
			return 0, false
		}
		for _, key := range page {
			found[key] = true
		}
		token = next
		time.Sleep(p.random.Below(200 * time.Millisecond)) // the members may change meanwhile
	}
	for _, key := range stored {
		if !found[key] {
			missing++
		}
	}
	return missing, true
}

// awaitComplete waits until an index is complete, and checks it.
func (p *population) awaitComplete(node int, index string) {
	p.Helper()
	eventually(p.TB, "the index "+index+" is complete", func() bool {
		missing, complete := p.missing(node, index)
		if missing > 0 {
			p.Errorf("the index %s counts as complete, but %d actors are missing", index, missing)
		}
		return complete
	})
}

// TestNewKindIsComplete checks that the indexes of a kind without actors are complete at once.
func TestNewKindIsComplete(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		p := populate(t)
		p.Add(p.hostVersion(1))
		for _, index := range []string{"1:int", journal.Directory} {
			if _, complete := p.missing(0, index); !complete {
				t.Errorf("the index %s of a new kind is not complete", index)
			}
		}
		if isComplete(t, p.Node(0), "2:int") {
			t.Error("an index that no host has is complete")
		}
	})
}

// isComplete reports whether an index of the counters is complete.
func isComplete(t *testing.T, node *cajun.Node, index string) bool {
	complete, _, _, err := engine.PartsOf(extend.Engine(node)).Indexes().While(testContext(t), probev1cajun.CounterKind, index,
		func(*state.Witness, func() bool) error { return nil })
	return complete && err == nil
}

// TestIndexIsAddedUnderLoad checks that a new index is built for existing actors during an update of all nodes, while
// clients create and change actors.
func TestIndexIsAddedUnderLoad(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	harness.FakeTime(t, func(t *testing.T) {
		p := populate(t)
		for range 3 {
			p.Add(p.hostVersion())
		}
		p.limit = 3000
		p.create(3000)
		stop := p.load(5)
		defer stop()
		for i := range 3 { // a rolling update
			p.Add(p.hostVersion(2))
			if missing, complete := p.missing(3, "2:int"); complete {
				t.Errorf("the index is complete while %d nodes lack it; %d actors are missing", 3-i, missing)
			}
			if err := p.Node(i).Drain(testContext(t)); err != nil {
				t.Error(err)
			}
			p.Kill(i)
		}
		p.awaitComplete(3, "2:int")
	})
}

// TestCompleteIndexesMissNoActor starts, kills and drains nodes with different versions of a kind at random times,
// while clients create and change actors. An index that counts as complete must contain every actor.
func TestCompleteIndexesMissNoActor(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	versions := [][]protoreflect.FieldNumber{{}, {2}, {1, 2}, {2, 1}, {1}}
	for seed := range seed.Range(t, rounds(1, 3)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, 0))
				p := populate(t)
				live := []int{p.Add(p.hostVersion(2))}
				p.create(200)
				stop := p.load(4)
				defer stop()
				checks := 0
				for step := 0; step < rounds(15, 30) || (checks == 0 && step < 300); step++ { // a few seeds need more steps
					switch i := random.IntN(len(live)); {
					case len(live) < 2 || (len(live) < 4 && random.IntN(2) == 0):
						live = append(live, p.Add(p.hostVersion(versions[random.IntN(len(versions))]...)))
					case random.IntN(2) == 0:
						_ = p.Node(live[i]).Drain(testContext(t))
						fallthrough
					default:
						p.Kill(live[i])
						live = slices.Delete(live, i, i+1)
					}
					time.Sleep(time.Duration(random.ExpFloat64() * float64(4*time.Second)))
					for _, index := range []string{"1:int", "2:int", journal.Directory} {
						missing, complete := p.missing(live[0], index)
						if missing > 0 {
							t.Fatalf("the index %s counts as complete, but %d actors are missing", index, missing)
						}
						if complete && index != journal.Directory {
							checks++
						}
					}
				}
				t.Log("complete indexes:", checks)
				if checks == 0 {
					t.Error("no index was ever complete")
				}
			})
		})
	}
}

// lateMembers is a metadata store whose watches of the members are silent from late until recovered. Lists stay
// correct.
type lateMembers struct {
	metadata.Store
	late, recovered chan struct{}
}

func (s lateMembers) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	changes := s.Store.Watch(ctx, prefix, after)
	if !strings.HasSuffix(prefix, "/members/") {
		return changes
	}
	seen := make(chan metadata.Batch)
	go func() {
		defer close(seen)
		for {
			select {
			case batch, open := <-changes:
				if !open {
					return
				}
				select {
				case <-s.late:
					select {
					case <-s.recovered:
					default:
						<-s.recovered
						batch = metadata.Batch{Err: metadata.ErrCompacted} // the node lists the members again
					}
				default:
				}
				select {
				case seen <- batch:
				case <-ctx.Done():
				}
				if batch.Err != nil {
					return
				}
			case <-ctx.Done():
				return
			}
		}
	}()
	return seen
}

// TestPassChecksTheMembers checks that a node with an outdated list of members does not complete an index while a node
// without this index hosts the kind.
func TestPassChecksTheMembers(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		members := memmeta.New()
		records := memstate.New()
		network := memlink.NewNetwork()
		defer members.Close()
		late := make(chan struct{})
		recovered := make(chan struct{})
		start := func(m metadata.Store, fields ...protoreflect.FieldNumber) *cajun.Node {
			n, err := cajun.Start(testContext(t), cajun.WithMetadata(m), cajun.WithState(records),
				cajun.WithTransport(network.Transport()), newStage().hostVersion(fields...))
			if err != nil {
				t.Fatal(err)
			}
			return n
		}
		newer := start(lateMembers{members, late, recovered}, 1)
		defer newer.Close()
		isComplete := func() bool { return isComplete(t, newer, "1:int") }
		if !isComplete() {
			t.Error("the index of a new kind is not complete")
		}
		close(late)
		older := start(members)
		for range 60 {
			if isComplete() {
				t.Error("the index is complete although a host lacks it")
				break
			}
			time.Sleep(time.Second)
		}
		older.Close()
		close(recovered)
		eventually(t, "the index is complete after the older node has left", isComplete)
	})
}
