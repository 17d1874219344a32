package member

import (
	"context"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/metadata"
)

// This file has the cluster version: the protocol whose formats and frames all nodes may use. It only rises, in two writes:
//
//  1. When all members have the new protocol, a node raises the minimum. Older nodes are refused from then on.
//  2. When its view has that write, and still no older member, it raises the version.
//
// A node that joins does the reverse: it writes its member record, and checks the minimum in a view that has that write. One watch delivers
// both records in order. So either the joining node sees the minimum, or the raising node sees the member.
//
// A view that is behind has a lower version, whose formats all nodes still read. version.md has the seams.

// clusterVersion is the stored record. The zero value stands for a cluster without one.
type clusterVersion struct {
	current, minimum protocol.Version
	// modified is the revision of the record. damage is set if it cannot be read.
	modified int64
	damage   error
}

func decodeVersion(e metadata.Entry) clusterVersion {
	var record statev1.ClusterVersion
	err := proto.Unmarshal(e.Value, &record)
	if err != nil {
		damage := fmt.Errorf("the cluster version under the key %s of the metadata store is damaged: restore that store: %w", e.Key, err)
		return clusterVersion{modified: e.Modified, damage: damage}
	}
	return clusterVersion{current: protocol.Version(record.GetVersion()), minimum: protocol.Version(record.GetMinimum()), modified: e.Modified}
}

func (c clusterVersion) encode() ([]byte, error) {
	barrier, err := barrierForV7(c.minimum).Encode()
	if err != nil {
		return nil, err
	}
	return proto.MarshalOptions{}.MarshalAppend(barrier, &statev1.ClusterVersion{Version: uint32(c.current), Minimum: uint32(c.minimum)})
}

// ClusterVersion returns the protocol whose formats and frames this node may use. Each node that is a member, or can become one, reads them.
func (s *Snapshot) ClusterVersion() protocol.Version { return max(s.version.current, protocol.V7) }

// CheckClusterVersion returns an error if the cluster does not take nodes of this release.
func (s *Snapshot) CheckClusterVersion() error {
	if s.version.minimum > protocol.Own {
		return fmt.Errorf("the cluster was upgraded to %s, and this node runs %s: update its program; to go back, restore a backup from "+
			"before the upgrade", s.version.minimum, protocol.Own)
	}
	return s.version.damage
}

// MayRaiseVersion reports whether the cluster version is below the protocol of this release, although no member is.
func (s *Snapshot) MayRaiseVersion() bool {
	if s.ClusterVersion() >= protocol.Own || s.CheckClusterVersion() != nil {
		return false
	}
	for m := range s.All() {
		if m.Protocol < protocol.Own {
			return false
		}
	}
	return true
}

// RaiseVersion raises the cluster version to the protocol of this release, unless an older node is a member. The view then has the result.
// Several nodes may call it at once. After an error, the next call continues.
func (v *View) RaiseVersion(ctx context.Context) error {
	for s := v.Snapshot(); s.MayRaiseVersion(); s = v.Snapshot() {
		next := clusterVersion{current: s.ClusterVersion(), minimum: protocol.Own}
		if s.version.minimum == protocol.Own {
			next.current = protocol.Own
		}
		if err := v.replaceVersion(ctx, s.version, next); err != nil {
			return fmt.Errorf("member: cannot raise the cluster version: %w", err)
		}
	}
	return nil
}

// replaceVersion writes the record, unless another node has been faster. It returns when the view has the newer one.
func (v *View) replaceVersion(ctx context.Context, old, next clusterVersion) error {
	value, err := next.encode()
	if err != nil {
		return err
	}
	key := v.space.ClusterVersion()
	isUnchanged := metadata.Absent(key)
	if old.modified != 0 {
		isUnchanged = metadata.ModifiedAt(key, old.modified)
	}

	result, err := v.store.Commit(ctx, metadata.Txn{If: []metadata.Cond{isUnchanged}, Then: []metadata.Op{metadata.Put(key, value, 0)}})
	if err != nil {
		return err
	}
	if result.Applied {
		_, err = v.Sync(ctx, result.Revision)
		return err
	}

	if err := v.Refresh(ctx); err != nil {
		return err
	}
	if v.Snapshot().version.modified == old.modified {
		return errors.New("the metadata store refuses the write, and lists no newer record: was it restored from a backup while nodes ran?")
	}
	return nil
}
