package actor

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/task/process"
	"github.com/cajun-go/cajun/internal/task/storedtask"
)

// This file runs the steps of processes as turns.

// processShard implements process.Shard.
type processShard struct{ *Shard }

func newProcesses(s *Shard) *process.Processes {
	n := s.node
	return process.New(process.Config{Shard: processShard{s}, Method: s.kind.process, Context: s.ctx, Clock: n.Clock, Go: n.Tasks.Go, Places: n.places,
		Options: s.kind.processes, Logger: n.Logger, Trace: n.Tracer, DeadLetter: func(row *statev1.StoredTask) {
			s.outbox.LogDeadLetter(row, strings.TrimPrefix(row.GetCallId(), s.id.Kind+"/"+row.GetMessage().GetKey()+"/"), 1)
		}})
}

// Wake implements process.Shard.
func (s processShard) Wake(key string) { s.addWork(key, func(*activation) {}) }

// Identify implements process.Shard. The number of a process is unique in its shard, also after a restore. The result has
// no personal data, and fits into a header.
func (s processShard) Identify(key string, number uint64, step string) string {
	hash := sha256.Sum256(fmt.Appendf(nil, "%q %q %d %q", s.id.Kind, key, number, step))
	return hex.EncodeToString(hash[:16])
}

// Turn implements process.Shard. The turn is an ordinary call, so it can call other actors, and run again after a conflict.
func (s processShard) Turn(ctx context.Context, key string, of *statev1.Message, t process.TurnWork) *rpc.Failure {
	spec := s.kind.methods[of.GetMethod()].spec
	c := &call{nested: true, reached: true, began: time.Now(), callExtras: &callExtras{origin: originProcess,
		storedTask: storedtask.Run{CallID: t.ID, Step: t.Step}}}
	if t.Step != "" {
		c.Headers = of.GetHeaders() // for the span and the principal
	}
	c.Level = guarantee.AtLeastOnce
	c.method = newHostedMethod(Handler{spec: spec, run: func(ctx context.Context, _ any, _ proto.Message) (proto.Message, error) {
		turn := TurnFrom(ctx)
		turn.call.renewDeadline(time.Now())
		var d *durable
		if fail := turn.change("a step", func(e *effects) *rpc.Failure { d = e.durable; return nil }); fail != nil {
			return nil, fail.Err()
		}
		return nil, t.Run(ctx, &processActor{durable: d, turn: turn, before: d.base})
	}})
	c.turn.caller, c.turn.deadline = ctx, c.began.Add(s.node.CallTimeout)
	o := &rpc.Call{Method: spec, ActorID: rpc.ActorID{Kind: s.id.Kind, Key: key}, Shard: s.id.Number,
		Timing: rpc.Timing{Began: c.began, Deadline: c.turn.deadline}}
	return finalRefusal(s.await(ctx, o, c).Fail)
}
