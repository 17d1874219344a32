//go:build slow && unix

package update

import (
	"context"
	"errors"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	staffv1 "github.com/cajun-go/cajun/internal/test/support/gen/staff/v1"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

// TestSeveralUniqueFields lets a released host change an actor whose values a new host has claimed. The released program does not declare
// the index. It must free the claim, and queries must not rely on the index until the new hosts have checked all actors.
func TestSeveralUniqueFields(t *testing.T) { besideNewest(t, severalUniqueFields) }

func severalUniqueFields(t *testing.T, released string) {
	type text = wrapperspb.StringValue
	ctx := t.Context()
	s := newPostgres(t).keepVersion()
	kind := &cajun.Kind{Name: "probe.v1.Shelf", Shards: 8, Delivery: guarantee.ExactlyOnce,
		Indexes: []cajun.Index{{Name: "!1:bytes,=2:int", Fields: "email, floor"}}}
	set := cajun.NewMethod[*text, *text](kind, "Set", cajun.MethodOptions{})
	write := cajun.NewMethod[*text, *text](kind, "Write", cajun.MethodOptions{})
	host := cajun.HostWithState(kind, func(_ *cajun.Self, p *staffv1.Person) (*staffv1.Person, error) { return p, nil },
		cajun.Handle(set, func(p *staffv1.Person, _ context.Context, email *text) (*text, error) {
			p.Email = email.GetValue()
			return email, nil
		}))
	node, client := s.node(host), s.node(cajun.WithClientOnly())
	want := func(m *cajun.Method[*text, *text], key, email string, isTaken bool) {
		t.Helper()
		_, err := m.Call(ctx, cajun.NewPid(client, kind, key), wrapperspb.String(email))
		if (err != nil) != isTaken || (isTaken && connect.CodeOf(err) != connect.CodeAlreadyExists) {
			t.Fatalf("%s, %q: %v", key, email, err)
		}
	}
	count := func() (int, error) {
		return cajun.NewQuery[int32](client, kind, 0, func(_ cajun.Caller, key string) string { return key }, "xo").Is(0).Count(ctx)
	}
	want(set, "a", "x", false)
	want(set, "b", "x", true)

	old := s.launch(released, "old", "-shelves")
	if err := node.Drain(ctx); err != nil {
		t.Fatal(err)
	}
	want(write, "a", "", false) // appends an "o"
	if _, err := count(); !errors.As(err, new(*cajun.IndexBuildingError)) {
		t.Errorf("beside the released host, the query returns %v", err)
	}

	s.node(host)
	old.terminate()
	pgtest.Until(t, "the index is complete", func() bool { n, _ := count(); return n == 1 })
	want(set, "b", "xo", true)
	want(set, "b", "x", false)
}
