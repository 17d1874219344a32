package transaction

import (
	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// versionWithRows takes the place of the actor's version in a part that changes collections. No store accepts it, so the part cannot
// be stored without its rows.
const versionWithRows = storerVersion - 1

// encodeCollections adds the changes of collections to the message of a part.
func encodeCollections(c *state.Commit, m *linkv1.TransactionPart) {
	if len(c.Collections) == 0 {
		return
	}
	m.Version = c.Version
	m.Actor.Version = versionWithRows
	for _, of := range c.Collections {
		out := &linkv1.CollectionChange{Collection: of.Collection, Purge: collection.EncodeSpans(of.Purge), SetsGaps: of.SetsGaps,
			Gaps: collection.EncodeSpans(of.Gaps), Remove: of.Remove}
		for _, r := range of.Put {
			out.Put = append(out.Put, &linkv1.StoredRow{Name: []byte(r.Name), Value: r.Value})
		}
		for _, key := range of.Delete {
			out.Delete = append(out.Delete, []byte(key))
		}
		m.Collections = append(m.Collections, out)
	}
}

// decodeCollections undoes encodeCollections.
func decodeCollections(m *linkv1.TransactionPart, c *state.Commit) {
	for _, of := range m.GetCollections() {
		out := state.CollectionChange{Collection: of.GetCollection(), Purge: collection.DecodeSpans(of.GetPurge()), SetsGaps: of.GetSetsGaps(),
			Gaps: collection.DecodeSpans(of.GetGaps()), Remove: of.GetRemove()}
		for _, r := range of.GetPut() {
			out.Put = append(out.Put, state.Row{Name: string(r.GetName()), Value: r.GetValue()})
		}
		for _, key := range of.GetDelete() {
			out.Delete = append(out.Delete, string(key))
		}
		c.Version = m.GetVersion()
		c.Collections = append(c.Collections, out)
	}
}
