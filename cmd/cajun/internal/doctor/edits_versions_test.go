//go:build slow

package doctor

import (
	"context"
	"math"
	"slices"
	"testing"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
)

const (
	bothVersions   = "/*collect*/|version: 1"
	onlyNewVersion = "/*collect*/|version: 1 oldest_version: 1"
)

func TestStoredWorkflowsKeepTheirVersion(t *testing.T) {
	with := func(part declared.Part) Earlier {
		return Earlier{Count: func(_ context.Context, _ string, parts []declared.Part) ([]*adminv1.StoredWork, error) {
			if !slices.Contains(parts, part) {
				return nil, nil
			}
			return []*adminv1.StoredWork{{Part: string(part), DeadLetters: 1}}, nil
		}}
	}
	first := declared.Versions{}.Part("Collect")

	wantPlan(t, planOf(t, with(first), earlierShop(t, bothVersions), onlyNewVersion), "p", "oldest_version of Collect from 0 to 1")
	wantPlan(t, planOf(t, with(""), earlierShop(t, bothVersions), onlyNewVersion), "h", "oldest_version")
	wantPlan(t, planOf(t, with(""), earlierShop(t, ""), onlyNewVersion), "hw", "starts more of them")

	// The option was raised too early in an earlier deployment.
	before := earlierShop(t, bothVersions)
	before.Lineage.Add(shopWith(t, onlyNewVersion).Kind)
	before.Lineage[declared.Service] = before.Lineage[declared.Service][1:]
	wantPlan(t, planOf(t, with(first), before, onlyNewVersion), "p", "does not support Collect with version 0")
	wantPlan(t, planOf(t, with(""), before, onlyNewVersion), "", "")

	// A lower version is a rollback, which must stay possible. So do the deployments after it.
	withdrawn := declared.Versions{From: 2, To: math.MaxUint32}.Part("Collect")
	before = earlierShop(t, "/*collect*/|version: 2")
	wantPlan(t, planOf(t, with(withdrawn), before, bothVersions), "w", "from 2 to 1")
	before.Lineage.Add(shopWith(t, bothVersions).Kind)
	wantPlan(t, planOf(t, with(withdrawn), before, bothVersions), "w", "does not support Collect with a version above 1")
}
