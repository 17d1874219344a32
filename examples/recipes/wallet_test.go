package recipes

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"

	"connectrpc.com/connect/v2"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// runFile runs the SQL of a file in this folder.
func runFile(t *testing.T, db *pgxpool.Pool, name string) {
	t.Helper()
	must(db.Exec(t.Context(), string(must(os.ReadFile(name))(t))))(t)
}

// TestJoinAndLeave moves wallets into actors and back, while callers spend money and nodes die. Then it removes Cajun from the database.
func TestJoinAndLeave(t *testing.T) {
	thorough.Only(t, "a PostgreSQL and its leases take seconds")
	url, ctx := pgtest.New(t, "").Conn, t.Context()
	db, sql := must(pgxpool.New(ctx, url))(t), pgtest.Connect(t, url)
	defer db.Close()
	sql.Do("create table wallets (id text primary key, cents bigint not null check (cents >= 0))")
	sql.Do("insert into wallets values ('0', 1000), ('1', 1000), ('2', 1000)")
	runFile(t, db, "wallet_join.sql")
	c := cajuntest.Start(t, 3, withWallets(url))
	node := c.Client()

	const calls = 240
	var moves sync.Mutex
	withCrashes(t, c, recipesv1cajun.NewWalletPid(node, "0"), calls, func(i int) (err error) {
		if i%20 == 10 {
			moves.Lock()
			if i%60 == 50 {
				err = releaseAll(ctx, db, node)
			} else {
				_, err = db.Exec(ctx, "update wallets set in_actor = true where not in_actor")
			}
			moves.Unlock()
		}
		for again := err == nil; again; again = err != nil && connect.CodeOf(err) == connect.CodeAborted {
			err = spend(ctx, db, node, fmt.Sprint(i%3), 1)
		}
		return err
	})
	wantEqual(t, "wallets with the right amount", sql.Number("select count(*) from wallets where cents = $1", 1000-calls/3), 3)

	sql.Do("update wallets set in_actor = true where not in_actor")
	check(t, spend(ctx, db, node, "0", 7))
	wantCode(t, "too much", spend(ctx, db, node, "0", 1000), connect.CodeFailedPrecondition)
	wantCode(t, "no row", spend(ctx, db, node, "typo", 1), connect.CodeNotFound)
	wantCode(t, "a negative amount", spend(ctx, db, node, "0", -1), connect.CodeInvalidArgument)
	for _, forgotten := range []string{"update wallets set cents = 0", "delete from wallets", "update wallets set in_actor = false"} {
		if _, err := db.Exec(ctx, forgotten); err == nil || !strings.Contains(err.Error(), "only its actor") {
			t.Errorf("%s: %v", forgotten, err)
		}
	}

	check(t, releaseAll(ctx, db, node))
	wantCode(t, "a call that was under way", errorOf(recipesv1cajun.NewWalletPid(node, "0").Spend(ctx, &recipesv1.Purchase{Cents: 1})), connect.CodeAborted)
	pgtest.Until(t, "the view exists", func() bool { return sql.Number("select count(to_regclass('actors.wallet_purchases'))") == 1 })
	purchases := sql.Number("select count(*) from actors.wallet_purchases")
	check(t, errors.Join(node.Close(), c.Node(0).Close(), c.Node(1).Close(), c.Node(2).Close()))
	runFile(t, db, "wallet_leave.sql")
	sql.Do("drop schema actors, cajun cascade")
	check(t, spend(ctx, db, nil, "0", 3))
	wantEqual(t, "cents without Cajun", sql.Number("select cents from wallets where id = '0'"), 1000-calls/3-7-3)
	wantEqual(t, "purchases without Cajun", sql.Number("select count(*) from purchases"), purchases)
	wantEqual(t, "the last purchase", sql.Number("select cents from purchases where wallet = '0' order by number desc limit 1"), 7)
	if purchases < 2 || purchases > calls {
		t.Errorf("actors have made %d of %d purchases", purchases, calls)
	}
}
