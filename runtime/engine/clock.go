package engine

import (
	"context"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file carries the questions with which a node finds out how far its cluster time is behind.

// keepLagBounded renews the bound until the node ends.
func (n *Parts) keepLagBounded() {
	for sleep.For(n.ctx, clustertime.Interval) {
		n.clock.BoundLag(n.ctx, n.askTime)
	}
}

// askTime implements clustertime.Ask.
func (n *Parts) askTime(ctx context.Context, session string) (clustertime.Answer, error) {
	question := rpc.NodeCall(ctx, link.TaskAskTime, nil, rpc.TypeOf[*linkv1.TimeAnswer]())
	r := peer.Call(ctx, n.peers.Peer(session), question, nil)
	if r.Fail != nil {
		return clustertime.Answer{}, r.Fail.Err()
	}
	a, _ := r.Message.(*linkv1.TimeAnswer)
	return clustertime.Answer{Now: a.GetNowNanos(), Latest: a.GetLatestNanos()}, nil
}

// answerTime answers a link.TaskAskTime.
func (n *Parts) answerTime(to *peer.Peer, request uint64) *rpc.Failure {
	if n.clock == nil {
		return rpc.FailedPrecondition("the node %s is a client, so it does not follow the cluster's time", n.config.Name)
	}
	answer := &linkv1.TimeAnswer{NowNanos: n.clock.Now(), LatestNanos: n.clock.Latest()}
	n.tasks.Go(func() { to.Respond(request, rpc.Result{Message: answer}) })
	return nil
}
