package turns

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
)

func clearCents(_ context.Context, a *auditlog.Actor) error {
	a.Cents = 0
	return nil
}

func (w *accounts) wantListed(want ...string) {
	w.Helper()
	if got := w.listed(); !slices.Equal(got, want) {
		w.Errorf("the accounts are %q, want %q", got, want)
	}
}

// TestEmptyActorExists uses a kind that has neither a history nor rows.
func TestEmptyActorExists(t *testing.T) {
	withAccounts(t, 2, func(w *accounts) {
		change := func(r *auditv1.Request) { w.Must(errOf(auditv1cajun.NewPlainPid(w.client, "a").Change(w.ann, r))) }
		want := func(want int) {
			t.Helper()
			if got, err := auditv1cajun.PlainsByKey(w.client).Count(w.Context()); got != want || err != nil {
				t.Errorf("the query counts %d actors, want %d: %v", got, want, err)
			}
		}
		change(cents(1))
		change(w.Do(clearCents))
		want(1)

		w.Crash(w.Owner(auditv1cajun.NewPlainPid(w.client, "a")))
		w.Advance(5 * day)
		change(cents(0))
		want(1)

		change(w.Do(deleteAccount))
		change(cents(0))
		want(0)
		w.Advance(2 * day)
		if _, _, found := w.stored(auditv1cajun.PlainKind, "a"); found {
			t.Error("the store has kept the deleted actor")
		}
	})
}

func TestOnlyACommittedChangeCreatesAnActor(t *testing.T) {
	withAccounts(t, 3, func(w *accounts) {
		refusal := errors.New("the test wants this")
		w.change("unchanged", cents(0))
		w.Must(errOf(w.account("read").Get(w.ann, new(emptypb.Empty))))
		w.Must(w.account("told").Tell(w.ann, cents(0)))
		w.Must(w.account("workflow").Work(w.ann, cents(0)))
		if _, err := w.account("failed").Change(w.ann, w.Do(func(_ context.Context, a *auditlog.Actor) error {
			a.Cents = 1
			return refusal
		})); err == nil {
			t.Error("the call has not failed")
		}

		// Eight actors are on more than one node.
		var keys []string
		for i := range 8 {
			keys = append(keys, fmt.Sprint("called ", i))
		}
		fillAndClear := func(result error) error {
			return cajun.Atomically(w.ann, w.client, func(ctx context.Context) error {
				for _, key := range keys {
					for _, r := range []*auditv1.Request{cents(1), w.Do(clearCents)} {
						if _, err := w.account(key).Change(ctx, r); err != nil {
							return err
						}
					}
				}
				return result
			})
		}
		if err := fillAndClear(refusal); !errors.Is(err, refusal) {
			t.Errorf("the transaction returns %v", err)
		}
		w.Advance(time.Minute)
		w.wantListed()

		w.Must(fillAndClear(nil))
		w.wantListed(keys...)
	})
}

// TestChangeOfADefaultToZeroCreatesActor has a first change after which the state is as empty as in the store.
func TestChangeOfADefaultToZeroCreatesActor(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		w.Construct = func(a *auditlog.Actor) { a.Cents = 100 }
		w.change("a", w.Do(clearCents))
		w.wantListed("a")
	})
}

func TestTTLDeletesEmptyActor(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		count := func() int {
			n, err := auditv1cajun.CardsByKey(w.client).Count(w.Context())
			w.Must(err)
			return n
		}
		w.changeCard("a", cents(1))
		w.changeCard("a", w.Do(clearCents))
		w.Advance(29 * day)
		before := count()
		w.Advance(5 * day)
		if after := count(); before != 1 || after != 0 {
			t.Errorf("%d cards exist before the ttl, and %d after it", before, after)
		}
	})
}
