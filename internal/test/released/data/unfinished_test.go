package data

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	keepv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1/keepv1cajun"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// old writes actors as release v0.1.0 did.
type old struct {
	*testing.T
	store state.Store
}

func (o old) encode(m proto.Message) []byte {
	o.Helper()
	b, err := proto.Marshal(m)
	if err != nil {
		o.Fatal(err)
	}
	return b
}

func shardOf(key string) state.Shard {
	return state.Shard{Kind: kind, Number: placement.ShardOf(key, 8)}
}

// put stores a new actor with a sum and rows.
func (o old) put(key string, sum int64, rows map[string]proto.Message) {
	o.Helper()
	fences, err := o.store.Fences(o.Context(), state.Shard{}, 100)
	if err != nil {
		o.Fatal(err)
	}
	c := state.Commit{Actor: state.Actor{Shard: shardOf(key), Key: key}, Agenda: &state.Agenda{Due: journal.AtOnce},
		Record: o.encode(&statev1.ActorRecord{State: o.encode(&keepv1.KeeperState{Sum: sum})})}
	for _, f := range fences {
		if f.Shard == c.Actor.Shard {
			c.Fence = f.Fence
		}
	}
	for name, row := range rows {
		c.Put = append(c.Put, state.Row{Name: name, Value: o.encode(row)})
	}
	if err := o.store.Commit(o.Context(), []state.Commit{c}); err != nil {
		o.Fatal(err)
	}
}

// turn returns a turn of a method with the request AddRequest{N: n}.
func (o old) turn(method string, n int64) *statev1.IntentRow {
	req := &keepv1.AddRequest{N: n}
	hash, err := journal.RequestHash(method, req)
	if err != nil {
		o.Fatal(err)
	}
	return &statev1.IntentRow{Sequence: 1<<40 + 9, Method: method, Payload: o.encode(req), Level: uint32(guarantee.ExactlyOnce),
		RequestHash: hash}
}

func numbered(prefix string, n uint64) string {
	return string(binary.BigEndian.AppendUint64([]byte(prefix), n))
}

// TestUnfinishedTurns starts a node after several actors had unfinished turns. Each call must have its effect once.
func TestUnfinishedTurns(t *testing.T) { t.Run(first, unfinishedTurns) }

func unfinishedTurns(t *testing.T) {
	cfg, client := etcd(t, "v0.1.0/etcd.txt")
	o := old{t, etcdStore(t, client)}

	// outer calls outer-target, which had not ended this call either.
	outer := o.turn("Move", 30)
	outer.CallKey = "move"
	o.put("outer", 100, map[string]proto.Message{"n/": outer})
	inner, call := o.turn("Add", 30), journal.NewTurnCall(shardOf("outer"), outer, "Add", 1)
	inner.CallSession, inner.CallSequence, inner.CallPart = call.Caller, call.Sequence, call.Part
	o.put("outer-target", 0, map[string]proto.Message{"n/": inner})

	// sender still has the message that receiver was handling.
	sequence := uint64(1<<40 + 20)
	caller := guarantee.ShardCaller(kind, shardOf("sender").Number)
	message := &statev1.Message{Kind: kind, Key: "receiver", Method: "Later", Payload: o.encode(&keepv1.AddRequest{N: 3}),
		Level: uint32(guarantee.ExactlyOnce), Task: 1}
	o.put("sender", 0, map[string]proto.Message{numbered("o/", sequence): &statev1.StoredTask{Message: message}})
	received := o.turn("Later", 3)
	received.CallSession, received.CallSequence, received.Task = caller, sequence, 1
	o.put("receiver", 0, map[string]proto.Message{"n/": received})

	// failing was handling a message of its own, whose handler fails.
	own := o.turn("Broken", 4)
	own.Inbox, own.CallId = sequence, "own#1"
	o.put("failing", 5, map[string]proto.Message{"n/": own, numbered("i/", sequence): &statev1.StoredTask{
		Message: &statev1.Message{Kind: kind, Key: "failing", Method: "Broken", Payload: own.Payload}, Sender: "s", CallId: "own#1"}})

	node := start(t, cfg, client)
	waitFor(t, func() error {
		now, err := Describe(t.Context(), o.store)
		if err == nil && strings.Contains(now, fmt.Sprintf("message %x", sequence)) {
			err = errors.New("a message is not handled:\n" + now)
		}
		return err
	})
	for key, want := range map[string]int64{"outer": 70, "outer-target": 30, "receiver": 3, "failing": 5} {
		s, err := keepv1cajun.NewKeeperPid(node, key).Get(t.Context(), &keepv1.GetRequest{})
		if err != nil || s.GetSum() != want {
			t.Errorf("%s has %v, %v, want %d", key, s, err, want)
		}
	}
	r, err := keepv1cajun.NewKeeperPid(node, "outer").Move(cajun.WithIdempotencyKey(t.Context(), "move"), &keepv1.AddRequest{N: 30})
	if err != nil || r.GetSum() != 70 {
		t.Errorf("a repeat of the call returned %v, %v", r, err)
	}
	dead := 0
	for l, err := range node.DeadLetters(t.Context(), keepv1cajun.KeeperKind) {
		if err != nil {
			t.Fatal(err)
		}
		if l.Key == "failing" && l.Method == "Broken" && l.Attempts == 1 {
			dead++
		}
	}
	if dead != 1 {
		t.Errorf("%d dead letters of the failed message, want 1", dead)
	}
}
