// Package drop deletes a kind that no node hosts: its views, its actors, its schemas, and at last its names.
//
// A mark in the metadata store keeps hosts away from the first step to the last one. Each step can be repeated, so a drop that was
// interrupted is simply run again. A drop that is slow deletes nothing of a later kind with the same name, because it confirms its mark
// between each read and the write that depends on it, and each host seals above the fences of a drop.
package drop

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

const (
	// shardsAtOnce leaves the store to the calls.
	shardsAtOnce = 4
	// sealsAtOnce is the number of shards in one request.
	sealsAtOnce = 500
	// withdrawTimeout bounds the removal of a mark, which is also tried after the end of the context.
	withdrawTimeout = 5 * time.Second
	// session is that of the fences of a drop.
	session = "drop"
)

// RefusedError means that nothing was deleted, and that another attempt would be refused, too.
type RefusedError struct{ Reason string }

func (e *RefusedError) Error() string { return e.Reason }

// Kind is a kind that is to be dropped.
type Kind struct {
	Identity string
	Metadata metadata.Store
	Space    metadata.Space
	State    state.Store
	View     *member.View
}

// Check returns a *RefusedError if the kind cannot be dropped now.
func (k Kind) Check() error {
	if strings.HasPrefix(k.Identity, "cajun.") {
		return &RefusedError{k.Identity + " belongs to Cajun"}
	}
	if hosts := storedwork.Hosts(k.View.Snapshot().All(), storedwork.Target{Kind: k.Identity, Part: declared.Whole}); len(hosts) > 0 {
		return &RefusedError{fmt.Sprintf("these nodes host %s: %s", k.Identity, strings.Join(hosts, ", "))}
	}
	return nil
}

// Drop deletes the kind with all its data. It calls erased with numbers of actors, from several goroutines.
func (k Kind) Drop(ctx context.Context, erased func(actors int)) error {
	var shards []state.Seal
	mark, err := k.begin(ctx, func(mark *placement.Mark) (err error) {
		shards, err = k.seal(ctx, mark)
		if err != nil {
			return err
		}
		return k.dropViews(ctx)
	})
	if err == nil {
		err = mark.Take(ctx)
	}
	if err != nil {
		return err
	}
	err = eachShard(ctx, shards, func(ctx context.Context, s state.Seal) error {
		for after := ""; ; {
			n, last, err := journal.Erase(ctx, k.State, s, after)
			after = last
			if err != nil || n == 0 {
				return err
			}
			erased(n)
		}
	})
	if err != nil {
		return err
	}
	return k.finish(ctx, mark)
}

// DropIfEmpty deletes the kind if the store has nothing of any of its actors. Otherwise it returns a *RefusedError. Call CheckEmpty
// first, because hosts of the kind cannot start meanwhile.
func (k Kind) DropIfEmpty(ctx context.Context) error {
	mark, err := k.begin(ctx, func(mark *placement.Mark) error {
		if _, err := k.seal(ctx, mark); err != nil {
			return err
		}
		if err := k.CheckEmpty(ctx); err != nil {
			return err
		}
		return k.dropViews(ctx)
	})
	if err != nil {
		return err
	}
	return k.finish(ctx, mark)
}

// begin marks the kind, makes sure that it has no host, and calls prepare. After an error, it withdraws a mark that it has written.
func (k Kind) begin(ctx context.Context, prepare func(*placement.Mark) error) (*placement.Mark, error) {
	if err := k.Check(); err != nil {
		return nil, err
	}
	mark, err := placement.MarkKind(ctx, k.Metadata, k.Space, k.Identity)
	if err != nil {
		return nil, err
	}
	err = k.View.Refresh(ctx)
	if err == nil {
		err = k.Check()
	}
	if err == nil {
		err = prepare(mark)
	}
	if err != nil && mark.IsNew {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), withdrawTimeout)
		defer cancel()
		if failure := mark.Withdraw(ctx); failure != nil {
			err = fmt.Errorf("%v, and %w", err, failure) // no refusal, because the mark may stay
		}
	}
	return mark, err
}

// fences returns the shards of the kind that were ever sealed.
func (k Kind) fences(ctx context.Context) (all []state.Seal, err error) {
	for after := (state.Shard{}); ; {
		page, err := k.State.Fences(ctx, after, sealsAtOnce)
		for _, f := range page {
			after = f.Shard
			if f.Shard.Kind == k.Identity {
				all = append(all, f)
			}
		}
		if err != nil || len(page) < sealsAtOnce {
			return all, err
		}
	}
}

// seal raises the fences of all shards, so that no commit of a former host follows.
func (k Kind) seal(ctx context.Context, mark *placement.Mark) ([]state.Seal, error) {
	all, err := k.fences(ctx)
	markErr := mark.Check(ctx)
	err = cmp.Or(err, markErr)
	if err != nil {
		return nil, err
	}
	for i, f := range all {
		if f.Fence.Session != session {
			all[i].Fence = state.Fence{Epoch: f.Fence.Epoch + 1, Session: session}
		}
	}
	for chunk := range slices.Chunk(all, sealsAtOnce) {
		errs := k.State.Seal(ctx, chunk)
		if err := cmp.Or(errs...); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// CheckEmpty returns a *RefusedError if the store has anything of an actor of the kind.
func (k Kind) CheckEmpty(ctx context.Context) error {
	shards, err := k.fences(ctx)
	if err != nil {
		return err
	}
	return eachShard(ctx, shards, func(ctx context.Context, s state.Seal) error {
		page, err := k.State.Scan(journal.WithFirstRows(ctx), s.Shard, "", 1)
		if len(page) > 0 {
			return &RefusedError{k.Identity + " has stored actors"}
		}
		return err
	})
}

func eachShard(ctx context.Context, shards []state.Seal, do func(context.Context, state.Seal) error) error {
	work, ctx := errgroup.WithContext(ctx)
	work.SetLimit(shardsAtOnce)
	for _, s := range shards {
		work.Go(func() error { return do(ctx, s) })
	}
	return work.Wait()
}

func (k Kind) dropViews(ctx context.Context) error {
	views, ok := k.State.(state.ViewDropper)
	if !ok {
		return nil
	}
	err := views.DropViews(ctx, k.Identity)
	if errors.Is(err, state.ErrInvalid) {
		return &RefusedError{err.Error()}
	}
	return err
}

// finish removes what the stores know about a kind without actors.
func (k Kind) finish(ctx context.Context, mark *placement.Mark) error {
	schemas, err := stateschema.LoadKind(ctx, k.State, k.Identity)
	refreshErr := k.View.Refresh(ctx)
	markErr := mark.Check(ctx)
	err = cmp.Or(err, refreshErr, markErr)
	if err != nil {
		return err
	}
	if err := k.Check(); err != nil {
		return errors.New(err.Error())
	}
	maps.DeleteFunc(schemas, func(name string, _ stateschema.History) bool {
		_, part := declared.Split(name)
		return part == declared.Requests(part.Method()) // other kinds can still have messages, which a later kind of this name would get
	})
	if err := stateschema.Erase(ctx, k.State, schemas); err != nil {
		return err
	}
	var gone error
	_, err = coverage.Update(ctx, k.State, k.Identity, func(r coverage.Record) bool {
		r.Clear()
		gone = mark.Check(ctx)
		return gone == nil
	})
	err = cmp.Or(err, gone)
	if err != nil {
		return err
	}
	return mark.Finish(ctx, k.State)
}
