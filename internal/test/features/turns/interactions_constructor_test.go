package turns

import (
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

func TestSharedDefaultIsRefused(t *testing.T) {
	empty := map[string]*structpb.Value{}
	filled := map[string]*structpb.Value{"x": structpb.NewNumberValue(1)}
	for name, c := range map[string]struct {
		construct func(*tally)
		field     string
	}{
		"map":          {func(a *tally) { a.state.Fields = filled }, "fields"},
		"empty map":    {func(a *tally) { a.state.Fields = empty }, "fields"},
		"shallow copy": {func(a *tally) { a.state.Fields = maps.Clone(filled) }, "fields"},
		"nested empty map": {func(a *tally) {
			a.state.Fields["x"] = structpb.NewStructValue(&wordCounts{Fields: empty})
		}, "fields.struct_value.fields"},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				w := startTallies(t, 1, c.construct)
				err := w.call(t.Context(), "a", "x")
				if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "the field "+c.field+" ") {
					t.Errorf("the call returns %v", err)
				}
				if len(empty) != 0 || filled["x"].GetNumberValue() != 1 {
					t.Fatal("a handler has changed the default")
				}
			})
		})
	}
}

// TestEqualSharedDefaultIsRefused replaces a part of a stored state by an equal one, so that the encoding does not change.
func TestEqualSharedDefaultIsRefused(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		one := structpb.NewNumberValue(1)
		w := startTallies(t, 1, func(a *tally) {
			if proto.Equal(a.state.Fields["x"], one) {
				a.state.Fields["x"] = one
			}
		})
		w.expect("a", "x", "map[x:1]")
		w.expect("a", "y fail", "refused")
		w.expect("a", "raise:x", "refused") // in the instance after the rollback
	})
}

func TestClonedDefaultIsAccepted(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		defaults := &wordCounts{Fields: map[string]*structpb.Value{"x": structpb.NewNumberValue(1)}}
		w := startTallies(t, 1, func(a *tally) {
			if len(a.state.Fields) == 0 {
				proto.Merge(a.state, defaults)
			}
			aliasing(a)
		})
		w.expect("a", "raise:x y", "map[x:2 y:1]")
		w.expect("b", "", "map[x:1]")
		w.Crash(0)
		w.expect("a", "", "map[x:2 y:1]")
	})
}

func TestOnlyConstructorThatModifiesRunsTwice(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		var contexts []context.Context
		w.onConstruct = func(c *cell) {
			if n := len(contexts); n > 0 && contexts[n-1].Err() == nil {
				w.Error("the context of the instance before has not ended")
			}
			contexts = append(contexts, c.Context())
			if c.state.Value == 0 {
				c.state.Value += 5
			}
		}
		w.onActivate["a"] = note("hook ")

		w.do("a")
		w.want("a", 5, "hook ")
		if len(contexts) != 2 || contexts[1].Err() != nil || !strings.Contains(context.Cause(contexts[0]).Error(), "runs again") {
			t.Fatalf("the instances have the contexts %v", contexts)
		}

		w.do("a", leave)
		time.Sleep(time.Second)
		w.want("a", 5, "hook hook ")
		if len(contexts) != 3 {
			t.Errorf("the constructor has run %d times, want once more", len(contexts))
		}
	})
}

// TestRandomDefaultIsStored shows a random default to a caller in ways that store no state themselves.
func TestRandomDefaultIsStored(t *testing.T) {
	for name, show := range map[string]func(*cells, handler){
		"read":    func(w *cells, f handler) { w.check(errOf(w.cell("a").Get(w.ctx, w.script(f)))) },
		"refusal": func(w *cells, f handler) { harness.WantError(w, w.try(w.ctx, "a", f, fail), "planned") },
		"failed caller": func(w *cells, f handler) {
			harness.WantError(w, w.try(w.ctx, "b", call("a", f), fail), "planned")
		},
		"read in a transaction": func(w *cells, f handler) {
			w.do("b", add(1), func(ctx context.Context, c *cell) error { return errOf(c.cell("a").Get(ctx, w.script(f))) })
		},
	} {
		withCells(t, name, 1, func(w *cells) {
			w.onConstruct = func(c *cell) {
				if c.Key() == "a" && c.state.Notes == "" {
					c.state.Notes = rand.Text()
				}
			}
			var shown string
			show(w, func(_ context.Context, c *cell) error { shown = c.state.Notes; return nil })
			w.Crash(0)
			w.want("a", 0, shown)
		})
	}
}

// TestDefaultOfExistingActorIsStored has a value that two runs in a row cannot tell from a constant.
func TestDefaultOfExistingActorIsStored(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("a", note("exists"), leave)
		time.Sleep(time.Second)
		w.onConstruct = func(c *cell) {
			if c.state.Value == 0 {
				c.state.Value = time.Now().Unix()
			}
		}

		first, err := w.cell("a").Get(w.ctx, new(seamsv1.Script))
		w.check(err)
		time.Sleep(time.Second)
		w.Crash(0)
		w.want("a", first.GetValue(), "exists")
	})
}

// TestDefaultTimestampIsStored runs in fake time, where both runs of the constructor get the same time.
func TestDefaultTimestampIsStored(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		type born struct{ state *timestamppb.Timestamp }
		kind := &cajun.Kind{Name: "test.Born", Shards: 1}
		get := cajun.NewMethod[*phrase, *timestamppb.Timestamp](kind, "Get", cajun.MethodOptions{NoSideEffects: true})
		w := harness.Start(t, 1, cajun.HostWithState(kind, func(_ *cajun.Self, state *timestamppb.Timestamp) (*born, error) {
			if state.Seconds == 0 {
				state.Seconds = time.Now().Unix()
			}
			return &born{state}, nil
		}, cajun.Handle(get, func(a *born, _ context.Context, _ *phrase) (*timestamppb.Timestamp, error) { return a.state, nil })))

		first := harness.Must(get.Call(t.Context(), cajun.NewPid(w.Client(), kind, "a"), new(phrase)))
		time.Sleep(time.Second)
		w.Crash(0)
		second := harness.Must(get.Call(t.Context(), cajun.NewPid(w.Client(), kind, "a"), new(phrase)))
		if !proto.Equal(first, second) {
			t.Errorf("the actor has %v, and after a crash %v", first, second)
		}
	})
}

// TestRandomDefaultCreatesNoActor has the uses of a missing actor that must store nothing.
func TestRandomDefaultCreatesNoActor(t *testing.T) {
	for name, use := range map[string]func(*cells){
		"failed OnActivate": func(w *cells) {
			w.onActivate["a"] = fail
			harness.WantError(w, w.try(w.ctx, "a"), "planned")
		},
		"dry run": func(w *cells) {
			w.check(errOf(cajun.Preview(w.ctx, w.Node(0), "what if", func(ctx context.Context) error { return w.try(ctx, "a") })))
		},
		"rolled back deletion": func(w *cells) {
			w.do("a", add(-1))
			harness.WantError(w, w.try(w.ctx, "b", call("a", remove), read("a"), fail), "planned")
		},
		"failed second run": func(w *cells) {
			first := w.onConstruct
			w.onConstruct = func(c *cell) {
				first(c)
				w.onConstruct = func(*cell) { panic(errors.ErrUnsupported) }
			}
			harness.WantError(w, w.try(w.ctx, "a"), "panicked")
		},
	} {
		withCells(t, name, 1, func(w *cells) {
			w.onConstruct = func(c *cell) {
				if c.Key() == "a" && c.state.Notes == "" {
					c.state.Value = 9
					c.state.Notes = rand.Text()
				}
			}
			use(w)
			time.Sleep(time.Second)
			if n, err := seamsv1cajun.CellsByValue(w.Node(0)).Is(9).Count(w.ctx); err != nil || n != 0 {
				w.Errorf("a query counts %d actors (%v), want none", n, err)
			}
		})
	}
}
