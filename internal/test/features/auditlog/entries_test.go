package auditlog_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/extend"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/runtime/actor"
)

func TestCalls(t *testing.T) {
	inBank(t, 1, func(b *bank) {
		var id string
		b.change("a", b.Do(func(ctx context.Context, a *auditlog.Actor) error {
			a.Cents = 5
			a.Owner = "Ann\x00"
			a.Pin = "4711"
			a.Tags = []string{"new"}
			a.Budgets = map[string]int64{"food": 3}
			call, _ := cajun.CallFrom(ctx)
			a.Address = &auditv1.Address{City: "Ulm", DoorCode: "4712"}
			id = call.ID
			return nil
		}))
		b.change("a", &auditv1.Request{Set: &auditv1.AccountState{Pin: "4713", Address: &auditv1.Address{City: "Bonn", DoorCode: "4714"}}})
		b.change("a", cents(5))
		b.must(errorOf(b.account("a").Get(b.ann, new(emptypb.Empty))))
		if errorOf(b.account("a").Change(b.ann, b.Do(func(_ context.Context, a *auditlog.Actor) error { a.Cents++; return errors.New("no") }))) == nil {
			b.Error("the handler has not failed")
		}
		add := b.Do(func(_ context.Context, a *auditlog.Actor) error { a.Cents++; return nil })
		for range 2 {
			b.must(errorOf(b.account("a").Change(cajun.WithIdempotencyKey(b.Context(), "once"), add)))
		}
		b.want(account, "a",
			`1 ann Change; cents: 0 → 5; owner: "" → "Ann\x00"; pin: (hidden) → (hidden); address: → {"city":"Ulm","door_code":(hidden)}; `+
				`tags: → "new"; budgets["food"]: → 3`,
			`2 ann Change; pin: (hidden) → (hidden); address.city: "Ulm" → "Bonn"; address.door_code: (hidden) → (hidden)`,
			`3 Change; cents: 5 → 6`)
		if e := b.entries(account, "a")[0]; e.GetCallId() != id || id == "" || b.Now().Sub(e.GetAt().AsTime()).Abs() > time.Minute || e.GetTransaction() != "" {
			b.Errorf("the entry of the call %s at %v is %v", id, b.Now(), e)
		}
		b.must(errorOf(auditv1cajun.NewPlainPid(b.client, "p").Change(b.ann, cents(1))))
		b.want(auditv1cajun.PlainKind, "p")
	})
}

func TestRows(t *testing.T) {
	inBank(t, 1, func(b *bank) {
		b.change("a", b.Do(func(ctx context.Context, a *auditlog.Actor) error {
			row := &auditv1.Booking{Text: "tea", Token: "4711"}
			return errors.Join(a.Bookings.Append(ctx, row), a.ByText.Put(ctx, row), a.ByToken.Put(ctx, row), a.Secrets.Put(ctx, row))
		}))
		for range 4 {
			b.change("many", b.Do(func(ctx context.Context, a *auditlog.Actor) (err error) {
				for range 100 {
					row := &auditv1.Booking{Text: "tea"}
					err = errors.Join(err, a.Bookings.Append(ctx, row), a.ByText.Put(ctx, row))
				}
				return err
			}))
		}
		b.change("many", b.Do(func(ctx context.Context, a *auditlog.Actor) error {
			return errors.Join(a.Bookings.Delete(ctx, 1), a.Bookings.UpTo(5).DeleteAll(ctx), a.Bookings.Before(200).DeleteAll(ctx),
				a.Bookings.DeleteAll(ctx), a.ByText.Of("tea").From(250).DeleteAll(ctx), a.ByText.After("coffee").DeleteAll(ctx))
		}))
		const row = `{"number":"1","text":"tea","token":(hidden)}`
		b.want(account, "a", `1 ann Change; bookings[1]: → `+row+`; by_text["tea", 1]: → `+row+`; by_token[(hidden)]: → `+row+`; secrets[(hidden)]: → (hidden)`)
		var deleted []string
		for _, c := range b.entries(account, "many")[4].GetChanges() {
			if c.Old == nil && c.New == nil {
				deleted = append(deleted, c.GetField())
			}
		}
		if want := []string{"bookings[1]", "bookings[from 2 up to 5]", "bookings[up to 199]", "bookings[all]", `by_text[from "tea", 250 up to "tea"]`,
			`by_text[after "coffee"]`}; !slices.Equal(deleted, want) {
			b.Errorf("deleted are\n%q, want\n%q", deleted, want)
		}
	})
}

// TestTransactions calls actors on all nodes, from a handler and from a function.
func TestTransactions(t *testing.T) {
	inBank(t, 3, func(b *bank) {
		keys := strings.Fields("b c d e f g h i")
		callAll := func(ctx context.Context, n int64) (err error) {
			for _, key := range keys {
				err = errors.Join(err, errorOf(b.account(key).Change(ctx, cents(n))))
			}
			return err
		}
		pid := func(a *auditlog.Actor, key string) auditv1cajun.AccountPid {
			return auditv1cajun.NewAccountPid(a.Self, key)
		}
		pay := func(n int64, result error) *auditv1.Request {
			return b.Do(func(ctx context.Context, a *auditlog.Actor) (err error) {
				for _, key := range keys {
					err = errors.Join(err, errorOf(pid(a, key).Change(ctx, cents(n))))
				}
				_, _ = pid(a, "b").Change(ctx, b.Do(func(_ context.Context, a *auditlog.Actor) error { a.Limit++; return errors.New("no") }))
				a.Cents = -n
				return errors.Join(err, result)
			})
		}
		b.change("a", pay(1, nil))
		_, _ = b.account("a").Change(b.ann, pay(9, errors.New("no")))
		b.must(cajun.Atomically(b.ann, b.client, func(ctx context.Context) error { return callAll(ctx, 2) }))
		effect, err := cajun.Preview(b.ann, b.client, "try", func(ctx context.Context) error { return callAll(ctx, 3) })
		b.must(err)
		if strings.Contains(effect.GetText(), "history") {
			b.Errorf("the preview is\n%s", effect.GetText())
		}
		b.change("b", cents(2)) // no change, but it waits for the locks
		b.must(cajun.AtomicallyIf(b.ann, b.client, "try", func(ctx context.Context) error { return callAll(ctx, 3) }, func(*cajun.Effect) error { return nil }))
		b.want(account, "a", "1 ann Change; cents: 0 → -1")
		count := map[string]int{b.entries(account, "a")[0].GetTransaction(): 1}
		for _, key := range keys {
			b.want(account, key, "1 ann Change; cents: 0 → 1", "2 ann Change; cents: 1 → 2", "3 ann Change; cents: 2 → 3")
			for _, e := range b.entries(account, key) {
				count[e.GetTransaction()]++
			}
		}
		if len(count) != 3 || count[""] > 0 || count[b.entries(account, "a")[0].GetTransaction()] != len(keys)+1 {
			b.Errorf("the transactions have these entries: %v", count)
		}
	})
}

func TestStoredTasks(t *testing.T) {
	inBank(t, 2, func(b *bank) {
		b.change("a", b.Do(func(ctx context.Context, a *auditlog.Actor) error {
			other := auditv1cajun.NewAccountPid(a.Self, "b")
			return errors.Join(other.Tell(ctx, cents(1)), cajun.Schedule(ctx, other.Tell, cents(3), cajun.Timer{Name: "later", After: time.Hour}))
		}))
		b.Advance(time.Minute)
		b.must(b.account("b").Work(b.ann, cents(2)))
		b.Advance(time.Minute)
		operator := cajun.WithPrincipal(b.Context(), "operator:bob")
		for _, change := range []adminv1.TimerChange{adminv1.TimerChange_TIMER_CHANGE_PAUSE, adminv1.TimerChange_TIMER_CHANGE_RESUME} {
			b.must(errorOf(extend.Engine(b.Node(0)).Admin().ChangeTimer(operator, &adminv1.ChangeTimerRequest{Kind: account, Key: "b", Name: "later", Change: change})))
		}
		b.Advance(time.Hour)
		b.want(account, "a")
		b.want(account, "b", "1 ann Tell; cents: 0 → 1", "2 ann Work; cents: 1 → 2", `3 operator:bob (pause timer "later")`,
			`4 operator:bob (resume timer "later")`, "5 ann Tell; cents: 2 → 3")
	})
}

func TestDeadLetter(t *testing.T) {
	inBank(t, 1, func(b *bank) {
		var failure atomic.Pointer[error]
		failure.Store(new(errors.New("no")))
		b.must(b.account("a").Tell(b.ann, b.Do(func(_ context.Context, a *auditlog.Actor) error { a.Cents++; return *failure.Load() })))
		b.Advance(3 * day)
		failure.Store(new(error))
		for letter, err := range b.client.DeadLetters(b.Context(), account) {
			b.must(err)
			b.must(errorOf(extend.Engine(b.client).Admin().ResendDeadLetters(cajun.WithPrincipal(b.Context(), "operator:bob"),
				&adminv1.ResendDeadLettersRequest{Selection: &adminv1.DeadLetterSelection{Kind: account}})))
			b.Advance(time.Minute)
			b.want(account, "a", fmt.Sprintf("1 operator:bob (resend dead letter %d)", letter.ID), "2 ann Tell; cents: 0 → 1")
			return
		}
		b.Error("there is no dead letter")
	})
}

// TestActivation checks that no caller gets the blame for a change by the constructor, whichever turn stores it.
func TestActivation(t *testing.T) {
	inBank(t, 1, func(b *bank) {
		b.change("refreshed", cents(1))
		b.Advance(time.Hour) // it leaves memory
		b.Construct = func(a *auditlog.Actor) { a.Limit = 100 }
		b.Activate = func(ctx context.Context, a *auditlog.Actor) error {
			if a.Self.Key() != "hook" {
				return nil
			}
			a.Owner = "hook"
			return auditv1cajun.NewAccountPid(a.Self, "told").Tell(ctx, new(auditv1.Request))
		}
		b.must(errorOf(extend.Engine(b.Node(0)).Admin().RefreshActors(b.Context(), &adminv1.RefreshActorsRequest{Kind: account})))
		b.change("called", &auditv1.Request{Set: &auditv1.AccountState{Limit: 200}})
		_, _ = b.account("failed").Change(b.ann, b.Do(func(context.Context, *auditlog.Actor) error { return errors.New("no") }))
		b.change("hook", new(auditv1.Request))
		b.must(cajun.Atomically(b.ann, b.client, func(ctx context.Context) error {
			return errorOf(b.account("joined").Change(ctx, b.Do(func(ctx context.Context, _ *auditlog.Actor) error {
				return actor.AfterCommit(ctx, func() {})
			})))
		}))
		time.Sleep(time.Minute)
		const activation = "(activation); limit: 0 → 100"
		b.want(account, "refreshed", "1 ann Change; cents: 0 → 1", "2 "+activation)
		b.want(account, "called", "1 "+activation, "2 ann Change; limit: 100 → 200")
		b.want(account, "failed") // a refused call stores nothing
		b.want(account, "joined", "1 "+activation)
		b.want(account, "hook", "1 "+activation+`; owner: "" → "hook"`)
	})
}

// TestLargeChanges changes as much as the store allows.
func TestLargeChanges(t *testing.T) {
	inBank(t, 1, func(b *bank) {
		for _, letter := range []string{"ä", "ö"} {
			b.change("a", b.Do(func(_ context.Context, a *auditlog.Actor) error {
				a.Owner = strings.Repeat(letter, 350_000)
				a.Limit = a.Limit + 1
				return nil
			}))
		}
		if c := b.entries(account, "a")[1].GetChanges(); len(c) != 2 || c[0].GetIsCut() || c[0].GetNew() != "2" || !c[1].GetIsCut() ||
			!strings.HasSuffix(c[1].GetOld(), "ää…") || !strings.HasSuffix(c[1].GetNew(), "öö…") || len(c[1].GetNew()) < 10_000 {
			b.Errorf("the changes are %.600v", fmt.Sprint(c))
		}
		rows := 0
		b.change("b", b.Do(func(ctx context.Context, a *auditlog.Actor) error {
			a.Tags = slices.Repeat([]string{"tag"}, 20_000)
			a.Budgets = map[string]int64{"food": 1}
			for rows = 0; a.Bookings.Append(ctx, &auditv1.Booking{Text: strings.Repeat("x", 3000)}) == nil; {
				rows++
			}
			return nil
		}))
		count := make(map[string]int)
		changes := b.entries(account, "b")[0].GetChanges()
		for _, c := range changes {
			name, _, _ := strings.Cut(c.GetField(), "[")
			n := 1
			if _, err := fmt.Sscanf(c.GetNew(), "(changes not listed: %d)", &n); err == nil && !c.GetIsCut() {
				b.Errorf("%v is not marked", c)
			}
			count[name] += n
		}
		if want := b.store.Limits().CollectionRows - 1; rows != want || count["bookings"] != want || count["tags"] != 20_000 ||
			!slices.ContainsFunc(changes, func(c *historyv1.Change) bool { return c.GetField() == `budgets["food"]` && !c.GetIsCut() }) {
			b.Errorf("the handler has appended %d rows, and the entry counts %v", rows, count)
		}
	})
}
