package nodes

import (
	"context"
	"errors"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file checks that a node does not start where its actors would look empty.

// site has the stores of a cluster. Unlike cajuntest, it returns the errors of starts.
type site struct {
	*testing.T
	metadata *memmeta.Store
	state    state.Store
	network  *memlink.Network
}

func onSite(t *testing.T, name string, test func(*site)) {
	t.Run(name, func(t *testing.T) {
		bubble.Test(t, func(t *testing.T) {
			s := &site{t, memmeta.New(), memstate.New(), memlink.NewNetwork()}
			t.Cleanup(func() { s.metadata.Close() })
			test(s)
		})
	})
}

// start starts a node. records may be nil.
func (s *site) start(records state.Store, opts ...cajun.Option) (*cajun.Node, error) {
	if records != nil {
		opts = append(opts, cajun.WithState(records))
	}
	n, err := cajun.Start(neutral.Context(s.T), cajun.WithMetadata(s.metadata), cajun.WithTransport(s.network.Transport()),
		harness.Quiet(), cajun.Options(opts...))
	if err == nil {
		s.Cleanup(func() { n.Close() })
	}
	return n, err
}

func (s *site) mustStart(records state.Store, opts ...cajun.Option) *cajun.Node {
	s.Helper()
	n, err := s.start(records, opts...)
	if err != nil {
		s.Fatal(err)
	}
	return n
}

// wantSum starts a node with a program, adds 1 to an actor, and stops the node.
func (s *site) wantSum(want int64, records state.Store, program *counters, opts ...cajun.Option) {
	s.Helper()
	n := s.mustStart(records, append(opts, program.host())...)
	defer n.Close()
	if got := program.add(s.T, n, "a"); got != want {
		s.Errorf("the sum is %d, want %d", got, want)
	}
}

// wantRefusal checks that a start fails with a text, and leaves the metadata as it was.
func (s *site) wantRefusal(text string, records state.Store, opts ...cajun.Option) error {
	s.Helper()
	kinds := func() []metadata.Entry {
		list, err := s.metadata.List(s.Context(), "/cajun/default/kinds/")
		if err != nil {
			s.Fatal(err)
		}
		return list.Entries
	}
	before := kinds()
	_, err := s.start(records, opts...)
	if err == nil || !strings.Contains(err.Error(), text) {
		s.Fatalf("Start returns %v, want an error with %q", err, text)
	}
	if !reflect.DeepEqual(before, kinds()) {
		s.Error("a refused start has changed the kinds")
	}
	return err
}

const idKey = "/cajun/default/clusterid"

func (s *site) deleteID() {
	if _, err := s.metadata.Commit(s.Context(), metadata.Txn{Then: []metadata.Op{metadata.Delete(idKey)}}); err != nil {
		s.Fatal(err)
	}
}

// namedCounters returns counters with a name and aliases.
func namedCounters(name string, aliases ...string) *counters {
	c := newCounters(&cajun.Kind{Aliases: aliases, Shards: 4}, cajun.MethodOptions{})
	c.kind.Name = name
	return c
}

func TestEmptyStateStoreIsRefused(t *testing.T) {
	program := namedCounters("shop.v1.Cart")
	onSite(t, "the right store works afterwards", func(s *site) {
		s.wantSum(1, s.state, program)
		empty := memstate.New()
		s.wantRefusal(idKey, empty, program.host())
		s.wantRefusal(idKey, empty, cajun.WithClientOnly())
		s.wantRefusal(idKey, spread.New(empty, memstate.New()), program.host())
		if bound, err := empty.Cluster(s.Context()); bound != "" || err != nil {
			s.Errorf("the empty store belongs to %q: %v", bound, err)
		}
		s.wantSum(2, s.state, program)
	})
	onSite(t, "one of several databases", func(s *site) {
		second := memstate.New()
		s.wantSum(1, spread.New(s.state, second), program)
		s.wantRefusal("database 1 of 2 in the list is empty", spread.New(memstate.New(), second), program.host())
		s.wantSum(2, spread.New(s.state, second), program)
	})
	onSite(t, "beside a running node", func(s *site) {
		s.mustStart(s.state, program.host())
		s.wantRefusal(idKey, memstate.New(), program.host())
		s.deleteID()
		s.wantRefusal("stop all nodes", memstate.New(), program.host())
	})
	onSite(t, "afresh without the ID", func(s *site) {
		s.wantSum(1, s.state, program)
		s.deleteID()
		s.wantSum(1, memstate.New(), program)
		s.wantRefusal(idKey, memstate.New(), program.host())
	})
	onSite(t, "afresh with another name", func(s *site) {
		s.wantSum(1, s.state, program)
		empty := memstate.New()
		s.wantRefusal("cajun.WithCluster", empty, program.host())
		s.wantSum(1, empty, program, cajun.WithCluster("second"))
	})
}

// TestFirstStateStore adds a state store to a cluster whose hosts have run without one.
func TestFirstStateStore(t *testing.T) {
	program := namedCounters("shop.v1.Cart")
	onSite(t, "after a crash", func(s *site) {
		s.mustStart(nil)
		crash := func(context.Context, string, statetest.BindFunc) error { return errors.New("the node crashes") }
		s.wantRefusal("crashes", statetest.Wrap(s.state, statetest.Hooks{Bind: crash}), program.host())
		s.wantSum(1, s.state, program)
		s.wantRefusal(idKey, memstate.New(), program.host())
	})
	onSite(t, "two nodes at once", func(s *site) {
		s.mustStart(nil)
		other := sync.OnceFunc(func() { s.wantSum(1, s.state, program) })
		late := func(ctx context.Context, id string, next statetest.BindFunc) error {
			other()
			return next(ctx, id)
		}
		s.wantSum(2, statetest.Wrap(s.state, statetest.Hooks{Bind: late}), program)
	})
}

// resetOf returns the option that a refusal names.
func (s *site) resetOf(refusal error) cajun.Option {
	s.Helper()
	code := regexp.MustCompile(`WithSchemaReset\("(\w+)"\)`).FindStringSubmatch(refusal.Error())
	if code == nil || !errors.Is(refusal, cajun.ErrSchemaRefused) {
		s.Fatalf("the refusal is no ErrSchemaRefused with a code: %v", refusal)
	}
	return cajun.WithSchemaReset(code[1])
}

func TestMovedKindIsRefused(t *testing.T) {
	const advice = `aliases: "shop.v1.Cart"`
	old, moved := namedCounters("shop.v1.Cart"), namedCounters("shop.v2.Cart")
	onSite(t, "the alias works afterwards", func(s *site) {
		s.wantSum(1, s.state, old)
		s.mustStart(s.state, old.host())
		s.wantRefusal(advice, s.state, moved.host())
		s.wantRefusal(advice, s.state, moved.host(), cajun.WithSchemaReset("other"))
		s.wantRefusal(advice, s.state, namedCounters("shop.v2.Basket", "shop.Cart").host())
		s.wantSum(2, s.state, namedCounters("shop.v2.Cart", "shop.v1.Cart"))
		s.wantSum(3, s.state, moved)
	})
	onSite(t, "after a rename", func(s *site) {
		s.wantSum(1, s.state, old)
		s.wantSum(2, s.state, namedCounters("shop.v1.Basket", "shop.v1.Cart"))
		s.wantRefusal(advice, s.state, namedCounters("shop.v2.Basket").host())
	})
	onSite(t, "after the loss of the metadata", func(s *site) {
		s.wantSum(1, s.state, old)
		id, err := s.state.Cluster(s.Context())
		if err != nil {
			s.Fatal(err)
		}
		s.metadata.Close()
		s.metadata = memmeta.New()
		s.wantRefusal(advice, s.state, moved.host(), cajun.WithRecovery(id))
	})
	onSite(t, "a code confirms one unrelated kind", func(s *site) {
		s.wantSum(1, s.state, old)
		reset := s.resetOf(s.wantRefusal(advice, s.state, moved.host()))
		s.wantRefusal(advice, s.state, namedCounters("shop.v3.Cart").host(), reset)
		s.wantSum(1, s.state, moved, reset)
		s.wantSum(2, s.state, moved)
		s.wantSum(2, s.state, old)
	})
	onSite(t, "the program hosts both", func(s *site) {
		s.wantSum(1, s.state, old)
		s.wantSum(1, s.state, moved, old.host())
	})
	onSite(t, "nothing is stored", func(s *site) {
		s.mustStart(s.state, old.host())
		s.wantSum(1, s.state, moved)
	})
}

// TestRenamedKindIsRefused deploys a generated service that has the state message of an earlier one.
func TestRenamedKindIsRefused(t *testing.T) {
	renamed := namedCounters("probe.v1.Counter")
	renamed.kind.Schema = &probev1.File_probe_v1_probe_proto
	onSite(t, "the earlier service is gone", func(s *site) {
		s.wantSum(1, s.state, namedCounters("probe.v1.Tally"))
		reset := s.resetOf(s.wantRefusal(`aliases: "probe.v1.Tally"`, s.state, renamed.host()))
		s.wantSum(1, s.state, renamed, reset)
	})
	for _, other := range []string{"probe.v1.Echo", "other.v1.Tally"} {
		onSite(t, "another program hosts "+other, func(s *site) {
			s.wantSum(1, s.state, namedCounters(other))
			s.wantSum(1, s.state, renamed)
		})
	}
}
