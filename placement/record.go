package placement

import (
	"cmp"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/metadata"
)

// Phase is the state of a shard's ownership.
type Phase uint8

const (
	// Open shards belong to their owner.
	Open Phase = iota + 1
	// Draining shards belong to their owner, which must hand them off to the target.
	Draining
	// Released shards have no owner. The target may claim them, or any node if there is no target.
	Released
)

// String returns the phase's name in lower case.
func (p Phase) String() string {
	switch p {
	case Open:
		return "open"
	case Draining:
		return "draining"
	case Released:
		return "released"
	}
	return fmt.Sprintf("Phase(%d)", uint8(p))
}

// Record is the ownership record of one shard. The metadata store has at most one per shard. Every change of a record
// is conditional on Modified.
type Record struct {
	// Owner is the session that owns the shard, or owned it before it was released. In a Released record it may be
	// empty: then the metadata store knows of no former owner, see Unowned.
	Owner string
	// Epoch increases with each change of owner and is never reused.
	Epoch uint64
	Phase Phase
	// Target is the session that will own the shard next. It is always empty in an Open record. In a Released record,
	// an empty target means any node.
	Target string
	// Modified is the store's revision that wrote the record. Encode ignores it.
	Modified int64
}

// Claimed returns the record with which the session by claims the shard. The new epoch is above the record's epoch and
// above all floors. Use the zero Record if there is no record.
func (r Record) Claimed(by string, floors ...uint64) Record {
	return Record{Owner: by, Epoch: highestEpoch(append(floors, r.Epoch)...) + 1, Phase: Open}
}

// Unowned returns the record of a shard that any node may claim, although no earlier record is known. A fence in the
// state store may have a higher epoch.
func Unowned() Record { return Record{Epoch: 1, Phase: Released} }

// Moving returns the record that asks the owner to hand off the shard to target.
func (r Record) Moving(target string) Record {
	return Record{Owner: r.Owner, Epoch: r.Epoch, Phase: Draining, Target: target}
}

// ReleasedTo returns the record with which the owner releases the shard to target, or to any node if target is empty.
func (r Record) ReleasedTo(target string) Record {
	return Record{Owner: r.Owner, Epoch: r.Epoch, Phase: Released, Target: target}
}

// Reopened returns the record with which the owner cancels a move.
func (r Record) Reopened() Record {
	return Record{Owner: r.Owner, Epoch: r.Epoch, Phase: Open}
}

// Holder returns the session to whose load the shard counts. This is the target of a move if it is live, and otherwise
// the owner if it is live. Holder returns "" for an orphan.
func (r Record) Holder(live func(session string) bool) string {
	if r.Phase != Open && r.Target != "" && live(r.Target) {
		return r.Target
	}
	if r.Phase != Released && live(r.Owner) {
		return r.Owner
	}
	return ""
}

// Holders returns the holders of all shards of a kind as the owners for Plan.
func Holders(records []Record, live func(session string) bool) []string {
	owners := make([]string, len(records))
	for n, rec := range records {
		owners[n] = rec.plannedOwner(live)
	}
	return owners
}

// plannedOwner returns the holder as an owner for Plan.
func (r Record) plannedOwner(live func(session string) bool) string {
	if r.Epoch == 0 {
		return ""
	}
	return cmp.Or(r.Holder(live), Orphan)
}

// Encode returns the stored form of r. It returns an error if Decode would refuse the record.
func (r Record) Encode() ([]byte, error) {
	if err := r.validate(); err != nil {
		return nil, fmt.Errorf("placement: cannot store a shard record: %w", err)
	}
	return proto.MarshalOptions{Deterministic: true}.Marshal(&statev1.Shard{
		Owner:  r.Owner,
		Epoch:  r.Epoch,
		Phase:  statev1.ShardPhase(r.Phase),
		Target: r.Target,
	})
}

// Decode reads a record from its entry. It refuses values that no version writes, but ignores fields that a newer
// version has added.
func Decode(e metadata.Entry) (Record, error) {
	var stored statev1.Shard
	if err := proto.Unmarshal(e.Value, &stored); err != nil {
		return Record{}, fmt.Errorf("placement: the shard record under %q is damaged: %w", e.Key, err)
	}
	r := Record{
		Owner:    stored.GetOwner(),
		Epoch:    stored.GetEpoch(),
		Phase:    Phase(stored.GetPhase()),
		Target:   stored.GetTarget(),
		Modified: e.Modified,
	}
	if err := r.validate(); err != nil {
		return Record{}, fmt.Errorf("placement: the shard record under %q is damaged: %w", e.Key, err)
	}
	return r, nil
}

func (r Record) validate() error {
	switch {
	case r.Owner == "" && (r.Phase != Released || r.Target != ""):
		return errors.New("it names no owner")
	case r.Epoch == 0:
		return errors.New("it has no epoch")
	case r.Phase < Open || r.Phase > Released:
		return fmt.Errorf("its phase %d is unknown", r.Phase)
	case r.Phase == Open && r.Target != "":
		return errors.New("it is open and has a target")
	case r.Phase == Draining && r.Target == "":
		return errors.New("it is draining and has no target")
	}
	return nil
}
