package processes

import (
	"context"
	"crypto/aes"
	"crypto/des"
	"encoding/hex"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file changes the types of stored results and errors.

var (
	clocks  = &cajun.Kind{Name: "shop.v1.Clock", Delivery: guarantee.ExactlyOnce, Shards: 1}
	getSpan = cajun.NewMethod[*wrappedInt, *durationpb.Duration](clocks, "Span", cajun.MethodOptions{Process: true})
	getDate = cajun.NewMethod[*wrappedInt, *timestamppb.Timestamp](clocks, "Date", cajun.MethodOptions{Process: true})
)

type clockPid[T proto.Message] struct {
	cajun.Pid
	method *cajun.Method[*wrappedInt, T]
}

func (p clockPid[T]) Get(ctx context.Context, n *wrappedInt) (T, error) {
	return p.method.Call(ctx, p.Pid, n)
}

// stepsWith returns each way in which the step "x" can store a message.
func stepsWith[T proto.Message](value T, child *cajun.Method[*wrappedInt, T]) map[string]func(*process) {
	steps := map[string]func(*process){
		"nested": func(p *process) { returning(map[string][]T{"a": {value}})["step"](p) },
		"later wait": func(p *process) {
			cajun.Wait(p, "x", day, func(o *order) (T, bool) { return value, o.number("signals") > 0 })
		},
		"await": func(p *process) {
			_, _ = cajun.Await(p, "x", clockPid[T]{cajun.NewPid(p, clocks, "a"), child}.Get, number(1))
		},
	}
	for sort, step := range returning(value) {
		steps[sort] = func(p *process) { step(p) }
	}
	return steps
}

// TestOtherMessageStops reads a Duration as a Timestamp, which has the same fields. A rollback lets the process go on.
func TestOtherMessageStops(t *testing.T) {
	span := durationpb.New(time.Minute)
	before := stepsWith(span, getSpan)
	after := stepsWith(new(timestamppb.Timestamp), getDate)
	hostClocks := cajun.HostWithState(clocks, newOrder,
		cajun.HandleProcessWithReply(getSpan, func(*process, *wrappedInt) (*durationpb.Duration, error) { return span, nil }))
	for sort := range before {
		t.Run(sort, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				var isNew atomic.Bool
				c, pid := startOne(t, func(p *process) error {
					if isNew.Load() {
						after[sort](p)
					} else {
						before[sort](p)
					}
					p.Sleep("pause", 30*time.Second)
					return s.note(p, "use")
				}, mode, hostClocks)
				time.Sleep(10 * time.Second)
				_, err := signal.Call(t.Context(), pid, new(wrappedBool))
				c.Must(err)
				time.Sleep(time.Second)

				isNew.Store(true)
				c.Crash(0)
				s.want(t, time.Minute, map[string]int{"use": 0})
				wantStop(t, c, `stored google.protobuf.Duration in the result of "x", but the code reads it as google.protobuf.Timestamp`)

				isNew.Store(false)
				s.want(t, guarantee.DefaultOneWayMaxBackoff, map[string]int{"use": 1})
			})
		})
	}
}

// KeySizeError is aes.KeySizeError after a move into this package.
type KeySizeError int

func (e KeySizeError) Error() string { return aes.KeySizeError(e).Error() }

// questionsFor returns the two ways to ask for an error.
func questionsFor[T error](target T) map[string]func(error) bool {
	return map[string]func(error) bool{
		"As": func(err error) bool { _, ok := errors.AsType[T](err); return ok },
		"Is": func(err error) bool { return errors.Is(err, target) },
	}
}

// startAsking starts a process that asks about an aes.KeySizeError before or after a sleep, and ends with the answer.
func startAsking(t *testing.T, isLate bool, ask func(error) bool, mode cajun.Option) (*harness.World, cajun.Pid) {
	c, pid := startOne(t, func(p *process) error {
		err := failWith(p, "encrypt", aes.KeySizeError(3))
		answer := !isLate && ask(err)
		p.Sleep("pause", 30*time.Second)
		return setEnd(p, answer || (isLate && ask(err)))
	}, mode)
	time.Sleep(10 * time.Second)
	return c, pid
}

// TestMovedErrorType changes only a variable with the answer, so the steps alone show no difference.
func TestMovedErrorType(t *testing.T) {
	before := questionsFor(aes.KeySizeError(3))
	for name := range before {
		for change, after := range map[string]func(error) bool{
			"moved":   questionsFor(KeySizeError(3))[name],
			"renamed": questionsFor(hex.InvalidByteError(3))[name],
		} {
			t.Run(name+" "+change, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					var asksOld atomic.Bool
					asksOld.Store(true)
					c, pid := startAsking(t, false, func(err error) bool { return (asksOld.Load() && before[name](err)) || after(err) }, mode)

					asksOld.Store(false)
					c.Crash(0)
					wantStop(t, c, `found a crypto/aes.KeySizeError in the error of "encrypt" before the Sleep "pause"`)

					asksOld.Store(true)
					c.Advance(time.Hour)
					if !await(t, pid, "end").GetBoolValue() {
						t.Error("the answer has changed")
					}
				})
			})
		}
	}
}

// A replay does not run the function of a stored step, so it must not miss the questions of that function.
func TestQuestionInStepIsNotExpected(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		c, pid := startOne(t, func(p *process) error {
			err := failWith(p, "encrypt", aes.KeySizeError(3))
			answer, _ := cajun.Step(p, "ask", func(context.Context, string) (bool, error) { return errors.Is(err, aes.KeySizeError(3)), nil })
			p.Sleep("pause", 30*time.Second)
			return setEnd(p, answer)
		}, mode)
		time.Sleep(10 * time.Second)
		c.Crash(0)
		if !await(t, pid, "end").GetBoolValue() {
			t.Error("the cause is not found")
		}
	})
}

// TestOtherErrorTypeWithSameName has unchanged code, whose answer stays false after a crash.
func TestOtherErrorTypeWithSameName(t *testing.T) {
	for name, tt := range map[string]struct {
		questions map[string]func(error) bool
		isLate    bool
	}{
		"same text":       {questionsFor(KeySizeError(3)), false},
		"same text, late": {questionsFor(KeySizeError(3)), true},
		"other text":      {questionsFor(des.KeySizeError(3)), true},
	} {
		for question, ask := range tt.questions {
			t.Run(name+" "+question, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					c, pid := startAsking(t, tt.isLate, ask, mode)
					c.Crash(0)
					if await(t, pid, "end").GetBoolValue() {
						t.Error("the other type is found")
					}
				})
			})
		}
	}
}
