package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/examples/internal/wait"
)

// This file has the bank's nightly report, in Go and in SQL. Both add up all money, with the interest that is on its way. They
// read one moment, so the sum is right although money moves and nodes are killed.

// nightlySQL needs PostgreSQL. The view is in the schema actors, or here in actors_<cluster>.
const nightlySQL = `
select sum(cents - interest_received + (select coalesce(sum(value::bigint), 0) from jsonb_each(interest_paid)))::bigint
from %s.account`

// nightlyGo works with each store.
func nightlyGo(ctx context.Context, node *cajun.Node) (cents int64, err error) {
	for a, err := range bankv1cajun.AccountsByKey(node).States(ctx) {
		if err != nil {
			return 0, err
		}
		cents += a.State.GetCents() - a.State.GetInterestReceived()
		for _, paid := range a.State.GetInterestPaid() {
			cents += paid
		}
	}
	return cents, nil
}

func runNightlySQL(ctx context.Context, s settings) (cents int64, err error) {
	db, err := pgx.Connect(ctx, s.store.Postgres)
	if err != nil {
		return 0, err
	}
	defer db.Close(ctx)
	views := pgx.Identifier{"actors_" + strings.ReplaceAll(s.cluster, "-", "_")}
	err = db.QueryRow(ctx, fmt.Sprintf(nightlySQL, views.Sanitize())).Scan(&cents)
	return cents, err
}

// nightly counts the reports of a run.
type nightly struct {
	Go  int `json:"go"`
	SQL int `json:"sql"`
	// wrong describes the first wrong sum.
	wrong string
}

// nightlyPause is the time between two reports.
const nightlyPause = 200 * time.Millisecond

// repeat makes reports until ctx ends. One that fails does not count, because the store is killed, too.
func (n *nightly) repeat(ctx context.Context, s settings) {
	note := func(count *int, language string, cents int64, err error) {
		if want := int64(s.accounts+1) * openingCents; err == nil && cents != want {
			n.wrong = cmp.Or(n.wrong, fmt.Sprintf("the report in %s has found %v in place of %v", language, money(cents), money(want)))
		} else if err == nil {
			*count++
		}
	}
	for ; ctx.Err() == nil; wait.For(ctx, nightlyPause) {
		_ = s.withTeller(ctx, func(t teller, ctx context.Context) (err error) {
			for cents := int64(0); err == nil; wait.For(ctx, nightlyPause) {
				cents, err = nightlyGo(ctx, t.node)
				if note(&n.Go, "Go", cents, err); s.store.Postgres != "" {
					cents, err := runNightlySQL(ctx, s)
					note(&n.SQL, "SQL", cents, err)
				}
			}
			return err
		})
	}
}

// violations returns what is wrong with the reports.
func (n *nightly) violations(s settings) []string {
	if n.wrong == "" && n.Go > 0 && (n.SQL > 0 || s.store.Postgres == "") {
		return nil
	}
	return []string{cmp.Or(n.wrong, "no nightly report has succeeded")}
}
