package docs

import (
	"fmt"
	"strings"
	"testing"
)

// collectingProto is the rest of the proto file for the move into collections in data.md.
const collectingProto = `syntax = "proto3";
package bank.RELEASE;
import "cajun/v1/options.proto";
option go_package = "example.com/bank/gen/RELEASE;bankv1";
service Account {
  option (cajun.v1.actor) = {state: "bank.RELEASE.AccountState" ROWS shards: 16 delivery: DELIVERY_EXACTLY_ONCE};
  rpc Change(ChangeRequest) returns (ChangeResponse);
  rpc Read(ReadRequest) returns (ReadResponse) { option idempotency_level = NO_SIDE_EFFECTS; }
  MOVE
}
message Entry { int64 cents = 1; NUMBER }
message Payee { string name = 1; string iban = 2; }
// A payee without an iban is removed.
message ChangeRequest { repeated int64 cents = 1; repeated Payee payees = 2; }
message ChangeResponse {}
message ReadRequest { repeated string names = 1; }
message ReadResponse { repeated int64 cents = 1; repeated string ibans = 2; }
message MoveRequest {}
message MoveResponse { bool is_done = 1; }
`

// collectingProgram is the rest of a release.
const collectingProgram = `package RELEASE

import (
	"context"

	"github.com/cajun-go/cajun"

	bankv1 "example.com/bank/gen/RELEASE"
	"example.com/bank/gen/RELEASE/bankv1cajun"
)

func Host() cajun.Option { return bankv1cajun.HostAccount(newAccount) }

func (a *account) Change(ctx context.Context, r *bankv1.ChangeRequest) (_ *bankv1.ChangeResponse, err error) {
	for _, cents := range r.Cents {
		if err := a.addEntry(ctx, &bankv1.Entry{Cents: cents}); err != nil {
			return nil, err
		}
	}
	for _, p := range r.Payees {
		if p.Iban == "" {
			err = a.removePayee(ctx, p.Name)
		} else {
			err = a.setPayee(ctx, p.Name, p.Iban)
		}
		if err != nil {
			return nil, err
		}
	}
	return &bankv1.ChangeResponse{}, nil
}

func (a *account) Read(ctx context.Context, r *bankv1.ReadRequest) (*bankv1.ReadResponse, error) {
	entries, err := a.entries(ctx)
	reply := &bankv1.ReadResponse{}
	for _, e := range entries {
		reply.Cents = append(reply.Cents, e.Cents)
	}
	for _, name := range r.Names {
		iban, err := a.payee(ctx, name)
		if err != nil {
			return nil, err
		}
		reply.Ibans = append(reply.Ibans, iban)
	}
	return reply, err
}
`

// These parts of the releases are not on the page.
const (
	withoutRows = `
type account struct{ state *bankv1.AccountState }

func newAccount(_ *cajun.Self, s *bankv1.AccountState) (*account, error) { return &account{s}, nil }

func (a *account) entries(context.Context) ([]*bankv1.Entry, error)      { return a.state.Entries, nil }
func (a *account) payee(_ context.Context, name string) (string, error) { return a.state.Payees[name], nil }
func (a *account) removePayee(_ context.Context, name string) error     { delete(a.state.Payees, name); return nil }
`
	withRows = `
type account struct {
	state *bankv1.AccountState
	rows  bankv1cajun.AccountCollections
}

func newAccount(self *cajun.Self, s *bankv1.AccountState) (*account, error) {
	return &account{s, bankv1cajun.NewAccountCollections(self)}, nil
}
`
	writesState = `
func (a *account) addEntry(_ context.Context, e *bankv1.Entry) error {
	a.state.Entries = append(a.state.Entries, e)
	return nil
}

func (a *account) setPayee(_ context.Context, name, iban string) error {
	if a.state.Payees == nil {
		a.state.Payees = make(map[string]string)
	}
	a.state.Payees[name] = iban
	return nil
}
`
	onlyRows = `
func (a *account) entries(ctx context.Context) ([]*bankv1.Entry, error) { return a.rows.Entries.Collect(ctx) }
func (a *account) addEntry(ctx context.Context, e *bankv1.Entry) error  { return a.rows.Entries.Append(ctx, e) }
func (a *account) removePayee(ctx context.Context, name string) error   { return a.rows.Payees.Delete(ctx, name) }

func (a *account) payee(ctx context.Context, name string) (string, error) {
	row, err := a.rows.Payees.Get(ctx, name)
	return row.GetIban(), err
}

func (a *account) setPayee(ctx context.Context, name, iban string) error {
	return a.rows.Payees.Put(ctx, &bankv1.Payee{Name: name, Iban: iban})
}
`
)

// collectingTest deploys the releases under load. Each caller compares its account with slices and maps.
const collectingTest = `package collecting

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"

	bankv1 "example.com/bank/gen/rows0"
	"example.com/bank/gen/rows0/bankv1cajun"
	movev1 "example.com/bank/gen/rows2"
	movev1cajun "example.com/bank/gen/rows2/bankv1cajun"
	"example.com/bank/rows0"
	"example.com/bank/rows1"
	"example.com/bank/rows2"
	"example.com/bank/rows3"
)

// size is the first number of entries and of payees. One transaction writes at most 240 rows.
const size = 300

type model struct {
	pid   bankv1cajun.AccountPid
	cents []int64
	ibans [size]string
	*rand.Rand
}

func (m *model) change(t *testing.T, payees ...int) {
	r := &bankv1.ChangeRequest{}
	for _, i := range payees {
		m.cents, m.ibans[i] = append(m.cents, m.Int64()), fmt.Sprint(m.Int64())
		if len(payees) == 1 && m.IntN(3) == 0 {
			m.ibans[i] = ""
		}
		r.Cents, r.Payees = append(r.Cents, m.cents[len(m.cents)-1]), append(r.Payees, &bankv1.Payee{Name: fmt.Sprint(i), Iban: m.ibans[i]})
	}
	if _, err := m.pid.Change(t.Context(), r); err != nil {
		t.Error(err)
	}
}

func (m *model) compare(t *testing.T, payees int) {
	r := &bankv1.ReadRequest{}
	for i := range payees {
		r.Names = append(r.Names, fmt.Sprint(i))
	}
	got, err := m.pid.Read(t.Context(), r)
	if err != nil || !slices.Equal(got.Cents, m.cents) || !slices.Equal(got.Ibans, m.ibans[:payees]) {
		t.Errorf("%s has %d entries, want %d, or other values: %v", m.pid.Key(), len(got.GetCents()), len(m.cents), err)
	}
}

// A module of a user cannot import package bubble.
func TestMove(user *testing.T) { synctest.Test(user, move) }

func move(t *testing.T) {
	c := cajuntest.Start(t, 0)
	nodes := []int{c.Add(rows0.Host()), c.Add(rows0.Host())}
	accounts := make([]*model, 12)
	var stop atomic.Bool
	var load sync.WaitGroup
	defer load.Wait()
	defer stop.Store(true)
	for i := range accounts {
		m := &model{pid: bankv1cajun.NewAccountPid(c.Client(), fmt.Sprint(i)), Rand: rand.New(rand.NewPCG(1, uint64(i)))}
		accounts[i] = m
		m.change(t, m.Perm(size)...)
		load.Go(func() {
			for ; i%2 == 0 && !stop.Load() && !t.Failed(); time.Sleep(time.Second) { // nobody calls the other accounts
				m.change(t, m.IntN(10))
				m.compare(t, 10)
			}
		})
	}
	// deploy replaces the nodes. Meanwhile the accounts go back from the new release to the old one.
	deploy := func(release cajun.Option) {
		for i, old := range nodes {
			nodes[i] = c.Add(release)
			time.Sleep(10 * time.Second)
			if i == 0 {
				c.Kill(nodes[i])
				time.Sleep(10 * time.Second)
				c.Restart(nodes[i])
			}
			if err := c.Node(old).Drain(t.Context()); err != nil {
				t.Fatal(err)
			}
			time.Sleep(3 * time.Second)
		}
	}
	deploy(rows1.Host())
	deploy(rows2.Host())
	random := rand.New(rand.NewPCG(2, 0))
	for _, m := range accounts[:8] { // some are moved in part, and some whole
		for range 1 + random.IntN(8) {
			if _, err := movev1cajun.NewAccountPid(c.Client(), m.pid.Key()).Move(t.Context(), &movev1.MoveRequest{}); err != nil {
				t.Fatal(err)
			}
		}
	}
	deploy(rows1.Host())
	var moves atomic.Int32
	var kill sync.WaitGroup
	deploy(cajun.Options(rows2.Host(), cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			if call.Method == "Move" && moves.Add(1) == 10 {
				kill.Go(func() { c.Kill(nodes[0]); c.Restart(nodes[0]) })
			}
			return next(ctx, call, req)
		}
	})))
	if err := rows2.MoveAll(t.Context(), c.Client()); err != nil || moves.Load() < 10 {
		t.Fatalf("%v after %d moves", err, moves.Load())
	}
	kill.Wait()
	deploy(rows3.Host())
	stop.Store(true)
	load.Wait()
	for _, m := range accounts {
		m.compare(t, size)
	}
}
`

// TestMovingIntoCollections runs the releases of the page side by side, each with the code that its own proto file generates. One
// process cannot have a proto name twice, so they have different packages, and an alias makes them one kind.
func TestMovingIntoCollections(t *testing.T) {
	f, _ := bankModule(t)
	page := make(map[string]string)
	for _, b := range blocks(t, read(t, "data.md")) {
		page[b.language+" "+b.mark] += "\n" + b.text
	}
	state, rows, _ := strings.Cut(page["proto rows1"], "message AccountRows")
	rows = "message AccountRows" + rows
	for i, release := range []struct{ messages, code string }{
		{state, withoutRows + writesState},
		{state + rows, withRows + writesState + page["go rows1"]},
		{state + rows, withRows + page["go rows1"] + page["go rows2"]},
		{page["proto rows3"] + rows, withRows + onlyRows},
	} {
		name := fmt.Sprint("rows", i)
		words := []string{"RELEASE", name}
		if i > 0 {
			words = append(words, "ROWS", `aliases: "bank.rows0.Account" rows: "bank.`+name+`.AccountRows"`, "NUMBER", "int64 number = 2;")
		}
		if i == 2 {
			words = append(words, "MOVE", "rpc Move(MoveRequest) returns (MoveResponse);")
		}
		fill := strings.NewReplacer(append(words, "ROWS", "", "NUMBER", "", "MOVE", "")...)
		f.Write("proto/bank/"+name+"/bank.proto", fill.Replace(collectingProto)+release.messages)
		f.Write(name+"/account.go", fill.Replace(collectingProgram)+release.code)
	}
	f.Write("collecting_test.go", collectingTest)
	f.Run("buf generate && go test -count=1 .")
}
