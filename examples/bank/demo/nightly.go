package demo

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/sleep"
)

func runNightlySQL(ctx context.Context, s settings, query string) (cents int64, err error) {
	db, err := pgx.Connect(ctx, s.Store.Postgres)
	if err != nil {
		return 0, err
	}
	defer db.Close(ctx)
	views := pgx.Identifier{"actors_" + strings.ReplaceAll(s.Cluster, "-", "_")}
	err = db.QueryRow(ctx, fmt.Sprintf(query, views.Sanitize())).Scan(&cents)
	return cents, err
}

// nightly counts the reports of a run.
type nightly struct {
	Go  int `json:"go"`
	SQL int `json:"sql"`
	// Entries counts how often the entries of all accounts have agreed with their money.
	Entries int `json:"entries"`
	// wrong describes the first wrong sum.
	wrong string
	// wrongEntries describes the first entries that have differed.
	wrongEntries []string
}

// nightlyPause is the time between two reports.
const nightlyPause = 200 * time.Millisecond

// repeat makes reports until ctx ends. One that fails does not count, because the store is killed, too.
func (n *nightly) repeat(ctx context.Context, s settings, bank Bank) {
	note := func(count *int, language string, cents int64, err error) {
		if want := int64(s.accounts+1) * OpeningCents; err == nil && cents != want {
			n.wrong = cmp.Or(n.wrong, fmt.Sprintf("the report in %s has found %v in place of %v", language, money(cents), money(want)))
		} else if err == nil {
			*count++
		}
	}
	for ; ctx.Err() == nil; sleep.For(ctx, nightlyPause) {
		_ = s.withTeller(ctx, func(t Teller, ctx context.Context) (err error) {
			for cents := int64(0); err == nil; sleep.For(ctx, nightlyPause) {
				cents, err = bank.SumInGo(ctx, t.Node)
				note(&n.Go, "Go", cents, err)
				if s.Store.Postgres != "" {
					cents, err := runNightlySQL(ctx, s, bank.SumInSQL)
					note(&n.SQL, "SQL", cents, err)
				}
			}
			return err
		})
	}
}

// repeatEntries compares the entries of all accounts with their money, until ctx ends or they differ. It returns how often they have
// agreed. A comparison that fails does not count.
func repeatEntries(ctx context.Context, s settings) (agreed int, wrong []string) {
	for ; ctx.Err() == nil && wrong == nil; sleep.For(ctx, nightlyPause) {
		node, err := s.StartClient(ctx, "auditor")
		if err != nil {
			continue
		}
		for ; err == nil && wrong == nil; sleep.For(ctx, nightlyPause) {
			wrong, err = (Teller{Plan: s.plan(), Node: node}).CompareEntries(ctx)
			if err == nil && wrong == nil {
				agreed++
			}
		}
		node.Close()
	}
	return agreed, wrong
}

// violations returns what is wrong with the reports.
func (n *nightly) violations(s settings) []string {
	if n.wrong == "" && n.Go > 0 && (n.SQL > 0 || s.Store.Postgres == "") {
		return n.wrongEntries
	}
	return append(n.wrongEntries, cmp.Or(n.wrong, "no nightly report has succeeded"))
}
