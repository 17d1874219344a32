// Package effect shows what a call would change, and stores the call only with the changes that somebody has approved:
//
//  1. Runner.Try makes the call in the transaction of a preview (package actor). Its actors stay locked.
//  2. describe compares their states and rows, and lists their messages, timers and statements. A time that derives from the present
//     is written relative to it (clock.go), and so is an appended number (numbers.go). So equal changes have an equal text in each attempt.
//     If other values look like appended numbers, a probe finds out whether they are, and the call runs again (series.show).
//     If integers look like times, it runs again up to a second later, which tells them from amounts.
//  3. The transaction is stored if the ID of an approval is a signature of this text (id.go). Otherwise it is undone.
//  4. A second attempt tells whether the text is the same each time. Then the caller gets it with a new ID, for a person to read.
package effect

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// Runner runs the calls of a node whose effects people see. Set the exported fields before its first use.
type Runner struct {
	Calls *dispatch.Dispatcher
	Kinds *schema.Registry
	// secret is nil until it is read from the metadata store.
	secret atomic.Pointer[[]byte]
}

// Dispatcher implements dispatch.Caller.
func (r *Runner) Dispatcher() dispatch.Ref { return dispatch.RefTo(r.Calls) }

// ErrNoPreview is the cause of the error of a call whose effect cannot be shown.
var ErrNoPreview = actor.ErrNoPreview

// errUndo ends a transaction that is not to be stored.
var errUndo = errors.New("effect: the changes are not approved")

// attempt is what one attempt of a transaction has changed.
type attempt struct {
	parts []transaction.Part
	// visible has no values of hidden fields. whole has them, and only its signature leaves the node.
	visible, whole *effectv1.Effect
	integers       *integers
	// kept is the error with which the function keeps these changes, or nil.
	kept error
}

// errUnprobed ends an attempt that cannot be described without a probe.
var errUnprobed = errors.New("effect: the attempt needs a probe")

// errUntimed ends an attempt with integers that may be times or amounts.
var errUntimed = errors.New("effect: the attempt has to be repeated later")

// series is the attempts of the same calls, which fn makes.
type series struct {
	*Runner
	name string
	fn   func(context.Context) error
	// request may be nil. probed is nil until an attempt needs a probe. See numbers.
	request proto.Message
	probed  *integers
	// earlier is nil until an attempt has integers that look like times. See numbers.asTime.
	earlier map[integer]bool
	// timeout is that of each attempt, or 0.
	timeout time.Duration
}

// once makes one attempt.
func (r *series) once(ctx context.Context, preview transaction.Preview, fn func(context.Context) error) error {
	if err := r.Calls.CheckContext(ctx); err != nil {
		return err
	}
	if r.timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, r.timeout)
		defer cancel()
	}
	return r.Calls.Actors.Preview(ctx, r.name, preview, fn)
}

// describeAndDecide calls fn in the transaction of a preview, and stores it if decide returns nil.
func (r *series) describeAndDecide(ctx context.Context, preview transaction.Preview, decide func(context.Context, *attempt) error) error {
	var untimed *integers
	err := r.once(ctx, preview, func(ctx context.Context) error {
		result, err := r.describeAttempt(ctx)
		switch {
		case err != nil:
			return err
		case r.probed == nil && len(result.integers.matches) > 0 && preview == transaction.StrictPreview:
			return errUnprobed
		case r.earlier == nil && result.integers.timeUnit > 0 && preview == transaction.StrictPreview:
			untimed = result.integers
			return errUntimed
		}
		if err := decide(ctx, result); err != nil {
			return err
		}
		return result.kept
	})
	switch {
	case errors.Is(err, errUnprobed):
		r.probed = r.probe(ctx)
	case errors.Is(err, errUntimed):
		r.earlier = untimed.all
		sleep.For(ctx, untimed.timeUnit)
	default:
		return err
	}
	return r.describeAndDecide(ctx, preview, decide)
}

// probe returns the integers of an attempt in which Append skips numbers. If that fails, there are none, so an approval binds all values.
func (r *series) probe(ctx context.Context) *integers {
	var result *attempt
	err := r.once(ctx, transaction.StrictPreview, func(ctx context.Context) (err error) {
		actor.SkipNumbers(ctx)
		result, err = r.describeAttempt(ctx)
		return cmp.Or(err, errUndo)
	})
	if !errors.Is(err, errUndo) {
		return new(integers)
	}
	return result.integers
}

// describeAttempt calls fn, and describes its changes.
func (r *series) describeAttempt(ctx context.Context) (*attempt, error) {
	began := time.Now()
	kept := r.fn(ctx)
	if kept != nil && !rpc.Keeps(kept) {
		return nil, kept
	}
	result := &attempt{parts: actor.PreviewParts(ctx), kept: kept}
	d, err := newDescription(ctx, r.Kinds, result.parts, r.request, began)
	if err != nil {
		return nil, err
	}
	d.numbers.probed = r.probed
	d.numbers.earlier = r.earlier
	result.integers = d.numbers.found
	result.whole, result.visible = d.effects()
	return result, nil
}

// StoreIf runs fn as one transaction, and stores it if check returns nil. The ID of the effect is the same in all attempts with this name
// and these changes.
func (r *Runner) StoreIf(ctx context.Context, name string, fn func(context.Context) error, check func(*effectv1.Effect) error) error {
	if name == "" {
		return rpc.Refuse(connect.CodeInvalidArgument, "the name of the calls is empty: use one that identifies them, such as a request number").Err()
	}
	key, err := r.loadSecret(ctx)
	if err != nil {
		return err
	}
	attempts := &series{Runner: r, name: name, fn: fn}
	return attempts.describeAndDecide(ctx, transaction.StrictPreview, func(_ context.Context, result *attempt) error {
		if result.visible.GetRefusal() == "" {
			result.visible.Id = hex.EncodeToString(key.sign([]byte(name), result.whole))
		}
		return check(result.visible)
	})
}

// Preview is StoreIf without storing. If fn keeps its changes with an error, it returns both.
func (r *Runner) Preview(ctx context.Context, name string, fn func(context.Context) error) (e *effectv1.Effect, err error) {
	var latest error
	err = r.StoreIf(ctx, name, func(ctx context.Context) error {
		latest = fn(ctx)
		return latest
	}, func(visible *effectv1.Effect) error {
		e = visible
		return errUndo
	})
	if !errors.Is(err, errUndo) {
		return nil, err
	}
	return e, rpc.Concluded(latest, guarantee.Answered)
}

// randomPart returns what differs between two attempts that have begun with the same actors, or "".
func randomPart(first, second *attempt) string {
	for _, p := range first.parts {
		if slices.ContainsFunc(second.parts, func(q transaction.Part) bool {
			return p.Commit.Actor == q.Commit.Actor && (p.Commit.Version != q.Commit.Version || p.Commit.Fence != q.Commit.Fence)
		}) {
			return "" // another transaction came between
		}
	}
	if proto.Equal(first.whole, second.whole) {
		return ""
	}
	for i, a := range first.whole.GetActors() {
		if i >= len(second.whole.GetActors()) || second.whole.GetActors()[i].GetKey() != a.GetKey() {
			break
		}
		b := second.whole.GetActors()[i]
		for j, c := range a.GetChanges() {
			if j >= len(b.GetChanges()) || !proto.Equal(c, b.GetChanges()[j]) {
				field, _, _ := strings.Cut(c.GetField(), "[") // a key may be private
				return "the field " + field + " of " + a.GetKind()
			}
		}
		if !proto.Equal(a, b) {
			return "a message, timer or statement of " + a.GetKind()
		}
	}
	return "the key of an actor"
}
