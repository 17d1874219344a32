package adminfake

import (
	"context"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// GetHome implements the API. Each home has the same actors.
func (s *Service) GetHome(context.Context, *adminv1.GetHomeRequest) (*adminv1.GetHomeResponse, error) {
	return &adminv1.GetHomeResponse{Shard: 611, Database: 2, Databases: 3, Kinds: []*adminv1.HomeKind{
		{Kind: "billing.v1.Invoice", Node: "shop-0", Actors: 48_210, InMemory: 312, WithRows: 48_190, WithHistory: 48_210, StateBytes: 9 << 20,
			Timers: 1204, Processes: 17, DeadLetters: 1},
		{Kind: "billing.v1.Tenant", Node: "shop-0", Actors: 1, InMemory: 1, StateBytes: 420, Timers: 1, Messages: 2},
	}}, nil
}

// ExportHome implements the API.
func (s *Service) ExportHome(context.Context, *adminv1.ExportHomeRequest) (*adminv1.ExportHomeResponse, error) {
	return &adminv1.ExportHomeResponse{Actors: 1, Lines: `{"kind":"bank.v1.Account","key":"acme","type":"actor"}` + "\n"}, nil
}

// DeleteHome implements the API.
func (s *Service) DeleteHome(_ context.Context, r *adminv1.DeleteHomeRequest) (*adminv1.DeleteHomeResponse, error) {
	s.change("delete home %s/%s", r.GetOption(), r.GetName())
	return &adminv1.DeleteHomeResponse{Deleted: 48_211}, nil
}

// busiestHomes returns the homes in the load of a node.
func busiestHomes(node int) (all []*adminv1.BusyHome) {
	for rank, name := range []string{"globex", "acme", "initech", "hooli", "umbrella", "soylent"} {
		if (rank+2)%3 == node {
			all = append(all, &adminv1.BusyHome{Option: "tenant", Home: name, CallsPerSecond: 1840 / float64(rank+1)})
		}
	}
	return all
}
