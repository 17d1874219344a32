//go:build slow

package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/examples/bank/demo"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
)

// inBubble runs a test with a bank in fake time.
func inBubble(t *testing.T, p demo.Plan, test func(*testing.T, *cajuntest.Cluster, demo.Teller)) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 3, hostBank())
		tl := demo.Teller{Plan: p, Node: c.Client()}
		if err := tl.Open(t.Context()); err != nil {
			t.Fatal(err)
		}
		test(t, c, tl)
	})
}

// patient is the timeout of a client that lets an attempt end.
const patient = 5 * time.Second

func newClient(c *cajuntest.Cluster, p demo.Plan, attemptTimeout time.Duration) *demo.Client {
	return &demo.Client{
		Bank: bank(), Plan: p, Node: c.Client(), AttemptTimeout: attemptTimeout,
		Logger: slog.New(slog.DiscardHandler), Tell: func(uint64) {},
	}
}

// TestOrders checks the answer to an order and its effects. An order that is refused
// at the second account has to undo the withdrawal and the receipt, too.
func TestOrders(t *testing.T) {
	from := demo.AccountKey(0)
	to := demo.AccountKey(1)
	for name, test := range map[string]struct {
		from, to string
		cents    int64
		want     demo.Answer
	}{
		"some money":  {from, to, 100, demo.AnswerDone},
		"all money":   {from, to, demo.OpeningCents, demo.AnswerDone},
		"too much":    {from, to, demo.OpeningCents + 1, demo.AnswerRefused},
		"to nobody":   {from, demo.Nobody, 100, demo.AnswerRefused},
		"from nobody": {demo.Nobody, to, 100, demo.AnswerRefused},
	} {
		for _, atomically := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s/atomically=%t", name, atomically), func(t *testing.T) {
				inBubble(t, demo.Plan{Accounts: 2, Clients: 1}, func(t *testing.T, c *cajuntest.Cluster, tl demo.Teller) {
					if err := tl.StopInterest(t.Context()); err != nil {
						t.Fatal(err)
					}
					customer := newClient(c, tl.Plan, patient)
					o := demo.Order{Number: 1, From: test.from, To: test.to, Cents: test.cents, Atomically: atomically}
					for range 3 { // a repeat gets the same answer and has no effect
						if a, err := customer.Submit(t.Context(), o); a != test.want || err != nil {
							t.Fatalf("the answer is %q, %v; want %q", a, err, test.want)
						}
					}
					sleep.For(t.Context(), time.Minute)
					accounts, err1 := tl.Accounts(t.Context())
					inboxes, err2 := tl.Inboxes(t.Context())
					if err := errors.Join(err1, err2); err != nil {
						t.Fatal(err)
					}
					want := map[string]int64{from: demo.OpeningCents, to: demo.OpeningCents, demo.Nobody: 0}
					var notified []uint64
					if test.want == demo.AnswerDone {
						want[test.from] -= test.cents
						want[test.to] += test.cents
						notified = []uint64{1}
					}
					for key, cents := range want {
						if got := accounts[key].GetCents(); got != cents || (!slices.Equal(inboxes[key], notified) && key != demo.Nobody) {
							t.Errorf("%s has %d cents and the notifications %v; want %d and %v", key, got, inboxes[key], cents, notified)
						}
					}
				})
			})
		}
	}
}

func TestInterest(t *testing.T) {
	inBubble(t, demo.Plan{Accounts: 2, Clients: 1}, func(t *testing.T, _ *cajuntest.Cluster, tl demo.Teller) {
		sleep.For(t.Context(), 10*demo.InterestEvery+demo.InterestEvery/2)
		if err := tl.StopInterest(t.Context()); err != nil {
			t.Fatal(err)
		}
		sleep.For(t.Context(), 10*demo.InterestEvery)
		accounts, err := tl.Accounts(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		const each = demo.OpeningCents / interestPart // the interest is too small to get interest itself
		for _, key := range []string{demo.AccountKey(0), demo.AccountKey(1)} {
			if a := accounts[key]; len(a.GetTicks()) != 10 || a.GetInterestReceived() != 10*each || a.GetCents() != demo.OpeningCents+10*each {
				t.Errorf("%s had %d ticks, %d cents of interest, and has %d", key, len(a.GetTicks()), a.GetInterestReceived(), a.GetCents())
			}
		}
		if got := accounts[treasury].GetCents(); got != demo.OpeningCents-20*each {
			t.Errorf("the treasury has %d cents", got)
		}
	})
}

func TestAccountsOpenOnce(t *testing.T) {
	inBubble(t, demo.Plan{Accounts: 2, Clients: 1}, func(t *testing.T, _ *cajuntest.Cluster, tl demo.Teller) {
		if err := tl.Open(t.Context()); connect.CodeOf(err) != connect.CodeAlreadyExists {
			t.Errorf("accounts were opened a second time: %v", err)
		}
	})
}

// fakeAccount counts the interest that it is asked for. Its other methods are
// Unimplemented.
type fakeAccount struct {
	bankv1cajun.UnimplementedAccount
	interest int64
}

func (f *fakeAccount) PayInterest(_ context.Context, req *bankv1.PayInterestRequest) error {
	f.interest += req.GetCents()
	return nil
}

// TestInterestWithFake calls a handler without a node. A handler that uses rows needs one.
func TestInterestWithFake(t *testing.T) {
	payer := new(fakeAccount)
	a := &account{key: "alice", state: &bankv1.AccountState{Cents: 5 * interestPart},
		account: func(string) bankv1cajun.Account { return payer }}
	if err := a.AccrueInterest(t.Context(), &bankv1.AccrueInterestRequest{}); err != nil {
		t.Fatal(err)
	}
	if payer.interest != 5 || a.state.GetInterestDue() != 5 {
		t.Errorf("the treasury was asked for %d cents, and %d are due", payer.interest, a.state.GetInterestDue())
	}
}

// TestBankSurvivesKills runs the whole example without processes: clients, kills, and the audit.
// The slow network loses and repeats messages, so that the kills interrupt calls. Clients with a
// short timeout retry calls that still run.
func TestBankSurvivesKills(t *testing.T) {
	p := demo.Plan{Seed: 3, Accounts: 6, Clients: 4}
	for name, attemptTimeout := range map[string]time.Duration{"patient": patient, "impatient": 40 * time.Millisecond} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, p, func(t *testing.T, c *cajuntest.Cluster, tl demo.Teller) {
				opened := time.Now().Add(-time.Minute)
				dir := t.TempDir()
				c.Faults(link.Faults{Seed: 1, Loss: 0.01, Duplicate: 0.05, Reorder: 0.05, Delay: 20 * time.Millisecond})
				runWhileNodesDie(t, c, p, dir, attemptTimeout)
				var r demo.Report
				if err := tl.Close(t.Context(), dir, opened, &r); err != nil {
					t.Fatal(err)
				}
				// Impatient clients make few orders, and there may be enough money for all of them.
				if err := r.SetVerdict(); err != nil || (r.Orders.Refused == 0 && name == "patient") {
					t.Errorf("%v: %+v", err, r)
				}
			})
		})
	}
}

// runWhileNodesDie runs the clients, and kills each node a few times.
func runWhileNodesDie(t *testing.T, c *cajuntest.Cluster, p demo.Plan, dir string, attemptTimeout time.Duration) {
	all, err := newClient(c, p, attemptTimeout).Copies(dir, 0, p.Clients)
	if err != nil {
		t.Fatal(err)
	}
	enough, cancel := context.WithCancel(t.Context())
	served := make(chan error, 1) // the test may end before it reads the result
	go func() { served <- demo.RunClients(t.Context(), enough, all) }()
	for i := range 9 {
		sleep.For(t.Context(), time.Second)
		c.Kill(i % 3)
		c.Restart(i % 3)
		if wrong, err := (demo.Teller{Plan: p, Node: all[0].Node}).CompareEntries(t.Context()); len(wrong) > 0 || err != nil {
			t.Errorf("the entries after kill %d: %q, %v", i, wrong, err)
		}
	}
	cancel()
	if err := <-served; err != nil {
		t.Fatal(err)
	}
}
