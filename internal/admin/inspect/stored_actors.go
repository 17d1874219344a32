package inspect

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// storedActors returns the first stored actors of kinds that fit, with one more than the page has. After a failure it returns
// those that it has read.
func (c *Cluster) storedActors(ctx context.Context, kinds []placement.KindInfo, r *adminv1.ListActorsRequest) ([]*adminv1.Actor, *rpc.Failure) {
	ctx, cancel := context.WithTimeout(ctx, nodeTimeout)
	defer cancel()
	slices.SortFunc(kinds, func(x, y placement.KindInfo) int {
		return cmp.Compare(actorToken(x.Identity, ""), actorToken(y.Identity, ""))
	})
	var list []*adminv1.Actor
	for _, info := range kinds {
		after, inKind := strings.CutPrefix(r.GetPageToken(), actorToken(info.Identity, ""))
		if !inKind {
			after = ""
			if actorToken(info.Identity, "") < r.GetPageToken() {
				continue // the page before has the end of this kind
			}
		}
		keys := query.Keys{Prefix: r.GetKeyPrefix(), After: after}
		for key, err := range query.List(ctx, c, &rpc.Kind{Name: info.Identity}, keys) {
			if e := new(connect.Error); errors.As(err, &e) && e.Code() == connect.CodeFailedPrecondition {
				return list, nil // no node has a state store
			}
			if err != nil {
				return list, rpc.OwnError(err)
			}
			list = append(list, c.storedActor(info, key))
			if len(list) > int(r.GetPageSize()) {
				return list, nil
			}
		}
	}
	return list, nil
}

// storedActor describes an actor that is not in memory. Its node is the owner of its shard, if there is one.
func (c *Cluster) storedActor(info placement.KindInfo, key string) *adminv1.Actor {
	a := &adminv1.Actor{Kind: info.Identity, Key: key, Shard: info.ShardOf(key)}
	if rec, ok := c.Table.Lookup(info.Identity, a.GetShard()); ok {
		if owner := c.View.Find(rec.Owner); owner != nil {
			a.Node = owner.Name
			a.Session = owner.Session
		}
	}
	return a
}

// mergeStored adds the stored actors that are not in memory.
func mergeStored(inMemory, stored []*adminv1.Actor) []*adminv1.Actor {
	known := make(map[string]bool, len(inMemory))
	for _, a := range inMemory {
		known[actorToken(a.GetKind(), a.GetKey())] = true
	}
	for _, a := range stored {
		if !known[actorToken(a.GetKind(), a.GetKey())] {
			inMemory = append(inMemory, a)
		}
	}
	return inMemory
}
