package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// ErrMetadataLost means that the state store belongs to a cluster that the metadata store does not
// know. Either the metadata store was lost, or the node has the state store of another cluster.
// Start returns this error before it writes anything. See WithRecovery.
var ErrMetadataLost = errors.New("cajun: the state store belongs to a cluster that the metadata store does not know")

// bindState binds the state store, if the node has one, to the ID of its cluster. The store then refuses other
// clusters.
func (n *Parts) bindState(ctx context.Context) error {
	if n.config.State == nil {
		return nil
	}
	if err := refuseIncompleteCopy(ctx, n.config.State); err != nil {
		return err
	}
	id, err := n.clusterID(ctx)
	if err != nil {
		return err
	}
	err = n.config.State.Bind(ctx, id)
	if other := new(state.ClusterError); errors.As(err, &other) {
		return fmt.Errorf("%w; if the metadata store was lost and has got a new ID since, see docs/backup.md", err)
	}
	return err
}

// schemaKind is the kind of the only shard of package stateschema. A program may use that package before its first node.
const schemaKind = "cajun.state.v1.StateSchema"

// refuseIncompleteCopy returns an error if a store has data, and belongs to no cluster. Nodes bind a store before they write to it, and
// a copy binds it at its end.
func refuseIncompleteCopy(ctx context.Context, store state.Store) error {
	if bound, err := store.Cluster(ctx); err != nil || bound != "" {
		return err
	}
	hasData := func(f state.Seal) bool { return f.Shard.Kind != schemaKind }
	if fences, err := store.Fences(ctx, state.Shard{}, 2); err != nil || !slices.ContainsFunc(fences, hasData) {
		return err
	}
	if bound, err := store.Cluster(ctx); err != nil || bound != "" { // the first node of the cluster has started meanwhile
		return err
	}
	return errors.New("the state store has data and belongs to no cluster, so a cajun state copy to it has not ended, and actors are " +
		"missing: wait for that command, or empty the store and copy again")
}

// clusterID returns the cluster's ID. The first node creates it.
func (n *Parts) clusterID(ctx context.Context) (string, error) {
	store := n.config.Metadata
	key := n.space.ClusterID()
	for {
		// A node writes the ID into the metadata store before it binds the state store.
		// So an ID that is read here can be missing below only if it was lost.
		bound, err := n.config.State.Cluster(ctx)
		if err != nil {
			return "", err
		}
		e, found, err := store.Get(ctx, key)
		if err != nil {
			return "", fmt.Errorf("the cluster's ID cannot be read: %w", err)
		}
		if found && bound == "" {
			return string(e.Value), n.warnOfEmptyState(ctx)
		}
		if found {
			return string(e.Value), nil
		}
		id, err := n.newClusterID(bound)
		if err != nil {
			return "", err
		}
		written, err := store.Commit(ctx, metadata.Txn{
			If:   []metadata.Cond{metadata.Absent(key)},
			Then: []metadata.Op{metadata.Put(key, []byte(id), 0)},
		})
		if err != nil {
			return "", fmt.Errorf("the cluster's ID cannot be written: %w", err)
		}
		if written.Applied {
			return id, nil
		}
	}
}

// warnOfEmptyState logs a warning if the state store belongs to no cluster, although a host has run. The ID alone does not show that,
// because the first nodes of a new cluster may start together.
func (n *Parts) warnOfEmptyState(ctx context.Context) error {
	_, hasTime, err := n.config.Metadata.Get(ctx, n.space.Time())
	if err != nil {
		return fmt.Errorf("the cluster's time cannot be read: %w", err)
	}
	kinds, err := n.config.Metadata.List(ctx, n.space.Kinds()) // a cluster can have kinds and no time, see isFormat1
	if err != nil {
		return fmt.Errorf("the cluster's kinds cannot be read: %w", err)
	}
	if !hasTime && len(kinds.Entries) == 0 {
		return nil
	}

	// A host binds its state store before it writes the time or a kind.
	bound, err := n.config.State.Cluster(ctx)
	if err != nil || bound != "" {
		return err
	}

	n.logger.Warn("the state store is empty, although the cluster exists: stop the node, because it has the wrong state store, "+
		"or the data was lost", "cluster", n.config.Cluster)
	return nil
}

// newClusterID returns the ID for a metadata store without one. It is a new ID, or the ID of the
// state store if the user has confirmed that with WithRecovery. The parameter bound is the ID of
// the state store, or "".
func (n *Parts) newClusterID(bound string) (string, error) {
	wanted := n.config.Recovery.Cluster
	switch {
	case bound == "" && wanted == "":
		return member.NewID(), nil
	case bound == "":
		return "", fmt.Errorf("cajun.WithRecovery(%q): the state store is new and belongs to no cluster: "+
			"give the node the state store of the lost cluster, or leave the option out", wanted)
	case bound == wanted:
		n.logger.Warn("the metadata store has no cluster ID; this node writes the one that the state store has",
			"cluster", n.config.Cluster, "id", bound)
		return bound, nil
	}
	return "", fmt.Errorf("%w: its ID is %q, and cluster %q has no ID. "+
		"If another cluster uses this state store, give this one its own. If the metadata store was lost, "+
		"stop all nodes, and restore it or start with cajun.WithRecovery(%q): see docs/backup.md",
		ErrMetadataLost, bound, n.config.Cluster, bound)
}
