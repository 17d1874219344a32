package main

import (
	"context"
	"log/slog"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
)

// copying gives each kind and each collection the option sql_copy, which their released proto files lack.
type copying struct{ *pgstate.Store }

func (copying) AllowsRows(state.Store) bool { return true }

func (copying) AllowsBulkReads(state.Store) bool { return true }

func (copying) AllowsPruning(state.Store) bool { return true }

func (c copying) View(ctx context.Context, tables []state.Table, log *slog.Logger) {
	for i, t := range tables {
		tables[i].HasCopy = t.Collection == nil || t.Collection.Name != "history"
	}
	c.Store.View(ctx, tables, log)
}
