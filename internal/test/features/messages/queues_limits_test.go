package messages

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/extend"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

type (
	limits   = cajun.QueueLimits
	methodOf = func(queuesv1cajun.WorkerPid) jobMethod
)

// settingLimits returns the code of a handler that sets the limits of one of its queues.
func settingLimits(of methodOf, l limits) func(context.Context, *queues.Worker) error {
	return func(ctx context.Context, a *queues.Worker) error { return cajun.QueueOf(of(a.Pid)).SetLimits(ctx, l) }
}

func (w workers) limit(of methodOf, l limits) {
	w.Helper()
	w.Must(w.handle("w", settingLimits(of, l)))
}

func (w queueClient) wantLimits(of jobMethod, want limits) {
	w.Helper()
	if got, err := cajun.QueueOf(of).Limits(w.TB.Context()); got != want {
		w.Fatalf("the limits are %+v, %v, want %+v", got, err, want)
	}
}

// wantRuns lets some time pass, and counts all runs of a method so far.
func (w workers) wantRuns(after time.Duration, method string, want int) {
	w.Helper()
	w.Advance(after)
	if len(w.Runs(method)) != want {
		w.Fatalf("%s has %d runs, want %d", method, len(w.Runs(method)), want)
	}
}

func TestOwnRateTakesEffectAtOnce(t *testing.T) {
	for name, of := range map[string]methodOf{
		"Rated":        func(p queuesv1cajun.WorkerPid) jobMethod { return p.Rated },
		"RatedProcess": func(p queuesv1cajun.WorkerPid) jobMethod { return p.RatedProcess },
	} {
		t.Run(name, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				w.fill(of, 1, 100)
				w.wantRuns(time.Second, name, 5)
				w.limit(of, limits{Rate: 12, Per: time.Minute})
				w.wantRuns(time.Second, name, 12) // the first five count
				w.limit(of, limits{Rate: 14, Per: time.Hour})
				w.wantRuns(10*time.Minute, name, 14)
				w.crashOwner()
				w.limit(of, limits{Rate: 2, Per: time.Hour})
				w.wantRuns(49*time.Minute, name, 14)
				w.wantRuns(30*time.Minute, name, 16)
				w.limit(of, limits{})
				w.wantRuns(time.Second, name, 21)
			})
		})
	}
}

// The actor has stored a grant for further attempts when one of them lowers the rate.
func TestLowerRateEndsTheGrant(t *testing.T) {
	withWorkers(t, func(w workers) {
		rated := func(p queuesv1cajun.WorkerPid) jobMethod { return p.Rated }
		w.Change(func(c *queues.Code) {
			c.Job = func(ctx context.Context, r queues.Run) error {
				if r.Number != 40 {
					return nil
				}
				return cajun.QueueOf(w.worker.Rated).SetLimits(ctx, limits{Rate: 42, Per: time.Hour})
			}
		})
		w.limit(rated, limits{Rate: 1000, Per: time.Hour})
		w.fill(rated, 1, 200)
		w.wantRuns(time.Minute, "Rated", 42)
	})
}

func TestLowerAtOnceLetsProcessesEnd(t *testing.T) {
	for name, c := range map[string]struct {
		then limits
		want int
	}{"own": {limits{AtOnce: 2}, 2}, "option": {limits{}, 4}} {
		t.Run(name, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				w.Change(func(c *queues.Code) {
					c.Process = func(p *cajun.Process[*queues.Worker], job *queuesv1.Job) error {
						if n := job.GetNumber(); n <= 6 { // the last one ends first
							p.Sleep("work", time.Duration(7-n)*time.Hour)
						} else {
							p.Sleep("work", day)
						}
						return nil
					}
				})
				w.fill(parallel, 1, 20)
				w.Advance(0)
				w.limit(parallel, limits{AtOnce: 6})
				w.Advance(time.Minute)
				w.limit(parallel, c.then)
				w.wantLimits(w.worker.Parallel, limits{AtOnce: c.want})
				for ended := 1; ended <= 6; ended++ {
					w.Advance(time.Hour)
					w.wantDoneInAnyOrder(span(int64(7-ended), 6)...)
					if s := w.status(w.worker.Parallel); s.Started != max(6-ended, c.want) {
						w.Fatalf("the status after %d ends: %+v", ended, s)
					}
					if ended == 1 {
						w.crashOwner()
					}
				}
			})
		})
	}
}

func TestLimitsAreStoredOrUndoneWithTheirTurn(t *testing.T) {
	own := limits{AtOnce: 9, Rate: 3, Per: time.Second}
	set := settingLimits(parallel, own)
	for name, run := range map[string]func(w workers, end error){
		"handler": func(w workers, end error) {
			_ = w.handle("w", func(ctx context.Context, a *queues.Worker) error { return errors.Join(set(ctx, a), end) })
		},
		"called actor": func(w workers, end error) {
			for _, root := range strings.Split("abcdefgh", "") { // on both nodes
				_ = w.handle(root, func(ctx context.Context, a *queues.Worker) error {
					if a.Key() == "w" {
						return set(ctx, a)
					}
					_, err := queuesv1cajun.NewWorkerPid(a, "w").Run(ctx, job(0))
					return errors.Join(err, end)
				})
			}
		},
		"process": func(w workers, end error) {
			w.Change(func(c *queues.Code) {
				c.Process = func(p *cajun.Process[*queues.Worker], _ *queuesv1.Job) error {
					_ = p.Turn("set", func(ctx context.Context, a *queues.Worker) error { return errors.Join(set(ctx, a), end) })
					return nil
				}
			})
			w.send(w.worker.Parallel, 1)
			w.Advance(0)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				run(w, cajun.Final(errAway))
				w.wantLimits(w.worker.Parallel, limits{AtOnce: 4})
				run(w, nil)
				w.wantLimits(w.worker.Parallel, own)
				w.crashOwner()
				w.wantLimits(w.worker.Parallel, own)
				w.wantLimits(queuesv1cajun.NewWorkerPid(w.client, "a").Parallel, limits{AtOnce: 4})
			})
		})
	}
}

func TestLimitsKeepAnActorWithoutState(t *testing.T) {
	store := newWatchedStore()
	withWorkers(t, func(w workers) {
		w.limit(parallel, limits{AtOnce: 9})
		w.Advance(9 * day)
		w.wantLimits(w.worker.Parallel, limits{AtOnce: 9})
		w.limit(parallel, limits{})
		w.Advance(9 * day)
		if len(store.names(w.TB)) > 0 {
			w.Fatalf("the store still has %q", store.names(w.TB))
		}
	}, cajun.WithState(store.open()))
}

// limit sets the limits of the first method.
func (w *clerks) limit(l limits) {
	w.Helper()
	w.inActor("w", func(ctx context.Context, c *clerk) error { return cajun.QueueOf(w.to(c, 0)).SetLimits(ctx, l) })
}

func TestLimitsOutliveChangesOfTheOption(t *testing.T) {
	withClerks(t, func(w *clerks) {
		own := limits{AtOnce: 5, Rate: 2, Per: time.Hour}
		w.deploy(queuedProcess(cajun.QueueOptions{}))
		w.limit(own)
		w.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 9, Per: time.Second}))
		w.wantLimits(w.method(0), limits{AtOnce: 1, Rate: 2, Per: time.Hour})
		w.addMany(1, 5)
		w.want(time.Minute, 1, 2)
		w.deploy(rules{isProcess: true})
		w.want(time.Minute, span(1, 5)...)
		w.deploy(queuedProcess(cajun.QueueOptions{AtOnce: 3}))
		w.wantLimits(w.method(0), own)
		w.limit(limits{Rate: 1, Per: time.Second})
		w.wantLimits(w.method(0), limits{AtOnce: 3, Rate: 1, Per: time.Second})
	})
}

func TestLimitsOutliveALateAlias(t *testing.T) {
	for _, setter := range []string{"Old", "New"} {
		t.Run(setter, func(t *testing.T) {
			withClerks(t, func(w *clerks) {
				own := limits{Rate: 2, Per: time.Hour}
				option := new(cajun.QueueOptions)
				for _, name := range []string{"Old", "New"} {
					w.deploy(rules{queue: option, name: name})
					if name == setter {
						w.limit(own)
					}
				}
				w.deploy(rules{queue: option, name: "New", aliases: []string{"Old"}})
				w.wantLimits(w.method(0), own)
				w.addMany(1, 3)
				w.want(time.Minute, 1, 2)
				w.limit(limits{})
				w.want(0, 1, 2, 3)
			})
		})
	}
}

func TestRefusedLimits(t *testing.T) {
	withWorkers(t, func(w workers) {
		for l, reason := range map[limits]string{
			{AtOnce: -1}: "out of range", {AtOnce: 257}: "1 to 256", {Rate: 1}: "both positive", {Per: 1}: "both positive",
			{Rate: -1, Per: 1}: "both positive", {Rate: 1, Per: -1}: "both positive",
		} {
			harness.WantError(w, w.handle("w", settingLimits(parallel, l)), reason)
		}
		two := limits{AtOnce: 2}
		for reason, of := range map[string]methodOf{
			"needs a process":    func(p queuesv1cajun.WorkerPid) jobMethod { return p.Loose },
			"strict_order":       func(p queuesv1cajun.WorkerPid) jobMethod { return p.StrictProcess },
			"option queue":       func(p queuesv1cajun.WorkerPid) jobMethod { return p.Plain },
			"no method of a Pid": func(queuesv1cajun.WorkerPid) jobMethod { return nil },
			"of the same actor":  func(queuesv1cajun.WorkerPid) jobMethod { return queuesv1cajun.NewWorkerPid(w.client, "x").Parallel },
		} {
			harness.WantError(w, w.handle("w", settingLimits(of, two)), reason)
		}
		harness.WantError(w, cajun.QueueOf(w.worker.Parallel).SetLimits(w.TB.Context(), two), "in a handler")
		harness.WantError(w, w.handle("w", func(ctx context.Context, a *queues.Worker) error {
			return errors.Join(a.Delete(ctx), settingLimits(parallel, two)(ctx, a))
		}), "has deleted its actor")
		w.wantLimits(w.worker.Parallel, limits{AtOnce: 4})
		w.Change(func(c *queues.Code) { c.Activate = settingLimits(parallel, two) })
		harness.WantError(w, w.handle("new", settingLimits(parallel, two)), "in a handler")
	})
}

func TestPreviewOfLimits(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.wantDone() // now it has an owner
		node := w.Node(1 - w.Owner(w.worker))
		api := approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node, Operator: func(context.Context) string { return "olga" }}
		w.Change(func(c *queues.Code) { c.Handler = settingLimits(parallel, limits{Rate: 7, Per: time.Minute}) })
		r := &adminv1.CallActorRequest{Kind: queuesv1cajun.WorkerKind, Key: "w", Method: "Run", RequestJson: "{}"}
		shown, err := api.CallActor(w.TB.Context(), r)
		w.Must(err)
		if !strings.Contains(shown.GetEffect().GetText(), "sets the limits of its queue Parallel: 4 at once, rate 7/1m") {
			w.Fatalf("the preview is %v", shown)
		}
		w.wantLimits(w.worker.Parallel, limits{AtOnce: 4})
		r.EffectId = shown.GetEffect().GetId()
		_, err = api.CallActor(w.TB.Context(), r)
		w.Must(err)
		w.wantLimits(w.worker.Parallel, limits{AtOnce: 4, Rate: 7, Per: time.Minute})
	})
}
