package cajun_test

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	libraryv1 "github.com/cajun-go/cajun/examples/gen/library/v1"
	"github.com/cajun-go/cajun/examples/gen/library/v1/libraryv1cajun"
)

// purchase implements the service Purchase of examples/proto/library/v1/library.proto.
type purchase struct{ state *libraryv1.PurchaseState }

func newPurchase(_ *cajun.Self, state *libraryv1.PurchaseState) (*purchase, error) {
	return &purchase{state}, nil
}

func (p *purchase) Approve(_ context.Context, r *libraryv1.ApproveRequest) (*libraryv1.ApproveResponse, error) {
	p.state.ApprovedBy = r.GetLibrarian()
	return &libraryv1.ApproveResponse{}, nil
}

// buyFunc adapts a function to the workflow Buy, so that each example can show its own workflow.
type buyFunc func(*cajun.Process[*purchase], *libraryv1.BuyRequest) error

func (f buyFunc) Buy(p *cajun.Process[*purchase], r *libraryv1.BuyRequest) error { return f(p, r) }

// A workflow pays, changes its actor, and sleeps for three days. Package cajuntest replays it after each step, as after a crash. It still
// pays only once, because the step's result is recorded.
//
//	rpc Buy(BuyRequest) returns (google.protobuf.Empty) {
//	  option (cajun.v1.method) = {process: true};
//	}
func ExampleProcess() {
	buy := func(p *cajun.Process[*purchase], r *libraryv1.BuyRequest) error {
		receipt, err := cajun.Step(p, "pay", func(_ context.Context, key string) (string, error) {
			fmt.Println("pay for", r.GetTitle()) // a real step passes key to the shop, as an idempotency key
			return "receipt 4711", nil
		})
		if err != nil {
			return err
		}
		err = p.Turn("keep receipt", func(_ context.Context, a *purchase) error {
			a.state.Receipt = receipt
			return nil
		})
		if err != nil {
			return err
		}
		p.Sleep("delivery", 3*24*time.Hour)
		return p.Step("fetch", func(context.Context, string) error {
			fmt.Println("fetch the book with", receipt)
			return nil
		})
	}

	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, libraryv1cajun.HostPurchase(newPurchase, buyFunc(buy)))
	order := libraryv1cajun.NewPurchasePid(c.Node(0), "17")
	check(order.Buy(t.Context(), &libraryv1.BuyRequest{Title: "Emma"})) // it returns when the start is stored
	c.Advance(2 * 24 * time.Hour)
	fmt.Println("two days have passed")
	c.Advance(2 * 24 * time.Hour)
	// Output:
	// pay for Emma
	// two days have passed
	// fetch the book with receipt 4711
}

// A failed step is retried. Final makes the error non-retryable, so that the workflow receives it.
func ExampleStep() {
	buy := func(p *cajun.Process[*purchase], _ *libraryv1.BuyRequest) error {
		_, failure := cajun.Step(p, "pay", func(ctx context.Context, _ string) (string, error) {
			attempt := cajun.AttemptFrom(ctx).Number
			fmt.Println("attempt", attempt)
			err := errors.New("the shop does not answer")
			if attempt == 3 {
				return "", cajun.Final(err)
			}
			return "", err
		})
		return p.Step("report", func(context.Context, string) error {
			fmt.Println(failure)
			return nil
		})
	}

	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, libraryv1cajun.HostPurchase(newPurchase, buyFunc(buy)))
	check(libraryv1cajun.NewPurchasePid(c.Node(0), "17").Buy(t.Context(), &libraryv1.BuyRequest{}))
	c.Advance(time.Hour)
	// Output:
	// attempt 1
	// attempt 2
	// attempt 3
	// unknown: the shop does not answer
}

// Two workflows wait up to a week for an approval. The handler Approve signals it by setting the field that they wait for.
func ExampleWait() {
	const week = 7 * 24 * time.Hour
	buy := func(p *cajun.Process[*purchase], r *libraryv1.BuyRequest) error {
		librarian, ok := cajun.Wait(p, "approval", week, func(a *purchase) (string, bool) {
			return a.state.GetApprovedBy(), a.state.GetApprovedBy() != ""
		})
		return p.Step("report", func(context.Context, string) error {
			if ok {
				fmt.Println(librarian, "has approved", r.GetTitle())
			} else {
				fmt.Println("nobody has approved", r.GetTitle())
			}
			return nil
		})
	}

	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, libraryv1cajun.HostPurchase(newPurchase, buyFunc(buy)))
	first := libraryv1cajun.NewPurchasePid(c.Node(0), "17")
	second := libraryv1cajun.NewPurchasePid(c.Node(0), "18")
	check(first.Buy(t.Context(), &libraryv1.BuyRequest{Title: "Emma"}))
	check(second.Buy(t.Context(), &libraryv1.BuyRequest{Title: "Ulysses"}))
	c.Advance(time.Hour)
	must(second.Approve(t.Context(), &libraryv1.ApproveRequest{Librarian: "carol"}))
	c.Advance(week)
	// Output:
	// carol has approved Ulysses
	// nobody has approved Emma
}

// A workflow waits for an approval, or for an offer to expire. The offer expires first.
func ExampleFirst() {
	buy := func(p *cajun.Process[*purchase], _ *libraryv1.BuyRequest) error {
		winner, err := cajun.First(p, "approval or end of offer",
			func(p *cajun.Process[*purchase]) error {
				cajun.Wait(p, "approval", cajun.NoLimit, func(a *purchase) (string, bool) {
					return a.state.GetApprovedBy(), a.state.GetApprovedBy() != ""
				})
				return nil
			},
			func(p *cajun.Process[*purchase]) error {
				p.SleepUntil("end of offer", p.Started().Add(48*time.Hour))
				return nil
			})
		if err != nil {
			return err
		}
		return p.Step("report", func(context.Context, string) error {
			fmt.Println([]string{"approved", "the offer has ended"}[winner])
			return nil
		})
	}

	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, libraryv1cajun.HostPurchase(newPurchase, buyFunc(buy)))
	check(libraryv1cajun.NewPurchasePid(c.Node(0), "17").Buy(t.Context(), &libraryv1.BuyRequest{}))
	c.Advance(72 * time.Hour)
	// Output: the offer has ended
}

// A workflow asks three dealers, at most two concurrently. Each branch sets its own element of a slice.
func ExampleAll() {
	dealers := []string{"Ash", "Birch", "Chestnut"}
	buy := func(p *cajun.Process[*purchase], _ *libraryv1.BuyRequest) error {
		prices := make([]int, len(dealers))
		var branches []func(*cajun.Process[*purchase]) error
		for i, name := range dealers {
			branches = append(branches, func(p *cajun.Process[*purchase]) (err error) {
				prices[i], err = cajun.Step(p, "ask "+name, func(context.Context, string) (int, error) { return 100 * len(name), nil })
				return err
			})
		}
		if err := cajun.All(p, "prices", 2, branches...); err != nil {
			return err
		}
		return p.Step("report", func(context.Context, string) error {
			fmt.Println(prices)
			return nil
		})
	}

	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, libraryv1cajun.HostPurchase(newPurchase, buyFunc(buy)))
	check(libraryv1cajun.NewPurchasePid(c.Node(0), "17").Buy(t.Context(), &libraryv1.BuyRequest{}))
	c.Advance(time.Hour)
	// Output: [300 500 800]
}

// dealer implements the service Dealer of examples/proto/library/v1/library.proto. It needs a day for an offer.
type dealer struct{}

func newDealer(*cajun.Self) (dealer, error) { return dealer{}, nil }

func (dealer) Quote(p *cajun.Process[dealer], _ *libraryv1.BuyRequest) (*libraryv1.Offer, error) {
	p.Sleep("search", 24*time.Hour)
	return &libraryv1.Offer{Cents: 1250}, nil
}

// A workflow waits for the reply of a child workflow in another actor.
//
//	rpc Quote(BuyRequest) returns (Offer) {
//	  option (cajun.v1.method) = {process: true};
//	}
func ExampleAwait() {
	buy := func(p *cajun.Process[*purchase], r *libraryv1.BuyRequest) error {
		offer, err := cajun.Await(p, "offer", libraryv1cajun.NewDealerPid(p, "Ash").Quote, r)
		if err != nil {
			return err
		}
		return p.Step("report", func(context.Context, string) error {
			fmt.Println(r.GetTitle(), "costs", offer.GetCents())
			return nil
		})
	}

	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, libraryv1cajun.HostPurchase(newPurchase, buyFunc(buy)), libraryv1cajun.HostDealer(newDealer, dealer{}))
	check(libraryv1cajun.NewPurchasePid(c.Node(0), "17").Buy(t.Context(), &libraryv1.BuyRequest{Title: "Emma"}))
	c.Advance(48 * time.Hour)
	// Output: Emma costs 1250
}

// A purchase is cancelled while it waits for the delivery. Its compensation refunds the payment.
func ExampleProcess_Compensate() {
	say := func(text string) func(context.Context, string) error {
		return func(context.Context, string) error {
			fmt.Println(text)
			return nil
		}
	}
	buy := func(p *cajun.Process[*purchase], _ *libraryv1.BuyRequest) error {
		p.Compensate(func(p *cajun.Process[*purchase]) error { return p.Step("refund", say("get the money back")) })
		if err := p.Step("pay", say("pay")); err != nil {
			return err
		}
		p.Sleep("delivery", 3*24*time.Hour)
		return p.Step("fetch", say("fetch the book"))
	}

	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, libraryv1cajun.HostPurchase(newPurchase, buyFunc(buy)))
	order := libraryv1cajun.NewPurchasePid(c.Node(0), "17")
	check(order.Buy(t.Context(), &libraryv1.BuyRequest{}))
	c.Advance(time.Hour)
	check(cajun.Cancel(t.Context(), order.Buy))
	c.Advance(7 * 24 * time.Hour)
	// Output:
	// pay
	// get the money back
}
