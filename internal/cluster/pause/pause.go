// Package pause remembers in the state store that the timers and stored messages of a cluster are paused. Calls still run.
// So a restored backup can be tried without effects that have happened already, such as payments.
package pause

import (
	"context"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// The record is an actor in the state store. No service can have the name of its kind, because it is the name of a
// message. All nodes share one fence, which is never raised.
var (
	actor = state.Actor{Shard: state.Shard{Kind: "cajun.state.v1.Pause"}, Key: "pause"}
	fence = state.Fence{Epoch: 1, Session: "pause"}
)

// Status is the state of the pause of a cluster.
type Status uint8

const (
	// Never means that the cluster was never paused.
	Never Status = iota
	Paused
	// Resumed means that the cluster was paused, and that an operator has ended this.
	Resumed
)

// Read returns the status of the cluster whose state is in the store.
func Read(ctx context.Context, store state.Store) (Status, error) {
	status, _, err := loadStatus(ctx, store)
	return status, err
}

func loadStatus(ctx context.Context, store state.Store) (status Status, version uint64, err error) {
	snap, err := store.Load(ctx, actor, fence)
	fenced := new(state.FencedError)
	switch {
	case errors.As(err, &fenced) && fenced.Current == state.Fence{}, err == nil && snap.Version == 0:
		return Never, 0, nil
	case err != nil:
		return Never, 0, fmt.Errorf("pause: cannot read whether timers and stored messages are paused: %w", err)
	}
	stored := new(statev1.Pause)
	if err := proto.Unmarshal(snap.Record, stored); err != nil {
		return Never, 0, fmt.Errorf("pause: the record is damaged: %w", err)
	}
	if stored.GetPaused() {
		return Paused, snap.Version, nil
	}
	return Resumed, snap.Version, nil
}

// Begin pauses the cluster. Nodes that run already notice nothing.
func Begin(ctx context.Context, store state.Store) error {
	if err := store.Seal(ctx, []state.Seal{{Shard: actor.Shard, Fence: fence}})[0]; err != nil {
		return fmt.Errorf("pause: cannot prepare the state store: %w", err)
	}
	_, err := setPaused(ctx, store, true)
	return err
}

// End resumes the cluster. It returns false if the cluster was not paused.
func End(ctx context.Context, store state.Store) (wasPaused bool, err error) {
	return setPaused(ctx, store, false)
}

// setPaused begins or ends the pause, unless that is done already. It tries again if another node has written since.
func setPaused(ctx context.Context, store state.Store, paused bool) (changed bool, err error) {
	value, err := proto.Marshal(&statev1.Pause{Paused: paused})
	if err != nil {
		return false, err
	}
	for {
		status, version, err := loadStatus(ctx, store)
		isDone := (status == Paused) == paused
		if err != nil || (isDone && status == Never) {
			return false, err
		}
		c := state.Commit{Actor: actor, Fence: fence, Version: version, Record: value}
		if isDone { // the load may show a write that is not confirmed: see state.Store
			c = state.Commit{Actor: actor, Fence: fence, Version: version, Check: true}
		}
		err = store.Commit(ctx, []state.Commit{c})
		if conflict := new(state.ConflictError); !errors.As(err, &conflict) {
			if err != nil {
				return false, fmt.Errorf("pause: the record may or may not be written: %w", err)
			}
			return !isDone, nil
		}
	}
}
