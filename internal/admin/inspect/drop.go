package inspect

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	"golang.org/x/sync/errgroup"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/drop"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/refresh"
)

// progressPause is the time between two reports of a drop.
const progressPause = time.Second

// Drops implements cajun.admin.v1.DropService.
type Drops struct {
	*Local
	// Kind returns the kind with an identity.
	Kind      func(identity string) drop.Kind
	Refresher *refresh.Refresher
}

// PlanDrop implements the API.
func (d Drops) PlanDrop(ctx context.Context, r *adminv1.PlanDropRequest) (*adminv1.PlanDropResponse, error) {
	kind, fail := d.droppable(r.GetKind(), r.GetUndeclared())
	if fail != nil {
		return nil, fail.Err()
	}
	targets := []storedwork.Target{{Kind: kind, Part: declared.Rows}}
	if !r.GetUndeclared() {
		targets = append(targets, storedwork.Target{Kind: kind, Part: declared.Whole})
	}
	found, err := d.count(ctx, kind, targets)
	if err != nil {
		return nil, rpc.Unavailable("%v", err).WithCause(err).Err()
	}
	reply := &adminv1.PlanDropResponse{Stored: slices.DeleteFunc(found, func(w *adminv1.StoredWork) bool { return d.isServed(storedwork.TargetOf(w)) })}
	for _, w := range reply.Stored {
		if r.GetUndeclared() {
			reply.Collections = append(reply.Collections, storedwork.TargetOf(w).Part.Collection())
		}
	}
	return reply, nil
}

func (d Drops) isServed(t storedwork.Target) bool {
	return len(storedwork.Hosts(d.View.Snapshot().All(), t)) > 0
}

// droppable returns the identity of a kind that can be dropped, or whose undeclared collections can.
func (d Drops) droppable(name string, onlyUndeclared bool) (identity string, fail *rpc.Failure) {
	identity, fail = d.storedKind(name)
	if fail != nil {
		return "", fail
	}
	if !onlyUndeclared {
		if err := d.Kind(identity).Check(); err != nil {
			return "", rpc.FailedPrecondition("nothing was deleted, because %v", err)
		}
		return identity, nil
	}
	members := d.View.Snapshot()
	for m := range members.All() {
		if m.Hosts(identity) && !m.Services[identity].GetHasState() {
			return "", rpc.FailedPrecondition("nothing was deleted, because node %s hosts %s without a state", m.Name, name)
		}
	}
	if members.Service(identity) == nil {
		return "", rpc.FailedPrecondition("nothing was deleted, because no node hosts %s, so it is unknown what the program declares", name)
	}
	return identity, nil
}

// DropKind implements the API.
func (d Drops) DropKind(ctx context.Context, r *adminv1.DropKindRequest, stream adminv1connect.DropServiceDropKindServerStream) error {
	kind, fail := d.droppable(r.GetKind(), r.GetUndeclared())
	if fail != nil {
		return fail.Err()
	}
	if r.GetUndeclared() != (len(r.GetCollections()) > 0) || len(r.GetCollections()) > maxPage {
		return rpc.Refuse(connect.CodeInvalidArgument, "nothing was deleted: set undeclared together with the collections of a plan, or neither").Err()
	}
	for _, number := range r.GetCollections() {
		if d.isServed(storedwork.Target{Kind: kind, Part: declared.Collection(number)}) || number == 0 || number > rowspec.HistoryNumber {
			return rpc.FailedPrecondition("nothing was deleted, because a node declares the collection %d, or none can have that number", number).Err()
		}
	}
	report := func(actors uint64) error { return stream.Send(&adminv1.DropKindResponse{Actors: actors}) }
	var err error
	if r.GetUndeclared() {
		err = d.dropCollections(ctx, kind, r.GetCollections(), report)
	} else {
		err = dropWhole(ctx, d.Kind(kind), report)
	}
	if errors.As(err, new(*drop.RefusedError)) {
		return rpc.FailedPrecondition("no actor was deleted, because %v", err).Err()
	} else if err != nil {
		return rpc.Unavailable("a part of the data may be deleted, so drop it again: %v", err).WithCause(err).Err()
	}
	return nil
}

// dropCollections drops some collections of a kind. It fails if a node joins that declares one, because that ends its drop.
func (d Drops) dropCollections(ctx context.Context, kind string, numbers []uint32, report func(actors uint64) error) error {
	hosts := storedwork.FollowHosts(d.View)
	defer hosts.Close()
	return d.Refresher.Drop(ctx, kind, numbers, func(actors uint64) error {
		recent := slices.Values(hosts.Take())
		for _, number := range numbers {
			if names := storedwork.Hosts(recent, storedwork.Target{Kind: kind, Part: declared.Collection(number)}); len(names) > 0 {
				return fmt.Errorf("node %s has started, and declares the collection %d", names[0], number)
			}
		}
		return report(actors)
	})
}

// dropWhole drops a kind, and reports the number of deleted actors now and then, and at the end.
func dropWhole(ctx context.Context, kind drop.Kind, report func(actors uint64) error) error {
	var actors atomic.Uint64
	work, ctx := errgroup.WithContext(ctx)
	isDone := make(chan struct{})
	work.Go(func() error {
		defer close(isDone)
		return kind.Drop(ctx, func(n int) { actors.Add(uint64(n)) })
	})
	work.Go(func() error {
		for {
			select {
			case <-isDone:
				return nil
			case <-time.After(progressPause):
			}
			if err := report(actors.Load()); err != nil {
				return err
			}
		}
	})
	if err := work.Wait(); err != nil {
		return err
	}
	return report(actors.Load())
}
