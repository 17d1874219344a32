package engine_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// backup copies a metadata store. Like in a restored etcd, the leases start again, but no node renews them.
func backup(t *testing.T, from metadata.Store) *memmeta.Store {
	t.Helper()
	to := memmeta.New()
	t.Cleanup(func() { to.Close() })
	snap, err := from.List(t.Context(), "/cajun/")
	if err != nil {
		t.Fatal(err)
	}
	lease, err := to.Grant(t.Context(), 5*time.Second)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range snap.Entries {
		bound := metadata.LeaseID(0)
		if e.Lease != 0 {
			bound = lease.ID
		}
		if _, err := to.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(e.Key, e.Value, bound)}}); err != nil {
			t.Fatal(err)
		}
	}
	return to
}

// startOn starts a node on the given stores.
func startOn(t *testing.T, m metadata.Store, s state.Store, network *memlink.Network, opts ...cajun.Option) (*cajun.Node, error) {
	opts = append(opts, cajun.WithMetadata(m), cajun.WithState(s), cajun.WithTransport(network.Transport()), harness.Quiet())
	return cajun.Start(testContext(t), append(opts, neutral.Options(t))...)
}

// lostID returns the cluster's ID from the error of a node that starts with an empty metadata store.
func lostID(t *testing.T, err error) string {
	t.Helper()
	if !errors.Is(err, cajun.ErrMetadataLost) {
		t.Fatalf("Start = %v, want ErrMetadataLost", err)
	}
	found := regexp.MustCompile(`cajun\.WithRecovery\("(.+?)"\)`).FindStringSubmatch(err.Error())
	if found == nil {
		t.Fatalf("the error does not name the option for a recovery: %v", err)
	}
	return found[1]
}

// TestRestoredMetadata replaces the metadata store by an empty or an older one. Timers and stored messages must run
// without a call, and repeated calls must get the first reply.
func TestRestoredMetadata(t *testing.T) {
	t.Parallel()
	for name, restore := range map[string]func(t *testing.T, older *memmeta.Store, s state.Store) (metadata.Store, string){
		"empty": func(t *testing.T, _ *memmeta.Store, s state.Store) (metadata.Store, string) {
			m := memmeta.New()
			t.Cleanup(func() { m.Close() })
			_, err := startOn(t, m, s, memlink.NewNetwork(), newStage().options())
			return m, lostID(t, err)
		},
		"older": func(_ *testing.T, older *memmeta.Store, _ state.Store) (metadata.Store, string) { return older, "" },
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) { testRestoredMetadata(t, restore) })
		})
	}
}

const restoredActors = 40

func testRestoredMetadata(t *testing.T, restore func(*testing.T, *memmeta.Store, state.Store) (metadata.Store, string)) {
	ctx := testContext(t)
	m := memmeta.New()
	s := memstate.New()
	defer m.Close()
	before := newStage()
	before.on("later", func(context.Context, *cajun.Self) error { return errRehearsed })
	before.on("send", func(ctx context.Context, self *cajun.Self) error {
		return counterFrom(self, "to-"+self.Key()).NoteOnce(ctx, &probev1.AddRequest{Amount: 100, Script: "later"})
	})
	first, err := startOn(t, m, s, memlink.NewNetwork(), before.options())
	if err != nil {
		t.Fatal(err)
	}
	older := backup(t, m)
	for i := range restoredActors {
		a := probev1cajun.NewCounterPid(first, fmt.Sprint("a", i))
		if _, err := a.AddOnce(cajun.WithIdempotencyKey(ctx, "key"), &probev1.AddRequest{Amount: 1, Script: "send"}); err != nil {
			t.Fatal(err)
		}
		if err := cajun.Schedule(ctx, a.NoteOnce, &probev1.AddRequest{Amount: 10}, cajun.Timer{Name: "t", After: time.Minute}); err != nil {
			t.Fatal(err)
		}
	}
	first.Close()

	restored, id := restore(t, older, s)
	after := newStage()
	network := memlink.NewNetwork()
	var nodes []*cajun.Node
	for range 2 {
		n, err := startOn(t, restored, s, network, after.options(), cajun.WithRecovery(id))
		if err != nil {
			t.Fatal(err)
		}
		defer n.Close()
		nodes = append(nodes, n)
	}
	<-time.After(5 * time.Minute)
	for i := range restoredActors {
		key := fmt.Sprint("a", i)
		if timer, message := after.runsOf(key), after.runsOf("to-"+key); timer != 1 || message != 1 {
			t.Errorf("%s: its timer has called %d times and its message was handled %d times, want 1 and 1", key, timer, message)
		}
	}
	for i := range restoredActors {
		key := fmt.Sprint("a", i)
		a := probev1cajun.NewCounterPid(nodes[i%2], key)
		r, err := a.AddOnce(cajun.WithIdempotencyKey(ctx, "key"), &probev1.AddRequest{Amount: 1, Script: "send"})
		if err != nil || r.GetSum() != 1 {
			t.Errorf("%s: the repeated call returned %v, %v, want the first reply", key, r, err)
		}
		if r, err := a.Get(ctx, &probev1.GetRequest{}); err != nil || r.GetSum() != 11 {
			t.Errorf("%s: the sum is %v, %v, want 11", key, r.GetSum(), err)
		}
	}
}

// TestRecoveryRefusesOtherCluster checks that a node does not start on the state store of another cluster, with or
// without WithRecovery. It must not write to the metadata store either.
func TestRecoveryRefusesOtherCluster(t *testing.T) {
	t.Parallel()
	m := memmeta.New()
	s := memstate.New()
	defer m.Close()
	n, err := startOn(t, m, s, memlink.NewNetwork())
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	typo := memmeta.New()
	defer typo.Close()
	for _, id := range []string{"", "another"} {
		_, err := startOn(t, typo, s, memlink.NewNetwork(), newStage().options(), cajun.WithRecovery(id))
		lostID(t, err)
	}
	if _, err := startOn(t, typo, memstate.New(), memlink.NewNetwork(), cajun.WithRecovery("lost")); err == nil {
		t.Error("a node with WithRecovery started on an empty state store")
	}
	if snap, err := typo.List(t.Context(), ""); err != nil || len(snap.Entries) > 0 {
		t.Errorf("the metadata store is not empty: %v, %v", snap.Entries, err)
	}
	// A metadata store with its own cluster ID is refused, whichever ID the option names.
	own, err := startOn(t, typo, memstate.New(), memlink.NewNetwork())
	if err != nil {
		t.Fatal(err)
	}
	own.Close()
	bound, err := s.Cluster(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	_, err = startOn(t, typo, s, memlink.NewNetwork(), cajun.WithRecovery(bound))
	if other := new(state.ClusterError); !errors.As(err, &other) {
		t.Errorf("Start = %v, want a *state.ClusterError", err)
	}
}

// TestRecoveryAfterWrongStateStore recovers a cluster after a node was started with the new metadata store and a
// wrong state store. That start gave the cluster another ID.
func TestRecoveryAfterWrongStateStore(t *testing.T) {
	t.Parallel()
	s := memstate.New()
	lost := memmeta.New()
	m := memmeta.New()
	defer m.Close()
	start := func(m metadata.Store, s state.Store, recover string) error {
		n, err := startOn(t, m, s, memlink.NewNetwork(), newStage().options(), cajun.WithRecovery(recover))
		if err == nil {
			err = n.Close()
		}
		return err
	}
	if err := errors.Join(start(lost, s, ""), lost.Close(), start(m, memstate.New(), "")); err != nil {
		t.Fatal(err)
	}
	var other *state.ClusterError
	if err := start(m, s, ""); !errors.As(err, &other) || !strings.Contains(err.Error(), "docs/backup.md") {
		t.Fatalf("Start = %v, want a *state.ClusterError with advice", err)
	}
	if _, err := m.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Delete("/cajun/default/clusterid")}}); err != nil {
		t.Fatal(err)
	}
	if err := start(m, s, other.Bound); err != nil {
		t.Error(err)
	}
}

// interrupted is a metadata store that calls meanwhile after a node has read that there is no cluster ID.
type interrupted struct {
	metadata.Store
	meanwhile func()
}

func (s interrupted) Get(ctx context.Context, key string) (metadata.Entry, bool, error) {
	e, found, err := s.Store.Get(ctx, key)
	if strings.HasSuffix(key, "/clusterid") && !found {
		s.meanwhile()
	}
	return e, found, err
}

// TestConcurrentFirstStarts starts two nodes on new stores at the same time. The slower one must not report a lost
// metadata store.
func TestConcurrentFirstStarts(t *testing.T) {
	t.Parallel()
	m := memmeta.New()
	s := memstate.New()
	network := memlink.NewNetwork()
	defer m.Close()
	start := func(m metadata.Store) {
		t.Helper()
		n, err := startOn(t, m, s, network)
		if err != nil {
			t.Fatal(err)
		}
		n.Close()
	}
	start(interrupted{m, func() { start(m) }})
}

// lateBinder returns a state store that calls meanwhile before it is bound.
func lateBinder(inner state.Store, meanwhile func()) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Bind: func(ctx context.Context, cluster string, next statetest.BindFunc) error {
		meanwhile()
		return next(ctx, cluster)
	}})
}

// TestStartBeforeFirstNodeHasBound starts a node while the first one has written the cluster's ID, and not yet bound the state store.
func TestStartBeforeFirstNodeHasBound(t *testing.T) {
	t.Parallel()
	m := memmeta.New()
	s := memstate.New()
	network := memlink.NewNetwork()
	defer m.Close()

	start := func(records state.Store) {
		t.Helper()
		n, err := startOn(t, m, records, network)
		if err != nil {
			t.Fatal(err)
		}
		n.Close()
	}
	start(lateBinder(s, func() { start(s) }))
}

// TestRecoveryKeepsKinds checks that a kind keeps its number of shards and its first name after the metadata store
// was lost. The shards of its actors depend on both.
func TestRecoveryKeepsKinds(t *testing.T) {
	t.Parallel()
	host := func(name string, shards int, aliases ...string) cajun.Option {
		kind := &cajun.Kind{Name: name, Aliases: aliases, Shards: shards}
		return cajun.Host(kind, func(*cajun.Self) (hookOfTheService, error) { return hookOfTheService{}, nil })
	}
	m := memmeta.New()
	s := memstate.New()
	defer m.Close()
	for _, kind := range []cajun.Option{host("v1.Account", 16), host("v2.Account", 16, "v1.Account")} {
		n, err := startOn(t, m, s, memlink.NewNetwork(), kind)
		if err != nil {
			t.Fatal(err)
		}
		n.Close()
	}
	id, err := s.Cluster(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	empty := memmeta.New()
	defer empty.Close()
	if _, err := startOn(t, empty, s, memlink.NewNetwork(), cajun.WithRecovery(id), host("v2.Account", 17)); !errors.Is(err, placement.ErrKindRefused) {
		t.Errorf("Start with another number of shards returned %v, want ErrKindRefused", err)
	}
	n, err := startOn(t, empty, s, memlink.NewNetwork(), cajun.WithRecovery(id), host("v2.Account", 16))
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	if kinds := n.Cluster().Members[0].Kinds; !slices.Equal(kinds, []string{"v1.Account"}) {
		t.Errorf("the node hosts %v, want the first name v1.Account", kinds)
	}
}
