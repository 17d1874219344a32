package journal

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/state"
)

// This file reads the turns that release v0.1.0 has begun and not ended. An actor with such a turn runs it again before
// it does anything else. See statev1.IntentRow.

const (
	// turnsSuffix ends the names of callers whose calls were made by the turns of a shard.
	turnsSuffix = "/turns"
	// UnfinishedTask is the number of an unfinished turn among the accepted messages. No message has it, because
	// guarantee.FirstSequence is larger.
	UnfinishedTask = 1
)

// RemoveUnfinished removes the unfinished turn, with the commit of the turn that has ended it.
func RemoveUnfinished() Change { return Change{name: unfinishedRow} }

// Unfinished returns the turn that the actor must run first, or nil.
func (it *items) Unfinished() *statev1.IntentRow { return it.unfinished }

// loadFormat1 reads a row that only release v0.1.0 has written. known is false for other rows.
func (it *items) loadFormat1(row state.Row) (known bool, err error) {
	if row.Name == unfinishedRow {
		it.unfinished = new(statev1.IntentRow)
		return true, proto.Unmarshal(row.Value, it.unfinished)
	}
	return isTurnsRow(row.Name), nil // for ReplyToTurn
}

// isTurnsRow reports whether a row contains replies to the turns of a shard.
func isTurnsRow(name string) bool {
	session, ok := strings.CutPrefix(name, callerRow)
	return ok && guarantee.IsShardCaller(session) && strings.HasSuffix(session, turnsSuffix)
}

// TurnCall identifies a call that an unfinished turn has made, or makes again.
type TurnCall struct {
	// Caller is the shard of the calling actor, with turnsSuffix. Sequence identifies the turn in the shard.
	Caller   string
	Sequence uint64
	// Part identifies the call in the turn.
	Part uint64
}

// NewTurnCall identifies the n-th call of a method of one actor by a turn. The first call has the number 1.
func NewTurnCall(from state.Shard, turn *statev1.IntentRow, method string, n uint32) TurnCall {
	h := fnv.New32a()
	h.Write([]byte(method))
	return TurnCall{Caller: guarantee.ShardCaller(from.Kind, from.Number) + turnsSuffix, Sequence: turn.GetSequence(),
		Part: uint64(h.Sum32())<<32 | uint64(n)}
}

// String returns the ID as release v0.1.0 has shown it to handlers. Replies to calls that were unfinished themselves are
// stored with this idempotency key.
func (c TurnCall) String() string { return fmt.Sprintf("%s#%d.%x", c.Caller, c.Sequence, c.Part) }

// ErrUnfinished is returned by ReplyToTurn if the called actor has not ended the call yet.
var ErrUnfinished = errors.New("journal: the called actor has not ended the call")

// ReplyToTurn returns the reply that an actor has stored for a call of an unfinished turn. It returns nil if the actor
// has not handled the call. It reads the store, because no request between nodes asks for such replies.
func (j *Journal) ReplyToTurn(ctx context.Context, to state.Actor, method string, c TurnCall) (*statev1.Reply, error) {
	var fence state.Fence
	snapshot, err := state.Peek(WithFirstRows(ctx), j.store, to, &fence)
	if fence == (state.Fence{}) {
		return nil, nil // the shard never had an actor
	}
	if err != nil {
		return nil, err
	}
	for _, row := range snapshot.Rows {
		reply, err := c.replyIn(row, method)
		if reply != nil || err != nil {
			return reply, err
		}
	}
	if len(snapshot.Rows) < FirstRows {
		return nil, nil
	}
	page, err := j.store.Rows(ctx, state.RowQuery{Actor: to, Collection: state.RecordRows, Limit: 1,
		Spans: []state.Span{state.KeySpan(keyRow + keyName(method, c.String()))}})
	if err != nil || len(page.Rows) == 0 {
		return nil, err
	}
	return c.replyIn(page.Rows[0], method)
}

// replyIn returns the reply that a row contains, or nil.
func (c TurnCall) replyIn(row state.Row, method string) (*statev1.Reply, error) {
	switch row.Name {
	case callerRow + c.Caller:
		stored := new(statev1.TurnsRow)
		if err := proto.Unmarshal(row.Value, stored); err != nil {
			return nil, err
		}
		for _, r := range stored.GetReplies() {
			if r.GetSequence() == c.Sequence && r.GetPart() == c.Part {
				return &statev1.Reply{RequestHash: r.GetRequestHash(), Payload: r.GetPayload(), Failure: r.GetFailure()}, nil
			}
		}
	case keyRow + keyName(method, c.String()):
		stored := new(statev1.KeyRow)
		err := proto.Unmarshal(row.Value, stored)
		return stored.GetReply(), err
	case unfinishedRow:
		turn := new(statev1.IntentRow)
		if err := proto.Unmarshal(row.Value, turn); err != nil {
			return nil, err
		}
		if turn.GetCallSession() == c.Caller && turn.GetCallSequence() == c.Sequence && turn.GetCallPart() == c.Part {
			return nil, ErrUnfinished
		}
	}
	return nil, nil
}
