package inspect

import (
	"context"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/actor/memory"
)

// This file tells operators and the leader how many calls the homes of a node have.

// maxBusiestHomes bounds the homes in the load of a node.
const maxBusiestHomes = 10

func (l *Local) busiestHomes() (all []*adminv1.BusyHome) {
	for _, h := range l.Actors.BusiestHomes(maxBusiestHomes) {
		all = append(all, &adminv1.BusyHome{Option: h.Option, Home: h.Home, CallsPerSecond: h.CallsPerSecond})
	}
	return all
}

// Traffic asks a member for the calls of its shards with homes since the last question. It returns nil if there is no answer.
func (l *Local) Traffic(ctx context.Context, m *member.Member) *adminv1.TakeTrafficReply {
	reply := new(adminv1.TakeTrafficReply)
	if fail := l.ask(ctx, m, new(adminv1.TakeTraffic), reply); fail != nil {
		return nil
	}
	return reply
}

// takeTraffic answers the question of Traffic.
func (l *Local) takeTraffic() *adminv1.TakeTrafficReply {
	reply := &adminv1.TakeTrafficReply{IsFull: l.Actors.MemoryPressure() == memory.Refusing}
	for _, lane := range l.Actors.Lanes() {
		reply.IsFull = reply.IsFull || lane.Bottleneck == admission.Processor
	}
	kinds := make(map[string]*adminv1.KindTraffic)
	for shard, calls := range l.Actors.TakeCalls() {
		k := kinds[shard.Kind]
		if k == nil {
			k = &adminv1.KindTraffic{Kind: shard.Kind}
			kinds[shard.Kind], reply.Kinds = k, append(reply.Kinds, k)
		}
		k.Shards, k.Calls = append(k.Shards, shard.Number), append(k.Calls, calls)
	}
	return reply
}
