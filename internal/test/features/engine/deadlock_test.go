package engine_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
	"github.com/cajun-go/cajun/link"
)

// readingOutside returns a body that reads a counter at AT_MOST_ONCE.
func readingOutside(key string) body {
	return func(ctx context.Context, from cajun.Caller) error {
		_, err := counterFrom(from, key).Get(ctx, &probev1.GetRequest{})
		return err
	}
}

// wantDeadlock checks that an error names the actors of a deadlock.
func wantDeadlock(t *testing.T, err error, keys ...string) {
	t.Helper()
	if connect.CodeOf(err) != connect.CodeFailedPrecondition {
		t.Fatalf("got %v, want the error of a deadlock", err)
	}
	wantOutcome(t, err, cajun.OutcomeOf(err), append(keys, "is in a deadlock")...)
}

// TestDeadlockOfTransactions lets two transactions change one actor each, and read the other one outside of the transaction.
func TestDeadlockOfTransactions(t *testing.T) {
	for name, detach := range map[string]func(context.Context) context.Context{
		"own context": func(ctx context.Context) context.Context { return ctx }, "context without end": context.WithoutCancel,
	} {
		t.Run(name, func(t *testing.T) {
			inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
				a := s.at(1, "a")
				b := s.at(2, "b")
				crosswise := func(write, read string) func() error {
					return func() error {
						return transact(func(ctx context.Context, from cajun.Caller) error {
							if err := s.add(ctx, from, write, 1, nil); err != nil {
								return err
							}
							<-time.After(5 * time.Millisecond)
							return readingOutside(read)(detach(ctx), from)
						})
					}
				}
				s.allSucceed(200*time.Millisecond, crosswise(a, b), crosswise(b, a))
				s.wantSum(a, 1)
				s.wantSum(b, 1)
			})
		})
	}
}

// TestDeadlockWithoutTransactions lets three handlers call each other at AT_MOST_ONCE. None may run again, so one call fails.
func TestDeadlockWithoutTransactions(t *testing.T) {
	inScene(t, 3, func(t *testing.T, s *scene) {
		keys := []string{s.at(0, "a"), s.at(1, "b"), s.at(2, "c")}
		var calls []func() error
		for i, key := range keys {
			calls = append(calls, func() error {
				return s.addOutside(testContext(t), s.Node(0), key, 1, detached(5*time.Millisecond, readingOutside(keys[(i+1)%3])))
			})
		}
		errs, took := together(calls...)
		failed := 0
		for _, err := range errs {
			if err != nil {
				failed++
				wantDeadlock(t, err, keys...)
			}
		}
		if failed != 1 || took > time.Second {
			t.Errorf("%d calls have failed after %v, want one within a second", failed, took)
		}
	})
}

// TestDeadlockOfOneTransaction changes x, and then waits for something outside of the transaction that needs x.
func TestDeadlockOfOneTransaction(t *testing.T) {
	for name, needs := range map[string]func(s *scene, x, y string) body{
		"call": func(s *scene, x, y string) body {
			return func(ctx context.Context, from cajun.Caller) error {
				return s.addOutside(ctx, from, y, 1, s.adding(x, 1))
			}
		},
		"stream": func(_ *scene, x, _ string) body {
			return func(ctx context.Context, from cajun.Caller) error {
				_, err := counterFrom(from, x).Watch(ctx, &probev1.GetRequest{})
				return err
			}
		},
		"OnActivate": func(s *scene, x, _ string) body {
			s.hook = func(ctx context.Context, self *cajun.Self) error {
				if self.Key() != "new" {
					return nil
				}
				return readingOutside(x)(ctx, self)
			}
			return s.adding("new", 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
				x := s.at(1, "x")
				y := s.at(2, "y")
				next := needs(s, x, y)
				errs, took := together(func() error {
					return transact(func(ctx context.Context, from cajun.Caller) error {
						return errors.Join(s.add(ctx, from, x, 1, takes(time.Millisecond)), next(ctx, from))
					})
				})
				wantDeadlock(t, errs[0], x, "which has locked it")
				if took > time.Second {
					t.Errorf("the error has come after %v", took)
				}
				s.wantSum(x, 0)
			})
		})
	}
}

// TestDeadlockEndsByItself lets a goroutine's call wait for the lock of its own transaction, which does not wait for the goroutine.
func TestDeadlockEndsByItself(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		x := s.at(1, "x")
		y := s.at(2, "y")
		result := make(chan error, 1)
		s.allSucceed(time.Second, func() error {
			return transact(func(ctx context.Context, from cajun.Caller) error {
				err := s.add(ctx, from, x, 1, takes(time.Millisecond))
				go func() { result <- s.addOutside(context.WithoutCancel(ctx), from, y, 1, s.adding(x, 1)) }()
				<-time.After(300 * time.Millisecond)
				return err
			})
		}, func() error { return receive(t, "the result of the goroutine", result) })
		s.wantSum(x, 2)
	})
}

// TestUnneededLockEnds reads x outside of a transaction that has locked it without a change: for a call that it has given up,
// or for a read in its second run.
func TestUnneededLockEnds(t *testing.T) {
	t.Run("given up", func(t *testing.T) {
		inBothWays(t, 2, func(t *testing.T, s *scene, transact func(body) error) {
			x := s.at(1, "x")
			s.allSucceed(100*time.Millisecond, func() error {
				return transact(func(ctx context.Context, from cajun.Caller) error {
					s.giveUp(ctx, from, 2*time.Millisecond, x, 1000, takes(3*time.Millisecond))
					return s.addOutside(ctx, from, x, 1, nil)
				})
			})
			s.wantSum(x, 1)
		})
	})
	t.Run("read", func(t *testing.T) {
		inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
			x := s.at(1, "x")
			y := s.at(2, "y")
			z := s.at(2, "z")
			runs := 0
			s.allSucceed(300*time.Millisecond, func() error {
				return transact(func(ctx context.Context, from cajun.Caller) error {
					runs++
					sum, err := s.read(ctx, from, x, nil)
					<-time.After(30 * time.Millisecond)
					return errors.Join(err, s.addOutside(ctx, from, y, 0, readingOutside(x)), s.add(ctx, from, z, sum, nil))
				})
			}, s.addAfter(5*time.Millisecond, x, 3))
			s.wantSum(z, 3)
			if runs != 2 {
				t.Errorf("the transaction has run %d times, want 2", runs)
			}
		})
	})
}

// TestDeadlockThroughEarlierTurn calls outside of a transaction whose lock is from the turn before. The handler has done nothing
// wrong, so it runs again in a transaction of its own.
func TestDeadlockThroughEarlierTurn(t *testing.T) {
	inScene(t, 3, func(t *testing.T, s *scene) {
		root := s.at(0, "root")
		x := s.at(1, "x")
		y := s.at(2, "y")
		z := s.at(2, "z")
		call := func(b body) func() error { return func() error { return s.add(testContext(t), s.Node(0), root, 1, b) } }
		s.allSucceed(300*time.Millisecond, call(detached(time.Millisecond, s.adding(x, 1))), call(func(ctx context.Context, from cajun.Caller) error {
			return errors.Join(s.add(ctx, from, z, 1, nil), s.addOutside(ctx, from, y, 0, readingOutside(x)))
		}))
		s.wantSum(root, 2)
	})
}

// TestDeadlockThroughSharedCommit makes the reply to y wait for a commit that waits for the root's next turn, which needs y.
func TestDeadlockThroughSharedCommit(t *testing.T) {
	inScene(t, 3, func(t *testing.T, s *scene) {
		root := s.at(0, "root")
		x := s.at(1, "x")
		y := s.at(2, "y")
		s.allSucceed(time.Second, func() error {
			return s.add(testContext(t), s.Node(0), y, 1, func(ctx context.Context, from cajun.Caller) error {
				return s.addOutside(ctx, from, root, 1, detached(time.Millisecond, s.adding(x, 1)))
			})
		}, func() error { return s.add(testContext(t), s.Node(0), root, 1, s.adding(y, 1)) })
		s.wantSum(root, 2)
		s.wantSum(y, 2)
	})
}

// TestDeadlockAfterPartition cuts Atomically off from its first actor a, after its function has returned. So a gives up its lock,
// and runs an older transaction that needs the second actor.
func TestDeadlockAfterPartition(t *testing.T) {
	inScene(t, 3, func(t *testing.T, s *scene) {
		a := s.at(1, "a")
		b := s.at(2, "b")
		s.allSucceed(6*time.Second, func() error {
			return s.atomically(2, func(ctx context.Context, from cajun.Caller) error {
				<-time.After(50 * time.Millisecond)
				return s.add(ctx, from, a, 10, s.adding(b, 10))
			})
		}, func() error {
			return s.atomically(0, func(ctx context.Context, from cajun.Caller) error {
				defer time.Sleep(30 * time.Millisecond)
				return errors.Join(s.add(ctx, from, a, 1, nil), s.add(ctx, from, b, 1, nil))
			})
		}, func() error {
			<-time.After(20 * time.Millisecond)
			s.Partition(0, 1)
			<-time.After(3 * time.Second)
			s.Heal()
			return nil
		})
		s.wantSum(a, 11)
		s.wantSum(b, 11)
	})
}

// TestDrainAdmitsAtomically drains a node whose running handler waits for a lock of Atomically, which needs that node next.
func TestDrainAdmitsAtomically(t *testing.T) {
	inScene(t, 3, func(t *testing.T, s *scene) {
		leaving := s.at(1, "leaving")
		locked := s.at(2, "locked")
		s.allSucceed(3*time.Second, func() error {
			return s.atomically(0, func(ctx context.Context, from cajun.Caller) error {
				err := s.add(ctx, from, locked, 1, nil)
				<-time.After(time.Second)
				return errors.Join(err, s.add(ctx, from, leaving, 1, nil))
			})
		}, func() error {
			return s.add(testContext(t), s.Node(0), leaving, 10, s.adding(locked, 10))
		}, func() error {
			<-time.After(20 * time.Millisecond)
			return s.Node(1).Drain(testContext(t))
		})
		s.wantSum(leaving, 11)
		s.wantSum(locked, 11)
	})
}

// TestDrainEndsUnderLoad drains a node while transactions of other nodes keep one of its actors busy.
func TestDrainEndsUnderLoad(t *testing.T) {
	inBothWays(t, 2, func(t *testing.T, s *scene, transact func(body) error) {
		shop := s.at(1, "shop")
		var isDrained atomic.Bool
		var sum atomic.Int64
		buy := func() error {
			for began := time.Now(); !isDrained.Load() && time.Since(began) < 5*time.Second; sum.Add(1) {
				err := transact(func(ctx context.Context, from cajun.Caller) error {
					return s.add(ctx, from, shop, 1, takes(30*time.Millisecond))
				})
				if err != nil {
					return err
				}
			}
			return nil
		}
		s.allSucceed(3*time.Second, buy, buy, func() error {
			<-time.After(100 * time.Millisecond)
			defer isDrained.Store(true)
			return s.Node(1).Drain(testContext(t))
		})
		s.wantSum(shop, sum.Load())
	})
}

// TestCallEndsWithItsNode closes a node while the link takes the request of its call. Nobody answers that call.
func TestCallEndsWithItsNode(t *testing.T) {
	wire := newTap()
	inScene(t, 2, func(t *testing.T, s *scene) {
		x := s.at(1, "x")
		sender := s.Node(0)
		wire.watch(func(_ string, f link.Frame) bool {
			if f.Request == nil || f.Request.Key != x {
				return true
			}
			wire.mu.Unlock()
			defer wire.mu.Lock()
			_ = sender.Close()
			return false
		})
		errs, took := together(func() error { return s.addOutside(testContext(t), sender, x, 1, nil) })
		wantOutcome(t, errs[0], guarantee.MaybeExecuted, "closed")
		if took > 10*time.Second {
			t.Errorf("the call has returned after %v", took)
		}
	}, cajun.WithTransport(wire))
}

// TestDeadlockWithSeveralCalls lets a transaction wait for itself through two calls at once. Another run would not help.
func TestDeadlockWithSeveralCalls(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		x := s.at(1, "x")
		y := s.at(2, "y")
		z := s.at(0, "z")
		runs := 0
		errs, took := together(func() error {
			return transact(func(ctx context.Context, from cajun.Caller) error {
				runs++
				audit := func(key string) func() error {
					return func() error { return s.addOutside(ctx, from, key, 0, readingOutside(x)) }
				}
				err := s.add(ctx, from, x, 1, nil)
				errs, _ := together(audit(y), audit(z))
				return errors.Join(err, errs[0], errs[1])
			})
		})
		wantDeadlock(t, errs[0], x)
		if took > time.Second || runs != 1 {
			t.Errorf("the error has come after %v and %d runs", took, runs)
		}
	})
}

// TestDeadlockThroughBroker lets two handlers ask a broker at AT_MOST_ONCE to call the other one. Each run of the broker is in a
// deadlock, so only an error helps, unless the handlers can run again.
func TestDeadlockThroughBroker(t *testing.T) {
	for name, mayRunAgain := range map[string]bool{"handlers": false, "transactions": true} {
		t.Run(name, func(t *testing.T) {
			inScene(t, 3, func(t *testing.T, s *scene) {
				alice := s.at(0, "alice")
				bob := s.at(1, "bob")
				broker := s.at(2, "broker")
				ask := func(own, other string) func() error {
					return func() error {
						return s.add(testContext(t), s.Node(0), own, 1, func(ctx context.Context, from cajun.Caller) (err error) {
							if mayRunAgain {
								err = s.add(ctx, from, "wallet of "+own, 1, nil)
							}
							<-time.After(50 * time.Millisecond)
							return errors.Join(err, s.addOutside(ctx, from, broker, 0, s.adding(other, 1)))
						})
					}
				}
				errs, took := together(ask(alice, bob), ask(bob, alice))
				if err := errors.Join(errs...); took > time.Second || (mayRunAgain && err != nil) {
					t.Errorf("the calls have returned %v after %v", errs, took)
				} else if !mayRunAgain {
					wantDeadlock(t, err, broker)
				}
			})
		})
	}
}

// TestDeadlockThroughMessage locks the stock, for which a message of the shop then waits. The transaction calls the stock again
// through the shop, and that call waits for the message.
func TestDeadlockThroughMessage(t *testing.T) {
	inBothWays(t, 3, func(t *testing.T, s *scene, transact func(body) error) {
		stock := s.at(1, "stock")
		shop := s.at(2, "shop")
		s.allSucceed(time.Second, func() error {
			return transact(func(ctx context.Context, from cajun.Caller) error {
				err := s.add(ctx, from, stock, 1, nil)
				<-time.After(50 * time.Millisecond)
				return errors.Join(err, s.add(ctx, from, shop, 0, s.adding(stock, 1)))
			})
		}, func() error {
			return s.add(testContext(t), s.Node(0), shop, 0, func(ctx context.Context, from cajun.Caller) error {
				return counterFrom(from, stock).NoteOnce(ctx, &probev1.AddRequest{Amount: 10})
			})
		})
		s.wantSum(stock, 12)
	})
}

// TestOppositeTransfersAtOnce begins many transfers in both directions. Their time must grow with their number, and not with its
// square.
func TestOppositeTransfersAtOnce(t *testing.T) {
	l := &dryrun.Lab{}
	inScene(t, 3, func(t *testing.T, s *scene) {
		accounts := []labv1cajun.AccountPid{labv1cajun.NewAccountPid(s.Node(0), "a"), labv1cajun.NewAccountPid(s.Node(0), "b")}
		var transfers []func() error
		for i := range 100 {
			transfers = append(transfers, func() error {
				return s.atomically(0, func(ctx context.Context, _ cajun.Caller) error {
					ctx = cajun.WithLevel(ctx, guarantee.ExactlyOnce)
					_, first := accounts[i%2].Deposit(ctx, &labv1.PayRequest{Cents: -1})
					<-time.After(5 * time.Millisecond)
					_, second := accounts[1-i%2].Deposit(ctx, &labv1.PayRequest{Cents: 1})
					return errors.Join(first, second)
				})
			})
		}
		s.allSucceed(5*time.Second, transfers...)
	}, l.Host())
}
