//go:build slow

package operate_test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// imported is a cluster after an import. Its accounts have the option home tenant.
type imported struct {
	adminv1connect.AdminServiceHandler
	adminv1connect.UnimplementedBulkServiceHandler
	mu   sync.Mutex
	held []*adminv1.StoredActor
}

func (i *imported) GetCluster(ctx context.Context, r *adminv1.GetClusterRequest) (*adminv1.GetClusterResponse, error) {
	reply, err := i.AdminServiceHandler.GetCluster(ctx, r)
	reply.GetKinds()[0].Home = "tenant"
	return reply, err
}

func (i *imported) ListHeld(_ context.Context, r *adminv1.ListHeldRequest) (*adminv1.ListHeldResponse, error) {
	i.mu.Lock()
	defer i.mu.Unlock()
	return &adminv1.ListHeldResponse{Actors: slices.DeleteFunc(slices.Clone(i.held), func(a *adminv1.StoredActor) bool {
		return !strings.HasPrefix(a.GetKey(), r.GetSelection().GetName()+r.GetSelection().GetKey())
	})}, nil
}

func (i *imported) Import(_ context.Context, r *adminv1.ImportRequest) (*adminv1.ImportResponse, error) {
	i.mu.Lock()
	defer i.mu.Unlock()
	reply := new(adminv1.ImportResponse)
	for _, released := range r.GetActors() {
		i.held = slices.DeleteFunc(i.held, func(a *adminv1.StoredActor) bool { return a.GetKey() == released.GetKey() })
		reply.Actors = append(reply.Actors, &adminv1.ImportedActor{Result: &statev1.ImportResult{Outcome: statev1.ImportResult_OUTCOME_DONE}})
	}
	return reply, nil
}

func (i *imported) EraseHistory(_ context.Context, r *adminv1.EraseHistoryRequest) (*adminv1.EraseHistoryResponse, error) {
	switch {
	case r.GetKey() == "denied":
		return nil, connect.NewError(connect.CodePermissionDenied, "add this:\n    operator.Bulk = true")
	case r.GetAfter() == 0:
		return &adminv1.EraseHistoryResponse{Erased: 100, Next: 100}, nil
	}
	return &adminv1.EraseHistoryResponse{Erased: 1, StillSet: r.GetFields()[1:]}, nil
}

func TestReleaseAndErase(t *testing.T) {
	api := &imported{AdminServiceHandler: adminfake.New()}
	for _, key := range []string{"acme/1", "acme/2", "beta/1"} {
		api.held = append(api.held, &adminv1.StoredActor{Kind: "bank.v1.Account", Key: key, Timers: 1, HeldBy: "operator:olga",
			HeldNanos: time.Now().UnixNano(), IsClosed: key == "beta/1"})
	}
	start(t, api)
	for _, tt := range []struct {
		line   string
		code   int
		output string
	}{
		{"status", 0, "an import of operator:olga holds 2 actors with 2 timers: cajun release tenant/acme"},
		{"waiting", 0, "has closed 1 actor for calls: if it was interrupted, run it again, or cajun release bank.v1.Account/beta/1"},
		{"waiting -o json", 0, `"command": "cajun release tenant/acme"`},
		{"show Account/acme/1", 0, "wait: cajun release bank.v1.Account/acme/1"},
		{"release", 2, "name a home"},
		{"release tenant/ --yes", 1, "selects nothing"},
		{"release tenant/acme", 1, "add --yes"},
		{"release tenant/acme --yes", 0, "Released 2 actors of tenant/acme with 2 timers."},
		{"release tenant/acme", 0, "Nothing of tenant/acme is held."},
		{"release Account --yes", 0, "warning: an import has closed 1 actor"},
		{"history erase Account/7 --yes", 2, "name each field"},
		{"history erase Account/7 --field owner", 1, "add --yes"},
		{"history erase Account/7 --field owner --field tags --yes", 0, "owner, tags from 101 entries of the history of bank.v1.Account/7."},
		{"history erase Account/7 --field owner,tags --yes", 0, "may still have values of tags."},
		{"history erase Account/denied --field owner --yes", 4, "add this:\n    operator.Bulk = true"},
	} {
		if code, stdout, stderr := cajun(t, tt.line); code != tt.code || !strings.Contains(stdout+stderr, tt.output) {
			t.Errorf("%s: exit code %d\n%s\n%s", tt.line, code, stdout, stderr)
		}
	}
}
