package processes

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// returning returns the three sorts of steps that have a result.
func returning[T any](value T) map[string]func(*process) T {
	return map[string]func(*process) T{
		"step": func(p *process) T {
			got, _ := cajun.Step(p, "x", func(context.Context, string) (T, error) { return value, nil })
			return got
		},
		"turn": func(p *process) T {
			got, _ := cajun.Turn(p, "x", func(_ context.Context, o *order) (T, error) { return value, o.set("x", 1) })
			return got
		},
		"wait": func(p *process) T {
			got, _ := cajun.Wait(p, "x", day, func(*order) (T, bool) { return value, true })
			return got
		},
	}
}

func TestResultsComeBack(t *testing.T) {
	t.Parallel()
	type result struct {
		None, Oneof *structpb.Value
		id          any
	}
	for sort, step := range returning(result{nil, structpb.NewStringValue("a"), int64(1<<62 + 1)}) {
		t.Run(sort, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				_, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
					r := step(p)
					return setEnd(p, fmt.Sprintf("%v %s %v", r.None == nil, r.Oneof.GetStringValue(), r.id))
				})
				if got := await(t, pid, "end").GetStringValue(); got != "true a 4611686018427387905" {
					t.Error(got)
				}
			})
		})
	}
}

func TestRefusedResultIsADeadLetter(t *testing.T) {
	t.Parallel()
	for sort, step := range returning(struct{ Err error }{errors.New("no")}) {
		t.Run(sort, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error { step(p); return setEnd(p, 1) })
				if l := letter(t, c); l.Attempts != 1 || !strings.Contains(l.Reason, "result.Err is an error") {
					t.Errorf("%d attempts: %s", l.Attempts, l.Reason)
				}
				if s := stateOf(t, pid); len(s.GetFields()) > 0 {
					t.Errorf("the state is %v", s)
				}
			})
		})
	}
}

// TestTextOfFinalErrors checks the code, the text and the number of details that a process gets from steps and turns.
func TestTextOfFinalErrors(t *testing.T) {
	final := cajun.Final
	no := errors.New("no")
	gone := connect.NewError(connect.CodeNotFound, "gone").WithDetail(&connect.ErrorDetail{Type: "shop.v1.Hint"})
	busy := connect.NewError(connect.CodeAborted, "busy")
	cases := map[string]error{
		"unknown: no 0":                          final(no),
		"unknown: card: no 0":                    fmt.Errorf("card: %w", final(no)),
		"unknown: a: b: no 0":                    final(fmt.Errorf("a: %w", final(fmt.Errorf("b: %w", no)))),
		"unknown: no\nno 0":                      errors.Join(final(no), final(no)),
		"unknown: \uFFFD\x00: no 0":              fmt.Errorf("%s: %w", "\xff\x00", final(no)),
		"not_found: gone 1":                      final(gone),
		"not_found: a: b: gone 1":                fmt.Errorf("a: %w", final(fmt.Errorf("b: %w", gone))),
		"not_found: aborted: busy\ngone 1":       errors.Join(busy, final(gone)),
		"not_found: no\ngone 1":                  errors.Join(final(no), gone),
		"aborted: busy: no 0":                    busy.WithCause(final(no)),
		"aborted: busy: gone 1":                  busy.WithCause(final(gone)),
		"canceled: a: context canceled 0":        fmt.Errorf("a: %w", final(context.Canceled)),
		"unknown: a: unknown\nno 0":              fmt.Errorf("a: %w", final(errors.Join((*connect.Error)(nil), no))),
		"unknown: <nil> (the error is a nil *fs": final((*fs.PathError)(nil)),
	}
	harness.FakeTime(t, func(t *testing.T) {
		_, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			for want, err := range cases {
				for _, got := range []error{
					p.Step(fmt.Sprintf("step %q", want), func(context.Context, string) error { return err }),
					p.Turn(fmt.Sprintf("turn %q", want), func(context.Context, *order) error { return err }),
				} {
					if e, ok := errors.AsType[*connect.Error](got); !ok || !strings.HasPrefix(fmt.Sprint(got, len(e.Details())), want) {
						t.Errorf("want %q, got %q", want, got)
					}
				}
			}
			return setEnd(p, 1)
		}, cajun.WithProcessReplay(false))
		await(t, pid, "end")
	})
}

// TestFinalAroundTheErrorOfAStep checks the reason of the dead letter, and that it continues at the step that has failed.
func TestFinalAroundTheErrorOfAStep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var calls atomic.Int32
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			if err := p.Step("charge", func(context.Context, string) error {
				if calls.Add(1) > 1 {
					return nil
				}
				return fmt.Errorf("card 4242: %w", cajun.Final(errors.New("declined")))
			}); err != nil {
				return cajun.Final(fmt.Errorf("order %s: %w", "\xff", err))
			}
			return setEnd(p, 1)
		})
		l := letter(t, c)
		if want := "order \uFFFD: unknown: card 4242: declined"; l.Reason != want {
			t.Errorf("the reason is %q", l.Reason)
		}
		if err := c.Client().Resend(t.Context(), l); err != nil {
			t.Fatal(err)
		}
		await(t, pid, "end")
	})
}
