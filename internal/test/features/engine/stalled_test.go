package engine_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// unlistingStore fails the requests of background work while isBroken is true. Loads and commits succeed.
type unlistingStore struct {
	isBroken atomic.Bool
}

func (s *unlistingStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Before: func(_ context.Context, call statetest.Call) error {
		isBackground := call.Method == statetest.AgendaShards || call.Method == statetest.Agenda || call.Method == statetest.Prune
		if isBackground && s.isBroken.Load() {
			return errUnlisted
		}
		return nil
	}})
}

var errUnlisted = errors.New("the list is broken")

// TestStalledBackgroundWork checks that the gauge and the API show background work while it fails, and not for long afterwards.
func TestStalledBackgroundWork(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics) // the test reads metrics
	harness.FakeTime(t, func(t *testing.T) {
		store := new(unlistingStore)
		w := startProbes(t, 1, cajun.WithState(store.wrap(memstate.New())))
		node := w.Node(0)
		want := func(isStalled bool) {
			t.Helper()
			reply, err := extend.Engine(node).Admin().ListFailingMessages(t.Context(), new(adminv1.ListFailingMessagesRequest))
			if err != nil {
				t.Fatal(err)
			}
			listed := make(map[string]bool)
			for _, s := range reply.GetStalled() {
				listed[s.GetWork()] = strings.Contains(s.GetError(), errUnlisted.Error())
			}
			for _, work := range []string{"timers", "expiry", "key_pruning"} {
				gauge := metricsOf(t, node)[`cajun_background_behind_seconds{cajun_work="`+work+`"}`]
				if listed[work] != isStalled || gauge == "" || (gauge != "0") != isStalled {
					t.Errorf("%s is listed: %t, and its gauge is %q; want stalled: %t", work, listed[work], gauge, isStalled)
				}
			}
		}

		store.isBroken.Store(true)
		if _, err := w.counterOn(0, 0, "a").Add(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(61 * time.Minute)
		want(true)

		store.isBroken.Store(false)
		time.Sleep(2 * time.Minute)
		want(false)
	})
}

// versionRejecter rejects writes of the cluster version while isBroken is true.
type versionRejecter struct {
	metadata.Store
	isBroken atomic.Bool
}

var errVersionRejected = errors.New("the write is rejected")

func (s *versionRejecter) Commit(ctx context.Context, txn metadata.Txn) (metadata.Result, error) {
	isVersion := func(op metadata.Op) bool { return strings.HasSuffix(op.Key, metadata.ClusterVersionName) }
	if s.isBroken.Load() && slices.ContainsFunc(txn.Then, isVersion) {
		return metadata.Result{}, errVersionRejected
	}
	return s.Store.Commit(ctx, txn)
}

// TestStalledClusterVersion checks that only a failing raise is listed. Operators may keep an older node on purpose.
func TestStalledClusterVersion(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := &versionRejecter{Store: memmeta.New()}
		t.Cleanup(func() { store.Close() })
		older := harness.Must(joinWithProtocol(t.Context(), store, 7))
		w := startProbes(t, 1, cajun.WithMetadata(store))
		admin := extend.Engine(w.Node(0)).Admin()
		want := func(version string, isStalled bool) {
			t.Helper()
			harness.Pass(time.Minute)
			cluster := harness.Must(admin.GetCluster(t.Context(), new(adminv1.GetClusterRequest)))
			stalled := harness.Must(admin.ListFailingMessages(t.Context(), new(adminv1.ListFailingMessagesRequest))).GetStalled()
			i := slices.IndexFunc(stalled, func(s *adminv1.StalledWork) bool { return s.GetWork() == "cluster_version" })
			if got := cluster.GetClusterVersion(); got != version || (i >= 0) != isStalled {
				t.Fatalf("the version is %s, and the stalled work %v; want %s, stalled: %t", got, stalled, version, isStalled)
			}
			if isStalled && !strings.Contains(stalled[i].GetError(), errVersionRejected.Error()) {
				t.Errorf("the entry lacks the reason: %v", stalled[i])
			}
		}
		want("v0.7.0", false)

		store.isBroken.Store(true)
		_, err := store.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Delete(older)}})
		w.Must(err)
		want("v0.7.0", true)

		store.isBroken.Store(false)
		want("v0.8.0", false)
	})
}
