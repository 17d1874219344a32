package dispatch

import (
	"context"
	"slices"
	"time"

	"connectrpc.com/connect/v2"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state"
)

// This file is the part of an earlier owner in the handover of one-way calls. last_owner.go is that of their sender.

// NextOwner implements actor.Forwarder.
func (d *Dispatcher) NextOwner(ctx context.Context, of state.Actor, above uint64) (next actor.Owner, fail *rpc.Failure) {
	fail = d.Visit(ctx, of.Shard.Kind, of.Key, func(ctx context.Context, owner *member.Member) *rpc.Failure {
		next = d.servingOwner(ctx, of.Shard, owner)
		if next.Epoch <= above {
			return rpc.Unavailable("the actor is moving to another node")
		}
		return nil
	})
	return next, fail
}

// servingOwner asks a member, which may be nil, whether it takes the one-way calls of a shard. If it does not, the result is zero.
func (d *Dispatcher) servingOwner(ctx context.Context, shard state.Shard, m *member.Member) actor.Owner {
	if m == nil {
		return actor.Owner{}
	}

	if m.Session == d.Session.ID() {
		s := d.Actors.Hosted(shard.Kind).Shard(shard.Number)
		if s == nil {
			return actor.Owner{}
		}
		return actor.Owner{Session: d.Session.ID(), Epoch: s.Epoch()}
	}

	claim := rpc.NodeCall(ctx, link.TaskCall, nil, nil)
	claim.Kind = shard.Kind
	claim.Shard = shard.Number
	claim.Resend = firstResend
	answer := peer.Call(ctx, d.Peers.Peer(m.Session), claim, nil).Fail
	if answer == nil || answer.Redirect == nil || answer.Redirect.Owner != m.Session {
		return actor.Owner{}
	}
	return actor.Owner{Session: m.Session, Epoch: answer.Redirect.Epoch}
}

// Forward implements actor.Forwarder. No interceptor sees the call, because those of its sender have.
func (d *Dispatcher) Forward(ctx context.Context, session string, c *rpc.Call) *rpc.Failure {
	to := d.View.Find(session)
	if to == nil {
		return rpc.Unavailable("the next owner of the actor has left the cluster")
	}

	names := append([]string{c.Method.Name}, c.Method.Aliases...)
	known := slices.IndexFunc(names, func(name string) bool { return to.Knows(c.Kind, name) })
	if known < 0 {
		return rpc.Refuse(connect.CodeUnimplemented, "node %s has no method %s", to.Name, c.Method.Path())
	}

	c.Alias = names[known]
	return peer.Forward(ctx, d.Peers.Peer(session), c)
}

// handoverAnswerTime is the time after which a node answers that it still forwards calls.
const handoverAnswerTime = time.Second

// AnswerAboutHandover handles a link.TaskAwaitHandover.
func (d *Dispatcher) AnswerAboutHandover(from *peer.Peer, r *link.Request) *rpc.Failure {
	waiting := d.claims.Add(1)
	if waiting > maxClaims {
		d.claims.Add(-1)
		return rpc.Unavailable("too many nodes wait for the shards of node %s", d.Node)
	}

	id := r.ID
	shard := state.Shard{Kind: r.Kind, Number: r.Shard}
	epoch := r.Epoch // the link reuses r
	d.Tasks.Go(func() {
		defer d.claims.Add(-1)
		ctx, cancel := context.WithTimeout(d.Context, handoverAnswerTime)
		defer cancel()

		next, isDone := d.Actors.AwaitHandover(ctx, shard, epoch)
		from.Respond(id, rpc.Result{Message: &linkv1.HandoverAnswer{IsDone: isDone, Session: next.Session, Epoch: next.Epoch}})
	})
	return nil
}
