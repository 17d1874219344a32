package turns

import (
	"context"
	"iter"
	"reflect"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// useCaller does all that takes a Caller and a context, and returns the errors. The handlers add to the value of the witness.
func (w *cells) useCaller(ctx context.Context, from cajun.Caller) map[string]error {
	witness := seamsv1cajun.NewCellPid(from, "witness")
	request := w.script(add(1))
	timer := cajun.Timer{Name: "t", After: time.Second}
	errs := map[string]error{
		"call":          errOf(witness.Do(ctx, request)),
		"AT_MOST_ONCE":  errOf(witness.Try(ctx, request)),
		"read":          errOf(witness.Get(ctx, new(seamsv1.Script))),
		"message":       witness.Tell(ctx, request),
		"one-way":       witness.Hint(ctx, request),
		"Schedule":      cajun.Schedule(ctx, witness.Tell, request, timer),
		"Unschedule":    cajun.Unschedule(ctx, witness, "other"),
		"Cancel":        cajun.Cancel(ctx, witness.Flow),
		"queue":         errOf(cajun.QueueOf(witness.Work).Status(ctx)),
		"query":         errOf(seamsv1cajun.CellsByValue(from).Is(7).Count(ctx)),
		"Atomically":    cajun.Atomically(ctx, from, func(ctx context.Context) error { return errOf(witness.Do(ctx, request)) }),
		"derived value": errOf(witness.Do(cajun.WithHeader(ctx, "name", "value"), request)),
	}
	for _, err := range cajun.Watch(ctx, witness.Get, new(seamsv1.Script)) {
		errs["Watch"] = err
		break
	}
	return errs
}

// usesOfCaller is the value of the witness after useCaller.
const usesOfCaller = 7

func (w *cells) wantForeignContext(errs map[string]error) {
	w.Helper()
	for name, err := range errs {
		harness.WantError(w, err, "pass Self.Context()")
		if cajun.OutcomeOf(err) != guarantee.NotExecuted {
			w.Errorf("%s: the outcome is %v", name, cajun.OutcomeOf(err))
		}
	}
}

func TestSelfRefusesForeignContext(t *testing.T) {
	withCells(t, "handler", 1, func(w *cells) {
		w.do("a", func(_ context.Context, c *cell) error {
			limited, cancel := context.WithTimeout(context.TODO(), time.Minute)
			defer cancel()
			for _, ctx := range []context.Context{context.Background(), limited, w.ctx} {
				w.wantForeignContext(w.useCaller(ctx, c.Self))
			}

			err := cajun.SendAll(context.Background(), seamsv1cajun.CellPid.Tell, w.script(add(1)), cajun.Keys{"witness"})
			harness.WantError(w, err, "with the context that it gets")
			return nil
		})
		time.Sleep(2 * time.Second)
		w.want("witness", 0, "")
		w.log.Want(w, "it has a foreign context")
	})
	withCells(t, "workflow", 1, func(w *cells) {
		w.process = func(p *cajun.Process[*cell]) error {
			return p.Turn("turn", func(_ context.Context, c *cell) error {
				w.wantForeignContext(w.useCaller(context.Background(), p))
				c.state.Notes = "ran"
				return nil
			})
		}
		w.check(w.cell("a").Flow(w.ctx, new(seamsv1.Script)))
		time.Sleep(2 * time.Second)
		w.want("a", 0, "ran")
		w.want("witness", 0, "")
	})
}

func TestSelfAcceptsContextsOfNode(t *testing.T) {
	useAll := func(ctx context.Context, w *cells, from cajun.Caller) {
		for name, err := range w.useCaller(ctx, from) {
			if err != nil {
				w.Errorf("%s: %v", name, err)
			}
		}
		time.Sleep(2 * time.Second)
		w.want("witness", usesOfCaller, "")
	}
	selfOf := func(w *cells, steps ...handler) (self *cajun.Self) {
		w.do("a", all(steps...), func(_ context.Context, c *cell) error { self = c.Self; return nil })
		time.Sleep(time.Second)
		return self
	}

	withCells(t, "instance", 1, func(w *cells) {
		self := selfOf(w)
		useAll(self.Context(), w, self)
	})
	withCells(t, "ended instance", 1, func(w *cells) {
		self := selfOf(w, leave)
		harness.WantError(w, errOf(seamsv1cajun.NewCellPid(self, "witness").Do(self.Context(), w.script(add(1)))), "cancel")
		useAll(context.WithoutCancel(self.Context()), w, self)
	})
	withCells(t, "unit test", 1, func(w *cells) {
		useAll(context.Background(), w, cajun.NewSelf(w.Node(0), seamsv1cajun.CellKind, "a"))
	})
	withCells(t, "step", 1, func(w *cells) {
		w.process = func(p *cajun.Process[*cell]) error {
			return p.Step("step", func(ctx context.Context, key string) error {
				return errOf(seamsv1cajun.NewCellPid(p, "witness").Do(cajun.WithIdempotencyKey(ctx, key), w.script(add(1))))
			})
		}
		w.check(w.cell("a").Flow(w.ctx, new(seamsv1.Script)))
		time.Sleep(time.Second)
		w.want("witness", 1, "")
	})
	withCells(t, "WithoutCancel", 1, func(w *cells) {
		pay := func(ctx context.Context, c *cell) error { return call("payee", add(1))(context.WithoutCancel(ctx), c) }
		harness.WantError(w, w.try(w.ctx, "a", pay, fail), errPlanned.Error())
		w.do("a", pay)
		w.want("payee", 1, "")
	})
}

func TestSelfAcceptsContextOfStream(t *testing.T) {
	kind := &cajun.Kind{Name: "test.Feed", Shards: 1}
	follow := cajun.NewStream[script, *seamsv1.State](kind, "Follow", cajun.MethodOptions{})
	host := cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
		cajun.HandleStream(follow, func(self *cajun.Self, ctx context.Context, s script) (iter.Seq2[*seamsv1.State, error], error) {
			_, refusal := follow.Open(context.Background(), cajun.NewPid(self, kind, "other"), s)
			return func(yield func(*seamsv1.State, error) bool) {
				time.Sleep(time.Second) // until the turn has ended
				if yield(seamsv1cajun.NewCellPid(self, "witness").Do(ctx, s)) {
					yield(nil, refusal)
				}
			}, nil
		}))

	withCells(t, "", 1, func(w *cells) {
		events, err := follow.Open(w.ctx, cajun.NewPid(w.Node(0), kind, "a"), w.script(add(1)))
		w.Must(err)
		for _, err = range events {
		}
		harness.WantError(w, err, "pass Self.Context()")
		w.want("witness", 1, "")
	}, host)
}

func TestPidsAreIncomparable(t *testing.T) {
	if reflect.TypeFor[seamsv1cajun.CellPid]().Comparable() {
		t.Error("== compiles for Pids, although it would tell those of a Self from those of a Node")
	}
}

func TestAtomicallyRefusesIdempotencyKey(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		err := cajun.Atomically(cajun.WithIdempotencyKey(w.ctx, "order-1"), w.Node(0), func(ctx context.Context) error {
			return w.try(ctx, "a", add(1))
		})
		harness.WantError(w, err, "Atomically takes no idempotency key")
		w.want("a", 0, "")
	})
}
