package nodes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	officev1 "github.com/cajun-go/cajun/internal/test/support/gen/office/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/office/v1/officev1cajun"
	staffv1 "github.com/cajun-go/cajun/internal/test/support/gen/staff/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/staff/v1/staffv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/colocation"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/task/agenda"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

func addOne() *officev1.AddRequest { return &officev1.AddRequest{N: 1} }

// getter is the Pid of an office or a desk.
type getter interface {
	cajun.Target
	Key() string
	Get(context.Context, *emptypb.Empty) (*officev1.Count, error)
}

func wantCount(t *testing.T, want int64, pids ...getter) {
	t.Helper()
	for _, pid := range pids {
		if got, err := pid.Get(neutral.Context(t), new(emptypb.Empty)); err != nil || got.GetN() != want {
			t.Errorf("%T %s has %d, %v; want %d", pid, pid.Key(), got.GetN(), err, want)
		}
	}
}

// TestHomeOfKey checks that the home is the key up to the first slash, and that it alone decides the shard. Kinds without the option
// use the whole key, as before.
func TestHomeOfKey(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := neutral.Start(t, 1, colocation.Host())
		shardOf := func(pid cajun.Target) uint32 {
			synctest.Wait() // the client learns the owner
			s, ok := c.Client().Cluster().Owner(pid)
			if !ok {
				t.Errorf("%v has no owner", pid)
			}
			return s.Number
		}
		for key, home := range map[string]string{"a": "a", "b/": "b", "c/1": "c", "d/e/f": "d", "e//": "e", "ü ~/x": "ü ~"} {
			desk := officev1cajun.NewDeskPid(c.Client(), key)
			office := officev1cajun.NewOfficePid(c.Client(), home)
			board := officev1cajun.NewBoardPid(c.Client(), "/"+key)
			_, err := desk.Add(neutral.Context(t), addOne())
			if _, other := board.Add(neutral.Context(t), addOne()); errors.Join(err, other) != nil {
				t.Fatal(err, other)
			}
			wantCount(t, 1, desk, office)
			if want := placement.ShardOf(home, cajun.DefaultShards); shardOf(desk) != want || shardOf(office) != want {
				t.Errorf("the desk %q is in shard %d, and its office in %d; want %d", key, shardOf(desk), shardOf(office), want)
			}
			if want := placement.ShardOf(board.Key(), cajun.DefaultShards); shardOf(board) != want {
				t.Errorf("the board %q is in shard %d, want %d", board.Key(), shardOf(board), want)
			}
		}
	})
}

func TestEmptyHome(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := neutral.Start(t, 1, colocation.Host())
		ctx := neutral.Context(t)
		desk := officev1cajun.NewDeskPid(c.Client(), "/1")
		_, called := desk.Add(ctx, addOne())
		_, older := olderAdd.Call(ctx, cajun.NewPid(c.Client(), olderDesk, "/"), addOne())
		_, forwarded := officev1cajun.NewDeskPid(c.Node(0), "a/1").Forward(ctx, &officev1.AddRequest{Other: "/1"})
		for way, err := range map[string]error{
			"a call": called, "code without the option": older, "a message": desk.Tell(ctx, addOne()), "a process": desk.Work(ctx, addOne()),
			"a timer": cajun.Schedule(ctx, desk.Tell, addOne(), cajun.Timer{Name: "t", After: time.Second}),
		} {
			if !errors.Is(err, cajun.ErrInvalidKey) || cajun.OutcomeOf(err) != guarantee.NotExecuted {
				t.Errorf("%s returns %v", way, err)
			}
		}
		if forwarded == nil || !strings.Contains(forwarded.Error(), "has no tenant before its first slash") {
			t.Errorf("the message of a handler returns %v", forwarded)
		}
	})
}

// olderDesk is the kind Desk in code that was generated before it had homes.
var (
	olderDesk = &cajun.Kind{Name: officev1cajun.DeskKind, Delivery: guarantee.ExactlyOnce}
	olderAdd  = cajun.NewMethod[*officev1.AddRequest, *officev1.Count](olderDesk, "Add", cajun.MethodOptions{})
)

// hostKind hosts a kind without methods.
func hostKind(kind cajun.Kind) cajun.Option { return cajun.HostWithState(&kind, newCounter) }

// TestRefusedHosts starts programs that contradict the kinds of an earlier one. The state store alone must refuse them, too.
func TestRefusedHosts(t *testing.T) {
	for name, test := range map[string]struct {
		kind cajun.Kind
		want string
	}{
		"the option is removed":      {cajun.Kind{Name: "t.Invoice", Shards: 8}, `with the option home "tenant", and this node has it with no option home`},
		"the option is changed":      {cajun.Kind{Name: "t.Invoice", Shards: 8, Home: "firm"}, `this node has it with the option home "firm"`},
		"the option is added":        {cajun.Kind{Name: "t.Price", Shards: 8, Home: "tenant"}, "cajun state copy --home"},
		"a new name has no option":   {cajun.Kind{Name: "t.Bill", Aliases: []string{"t.Invoice"}, Shards: 8}, "no option home"},
		"a new kind has more shards": {cajun.Kind{Name: "t.Customer", Home: "tenant"}, `set shards of "t.Customer" to 8`},
		"the option is no word":      {cajun.Kind{Name: "t.Customer", Home: "a/b"}, "use one word"},
		"other homes":                {cajun.Kind{Name: "t.Player", Home: "match"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				meta := memmeta.New()
				empty := memmeta.New()
				records := memstate.New()
				network := memlink.NewNetwork()
				defer meta.Close()
				defer empty.Close()
				run := func(meta *memmeta.Store, opts ...cajun.Option) error {
					node, err := cajun.Start(neutral.Context(t), cajun.WithMetadata(meta), cajun.WithState(records),
						cajun.WithTransport(network.Transport()), harness.Quiet(), cajun.Options(opts...))
					if err == nil {
						err = node.Close()
					}
					return err
				}
				if err := run(meta, hostKind(cajun.Kind{Name: "t.Invoice", Shards: 8, Home: "tenant"}),
					hostKind(cajun.Kind{Name: "t.Price", Shards: 8})); err != nil {
					t.Fatal(err)
				}
				id, err := records.Cluster(neutral.Context(t))
				if err != nil {
					t.Fatal(err)
				}
				for _, err := range []error{run(meta, hostKind(test.kind)), run(empty, hostKind(test.kind), cajun.WithRecovery(id))} {
					if (err == nil) != (test.want == "") || (err != nil && !strings.Contains(err.Error(), test.want)) {
						t.Errorf("the start returns %v, want %q", err, test.want)
					}
				}
			})
		})
	}
}

// storedActors returns the offices and desks of a database.
func storedActors(t *testing.T, database state.Store) (all []state.Actor) {
	t.Helper()
	fences, err := database.Fences(neutral.Context(t), state.Shard{}, 1000)
	for _, f := range fences {
		if f.Shard.Kind != officev1cajun.DeskKind && f.Shard.Kind != officev1cajun.OfficeKind {
			continue
		}
		page, failed := database.Scan(neutral.Context(t), f.Shard, "", 1000)
		for _, a := range page {
			all = append(all, state.Actor{Shard: f.Shard, Key: a.Key})
		}
		err = errors.Join(err, failed)
	}
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// TestHomeIsInOneDatabase changes desks in every way that a program has, with three databases. Each way must reach the same actor, in
// the database of its office.
func TestHomeIsInOneDatabase(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const homes, desks, ways = 9, 2, 7
		databases := []state.Store{memstate.New(), memstate.New(), memstate.New()}
		c := neutral.Start(t, 3, colocation.Host(), cajun.WithState(spread.New(databases...)))
		for i := range homes * desks {
			ctx := neutral.Context(t)
			desk := officev1cajun.NewDeskPid(c.Client(), fmt.Sprintf("t%d/%d", i%homes, i))
			add := func(ctx context.Context) error { _, err := desk.Add(ctx, addOne()); return err }
			_, older := olderAdd.Call(ctx, cajun.NewPid(c.Node(i%3), olderDesk, desk.Key()), addOne())
			_, forwarded := officev1cajun.NewDeskPid(c.Client(), "t0/0").Forward(ctx, &officev1.AddRequest{N: 1, Other: desk.Key()})
			effect, previewed := cajun.Preview(ctx, c.Client(), "add", add)
			err := errors.Join(older, forwarded, previewed, add(ctx), cajun.Atomically(ctx, c.Client(), add), desk.Tell(ctx, addOne()),
				desk.Work(ctx, addOne()), cajun.Schedule(ctx, desk.Tell, addOne(), cajun.Timer{Name: "t", After: time.Minute}))
			if err != nil || !strings.Contains(fmt.Sprint(effect), desk.Key()) {
				t.Fatal(effect, err)
			}
		}
		c.Kill(0)
		c.Advance(2 * time.Minute)
		databaseOf := make(map[string]int)
		actors := 0
		for n, database := range databases {
			stored := storedActors(t, database)
			for _, a := range stored {
				home := state.HomeOf(a.Key)
				if other, ok := databaseOf[home]; ok && other != n {
					t.Errorf("%v is in database %d, and other actors of its home in %d", a, n, other)
				}
				databaseOf[home] = n
				if a.Key == home {
					wantCount(t, desks*ways, officev1cajun.NewOfficePid(c.Client(), a.Key))
				} else {
					wantCount(t, ways, officev1cajun.NewDeskPid(c.Client(), a.Key))
				}
			}
			actors += len(stored)
			if len(stored) == 0 {
				t.Errorf("database %d has no home", n)
			}
		}
		if actors != homes*(desks+1) {
			t.Errorf("%d actors are stored, want %d", actors, homes*(desks+1))
		}
	})
}

// homeWhere returns the first name whose shard fits.
func homeWhere(fits func(shard uint32) bool) string {
	for i := 0; ; i++ {
		if home := fmt.Sprint("t", i); fits(placement.ShardOf(home, cajun.DefaultShards)) {
			return home
		}
	}
}

// TestTransactionOfTwoHomes checks which transactions are stored, and that a message takes the place of the others.
func TestTransactionOfTwoHomes(t *testing.T) {
	own := placement.ShardOf("acme", cajun.DefaultShards)
	sameShard := homeWhere(func(s uint32) bool { return s == own })
	near := homeWhere(func(s uint32) bool { return s != own && s%2 == own%2 })
	far := homeWhere(func(s uint32) bool { return s%2 != own%2 })
	oneDatabase := func() cajun.Option { return cajun.Options() }
	twoDatabases := func() cajun.Option { return cajun.WithState(spread.New(memstate.New(), memstate.New())) }
	for name, test := range map[string]struct {
		stores    func() cajun.Option
		other     string
		isRefused bool
	}{
		"one database":                   {oneDatabase, far, false},
		"the same of two databases":      {twoDatabases, near, false},
		"two databases":                  {twoDatabases, far, true},
		"a database per home, one home":  {cajuntest.WithDatabasePerHome, "acme", false},
		"a database per home, two homes": {cajuntest.WithDatabasePerHome, near, true},
		"a database per home, one shard": {cajuntest.WithDatabasePerHome, sameShard, true},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				c := neutral.Start(t, 2, colocation.Host(), test.stores())
				ctx := neutral.Context(t)
				desk := officev1cajun.NewDeskPid(c.Client(), "acme/1")
				other := officev1cajun.NewDeskPid(c.Client(), test.other+"/2")
				with := func(add func(context.Context, *officev1.AddRequest) (*officev1.Count, error)) error {
					return cajun.Atomically(ctx, c.Client(), func(ctx context.Context) error {
						_, err := desk.Add(ctx, addOne())
						if err == nil {
							_, err = add(ctx, addOne())
						}
						return err
					})
				}
				_, err := desk.Add(ctx, &officev1.AddRequest{N: 1, Other: test.other})
				for way, err := range map[string]error{"a handler": err, "Atomically": with(other.Add),
					"an actor without a home": with(officev1cajun.NewBoardPid(c.Client(), test.other).Add)} {
					isRefused := connect.CodeOf(err) == connect.CodeFailedPrecondition && strings.Contains(err.Error(), "send a stored one-way message")
					if isRefused != test.isRefused || (!isRefused && err != nil) {
						t.Errorf("%s returns %v", way, err)
					}
				}
				if _, err := desk.Forward(ctx, &officev1.AddRequest{N: 10, Other: other.Key()}); err != nil {
					t.Fatal(err)
				}
				c.Advance(time.Second)
				if test.isRefused {
					wantCount(t, 0, desk, officev1cajun.NewOfficePid(c.Client(), "acme"))
					wantCount(t, 10, other, officev1cajun.NewOfficePid(c.Client(), test.other))
				} else {
					wantCount(t, 3, desk)
					wantCount(t, 11, other)
				}
			})
		})
	}
}

// heldStore lets commits wait for the end of a context, if it has one.
type heldStore struct {
	until atomic.Pointer[context.Context]
}

func (s *heldStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *heldStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if until := s.until.Load(); until != nil {
		<-(*until).Done()
	}
	return next(ctx, commits)
}

// TestTimersOfOneHome lets 100 timers of one shard become due while no commit ends for 1.5 s. It counts the handlers that have run
// after 0.5 s, 1.25 s and 1.6 s. Without homes, only the admission of the node limits them.
func TestTimersOfOneHome(t *testing.T) {
	for home, want := range map[string][3]int64{"tenant": {16, 32, 100}, "": {32, 32, 100}} {
		bubble.Test(t, func(t *testing.T) {
			var runs atomic.Int64
			kind := &cajun.Kind{Name: "t.Invoice", Shards: 1, Home: home}
			store := new(heldStore)
			remind := cajun.NewOneWay[*officev1.AddRequest](kind, "Remind", cajun.MethodOptions{Delivery: guarantee.ExactlyOnce})
			c := neutral.Start(t, 1, cajun.WithState(store.wrap(memstate.New())), cajun.HostWithState(kind, newCounter,
				cajun.HandleOneWay(remind, func(a *counter, _ context.Context, r *officev1.AddRequest) error {
					runs.Add(1)
					a.state.Value += r.GetN()
					return nil
				})))
			midnight := c.Now().Add(10 * time.Second)
			for i := range 100 {
				send := func(ctx context.Context, r *officev1.AddRequest) error {
					return remind.Send(ctx, cajun.NewPid(c.Node(0), kind, fmt.Sprint("acme/", i)), r)
				}
				if err := cajun.Schedule(neutral.Context(t), send, addOne(), cajun.Timer{Name: "t", At: midnight}); err != nil {
					t.Fatal(err)
				}
			}
			held, release := context.WithTimeout(neutral.Context(t), midnight.Sub(c.Now())+1500*time.Millisecond)
			defer release()
			store.until.Store(&held)
			for i, ms := range []time.Duration{500, 1250, 1600} {
				time.Sleep(midnight.Add(ms * time.Millisecond).Sub(c.Now()))
				if runs.Load() != want[i] {
					t.Errorf("with home %q, %d timers have run after %d ms, want %d", home, runs.Load(), ms, want[i])
				}
			}
		})
	}
}

// TestTimersOfLockedActors lets timers become due while a transaction has locked their actors. They count for the limit of their shard
// only until their commits, and so a later timer is on time.
func TestTimersOfLockedActors(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c := neutral.Start(t, 1, colocation.Host())
		office := func(i int) officev1cajun.OfficePid {
			return officev1cajun.NewOfficePid(c.Client(), fmt.Sprint("acme/", i))
		}
		for i := range agenda.MaxWorking + 1 {
			after := 100 * time.Millisecond * time.Duration(1+i/agenda.MaxWorking)
			if err := cajun.Schedule(neutral.Context(t), office(i).Tell, addOne(), cajun.Timer{Name: "t", After: after}); err != nil {
				t.Fatal(err)
			}
		}
		err := cajun.Atomically(neutral.Context(t), c.Client(), func(ctx context.Context) error {
			for i := range agenda.MaxWorking {
				if _, err := office(i).Add(ctx, addOne()); err != nil {
					return err
				}
			}
			time.Sleep(150 * time.Millisecond)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		time.Sleep(100 * time.Millisecond)
		if n, err := officev1cajun.OfficesByN(c.Node(0)).Count(neutral.Context(t)); err != nil || n != agenda.MaxWorking+1 {
			t.Errorf("%d offices have counted something, %v", n, err)
		}
	})
}

// TestUniqueWithDatabasePerHome checks that the option of tests refuses what several databases would refuse at the start of a node.
func TestUniqueWithDatabasePerHome(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		meta := memmeta.New()
		defer meta.Close()
		type guest struct {
			staffv1cajun.UnimplementedGuest
		}
		node, err := cajun.Start(neutral.Context(t), cajun.WithMetadata(meta), cajun.WithState(memstate.New()), cajuntest.WithDatabasePerHome(),
			cajun.WithTransport(memlink.NewNetwork().Transport()),
			staffv1cajun.HostGuest(func(*cajun.Self, *staffv1.Person) (guest, error) { return guest{}, nil }))
		if err == nil {
			node.Close()
		}
		if err == nil || !strings.Contains(err.Error(), "cannot be unique") {
			t.Errorf("the start returns %v", err)
		}
	})
}
