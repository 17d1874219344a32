package main

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cajuntest"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/examples/internal/wait"
	"github.com/cajun-go/cajun/internal/test/bubble"
	"github.com/cajun-go/cajun/link"
)

// inBubble runs a test with a bank in fake time.
func inBubble(t *testing.T, p plan, test func(*testing.T, *cajuntest.Cluster, teller)) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 3, hostBank())
		tl := teller{plan: p, node: c.Client()}
		if err := tl.open(t.Context()); err != nil {
			t.Fatal(err)
		}
		test(t, c, tl)
	})
}

// TestOrders checks the answer to an order and its effects. An order that is refused
// at the second account has to undo the withdrawal and the receipt, too.
func TestOrders(t *testing.T) {
	from, to := accountKey(0), accountKey(1)
	for name, test := range map[string]struct {
		from, to string
		cents    int64
		want     answer
	}{
		"some money":  {from, to, 100, answerDone},
		"all money":   {from, to, openingCents, answerDone},
		"too much":    {from, to, openingCents + 1, answerRefused},
		"to nobody":   {from, nobody, 100, answerRefused},
		"from nobody": {nobody, to, 100, answerRefused},
	} {
		for _, atomically := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s/atomically=%t", name, atomically), func(t *testing.T) {
				inBubble(t, plan{accounts: 2, clients: 1}, func(t *testing.T, c *cajuntest.Cluster, tl teller) {
					if err := tl.stopInterest(t.Context()); err != nil {
						t.Fatal(err)
					}
					customer := &client{node: c.Client(), attemptTimeout: attemptTimeout, logger: settings{}.logger()}
					for range 3 { // a repeat gets the same answer and has no effect
						if a, err := customer.submit(t.Context(), order{1, test.from, test.to, test.cents, atomically}); a != test.want || err != nil {
							t.Fatalf("the answer is %q, %v; want %q", a, err, test.want)
						}
					}
					wait.For(t.Context(), time.Minute)
					e, err := tl.collect(t.Context(), nil)
					if err != nil {
						t.Fatal(err)
					}
					want := map[string]int64{from: openingCents, to: openingCents, nobody: 0}
					var notified []uint64
					if test.want == answerDone {
						want[test.from] -= test.cents
						want[test.to] += test.cents
						notified = []uint64{1}
					}
					for key, cents := range want {
						if got := e.accounts[key].GetCents(); got != cents || !slices.Equal(e.inboxes[key], notified) && key != nobody {
							t.Errorf("%s has %s and the notifications %v; want %s and %v", key, money(got), e.inboxes[key], money(cents), notified)
						}
					}
				})
			})
		}
	}
}

func TestInterest(t *testing.T) {
	inBubble(t, plan{accounts: 2, clients: 1}, func(t *testing.T, _ *cajuntest.Cluster, tl teller) {
		wait.For(t.Context(), 10*interestEvery+interestEvery/2)
		if err := tl.stopInterest(t.Context()); err != nil {
			t.Fatal(err)
		}
		wait.For(t.Context(), 10*interestEvery)
		accounts, err := tl.accounts(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		const each = openingCents / interestPart // the interest is too small to get interest itself
		for _, key := range tl.plan.customers() {
			if a := accounts[key]; len(a.GetTicks()) != 10 || a.GetInterestReceived() != 10*each || a.GetCents() != openingCents+10*each {
				t.Errorf("%s had %d ticks, %d cents of interest, and has %d", key, len(a.GetTicks()), a.GetInterestReceived(), a.GetCents())
			}
		}
		if got := accounts[treasury].GetCents(); got != openingCents-20*each {
			t.Errorf("the treasury has %d cents", got)
		}
	})
}

func TestAccountsOpenOnce(t *testing.T) {
	inBubble(t, plan{accounts: 2, clients: 1}, func(t *testing.T, _ *cajuntest.Cluster, tl teller) {
		if err := tl.open(t.Context()); connect.CodeOf(err) != connect.CodeAlreadyExists {
			t.Errorf("accounts were opened a second time: %v", err)
		}
	})
}

// fakeAccount counts the interest that it receives. Its other methods are
// Unimplemented.
type fakeAccount struct {
	bankv1cajun.UnimplementedAccount
	interest int64
}

func (f *fakeAccount) ReceiveInterest(_ context.Context, req *bankv1.ReceiveInterestRequest) error {
	f.interest += req.GetCents()
	return nil
}

// TestTreasuryWithFake calls a handler without a node.
func TestTreasuryWithFake(t *testing.T) {
	alice := new(fakeAccount)
	a := &account{state: new(bankv1.AccountState), account: func(string) bankv1cajun.Account { return alice }}
	if err := a.PayInterest(t.Context(), &bankv1.PayInterestRequest{Account: "alice", Cents: 5}); err != nil {
		t.Fatal(err)
	}
	if alice.interest != 5 || a.state.GetCents() != -5 {
		t.Errorf("alice got %d cents, and the treasury has %d", alice.interest, a.state.GetCents())
	}
}

// TestBankSurvivesKills runs the whole example without processes: clients, kills, and the audit.
// The slow network loses and repeats messages, so that the kills interrupt calls. Clients with a
// short timeout retry calls that still run.
func TestBankSurvivesKills(t *testing.T) {
	p := plan{seed: 3, accounts: 6, clients: 4}
	for name, attemptTimeout := range map[string]time.Duration{"patient": attemptTimeout, "impatient": 40 * time.Millisecond} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, p, func(t *testing.T, c *cajuntest.Cluster, tl teller) {
				opened, dir := time.Now().Add(-time.Minute), t.TempDir()
				c.Faults(link.Faults{Seed: 1, Loss: 0.01, Duplicate: 0.05, Reorder: 0.05, Delay: 20 * time.Millisecond})
				runWhileNodesDie(t, c, p, dir, attemptTimeout)
				r := newReport(settings{})
				if err := tl.close(t.Context(), dir, opened, &r); err != nil {
					t.Fatal(err)
				}
				// Impatient clients make few orders, and there may be enough money for all of them.
				if err := r.setVerdict(); err != nil || r.Orders.Refused == 0 && name == "patient" {
					t.Errorf("%v: %+v", err, r)
				}
			})
		})
	}
}

// runWhileNodesDie runs the clients, and kills each node a few times.
func runWhileNodesDie(t *testing.T, c *cajuntest.Cluster, p plan, dir string, attemptTimeout time.Duration) {
	var all []*client
	for i := range p.clients {
		orders, err := openOrderLog(dir, i)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, &client{
			plan: p, index: i, node: c.Client(), orders: orders, attemptTimeout: attemptTimeout,
			logger: settings{}.logger(), tell: func(uint64) {},
		})
	}
	enough, cancel := context.WithCancel(t.Context())
	served := make(chan error, 1) // the test may end before it reads the result
	go func() { served <- runClients(t.Context(), enough, all) }()
	for i := range 9 {
		wait.For(t.Context(), time.Second)
		c.Kill(i % 3)
		c.Restart(i % 3)
	}
	cancel()
	if err := <-served; err != nil {
		t.Fatal(err)
	}
}
