package engine_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// spy is a member that sends and receives single link frames.
type spy struct {
	endpoint  link.Endpoint
	responses chan link.Response
}

func (s *spy) Receive(_ string, f link.Frame) {
	if f.Response != nil {
		r := *f.Response
		if r.Redirect != nil {
			copied := *r.Redirect
			r.Redirect = &copied
		}
		s.responses <- r
	}
}

func (s *spy) PeerDown(string, error) {}

// ask sends a request and returns the responses that arrive within a second.
func (s *spy) ask(t *testing.T, to link.Peer, r link.Request) []link.Response {
	t.Helper()
	if err := s.endpoint.Send(t.Context(), to, link.Frame{Request: &r}); err != nil {
		t.Fatal(err)
	}
	<-time.After(time.Second)
	var got []link.Response
	for len(s.responses) > 0 {
		got = append(got, <-s.responses)
	}
	return got
}

// TestClusterReceiverChecks checks that a node does not run a request with a wrong epoch, and runs a repeated request
// only once. Both kinds of frames may have been delayed for a long time.
func TestClusterReceiverChecks(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		stage := newStage()
		network := memlink.NewNetwork()
		meta := memmeta.New()
		records := memstate.New()
		node, err := cajun.Start(t.Context(), stage.options(), cajun.WithMetadata(meta), cajun.WithState(records),
			cajun.WithTransport(network.Transport()), harness.Quiet())
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		space, err := metadata.NewSpace(cajun.DefaultCluster)
		if err != nil {
			t.Fatal(err)
		}
		s := &spy{responses: make(chan link.Response, 16)}
		id := member.NewID()
		if s.endpoint, err = network.Transport().Open(t.Context(), link.Config{Cluster: cajun.DefaultCluster, Session: id, Receiver: s}); err != nil {
			t.Fatal(err)
		}
		defer s.endpoint.Close()
		session, err := member.Join(t.Context(), member.Config{Store: meta, Space: space, Member: member.Member{Session: id, ClientOnly: true}})
		if err != nil {
			t.Fatal(err)
		}
		defer session.Close(context.Background()) // the context of the test ends earlier
		synctest.Wait()                           // until the node knows the session

		pid := probev1cajun.NewEchoPid(node, "me")
		if _, err := pid.Echo(t.Context(), &probev1.EchoRequest{}); err != nil {
			t.Fatal(err)
		}
		shard, ok := node.Cluster().Owner(pid)
		if !ok {
			t.Fatal("the actor has no owner")
		}
		to := link.Peer{Session: node.ID(), Address: node.Cluster().Members[0].Address}
		payload, _ := proto.Marshal(&probev1.EchoRequest{Text: "x"})
		request := func(id, epoch uint64) link.Request {
			return link.Request{ID: id, Kind: probev1cajun.EchoKind, Key: "me", Method: "Echo", Shard: shard.Number, Epoch: epoch,
				Envelope: link.Envelope{Level: guarantee.AtMostOnce}, Payload: payload}
		}
		runs := stage.runsOf("me")
		for i, epoch := range []uint64{shard.Epoch + 1, shard.Epoch - 1} {
			got := s.ask(t, to, request(uint64(i+1), epoch))
			if len(got) != 1 || got[0].Outcome != guarantee.NotExecuted || got[0].Redirect == nil || got[0].Redirect.Epoch != shard.Epoch {
				t.Errorf("response to a request with epoch %d instead of %d: %+v", epoch, shard.Epoch, got)
			}
		}
		if got := stage.runsOf("me"); got != runs {
			t.Error("a handler ran for a request with a wrong epoch")
		}
		if got := s.ask(t, to, request(3, shard.Epoch)); len(got) != 1 || got[0].Code != 0 {
			t.Errorf("response to a request with the right epoch: %+v", got)
		}
		if got := s.ask(t, to, request(3, shard.Epoch)); len(got) != 0 || stage.runsOf("me") != runs+1 {
			t.Errorf("the repeated request got the responses %+v and the handler ran %d times, want no response and 1 run",
				got, stage.runsOf("me")-runs)
		}
	})
}

// numbered returns a kind with its own name that has the messages of the echo.
func numbered(i int) (kind *cajun.Kind, method *cajun.Method[*probev1.EchoRequest, *probev1.EchoReply], host cajun.Option) {
	kind = &cajun.Kind{Name: fmt.Sprintf("probe.v1.Kind%d", i), Shards: 16}
	method = cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](kind, "Echo", cajun.MethodOptions{})
	stage := newStage()
	host = cajun.Host(kind, func(self *cajun.Self) (*echo, error) { return &echo{stage: stage, self: self}, nil },
		cajun.Handle(method, (*echo).Echo))
	return kind, method, host
}

// TestClusterOfManyKinds checks that nodes with different kinds, and a client, can call the actors of all kinds.
func TestClusterOfManyKinds(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const kinds = 12
		c := harness.Start(t, 0)
		call := make([]func(through int, key string, limit time.Duration, level guarantee.Level) error, kinds)
		pids := make([]func(key string) cajun.Pid, kinds)
		hosts := make([][]cajun.Option, 3) // node i%3 hosts kind i; node (i+1)%3 hosts it, too, if i is even
		for i := range kinds {
			kind, method, host := numbered(i)
			hosts[i%3] = append(hosts[i%3], host)
			if i%2 == 0 {
				hosts[(i+1)%3] = append(hosts[(i+1)%3], host)
			}
			pids[i] = func(key string) cajun.Pid { return cajun.NewPid(c.Node(0), kind, key) }
			call[i] = func(through int, key string, limit time.Duration, level guarantee.Level) error {
				ctx, cancel := context.WithTimeout(t.Context(), limit)
				defer cancel()
				_, err := method.Call(cajun.WithLevel(ctx, level), cajun.NewPid(c.Node(through), kind, key), &probev1.EchoRequest{Text: "x"})
				return err
			}
		}
		for i := range hosts {
			c.Add(hosts[i]...)
		}
		client := c.Add(cajun.WithClientOnly())
		for i := range kinds {
			for through := range client + 1 {
				for k := range 8 {
					key := fmt.Sprint("k", k)
					if err := call[i](through, key, time.Minute, guarantee.AtMostOnce); err != nil {
						t.Errorf("the call of kind %d through node %d failed: %v", i, through, err)
					}
					if owner := c.Owner(pids[i](key)); owner != i%3 && (i%2 != 0 || owner != (i+1)%3) {
						t.Errorf("an actor of kind %d is on node %d, which does not host it", i, owner)
					}
				}
			}
		}

		// Only node 1 hosts kind 1.
		c.Kill(1)
		<-time.After(2 * time.Second)
		err := call[1](client, "k0", time.Minute, guarantee.AtMostOnce)
		wantOutcome(t, err, guarantee.NotExecuted, "no live node", "probe.v1.Kind1")
		if err := call[4](client, "k0", time.Minute, guarantee.AtLeastOnce); err != nil {
			t.Error("the call of a kind that another node hosts, too, failed:", err)
		}
		patient := make(chan error, 1)
		go func() { patient <- call[1](client, "k0", 10*time.Minute, guarantee.AtLeastOnce) }()
		<-time.After(time.Minute)
		c.Restart(1)
		if err := <-patient; err != nil {
			t.Error("the call did not succeed after the only host of its kind had restarted:", err)
		}
		kind, method, _ := numbered(99)
		_, err = method.Call(t.Context(), cajun.NewPid(c.Node(client), kind, "k"), &probev1.EchoRequest{})
		if connect.CodeOf(err) != connect.CodeNotFound {
			t.Error("the call of a kind without a host returned the wrong error:", err)
		}
	})
}

// TestClusterMovesUnderLoad checks that no call fails while shards move, neither when a node joins nor when a node
// drains.
func TestClusterMovesUnderLoad(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	seeds(t, testMovesUnderLoad)
}

func testMovesUnderLoad(t *testing.T, rnd *rand.Rand) {
	m := newModel(t, 2)
	m.actors = 60
	var grow sync.Once
	m.run(rnd, []int{0, 0, 2, 2, 2, 2, 2, 2}, func() {
		<-time.After(time.Second)
		for range 3 {
			grow.Do(func() { m.Add(m.stage.options()) })
			<-time.After(time.Second)
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			if err := m.Node(1).Drain(ctx); err != nil {
				t.Error("the drain failed:", err)
			}
			cancel()
			m.Restart(1)
			<-time.After(time.Second)
		}
	})
	m.check()
	for actor, calls := range m.told {
		for label, v := range calls {
			if v.err != nil && connect.CodeOf(v.err) != connect.CodeResourceExhausted { // a mailbox has room for four calls
				t.Errorf("%v call %s of %s failed although nothing crashed: %v", v.level, label, actor, v.err)
			}
		}
	}
}
