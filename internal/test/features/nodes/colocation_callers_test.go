package nodes

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/gateway"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	officev1 "github.com/cajun-go/cajun/internal/test/support/gen/office/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/office/v1/officev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/colocation"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/mcp"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
)

// postJSON returns the body of the response, without white space.
func postJSON(t *testing.T, url, body string) string {
	t.Helper()
	request, err := http.NewRequestWithContext(neutral.Context(t), http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Accept", "application/json, text/event-stream")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(string(text)), "")
}

// TestCallersWithoutTheOption reaches one actor from a node that hosts nothing, without generated code or with an earlier one. That
// node knows the homes only from the cluster's record of the kind.
func TestCallersWithoutTheOption(t *testing.T) {
	web := testserver.FreeAddress(t)
	admin := testserver.FreeAddress(t)
	c := neutral.Start(t, 0)
	c.Add(colocation.Host())
	edge := c.Node(c.Add(gateway.With(web, mcp.Serve(mcp.SingleUser())), console.With(admin)))
	older := cajun.NewPid(edge, olderDesk, "acme/1")
	if _, err := olderAdd.Call(neutral.Context(t), older, addOne()); err != nil {
		t.Fatal(err)
	}
	const actor = `{"kind": "office.v1.Desk", "key": "acme/1"`
	api := "http://" + admin + "/cajun.admin.v1.AdminService/"
	shard := placement.ShardOf("acme", cajun.DefaultShards)
	rows := "http://" + admin + "/cajun.admin.v1.CollectionService/"
	for _, step := range []struct{ url, body, want string }{
		{"http://" + web + "/keys/acme~2F1/office.v1.Desk/Add", `{"n": 10}`, `"n":"11"`},
		{"http://" + web + "/keys/~2F1/office.v1.Desk/Add", `{"n": 10}`, "invalid_argument"},
		{api + "CallActor", actor + `, "method": "Add", "requestJson": "{\"n\": 100}", "anyEffect": true}`, "111"},
		{"http://" + web + "/mcp", `{"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "Desk_Get",
			"arguments": {"desk": "acme/1"}}}`, "111"},
		{api + "GetActor", actor + "}", fmt.Sprintf(`"shard":%d,`, shard)},
		{api + "GetActor", actor + "}", "111"},
		{rows + "ReadRows", actor + `, "collection": "lines"}`, "100"},
		{rows + "ReadHistory", actor + "}", "111"},
	} {
		if got := postJSON(t, step.url, step.body); !strings.Contains(got, step.want) {
			t.Errorf("%s answers %s, which lacks %s", step.url, got, step.want)
		}
	}
	desk := officev1cajun.NewDeskPid(edge, "acme/1")
	wantCount(t, 111, desk, officev1cajun.NewOfficePid(edge, "acme"))
	if got, ok := c.Node(0).Cluster().Owner(older); !ok || got.Number != shard {
		t.Errorf("Owner returns %v, %v; want shard %d", got, ok, shard)
	}
	postJSON(t, api+"DeleteActor", actor+"}")
	wantCount(t, 0, desk)
}

// TestApprovalsWithSeveralDatabases lets an operator approve calls of several homes. The record of each decision is in the commit of
// its call, so it must be in the database of the home.
func TestApprovalsWithSeveralDatabases(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := neutral.Start(t, 1, colocation.Host(), approval.Host(), cajuntest.WithDatabasePerHome(),
			cajun.WithState(spread.New(memstate.New(), memstate.New(), memstate.New())))
		ctx := neutral.Context(t)
		node := c.Node(0)
		kind, err := extend.Engine(node).Kind(ctx, officev1cajun.DeskKind)
		if err != nil {
			t.Fatal(err)
		}
		operators := approval.Admin{Node: node, Operator: func(context.Context) string { return "olga" }}
		for i := range 12 {
			call := effect.Proposal{Kind: kind, Key: fmt.Sprintf("t%d/1", i), Name: "tool", Request: addOne()}
			call.Method, _ = kind.Method("Add")
			preview, previewing := engine.PartsOf(extend.Engine(node)).Effects().Try(ctx, call)
			id, asking := approval.Ask(ctx, node, call, preview)
			_, deciding := operators.DecideApproval(ctx, &adminv1.DecideApprovalRequest{Id: id, EffectId: preview.ForOperators})
			answer, finding := approval.Find(ctx, c.Client(), call)
			if err := errors.Join(previewing, asking, deciding, finding); err != nil || !answer.IsApproved {
				t.Fatalf("the answer for %s is %+v, %v", call.Key, answer, err)
			}
			wantCount(t, 1, officev1cajun.NewDeskPid(node, call.Key))
		}
	})
}

// deafToKinds is the metadata store of a node that does not learn of changed kinds while isDeaf is true.
type deafToKinds struct {
	metadata.Store
	isDeaf *atomic.Bool
}

func (s deafToKinds) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	in := s.Store.Watch(ctx, prefix, after)
	out := make(chan metadata.Batch)
	space, _ := metadata.NewSpace(cajun.DefaultCluster) // the name is valid
	go func() {
		defer close(out)
		for b := range in {
			if prefix != space.Kinds() || !s.isDeaf.Load() {
				select {
				case out <- b:
				case <-ctx.Done():
				}
			}
		}
	}()
	return out
}

// TestCallerOfEarlierRecord lets two clients run on while their kind is registered again, now with homes. One does not learn that, and
// still computes the shard from the whole key. The host must not make a second actor there.
func TestCallerOfEarlierRecord(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		meta := memmeta.New()
		network := memlink.NewNetwork()
		defer meta.Close()
		start := func(option cajun.Option) *cajun.Node {
			node, err := cajun.Start(neutral.Context(t), cajun.WithMetadata(meta), cajun.WithTransport(network.Transport()),
				harness.Quiet(), option)
			if err != nil {
				t.Fatal(err)
			}
			return node
		}
		method := func(home string) (*cajun.Kind, *cajun.Method[*officev1.AddRequest, *officev1.Count]) {
			kind := &cajun.Kind{Name: "t.Echo", Home: home}
			return kind, cajun.NewMethod[*officev1.AddRequest, *officev1.Count](kind, "Add", cajun.MethodOptions{})
		}
		host := func(home string) *cajun.Node {
			kind, add := method(home)
			return start(cajun.Host(kind, func(*cajun.Self) (*officev1.Count, error) { return new(officev1.Count), nil },
				cajun.Handle(add, func(sum *officev1.Count, _ context.Context, r *officev1.AddRequest) (*officev1.Count, error) {
					sum.N += r.GetN()
					return &officev1.Count{N: sum.GetN()}, nil
				})))
		}
		var isDeaf atomic.Bool
		first := host("")
		informed := start(cajun.WithClientOnly())
		defer informed.Close()
		deaf := start(cajun.Options(cajun.WithClientOnly(), cajun.WithMetadata(deafToKinds{meta, &isDeaf})))
		defer deaf.Close()
		kind, add := method("")
		call := func(client *cajun.Node) error {
			_, err := add.Call(neutral.Context(t), cajun.NewPid(client, kind, "acme/1"), addOne())
			return err
		}
		space, err := metadata.NewSpace(cajun.DefaultCluster)
		if err == nil {
			err = errors.Join(call(informed), call(deaf))
		}
		isDeaf.Store(true)
		first.Close()
		if err == nil {
			_, err = meta.Commit(neutral.Context(t), metadata.Txn{Then: []metadata.Op{metadata.Delete(space.Kind(kind.Name))}})
		}
		if err != nil {
			t.Fatal(err)
		}
		defer host("tenant").Close()
		synctest.Wait()
		if err := call(informed); err != nil {
			t.Errorf("the client that knows the homes gets %v", err)
		}
		if err := call(deaf); err == nil || !strings.Contains(err.Error(), "does not know that t.Echo has homes") {
			t.Errorf("the call returns %v", err)
		}
	})
}
