package engine_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	clustermember "github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/protocol"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/member"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/engine"
)

// clientProbes has one host, and a client node with a Pid.
type clientProbes struct {
	*probes
	store   metadata.Store
	space   metadata.Space
	machine int
	client  *cajun.Node
	counter probev1cajun.CounterPid
}

func withClient(t *testing.T, test func(t *testing.T, w *clientProbes)) {
	harness.FakeTime(t, func(t *testing.T) {
		store := memmeta.New()
		t.Cleanup(func() { store.Close() })
		w := &clientProbes{probes: startProbes(t, 0, cajun.WithMetadata(store)), store: store}
		w.Add()
		w.machine = w.Add(extend.WithConfig(func(c *engine.Config) error {
			c.Hosts = nil
			c.ClientOnly = true
			return nil
		}))
		w.client = w.Node(w.machine)
		w.counter = probev1cajun.NewCounterPid(w.client, "a")

		var err error
		w.space, err = metadata.NewSpace(w.client.Cluster().Name)
		w.Must(err)
		w.wantSum(0)
		test(t, w)
	})
}

// outlastLease cuts the client off until its lease has expired. Resume ends that.
func (w *clientProbes) outlastLease() {
	w.Pause(w.machine)
	<-time.After(2 * member.DefaultTTL)
}

// revoke ends the session of the client at once.
func (w *clientProbes) revoke() {
	w.Helper()
	self := engine.PartsOf(extend.Engine(w.client)).Members().Find(w.client.ID())
	w.Must(w.store.Revoke(w.TB.Context(), self.Lease))
}

// renewSession ends the session of the client, and waits for its next one.
func (w *clientProbes) renewSession() {
	w.Helper()
	before := w.client.ID()
	w.revoke()
	eventually(w.TB, "the client has a new session", func() bool { return w.client.ID() != before })
}

func (w *clientProbes) add(ctx context.Context, script string) <-chan answer[*probev1.AddReply] {
	return async(func() (*probev1.AddReply, error) {
		return w.counter.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: script})
	})
}

func (w *clientProbes) wantSum(want int64) {
	w.Helper()
	reply, err := w.counter.Get(testContext(w.TB), &probev1.GetRequest{})
	if err != nil || reply.GetSum() != want {
		w.Fatalf("the counter has %v, %v, want the sum %d", reply, err, want)
	}
}

func TestClientJoinsAgain(t *testing.T) {
	withClient(t, func(t *testing.T, w *clientProbes) {
		sessions := []string{w.client.ID()}
		for round := range int64(3) {
			w.outlastLease()
			if err := w.client.Ready(); !errors.Is(err, member.ErrSuspended) {
				t.Errorf("Ready returns %v without the store, want ErrSuspended", err)
			}
			waiting := w.add(testContext(t), "")
			synctest.Wait()

			w.Resume(w.machine)
			w.Must((<-w.add(testContext(t), "")).err)
			w.Must((<-waiting).err)
			w.Must(w.client.Ready())
			w.wantSum(2 * (round + 1))

			if slices.Contains(sessions, w.client.ID()) {
				t.Fatalf("the client uses its ended session %s again", w.client.ID())
			}
			sessions = append(sessions, w.client.ID())
		}

		status, err := extend.Engine(w.client).Admin().GetCluster(testContext(t), &adminv1.GetClusterRequest{})
		w.Must(err)
		for _, m := range status.GetMembers() {
			if m.GetLoad() == nil {
				t.Errorf("the client's status has no answer of %v", m)
			}
		}

		w.Must(w.client.Drain(testContext(t)))
		<-time.After(time.Second)
		if members := w.Node(0).Cluster().Members; len(members) != 1 {
			t.Errorf("after the client's drain, the members are %v", members)
		}
	})
}

// The actor forgets the replies of an ended session. So a call whose reply was lost must not be retried with the next one.
func TestClientDoesNotRepeatAcrossSessions(t *testing.T) {
	withClient(t, func(t *testing.T, w *clientProbes) {
		gate := w.hold("hold")
		numbered := w.add(testContext(t), "hold")
		keyed := w.add(cajun.WithIdempotencyKey(testContext(t), "order-1"), "hold")
		<-gate.entered
		synctest.Wait()

		w.Lose(0, w.machine)
		gate.release()
		<-time.After(time.Second)
		w.renewSession()
		w.Heal()

		wantOutcome(t, (<-numbered).err, guarantee.MaybeExecuted, "lost its session", "WithIdempotencyKey")
		w.Must((<-keyed).err)
		w.wantSum(2)
	})
}

func TestClientInterceptorCannotRepeatAcrossSessions(t *testing.T) {
	withClient(t, func(t *testing.T, w *clientProbes) {
		twice := func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
				if call.Method == "AddOnce" {
					_, err := next(ctx, call, req)
					w.Must(err)
					w.renewSession()
				}
				return next(ctx, call, req)
			}
		}
		w.machine = w.Add(cajun.WithOutbound(twice), extend.WithConfig(func(c *engine.Config) error {
			c.Hosts = nil
			c.ClientOnly = true
			return nil
		}))
		w.client = w.Node(w.machine)

		_, err := probev1cajun.NewCounterPid(w.client, "a").AddOnce(testContext(t), &probev1.AddRequest{Amount: 1})
		wantOutcome(t, err, guarantee.MaybeExecuted, "lost its session")
		w.wantSum(1)
	})
}

func TestClientTransactionRunsAgainInTheNextSession(t *testing.T) {
	withClient(t, func(t *testing.T, w *clientProbes) {
		runs := 0
		w.Must(cajun.Atomically(testContext(t), w.client, func(ctx context.Context) error {
			runs++
			_, err := w.counter.AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			if runs == 1 {
				w.renewSession()
			}
			return err
		}))

		w.wantSum(1)
		if runs != 2 {
			t.Errorf("the function has run %d times, want 2", runs)
		}
	})
}

func TestClientKeepsTheOrderOfItsMessages(t *testing.T) {
	withClient(t, func(t *testing.T, w *clientProbes) {
		var mu sync.Mutex
		var ran []string
		for _, name := range []string{"first", "second"} {
			w.on(name, func(context.Context, *cajun.Self) error {
				mu.Lock()
				defer mu.Unlock()
				ran = append(ran, name)
				if len(ran) == 1 {
					return errRehearsed
				}
				return nil
			})
		}

		ctx := cajun.WithLevel(testContext(t), guarantee.ExactlyOnce)
		w.Must(w.counter.NoteSlow(ctx, &probev1.AddRequest{Script: "first"}))
		w.renewSession()
		w.Must(w.counter.NoteSlow(ctx, &probev1.AddRequest{Script: "second"}))
		<-time.After(time.Minute)

		mu.Lock()
		defer mu.Unlock()
		if got := strings.Join(ran, " "); got != "first first second" {
			t.Errorf("the messages ran in the order %q", got)
		}
	})
}

// A host drops the one-way call of a node that is no member, and cannot say so.
func TestClientOneWayCallWaitsForTheSession(t *testing.T) {
	withClient(t, func(t *testing.T, w *clientProbes) {
		w.outlastLease()
		short, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		wantOutcome(t, w.counter.Note(short, &probev1.AddRequest{Amount: 16}), guarantee.NotExecuted, "metadata store")

		w.Resume(w.machine)
		w.Must(w.counter.Note(testContext(t), &probev1.AddRequest{Amount: 1}))
		w.wantSum(1)
	})
}

func TestClientWatchGoesOn(t *testing.T) {
	withClient(t, func(t *testing.T, w *clientProbes) {
		var sums []int64
		for reply, err := range cajun.Watch(testContext(t), w.counter.Get, &probev1.GetRequest{}) {
			w.Must(err)
			sums = append(sums, reply.GetSum())
			if len(sums) == 3 {
				break
			}

			w.outlastLease()
			_, err = probev1cajun.NewCounterPid(w.Node(0), "a").AddOnce(testContext(t), &probev1.AddRequest{Amount: 1})
			w.Must(err)
			w.Resume(w.machine)
		}
		if !slices.Equal(sums, []int64{0, 1, 2}) {
			t.Errorf("the watch has shown %v", sums)
		}
	})
}

func TestClientPartitionOutlastsItsSession(t *testing.T) {
	withClient(t, func(t *testing.T, w *clientProbes) {
		w.renewSession()
		w.Partition(0, w.machine)
		w.renewSession()

		short, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		wantOutcome(t, (<-w.add(short, "")).err, guarantee.NotExecuted)
	})
}

func TestClientStopsIfItCannotJoinAgain(t *testing.T) {
	changes := map[string]func(w *clientProbes) metadata.Op{
		"emptied or restored": func(w *clientProbes) metadata.Op { return metadata.Delete(w.space.ClusterID()) },
		"future": func(w *clientProbes) metadata.Op {
			record, err := (&clustermember.Member{Session: "s", Name: "future", Protocol: protocol.Own + 2, ClientOnly: true}).Encode()
			w.Must(err)
			return metadata.Put(w.space.Member("s"), record, 0)
		},
		upgradedReason: func(w *clientProbes) metadata.Op { return metadata.Put(w.space.ClusterVersion(), laterVersion(), 0) },
	}
	for reason, change := range changes {
		t.Run(reason, func(t *testing.T) {
			withClient(t, func(t *testing.T, w *clientProbes) {
				w.Must(w.Node(0).Close())
				_, err := w.store.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{change(w)}})
				w.Must(err)
				w.revoke()

				receive(t, "the client stops", w.client.Done())
				err = w.client.Err()
				if !errors.Is(err, cajun.ErrLost) || !strings.Contains(err.Error(), reason) {
					t.Errorf("the client has stopped with %v", err)
				}
			})
		})
	}
}

// upgradingStore lets a later release raise the minimum version before each new lease, once isArmed is true.
type upgradingStore struct {
	metadata.Store
	space   metadata.Space
	isArmed atomic.Bool
}

func (s *upgradingStore) Grant(ctx context.Context, ttl time.Duration) (lease metadata.Lease, err error) {
	if s.isArmed.Load() {
		_, err = s.Commit(ctx, metadata.Txn{Then: []metadata.Op{metadata.Put(s.space.ClusterVersion(), laterVersion(), 0)}})
	}
	if err != nil {
		return lease, err
	}
	return s.Store.Grant(ctx, ttl)
}

// The minimum rises after the client has checked it, and before it is a member again. The raising node has seen no reason to wait.
func TestUpgradeWhileClientJoinsAgain(t *testing.T) {
	withClient(t, func(t *testing.T, w *clientProbes) {
		store := &upgradingStore{Store: w.store, space: w.space}
		w.client = w.Node(w.Add(cajun.WithMetadata(store), extend.WithConfig(func(c *engine.Config) error {
			c.Hosts = nil
			c.ClientOnly = true
			return nil
		})))
		store.isArmed.Store(true)
		w.revoke()

		receive(t, "the client stops", w.client.Done())
		harness.WantError(t, w.client.Err(), upgradedReason)
	})
}
