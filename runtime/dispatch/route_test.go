package dispatch

import (
	"context"
	"log/slog"
	"testing"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/goroutines"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// TestCachedRoutesExpire checks that a cached route is no longer used after the owner of a shard or the members have
// changed.
func TestCachedRoutesExpire(t *testing.T) {
	store := memmeta.New()
	defer store.Close()
	space, err := metadata.NewSpace("test")
	if err != nil {
		t.Fatal(err)
	}
	register := func(kind string) {
		t.Helper()
		specs := []placement.KindSpec{{Names: []string{kind}, Shards: 4}}
		if _, err := placement.Register(t.Context(), store, space, nil, specs); err != nil {
			t.Fatal(err)
		}
	}
	register("test.Echo")
	view, err := member.NewView(t.Context(), store, space, slog.Default())
	if err != nil {
		t.Fatal(err)
	}
	defer view.Close()
	table, err := placement.NewTable(t.Context(), store, space, slog.Default())
	if err != nil {
		t.Fatal(err)
	}
	defer table.Close()
	d := &router{Config: Config{View: view, Table: table, Actors: actor.New(actor.Config{Context: t.Context(),
		Session: member.NewCurrent(new(member.Session)), Tasks: new(goroutines.Group)})}}
	method := &rpc.Method{Kind: &rpc.Kind{Name: "test.Echo"}, Name: "Echo"}
	to := d.target(method)
	const shard = 1
	remember := func() {
		t.Helper()
		w := &cachedRoute{records: table.Changed(), members: view.Changed()}
		to.routes[shard].Store(w)
		if to.cachedRoute(view.Changed(), shard) != w || d.target(method) != to {
			t.Fatal("the route is not cached")
		}
	}
	remember()
	changed := table.Changed()
	register("test.Other")
	<-changed
	if to.cachedRoute(view.Changed(), shard) != nil {
		t.Error("the cached route is still used after a change of the routing table")
	}
	remember()
	session, err := member.Join(t.Context(), member.Config{Store: store, Space: space, TTL: member.DefaultTTL,
		Clock: member.SystemClock(), Logger: slog.Default(), Member: member.Member{Session: member.NewID(), Name: "new"}})
	if err != nil {
		t.Fatal(err)
	}
	defer session.Close(context.Background())
	if _, err := view.Sync(t.Context(), session.Created()); err != nil {
		t.Fatal(err)
	}
	if to.cachedRoute(view.Changed(), shard) != nil {
		t.Error("the cached route is still used after a change of the members")
	}
}
