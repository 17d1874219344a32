package stateschema

import (
	"context"
	"encoding/binary"
	"slices"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// A reset leaves the entries of audit logs in the store. This file keeps the schemas that tell which of their values are hidden.

const forgottenSuffix = "/forgotten"

// ForgottenOf returns the name under which Load finds the schemas that resets have taken from the lineage of a state or of collections.
// No program is compared with them.
func ForgottenOf(name string) string { return name + forgottenSuffix }

func isForgotten(name string) bool { return strings.HasSuffix(name, forgottenSuffix) }

// Recorded returns the names for Load of all lineages that describe the audit logs of a kind.
func Recorded(kind string) []string {
	return []string{kind, RowsOf(kind), ForgottenOf(kind), ForgottenOf(RowsOf(kind))}
}

// WithForgotten returns the schemas of a lineage, after those that resets have taken from it.
func WithForgotten(known map[string]History, name string) []*statev1.StateSchema {
	return slices.Concat(known[ForgottenOf(name)].Schemas, known[name].Schemas)
}

// appendForgotten appends the commit that keeps the schemas of a lineage. It must precede the commit of the reset, because a store may
// take them one by one.
func (h History) appendForgotten(ctx context.Context, store state.Store, commits []state.Commit, name string) ([]state.Commit, error) {
	isState := !strings.Contains(name, "/")
	if !isState && !isRows(name) {
		return commits, nil
	}
	forgotten, err := load(ctx, store, ForgottenOf(name))
	if err != nil {
		return nil, err
	}

	commit := forgotten.change(ForgottenOf(name))
	next := uint64(len(forgotten.Schemas)) // its rows are never deleted one by one
	for _, s := range h.Schemas {
		if slices.ContainsFunc(forgotten.Schemas, func(kept *statev1.StateSchema) bool { return Covers(kept, s) }) {
			continue
		}
		next++
		if err := put(&commit, string(binary.BigEndian.AppendUint64(nil, next)), s); err != nil {
			return nil, err
		}
	}
	if len(commit.Put) == 0 {
		return commits, nil
	}
	return append(commits, commit), nil
}
