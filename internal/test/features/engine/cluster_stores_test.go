package engine_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// storm is a small cluster with unreliable stores. Its nodes are closed, drained, killed, cut off and restarted. Unlike
// those of cajuntest, they also start while the stores fail. It implements faults.Cluster.
type storm struct {
	t       *testing.T
	stores  *faults.Stores
	random  seed.Random
	host    cajun.Option
	network *memlink.Network
	meta    *memmeta.Store
	records *memstate.Store
	// remains waits for the killed nodes to release their goroutines.
	remains sync.WaitGroup

	mu          sync.Mutex // protects the nodes, which the callers use
	nodes       []*cajun.Node
	client      *cajun.Node
	connections map[*cajun.Node]*faults.Connection
}

// newStorm starts nodes whose stores are reliable at first.
func newStorm(t *testing.T, rnd *rand.Rand, nodes int, host cajun.Option) *storm {
	random := seed.New(rnd.Uint64(), 0)
	s := &storm{t: t, stores: faults.NewStores(random), random: random, host: host, network: memlink.NewNetwork(), meta: memmeta.New(),
		records: memstate.New(), nodes: make([]*cajun.Node, nodes), connections: make(map[*cajun.Node]*faults.Connection)}
	for i := range s.nodes {
		s.start(i)
	}
	s.start(-1)
	return s
}

// start starts the node with index i again; -1 is the client.
func (s *storm) start(i int) {
	s.t.Helper()
	for {
		d := s.stores.Connect()
		own := s.host
		if i < 0 {
			own = cajun.WithClientOnly()
		}
		n, err := cajun.Start(s.t.Context(), own, cajun.WithMetadata(d.Metadata(s.meta)), cajun.WithState(d.State(s.records)),
			cajun.WithTransport(s.network.Transport()), harness.Quiet(), neutral.Options(s.t))
		if err == nil {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.connections[n] = d
			if i < 0 {
				s.client = n
			} else {
				s.nodes[i] = n
			}
			return
		}
		if !s.stores.IsTroubled() {
			s.t.Fatal(err)
		}
	}
}

// node returns the node with index i; -1 is the client.
func (s *storm) node(i int) *cajun.Node {
	s.mu.Lock()
	defer s.mu.Unlock()
	if i < 0 {
		return s.client
	}
	return s.nodes[i]
}

// close closes all nodes.
func (s *storm) close() {
	for i := -1; i < len(s.nodes); i++ {
		s.node(i).Close()
	}
	s.remains.Wait()
	s.stores.Wait()
}

// Kill ends a node without a chance to release its shards.
func (s *storm) Kill(i int) {
	n := s.node(i)
	s.connections[n].Cut()
	delete(s.connections, n)
	s.network.Kill(n.ID())
	s.remains.Go(func() { n.Close() })
}

func (s *storm) Node(i int) *cajun.Node { return s.node(i) }
func (s *storm) Partition(a, b int)     { s.network.Partition(s.node(a).ID(), s.node(b).ID()) }
func (s *storm) Lose(from, to int)      { s.network.Lose(s.node(from).ID(), s.node(to).ID()) }
func (s *storm) Heal()                  { s.network.Heal() }
func (s *storm) Faults(f link.Faults)   { s.network.SetFaults(f) }

func (s *storm) Restart(i int) {
	if old := s.node(i); s.connections[old] != nil { // a second Close of a killed node would stop the fake time
		old.Close()
	}
	s.start(i)
}

// disturb causes a random fault of a node or of the link, and ends it.
func (s *storm) disturb(rnd *rand.Rand) {
	in := &faults.Injector{Cluster: s, Nodes: len(s.nodes)}
	f := in.Draw(rnd, faults.Drain, faults.Drain, faults.Close, faults.Kill, faults.Kill, faults.Kill, faults.Partition, faults.Link)
	f.Lasts, f.Link = faults.UpTo(rnd, 10*time.Second), faults.BadLink(rnd)
	_ = in.Cause(f) // a drain stops its node in any case
}

// calm ends all faults, and restarts the nodes that have lost their sessions.
func (s *storm) calm() {
	s.stores.SetTrouble(faults.Trouble{})
	<-time.After(time.Minute)
	for i := -1; i < len(s.nodes); i++ {
		if n := s.node(i); faults.HasStopped(n) {
			n.Close()
			s.start(i)
		}
	}
	<-time.After(time.Minute)
}

// bookings counts for each actor the calls that succeeded and the calls that failed. A failed call may have taken
// effect.
type bookings struct{ told, maybe [12]atomic.Int64 }

// add calls an actor once and counts the result.
func (b *bookings) add(s *storm, actor int, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(s.t.Context(), limit)
	defer cancel()
	_, err := probev1cajun.NewCounterPid(s.node(-1), fmt.Sprint(actor)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
	if err == nil {
		b.told[actor].Add(1)
	} else {
		b.maybe[actor].Add(1)
	}
	return err
}

// TestClusterStorm checks a cluster after many faults of nodes, stores and links. Every actor can be called, each
// successful call took effect once, and no move of a shard is stuck.
func TestClusterStorm(t *testing.T) {
	seeds(t, func(t *testing.T, rnd *rand.Rand) {
		s := newStorm(t, rnd, 3, newStage().options())
		b := new(bookings)
		defer s.close()
		s.stores.SetTrouble(faults.Storm())
		over := make(chan struct{})
		var callers sync.WaitGroup
		for actor := range b.told {
			callers.Go(func() {
				for {
					select {
					case <-over:
						return
					case <-time.After(s.random.Below(2 * time.Second)):
						_ = b.add(s, actor, 20*time.Second)
					}
				}
			})
		}
		for range 25 {
			<-time.After(time.Duration(rnd.Int64N(int64(4 * time.Second))))
			s.disturb(rnd)
		}
		close(over)
		callers.Wait()
		s.calm()
		for actor := range b.told {
			if err := b.add(s, actor, 30*time.Second); err != nil {
				t.Errorf("actor %d cannot be called: %v", actor, err)
				continue
			}
			r, err := probev1cajun.NewCounterPid(s.client, fmt.Sprint(actor)).Get(t.Context(), &probev1.GetRequest{})
			if told, maybe := b.told[actor].Load(), b.maybe[actor].Load(); err != nil || r.GetSum() < told || r.GetSum() > told+maybe {
				t.Errorf("actor %d has the sum %v, %v; %d calls succeeded, and %d failed calls may have taken effect",
					actor, r, err, told, maybe)
			}
		}
		for _, shard := range s.nodes[0].Cluster().Shards {
			if shard.Target != "" {
				t.Errorf("the move of this shard is stuck: %+v", shard)
			}
		}
	})
}
