package processes

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

var (
	errDeclined = errors.New("declined")
	errExpired  = errors.New("expired")
	errCoded    = connect.NewError(connect.CodeNotFound, "no such card")
	errLong     = errors.New(strings.Repeat("long ", 5000) + "\xff")
)

// The names of these types are exported, because causes leave out the unexported types of this module.
type (
	// CardError matches each CardError with its code.
	CardError struct {
		Code int
		note string
	}
	// LevelError has one text for all values.
	LevelError int
	// HeldError passes questions on, and has no Unwrap.
	HeldError struct{ err error }
	// ListError matches its elements, and has no Unwrap.
	ListError []any
)

func (e *CardError) Error() string { return "card: " + e.note }
func (e *CardError) Is(target error) bool {
	other, ok := target.(*CardError)
	return ok && other.Code == e.Code
}
func (ListError) Error() string          { return "list" }
func (e ListError) Is(target error) bool { return slices.Contains(e, any(target)) }
func (LevelError) Error() string         { return "level" }
func (HeldError) Error() string          { return "held" }
func (e HeldError) As(target any) bool   { return errors.As(e.err, target) }
func (e HeldError) Is(target error) bool {
	return target != context.Canceled && errors.Is(e.err, target)
}

func failWith(p *process, name string, err error) error {
	return p.Step(name, func(context.Context, string) error { return cajun.Final(err) })
}

// matches returns the answers of errors.Is and errors.As about an error.
func matches(err error) string {
	var found []string
	for i, target := range []error{errDeclined, errExpired, errCoded, errLong, context.Canceled, context.DeadlineExceeded, fs.ErrNotExist,
		fs.ErrExist, syscall.ENOENT, syscall.EEXIST, &CardError{Code: 7}, &CardError{Code: 8}, LevelError(1), LevelError(2)} {
		if errors.Is(err, target) {
			found = append(found, fmt.Sprint(i))
		}
	}
	card, isCard := errors.AsType[*CardError](err)
	var errno syscall.Errno
	_, hasState := errors.AsType[interface {
		error
		SQLState() string
	}](err)
	if isCard {
		found = append(found, fmt.Sprint(*card))
	}
	return fmt.Sprint(found, errors.As(err, &errno), int(errno), hasState)
}

func TestCausesMatchInAllRuns(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	var many []error
	for i := range 2000 {
		many = append(many, fmt.Errorf("item %d: %w", i, errDeclined))
	}
	causes := []error{
		errDeclined, errLong, errors.New("other"), fmt.Errorf("card 7: %w", errCoded), LevelError(2),
		errors.Join(errExpired, fmt.Errorf("%w, %w", context.DeadlineExceeded, &CardError{7, "first"}), &CardError{9, "second"}),
		connect.NewError(connect.CodeAborted, "hidden").WithCause(context.Canceled),
		&fs.PathError{Op: "open", Path: "a", Err: syscall.ENOENT},
		HeldError{errors.Join(errDeclined, context.Canceled, &CardError{8, "held"})},
		errors.Join(append(many, errExpired, &CardError{7, "last"})...),
	}
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			for i, cause := range causes {
				ofStep := failWith(p, fmt.Sprint("step ", i), cause)
				ofTurn := p.Turn(fmt.Sprint("turn ", i), func(context.Context, *order) error { return cajun.Final(cause) })
				wrapped := p.Step(fmt.Sprint("again ", i), func(context.Context, string) error { return fmt.Errorf("again: %w", ofStep) })
				for j, err := range []error{ofStep, ofTurn, wrapped} {
					if got, want := matches(err), matches(cause); got != want {
						t.Errorf("cause %d, error %d: got %s, want %s", i, j, got, want)
					}
				}
			}
			s.call("checked", "")
			cajun.Wait(p, "answer", day, approved)
			return setEnd(p, true)
		}, mode)
		sleeps(t, c, pid)
		before := s.count("checked")
		c.Crash(0)
		answer(t, pid, true)
		await(t, pid, "end")
		if s.count("checked") == before {
			t.Error("no run has read the causes from the store")
		}
	})
}

func TestTimeoutIsANetError(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		_, pid := startOne(t, func(p *process) error {
			timeout, ok := errors.AsType[net.Error](failWith(p, "a", fmt.Errorf("a: %w", context.DeadlineExceeded)))
			return setEnd(p, ok && timeout.Timeout())
		})
		if !await(t, pid, "end").GetBoolValue() {
			t.Error("the timeout is not found")
		}
	})
}

func TestLostCauseIsADeadLetter(t *testing.T) {
	t.Parallel()
	path := &fs.PathError{Op: "open", Path: "a", Err: syscall.ENOENT}
	asPath := func(err error) { _, _ = errors.AsType[*fs.PathError](err) }
	var lines []error
	for i := range 500 {
		lines = append(lines, fmt.Errorf("line %d is bad", i))
	}
	isDeclined := func(_ *process, err error) { _ = errors.Is(err, errDeclined) }
	for name, tt := range map[string]struct {
		cause error
		ask   func(*process, error)
		want  string
	}{
		"an inner error": {path, func(_ *process, err error) { asPath(err) }, "*fs.PathError, which could not be stored"},
		"too many":       {errors.Join(append(lines, errDeclined)...), isDeclined, "too many"},
		"a method Is":    {ListError{errDeclined}, isDeclined, "needs the method Is"},
		"a large value": {&CardError{note: strings.Repeat("a", 5000)}, func(_ *process, err error) { _, _ = errors.AsType[*CardError](err) },
			"CardError, which could not be stored"},
		"an interface": {&net.OpError{Op: "dial", Err: syscall.ENOENT}, func(_ *process, err error) { _, _ = errors.AsType[net.Error](err) },
			"*net.OpError, which could not be stored"},
		"in a goroutine": {path, func(_ *process, err error) {
			var all sync.WaitGroup
			all.Go(func() { asPath(err) })
			all.Wait()
		}, "could not be stored"},
		"in a turn": {path, func(p *process, err error) {
			_ = p.Turn("ask", func(_ context.Context, o *order) error { asPath(err); return o.set("end", true) })
		}, "could not be stored"},
		"in a step": {path, func(p *process, err error) {
			_ = p.Step("ask", func(context.Context, string) error { asPath(err); t.Error("the step goes on"); return nil })
		}, "could not be stored"},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				c, pid := startOne(t, func(p *process) error {
					tt.ask(p, failWith(p, "open", tt.cause))
					return setEnd(p, true)
				})
				if l := letter(t, c); !strings.Contains(l.Reason, tt.want) || !strings.Contains(l.Reason, `"open"`) {
					t.Error(l.Reason)
				}
				if stateOf(t, pid).GetFields()["end"] != nil {
					t.Error("the process has gone on with a wrong answer")
				}
			})
		})
	}
}
