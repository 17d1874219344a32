package nodes

import (
	"context"
	"maps"
	"math"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/sleep"
	officev1 "github.com/cajun-go/cajun/internal/test/support/gen/office/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/office/v1/officev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/colocation"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/placement"
)

// callHomes calls the offices and desks of homes in each second. Each home gets its part of the calls. It first calls each home once.
func callHomes(t *testing.T, from cajun.Caller, parts []float64, perSecond float64) (stop func()) {
	made := make([]int, len(parts))
	sum := 0.0
	call := func(ctx context.Context, home int) (err error) {
		made[home]++
		if made[home]%2 == 0 {
			_, err = officev1cajun.NewDeskPid(from, tenant(home)+"/desk").Get(ctx, new(emptypb.Empty))
		} else {
			_, err = officev1cajun.NewOfficePid(from, tenant(home)).Get(ctx, new(emptypb.Empty))
		}
		return err
	}
	for home, part := range parts {
		sum += part
		if call(neutral.Context(t), home) != nil {
			t.Fatalf("home %d does not answer", home)
		}
	}
	began := time.Now()
	return repeatCalls(t, 1, func(ctx context.Context, _ int) error {
		sleep.For(ctx, time.Second)
		due := time.Since(began).Seconds() * perSecond / sum
		for home, part := range parts {
			for float64(made[home]) < due*part {
				if err := call(ctx, home); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// busiestNode returns the calls of the busiest node, as a multiple of the larger of the mean and the largest home.
func busiestNode(t *testing.T, n *cajun.Node, nodes int, parts []float64) float64 {
	t.Helper()
	all := shardOwners(n)
	calls := make(map[string]float64)
	sum := 0.0
	for home, part := range parts {
		calls[all[placement.ShardOf(tenant(home), cajun.DefaultShards)]] += part
		sum += part
	}
	if calls[""] > 0 {
		t.Error("homes are divided")
	}
	return slices.Max(slices.Collect(maps.Values(calls))) / max(sum/float64(nodes), slices.Max(parts))
}

// TestUnevenHomes lets homes have calls of 1/rank. The leader must even them out. Then they must stay, also with the next leader.
func TestUnevenHomes(t *testing.T) {
	nodes := 4
	homes := 12
	perSecond := 20.0
	if thorough.On() {
		nodes = 12
		homes = 1000
		perSecond = 100
	}
	parts := make([]float64, homes)
	for home := range parts {
		parts[home] = 1 / float64(home+1)
	}
	harness.FakeTime(t, func(t *testing.T) {
		c := neutral.Start(t, 0)
		first := c.Add() // it hosts nothing, so no home moves because of its end
		for range nodes {
			c.Add(colocation.Host())
		}
		client := c.Client()
		callHomes(t, client, parts, perSecond)
		sleep.For(neutral.Context(t), time.Minute)
		before := busiestNode(t, client, nodes, parts)
		sleep.For(neutral.Context(t), 4*time.Minute)
		after := busiestNode(t, client, nodes, parts)
		shards := shardOwners(client)
		t.Logf("the busiest of %d nodes has %.2f times the ideal before, and %.2f after", nodes, before, after)
		if after > 1.15 {
			t.Error("the homes are still uneven")
		}
		c.Kill(first)
		sleep.For(neutral.Context(t), 4*time.Minute)
		if !maps.Equal(shards, shardOwners(client)) {
			t.Error("the homes have moved again")
		}
	})
}

// TestBusiestHomes checks the homes that operators see: those of all kinds with homes, in order, and only while they have calls.
func TestBusiestHomes(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := neutral.Start(t, 1, colocation.Host())
		list := func() []*adminv1.BusyHome {
			status, err := extend.Engine(c.Node(0)).Admin().GetCluster(neutral.Context(t), new(adminv1.GetClusterRequest))
			if err != nil {
				t.Fatal(err)
			}
			return status.GetMembers()[0].GetLoad().GetBusiestHomes()
		}
		stop := callHomes(t, c.Node(0), append([]float64{20, 60}, slices.Repeat([]float64{1}, 20)...), 50)
		for range 1000 {
			if _, err := officev1cajun.NewBoardPid(c.Node(0), "no home").Add(neutral.Context(t), new(officev1.AddRequest)); err != nil {
				t.Fatal(err)
			}
		}
		sleep.For(neutral.Context(t), 40*time.Second)
		homes := list()
		if len(homes) != 10 {
			t.Fatalf("the homes are %v", homes)
		}
		for i, want := range []*adminv1.BusyHome{{Home: "t1", CallsPerSecond: 30}, {Home: "t0", CallsPerSecond: 10}} {
			if h := homes[i]; h.GetOption() != "tenant" || h.GetHome() != want.GetHome() || math.Abs(h.GetCallsPerSecond()-want.GetCallsPerSecond()) > 3 {
				t.Errorf("home %d is %v, want %v", i, h, want)
			}
		}
		stop()
		sleep.For(neutral.Context(t), time.Minute)
		if len(list()) > 0 {
			t.Errorf("after a minute without calls, the homes are %v", list())
		}
	})
}
