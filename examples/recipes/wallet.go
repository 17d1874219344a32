package recipes

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

// withWallets returns the options for cajun.Start. url names the database that has the table wallets.
func withWallets(url string) cajun.Option {
	return cajun.Options(cajunpg.With(url), recipesv1cajun.HostWallet(newWallet))
}

// spend is the function that the service had before. Its statement has one more condition, and the rest is new.
func spend(ctx context.Context, db *pgxpool.Pool, node *cajun.Node, id string, cents int64) error {
	if cents <= 0 {
		return connect.NewError(connect.CodeInvalidArgument, "the amount must be positive")
	}
	done, err := db.Exec(ctx, "update wallets set cents = cents - $2 where id = $1 and not in_actor", id, cents)
	if err != nil || done.RowsAffected() == 1 {
		return err
	}
	_, err = recipesv1cajun.NewWalletPid(node, id).Spend(ctx, &recipesv1.Purchase{Cents: cents})
	return err
}

type wallet struct {
	self  *cajun.Self
	state *recipesv1.WalletState
	rows  recipesv1cajun.WalletCollections
}

func newWallet(self *cajun.Self, state *recipesv1.WalletState) (*wallet, error) {
	return &wallet{self, state, recipesv1cajun.NewWalletCollections(self)}, nil
}

func (w *wallet) Spend(ctx context.Context, p *recipesv1.Purchase) (*emptypb.Empty, error) {
	if w.state.Cents == nil {
		var inActor bool
		err := cajunpg.QueryRow(ctx, "select cents, in_actor from wallets where id = $1", w.self.Key()).Scan(&w.state.Cents, &inActor)
		switch {
		case errors.Is(err, pgx.ErrNoRows):
			return nil, connect.NewError(connect.CodeNotFound, "the wallet does not exist")
		case err != nil:
			return nil, err
		case !inActor:
			return nil, connect.NewError(connect.CodeAborted, "nothing was spent, because the wallet has just moved: try again")
		}
	}
	if *w.state.Cents -= p.GetCents(); *w.state.Cents < 0 {
		return nil, connect.NewError(connect.CodeFailedPrecondition, "not enough money")
	}
	if err := w.rows.Purchases.Append(ctx, p); err != nil {
		return nil, err
	}
	return &emptypb.Empty{}, w.write(ctx, "update wallets set cents = $2 where id = $1", w.self.Key(), *w.state.Cents)
}

// write runs a statement in the commit of the handler. The setting lets it pass the trigger.
func (w *wallet) write(ctx context.Context, sql string, args ...any) error {
	if err := cajunpg.Exec(ctx, "select set_config('app.writer', 'actor', true)"); err != nil {
		return err
	}
	return cajunpg.Exec(ctx, sql, args...)
}

// Release gives the row back to the old code. It does not call Self.Delete, because the purchases are only in the actor.
func (w *wallet) Release(ctx context.Context, _ *emptypb.Empty) (*emptypb.Empty, error) {
	w.state.Cents = nil
	return &emptypb.Empty{}, w.write(ctx, "update wallets set in_actor = false where id = $1", w.self.Key())
}

// releaseAll gives all rows back. Run it again after an error.
func releaseAll(ctx context.Context, db *pgxpool.Pool, node *cajun.Node) error {
	for {
		rows, _ := db.Query(ctx, "select id from wallets where in_actor limit 1000") // CollectRows returns the error
		ids, err := pgx.CollectRows(rows, pgx.RowTo[string])
		if err != nil || len(ids) == 0 {
			return err
		}
		for _, id := range ids {
			if _, err := recipesv1cajun.NewWalletPid(node, id).Release(ctx, &emptypb.Empty{}); err != nil {
				return err
			}
		}
	}
}
