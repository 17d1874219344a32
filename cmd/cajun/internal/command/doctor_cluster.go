package command

import (
	"cmp"
	"context"
	"fmt"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cmd/cajun/internal/doctor"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// This file reads from a cluster what the doctor compares.

// readCluster returns how earlier programs have declared the kinds of a cluster.
func readCluster(ctx context.Context, client *remote.Client) (doctor.Earlier, error) {
	cluster, err := remote.Call(ctx, client, client.GetCluster, new(adminv1.GetClusterRequest))
	if err != nil {
		return doctor.Earlier{}, err
	}
	e := doctor.Earlier{Name: "the cluster " + cluster.GetName(), Count: counter(client)}
	for _, k := range cluster.GetKinds() {
		names := append([]string{k.GetName()}, k.GetNames()...)
		limited, cancel := client.Limit(ctx)
		reply, err := client.GetStateSchemas(limited, &adminv1.GetStateSchemasRequest{Kind: names[0]})
		cancel()
		if err != nil && connect.CodeOf(err) == connect.CodeNotFound {
			continue // it was dropped meanwhile
		} else if err != nil {
			return e, client.Explain(err)
		}
		lineage, err := decodeHistory(reply)
		if err != nil {
			return e, fmt.Errorf("the cluster's answer about %s cannot be read: %w", names[0], err)
		}
		e.Kinds = append(e.Kinds, &doctor.EarlierKind{Names: names, Lineage: lineage, Shards: reply.GetShards(), Home: reply.GetHome(), Hosts: reply.GetHosts()})
	}
	return e, nil
}

// counter returns doctor.Earlier.Count. A count can take minutes, so it has no timeout. The node ends it if its store is silent.
func counter(client *remote.Client) func(context.Context, string, []declared.Part) ([]*adminv1.StoredWork, error) {
	return func(ctx context.Context, kind string, parts []declared.Part) ([]*adminv1.StoredWork, error) {
		request := &adminv1.GetStateSchemasRequest{Kind: kind}
		for _, p := range parts {
			request.Count = append(request.Count, string(p))
		}
		reply, err := client.GetStateSchemas(ctx, request)
		if err != nil {
			return nil, fmt.Errorf("what is stored for %s cannot be counted: %w", kind, client.Explain(err))
		}
		return reply.GetStoredWork(), nil
	}
}

func decodeHistory(reply *adminv1.GetStateSchemasResponse) (h declared.Lineage, err error) {
	lists := map[declared.Part][][]byte{declared.State: reply.GetSchemas(), declared.Rows: reply.GetRowSchemas()}
	for part, list := range reply.GetParts() {
		lists[declared.Part(part)] = list.GetSchemas()
	}
	h = make(declared.Lineage)
	for part, list := range lists {
		for _, encoded := range list {
			s, failure := stateschema.Decode(encoded)
			h[part], err = append(h[part], s), cmp.Or(err, failure)
		}
	}
	return h, err
}
