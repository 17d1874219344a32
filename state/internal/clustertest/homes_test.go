//go:build slow

package clustertest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"log/slog"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/extend"
	staffv1 "github.com/cajun-go/cajun/internal/test/support/gen/staff/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/staff/v1/staffv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

type person struct{ state *staffv1.Person }

func newPerson(_ *cajun.Self, s *staffv1.Person) (*person, error) { return &person{s}, nil }

func (p *person) Set(_ context.Context, r *staffv1.Person) (*emptypb.Empty, error) {
	proto.Reset(p.state)
	proto.Merge(p.state, r)
	return new(emptypb.Empty), nil
}

func employ(ctx context.Context, from cajun.Caller, key string, p *staffv1.Person) error {
	_, err := staffv1cajun.NewEmployeePid(from, key).Set(ctx, p)
	return err
}

// keysOf returns the keys that a query finds, or its error.
func keysOf[P interface{ Key() string }](all iter.Seq2[P, error]) string {
	var keys []string
	for pid, err := range all {
		if err != nil {
			return err.Error()
		}
		keys = append(keys, pid.Key())
	}
	return strings.Join(keys, " ")
}

// TestUniqueInHome lets four callers in each of many homes register one address at once.
func TestUniqueInHome(t *testing.T) {
	test := func(t *testing.T, store state.Store) {
		c := cajuntest.Start(t, 3, cajun.WithState(store), staffv1cajun.HostEmployee(newPerson))
		ctx := t.Context()
		long := strings.Repeat("x", 300) // the index keeps only the beginning of such a home
		homes := []string{"a", "a\x00", "a\x01", "ab", "b", "c", "d", "日本", long + "1", long + "2"}
		var all sync.WaitGroup
		winners := make([]atomic.Int64, len(homes))
		for i := range 4 * len(homes) {
			all.Go(func() {
				switch err := employ(ctx, c.Client(), fmt.Sprint(homes[i/4], "/", i), &staffv1.Person{Email: "ann", Floor: 3}); {
				case err == nil:
					winners[i/4].Add(1)
				case connect.CodeOf(err) != connect.CodeAlreadyExists || !strings.Contains(err.Error(), "the same home and "):
					t.Errorf("%d: %v", i, err)
				}
			})
		}
		all.Wait()
		for i, home := range homes {
			ann := keysOf(staffv1cajun.EmployeesByHomeAndEmail(c.Client(), home).Is("ann").All(ctx))
			n, err := staffv1cajun.EmployeesByHomeAndFloor(c.Client(), home).Count(ctx)
			if winners[i].Load() != 1 || state.HomeOf(ann) != home || strings.Contains(ann, " ") || n != 1 {
				t.Fatalf("%q has %d winners, and its indexes have %q and %d actors: %v", home, winners[i].Load(), ann, n, err)
			}
			// The actor whose key is the home takes the address over, in one transaction.
			if err := cajun.Atomically(ctx, c.Client(), func(ctx context.Context) error {
				return errors.Join(employ(ctx, c.Client(), home, &staffv1.Person{Email: "ann"}), employ(ctx, c.Client(), ann, new(staffv1.Person)))
			}); err != nil {
				t.Errorf("%q: %v", home, err)
			}
			if err := employ(ctx, c.Client(), ann, &staffv1.Person{Email: "ann"}); connect.CodeOf(err) != connect.CodeAlreadyExists {
				t.Errorf("%q has a second ann: %v", home, err)
			}
		}
	}
	t.Run("spread", func(t *testing.T) { test(t, spread.New(memstate.New(), memstate.New(), memstate.New())) })
	eachStore(t, test)
}

// TestUniqueWithSeveralFields checks which fields count as empty.
func TestUniqueWithSeveralFields(t *testing.T) {
	t.Parallel()
	c := cajuntest.Start(t, 1, staffv1cajun.HostGuest(newPerson))
	ctx := t.Context()
	for i, step := range []struct {
		person *staffv1.Person
		taken  string
	}{
		{&staffv1.Person{Floor: 1, Desk: 2}, ""}, {&staffv1.Person{Floor: 2, Desk: 1}, ""}, {&staffv1.Person{Floor: 1, Desk: 2}, "floor and desk"},
		{&staffv1.Person{Floor: 1, Desk: 3}, ""},                                     // an empty text is no value, so "email, floor" does not apply
		{&staffv1.Person{Desk: 7}, ""}, {&staffv1.Person{Desk: 7}, "floor and desk"}, // the ground floor is a floor
		{&staffv1.Person{Email: "ann"}, ""}, {&staffv1.Person{Email: "bob"}, ""}, // these have no desk at all
		{&staffv1.Person{Email: "ann"}, "email and floor"}, {&staffv1.Person{Email: "ann", Floor: 9}, ""},
	} {
		_, err := staffv1cajun.NewGuestPid(c.Client(), fmt.Sprint(i)).Set(ctx, step.person)
		if (err == nil) != (step.taken == "") || (err != nil && !strings.Contains(err.Error(), "the same "+step.taken)) {
			t.Errorf("%d, %v: %v", i, step.person, err)
		}
	}
	if got := keysOf(staffv1cajun.GuestsByFloorAndDesk(c.Client(), 0).Is(7).All(ctx)); got != "4" {
		t.Errorf("desk 7 of the ground floor has %q", got)
	}
	_, err := cajun.Start(ctx, cajun.WithMetadata(memmeta.New()), cajun.WithState(spread.New(memstate.New(), memstate.New())), staffv1cajun.HostGuest(newPerson))
	if err == nil || !strings.Contains(err.Error(), `unique: "home, floor, desk"`) {
		t.Errorf("with two databases, Start returned %v", err)
	}
}

// finder returns a database that counts its searches.
func finder(finds *atomic.Int64) state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Before: func(_ context.Context, call statetest.Call) error {
		switch call.Method {
		case statetest.Find, statetest.Read, statetest.Count:
			finds.Add(1)
		}
		return nil
	}})
}

// TestQueryOfHomeAsksOneDatabase asks on a host, on a node without a state store, and through a gateway.
func TestQueryOfHomeAsksOneDatabase(t *testing.T) {
	t.Parallel()
	finds := new(atomic.Int64)
	ctx := t.Context()
	store := spread.New(finder(finds), finder(finds), finder(finds))
	c := cajuntest.Start(t, 0)
	c.Add(cajun.WithState(store), staffv1cajun.HostEmployee(newPerson))
	edge := c.Node(c.Add(cajun.WithState(nil), gateway.With("127.0.0.1:0", gateway.WithQueries(staffv1cajun.EmployeeKind))))
	var address string
	pgtest.Until(t, "the gateway has an address", func() bool { self, _ := edge.Member(edge.ID()); address = self.Gateway; return address != "" })
	homes := []string{"a", "b", "c", "d", "e", "f"}
	for _, home := range homes {
		for floor := range int32(3) {
			if err := employ(ctx, edge, fmt.Sprint(home, "/", floor), &staffv1.Person{Floor: floor, Desk: 1, City: "Rome"}); err != nil {
				t.Fatal(err)
			}
		}
	}
	want := func(got, want string, searches int64) {
		t.Helper()
		if n := finds.Swap(0); !strings.Contains(got, want) || n != searches {
			t.Errorf("got %s with %d searches, want %s with %d", got, n, want, searches)
		}
	}
	for _, from := range []*cajun.Node{c.Node(0), edge} {
		for _, home := range homes {
			floors := staffv1cajun.EmployeesByHomeAndFloor(from, home)
			want(keysOf(floors.After(0).Descending().All(ctx)), home+"/2 "+home+"/1", 1)
			want(fmt.Sprint(floors.Before(2).Count(ctx)), "2 <nil>", 1)
			page, _, err := floors.Is(1).StatesPage(ctx, "")
			want(fmt.Sprint(len(page), err), "1 <nil>", 1)
		}
		for _, noHome := range []string{"", "a/1"} {
			if _, err := staffv1cajun.EmployeesByHomeAndFloor(from, noHome).Count(ctx); !errors.Is(err, cajun.ErrInvalidKey) {
				t.Errorf("the query of the home %q has the error %v", noHome, err)
			}
		}
		want(fmt.Sprint(staffv1cajun.EmployeesByCity(from).Is("Rome").Count(ctx)), "18 <nil>", 3)
	}
	for query, key := range map[string]string{`"index":"home, floor","equal":["b"],"is":"2"`: "b/2", `"index":"home,floor,desk","equal":["c","0"]`: "c/0"} {
		reply, err := http.Post("http://"+address+"/cajun.query.v1.QueryService/ListStates", "application/json",
			strings.NewReader(`{"kind":"staff.v1.Employee",`+query+`}`))
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(reply.Body)
		reply.Body.Close()
		want(fmt.Sprint(strings.Count(string(body), `"key"`), string(body)), `1{"actors":[{"key":"`+key+`"`, 1)
	}
}

// TestUniqueInHomeForExistingActors gives a kind with homes its first indexes. Only equal values of one home are a problem.
func TestUniqueInHomeForExistingActors(t *testing.T) {
	t.Parallel()
	before := newUsers(false)
	u := newUsers(false)
	before.kind.Home = "club"
	u.kind.Home = "club"
	u.kind.Indexes = []cajun.Index{{Name: "!0:bytes,1:bytes", Fields: "home, name"}}
	c := cajuntest.Start(t, 0)
	c.Add(before.host())
	for _, key := range []string{"a/1", "a/2", "b/1", "c/1"} {
		if err := call(c, before.rename, before.kind, key, "ann"); err != nil {
			t.Fatal(err)
		}
	}
	c.Kill(0)
	c.Add(u.host())
	var failed string
	pgtest.Until(t, "the pass has seen all shards", func() bool {
		all, err := engine.PartsOf(extend.Engine(c.Client())).Indexes().Status(t.Context())
		if err != nil || len(all) != 1 {
			return false
		}
		failed = fmt.Sprint(all[0].Pass.GetFailed())
		return all[0].Done()+len(all[0].Pass.GetFailed()) == u.kind.Shards
	})
	if strings.Count(failed, "has the same home and name") != 1 || !strings.Contains(failed, "a/1") || !strings.Contains(failed, "a/2") {
		t.Errorf("the pass has the errors %s", failed)
	}
	for key, isTaken := range map[string]bool{"a/3": true, "b/2": true, "d/1": false} {
		if err := call(c, u.rename, u.kind, key, "ann"); (connect.CodeOf(err) == connect.CodeAlreadyExists) != isTaken {
			t.Errorf("%s: %v", key, err)
		}
	}
	u = newUsers(false)
	u.kind.Indexes = []cajun.Index{{Name: "0:bytes", Fields: "home"}}
	if _, err := cajun.Start(t.Context(), cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()), u.host()); err == nil ||
		!strings.Contains(err.Error(), "has no option home") {
		t.Errorf("without homes, Start returned %v", err)
	}
}

// TestHomesAfterGrowth divides the homes of one database between two, as grow.sql describes. A second schema stands for the second
// database.
func TestHomesAfterGrowth(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	db := pgtest.Connect(t, pgtest.Server(t))
	meta := memmeta.New()
	schemas := []string{pgtest.Schema(t), pgtest.Schema(t)}
	homes := []string{"a", "b", "c", "d", "e", "f"}
	var stores []state.Store
	for _, schema := range schemas {
		store, err := pgstate.Open(ctx, pgtest.Server(t), pgstate.WithSchema(schema))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { store.Close() })
		stores = append(stores, store)
	}
	start := func(store state.Store) *cajun.Node {
		node, err := cajun.Start(ctx, cajun.WithMetadata(meta), cajun.WithState(store), cajun.WithLogger(slog.New(slog.DiscardHandler)),
			staffv1cajun.HostEmployee(newPerson))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { node.Close() })
		return node
	}
	node := start(stores[0])
	for _, home := range homes {
		if err := employ(ctx, node, home+"/1", &staffv1.Person{Email: "ann"}); err != nil {
			t.Fatal(err)
		}
	}
	node.Close()

	for _, table := range []string{"fences", "actors", "actor_rows", "agendas", "index_entries"} {
		db.Do(fmt.Sprintf("insert into %s.%s table %s.%[2]s", schemas[1], table, schemas[0]))
	}
	db.Do(fmt.Sprintf("insert into %s.meta select * from %s.meta where name = 'cluster'", schemas[1], schemas[0]))
	script, err := os.ReadFile("../../spread/grow.sql")
	if err != nil {
		t.Fatal(err)
	}
	for i, schema := range schemas {
		db.Do(strings.NewReplacer("cajun.", schema+".", "'cajun'", "'"+schema+"'", "position = 1", fmt.Sprint("position = ", i+1)).Replace(string(script)))
	}

	node = start(spread.New(stores...))
	for _, home := range homes {
		if err := employ(ctx, node, home+"/2", &staffv1.Person{Email: "ann"}); connect.CodeOf(err) != connect.CodeAlreadyExists {
			t.Errorf("%s has a second ann: %v", home, err)
		}
		err := errors.Join(employ(ctx, node, home+"/1", &staffv1.Person{Email: "eve"}), employ(ctx, node, home+"/2", &staffv1.Person{Email: "ann"}))
		if got := keysOf(staffv1cajun.EmployeesByHomeAndEmail(node, home).All(ctx)); err != nil || got != home+"/2 "+home+"/1" {
			t.Errorf("%s has %s: %v", home, got, err)
		}
	}
	total := 0
	for _, schema := range schemas {
		views := strings.Replace(schema, "cajun", "actors", 1)
		pgtest.Until(t, "the view exists", func() bool {
			return db.Number("select count(*) from pg_views where schemaname = $1", views) == 1
		})
		whole := db.Number("select count(*) from (select from " + views + ".employee group by home having count(*) = 2) h")
		total += whole
		if whole == 0 {
			t.Errorf("%s has no home", schema)
		}
	}
	if total != len(homes) {
		t.Errorf("%d of %d homes are in one database", total, len(homes))
	}
}
