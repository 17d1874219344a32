package statetest

import (
	"context"
	"log/slog"

	"github.com/cajun-go/cajun/state"
)

// withAbilities returns w with those optional interfaces that its inner store has. Nodes find them with type assertions, so each
// combination needs a type of its own.
func (w *wrapper) withAbilities() state.Store {
	const views, drops, upgrades, ages = 1, 2, 4, 8
	has := 0
	v := viewer{hooks: w.hooks}
	d := viewDropper{hooks: w.hooks}
	u := upgrader{hooks: w.hooks}
	a := aging{hooks: w.hooks}
	if inner, ok := w.inner.(state.Viewer); ok {
		v.inner = inner
		has |= views
	}
	if inner, ok := w.inner.(state.ViewDropper); ok {
		d.inner = inner
		has |= drops
	}
	if inner, ok := w.inner.(state.Upgrader); ok {
		u.inner = inner
		has |= upgrades
	}
	if inner, ok := w.inner.(state.Aging); ok {
		a.inner = inner
		has |= ages
	}

	switch has {
	case views:
		return &struct {
			*wrapper
			viewer
		}{w, v}
	case drops:
		return &struct {
			*wrapper
			viewDropper
		}{w, d}
	case views | drops:
		return &struct {
			*wrapper
			viewer
			viewDropper
		}{w, v, d}
	case upgrades:
		return &struct {
			*wrapper
			upgrader
		}{w, u}
	case views | upgrades:
		return &struct {
			*wrapper
			viewer
			upgrader
		}{w, v, u}
	case drops | upgrades:
		return &struct {
			*wrapper
			viewDropper
			upgrader
		}{w, d, u}
	case views | drops | upgrades:
		return &struct {
			*wrapper
			viewer
			viewDropper
			upgrader
		}{w, v, d, u}
	case ages:
		return &struct {
			*wrapper
			aging
		}{w, a}
	case views | ages:
		return &struct {
			*wrapper
			viewer
			aging
		}{w, v, a}
	case drops | ages:
		return &struct {
			*wrapper
			viewDropper
			aging
		}{w, d, a}
	case views | drops | ages:
		return &struct {
			*wrapper
			viewer
			viewDropper
			aging
		}{w, v, d, a}
	case upgrades | ages:
		return &struct {
			*wrapper
			upgrader
			aging
		}{w, u, a}
	case views | upgrades | ages:
		return &struct {
			*wrapper
			viewer
			upgrader
			aging
		}{w, v, u, a}
	case drops | upgrades | ages:
		return &struct {
			*wrapper
			viewDropper
			upgrader
			aging
		}{w, d, u, a}
	case views | drops | upgrades | ages:
		return &struct {
			*wrapper
			viewer
			viewDropper
			upgrader
			aging
		}{w, v, d, u, a}
	}
	return w
}

// AllowsPruning makes state.PrunerOf return nil unless the inner store prunes. So state.Pruner needs no type of its own.
func (w *wrapper) AllowsPruning(outer state.Store) bool {
	return outer == w.self && !w.hooks.WithoutPruning && state.PrunerOf(w.inner) != nil
}

func (w *wrapper) Prune(ctx context.Context, p state.Pruning) (state.RowPosition, error) {
	inner := state.PrunerOf(w.inner)
	return result(ctx, w.hooks, Call{Method: Prune}, func(ctx context.Context) (state.RowPosition, error) {
		if w.hooks.Prune != nil {
			return w.hooks.Prune(ctx, p, inner.Prune)
		}
		return inner.Prune(ctx, p)
	})
}

// AllowsAgendaQueries is AllowsPruning for state.AgendaFinder.
func (w *wrapper) AllowsAgendaQueries(outer state.Store) bool {
	return outer == w.self && !w.hooks.WithoutAgendaQueries && state.AgendaFinderOf(w.inner) != nil
}

func (w *wrapper) FindAgendas(ctx context.Context, q state.AgendaQuery) ([]state.FoundAgenda, error) {
	inner := state.AgendaFinderOf(w.inner)
	return result(ctx, w.hooks, Call{Method: FindAgendas}, func(ctx context.Context) ([]state.FoundAgenda, error) {
		if w.hooks.FindAgendas != nil {
			return w.hooks.FindAgendas(ctx, q, inner.FindAgendas)
		}
		return inner.FindAgendas(ctx, q)
	})
}

func (w *wrapper) CountDead(ctx context.Context, kind string) (uint64, error) {
	inner := state.AgendaFinderOf(w.inner)
	return result(ctx, w.hooks, Call{Method: CountDead}, func(ctx context.Context) (uint64, error) {
		if w.hooks.CountDead != nil {
			return w.hooks.CountDead(ctx, kind, inner.CountDead)
		}
		return inner.CountDead(ctx, kind)
	})
}

type viewer struct {
	inner state.Viewer
	hooks *Hooks
}

func (v viewer) View(ctx context.Context, tables []state.Table, log *slog.Logger) {
	if v.hooks.View != nil {
		v.hooks.View(ctx, tables, log, v.inner.View)
		return
	}
	v.inner.View(ctx, tables, log)
}

type viewDropper struct {
	inner state.ViewDropper
	hooks *Hooks
}

func (d viewDropper) DropViews(ctx context.Context, kind string) error {
	return d.hooks.run(ctx, Call{Method: DropViews}, func(ctx context.Context) error {
		if d.hooks.DropViews != nil {
			return d.hooks.DropViews(ctx, kind, d.inner.DropViews)
		}
		return d.inner.DropViews(ctx, kind)
	})
}

type upgrader struct {
	inner state.Upgrader
	hooks *Hooks
}

func (u upgrader) Upgrade(ctx context.Context, converted func(actors int)) error {
	return u.hooks.run(ctx, Call{Method: Upgrade}, func(ctx context.Context) error {
		if u.hooks.Upgrade != nil {
			return u.hooks.Upgrade(ctx, converted, u.inner.Upgrade)
		}
		return u.inner.Upgrade(ctx, converted)
	})
}

type aging struct {
	inner state.Aging
	hooks *Hooks
}

func (a aging) OpenFor() int64 {
	if a.hooks.OpenFor != nil {
		return a.hooks.OpenFor(a.inner.OpenFor())
	}
	return a.inner.OpenFor()
}
