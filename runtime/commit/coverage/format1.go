package coverage

import (
	"context"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// CheckOld makes the nodes check all actors of a kind that release v0.1.0 may have stored. That release had no
// features and no copy of the kinds. So such a kind looks new to the first later node, and all its features look
// complete. Call CheckOld after Join. It keeps the features that a pass has completed.
func CheckOld(ctx context.Context, records state.Store, identity string) error {
	_, err := Update(ctx, records, identity, func(r Record) bool {
		before := len(r.Complete)
		r.Complete = slices.DeleteFunc(r.Complete, func(f *statev1.CompleteFeature) bool { return f.GetSince() == 0 })
		return len(r.Complete) < before
	})
	return err
}
