//go:build slow && unix

package update

import (
	"context"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

// TestEmptyActors lets a released host take over actors whose state a new host has emptied. It must list them, and find their state empty.
func TestEmptyActors(t *testing.T) { besideNewest(t, emptyActors) }

func emptyActors(t *testing.T, released string) {
	type text = wrapperspb.StringValue
	ctx := t.Context()
	s := newPostgres(t).keepVersion()
	kind := &cajun.Kind{Name: "probe.v1.Shelf", Shards: 8, Delivery: guarantee.ExactlyOnce}
	set := cajun.NewMethod[*text, *text](kind, "Set", cajun.MethodOptions{})
	write := cajun.NewMethod[*text, *text](kind, "Write", cajun.MethodOptions{})
	host := cajun.HostWithState(kind, func(_ *cajun.Self, note *text) (*text, error) { return note, nil },
		cajun.Handle(set, func(note *text, _ context.Context, to *text) (*text, error) {
			note.Value = to.GetValue()
			return to, nil
		}))
	node, client := s.node(host), s.node(cajun.WithClientOnly())
	call := func(m *cajun.Method[*text, *text], key, value string) {
		t.Helper()
		if _, err := m.Call(ctx, cajun.NewPid(client, kind, key), wrapperspb.String(value)); err != nil {
			t.Fatal(err)
		}
	}
	for _, key := range []string{"empty", "written"} {
		call(set, key, "x")
		call(set, key, "")
	}
	isListed := func() bool {
		want := map[string]*text{"empty": {}, "written": {Value: "o"}}
		keyOf := func(_ cajun.Caller, key string) string { return key }
		for shelf, err := range cajun.NewKeyQuery[*text](client, kind, keyOf).States(ctx) {
			if err != nil || !proto.Equal(shelf.State, want[shelf.Pid]) {
				return false
			}
			delete(want, shelf.Pid)
		}
		return len(want) == 0
	}

	old := s.launch(released, "old", "-shelves")
	if err := node.Drain(ctx); err != nil {
		t.Fatal(err)
	}
	call(write, "written", "") // appends an "o"
	pgtest.Until(t, "both shelves are listed beside the released host", isListed)

	s.node(host)
	old.terminate()
	pgtest.Until(t, "both shelves are listed after the update", isListed)
}
