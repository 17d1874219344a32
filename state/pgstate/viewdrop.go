package pgstate

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/cajun-go/cajun/state"
)

// forgetKind deletes the marks of a kind and of its collections, and its hidden paths. 2f is a slash.
const forgetKind = `delete from {schema}.meta where name = $1::text || $2::text or starts_with(name, $1::text || $2::text || '2f')
  or starts_with(name, 'hidden ' || $2::text || ' ')`

// DropViews implements state.ViewDropper. It drops no object of a user.
func (s *Store) DropViews(ctx context.Context, kind string) error {
	v := newViews(s, slog.New(slog.DiscardHandler))
	err := v.inTurn(ctx, v.whole, func(ctx context.Context, tx pgx.Tx, c *catalog) error {
		var names []string
		for _, r := range c.relations {
			if r.origin.Kind == kind || strings.HasPrefix(r.origin.Kind, kind+"/") {
				names = append(names, r.String())
			}
		}
		if len(names) > 0 {
			if _, err := tx.Exec(ctx, "drop view "+strings.Join(names, ", ")); err != nil {
				return err
			}
		}
		_, err := tx.Exec(ctx, inSchema(s.schema, forgetKind), markPrefix, hex.EncodeToString([]byte(kind)))
		return err
	})
	if refusal := new(pgconn.PgError); errors.As(err, &refusal) && (refusal.Code == dependentObjects || refusal.Code == insufficientPrivilege) {
		return fmt.Errorf("%w: drop the views of %s yourself, with what depends on them: %s", state.ErrInvalid, kind,
			strings.TrimSpace(refusal.Message+". "+refusal.Detail))
	}
	if err == nil {
		err = v.dropCopies(ctx, kind)
	}
	if err == nil {
		err = v.tidy(ctx)
	}
	if err != nil {
		return fmt.Errorf("the views of %s cannot be dropped now: %w", kind, err)
	}
	return nil
}

// dropCopies drops the copies of a kind and of its collections.
func (v *views) dropCopies(ctx context.Context, kind string) error {
	c, err := v.read(ctx)
	if err != nil {
		return err
	}
	for _, stored := range c.copies {
		if err == nil && string(stored.Kind) == kind {
			err = v.removeCopy(ctx, stored)
		}
	}
	return err
}
