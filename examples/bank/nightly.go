package main

import (
	"context"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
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
