package placement

import (
	"context"
	"errors"
	"log/slog"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

var (
	// ErrNotHosted is returned if this node does not host the kind.
	ErrNotHosted = errors.New("placement: this node does not host the kind")
	// ErrDraining is returned if this node is handing over its shards and takes no new ones.
	ErrDraining = errors.New("placement: this node is draining and takes no shards")
	// ErrUnreachable is returned if this node takes no shards, because most other nodes cannot reach it.
	ErrUnreachable = errors.New("placement: most other nodes cannot reach this node, so it takes no shards")
	// ErrUnsealed is returned if a shard was claimed and released again, because the state store did not raise its
	// fence in time.
	ErrUnsealed = errors.New("placement: the state store did not seal the shard in time")
	// ErrClosed is returned after Close.
	ErrClosed = errors.New("placement: the manager is closed")
)

// Host runs the actors of shards. Calls for one shard are sequential, and calls for different shards may be concurrent.
//
// Each Serve is followed by one Drop with the same epoch. There may be a Drain in between. A cancelled move also ends
// with a Drop, and then with a Serve with the next epoch.
type Host interface {
	// Serve starts to serve a shard. This node owns the shard under the epoch, and the shard is sealed, so its actors
	// may run now. Serve must not block. afterCrash is true if the owner before has neither released the shard nor was it
	// closed.
	Serve(s state.Shard, epoch uint64, afterCrash bool)
	// Drain stops admitting new messages, and returns when nothing runs any more and everything is committed. When ctx
	// ends, Drain cancels running handlers and returns soon after. The shard is handed over after Drain has returned.
	Drain(ctx context.Context, s state.Shard, epoch uint64)
	// Drop stops serving a shard, because this node does not own it any more. The host must drop all state of the shard
	// immediately, and must not answer any call. Drop must not block.
	Drop(s state.Shard, epoch uint64)
}

// HostedKind is a kind that this node hosts.
type HostedKind struct {
	Identity string
	Shards   int
}

// Config contains the dependencies of a Manager. All fields except State, Kinds, Endings and Logger are required. Store,
// Session, View and Table must outlive the manager.
type Config struct {
	Store metadata.Store
	Space metadata.Space
	// State stores the fences. If it is nil, nothing is sealed.
	State   state.Store
	Session *member.Session
	View    *member.View
	// Table must not be shared with another manager.
	Table *Table
	Kinds []HostedKind
	Host  Host
	// Endings tells which earlier owners have crashed. If it is nil, none has.
	Endings *member.Endings
	// OnFull gets each refusal of a full store. It may be nil.
	OnFull func(error)
	// Stalled gets the background work that fails. It may be nil.
	Stalled *stall.Board
	// Logger is optional. If it is nil, nothing is logged.
	Logger *slog.Logger
}
