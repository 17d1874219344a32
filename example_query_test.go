package cajun_test

import (
	"context"
	"fmt"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	libraryv1 "github.com/cajun-go/cajun/examples/gen/library/v1"
	"github.com/cajun-go/cajun/examples/gen/library/v1/libraryv1cajun"
)

// openAccounts starts a node with these accounts.
func openAccounts(ctx context.Context, cents map[string]int64) *cajun.Node {
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount)))
	for key, cents := range cents {
		must(bankv1cajun.NewAccountPid(node, key).Deposit(ctx, &bankv1.DepositRequest{Cents: cents}))
	}
	return node
}

// The generator writes AccountsByCents for this field of the state:
//
//	int64 cents = 2 [(cajun.v1.index) = true];
func ExampleQuery() {
	ctx := context.Background()
	node := openAccounts(ctx, map[string]int64{"alice": 300, "bob": 100, "carol": 200})
	defer node.Close()

	rich := bankv1cajun.AccountsByCents(node).From(200)
	fmt.Println(must(rich.Count(ctx)), "accounts")
	for account, err := range rich.Descending().All(ctx) {
		check(err)
		fmt.Println(account)
	}
	// Output:
	// 2 accounts
	// bank.v1.Account/alice
	// bank.v1.Account/carol
}

// AccountsByKey needs no option in the proto file. It finds all actors with a persisted state.
func ExampleQuery_Page() {
	ctx := context.Background()
	node := openAccounts(ctx, map[string]int64{"eu/alice": 300, "eu/bob": 100, "eu/carol": 200, "us/dave": 400})
	defer node.Close()

	query := bankv1cajun.AccountsByKey(node).Prefix("eu/").Limit(2)
	for token := ""; ; {
		accounts, next, err := query.Page(ctx, token)
		check(err)
		fmt.Println(accounts)
		if token = next; token == "" {
			break
		}
	}
	// Output:
	// [bank.v1.Account/eu/alice bank.v1.Account/eu/bob]
	// [bank.v1.Account/eu/carol]
}

func ExampleStateQuery_States() {
	ctx := context.Background()
	node := openAccounts(ctx, map[string]int64{"alice": 300, "bob": 100, "carol": 200})
	defer node.Close()

	for account, err := range bankv1cajun.AccountsByCents(node).Before(300).States(ctx) {
		check(err)
		fmt.Println(account.Pid.Key(), account.State.GetCents())
	}
	// Output:
	// bob 100
	// carol 200
}

// No two actors can have the same value in a unique field. The field has an index, too. The handler Register only sets the field.
//
//	string email = 1 [(cajun.v1.unique) = true];
func ExampleQuery_Is_unique() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), hostReaders(nil)))
	defer node.Close()

	request := &libraryv1.RegisterRequest{Email: "alice@example.com"}
	must(libraryv1cajun.NewReaderPid(node, "alice").Register(ctx, request))
	_, err := libraryv1cajun.NewReaderPid(node, "bob").Register(ctx, request)
	fmt.Println(connect.CodeOf(err))

	for reader, err := range libraryv1cajun.ReadersByEmail(node).Is("alice@example.com").All(ctx) {
		check(err)
		fmt.Println(reader.Key())
	}
	// Output:
	// already_exists
	// alice
}

// A handler deletes its own actor:
//
//	func (r *reader) Leave(ctx context.Context, _ *libraryv1.LeaveRequest) (*libraryv1.LeaveResponse, error) {
//		return &libraryv1.LeaveResponse{}, r.self.Delete(ctx)
//	}
func ExampleSelf_Delete() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), hostReaders(nil)))
	defer node.Close()
	alice := libraryv1cajun.NewReaderPid(node, "alice")
	readers := libraryv1cajun.ReadersByKey(node)

	must(alice.Register(ctx, &libraryv1.RegisterRequest{Email: "alice@example.com"}))
	fmt.Println("readers:", must(readers.Count(ctx)))
	must(alice.Leave(ctx, &libraryv1.LeaveRequest{}))
	fmt.Println("readers:", must(readers.Count(ctx)))
	// Output:
	// readers: 1
	// readers: 0
}

// With the option ttl, the cluster deletes unused actors, and no handler has to. Here, the time is a year:
//
//	option (cajun.v1.durable_actor) = {state: "library.v1.ReaderState", ttl: {seconds: 31536000}};
func ExampleSelf_Delete_ttl() {
	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, hostReaders(nil))
	ctx := t.Context()
	node := c.Node(0)
	must(libraryv1cajun.NewReaderPid(node, "alice").Register(ctx, &libraryv1.RegisterRequest{Email: "alice@example.com"}))

	for _, days := range []int{300, 600} {
		c.Advance(300 * 24 * time.Hour)
		fmt.Println("readers after", days, "days:", must(libraryv1cajun.ReadersByKey(node).Count(ctx)))
	}
	// Output:
	// readers after 300 days: 1
	// readers after 600 days: 0
}
