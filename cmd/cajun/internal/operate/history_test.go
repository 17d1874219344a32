//go:build slow

package operate_test

import (
	"context"
	"regexp"
	"strings"
	"testing"

	library "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/extend"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
)

func TestHistory(t *testing.T) {
	program := new(auditlog.Program)
	node := cajuntest.Start(t, 1, program.Host()...).Node(0)
	start(t, withCollections{extend.Engine(node).Admin(), extend.Engine(node).Collections()})
	for _, call := range []struct {
		principal string
		request   *auditv1.Request
	}{
		{"ann", &auditv1.Request{Set: &auditv1.AccountState{Limit: 5, Tags: []string{"new"}}}},
		{"eve\x1b[2J\n#9 by ann", &auditv1.Request{Set: &auditv1.AccountState{Owner: "\x1b[2J\n\u202e"}}},
		{"", program.Do(func(ctx context.Context, a *auditlog.Actor) error {
			a.Limit = 7
			a.Tags = nil
			_ = a.Bookings.Append(ctx, new(auditv1.Booking))
			return a.Bookings.Delete(ctx, 1)
		})},
	} {
		if _, err := auditv1cajun.NewAccountPid(node, "7").Change(library.WithPrincipal(t.Context(), call.principal), call.request); err != nil {
			t.Fatal(err)
		}
	}
	const (
		third  = "#3 Change\n    limit: 5 → 7\n    tags[0]: - \"new\"\n    bookings[1]: + {\"number\":\"1\"}\n    bookings[1]: deleted\n"
		second = `#2 Change by "eve\x1b[2J\n#9 by ann"` + "\n" + `    owner: "" → "\x1b[2J\n\u202e"` + "\n"
		first  = "#1 Change by ann\n    limit: 0 → 5\n    tags: + \"new\"\n"
	)
	varying := regexp.MustCompile(` \d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC  |, call \S+`)
	for line, want := range map[string]string{
		"Account/7":                          third + second + first,
		"Account/7 --before 3 -L 1":          second + "There are older entries. Show more with --limit, or with --before 2.\n",
		"Account/7 --field limit":            "#3 Change\n    limit: 5 → 7\n#1 Change by ann\n    limit: 0 → 5\n",
		"Account/7 --field owner --before 2": "The history has no such entries.\n",
	} {
		code, stdout, stderr := cajun(t, "history "+line)
		if got := varying.ReplaceAllString(stdout, "") + stderr; code != 0 || got != want {
			t.Errorf("%s: exit code %d\n%s\nwant\n%s", line, code, got, want)
		}
	}
	if code, stdout, stderr := cajun(t, "history Account/7 -L 1 -o json"); code != 0 || !strings.Contains(stdout, `"old": "5"`) || stderr != "" {
		t.Errorf("as JSON: exit code %d\n%s\n%s", code, stdout, stderr)
	}
	if code, _, stderr := cajun(t, "history Plain/7"); code != 1 || !strings.Contains(stderr, "set the option history") {
		t.Errorf("without the option: exit code %d\n%s", code, stderr)
	}
}
