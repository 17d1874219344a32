package turns

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

func deleteAccount(ctx context.Context, a *auditlog.Actor) error { return a.Self.Delete(ctx) }

func (w *accounts) changeCard(key string, r *auditv1.Request) {
	w.Helper()
	w.Must(errOf(auditv1cajun.NewCardPid(w.client, key).Change(w.ann, r)))
}

// delete deletes an actor for an operator, and reports whether there was one.
func (w *accounts) delete(kind, key, operator string) bool {
	w.Helper()
	reply, err := extend.Engine(w.Node(0)).Admin().DeleteActor(cajun.WithPrincipal(w.Context(), "operator:"+operator), &adminv1.DeleteActorRequest{Kind: kind, Key: key})
	w.Must(err)
	return reply.GetFound()
}

// storedEntries returns a function that counts the rows of the history in the store, including the deleted ones.
func (w *accounts) storedEntries(kind, key string) func() int {
	id, stored, _ := w.stored(kind, key)
	headers, err := journal.HeadersIn(stored)
	w.Must(err)
	return func() int {
		page, err := w.store.Rows(w.Context(), state.RowQuery{Actor: id, Collection: headers.History().ID, Spans: []state.Span{state.AllKeys()}, Limit: 100})
		w.Must(err)
		return len(page.Rows)
	}
}

func (w *accounts) wantRemoved(kind, key string, storedEntries func() int) {
	w.Helper()
	if _, _, found := w.stored(kind, key); found || storedEntries() > 0 {
		w.Errorf("%s is stored: %v, with %d entries", key, found, storedEntries())
	}
}

func TestAuditOfDeletion(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		for _, key := range []string{"self", "operator", "again"} {
			w.change(key, cents(1))
			w.change(key, w.Do(func(ctx context.Context, a *auditlog.Actor) error {
				return a.Bookings.Append(ctx, new(auditv1.Booking))
			}))
		}
		stored := w.storedEntries(accountKind, "self")
		w.change("self", w.Do(deleteAccount))
		w.change("never", w.Do(deleteAccount))
		w.Must(cajun.Atomically(w.ann, w.client, func(ctx context.Context) error {
			_, _ = w.account("again").Change(ctx, w.Do(deleteAccount))
			return errOf(w.account("again").Change(ctx, cents(2)))
		}))
		if !w.delete(accountKind, "operator", "bob") || w.delete(accountKind, "operator", "eve") {
			w.Error("only the first deletion finds an actor")
		}
		w.Advance(time.Minute)
		w.want(accountKind, "self", "3 ann Change deletes")
		w.want(accountKind, "never")
		w.want(accountKind, "operator", "3 operator:bob (delete) deletes")
		if keys := w.listed(); !slices.Equal(keys, []string{"again"}) || stored() != 1 {
			w.Errorf("the accounts are %v, and a deleted one has %d entries in the store", keys, stored())
		}
		w.Advance(4 * day)
		w.wantRemoved(accountKind, "self", stored)
		w.want(accountKind, "again", "3 ann Change deletes", "4 ann Change; cents: 0 → 2")
	})
}

// TestAuditOfDefaultValues checks actors whose state has only default values again. Nobody has deleted them.
func TestAuditOfDefaultValues(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		w.change("a", cents(1))
		w.change("a", w.Do(func(_ context.Context, a *auditlog.Actor) error { a.Cents = 0; return nil }))
		w.Advance(5 * day)
		w.want(accountKind, "a", "1 ann Change; cents: 0 → 1", "2 ann Change; cents: 1 → 0")
		if keys := w.listed(); len(keys) != 1 || !w.delete(accountKind, "a", "bob") {
			w.Errorf("the accounts are %v, or the deletion finds nothing", keys)
		}
		w.want(accountKind, "a", "3 operator:bob (delete) deletes")
	})
}

func TestAuditOfTTL(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		w.changeCard("a", cents(1))
		stored := w.storedEntries(cardKind, "a")
		w.Advance(5 * day)
		w.changeCard("a", cents(2))
		w.Advance(3*day - time.Hour)
		w.want(cardKind, "a", "1 ann Change; cents: 0 → 1", "2 ann Change; cents: 1 → 2")
		w.Advance(day + 2*time.Hour)
		w.want(cardKind, "a", "2 ann Change; cents: 1 → 2")
		w.Advance(5 * day)
		w.want(cardKind, "a")
		w.Advance(24 * day) // the actor's ttl ends between day 35 and 37
		w.want(cardKind, "a", "3 (ttl) deletes")
		w.Advance(4 * day)
		w.want(cardKind, "a", "3 (ttl) deletes")
		w.Advance(8 * day)
		w.wantRemoved(cardKind, "a", stored)
	})
}

// TestAuditOfDeletedActorThatIsRead checks that the removal of the old entries does not store what a constructor has set for a read.
func TestAuditOfDeletedActorThatIsRead(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		w.Construct = func(a *auditlog.Actor) { a.Limit = 100 }
		w.change("a", cents(1))
		w.change("a", w.Do(func(ctx context.Context, a *auditlog.Actor) error {
			go func() { _, _ = w.account("a").Get(w.ann, new(emptypb.Empty)) }()
			time.Sleep(time.Second) // the read waits in the mailbox
			return a.Self.Delete(ctx)
		}))
		w.Advance(time.Minute)
		w.want(accountKind, "a", "3 ann Change deletes")
		if len(w.listed()) > 0 {
			w.Error("the actor exists again")
		}
	})
}

// TestUpkeepCreatesNoActor reads a deleted actor, whose constructor sets a field, while the node still has work for it.
func TestUpkeepCreatesNoActor(t *testing.T) {
	keyed := func(w *accounts) {
		w.Must(errOf(w.account("a").Change(cajun.WithIdempotencyKey(w.ann, "k"), cents(1))))
		w.change("a", w.Do(deleteAccount))
	}
	for name, prepare := range map[string]func(*accounts){
		"idempotency keys": keyed,
		"rows": func(w *accounts) {
			w.change("a", w.Do(func(ctx context.Context, a *auditlog.Actor) error {
				return a.Bookings.Append(ctx, new(auditv1.Booking))
			}))
			w.change("a", w.Do(deleteAccount))
		},
		"message": func(w *accounts) {
			failing := w.Do(func(context.Context, *auditlog.Actor) error { return errors.New("no") })
			w.change("a", w.Do(func(ctx context.Context, a *auditlog.Actor) error {
				return errors.Join(a.Self.Delete(ctx), auditv1cajun.NewAccountPid(a.Self, "other").Tell(ctx, failing))
			}))
		},
		"refresh": func(w *accounts) {
			keyed(w)
			w.Must(errOf(w.account("a").Get(w.ann, new(emptypb.Empty))))
			w.Must(errOf(extend.Engine(w.Node(0)).Admin().RefreshActors(w.Context(), &adminv1.RefreshActorsRequest{Kind: accountKind})))
		},
		"request": func(w *accounts) {
			w.Must(errOf(w.account("a").Get(w.ann, new(emptypb.Empty))))
			w.Must(cajun.Unschedule(w.ann, w.account("a"), "none"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			withAccounts(t, 1, func(w *accounts) {
				w.Construct = func(a *auditlog.Actor) { a.Limit = 100 }
				prepare(w)
				for _, step := range slices.Concat([]time.Duration{time.Second, time.Minute, 26*time.Hour - 10*time.Minute}, slices.Repeat([]time.Duration{time.Minute}, 80)) {
					w.Must(errOf(w.account("a").Get(w.ann, new(emptypb.Empty))))
					w.Advance(step)
				}
				if slices.Contains(w.listed(), "a") {
					w.Error("the deleted actor exists again")
				}
			})
		})
	}
}
