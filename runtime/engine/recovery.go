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
		return fmt.Errorf("%w: check the addresses of both stores; if the metadata store was lost and has got a new ID since, "+
			"see docs/backup.md", err)
	}
	if err != nil {
		return err
	}
	return n.noteBound(ctx)
}

// noteBound removes the key that lets nodes start on an empty state store. A node does that before it stores anything.
func (n *Parts) noteBound(ctx context.Context) error {
	key := n.space.Unbound()
	_, isUnbound, err := n.config.Metadata.Get(ctx, key)
	if err == nil && isUnbound {
		_, err = n.config.Metadata.Commit(ctx, metadata.Txn{Then: []metadata.Op{metadata.Delete(key)}})
	}
	if err != nil {
		return fmt.Errorf("the metadata store cannot record that the cluster has a state store: %w", err)
	}
	return nil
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
		// A node writes the ID into the metadata store before it binds the state store, and before it becomes a member.
		// So after a host or an ID was seen here, the ID can be missing below only if it was lost.
		host := hostWithState(n.view.Snapshot())
		bound, err := n.config.State.Cluster(ctx)
		if err != nil {
			return "", err
		}
		e, found, err := store.Get(ctx, key)
		if err != nil {
			return "", fmt.Errorf("the cluster's ID cannot be read: %w", err)
		}
		if found && bound == "" {
			return string(e.Value), n.refuseEmptyState(ctx)
		}
		if found {
			return string(e.Value), nil
		}
		if bound == "" && host != nil {
			return "", fmt.Errorf("the state store is empty, but node %s of cluster %q runs with another one: give all nodes the same "+
				"state store; to start afresh, stop all nodes first, and wait until their leases have expired", host.Name, n.config.Cluster)
		}

		id, err := n.newClusterID(bound)
		if err != nil {
			return "", err
		}
		writes := []metadata.Op{metadata.Put(key, []byte(id), 0)}
		if bound == "" {
			writes = append(writes, metadata.Put(n.space.Unbound(), nil, 0))
		}
		written, err := store.Commit(ctx, metadata.Txn{If: []metadata.Cond{metadata.Absent(key)}, Then: writes})
		if err != nil {
			return "", fmt.Errorf("the cluster's ID cannot be written: %w", err)
		}
		if written.Applied {
			return id, nil
		}
	}
}

// hostWithState returns a member that hosts actors with a state, or nil.
func hostWithState(members *member.Snapshot) *member.Member {
	for m := range members.All() {
		if len(m.Features) > 0 {
			return m
		}
	}
	return nil
}

// refuseEmptyState returns an error if the state store belongs to no cluster, although the cluster has used one. The ID alone does not show
// that, because the node that has written it may still be starting, or may have crashed before it bound the store.
func (n *Parts) refuseEmptyState(ctx context.Context) error {
	_, isUnbound, err := n.config.Metadata.Get(ctx, n.space.Unbound())
	if err != nil {
		return fmt.Errorf("the metadata store cannot tell whether the cluster has a state store: %w", err)
	}
	if isUnbound {
		return nil
	}

	// Not every ID was written with that key. Then only the time and the kinds show that a host has run.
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

	// A host binds its state store before it removes the key, and before it writes the time or a kind.
	bound, err := n.config.State.Cluster(ctx)
	if err != nil || bound != "" {
		return err
	}

	return fmt.Errorf("the state store is empty, but cluster %q has used another one, so all its actors would be empty. "+
		"Check the address of the state store, and its database, schema or prefix. If its data was lost, restore a backup: see docs/backup.md. "+
		"To start afresh without the earlier actors, stop all nodes, and then give the cluster a new name with cajun.WithCluster, "+
		"or delete the key %s from the metadata store", n.config.Cluster, n.space.ClusterID())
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
