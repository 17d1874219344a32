package queues_test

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
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

type (
	limits   = cajun.QueueLimits
	methodOf = func(queuesv1cajun.WorkerPid) method
)

// setting returns the code of a handler that sets the limits of one of its queues.
func setting(of methodOf, l limits) func(context.Context, *queues.Worker) error {
	return func(ctx context.Context, a *queues.Worker) error { return cajun.QueueOf(of(a.Pid)).SetLimits(ctx, l) }
}

func (w world) limit(of methodOf, l limits) { w.t.Helper(); w.check(w.handle("w", setting(of, l))) }

func (w world) wantLimits(of method, want limits) {
	w.t.Helper()
	if got, err := cajun.QueueOf(of).Limits(w.t.Context()); got != want {
		w.t.Fatalf("the limits are %+v, %v, want %+v", got, err, want)
	}
}

// wantRuns lets some time pass, and counts all runs of a method so far.
func (w world) wantRuns(after time.Duration, method string, want int) {
	w.t.Helper()
	w.Advance(after)
	if len(w.Runs(method)) != want {
		w.t.Fatalf("%s has %d runs, want %d", method, len(w.Runs(method)), want)
	}
}

func TestOwnRateTakesEffectAtOnce(t *testing.T) {
	for name, of := range map[string]methodOf{
		"Rated":        func(p queuesv1cajun.WorkerPid) method { return p.Rated },
		"RatedProcess": func(p queuesv1cajun.WorkerPid) method { return p.RatedProcess },
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				w.fill(of, 1, 100)
				w.wantRuns(time.Second, name, 5)
				w.limit(of, limits{Rate: 12, Per: time.Minute})
				w.wantRuns(time.Second, name, 12) // the first five count
				w.limit(of, limits{Rate: 14, Per: time.Hour})
				w.wantRuns(10*time.Minute, name, 14)
				w.crash()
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
	inWorld(t, func(w world) {
		rated := func(p queuesv1cajun.WorkerPid) method { return p.Rated }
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
			inWorld(t, func(w world) {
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
						w.t.Fatalf("the status after %d ends: %+v", ended, s)
					}
					if ended == 1 {
						w.crash()
					}
				}
			})
		})
	}
}

func TestLimitsAreStoredOrUndoneWithTheirTurn(t *testing.T) {
	own := limits{AtOnce: 9, Rate: 3, Per: time.Second}
	set := setting(parallel, own)
	for name, run := range map[string]func(w world, end error){
		"handler": func(w world, end error) {
			_ = w.handle("w", func(ctx context.Context, a *queues.Worker) error { return errors.Join(set(ctx, a), end) })
		},
		"called actor": func(w world, end error) {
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
		"process": func(w world, end error) {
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
			inWorld(t, func(w world) {
				run(w, cajun.Final(errAway))
				w.wantLimits(w.worker.Parallel, limits{AtOnce: 4})
				run(w, nil)
				w.wantLimits(w.worker.Parallel, own)
				w.crash()
				w.wantLimits(w.worker.Parallel, own)
				w.wantLimits(queuesv1cajun.NewWorkerPid(w.client, "a").Parallel, limits{AtOnce: 4})
			})
		})
	}
}

func TestLimitsKeepAnActorWithoutState(t *testing.T) {
	store := newWatchedStore()
	inWorld(t, func(w world) {
		w.limit(parallel, limits{AtOnce: 9})
		w.Advance(9 * day)
		w.wantLimits(w.worker.Parallel, limits{AtOnce: 9})
		w.limit(parallel, limits{})
		w.Advance(9 * day)
		if len(store.names(w.t)) > 0 {
			w.t.Fatalf("the store still has %q", store.names(w.t))
		}
	}, cajun.WithState(store.open()))
}

// limit sets the limits of the first method.
func (s *site) limit(l limits) {
	s.t.Helper()
	s.inActor("w", func(ctx context.Context, c *clerk) error { return cajun.QueueOf(s.to(c, 0)).SetLimits(ctx, l) })
}

func TestLimitsOutliveChangesOfTheOption(t *testing.T) {
	atSite(t, func(s *site) {
		own := limits{AtOnce: 5, Rate: 2, Per: time.Hour}
		s.deploy(queuedProcess(cajun.QueueOptions{}))
		s.limit(own)
		s.deploy(queuedProcess(cajun.QueueOptions{StrictOrder: true, Rate: 9, Per: time.Second}))
		s.wantLimits(s.method(0), limits{AtOnce: 1, Rate: 2, Per: time.Hour})
		s.addMany(1, 5)
		s.want(time.Minute, 1, 2)
		s.deploy(rules{isProcess: true})
		s.want(time.Minute, span(1, 5)...)
		s.deploy(queuedProcess(cajun.QueueOptions{AtOnce: 3}))
		s.wantLimits(s.method(0), own)
		s.limit(limits{Rate: 1, Per: time.Second})
		s.wantLimits(s.method(0), limits{AtOnce: 3, Rate: 1, Per: time.Second})
	})
}

func TestLimitsOutliveALateAlias(t *testing.T) {
	for _, setter := range []string{"Old", "New"} {
		t.Run(setter, func(t *testing.T) {
			atSite(t, func(s *site) {
				own := limits{Rate: 2, Per: time.Hour}
				option := new(cajun.QueueOptions)
				for _, name := range []string{"Old", "New"} {
					s.deploy(rules{queue: option, name: name})
					if name == setter {
						s.limit(own)
					}
				}
				s.deploy(rules{queue: option, name: "New", aliases: []string{"Old"}})
				s.wantLimits(s.method(0), own)
				s.addMany(1, 3)
				s.want(time.Minute, 1, 2)
				s.limit(limits{})
				s.want(0, 1, 2, 3)
			})
		})
	}
}

func TestRefusedLimits(t *testing.T) {
	inWorld(t, func(w world) {
		refused := func(err error, reason string) {
			w.t.Helper()
			if err == nil || !strings.Contains(err.Error(), reason) {
				w.t.Errorf("the error is %v, want %q", err, reason)
			}
		}
		for l, reason := range map[limits]string{
			{AtOnce: -1}: "out of range", {AtOnce: 257}: "1 to 256", {Rate: 1}: "both positive", {Per: 1}: "both positive",
			{Rate: -1, Per: 1}: "both positive", {Rate: 1, Per: -1}: "both positive",
		} {
			refused(w.handle("w", setting(parallel, l)), reason)
		}
		two := limits{AtOnce: 2}
		for reason, of := range map[string]methodOf{
			"needs a process":    func(p queuesv1cajun.WorkerPid) method { return p.Loose },
			"strict_order":       func(p queuesv1cajun.WorkerPid) method { return p.StrictProcess },
			"option queue":       func(p queuesv1cajun.WorkerPid) method { return p.Plain },
			"no method of a Pid": func(queuesv1cajun.WorkerPid) method { return nil },
			"of the same actor":  func(queuesv1cajun.WorkerPid) method { return queuesv1cajun.NewWorkerPid(w.client, "x").Parallel },
		} {
			refused(w.handle("w", setting(of, two)), reason)
		}
		refused(cajun.QueueOf(w.worker.Parallel).SetLimits(w.t.Context(), two), "in a handler")
		refused(w.handle("w", func(ctx context.Context, a *queues.Worker) error {
			return errors.Join(a.Delete(ctx), setting(parallel, two)(ctx, a))
		}), "has deleted its actor")
		w.wantLimits(w.worker.Parallel, limits{AtOnce: 4})
		w.Change(func(c *queues.Code) { c.Activate = setting(parallel, two) })
		refused(w.handle("new", setting(parallel, two)), "in a handler")
	})
}

func TestPreviewOfLimits(t *testing.T) {
	inWorld(t, func(w world) {
		w.wantDone() // now it has an owner
		node := w.Node(1 - w.Owner(w.worker))
		api := approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node, Operator: func(context.Context) string { return "olga" }}
		w.Change(func(c *queues.Code) { c.Handler = setting(parallel, limits{Rate: 7, Per: time.Minute}) })
		r := &adminv1.CallActorRequest{Kind: queuesv1cajun.WorkerKind, Key: "w", Method: "Run", RequestJson: "{}"}
		shown, err := api.CallActor(w.t.Context(), r)
		w.check(err)
		if !strings.Contains(shown.GetEffect().GetText(), "sets the limits of its queue Parallel: 4 at once, rate 7/1m") {
			w.t.Fatalf("the preview is %v", shown)
		}
		w.wantLimits(w.worker.Parallel, limits{AtOnce: 4})
		r.EffectId = shown.GetEffect().GetId()
		_, err = api.CallActor(w.t.Context(), r)
		w.check(err)
		w.wantLimits(w.worker.Parallel, limits{AtOnce: 4, Rate: 7, Per: time.Minute})
	})
}
