package transaction

import (
	"errors"
	"reflect"
	"testing"

	"github.com/cajun-go/cajun/state"
)

func actor(key string) state.Actor { return state.Actor{Shard: state.Shard{Kind: "k"}, Key: key} }

func listOf(entries ...Version) *Versions { return (*Versions)(nil).With(entries...) }

func wrote(key string, id byte) Part {
	return Part{ID: CommitID{id}, Commit: state.Commit{Actor: actor(key), Fence: state.Fence{Epoch: 1, Session: "s"}, Version: 7, Record: []byte{id}}}
}

func read(key string) Part {
	return Part{Commit: state.Commit{Actor: actor(key), Fence: state.Fence{Epoch: 1, Session: "s"}, Version: 7, Check: true}}
}

// TestFailedHandlerKeepsReads checks the parts that remain after a handler has failed. They must contain only versions
// that the handler has read, and no actors whose version its caller already knows.
func TestFailedHandlerKeepsReads(t *testing.T) {
	v := NewView(listOf(Version{Actor: actor("a"), Number: 7, Commit: CommitID{1}}))
	limits := state.Limits{Commits: 9, Rows: 9, Bytes: 1000}
	for _, p := range []Part{wrote("a", 2), wrote("b", 3), read("c")} {
		if err := v.Add([]Part{p}, limits); err != nil {
			t.Fatal(err)
		}
	}
	if !v.Contains(actor("a")) || !v.Contains(actor("b")) || !v.Contains(actor("c")) || v.Contains(actor("d")) {
		t.Error("the view does not know which actors the transaction contains")
	}
	got := make(map[string]Part)
	for _, p := range v.Reads() {
		got[p.Commit.Actor.Key] = p
	}
	if want := map[string]Part{"b": read("b"), "c": read("c")}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestLimits(t *testing.T) {
	v := new(View)
	limits := state.Limits{Commits: 2, Rows: 9, Bytes: 1000}
	if err := v.Add([]Part{wrote("a", 1), wrote("b", 2)}, limits); err != nil {
		t.Fatal(err)
	}
	if err := v.Add([]Part{read("c")}, limits); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a third actor: got %v, want ErrTooLarge", err)
	}
	if err := v.Add([]Part{wrote("a", 3)}, limits); err != nil || len(v.Parts()) != 2 {
		t.Errorf("the same actor again: %v, %d parts", err, len(v.Parts()))
	}
	clone := v.Clone()
	if err := clone.Add([]Part{wrote("a", 4), wrote("a", 5)}, limits); err != nil {
		t.Errorf("the same actor twice in one reply: %v", err)
	}
	if version, _ := v.Versions().Of(actor("a")); version.Commit != (CommitID{3}) || v.Parts()[0].ID != version.Commit || v.Contains(actor("c")) {
		t.Errorf("a clone or a refused part has changed the view: %+v", v.Parts())
	}
}

func TestEncode(t *testing.T) {
	call := &CallData{
		Info:   Info{ID: ID{"s", 5}, Age: Age{-3, 1 << 63}, Root: "k/a", LockReads: true},
		CallID: "c", Relies: listOf(Version{Actor: actor("a"), Number: 7, Commit: CommitID{1}}, Version{Actor: actor("b")}),
	}
	b, err := EncodeCall(call, []byte("payload"))
	if err != nil {
		t.Fatal(err)
	}
	if got, payload, err := DecodeCall(b); err != nil || string(payload) != "payload" || !reflect.DeepEqual(got, call) {
		t.Errorf("got %+v, %q, %v", got, payload, err)
	}
	full := wrote("a", 1)
	full.Commit.Put = []state.Row{{Name: "\xff", Value: []byte("v")}}
	full.Commit.Delete = []string{"\x00"}
	full.Commit.Agenda = &state.Agenda{Due: 5, Dead: 6}
	reply := Changes{Parts: []Part{full, read("b")}, Retry: true}
	if b, err = EncodeReply(reply, nil); err != nil {
		t.Fatal(err)
	}
	if got, payload, err := DecodeReply(b); err != nil || len(payload) != 0 || !reflect.DeepEqual(got, reply) {
		t.Errorf("got %+v, %q, %v", got, payload, err)
	}
	if _, _, err := DecodeCall(nil); err == nil {
		t.Error("an empty message was decoded as a call")
	}
	decision := Decision{Stored: []CommitID{{1}, {2}}, Unknown: true, Open: true}
	if id, got, err := DecisionOf(decision.Message(ID{"s", 5})); err != nil || id != (ID{"s", 5}) || !reflect.DeepEqual(got, decision) {
		t.Errorf("got %+v, %+v, %v", id, got, err)
	}
}
