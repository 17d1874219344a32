package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cmd/cajun/internal/doctor"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/state/stateschema"
)

// This file reads from a cluster what the doctor compares.

// readCluster returns how earlier programs have declared the kinds of a cluster. own has the names of the project's kinds.
func readCluster(ctx context.Context, client *remote.Client, own [][]string) (doctor.Earlier, error) {
	cluster, err := remote.Call(ctx, client, client.GetCluster, new(adminv1.GetClusterRequest))
	if err != nil {
		return doctor.Earlier{}, err
	}
	e := doctor.Earlier{Name: "the cluster " + cluster.GetName(), Count: counter(client)}
	var lists [][]string
	for _, k := range cluster.GetKinds() {
		lists = append(lists, append([]string{k.GetName()}, k.GetNames()...))
	}
	// A node of v0.4.0 lists only the first name of each kind, but it answers to the others.
	for _, names := range own {
		if !slices.ContainsFunc(slices.Concat(lists...), func(name string) bool { return slices.Contains(names, name) }) {
			lists = append(lists, names[:1])
		}
	}
	for _, names := range lists {
		limited, cancel := client.Limit(ctx)
		reply, err := client.GetStateSchemas(limited, &adminv1.GetStateSchemasRequest{Kind: names[0]})
		cancel()
		if err != nil && connect.CodeOf(err) == connect.CodeNotFound {
			continue // a new kind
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
		found, err := countParts(parts, func(names []string) (*adminv1.GetStateSchemasResponse, error) {
			reply, err := client.GetStateSchemas(ctx, &adminv1.GetStateSchemasRequest{Kind: kind, Count: names})
			if err != nil {
				return nil, client.Explain(err)
			}
			return reply, nil
		})
		if err != nil {
			return nil, fmt.Errorf("what is stored for %s cannot be counted: %w", kind, err)
		}
		return found, nil
	}
}

// countParts asks a node what is stored for some parts. A node of v0.5.0 knows no versions, so all its processes count as version 0.
func countParts(parts []declared.Part, ask func([]string) (*adminv1.GetStateSchemasResponse, error)) ([]*adminv1.StoredWork, error) {
	var names []string
	for _, p := range parts {
		names = append(names, string(p))
	}
	reply, err := ask(names)
	if err != nil || reply.GetCountsVersions() {
		return reply.GetStoredWork(), err
	}

	found := reply.GetStoredWork()
	for _, p := range parts {
		versions, isVersions := p.Versions()
		if !isVersions {
			continue
		}
		if !versions.Has(0) {
			return nil, errors.New("the node is older than v0.6.0, and cannot count workflows by version: ask an upgraded node")
		}

		all, err := ask([]string{string(declared.Requests(p.Method()))})
		if err != nil {
			return nil, err
		}
		for _, w := range all.GetStoredWork() {
			found = append(found, &adminv1.StoredWork{Part: string(p), Processes: w.GetProcesses(), DeadLetters: w.GetDeadLetters()})
		}
	}
	return found, nil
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
