package actor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file gives handlers the collections of their actor.

// Collection is a collection of one actor. Its methods need the context of a turn of this actor.
//
// Programs keep values of this type, so neither its fields nor its methods name an activation or a turn. See "Compile time" in
// docs/architecture.md.
type Collection struct {
	// owner is an *activation, or nil if the actor has none.
	owner owner
	// spec is nil if the actor's kind does not have the collection.
	spec *rowspec.Spec
}

// Collection returns the collection that a field of a message declares.
func (s *Self) Collection(rows protoreflect.MessageDescriptor, number uint32) (c Collection) {
	a, _ := s.owner.(*activation)
	if a == nil {
		return c
	}
	c.owner = a
	if spec := a.shard.kind.collections[number]; spec != nil && spec.Field != nil && spec.Field.ContainingMessage() == rows {
		c.spec = spec
	}
	return c
}

// Identity returns a text that differs between all collections of all actors.
func (c Collection) Identity() string {
	if c.spec == nil {
		return ""
	}
	a := c.owner.(*activation)
	return fmt.Sprintf("%q %q %d", a.shard.kind.identity, a.self.key, c.spec.Number)
}

// access is a collection during one operation of a handler.
type access struct {
	*collection.Turn
	spec    *rowspec.Spec
	call    *call
	effects *effects
	// reading is the context for reads of the store. It does not end with the call, because PostgreSQL would lose its connection.
	reading context.Context
}

// useRows calls f with a collection as the turn of ctx sees it.
func useRows(ctx context.Context, c Collection, writes bool, f func(access) error) error {
	t := TurnFrom(ctx)
	if fail := checkRows(c, t, writes); fail != nil {
		return fail.Err()
	}
	a := t.call.activation
	run := func(e *effects) *rpc.Failure {
		if e.closed || t.IsOver() {
			return turnHasEnded()
		}
		if ctx.Err() != nil {
			return t.rowsInterrupted(ctx)
		}

		rows := access{e.collections(), c.spec, t.call, e, a.shard.ctx}
		err := f(rows)
		if errors.Is(err, errDeleted) {
			return afterDelete("the row")
		}
		if errors.Is(err, collection.ErrGaps) {
			err = rows.Sweep(rows.reading, c.spec.Number)
			if err == nil {
				err = f(rows)
			}
		}
		return t.rowFailure(err)
	}

	if writes {
		return t.change("a change of rows", run).Err()
	}
	return t.withEffects(run).Err()
}

// checkRows returns a failure if a turn, which may be nil, cannot use a collection.
func checkRows(c Collection, t *Turn, writes bool) *rpc.Failure {
	a, _ := c.owner.(*activation)
	switch {
	case a == nil:
		return rpc.FailedPrecondition("the collection belongs to no actor of a node: create it in the actor's constructor with the " +
			"generated function, and test the actor with cajuntest")
	case c.spec == nil:
		return rpc.FailedPrecondition("%s does not have this collection: use the generated function of its own kind", a.self.Kind())
	case t == nil || t.call.activation != a || t.call.durable == nil:
		return rpc.FailedPrecondition("the collection %s cannot be used with this context: use that of a handler of the same actor. In a "+
			"process, use it within a turn. For a stream, read the rows before the handler returns", c.spec.Name)
	case writes && t.call.sort() == hookTurn:
		return rpc.FailedPrecondition("the collection %s is not changed, because hooks can only read rows: change it in a handler", c.spec.Name)
	}
	return nil
}

// collections returns the collections as the turn sees them. The caller holds e.mu, and the actor is loaded.
func (e *effects) collections() *collection.Turn {
	invariant.Held(&e.mu)
	if d := e.durable; e.rows == nil {
		d.participant.Lock()
		defer d.participant.Unlock()
		e.rows = (*locked)(d).Rows()
		e.rows.Reserve(d.activation.shard.kind.recorder.Entries(d.journal, d.base))
	}
	return e.rows
}

// rowsInterrupted returns the failure of an operation whose context has ended. If the turn's own context has ended, the turn fails
// whatever its handler returns, because it has not seen its rows.
func (t *Turn) rowsInterrupted(ctx context.Context) *rpc.Failure {
	if retry := t.retried(); retry != nil {
		return retry
	}
	fail := t.call.interruptedTurn(cmp.Or(t.interruption(), ctx.Err()))
	if t.interruption() != nil {
		t.retry(fail)
	} else {
		fail.Message = "no row is read or changed, because the handler has passed a context of its own that has ended: " + ctx.Err().Error()
	}
	return fail
}

// rowFailure returns the failure of an operation. After a failed read, the turn runs again, whatever the handler does with the error.
// Otherwise an outage of the store could become the stored reply of an EXACTLY_ONCE call.
func (t *Turn) rowFailure(err error) *rpc.Failure {
	if err == nil {
		return nil
	}
	if errors.Is(err, collection.ErrLimit) {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "%v", err)
	}
	if _, isRead := errors.AsType[*collection.ReadError](err); !isRead {
		return rpc.Refuse(connect.CodeInvalidArgument, "the row is not stored: %v", err)
	}
	fail := t.call.activation.unreadRows(err)
	t.retry(fail)
	return fail
}

// unreadRows returns the failure of a turn for which the store has not read rows.
func (a *activation) unreadRows(err error) *rpc.Failure {
	a.shard.noteFence(err)
	a.warnOfRead(err, "rows cannot be read from the state store; the turn runs again")
	return retryTransaction("the state store does not answer a read of rows now")
}

// warnOfRead logs a failed read, unless the actor has left the node.
func (a *activation) warnOfRead(err error, text string, others ...any) {
	if !isFenced(err) && a.shard.ctx.Err() == nil {
		a.shard.node.Logger.Warn(text, a.logFields(append(others, "error", err)...)...)
	}
}

// Get returns the encoded rows that exist of some keys. Nobody may modify them.
func (c Collection) Get(ctx context.Context, keys []string) (found map[string][]byte, err error) {
	err = useRows(ctx, c, false, func(a access) (err error) {
		found, err = a.Get(a.reading, a.spec.Number, keys, func() []string { return a.call.guessKeys(a.spec, keys[0]) })
		return err
	})
	return found, err
}

// Next returns the next encoded row of a loop. Nobody may modify it.
func (c Collection) Next(ctx context.Context, cursor *collection.Cursor) (row state.Row, ok bool, err error) {
	err = useRows(ctx, c, false, func(a access) (err error) {
		cursor.Number = a.spec.Number
		if a.call.isInLog() {
			a.effects.hasReadLog = a.effects.hasReadLog || a.spec.IsLog()
			a.effects.hasReadNumbered = a.effects.hasReadNumbered || a.Header(a.spec.Number).Last > 0
		}
		row, ok, err = a.Next(a.reading, cursor)
		return err
	})
	return row, ok, err
}

// LastNumber returns the highest number that a row of a log has had.
func (c Collection) LastNumber(ctx context.Context) (last int64, err error) {
	err = useRows(ctx, c, false, func(a access) error {
		last = a.Header(a.spec.Number).Last
		return nil
	})
	return last, err
}

// Put stores a copy of a row, whose key must begin with prefix.
func (c Collection) Put(ctx context.Context, prefix string, row proto.Message) error {
	return useRows(ctx, c, true, func(a access) error { return a.put(prefix, row, false) })
}

// Append gives a row the next number, and stores a copy.
func (c Collection) Append(ctx context.Context, row proto.Message) error {
	return useRows(ctx, c, true, func(a access) (err error) {
		m := row.ProtoReflect()
		key := a.spec.Key[0]
		last := a.Header(a.spec.Number).Last
		last += min(a.call.skippedNumbers(a.spec.Name), math.MaxInt64-last)
		if last == math.MaxInt64 {
			return errors.New("the log has no number left, because a row has had the highest one")
		}
		if m.IsValid() {
			m.Set(key, protoreflect.ValueOfInt64(last+1))
			defer func() {
				if err != nil {
					m.Clear(key)
				}
			}()
		}
		return a.put("", row, true)
	})
}

func (a access) put(prefix string, row proto.Message, isAppended bool) error {
	if a.effects.deletes() {
		return errDeleted
	}
	m := row.ProtoReflect()
	if !m.IsValid() {
		return errors.New("it is nil")
	}
	key := a.spec.KeyOf(m)
	if !strings.HasPrefix(key, prefix) {
		return errors.New("its key differs from the arguments of Of: set all fields of the key in the row")
	}

	value, err := encodeState(row)
	if err == nil && len(value) >= nestingCheckSize && isRecursive(a.spec.Row, make(map[protoreflect.FullName]bool)) {
		err = proto.Unmarshal(value, m.New().Interface()) // protobuf writes messages that are nested more deeply than it can read
	}
	if err != nil {
		return err
	}
	if value == nil {
		value = []byte{} // nil means that there is no row
	}
	var now time.Time
	if a.spec.TTL > 0 {
		now = time.Unix(0, a.call.activation.shard.node.Clock.Now())
	}
	return a.changeRow(key, value, isAppended, func() error { return a.Put(a.spec, key, value, now) })
}

// Delete deletes the row with a key, if there is one.
func (c Collection) Delete(ctx context.Context, key string) error {
	return useRows(ctx, c, true, func(a access) error {
		return a.changeRow(key, nil, false, func() error { return a.Delete(a.spec.Number, key) })
	})
}

// changeRow calls change, and notes it if a person sees the transaction. Only then, or after SendAll, does a change read the old row.
func (a access) changeRow(key string, after []byte, isAppended bool, change func() error) error {
	if !a.call.isPreview() {
		return a.keepReceivers(key, after != nil, change)
	}
	found, err := a.Get(a.reading, a.spec.Number, []string{key}, func() []string { return nil })
	if err == nil {
		err = a.keepReceivers(key, after != nil, change)
	}
	if err != nil {
		return err
	}
	previewed := &linkv1.ShownRow{Collection: a.spec.Number, Key: []byte(key), After: after, IsAppended: isAppended}
	if before, exists := found[key]; exists {
		previewed.Before = append([]byte{}, before...)
	}
	a.effects.previewRows = append(a.effects.previewRows, previewed)
	return nil
}

// DeleteAll deletes the rows in a span.
func (c Collection) DeleteAll(ctx context.Context, span state.Span) error {
	return useRows(ctx, c, true, func(a access) error {
		found, err := a.DeleteAll(a.reading, a.spec.Number, span)
		if found && err == nil && a.call.isPreview() {
			a.effects.previewRows = append(a.effects.previewRows,
				&linkv1.ShownRow{Collection: a.spec.Number, Key: []byte(span.From), End: []byte(span.To)})
		}
		return err
	})
}

// DecodeRow decodes a stored row.
func (c Collection) DecodeRow(value []byte, into proto.Message) error {
	if err := rpc.DecodeStored(value, into); err != nil {
		return rpc.Refuse(connect.CodeDataLoss, "a stored row of the collection %s cannot be read as a %s: %v", c.spec.Name,
			c.spec.Row.FullName(), err).Err()
	}
	return nil
}
