package inspect

import (
	"context"
	"errors"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file shows and resets how earlier programs have declared the stored data of a kind.

// GetStateSchemas implements the API.
func (c *Cluster) GetStateSchemas(ctx context.Context, r *adminv1.GetStateSchemasRequest) (
	*adminv1.GetStateSchemasResponse, error,
) {
	kind, fail := c.storedKind(r.GetKind())
	if fail != nil {
		return nil, fail.Err()
	}
	var targets []storedwork.Target
	for _, part := range r.GetCount() {
		targets = append(targets, storedwork.Target{Kind: kind, Part: declared.Part(part)})
	}
	reply, err := c.schemasOf(ctx, kind)
	if err == nil {
		reply.StoredWork, err = c.count(ctx, kind, targets)
	}
	if err != nil {
		return nil, rpc.Unavailable("%v", err).WithCause(err).Err()
	}
	return reply, nil
}

// schemasOf returns the stored schemas of the kind with this identity, and its settings.
func (c *Cluster) schemasOf(ctx context.Context, kind string) (*adminv1.GetStateSchemasResponse, error) {
	known, err := declared.Load(ctx, c.State, kind)
	info, _ := c.Table.Kind(kind)
	reply := &adminv1.GetStateSchemasResponse{Parts: make(map[string]*adminv1.Schemas), Shards: uint32(info.Shards), Home: info.Home}
	for part, schemas := range known {
		all := new(adminv1.Schemas)
		for _, s := range schemas {
			encoded, failure := proto.Marshal(s)
			all.Schemas, err = append(all.Schemas, encoded), errors.Join(err, failure)
		}
		reply.Parts[string(part)] = all
	}
	reply.Schemas, reply.RowSchemas = reply.Parts[string(declared.State)].GetSchemas(), reply.Parts[string(declared.Rows)].GetSchemas()
	for m := range c.View.Snapshot().All() {
		if m.Hosts(kind) {
			reply.Hosts = append(reply.Hosts, m.Session)
		}
	}
	return reply, err
}

// count returns what is stored for some parts of the kind with this identity.
func (l *Local) count(ctx context.Context, kind string, targets []storedwork.Target) ([]*adminv1.StoredWork, error) {
	found, err := storedwork.Count(ctx, l.State, l.Table, targets)
	if len(found) == 0 {
		return nil, err
	}
	known, err := declared.Load(ctx, l.State, kind)
	for _, w := range found {
		w.Data = known.Label(storedwork.TargetOf(w).Part)
	}
	return found, err
}

// ResetStateSchemas implements the API.
func (c *Cluster) ResetStateSchemas(ctx context.Context, r *adminv1.ResetStateSchemasRequest) (
	*adminv1.ResetStateSchemasResponse, error,
) {
	kind, fail := c.storedKind(r.GetKind())
	if fail != nil {
		return nil, fail.Err()
	}
	known, err := stateschema.Forget(ctx, c.State, kind)
	if err != nil {
		return nil, rpc.Unavailable("%v", err).WithCause(err).Err()
	}
	return &adminv1.ResetStateSchemasResponse{WasKnown: known}, nil
}

// storedKind returns the identity of a kind, if this node has the store of its states.
func (l *Local) storedKind(name string) (identity string, fail *rpc.Failure) {
	info, fail := l.kind(name)
	if fail == nil && l.State == nil {
		fail = rpc.FailedPrecondition("node %s has no state store: ask a node that hosts actors", l.Node)
	}
	return info.Identity, fail
}
