package auditlog_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

const (
	account, card = auditv1cajun.AccountKind, auditv1cajun.CardKind
	day           = 24 * time.Hour
)

// bank is a cluster that hosts the program, with a client.
type bank struct {
	*testing.T
	*cajuntest.Cluster
	*auditlog.Program
	store  *memstate.Store
	client *cajun.Node
	// ann is the context of a user.
	ann context.Context
}

func (b *bank) Context() context.Context { return neutral.Context(b.T) }

// inBank runs a test in fake time.
func inBank(t *testing.T, nodes int, test func(*bank)) {
	bubble.Test(t, func(t *testing.T) {
		b := &bank{T: t, Program: new(auditlog.Program), store: memstate.New(), ann: cajun.WithPrincipal(neutral.Context(t), "ann")}
		b.Cluster = neutral.Start(t, nodes, append(b.Host(), cajun.WithState(b.store), cajun.WithLogger(slog.New(slog.DiscardHandler)))...)
		b.client = b.Client()
		test(b)
	})
}

func (b *bank) account(key string) auditv1cajun.AccountPid {
	return auditv1cajun.NewAccountPid(b.client, key)
}

func (b *bank) must(err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

// change calls an account for ann.
func (b *bank) change(key string, r *auditv1.Request) {
	b.Helper()
	b.must(errorOf(b.account(key).Change(b.ann, r)))
}

func errorOf[T any](_ T, err error) error { return err }

func cents(n int64) *auditv1.Request { return &auditv1.Request{Set: &auditv1.AccountState{Cents: n}} }

// stored returns what the store has of an actor. found is false if it has nothing.
func (b *bank) stored(kind, key string) (id state.Actor, s state.Snapshot, found bool) {
	for number := range uint32(8) {
		id = state.Actor{Shard: state.Shard{Kind: kind, Number: number}, Key: key}
		all, err := b.store.Scan(b.Context(), id.Shard, "", 1000)
		b.must(err)
		for _, a := range all {
			if a.Key == key {
				return id, a.Snapshot, true
			}
		}
	}
	return id, s, false
}

// entries reads a history from the store.
func (b *bank) entries(kind, key string) (all []*historyv1.Entry) {
	id, stored, _ := b.stored(kind, key)
	headers, err := journal.HeadersIn(stored)
	b.must(err)
	for span, more := state.AllKeys(), true; more; {
		page, err := collection.Read(b.Context(), b.store, headers.History(), state.RowQuery{Actor: id, Spans: []state.Span{span}, Limit: 100})
		b.must(err)
		for _, row := range page.Rows {
			e := new(historyv1.Entry)
			b.must(proto.Unmarshal(row.Value, e))
			all, span.From = append(all, e), state.KeySpan(row.Name).To
		}
		more = page.More
	}
	return all
}

// want compares a history with a line for each entry.
func (b *bank) want(kind, key string, lines ...string) {
	b.Helper()
	var got []string
	for _, e := range b.entries(kind, key) {
		line := fmt.Sprintf("%d %s %s", e.GetNumber(), e.GetPrincipal(), e.GetMethod())
		if e.GetIsDeletion() {
			line += " deletes"
		}
		for _, c := range e.GetChanges() {
			line += fmt.Sprintf("; %s: %s → %s", c.GetField(), c.GetOld(), c.GetNew())
		}
		got = append(got, strings.Join(strings.Fields(line), " "))
	}
	if got, want := strings.Join(got, "\n"), strings.Join(lines, "\n"); got != want {
		b.Errorf("the history of %s is\n%s\nwant\n%s", key, got, want)
	}
}

// listed returns the keys of the accounts that exist.
func (b *bank) listed() (keys []string) {
	for pid, err := range auditv1cajun.AccountsByKey(b.Node(0)).All(b.Context()) {
		b.must(err)
		keys = append(keys, pid.Key())
	}
	return keys
}
