//go:build slow

package console_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/console"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func TestPagesWithoutData(t *testing.T) {
	s := open(t, console.WithAuthorize(func(*http.Request) (console.Operator, error) { return console.Operator{Changes: true}, nil }))
	for i := range 4 {
		if _, err := greeterv1cajun.NewGreeterPid(s.Node(0), fmt.Sprint("secret-", i)).Greet(t.Context(), new(greeterv1.GreetRequest)); err != nil {
			t.Fatal(err)
		}
	}
	c := s.client("", "")

	listed := 0
	request := &adminv1.ListActorsRequest{PageSize: 2}
	for range 3 {
		page, err := c.ListActors(t.Context(), request)
		if err != nil || strings.Contains(page.String(), "secret") {
			t.Fatalf("the page is %v: %v", page, err)
		}
		listed += len(page.GetActors())
		request.PageToken = page.GetNextPageToken()
	}
	if listed != 5 || request.GetPageToken() != "" {
		t.Errorf("three pages have %d actors, and end with the token %q", listed, request.GetPageToken())
	}

	_, err := c.ListActors(t.Context(), &adminv1.ListActorsRequest{PageToken: greeterv1cajun.GreeterKind + "/secret-2"})
	check(t, "a token with a key", err, connect.CodePermissionDenied)
	cluster, err := c.GetCluster(t.Context(), new(adminv1.GetClusterRequest))
	if p := cluster.GetPermissions(); err != nil || p.GetData() || !p.GetChanges() {
		t.Errorf("the permissions are %v: %v", p, err)
	}
}
