//go:build slow

package operate_test

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	actors "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

type (
	account struct{ auditv1cajun.Account }
	work    = actors.Process[account]
	// sagas has the code of the processes. The first word of an actor's key selects it.
	sagas struct{}
)

func (account) Change(context.Context, *auditv1.Request) (*auditv1.AccountState, error) {
	return new(auditv1.AccountState), nil
}

func (sagas) Work(p *work, _ *auditv1.Request) error {
	fail := func(err error) error { return p.Step("mail", func(context.Context, string) error { return err }) }
	switch sort, _, _ := strings.Cut(p.Key(), "-"); sort {
	case "failing":
		return fail(actors.RetryIn(errors.New("503 Busy"), time.Hour))
	case "dead":
		return fail(actors.Final(errors.New("410 Gone")))
	case "ended":
		return fail(nil)
	case "long":
		for i := range 230 {
			_ = p.Turn(fmt.Sprint(i), func(context.Context, account) error { return nil })
		}
	case "results":
		secret := &auditv1.AccountState{Owner: "Ada", Pin: "1234567890"}
		_, _ = actors.Step(p, "message", func(context.Context, string) (*auditv1.AccountState, error) { return secret, nil })
		_, _ = actors.Step(p, "list", func(context.Context, string) ([]*auditv1.AccountState, error) {
			return []*auditv1.AccountState{secret}, nil
		})
		_, _ = actors.Step(p, "text", func(context.Context, string) (string, error) { return "<b>\u009b2J", nil })
		_, _ = actors.First(p, "race", func(p *work) error { p.Sleep("slow", 9*time.Hour); return nil },
			func(p *work) error { p.Sleep("fast", time.Minute); return nil })
	}
	p.Sleep("rest", 100*time.Hour)
	return nil
}

// loadCounter counts how often actors are read.
type loadCounter struct {
	loads atomic.Int64
	// isDamaged makes one actor unreadable.
	isDamaged atomic.Bool
}

func (s *loadCounter) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if strings.HasPrefix(a.Key, "plain") {
		s.loads.Add(1)
	}
	if a.Key == "waiting-damaged" && s.isDamaged.Load() {
		return state.Snapshot{}, errors.New("bad block")
	}
	return next(ctx, a, f)
}

// processCluster has two hosts. The second one has the console.
type processCluster struct {
	queueCluster
	store state.Store
	reads *loadCounter
}

func startProcesses(t *testing.T, keys ...string) processCluster {
	reads := new(loadCounter)
	store := statetest.Wrap(memstate.New(), statetest.Hooks{Load: reads.load})
	address := testserver.FreeAddress(t)
	c := cajuntest.Start(t, 1, actors.WithState(store), actors.WithProcessReplay(false), new(homeadmin.Program).Host(),
		auditv1cajun.HostAccount(func(*actors.Self, *auditv1.AccountState) (account, error) { return account{}, nil }, sagas{}))
	c.Add(console.With(address, console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
		token := r.Header.Get("Authorization")
		return console.Operator{Name: "olga", Data: strings.Contains(token, "data"), Hidden: strings.Contains(token, "hidden")}, nil
	})))
	t.Setenv("CAJUN_ADDR", address)
	t.Setenv("CAJUN_TOKEN", "data")
	for _, key := range keys {
		request := &auditv1.Request{Set: &auditv1.AccountState{Owner: "Bob", Pin: "1234567890"}}
		if err := auditv1cajun.NewAccountPid(c.Client(), key).Work(t.Context(), request); err != nil {
			t.Fatal(err)
		}
	}
	c.Advance(2 * time.Minute)
	return processCluster{queueCluster{t: t, Cluster: c}, store, reads}
}

// restart replaces both nodes, so that no actor is in memory.
func (c processCluster) restart() {
	c.Kill(0)
	c.Kill(1)
	c.Restart(0)
	c.Restart(1)
	c.Advance(time.Minute)
}

func TestProcessesOfAKind(t *testing.T) {
	c := startProcesses(t, "waiting-1", "waiting-1", "waiting-1", "waiting-2", "failing-1", "dead-1", "dead-1", "ended-1", "ended-1")
	for i := range 20 {
		if _, err := auditv1cajun.NewAccountPid(c.Client(), fmt.Sprint("plain-", i)).Change(t.Context(), new(auditv1.Request)); err != nil {
			t.Fatal(err)
		}
	}
	c.restart()
	for flags, want := range map[string]int{"": 7, " --status waiting": 2, " --status in-line": 2, " --status failing,dead": 3, " --status ended": 2,
		"/waiting-1 --status in-line": 2, " --status running,cancelling,cancelled": 0, " -L 3": 3} {
		if got := strings.Count(c.want(0, "processes Account"+flags), " Work "); got != want {
			t.Errorf("processes Account%s lists %d, want %d", flags, got, want)
		}
	}
	c.reads.loads.Store(0)
	c.want(0, "processes Account", `failing-1 Work \d+ \S+ ago mail 1 failed attempt, next in 5\S+ mail: 503 Busy`, `waiting-2 Work \d+ \S+ ago rest waiting`)
	c.want(0, "waiting", "failing-1 .*503 Busy", "!There is more")
	if n := c.reads.loads.Load(); n > 0 {
		t.Errorf("%d actors without processes were read", n)
	}
	c.want(0, "show Account/failing-1 -o json", `"inMemory": false`)
	c.want(0, "processes Account --status failing -o json", `"key": "failing-1"`, `"latestError": "503 Busy"`)
	c.want(0, "processes Account --token none", `Account/\(hidden\) Work`, "!-1", "!Busy", "!mail", "!rest")
	c.want(4, "processes show Account/failing-1 Work --token none", "!Busy")
	c.want(2, "processes Account --status stuck", "use running, waiting")
	c.want(0, "processes show Account/failing-1 Work", `mail step \S+ - 1 failed attempt, next in 5\S+ 503 Busy`)
	c.want(0, "processes show Account/ended-1 Work", "Status: ended", `mail step \S+ \S+ done`)
	c.want(0, "processes show Account/ended-1", "Status: ended", `mail step \S+ \S+ done`)
	c.want(1, "processes show Account/ended-1 5", "has no workflow 5")

	api := extend.Engine(c.Node(1)).Processes()
	seen := make(map[string]bool)
	request := &adminv1.ListProcessesRequest{Kind: "audit.v1.Account", PageSize: 1}
	for status := range adminv1.Process_Status_name {
		request.Statuses = append(request.Statuses, adminv1.Process_Status(status))
	}
	for isFirst := true; isFirst || request.GetPageToken() != ""; isFirst = false {
		page, err := api.ListProcesses(t.Context(), request)
		if err != nil || len(page.GetProcesses()) > 1 {
			t.Fatal(page, err)
		}
		for _, p := range page.GetProcesses() {
			if name := fmt.Sprint(p.GetKey(), p.GetNumber()); seen[name] {
				t.Fatalf("%s is on two pages", name)
			} else {
				seen[name] = true
			}
		}
		request.PageToken = page.GetNextPageToken()
	}
	request.PageToken = "other"
	if len(seen) != 9 {
		t.Errorf("the pages have %v", seen)
	}
	if _, err := api.ListProcesses(t.Context(), request); err == nil {
		t.Error("a foreign token is accepted")
	}
}

func TestListSkipsUnreadableActor(t *testing.T) {
	c := startProcesses(t, "waiting-1", "waiting-2", "waiting-damaged", "waiting-3")
	c.restart()
	c.reads.isDamaged.Store(true)
	c.want(0, "processes Account", "waiting-1 ", "waiting-2 ", "waiting-3 ", "cannot be read: 1.*waiting-damaged: .*bad block")
	c.want(0, "processes Account --token none", "cannot be read: 1", "!damaged", "!bad block")
}

func TestTimeline(t *testing.T) {
	c := startProcesses(t, append(slices.Repeat([]string{"dead-1"}, 70), "results-1", "long-1")...)
	c.want(0, "processes show Account/results-1 Work", `Request: {"set":{"owner":"Bob"}}`, `message step .*result: \(\d+ bytes, not shown\)`,
		`list step .*result: \(\d+ bytes, not shown\)`, "!Ada", "!<b>", "!1234567890", `race first .*branch 1 was first`,
		`\n \[0\] slow sleep \S+ \S+ not needed\n \[1\] fast sleep \S+ 1m\S* done`, "rest sleep .*ends at the latest in 4d")
	c.want(0, "processes show Account/results-1 Work --token data,hidden", `list step .*result: \[{.*"owner":"Ada"`, `text step .*2J`, "!\u009b")
	c.want(0, "processes show Account/results-1 Work -o json", "!1234567890", `"status": "STATUS_NOT_NEEDED"`)
	c.want(0, "processes Account/results-1", `slow - \S+ ago not needed`, "!timed out", "!Ada")
	c.want(0, "processes show Account/long-1 Work", `\(131 earlier steps\).*\n131 turn `)
	c.want(0, "processes show Account/long-1 Work -L 220", `\(11 earlier steps\).*\n11 turn (?s:.*)\n30 turn .*\n31 turn `)
	list := c.want(0, "processes Account --status dead")
	if n := strings.Count(list, " Work "); n != 70 {
		t.Errorf("the list has %d dead letters", n)
	}
	oldest := strings.Fields(strings.Split(list, "\n")[1])[2] // it is in the archive
	c.want(0, "processes show Account/dead-1 "+oldest, "Status: dead letter", "mail step .*failed: .*410 Gone")
}

// put adds rows to a stored actor.
func (c processCluster) put(kind string, shards int, key string, rows map[string]*statev1.StoredTask) {
	id := state.Actor{Shard: state.Shard{Kind: kind, Number: placement.ShardOf(key, shards)}, Key: key}
	commit := state.Commit{Actor: id}
	stored, err := state.Peek(c.t.Context(), c.store, id, &commit.Fence)
	commit.Version = stored.Version
	commit.Record = stored.Record
	for name, row := range rows {
		commit.Put = append(commit.Put, state.Row{Name: name, Value: encoded(row)})
	}
	if err := errors.Join(err, c.store.Commit(c.t.Context(), []state.Commit{commit})); err != nil {
		c.t.Fatal(err)
	}
}

func rowName(prefix string, n uint64) string {
	return string(binary.BigEndian.AppendUint64([]byte(prefix), n))
}

func encoded(m proto.Message) []byte {
	b, _ := proto.Marshal(m)
	return b
}

func TestCancellingProcessWithChildren(t *testing.T) {
	c := startProcesses(t, "waiting-1")
	now := c.Now().UnixNano()
	child := &statev1.Child{Kind: "audit.v1.Account", Key: "kid", Method: "Change"}
	rows := map[string]*statev1.StoredTask{
		rowName("p/", 1): {StartedNanos: now,
			Message: &statev1.Message{Method: "Work", CancelledNanos: now, Continuations: 3,
				Payload: append([]byte{0}, encoded(&auditv1.Request{Function: 7})...)},
			Awaiter: &statev1.Awaiter{Kind: "audit.v1.Account", Key: "mum", Process: 9, Step: "ask"}},
		rowName("p/", 2): {StartedNanos: now, Message: &statev1.Message{Method: "(ended)"}, Answers: []*statev1.Answer{{}}},
	}
	for step, s := range map[string]*statev1.Step{
		"all":    {Kind: statev1.Step_KIND_ALL},
		"open":   {Kind: statev1.Step_KIND_CALL, First: "all", Branch: 1, Child: child, DueNanos: now + 1e12},
		"answer": {Kind: statev1.Step_KIND_CALL, First: "all", Child: child, EndedNanos: now, Value: encoded(&auditv1.AccountState{Cents: 5, Pin: "1234567890"})},
		"undo":   {Kind: statev1.Step_KIND_CALL, IsCompensation: true, Child: child, DueNanos: now + 1e12},
	} {
		s.BeganNanos = now
		rows[rowName("s/", 1)+step] = &statev1.StoredTask{Step: s}
	}
	c.put("audit.v1.Account", 8, "waiting-1", rows)
	c.want(0, "processes show Account/waiting-1 1", "Status: cancelling for", "Continued: 3 times", "Parent: audit.v1.Account/mum 9, in its step ask",
		`Request: {"function":"7"}`, `\[0\] answer call .*result: {"cents":"5"}\n \[1\] open call \S+ - not needed; its child is Change of audit.v1.Account/kid`,
		`undo call \S+ - compensation, waits; its child`)
	c.want(0, "processes Account --status cancelling -o json --token none", `"parent": {`, `!"ask"`, `!"undo"`)
	c.want(0, "processes Account --status cancelling", `waiting-1 Work 1 \S+ ago undo cancelling`)
	for _, line := range []string{"processes Account", "processes Account/waiting-1", "show Account/waiting-1 -o json"} {
		c.want(0, line, `!\(ended\)`)
	}
	c.want(1, "processes show Account/waiting-1 2", "has no workflow 2")
}

func TestHomeLeavesOutWhatIsNoProcess(t *testing.T) {
	c := startProcesses(t)
	c.want(1, "processes Visitor/acme", "has never stored anything") // now its shard has an owner
	c.put("tenants.v1.Visitor", 4, "acme", map[string]*statev1.StoredTask{
		rowName("p/", 1): {StartedNanos: 1, Message: &statev1.Message{Method: "Real"}},
		rowName("p/", 2): {StartedNanos: 1, Message: &statev1.Message{Method: "(ended)"}, ChildRequests: []*statev1.ChildRequest{{}}}})
	c.want(0, "home show tenant/acme -o json", `"processes": "1"`, `!"processes": "2"`)
	c.want(0, "home export tenant/acme", "Real", `!\(ended\)`)
}

func TestCompensate(t *testing.T) {
	api := adminfake.New()
	start(t, api)
	c := queueCluster{t: t}
	c.want(1, "processes cancel Account/acc-1 4 --compensate", "add --yes")
	c.want(0, "processes cancel Account/acc-1 4 --compensate --yes", "ends when its compensations have run")
	c.want(2, "processes retry Account/acc-1 Fulfil --compensate")
	if got := api.Changes(); !slices.Equal(got, []string{"compensate bank.v1.Account/acc-1/4"}) {
		t.Errorf("the changes are %q", got)
	}
}
