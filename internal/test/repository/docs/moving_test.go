package docs

import (
	"strings"
	"testing"
)

// movingProto is the rest of the proto file for data.md.
const movingProto = `syntax = "proto3";
package bank.v1;
import "cajun/v1/options.proto";
option go_package = "example.com/bank/gen/bank/v1;bankv1";
service Account {
  option (cajun.v1.actor) = {state: "bank.v1.AccountState", shards: 16, idle_timeout: {seconds: 1}};
  rpc Deposit(DepositRequest) returns (DepositResponse) { option (cajun.v1.method) = {delivery: DELIVERY_EXACTLY_ONCE}; }
}
message DepositRequest { int64 cents = 1; }
message DepositResponse { int64 cents = 1; }
message Money { int64 cents = 1; string currency = 2; }
`

// movingProgram is the rest of a release. FIELD is the field that the handlers use.
const movingProgram = `package RELEASE

import (
	"context"

	"github.com/cajun-go/cajun"

	bankv1 "example.com/bank/gen/bank/v1"
	"example.com/bank/gen/bank/v1/bankv1cajun"
)

type account struct{ state *bankv1.AccountState }

func (a *account) Deposit(_ context.Context, r *bankv1.DepositRequest) (*bankv1.DepositResponse, error) {
	a.state.FIELD += r.Cents
	return &bankv1.DepositResponse{Cents: a.state.FIELD}, nil
}

func Host() cajun.Option { return bankv1cajun.HostAccount(newAccount) }

`

// movingTest changes the balances of accounts while both releases run side by side, and then refreshes the accounts.
const movingTest = `package moving

import (
	"context"
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/runtime/engine"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"

	bankv1 "example.com/bank/gen/bank/v1"
	"example.com/bank/gen/bank/v1/bankv1cajun"
	"example.com/bank/release1"
	"example.com/bank/release2"
)

func TestMove(t *testing.T) {
	c := cajuntest.Start(t, 0)
	want := int64(0)
	deposit := func() {
		t.Helper()
		want++
		for i := range 50 {
			pid := bankv1cajun.NewAccountPid(c.Client(), fmt.Sprint(i))
			got, err := pid.Deposit(t.Context(), &bankv1.DepositRequest{Cents: 1})
			if err != nil || got.Cents != want {
				t.Fatalf("the balance is %v, want %d (%v)", got, want, err)
			}
		}
	}
	c.Add(release1.Host())
	deposit()
	c.Add(release2.Host())
	for range 5 { // the accounts move between the releases
		deposit()
		c.Kill(0)
		deposit()
		c.Restart(0)
		deposit()
		c.Kill(1)
		deposit()
		c.Restart(1)
	}
	c.Kill(0)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	indexes := engine.PartsOf(engine.NodeOf((*engine.Handle)(c.Client()))).Indexes()
	if _, err := indexes.Request(ctx, bankv1cajun.AccountKind, false); err != nil {
		t.Fatal(err)
	}
	for {
		if all, err := indexes.Status(ctx); err != nil {
			t.Fatal(err)
		} else if all[0].Refreshed {
			break
		}
		time.Sleep(10 * time.Millisecond)
	}
	for n := range uint32(16) {
		page, err := indexes.State.Scan(ctx, state.Shard{Kind: bankv1cajun.AccountKind, Number: n}, "", 100)
		if err != nil {
			t.Fatal(err)
		}
		for _, stored := range page {
			record, account := new(statev1.ActorRecord), new(bankv1.AccountState)
			if proto.Unmarshal(stored.Record, record) != nil || proto.Unmarshal(record.State, account) != nil ||
				account.Cents != 0 || account.Balance.GetCents() != want {
				t.Errorf("the account %s has the state %v", stored.Key, account)
			}
		}
	}
	deposit()
}
`

// TestMovingFields runs the releases of the page side by side.
func TestMovingFields(t *testing.T) {
	f, _ := bankModule(t)
	fields := map[string]string{"release1": "Cents", "release2": "Balance.Cents"}
	for _, b := range blocks(t, read(t, "data.md")) {
		switch {
		case b.language == "go" && strings.HasPrefix(b.mark, "release"):
			head := strings.NewReplacer("RELEASE", b.mark, "FIELD", fields[b.mark]).Replace(movingProgram)
			f.Write(b.mark+"/account.go", head+b.text)
			f.Run("test -z \"$(gofmt -l " + b.mark + ")\"")
		case b.language == "proto" && b.mark == "release2": // has both fields, like release 1
			f.Write("proto/bank/v1/bank.proto", movingProto+b.text)
		}
	}
	f.Write("moving_test.go", movingTest)
	f.Run("buf generate && go vet ./... && go test -count=1 .")
}
