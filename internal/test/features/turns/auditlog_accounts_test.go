package turns

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

const (
	accountKind, cardKind = auditv1cajun.AccountKind, auditv1cajun.CardKind
	day                   = 24 * time.Hour
)

// accounts is a cluster that hosts the program, with a client.
type accounts struct {
	*harness.World
	*auditlog.Program
	store  *memstate.Store
	client *cajun.Node
	// ann is the context of a user.
	ann context.Context
}

// withAccounts runs a test in fake time.
func withAccounts(t *testing.T, nodes int, test func(*accounts)) {
	bubble.Test(t, func(t *testing.T) {
		w := &accounts{Program: new(auditlog.Program), store: memstate.New(), ann: cajun.WithPrincipal(neutral.Context(t), "ann")}
		w.World = harness.Start(t, nodes, cajun.Options(w.Host()...), cajun.WithState(w.store), harness.Quiet())
		w.client = w.Client()
		test(w)
	})
}

func (w *accounts) account(key string) auditv1cajun.AccountPid {
	return auditv1cajun.NewAccountPid(w.client, key)
}

// change calls an account for ann.
func (w *accounts) change(key string, r *auditv1.Request) {
	w.Helper()
	w.Must(errOf(w.account(key).Change(w.ann, r)))
}

func cents(n int64) *auditv1.Request { return &auditv1.Request{Set: &auditv1.AccountState{Cents: n}} }

// stored returns what the store has of an actor. found is false if it has nothing.
func (w *accounts) stored(kind, key string) (id state.Actor, s state.Snapshot, found bool) {
	for number := range uint32(8) {
		id = state.Actor{Shard: state.Shard{Kind: kind, Number: number}, Key: key}
		all, err := w.store.Scan(w.Context(), id.Shard, "", 1000)
		w.Must(err)
		for _, a := range all {
			if a.Key == key {
				return id, a.Snapshot, true
			}
		}
	}
	return id, s, false
}

// entries reads a history from the store.
func (w *accounts) entries(kind, key string) (all []*historyv1.Entry) {
	id, stored, _ := w.stored(kind, key)
	headers, err := journal.HeadersIn(stored)
	w.Must(err)
	for span, more := state.AllKeys(), true; more; {
		page, err := collection.Read(w.Context(), w.store, headers.History(), state.RowQuery{Actor: id, Spans: []state.Span{span}, Limit: 100})
		w.Must(err)
		for _, row := range page.Rows {
			e := new(historyv1.Entry)
			w.Must(proto.Unmarshal(row.Value, e))
			all, span.From = append(all, e), state.KeySpan(row.Name).To
		}
		more = page.More
	}
	return all
}

// want compares a history with a line for each entry.
func (w *accounts) want(kind, key string, lines ...string) {
	w.Helper()
	var got []string
	for _, e := range w.entries(kind, key) {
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
		w.Errorf("the history of %s is\n%s\nwant\n%s", key, got, want)
	}
}

// listed returns the keys of the accounts that exist.
func (w *accounts) listed() (keys []string) {
	for pid, err := range auditv1cajun.AccountsByKey(w.Node(0)).All(w.Context()) {
		w.Must(err)
		keys = append(keys, pid.Key())
	}
	return keys
}
