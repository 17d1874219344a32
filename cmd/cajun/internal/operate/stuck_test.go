//go:build slow

package operate_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
)

func TestFreeStuckActor(t *testing.T) {
	isLate := make(chan struct{})
	node := startNodes(t, 1, map[string]dryrun.Script{"hang": func(turn context.Context, _ *dryrun.Account, _ string) error {
		<-turn.Done()
		close(isLate)
		<-t.Context().Done()
		return nil
	}})
	dryrun.Put(t, node, "a", 1)

	hurried, cancel := context.WithTimeout(t.Context(), 2*time.Second)
	defer cancel()
	_, _ = labv1cajun.NewAccountPid(node, "a").Run(hurried, &labv1.Script{Name: "hang"})
	<-isLate

	for _, step := range []struct{ line, want string }{
		{"waiting --longer-than 1ms", "the handler Run is past its deadline: cajun passivate"},
		{"passivate Account/a --yes", "Abandoned the handler Run of lab.v1.Account/a."},
		{"events", "the handler Run has not returned, and is abandoned"},
	} {
		if _, stdout, stderr := cajun(t, step.line); !strings.Contains(stdout, step.want) {
			t.Errorf("%s prints:\n%s%s", step.line, stdout, stderr)
		}
	}
}
