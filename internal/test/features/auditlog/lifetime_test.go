package auditlog_test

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

func deleteSelf(ctx context.Context, a *auditlog.Actor) error { return a.Self.Delete(ctx) }

func (b *bank) changeCard(key string, r *auditv1.Request) {
	b.Helper()
	b.must(errorOf(auditv1cajun.NewCardPid(b.client, key).Change(b.ann, r)))
}

// delete deletes an actor for an operator, and reports whether there was one.
func (b *bank) delete(kind, key, operator string) bool {
	b.Helper()
	reply, err := extend.Engine(b.Node(0)).Admin().DeleteActor(cajun.WithPrincipal(b.Context(), "operator:"+operator), &adminv1.DeleteActorRequest{Kind: kind, Key: key})
	b.must(err)
	return reply.GetFound()
}

// storedEntries returns a function that counts the rows of the history in the store, including the deleted ones.
func (b *bank) storedEntries(kind, key string) func() int {
	id, stored, _ := b.stored(kind, key)
	headers, err := journal.HeadersIn(stored)
	b.must(err)
	return func() int {
		page, err := b.store.Rows(b.Context(), state.RowQuery{Actor: id, Collection: headers.History().ID, Spans: []state.Span{state.AllKeys()}, Limit: 100})
		b.must(err)
		return len(page.Rows)
	}
}

func (b *bank) wantRemoved(kind, key string, storedEntries func() int) {
	b.Helper()
	if _, _, found := b.stored(kind, key); found || storedEntries() > 0 {
		b.Errorf("%s is stored: %v, with %d entries", key, found, storedEntries())
	}
}

func TestDeletion(t *testing.T) {
	inBank(t, 1, func(b *bank) {
		for _, key := range []string{"self", "operator", "again"} {
			b.change(key, cents(1))
			b.change(key, b.Do(func(ctx context.Context, a *auditlog.Actor) error {
				return a.Bookings.Append(ctx, new(auditv1.Booking))
			}))
		}
		stored := b.storedEntries(account, "self")
		b.change("self", b.Do(deleteSelf))
		b.change("never", b.Do(deleteSelf))
		b.must(cajun.Atomically(b.ann, b.client, func(ctx context.Context) error {
			_, _ = b.account("again").Change(ctx, b.Do(deleteSelf))
			return errorOf(b.account("again").Change(ctx, cents(2)))
		}))
		if !b.delete(account, "operator", "bob") || b.delete(account, "operator", "eve") {
			b.Error("only the first deletion finds an actor")
		}
		b.Advance(time.Minute)
		b.want(account, "self", "3 ann Change deletes")
		b.want(account, "never")
		b.want(account, "operator", "3 operator:bob (delete) deletes")
		if keys := b.listed(); !slices.Equal(keys, []string{"again"}) || stored() != 1 {
			b.Errorf("the accounts are %v, and a deleted one has %d entries in the store", keys, stored())
		}
		b.Advance(4 * day)
		b.wantRemoved(account, "self", stored)
		b.want(account, "again", "3 ann Change deletes", "4 ann Change; cents: 0 → 2")
	})
}

// TestDefaultValues checks actors whose state has only default values again. They are not listed, but nobody has deleted them.
func TestDefaultValues(t *testing.T) {
	inBank(t, 1, func(b *bank) {
		b.change("a", cents(1))
		b.change("a", b.Do(func(_ context.Context, a *auditlog.Actor) error { a.Cents = 0; return nil }))
		b.Advance(5 * day)
		b.want(account, "a", "1 ann Change; cents: 0 → 1", "2 ann Change; cents: 1 → 0")
		if keys := b.listed(); len(keys) > 0 || !b.delete(account, "a", "bob") {
			b.Errorf("the accounts are %v, or the deletion finds nothing", keys)
		}
		b.want(account, "a", "3 operator:bob (delete) deletes")
	})
}

func TestTTL(t *testing.T) {
	inBank(t, 1, func(b *bank) {
		b.changeCard("a", cents(1))
		stored := b.storedEntries(card, "a")
		b.Advance(5 * day)
		b.changeCard("a", cents(2))
		b.Advance(3*day - time.Hour)
		b.want(card, "a", "1 ann Change; cents: 0 → 1", "2 ann Change; cents: 1 → 2")
		b.Advance(day + 2*time.Hour)
		b.want(card, "a", "2 ann Change; cents: 1 → 2")
		b.Advance(5 * day)
		b.want(card, "a")
		b.Advance(24 * day) // the actor's ttl ends between day 35 and 37
		b.want(card, "a", "3 (ttl) deletes")
		b.Advance(4 * day)
		b.want(card, "a", "3 (ttl) deletes")
		b.Advance(8 * day)
		b.wantRemoved(card, "a", stored)
	})
}

// TestReadOfDeletedActor checks that the removal of the old entries does not store what a constructor has set for a read.
func TestReadOfDeletedActor(t *testing.T) {
	inBank(t, 1, func(b *bank) {
		b.Construct = func(a *auditlog.Actor) { a.Limit = 100 }
		b.change("a", cents(1))
		b.change("a", b.Do(func(ctx context.Context, a *auditlog.Actor) error {
			go func() { _, _ = b.account("a").Get(b.ann, new(emptypb.Empty)) }()
			time.Sleep(time.Second) // the read waits in the mailbox
			return a.Self.Delete(ctx)
		}))
		b.Advance(time.Minute)
		b.want(account, "a", "3 ann Change deletes")
		if len(b.listed()) > 0 {
			b.Error("the actor exists again")
		}
	})
}

// TestUpkeepCreatesNoActor reads a deleted actor, whose constructor sets a field, while the node still has work for it.
func TestUpkeepCreatesNoActor(t *testing.T) {
	keyed := func(b *bank) {
		b.must(errorOf(b.account("a").Change(cajun.WithIdempotencyKey(b.ann, "k"), cents(1))))
		b.change("a", b.Do(deleteSelf))
	}
	for name, prepare := range map[string]func(*bank){
		"idempotency keys": keyed,
		"rows": func(b *bank) {
			b.change("a", b.Do(func(ctx context.Context, a *auditlog.Actor) error {
				return a.Bookings.Append(ctx, new(auditv1.Booking))
			}))
			b.change("a", b.Do(deleteSelf))
		},
		"message": func(b *bank) {
			failing := b.Do(func(context.Context, *auditlog.Actor) error { return errors.New("no") })
			b.change("a", b.Do(func(ctx context.Context, a *auditlog.Actor) error {
				return errors.Join(a.Self.Delete(ctx), auditv1cajun.NewAccountPid(a.Self, "other").Tell(ctx, failing))
			}))
		},
		"refresh": func(b *bank) {
			keyed(b)
			b.must(errorOf(b.account("a").Get(b.ann, new(emptypb.Empty))))
			b.must(errorOf(extend.Engine(b.Node(0)).Admin().RefreshActors(b.Context(), &adminv1.RefreshActorsRequest{Kind: account})))
		},
		"request": func(b *bank) {
			b.must(errorOf(b.account("a").Get(b.ann, new(emptypb.Empty))))
			b.must(cajun.Unschedule(b.ann, b.account("a"), "none"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBank(t, 1, func(b *bank) {
				b.Construct = func(a *auditlog.Actor) { a.Limit = 100 }
				prepare(b)
				for _, step := range slices.Concat([]time.Duration{time.Second, time.Minute, 26*time.Hour - 10*time.Minute}, slices.Repeat([]time.Duration{time.Minute}, 80)) {
					b.must(errorOf(b.account("a").Get(b.ann, new(emptypb.Empty))))
					b.Advance(step)
				}
				if slices.Contains(b.listed(), "a") {
					b.Error("the deleted actor exists again")
				}
			})
		})
	}
}
