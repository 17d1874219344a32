package effect

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/dynamicpb"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/protocopy"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

const (
	// UserTime is how long the approval of a caller's own user is valid. OperatorTime is that for a call that waits for operators.
	UserTime, OperatorTime = 15 * time.Minute, 24 * time.Hour
)

// Proposal is a call that is stored only with approved changes.
type Proposal struct {
	Kind    *schema.Kind
	Method  *schema.Method
	Key     string
	Request proto.Message
	// Principal is who calls. Headers go to the handler.
	Principal string
	Headers   map[string]string
	// Name tells equal calls of the principal apart. All calls with one name have their effect once within a day. Without it, each
	// new preview has a name of its own, which its ID contains.
	Name string
	// Approved is the ID of an effect that a person has approved, or "".
	Approved string
	// IsUnasked stores the call with any effect. Otherwise Permit may accept an effect in place of a person, unless it is nil.
	IsUnasked bool
	Permit    func(*effectv1.Effect) bool
	// IsOperator allows calls of actors whose node has no state store, although nothing then keeps an approval from working twice.
	IsOperator bool
	// Then makes further calls in the transaction when the effect is accepted. It may be nil.
	Then func(context.Context, TryResult) error
}

// TryResult is the result of Runner.Try.
type TryResult struct {
	// Effect is empty after a replay.
	Effect *effectv1.Effect
	// Reply is nil if the effect is unknown, and the call has not run.
	Reply proto.Message
	// IsStored is true if this or an earlier attempt is stored. IsReplayed is true for an earlier one.
	IsStored, IsReplayed bool
	// Existed and Exists have the changed actors that have a state or rows before and after the transaction.
	Existed, Exists []state.Actor
	// ForOperators is the ID of the effect that lasts for OperatorTime. Clients must not get it.
	ForOperators string
}

// IsEmpty reports whether the call changes nothing, and so needs no approval.
func (r TryResult) IsEmpty() bool { return !r.Effect.GetIsUnknown() && len(r.Effect.GetActors()) == 0 }

// trial is a Proposal on its way.
type trial struct {
	Proposal
	attempts series
	key      secret
	// approval has the name of the call, also if nothing is approved. identity is a hash of it, the principal and the call.
	approval id
	identity []byte
	result   TryResult
	latest   *attempt
	// hasNoStore is true if the actor cannot remember the call.
	hasNoStore bool
}

// Try makes a call, and stores it if its effect is approved. Otherwise the effect in the result has an ID for the approval. A call that
// fails gets no ID, even if its error keeps changes. These are stored only if they need no further approval.
func (r *Runner) Try(ctx context.Context, c Proposal) (TryResult, error) {
	t, err := r.newTrial(ctx, c)
	if err != nil {
		return TryResult{}, err
	}
	for name, value := range c.Headers {
		ctx = dispatch.WithHeader(ctx, name, value)
	}
	if !c.Kind.HasState() && !c.Method.NoSideEffects() {
		return t.tryUnknown(ctx)
	}
	preview := transaction.StrictPreview
	if c.IsUnasked {
		preview = transaction.UnaskedPreview
	}
	if err := t.run(ctx, preview, t.accepts); err != nil || t.result.IsStored || t.result.IsEmpty() {
		return t.result, err
	}
	first := t.latest
	if err := t.run(ctx, preview, func(*attempt) bool { return false }); err != nil || t.result.IsStored || t.result.IsEmpty() {
		return t.result, err
	}
	if part := randomPart(first, t.latest); part != "" {
		Refuse(t.result.Effect, part+" differs in each attempt: let the handler derive it from cajun.CallFrom(ctx).ID")
	}
	if t.result.Effect.GetRefusal() == "" {
		t.sign(t.latest.whole)
	}
	return t.result, nil
}

func (r *Runner) newTrial(ctx context.Context, c Proposal) (t *trial, err error) {
	if c.Method.Streams() {
		return nil, rpc.FailedPrecondition("%s replies with a stream, which has no preview", c.Method.Spec().Path()).WithCause(ErrNoPreview).Err()
	}
	t = &trial{Proposal: c}
	t.key, err = r.loadSecret(ctx)
	if err != nil {
		return nil, err
	}
	t.approval, err = parseID(c.Approved)
	if err != nil {
		return nil, err
	}
	name := c.Name
	if name == "" {
		name = "id " + string(t.approval.name[:])
	}
	t.identity, err = c.Identity(name)
	t.attempts = series{Runner: r, name: hex.EncodeToString(t.identity), fn: t.call, request: c.Request, timeout: c.Method.Spec().Options.Timeout}
	return t, err
}

// Identity returns a hash of a call, its principal and a name. It is the same on all nodes.
func (c Proposal) Identity(name string) ([]byte, error) {
	request := dynamicpb.NewMessage(c.Request.ProtoReflect().Descriptor()) // generated code encodes fields in another order
	if err := rpc.Recode(request, c.Request); err != nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the request cannot be encoded: %v", err).Err()
	}
	if f := c.Method.KeyField(); f != nil {
		request.Clear(request.Descriptor().Fields().ByNumber(f.Number()))
	}
	return journal.RequestHash(fmt.Sprintf("%q %q %q %q", c.Principal, c.Method.Descriptor().FullName(), c.Key, name), request)
}

// call makes the call of one attempt.
func (t *trial) call(ctx context.Context) error {
	if t.isRemembered() {
		ctx = dispatch.WithIdempotencyKey(ctx, "approved:"+t.attempts.name)
	}
	reply, err := t.Method.Call(ctx, t.attempts.Runner, t.Key, protocopy.Clone(t.Request))
	t.result = TryResult{Reply: reply.Message}
	if rpc.OutcomeOf(err) == guarantee.Kept {
		return rpc.Keep(err) // the transaction stands for this one call
	}
	return err
}

// run makes the call, and stores it if accept returns true.
func (t *trial) run(ctx context.Context, preview transaction.Preview, accept func(*attempt) bool) error {
	err := t.attempts.describeAndDecide(ctx, preview, func(ctx context.Context, latest *attempt) error {
		t.latest = latest
		t.note()
		if !t.result.IsReplayed && !accept(t.latest) {
			return cmp.Or(rpc.Concluded(latest.kept, guarantee.Answered), errUndo)
		}
		if t.Then != nil {
			return t.Then(ctx, t.result)
		}
		return nil
	})
	t.result.IsStored = err == nil || rpc.OutcomeOf(err) == guarantee.Kept
	if errors.Is(err, errUndo) {
		return nil
	}
	return err
}

// isRemembered reports whether the call has an idempotency key.
func (t *trial) isRemembered() bool { return !t.Method.NoSideEffects() && !t.hasNoStore }

// note adds the latest attempt to the result.
func (t *trial) note() {
	t.result.Effect, t.result.IsReplayed = t.latest.visible, t.isRemembered()
	for _, p := range t.latest.parts {
		if p.Writes() { // at least the reply of a new call
			t.result.IsReplayed = false
		}
		existed := p.Preview.GetExisted() || len(p.Preview.GetBefore())+len(p.Preview.GetUsedCollections()) > 0
		if existed {
			t.result.Existed = append(t.result.Existed, p.Commit.Actor)
		}
		if len(p.Preview.GetAfter()) > 0 || (existed && !p.Preview.GetIsDeleted()) ||
			slices.ContainsFunc(p.Preview.GetRows(), func(r *linkv1.ShownRow) bool { return r.After != nil }) {
			t.result.Exists = append(t.result.Exists, p.Commit.Actor)
		}
	}
}

// accepts reports whether an attempt is to be stored. One without changes is not, so that its reply is not kept for a day.
func (t *trial) accepts(r *attempt) bool {
	switch {
	case t.IsUnasked && !t.Method.NoSideEffects():
		return true
	case t.result.IsEmpty(), r.whole.GetRefusal() != "":
		return false
	}
	return t.approval.approves(t.key, t.identity, r.whole) || (t.Permit != nil && t.Permit(proto.CloneOf(r.visible)))
}

// sign gives the result its IDs.
func (t *trial) sign(whole *effectv1.Effect) {
	t.result.Effect.Id = t.approval.renew(t.key, t.identity, whole, UserTime).String()
	t.result.ForOperators = t.approval.renew(t.key, t.identity, whole, OperatorTime).String()
}

// tryUnknown is Try for an actor without a state. Nobody can undo its call, so it runs only after the approval of its request.
func (t *trial) tryUnknown(ctx context.Context) (TryResult, error) {
	err := t.run(ctx, transaction.StrictPreview, func(*attempt) bool { return false }) // returns the reply of an equal call, or is refused
	t.hasNoStore = t.IsOperator && connect.CodeOf(err) == connect.CodeFailedPrecondition && rpc.OutcomeOf(err) == guarantee.NotExecuted
	if !errors.Is(err, ErrNoPreview) && !t.hasNoStore {
		return t.result, err
	}
	whole := &effectv1.Effect{IsUnknown: true}
	visible := &effectv1.Effect{IsUnknown: true}
	visible.Text = Text(visible)
	t.result.Effect = visible
	if t.accepts(&attempt{whole: whole, visible: visible}) {
		err = t.run(ctx, transaction.UnaskedPreview, func(*attempt) bool { return true })
		t.result.Effect = visible
		return t.result, err
	}
	t.sign(whole)
	return t.result, nil
}
