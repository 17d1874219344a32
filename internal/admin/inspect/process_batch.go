package inspect

import (
	"context"
	"maps"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/state"
)

// This file reads the processes of many actors with one request to each owner. The owner loads them at the same time, so they share
// requests to the store. A batch may lack any actor. The list then asks for that one alone, and reports its error.

const (
	// loadsAtOnce is how many actors an owner loads at the same time. A store can put so many into one request.
	loadsAtOnce = 128
	// batchTime is the time after which an owner replies with the actors that it has read.
	batchTime = time.Second
)

// readBatch returns the first processes of actors by their keys.
func (p *processPage) readBatch(ctx context.Context, actors []state.Actor) map[string]*adminv1.ReadProcessesReply {
	keysByOwner := make(map[string][]string)
	for _, a := range actors {
		if shard, ok := p.Table.Lookup(a.Shard.Kind, a.Shard.Number); ok {
			keysByOwner[shard.Owner] = append(keysByOwner[shard.Owner], a.Key)
		}
	}

	replies, _ := askAll[adminv1.ReadProcessBatchReply](ctx, p.Local, func(m *member.Member) proto.Message {
		keys := keysByOwner[m.Session]
		if len(keys) == 0 {
			return nil
		}
		return &adminv1.ReadProcessBatch{Kind: p.info.Identity, Keys: keys, Statuses: p.request.GetStatuses(), Limit: uint32(p.room())}
	})
	all := make(map[string]*adminv1.ReadProcessesReply)
	for _, reply := range replies {
		maps.Copy(all, reply.GetByKey())
	}
	return all
}

// readProcessBatch returns the first processes of actors whose shards this node serves.
func (l *Local) readProcessBatch(ctx context.Context, r *adminv1.ReadProcessBatch) *adminv1.ReadProcessBatchReply {
	ctx, cancel := context.WithTimeout(ctx, batchTime)
	defer cancel()

	batch := &adminv1.ReadProcessBatchReply{ByKey: make(map[string]*adminv1.ReadProcessesReply)}
	room := int(pageSize(r.GetLimit()))
	var mu sync.Mutex
	var reads errgroup.Group
	reads.SetLimit(loadsAtOnce)
	for _, key := range r.GetKeys() {
		if ctx.Err() != nil {
			break
		}
		reads.Go(func() error {
			reply, fail := l.readProcesses(ctx, &adminv1.ReadProcesses{Kind: r.GetKind(), Position: &adminv1.ProcessPosition{Key: key},
				Statuses: r.GetStatuses(), Limit: r.GetLimit()})
			mu.Lock()
			defer mu.Unlock()
			room -= len(reply.GetProcesses())
			if room < 0 {
				cancel()
			} else if fail == nil {
				batch.ByKey[key] = reply
			}
			return nil
		})
	}
	_ = reads.Wait() // they return no errors
	return batch
}
