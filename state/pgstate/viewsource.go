package pgstate

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// This file keeps the sources of the views. internal/view/source.go says what they are for.

// ownsStore is true if the node has the rights of the owner of the store's tables.
const ownsStore = `select pg_has_role(relowner, 'usage') from pg_class where oid = format('%I.actors', $1::text)::regclass`

// createSource creates the source of the definition, and sets hasSource. The views of a node that may not do that work without it.
func (r *replacement) createSource(ctx context.Context) error {
	if err := r.tx.QueryRow(ctx, ownsStore, r.Store).Scan(&r.hasSource); err != nil || !r.hasSource {
		return err
	}
	create, name := r.definition.CreateSource()
	if isIntact, err := hasSource(ctx, r.tx, r.Store, r.definition.ID); err != nil || isIntact {
		return err
	}
	if err := attempt(ctx, r.tx, create); pgclient.Code(err) == insufficientPrivilege {
		r.hasSource = false
		return nil
	} else if err != nil {
		return err
	}
	// It has the stored bytes with their hidden fields, so default privileges must not apply.
	if err := runGenerated(ctx, r.tx, revokeAll, name); err != nil {
		return err
	}
	return r.giveToOwner(ctx, "view "+name)
}

// hasSource reports whether the source of a definition exists, and reads the tables of the store.
func hasSource(ctx context.Context, tx pgx.Tx, store, id string) (bool, error) {
	const query = `select exists (select from pg_class c where c.oid = to_regclass(format('%I.%I', $2::text, $1::text)) and ` + readsStore + `)`
	var isIntact bool
	err := tx.QueryRow(ctx, query, view.Source(id), store).Scan(&isIntact)
	return isIntact, err
}

// define returns the statement that gives a view a query of the definition.
func (r *replacement) define(v relation, options []string, query string) string {
	return r.definition.Replace(v.String(), options, query, r.hasSource && !v.HasOtherRights)
}

// mustLeaveSource reports whether an administrator has changed a view so that it may no longer read its source. A node
// without the rights of the new owner leaves it, because it would take the view from that owner.
func (r relation) mustLeaveSource() bool {
	return r.HasOtherRights && r.IsOwned &&
		(strings.Contains(r.Query, view.Source(r.origin.ID)) || strings.Contains(r.Query, view.Chosen(r.origin.ID)))
}
