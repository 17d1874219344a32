package data

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
)

const kind = "keep.v1.Keeper"

// manyTimers is the number of timers of one of the actors. It is more than the stores convert at a time.
const manyTimers = 700

// due returns an odd due time for each actor, in milliseconds.
func due(actor int) int64 { return 1_800_000_000_001 + 2*int64(actor) }

// storeOld stores actors with timers as release v0.1.0 did, except for the keys of agendas in etcd.
func storeOld(t *testing.T, store state.Store, actors int) {
	t.Helper()
	ctx := t.Context()
	fence := state.Fence{Epoch: 1, Session: "old"}
	var seals []state.Seal
	for n := range uint32(12) {
		seals = append(seals, state.Seal{Shard: state.Shard{Kind: kind, Number: n}, Fence: fence})
	}
	if err := errors.Join(store.Seal(ctx, seals)...); err != nil {
		t.Fatal(err)
	}
	timer := func(actor int) []byte {
		row, err := proto.Marshal(&statev1.TimerRow{Message: &statev1.Message{Method: "Later"}, DueNanos: due(actor) * 1e6,
			EveryNanos: 5, Sequence: 1<<40 + 7})
		if err != nil {
			t.Fatal(err)
		}
		return row
	}
	var group []state.Commit
	for i := range actors {
		c := state.Commit{Actor: state.Actor{Shard: seals[i%len(seals)].Shard, Key: fmt.Sprint("actor/", i)}, Fence: fence,
			Put: []state.Row{{Name: "t/x", Value: timer(i)}}, Agenda: &state.Agenda{Due: due(i)}}
		if group = append(group, c); len(group) == 50 || i == actors-1 {
			if err := store.Commit(ctx, group); err != nil {
				t.Fatal(err)
			}
			group = nil
		}
	}
	for n := 0; n < manyTimers; n += 100 {
		c := state.Commit{Actor: state.Actor{Shard: seals[0].Shard, Key: "actor/0"}, Fence: fence, Version: uint64(n/100) + 1}
		for i := range 100 {
			c.Put = append(c.Put, state.Row{Name: fmt.Sprintf("t/%04d", n+i), Value: timer(0)})
		}
		if err := store.Commit(ctx, []state.Commit{c}); err != nil {
			t.Fatal(err)
		}
	}
}

// upgradeTogether converts a store from several nodes. The first attempts are interrupted.
func upgradeTogether(t *testing.T, open func() state.Upgrader) {
	t.Helper()
	for range 3 {
		ctx, cancel := context.WithCancel(t.Context())
		if err := open().Upgrade(ctx, func(int) { cancel() }); err == nil {
			t.Log("the conversion has ended before it was interrupted")
		}
		cancel()
	}
	var nodes sync.WaitGroup
	for range 3 {
		nodes.Go(func() {
			if err := open().Upgrade(t.Context(), func(int) {}); err != nil {
				t.Error(err)
			}
		})
	}
	nodes.Wait()
}

// checkUpgraded checks each timer and agenda of storeOld.
func checkUpgraded(t *testing.T, store state.Store, actors int) {
	t.Helper()
	agendas := make(map[string]int64)
	if err := state.Agendas(t.Context(), store, kind, state.Actor{}, func(a state.Actor, agenda state.Agenda) bool {
		agendas[a.Key] = agenda.Due
		return true
	}); err != nil {
		t.Fatal(err)
	}
	timers := 0
	for n := range uint32(12) {
		for after := ""; ; {
			page, err := store.Scan(t.Context(), state.Shard{Kind: kind, Number: n}, after, 1000)
			if err != nil {
				t.Fatal(err)
			}
			for _, a := range page {
				i, _ := strconv.Atoi(a.Key[len("actor/"):])
				if agendas[a.Key] != due(i)-1 {
					t.Fatalf("%s is due at %d, want %d", a.Key, agendas[a.Key], due(i)-1)
				}
				for _, row := range a.Rows {
					task := new(statev1.StoredTask)
					err := proto.Unmarshal(row.Value, task)
					if err != nil || task.GetDueNanos() != due(i)*1e6 || task.GetEveryNanos() != 5 || task.GetSequence() != 1<<40+7 {
						t.Fatalf("timer %s of %s: %v, %v", row.Name, a.Key, task, err)
					}
					timers++
				}
			}
			if len(page) == 0 {
				break
			}
			after = page[len(page)-1].Key
		}
	}
	if len(agendas) != actors || timers != actors+manyTimers {
		t.Errorf("%d agendas and %d timers, want %d and %d", len(agendas), timers, actors, actors+manyTimers)
	}
}

func TestUpgradeManyEtcd(t *testing.T) { t.Run(first, upgradeManyEtcd) }

func upgradeManyEtcd(t *testing.T) {
	actors := thorough.Rounds(600, 20_000)
	_, client := etcd(t, "")
	storeOld(t, etcdStore(t, client), actors)
	found, err := client.Get(t.Context(), prefix+"agendas/", clientv3.WithPrefix())
	if err != nil {
		t.Fatal(err)
	}
	zeros := regexp.MustCompile(`/0{1,9}(\d+)/`)
	for group := range slices.Chunk(found.Kvs, 50) {
		var renames []clientv3.Op
		for _, kv := range group {
			old := zeros.ReplaceAllString(string(kv.Key), "/$1/")
			renames = append(renames, clientv3.OpPut(old, string(kv.Value)), clientv3.OpDelete(string(kv.Key)))
		}
		if _, err := client.Txn(t.Context()).Then(renames...).Commit(); err != nil {
			t.Fatal(err)
		}
	}
	upgradeTogether(t, func() state.Upgrader { return etcdStore(t, client) })
	checkUpgraded(t, etcdStore(t, client), actors)
}

func TestUpgradeManyPostgres(t *testing.T) { t.Run(first, upgradeManyPostgres) }

func upgradeManyPostgres(t *testing.T) {
	server, schema := pgtest.Server(t), pgtest.Schema(t)
	open := func() *pgstate.Store {
		store, err := pgstate.Open(t.Context(), server, pgstate.WithSchema(schema))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { store.Close() })
		return store
	}
	actors := thorough.Rounds(600, 20_000)
	store := open()
	storeOld(t, store, actors)
	upgradeTogether(t, func() state.Upgrader { return open() })
	checkUpgraded(t, store, actors)
}
