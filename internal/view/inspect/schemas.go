package inspect

import (
	"context"
	"errors"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/state/stateschema"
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
	reply, err := c.schemasOf(ctx, kind)
	if err == nil {
		var methods []storedwork.Method
		for _, name := range r.GetCountMethods() {
			methods = append(methods, storedwork.Method{Kind: kind, Name: name})
		}
		reply.StoredWork, err = storedwork.Count(ctx, c.State, c.Table, methods)
	}
	if err != nil {
		return nil, rpc.Unavailable("%v", err).WithCause(err).Err()
	}
	return reply, nil
}

// schemasOf returns the stored schemas of the kind with this identity.
func (c *Cluster) schemasOf(ctx context.Context, kind string) (*adminv1.GetStateSchemasResponse, error) {
	methods, err := stateschema.Methods(ctx, c.State)
	if err != nil {
		return nil, err
	}
	names := []string{kind, stateschema.RowsOf(kind)}
	for _, method := range methods[kind] {
		names = append(names, stateschema.RequestOf(kind, method))
	}
	known, err := stateschema.Load(ctx, c.State, names)
	encode := func(name string) (all [][]byte) {
		for _, s := range known[name].Schemas {
			encoded, failure := proto.Marshal(s)
			all, err = append(all, encoded), errors.Join(err, failure)
		}
		return all
	}
	reply := &adminv1.GetStateSchemasResponse{Schemas: encode(kind), RowSchemas: encode(stateschema.RowsOf(kind)),
		Requests: make(map[string]*adminv1.RequestSchemas)}
	for _, method := range methods[kind] {
		reply.Requests[method] = &adminv1.RequestSchemas{Schemas: encode(stateschema.RequestOf(kind, method))}
	}
	return reply, err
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
func (c *Cluster) storedKind(name string) (identity string, fail *rpc.Failure) {
	info, fail := c.kind(name)
	if fail == nil && c.State == nil {
		fail = rpc.FailedPrecondition("node %s has no state store: ask a node that hosts actors", c.Node)
	}
	return info.Identity, fail
}
