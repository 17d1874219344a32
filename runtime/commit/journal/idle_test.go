package journal_test

import (
	"testing"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// TestActorShrinks checks that an actor drops the parts that it does not need any more.
func TestActorShrinks(t *testing.T) {
	b := newFixture(t)
	a := b.load("a", mine)
	want := func(when string, small bool) {
		t.Helper()
		if a.IsSmall() != small {
			t.Errorf("%s: the actor is small: %v, want %v", when, !small, small)
		}
	}
	want("after the load", true)
	b.commit(a, turn(1, "one"))
	want("after a commit", true)
	b.commit(a, journal.Delta{State: a.State(), Changes: []journal.Change{journal.PutTimer("t", &statev1.StoredTask{DueNanos: 1})}})
	want("with a timer", false)
	b.commit(a, journal.Delta{State: a.State(), Changes: []journal.Change{journal.RemoveTimer("t")}})
	want("after its last timer", true)
	prepare(t, a, "two", journal.PutTimer("t", &statev1.StoredTask{DueNanos: 1}))
	want("in a transaction", false)
	a.End(nil)
	want("after an undone transaction", true)
}

// TestCallerRow checks that the row of a session is the statev1.CallerRow that all releases read.
func TestCallerRow(t *testing.T) {
	b := newFixture(t)
	a := b.load("a", mine)
	first := turn(3, "one")
	second := turn(300, "two")
	second.Watermark = 300
	second.Open = []uint64{3, 200}
	b.commit(a, first)
	b.commit(a, second)
	stored, err := b.real.Load(t.Context(), state.Actor{Shard: shard, Key: "a"}, mine)
	if err != nil || len(stored.Rows) != 1 {
		t.Fatalf("rows %v, error %v", stored.Rows, err)
	}
	got := new(statev1.CallerRow)
	want := &statev1.CallerRow{Watermark: 300, Open: second.Open, Replies: []*statev1.Reply{first.Reply, second.Reply}}
	if err := proto.Unmarshal(stored.Rows[0].Value, got); err != nil || !proto.Equal(got, want) {
		t.Errorf("the row is %v, want %v; error %v", got, want, err)
	}
}

// TestReplyIsNotEncodable checks that a commit fails as a whole if its reply cannot be encoded.
func TestReplyIsNotEncodable(t *testing.T) {
	b := newFixture(t)
	bad := turn(1, "one")
	bad.Reply.Failure = &statev1.Failure{Message: "\xff"}
	if err := b.load("a", mine).Commit(t.Context(), bad); err == nil {
		t.Error("the commit has no error")
	}
	if _, verdict := b.load("a", mine).Look(bad.Call, "M", 0); verdict != guarantee.New {
		t.Errorf("the call has the verdict %v", verdict)
	}
}
