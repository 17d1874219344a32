//go:build slow

package operate_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// listing keeps the last request for a list, and answers with an empty one.
type listing struct {
	*adminfake.Service
	last proto.Message
}

func (l *listing) ListTimers(_ context.Context, r *adminv1.ListTimersRequest) (*adminv1.ListTimersResponse, error) {
	l.last = r
	return new(adminv1.ListTimersResponse), nil
}

func (l *listing) ListDeadLetters(_ context.Context, r *adminv1.ListDeadLettersRequest) (*adminv1.ListDeadLettersResponse, error) {
	l.last = r
	return new(adminv1.ListDeadLettersResponse), nil
}

func (l *listing) ListApprovals(_ context.Context, r *adminv1.ListApprovalsRequest) (*adminv1.ListApprovalsResponse, error) {
	l.last = r
	return new(adminv1.ListApprovalsResponse), nil
}

func (l *listing) ReadTable(_ context.Context, r *adminv1.ReadTableRequest) (*adminv1.ReadTableResponse, error) {
	l.last = r
	return &adminv1.ReadTableResponse{IsExact: r.GetExact()}, nil
}

// TestFlagsOfLists checks the flags that a command only passes on to the node.
func TestFlagsOfLists(t *testing.T) {
	const kind = "bank.v1.Account"
	api := &listing{Service: adminfake.New()}
	start(t, api)
	for line, want := range map[string]proto.Message{
		"timers --limit 7":                       &adminv1.ListTimersRequest{PageSize: 7},
		"approvals --limit 7":                    &adminv1.ListApprovalsRequest{PageSize: 7},
		"dead Account --limit 7 --method Refund": &adminv1.ListDeadLettersRequest{Kind: kind, PageSize: 7, Method: "Refund", WithRequests: true},
		"actors Account --limit 7 --prefix acc-1 --exact -o csv": &adminv1.ReadTableRequest{
			Kind: kind, Limit: 7, KeyPrefix: "acc-1", Exact: true, Csv: true},
	} {
		if code, _, stderr := cajun(t, line); code != 0 || !proto.Equal(api.last, want) {
			t.Errorf("%s: exit code %d, and the node gets %v, want %v\n%s", line, code, api.last, want, stderr)
		}
	}
}

// TestUser checks that the variable CAJUN_USER names the person for the events of changes.
func TestUser(t *testing.T) {
	api := adminfake.New()
	start(t, api) // for the other variables
	console := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user := r.Header.Get("Cajun-User"); user != "olga" {
			t.Errorf("the node gets the user %q", user)
		}
		api.Handler().ServeHTTP(w, r)
	}))
	defer console.Close()
	t.Setenv("CAJUN_USER", "olga")
	if code, _, stderr := cajun(t, "passivate -y Account/acc-1 --addr "+console.Listener.Addr().String()); code != 0 {
		t.Errorf("exit code %d\n%s", code, stderr)
	}
}
