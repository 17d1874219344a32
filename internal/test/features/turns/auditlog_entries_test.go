package turns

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

func TestAuditOfCalls(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		var id string
		w.change("a", w.Do(func(ctx context.Context, a *auditlog.Actor) error {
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
		w.change("a", &auditv1.Request{Set: &auditv1.AccountState{Pin: "4713", Address: &auditv1.Address{City: "Bonn", DoorCode: "4714"}}})
		w.change("a", cents(5))
		w.Must(errOf(w.account("a").Get(w.ann, new(emptypb.Empty))))
		failure := errOf(w.account("a").Change(w.ann, w.Do(func(_ context.Context, a *auditlog.Actor) error { a.Cents++; return errors.New("no") })))
		if failure == nil {
			w.Error("the handler has not failed")
		}
		add := w.Do(func(_ context.Context, a *auditlog.Actor) error { a.Cents++; return nil })
		for range 2 {
			w.Must(errOf(w.account("a").Change(cajun.WithIdempotencyKey(w.Context(), "once"), add)))
		}
		w.want(accountKind, "a",
			`1 ann Change; cents: 0 → 5; owner: "" → "Ann\x00"; pin: (hidden) → (hidden); address: → {"city":"Ulm","door_code":(hidden)}; `+
				`tags: → "new"; budgets["food"]: → 3`,
			`2 ann Change; pin: (hidden) → (hidden); address.city: "Ulm" → "Bonn"; address.door_code: (hidden) → (hidden)`,
			`3 Change; cents: 5 → 6`)
		if e := w.entries(accountKind, "a")[0]; e.GetCallId() != id || id == "" || w.Now().Sub(e.GetAt().AsTime()).Abs() > time.Minute || e.GetTransaction() != "" {
			w.Errorf("the entry of the call %s at %v is %v", id, w.Now(), e)
		}
		w.Must(errOf(auditv1cajun.NewPlainPid(w.client, "p").Change(w.ann, cents(1))))
		w.want(auditv1cajun.PlainKind, "p")
	})
}

func TestAuditOfRows(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		w.change("a", w.Do(func(ctx context.Context, a *auditlog.Actor) error {
			row := &auditv1.Booking{Text: "tea", Token: "4711"}
			return errors.Join(a.Bookings.Append(ctx, row), a.ByText.Put(ctx, row), a.ByToken.Put(ctx, row), a.Secrets.Put(ctx, row))
		}))
		for range 4 {
			w.change("many", w.Do(func(ctx context.Context, a *auditlog.Actor) (err error) {
				for range 100 {
					row := &auditv1.Booking{Text: "tea"}
					err = errors.Join(err, a.Bookings.Append(ctx, row), a.ByText.Put(ctx, row))
				}
				return err
			}))
		}
		w.change("many", w.Do(func(ctx context.Context, a *auditlog.Actor) error {
			return errors.Join(a.Bookings.Delete(ctx, 1), a.Bookings.UpTo(5).DeleteAll(ctx), a.Bookings.Before(200).DeleteAll(ctx),
				a.Bookings.DeleteAll(ctx), a.ByText.Of("tea").From(250).DeleteAll(ctx), a.ByText.After("coffee").DeleteAll(ctx))
		}))
		const row = `{"number":"1","text":"tea","token":(hidden)}`
		w.want(accountKind, "a", `1 ann Change; bookings[1]: → `+row+`; by_text["tea", 1]: → `+row+`; by_token[(hidden)]: → `+row+`; secrets[(hidden)]: → (hidden)`)
		var deleted []string
		for _, c := range w.entries(accountKind, "many")[4].GetChanges() {
			if c.Old == nil && c.New == nil {
				deleted = append(deleted, c.GetField())
			}
		}
		if want := []string{"bookings[1]", "bookings[from 2 up to 5]", "bookings[up to 199]", "bookings[all]", `by_text[from "tea", 250 up to "tea"]`,
			`by_text[after "coffee"]`}; !slices.Equal(deleted, want) {
			w.Errorf("deleted are\n%q, want\n%q", deleted, want)
		}
	})
}

// TestAuditOfTransactions calls actors on all nodes, from a handler and from a function.
func TestAuditOfTransactions(t *testing.T) {
	withAccounts(t, 3, func(w *accounts) {
		keys := strings.Fields("b c d e f g h i")
		callAll := func(ctx context.Context, n int64) (err error) {
			for _, key := range keys {
				err = errors.Join(err, errOf(w.account(key).Change(ctx, cents(n))))
			}
			return err
		}
		pid := func(a *auditlog.Actor, key string) auditv1cajun.AccountPid {
			return auditv1cajun.NewAccountPid(a.Self, key)
		}
		pay := func(n int64, result error) *auditv1.Request {
			return w.Do(func(ctx context.Context, a *auditlog.Actor) (err error) {
				for _, key := range keys {
					err = errors.Join(err, errOf(pid(a, key).Change(ctx, cents(n))))
				}
				_, _ = pid(a, "b").Change(ctx, w.Do(func(_ context.Context, a *auditlog.Actor) error { a.Limit++; return errors.New("no") }))
				a.Cents = -n
				return errors.Join(err, result)
			})
		}
		w.change("a", pay(1, nil))
		_, _ = w.account("a").Change(w.ann, pay(9, errors.New("no")))
		w.Must(cajun.Atomically(w.ann, w.client, func(ctx context.Context) error { return callAll(ctx, 2) }))
		effect, err := cajun.Preview(w.ann, w.client, "try", func(ctx context.Context) error { return callAll(ctx, 3) })
		w.Must(err)
		if strings.Contains(effect.GetText(), "history") {
			w.Errorf("the preview is\n%s", effect.GetText())
		}
		w.change("b", cents(2)) // no change, but it waits for the locks
		w.Must(cajun.AtomicallyIf(w.ann, w.client, "try", func(ctx context.Context) error { return callAll(ctx, 3) }, func(*cajun.Effect) error { return nil }))
		w.want(accountKind, "a", "1 ann Change; cents: 0 → -1")
		count := map[string]int{w.entries(accountKind, "a")[0].GetTransaction(): 1}
		for _, key := range keys {
			w.want(accountKind, key, "1 ann Change; cents: 0 → 1", "2 ann Change; cents: 1 → 2", "3 ann Change; cents: 2 → 3")
			for _, e := range w.entries(accountKind, key) {
				count[e.GetTransaction()]++
			}
		}
		if len(count) != 3 || count[""] > 0 || count[w.entries(accountKind, "a")[0].GetTransaction()] != len(keys)+1 {
			w.Errorf("the transactions have these entries: %v", count)
		}
	})
}

func TestAuditOfStoredTasks(t *testing.T) {
	withAccounts(t, 2, func(w *accounts) {
		w.change("a", w.Do(func(ctx context.Context, a *auditlog.Actor) error {
			other := auditv1cajun.NewAccountPid(a.Self, "b")
			return errors.Join(other.Tell(ctx, cents(1)), cajun.Schedule(ctx, other.Tell, cents(3), cajun.Timer{Name: "later", After: time.Hour}))
		}))
		w.Advance(time.Minute)
		w.Must(w.account("b").Work(w.ann, cents(2)))
		w.Advance(time.Minute)
		operator := cajun.WithPrincipal(w.Context(), "operator:bob")
		for _, change := range []adminv1.TimerChange{adminv1.TimerChange_TIMER_CHANGE_PAUSE, adminv1.TimerChange_TIMER_CHANGE_RESUME} {
			r := &adminv1.ChangeTimerRequest{Kind: accountKind, Key: "b", Name: "later", Change: change}
			w.Must(errOf(extend.Engine(w.Node(0)).Admin().ChangeTimer(operator, r)))
		}
		w.Advance(time.Hour)
		w.want(accountKind, "a")
		w.want(accountKind, "b", "1 ann Tell; cents: 0 → 1", "2 ann Work; cents: 1 → 2", `3 operator:bob (pause timer "later")`,
			`4 operator:bob (resume timer "later")`, "5 ann Tell; cents: 2 → 3")
	})
}

func TestAuditOfDeadLetter(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		var failure atomic.Pointer[error]
		failure.Store(new(errors.New("no")))
		w.Must(w.account("a").Tell(w.ann, w.Do(func(_ context.Context, a *auditlog.Actor) error { a.Cents++; return *failure.Load() })))
		w.Advance(3 * day)
		failure.Store(new(error))
		for letter, err := range w.client.DeadLetters(w.Context(), accountKind) {
			w.Must(err)
			w.Must(errOf(extend.Engine(w.client).Admin().ResendDeadLetters(cajun.WithPrincipal(w.Context(), "operator:bob"),
				&adminv1.ResendDeadLettersRequest{Selection: &adminv1.DeadLetterSelection{Kind: accountKind}})))
			w.Advance(time.Minute)
			w.want(accountKind, "a", fmt.Sprintf("1 operator:bob (resend dead letter %d)", letter.ID), "2 ann Tell; cents: 0 → 1")
			return
		}
		w.Error("there is no dead letter")
	})
}

// TestAuditOfActivation checks that no caller gets the blame for a change by the constructor, whichever turn stores it.
func TestAuditOfActivation(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		w.change("refreshed", cents(1))
		w.Advance(time.Hour) // it leaves memory
		w.Construct = func(a *auditlog.Actor) { a.Limit = 100 }
		w.Activate = func(ctx context.Context, a *auditlog.Actor) error {
			if a.Self.Key() != "hook" {
				return nil
			}
			a.Owner = "hook"
			return auditv1cajun.NewAccountPid(a.Self, "told").Tell(ctx, new(auditv1.Request))
		}
		w.Must(errOf(extend.Engine(w.Node(0)).Admin().RefreshActors(w.Context(), &adminv1.RefreshActorsRequest{Kind: accountKind})))
		w.change("called", &auditv1.Request{Set: &auditv1.AccountState{Limit: 200}})
		_, _ = w.account("failed").Change(w.ann, w.Do(func(context.Context, *auditlog.Actor) error { return errors.New("no") }))
		w.change("hook", new(auditv1.Request))
		w.Must(cajun.Atomically(w.ann, w.client, func(ctx context.Context) error {
			return errOf(w.account("joined").Change(ctx, w.Do(func(ctx context.Context, _ *auditlog.Actor) error {
				return actor.AfterCommit(ctx, func() {})
			})))
		}))
		time.Sleep(time.Minute)
		const activation = "(activation); limit: 0 → 100"
		w.want(accountKind, "refreshed", "1 ann Change; cents: 0 → 1", "2 "+activation)
		w.want(accountKind, "called", "1 "+activation, "2 ann Change; limit: 100 → 200")
		w.want(accountKind, "failed") // a refused call stores nothing
		w.want(accountKind, "joined", "1 "+activation)
		w.want(accountKind, "hook", "1 "+activation+`; owner: "" → "hook"`)
	})
}

// TestAuditOfLargeChanges changes as much as the store allows.
func TestAuditOfLargeChanges(t *testing.T) {
	withAccounts(t, 1, func(w *accounts) {
		for _, letter := range []string{"ä", "ö"} {
			w.change("a", w.Do(func(_ context.Context, a *auditlog.Actor) error {
				a.Owner = strings.Repeat(letter, 350_000)
				a.Limit = a.Limit + 1
				return nil
			}))
		}
		if c := w.entries(accountKind, "a")[1].GetChanges(); len(c) != 2 || c[0].GetIsCut() || c[0].GetNew() != "2" || !c[1].GetIsCut() ||
			!strings.HasSuffix(c[1].GetOld(), "ää…") || !strings.HasSuffix(c[1].GetNew(), "öö…") || len(c[1].GetNew()) < 10_000 {
			w.Errorf("the changes are %.600v", fmt.Sprint(c))
		}
		rows := 0
		w.change("b", w.Do(func(ctx context.Context, a *auditlog.Actor) error {
			a.Tags = slices.Repeat([]string{"tag"}, 20_000)
			a.Budgets = map[string]int64{"food": 1}
			for rows = 0; a.Bookings.Append(ctx, &auditv1.Booking{Text: strings.Repeat("x", 3000)}) == nil; {
				rows++
			}
			return nil
		}))
		count := make(map[string]int)
		changes := w.entries(accountKind, "b")[0].GetChanges()
		for _, c := range changes {
			name, _, _ := strings.Cut(c.GetField(), "[")
			n := 1
			if _, err := fmt.Sscanf(c.GetNew(), "(changes not listed: %d)", &n); err == nil && !c.GetIsCut() {
				w.Errorf("%v is not marked", c)
			}
			count[name] += n
		}
		if want := w.store.Limits().CollectionRows - 1; rows != want || count["bookings"] != want || count["tags"] != 20_000 ||
			!slices.ContainsFunc(changes, func(c *historyv1.Change) bool { return c.GetField() == `budgets["food"]` && !c.GetIsCut() }) {
			w.Errorf("the handler has appended %d rows, and the entry counts %v", rows, count)
		}
	})
}
