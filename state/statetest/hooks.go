package statetest

import (
	"context"
	"log/slog"

	"github.com/cajun-go/cajun/state"
)

// Hooks say what a store from Wrap does with its calls. Each hook may be nil, and may be called concurrently.
//
// A call passes Before, Around and the hook of its method, in this order. The reads of a moment pass the same hooks as those of the store.
type Hooks struct {
	// Before runs before each call that has a context and can fail, whatever its method is. If it returns an error, the call fails with
	// that error and does not reach the store. Use it for a store that is slow or away as a whole.
	Before func(ctx context.Context, call Call) error
	// Around takes the place of the same calls. It calls next to execute one, and must wait for that. If it returns another error than
	// next, the results are dropped, as with a lost reply.
	Around func(ctx context.Context, call Call, next func(context.Context) error) error

	// The hook of a method takes its place. It gets the method of the wrapped store, or of its moment, as next.
	Bind         func(ctx context.Context, clusterID string, next BindFunc) error
	Cluster      func(ctx context.Context, next ClusterFunc) (string, error)
	Seal         func(ctx context.Context, seals []state.Seal, next SealFunc) []error
	Fences       func(ctx context.Context, after state.Shard, limit int, next FencesFunc) ([]state.Seal, error)
	Load         func(ctx context.Context, actor state.Actor, fence state.Fence, next LoadFunc) (state.Snapshot, error)
	Commit       func(ctx context.Context, commits []state.Commit, next CommitFunc) error
	Agenda       func(ctx context.Context, shard state.Shard, after string, limit int, next AgendaFunc) ([]state.Entry, error)
	AgendaShards func(ctx context.Context, kind string, from uint32, limit int, next AgendaShardsFunc) ([]uint32, error)
	Find         func(ctx context.Context, r state.Range, next FindFunc) ([]state.Found, error)
	Scan         func(ctx context.Context, shard state.Shard, after string, limit int, next ScanFunc) ([]state.Stored, error)
	Rows         func(ctx context.Context, q state.RowQuery, next RowsFunc) (state.RowPage, error)
	Read         func(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool, next ReadFunc) error
	Count        func(ctx context.Context, r state.Range, next CountFunc) (int, error)
	OpenMoment   func(ctx context.Context, next OpenMomentFunc) (state.Moment, error)
	Prune        func(ctx context.Context, p state.Pruning, next PruneFunc) (state.RowPosition, error)
	FindAgendas  func(ctx context.Context, q state.AgendaQuery, next FindAgendasFunc) ([]state.FoundAgenda, error)
	CountDead    func(ctx context.Context, kind string, next CountDeadFunc) (uint64, error)
	DropViews    func(ctx context.Context, kind string, next DropViewsFunc) error
	Upgrade      func(ctx context.Context, converted func(actors int), next UpgradeFunc) error

	// These methods cannot fail or have no context, so they pass neither Before nor Around.
	View    func(ctx context.Context, tables []state.Table, log *slog.Logger, next ViewFunc)
	Limits  func(limits state.Limits) state.Limits
	OpenFor func(transactions int64) int64
	Close   func(next func() error) error

	// WithoutPruning makes the store one that does not prune, like etcd. Actors then delete their idempotency keys themselves.
	WithoutPruning bool
	// WithoutAgendaQueries makes the store one that is no state.AgendaFinder. All lists then call Agenda and AgendaShards.
	WithoutAgendaQueries bool
}

// Call describes a call for Hooks.Before and Hooks.Around.
type Call struct {
	Method Method
	// Actor is set for Load and Rows.
	Actor state.Actor
	// Commits is set for Commit.
	Commits []state.Commit
}

// Method is the name of a method of a store.
type Method string

// The methods that pass Hooks.Before and Hooks.Around.
const (
	Bind         Method = "Bind"
	Cluster      Method = "Cluster"
	Seal         Method = "Seal"
	Fences       Method = "Fences"
	Load         Method = "Load"
	Commit       Method = "Commit"
	Agenda       Method = "Agenda"
	AgendaShards Method = "AgendaShards"
	Find         Method = "Find"
	Scan         Method = "Scan"
	Rows         Method = "Rows"
	Read         Method = "Read"
	Count        Method = "Count"
	OpenMoment   Method = "OpenMoment"
	Prune        Method = "Prune"
	FindAgendas  Method = "FindAgendas"
	CountDead    Method = "CountDead"
	DropViews    Method = "DropViews"
	Upgrade      Method = "Upgrade"
)

// The types of the methods, as the hooks get them.
type (
	BindFunc         func(ctx context.Context, clusterID string) error
	ClusterFunc      func(ctx context.Context) (string, error)
	SealFunc         func(ctx context.Context, seals []state.Seal) []error
	FencesFunc       func(ctx context.Context, after state.Shard, limit int) ([]state.Seal, error)
	LoadFunc         func(ctx context.Context, actor state.Actor, fence state.Fence) (state.Snapshot, error)
	CommitFunc       func(ctx context.Context, commits []state.Commit) error
	AgendaFunc       func(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Entry, error)
	AgendaShardsFunc func(ctx context.Context, kind string, from uint32, limit int) ([]uint32, error)
	FindFunc         func(ctx context.Context, r state.Range) ([]state.Found, error)
	ScanFunc         func(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error)
	RowsFunc         func(ctx context.Context, q state.RowQuery) (state.RowPage, error)
	ReadFunc         func(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) error
	CountFunc        func(ctx context.Context, r state.Range) (int, error)
	OpenMomentFunc   func(ctx context.Context) (state.Moment, error)
	PruneFunc        func(ctx context.Context, p state.Pruning) (state.RowPosition, error)
	FindAgendasFunc  func(ctx context.Context, q state.AgendaQuery) ([]state.FoundAgenda, error)
	CountDeadFunc    func(ctx context.Context, kind string) (uint64, error)
	DropViewsFunc    func(ctx context.Context, kind string) error
	UpgradeFunc      func(ctx context.Context, converted func(actors int)) error
	ViewFunc         func(ctx context.Context, tables []state.Table, log *slog.Logger)
)

// run executes a call behind Before and Around.
func (h *Hooks) run(ctx context.Context, call Call, next func(context.Context) error) error {
	if h.Before != nil {
		if err := h.Before(ctx, call); err != nil {
			return err
		}
	}
	if h.Around != nil {
		return h.Around(ctx, call, next)
	}
	return next(ctx)
}

// result is Hooks.run for a call with a result, which is zero after an error.
func result[T any](ctx context.Context, h *Hooks, call Call, next func(context.Context) (T, error)) (T, error) {
	var value, zero T
	err := h.run(ctx, call, func(ctx context.Context) (err error) {
		value, err = next(ctx)
		return err
	})
	if err != nil {
		return zero, err
	}
	return value, nil
}
