package engine

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/state"
)

// This file converts what earlier releases have left in the stores, when a node starts. Package journal converts the rows of actors.

// upgradeReport is the time between two log lines about the conversion of stored data.
const upgradeReport = 10 * time.Second

// upgradeState converts the data of release v0.1.0 in the state store. It runs before the node becomes a member. The
// step has no timeout, because a store with a million actors takes minutes.
func upgradeState(ctx context.Context, records state.Store, logger *slog.Logger) error {
	old, ok := records.(state.Upgrader)
	if !ok {
		return nil
	}
	var actors, reported atomic.Int64
	began := time.Now()
	err := old.Upgrade(ctx, func(more int) {
		all := actors.Add(int64(more))
		before := reported.Load()
		if now := int64(time.Since(began) / upgradeReport); now > before && reported.CompareAndSwap(before, now) {
			logger.Info("the data of release v0.1.0 is being converted", "actors", all)
		}
	})
	if err != nil {
		return fmt.Errorf("the data of release v0.1.0 is converted only in part; the next start continues: %w", err)
	}
	if all := actors.Load(); all > 0 {
		logger.Info("the data of release v0.1.0 was converted", "actors", all, "took", time.Since(began))
	}
	return nil
}

// isFormat1 reports whether release v0.1.0 has created the cluster. Then some shards are older than the cluster's time,
// which that release did not have.
func isFormat1(ctx context.Context, c *Config, space metadata.Space) (bool, error) {
	if _, ok := c.State.(state.Upgrader); !ok {
		return false, nil
	}
	first, found, err := c.Metadata.Get(ctx, space.Time())
	if err != nil {
		return false, err
	}
	shards, err := c.Metadata.List(ctx, space.Shards())
	return slices.ContainsFunc(shards.Entries, func(e metadata.Entry) bool {
		return !found || e.Created < first.Created
	}), err
}

// adoptPublished completes the known services of earlier programs. Nodes of v0.4.0 have recorded no methods. So a lineage without any
// begins with the schema that these nodes have published for gateways, which stays for an hour after their stop.
func (n *Parts) adoptPublished(ctx context.Context, identities []string, known map[string]declared.Lineage) (map[string]declared.Lineage, error) {
	isUnrecorded := func(identity string) bool { return known[identity][declared.Service] == nil }
	if !slices.ContainsFunc(identities, isUnrecorded) {
		return known, nil
	}
	published, err := schema.Published(ctx, n.config.Metadata, n.space)
	if err != nil {
		return nil, err
	}
	adopted := make(map[string][]*statev1.StateSchema)
	for i, identity := range identities {
		h := make(declared.Lineage)
		if isUnrecorded(identity) {
			for _, k := range n.predecessors(identity, actor.Declare(n.config.Hosts[i].Host), published) {
				h.Add(k)
			}
		}
		for part, schemas := range h {
			if part == declared.Service || part.Method() != "" {
				adopted[part.Name(identity)] = schemas
			}
		}
	}
	if len(adopted) == 0 {
		return known, nil
	}
	if err := stateschema.Adopt(ctx, n.config.State, adopted); err != nil {
		return nil, err
	}
	services, err := declared.LoadServices(ctx, n.config.State, identities)
	return declared.ByKind(services), err
}

// predecessors returns the published declarations with which a kind may have been hosted, the oldest one first. A schema is a whole file, so other
// programs can have published the kind, too. If one agrees with this program, only that one counts, because the others may be outdated.
func (n *Parts) predecessors(identity string, own *declared.Kind, published []schema.PublishedKind) (found []*declared.Kind) {
	var ofHosts, ofOthers []string
	for m := range n.view.Snapshot().All() {
		if m.Hosts(identity) {
			ofHosts = append(ofHosts, m.Schemas[identity])
		}
		ofOthers = slices.AppendSeq(ofOthers, maps.Values(m.Schemas))
	}
	for _, p := range slices.Backward(published) {
		isCandidate := slices.Contains(ofHosts, p.Schema) || (ofHosts == nil && !slices.Contains(ofOthers, p.Schema))
		if !isCandidate || (!slices.Contains(p.Names, identity) && !slices.Contains(p.Names, own.Names[0])) {
			continue
		}
		if own.CanFollow(p.Kind) {
			return []*declared.Kind{p.Kind}
		}
		found = slices.Insert(found, 0, p.Kind)
	}
	return found
}
