//go:build slow && unix

package crashtest

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	officev1 "github.com/cajun-go/cajun/internal/test/support/gen/office/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/office/v1/officev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const tenants, desksPerTenant = 24, 3

// tenancy is a load on homes. It knows what each actor must have counted.
type tenancy struct {
	c       *cluster
	random  seed.Random
	calls   atomic.Int64
	offices [tenants]atomic.Int64
	desks   [tenants][desksPerTenant]atomic.Int64
}

func (l *tenancy) office(tenant int) officev1cajun.OfficePid {
	return officev1cajun.NewOfficePid(l.c.caller, fmt.Sprint("t", tenant))
}

func (l *tenancy) desk(tenant, n int) officev1cajun.DeskPid {
	return officev1cajun.NewDeskPid(l.c.caller, fmt.Sprintf("t%d/%d", tenant, n))
}

// change adds a random number to a desk and an office. Most changes are transactions within a home. The others are transactions of
// two homes, messages between homes, and processes.
func (l *tenancy) change(tenant, n int) (err error) {
	ctx, cancel := context.WithTimeout(l.c.t.Context(), process.Limit(callTimeout))
	defer cancel()
	desk := l.desk(tenant, n)
	office := tenant
	r := &officev1.AddRequest{N: 1 + l.random.Int64N(1<<32)}
	switch other := l.random.IntN(tenants); l.random.IntN(10) {
	case 0:
		office, r.Other = other, l.office(other).Key()
		_, err = desk.Add(ctx, r)
	case 1:
		r.Other = desk.Key()
		_, err = l.desk(other, n).Forward(ctx, r)
	case 2:
		err = desk.Work(ctx, r)
	default:
		_, err = desk.Add(ctx, r)
	}
	l.desks[tenant][n].Add(r.GetN())
	l.offices[office].Add(r.GetN())
	l.calls.Add(1)
	return err
}

// run makes changes until stop is called.
func (l *tenancy) run() (stop func()) {
	var stopped atomic.Bool
	var workers sync.WaitGroup
	for worker := range 6 {
		workers.Go(func() {
			for i := worker; !stopped.Load(); i += 7 {
				if err := l.change(i%tenants, l.random.IntN(desksPerTenant)); err != nil {
					l.c.t.Errorf("a change has failed: %v", err)
					return
				}
			}
		})
	}
	return sync.OnceFunc(func() { stopped.Store(true); workers.Wait() })
}

// goOn waits for some further changes.
func (l *tenancy) goOn() {
	before := l.calls.Load()
	l.c.eventually("changes are answered", func() bool { return l.calls.Load() > before+100 || l.c.t.Failed() })
}

// audit waits until each actor has counted each of its changes once. A desk also compares its rows with its state.
func (l *tenancy) audit() {
	want := func(key string, get func(context.Context, *emptypb.Empty) (*officev1.Count, error), n int64) {
		l.c.eventually(fmt.Sprint(key, " has ", n), func() bool {
			got, err := get(l.c.t.Context(), new(emptypb.Empty))
			if err != nil || got.GetN() > n {
				l.c.t.Fatalf("%s has %d, %v; want %d", key, got.GetN(), err, n)
			}
			return got.GetN() == n
		})
	}
	for tenant := range tenants {
		want(l.office(tenant).Key(), l.office(tenant).Get, l.offices[tenant].Load())
		for n := range desksPerTenant {
			want(l.desk(tenant, n).Key(), l.desk(tenant, n).Get, l.desks[tenant][n].Load())
		}
	}
}

// areTogether reports whether each home is on one live node and stays there, and whether this number of nodes have homes.
func (l *tenancy) areTogether(nodes int) bool {
	cluster := l.c.caller.Cluster()
	owners := make(map[string]bool)
	for tenant := range tenants {
		office, _ := cluster.Owner(l.office(tenant))
		desk, ok := cluster.Owner(l.desk(tenant, 0))
		if !ok || desk.Owner != office.Owner || desk.Target+office.Target != "" || !l.c.isMember(desk.Owner) {
			return false
		}
		owners[desk.Owner] = true
	}
	return len(owners) == nodes
}

// TestHomes kills, stops and starts nodes under a load on homes. No call may fail, each change must count once, and the homes must
// come together again.
func TestHomes(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "random faults take half a minute")
	onEachStore(t, func(t *testing.T, m mortal) {
		const nodes = 4
		c := startOn(t, m.store, nodes, usualTTL)
		l := &tenancy{c: c, random: seed.For(t)}
		stop := l.run()
		defer stop()
		c.eventually("the homes are together", func() bool { return l.areTogether(nodes) })
		for i := range thorough.Rounds(1, 2) {
			l.goOn()
			session := c.session(i % nodes)
			began := time.Now() // the first one is the leader
			c.nodes[i%nodes].Kill()
			c.eventually("the homes are together after a kill", func() bool { return !c.isMember(session) && l.areTogether(nodes-1) })
			afterKill := time.Since(began)
			l.goOn()
			began = time.Now()
			c.restart(i % nodes)
			c.eventually("the new node has whole homes", func() bool { return l.areTogether(nodes) })
			t.Logf("the homes were together %v after a kill, and %v after the start of a process", afterKill, time.Since(began))
		}
		random := seed.For(t).Rand // the load has its own, so that it does not change the faults
		for range thorough.Rounds(1, 2) {
			c.injectFault(random)
			l.goOn()
		}
		c.eventually("the homes are together after the faults", func() bool { return l.areTogether(nodes) })
		stop()
		l.audit()
		t.Logf("the audit has found %d changes", l.calls.Load())
	})
}
