package operate_test

import (
	"context"
	"strings"
	"testing"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/adminfake"
)

// crowded is a cluster whose actors have more timers and dead letters than fit into a page.
type crowded struct{ *adminfake.Service }

func (crowded) GetActor(context.Context, *adminv1.GetActorRequest) (*adminv1.GetActorResponse, error) {
	reply := new(adminv1.GetActorResponse)
	for n := range 1200 {
		reply.Timers = append(reply.Timers, &adminv1.Timer{Method: "Pay"})
		reply.DeadLetters = append(reply.DeadLetters, &adminv1.DeadLetter{Method: []string{"PayIn", "PayOut"}[n/600]})
	}
	return reply, nil
}

func TestLimitOfOneActor(t *testing.T) {
	start(t, crowded{adminfake.New()})
	for _, tt := range []struct {
		line       string
		code, rows int
		stderr     string
	}{
		{"timers Account/a", 0, 100, "There are more than 100 timers."},
		{"timers Account/a -L 1", 0, 1, "There are more than 1 timers."},
		{"timers Account/a -L 1199", 0, 1199, "There are more than 1199 timers."},
		{"timers Account/a -L 1200", 0, 1200, ""},
		{"timers Account/a -L 2 -o json", 0, 2, ""},
		{"timers Account/a -L 0", 1, 0, "--limit must be at least 1"},
		{"dead Account/a --limit 2", 0, 2, "There are more than 2 dead letters."},
		{"dead Account/a --limit 600 --method PayOut", 0, 600, ""},
		{"dead Account/a --limit -1", 1, 0, "--limit must be at least 1"},
	} {
		code, stdout, stderr := cajun(t, tt.line)
		if rows := strings.Count(stdout, "Pay"); code != tt.code || rows != tt.rows || !strings.Contains(stderr, tt.stderr) ||
			(stderr == "") != (tt.stderr == "") {
			t.Errorf("%s: exit code %d, %d rows\n%s", tt.line, code, rows, stderr)
		}
	}
}
