package engine

import (
	"maps"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/state"
)

// keepViews lets SQL read the hosted kinds, if the state store can do that. The start does not wait for it.
func (n *Node) keepViews() {
	viewer, canView := n.config.State.(state.Viewer)
	var tables []state.Table
	for _, identity := range slices.Sorted(maps.Keys(n.hosted)) {
		k := n.hosted[identity]
		if k.State() == nil || strings.HasPrefix(identity, "cajun.") {
			continue
		}
		t := state.Table{Kind: identity, Name: k.Spec().Name, State: k.State(), HasCopy: k.Spec().HasSQLCopy(), IsWatched: true}
		if tables = append(tables, t); t.HasCopy && !canView {
			n.logger.Info("the option sql_copy has no effect, because the state store is not PostgreSQL", "kind", t.Name)
		}
	}
	if canView && len(tables) > 0 {
		n.tasks.Go(func() { viewer.View(n.ctx, tables, n.logger) })
	}
}
