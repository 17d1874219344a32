package cajun_test

import (
	"context"
	"errors"
	"fmt"
	"log"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
	libraryv1 "github.com/cajun-go/cajun/examples/gen/library/v1"
	"github.com/cajun-go/cajun/examples/gen/library/v1/libraryv1cajun"
)

func ExampleAtomically() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount)))
	defer node.Close()
	alice := bankv1cajun.NewAccountPid(node, "alice")
	bob := bankv1cajun.NewAccountPid(node, "bob")

	err := cajun.Atomically(ctx, node, func(ctx context.Context) error {
		if _, err := bob.Deposit(ctx, &bankv1.DepositRequest{Cents: 100}); err != nil {
			return err
		}
		_, err := alice.Withdraw(ctx, &bankv1.WithdrawRequest{Cents: 100})
		return err // alice has no money, so bob gets none
	})
	fmt.Println(err)
	fmt.Println("bob has", balance(ctx, bob))
	// Output:
	// failed_precondition: not enough money
	// bob has 0
}

func ExamplePreview() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount)))
	defer node.Close()
	alice := bankv1cajun.NewAccountPid(node, "alice")
	must(alice.Deposit(ctx, &bankv1.DepositRequest{Cents: 500}))

	effect := must(cajun.Preview(ctx, node, "request 17", func(ctx context.Context) error {
		_, err := alice.Transfer(ctx, &bankv1.TransferRequest{To: "bob", Cents: 100})
		return err
	}))
	fmt.Println("alice still has", balance(ctx, alice))
	fmt.Println(effect.GetText())
	// Output:
	// alice still has 500
	// bank.v1.Account/alice
	//   cents: 500 → 400
	// bank.v1.Account/bob
	//   cents: 0 → 100
}

// A person approves a dry run. The changes commit only if they are still the same.
func ExampleAtomicallyIf() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount)))
	defer node.Close()
	alice := bankv1cajun.NewAccountPid(node, "alice")
	deposit := func(ctx context.Context) error {
		_, err := alice.Deposit(ctx, &bankv1.DepositRequest{Cents: 100})
		return err
	}

	approved := must(cajun.Preview(ctx, node, "request 17", deposit)) // from 0 to 100
	for range 2 {                                                     // the second run would go from 100 to 200
		err := cajun.AtomicallyIf(ctx, node, "request 17", deposit, func(e *cajun.Effect) error {
			if e.GetId() == "" || e.GetId() != approved.GetId() {
				return errors.New("nobody has approved these changes")
			}
			return nil
		})
		fmt.Println(balance(ctx, alice), err)
	}
	// Output:
	// 100 <nil>
	// 100 nobody has approved these changes
}

// A call's error has a code and an outcome. If the call exceeded a limit, the error also matches a sentinel error of this package.
func ExampleOutcomeOf() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount)))
	defer node.Close()

	// The handler rejects this call.
	_, err := bankv1cajun.NewAccountPid(node, "alice").Withdraw(ctx, &bankv1.WithdrawRequest{Cents: 100})
	fmt.Println(connect.CodeOf(err), cajun.OutcomeOf(err))

	// This call reaches no handler, because its key is empty.
	_, err = bankv1cajun.NewAccountPid(node, "").Withdraw(ctx, &bankv1.WithdrawRequest{Cents: 100})
	fmt.Println(connect.CodeOf(err), cajun.OutcomeOf(err), errors.Is(err, cajun.ErrInvalidKey))
	// Output:
	// failed_precondition Answered
	// invalid_argument NotExecuted true
}

func ExampleWithIdempotencyKey() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), hellov1cajun.HostVisitor(newVisitor)))
	defer node.Close()
	alice := hellov1cajun.NewVisitorPid(node, "alice")

	for _, key := range []string{"request 17", "request 17", "request 18"} { // the second call gets the reply of the first one
		reply := must(alice.Greet(cajun.WithIdempotencyKey(ctx, key), &hellov1.GreetRequest{}))
		fmt.Println(reply.GetText())
	}
	// Output:
	// Hello alice, this is visit 1.
	// Hello alice, this is visit 1.
	// Hello alice, this is visit 2.
}

// The method Like declares AT_MOST_ONCE, and Return declares EXACTLY_ONCE.
func ExampleWithLevel() {
	ctx := context.Background()
	printLevel := func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			fmt.Println(call.Method, call.Level)
			return next(ctx, call, req)
		}
	}
	node := must(cajun.Start(ctx, inMemory(), libraryv1cajun.HostBook(newBook), cajun.WithInbound(printLevel)))
	defer node.Close()
	emma := libraryv1cajun.NewBookPid(node, "Emma")

	must(emma.Like(ctx, &libraryv1.LikeRequest{}))
	must(emma.Like(cajun.WithLevel(ctx, cajun.ExactlyOnce), &libraryv1.LikeRequest{}))
	must(emma.Return(cajun.WithLevel(ctx, cajun.AtMostOnce), &libraryv1.ReturnRequest{})) // it never lowers the level
	// Output:
	// Like AT_MOST_ONCE
	// Like EXACTLY_ONCE
	// Return EXACTLY_ONCE
}

// This interceptor runs before each handler, and rejects calls without a header.
func ExampleInterceptor() {
	ctx := context.Background()
	needTenant := func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			if call.Header("tenant") == "" {
				return nil, connect.Errorf(connect.CodePermissionDenied, "%s needs a tenant", call.Method)
			}
			return next(ctx, call, req)
		}
	}
	node := must(cajun.Start(ctx, inMemory(), hellov1cajun.HostVisitor(newVisitor), cajun.WithInbound(needTenant)))
	defer node.Close()
	alice := hellov1cajun.NewVisitorPid(node, "alice")

	_, err := alice.Greet(ctx, &hellov1.GreetRequest{})
	fmt.Println(err)
	reply := must(alice.Greet(cajun.WithHeader(ctx, "tenant", "acme"), &hellov1.GreetRequest{}))
	fmt.Println(reply.GetText())
	// Output:
	// permission_denied: Greet needs a tenant
	// Hello alice, this is visit 1.
}

// The principal propagates to the calls that a handler makes. Here, Transfer calls Deposit.
func ExamplePrincipal() {
	ctx := context.Background()
	audit := func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			fmt.Printf("%s of %s for %q\n", call.Method, call.Key, cajun.Principal(ctx))
			return next(ctx, call, req)
		}
	}
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount), cajun.WithInbound(audit)))
	defer node.Close()
	alice := bankv1cajun.NewAccountPid(node, "alice")

	must(alice.Deposit(ctx, &bankv1.DepositRequest{Cents: 100}))
	must(alice.Transfer(cajun.WithPrincipal(ctx, "carol"), &bankv1.TransferRequest{To: "bob", Cents: 100}))
	// Output:
	// Deposit of alice for ""
	// Transfer of alice for "carol"
	// Deposit of bob for "carol"
}

// A program without the generated code calls an actor by names, with a request in JSON.
func ExampleDynamicMethod_Call() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newAccount)))
	defer node.Close()

	kind := must(node.Kind(ctx, "bank.v1.Account"))
	method, ok := kind.Method("Deposit")
	if !ok {
		log.Fatal("the kind has no such method")
	}
	request := method.NewRequest(false)
	check(protojson.Unmarshal([]byte(`{"cents": 100}`), request))
	reply := must(method.Call(ctx, node, "alice", request))
	fmt.Println(proto.MessageName(reply.Message))
	fmt.Println("alice has", balance(ctx, bankv1cajun.NewAccountPid(node, "alice")))
	// Output:
	// bank.v1.DepositResponse
	// alice has 100
}

// hooked is an account that reports the start and the end of each instance, and is passivated after each deposit.
type hooked struct {
	*account
	reports chan<- string
}

func (h hooked) OnActivate(context.Context) error {
	h.reports <- fmt.Sprint("OnActivate: ", h.state.GetCents())
	instance := h.self.Context()
	context.AfterFunc(instance, func() { h.reports <- context.Cause(instance).Error() })
	return nil
}

func (h hooked) Deposit(ctx context.Context, r *bankv1.DepositRequest) (*bankv1.DepositResponse, error) {
	h.self.Passivate()
	return h.account.Deposit(ctx, r)
}

// This actor reports its balance in OnActivate, and its end when Self.Context is done. Its handler calls Self.Passivate, so each call
// activates it again.
func ExampleActivator() {
	ctx := context.Background()
	reports := make(chan string, 4)
	newHooked := func(self *cajun.Self, state *bankv1.AccountState) (hooked, error) {
		return hooked{&account{self: self, state: state}, reports}, nil
	}
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newHooked)))
	defer node.Close()

	for range 2 {
		must(bankv1cajun.NewAccountPid(node, "alice").Deposit(ctx, &bankv1.DepositRequest{Cents: 100}))
		fmt.Println(<-reports)
		fmt.Println(<-reports)
	}
	// Output:
	// OnActivate: 0
	// cajun: the instance has ended because the actor was passivated
	// OnActivate: 100
	// cajun: the instance has ended because the actor was passivated
}

// summing is an account that keeps a sum in a Go field outside its state.
type summing struct {
	bankv1cajun.UnimplementedAccount
	state *bankv1.AccountState
	sum   int64
}

func newSumming(_ *cajun.Self, state *bankv1.AccountState) (*summing, error) {
	a := &summing{state: state}
	a.computeSum()
	return a, nil
}

func (a *summing) computeSum() {
	a.sum = a.state.GetCents() + a.state.GetInterestDue()
}

func (a *summing) OnUndo(context.Context) error {
	a.computeSum()
	return nil
}

func (a *summing) Deposit(_ context.Context, r *bankv1.DepositRequest) (*bankv1.DepositResponse, error) {
	a.state.Cents += r.GetCents()
	a.sum += r.GetCents()
	return &bankv1.DepositResponse{}, nil
}

func (a *summing) Statement(context.Context, *bankv1.StatementRequest) (*bankv1.StatementResponse, error) {
	return &bankv1.StatementResponse{Account: &bankv1.AccountState{Cents: a.sum}}, nil
}

// This actor keeps the sum of its money and its interest in a Go field outside its state. With the option UNDO_KEEP, it needs this
// method, or the sum would include a deposit that was rolled back:
//
//	func (a *summing) OnUndo(context.Context) error {
//		a.computeSum()
//		return nil
//	}
func ExampleUndoer() {
	ctx := context.Background()
	node := must(cajun.Start(ctx, inMemory(), bankv1cajun.HostAccount(newSumming)))
	defer node.Close()
	alice := bankv1cajun.NewAccountPid(node, "alice")
	must(alice.Deposit(ctx, &bankv1.DepositRequest{Cents: 100}))

	err := cajun.Atomically(ctx, node, func(ctx context.Context) error {
		if _, err := alice.Deposit(ctx, &bankv1.DepositRequest{Cents: 50}); err != nil {
			return err
		}
		return errors.New("cancelled")
	})
	fmt.Println(balance(ctx, alice), err)
	// Output: 100 cancelled
}
