// Package data has small databases that each release has written, one folder per release. Its test opens them
// with the present code, and compares what every actor has stored.
//
// To add the databases of a new release, run this at its commit:
//
//	go run ./internal/test/released/data/write <version>
//
// The program needs PostgreSQL with pg_dump. A folder contains:
//
//	etcd.txt       the keys in etcd, with their values
//	etcd.want      the stored data of every actor in etcd.txt, as the release has read it
//	postgres.sql   the state of the same actors in PostgreSQL
//	postgres.want  the stored data of every actor in postgres.sql
//
// Since v0.3.0, four more files with the prefix "clerks-" have processes, unique fields and timers with calendars.
//
// Since v0.4.0, the files with the prefix "forum-" have rows, homes, history, and unfinished work in queues and in a SendAll.
// Each postgres.sql then also has a postgres.metadata, with the keys of its cluster in etcd.
//
// Since v0.5.0, the files with the prefix "travel-" have cancelled and continued processes, replies, large values, queue limits, an
// erased history, a held actor and the tables of sql_copy. travel-export.jsonl is an export of one home.
//
// Since v0.6.0, the files with the prefix "workshop-" have workflows with and without a version at many points, and write-behind state.
// workshop_scenes.go lists them. The files that end with ".attempts" have the steps that the release has run, with their idempotency
// keys. workshop-export.jsonl is an export of the actors in workshop-etcd.txt.
//
// Since v0.7.0, the files with the prefix "laundry-" have the packed jobs of a node that was killed, results of workflows with the option
// once, a long log, many timers and a kept error. laundry-export.jsonl is an export from before the jobs have begun.
//
// The folder of v0.1.0 also has unfinished.txt, the keys after a node was killed inside a handler.
package data

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	forumv1 "github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1"
	"github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1/forumv1cajun"
	laundryv1 "github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1"
	"github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1/laundryv1cajun"
	travelv1 "github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1"
	"github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1/travelv1cajun"
	workshopv1 "github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1"
	"github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1/workshopv1cajun"
	keepv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1/keepv1cajun"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// DumpEtcd returns all keys under a prefix that outlive the nodes.
func DumpEtcd(ctx context.Context, client *clientv3.Client, prefix string) ([]byte, error) {
	found, err := client.Get(ctx, prefix, clientv3.WithPrefix())
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	for _, kv := range found.Kvs {
		if kv.Lease == 0 {
			fmt.Fprintf(&b, "%s %s\n", strconv.QuoteToASCII(string(kv.Key)), strconv.QuoteToASCII(string(kv.Value)))
		}
	}
	return b.Bytes(), nil
}

// LoadEtcd writes the keys of a dump to an empty etcd.
func LoadEtcd(ctx context.Context, client *clientv3.Client, dump []byte) error {
	const perTransaction = 100
	var puts []clientv3.Op
	lines := bufio.NewScanner(bytes.NewReader(dump))
	lines.Buffer(nil, 8<<20)
	for lines.Scan() {
		quoted, err := strconv.QuotedPrefix(lines.Text())
		if err != nil {
			return fmt.Errorf("the dump is damaged: %w", err)
		}
		key, err1 := strconv.Unquote(quoted)
		value, err2 := strconv.Unquote(lines.Text()[len(quoted)+1:])
		if err1 != nil || err2 != nil {
			return fmt.Errorf("the value of %s in the dump is damaged", quoted)
		}
		at := len(puts)
		if strings.HasSuffix(key, "/time") {
			at = 0 // if shards are older than the cluster's time, a node takes the data for that of v0.1.0, and builds all indexes again
		}
		puts = slices.Insert(puts, at, clientv3.OpPut(key, value))
	}
	for group := range slices.Chunk(puts, perTransaction) {
		if _, err := client.Txn(ctx).Then(group...).Commit(); err != nil {
			return err
		}
	}
	return lines.Err()
}

// Describe returns what a state store contains, with one paragraph for each actor. Two stores with the same actors have
// the same description.
func Describe(ctx context.Context, store state.Store) (string, error) {
	j := journal.New(store, noSessions{}, noClock{}, slog.New(slog.DiscardHandler))
	defer j.Close()
	fences, err := store.Fences(ctx, state.Shard{}, 10_000)
	if err != nil {
		return "", err
	}
	slices.SortFunc(fences, func(a, b state.Seal) int { return strings.Compare(a.Shard.String(), b.Shard.String()) })
	var b strings.Builder
	for _, f := range fences {
		if strings.HasPrefix(f.Shard.Kind, "cajun.") {
			continue // the framework's own records
		}
		actors, err := store.Scan(ctx, f.Shard, "", 10_000)
		if err != nil {
			return "", err
		}
		agendas, err := store.Agenda(ctx, f.Shard, "", 10_000)
		if err != nil {
			return "", err
		}
		for _, stored := range actors {
			a, err := j.Load(ctx, state.Actor{Shard: f.Shard, Key: stored.Key}, f.Fence, nil)
			if err != nil {
				return "", fmt.Errorf("actor %s: %w", stored.Key, err)
			}
			fmt.Fprintf(&b, "%s %s\n", f.Shard, stored.Key)
			if i := slices.IndexFunc(agendas, func(e state.Entry) bool { return e.Key == stored.Key }); i >= 0 {
				agenda := agendas[i].Agenda
				fmt.Fprintf(&b, "  agenda: due %s, %d dead letters\n", moment(agenda.Due*1e6), agenda.Dead)
			}
			id := state.Actor{Shard: f.Shard, Key: stored.Key}
			whole, err := withArchive(ctx, store, id, a)
			if err == nil {
				describeActor(&b, f.Shard.Kind, whole, stored)
				err = describeForum(ctx, &b, store, id, whole)
			}
			if err != nil {
				return "", fmt.Errorf("actor %s: %w", stored.Key, err)
			}
		}
	}
	return b.String(), nil
}

// wholeActor is an actor with the rows that a load leaves in the store, in ascending order.
type wholeActor struct {
	*journal.Actor
	dead, past []*statev1.StoredTask
}

func withArchive(ctx context.Context, store state.Store, id state.Actor, a *journal.Actor) (w wholeActor, err error) {
	w.Actor = a
	for t, err := range journal.ReadDeadLetters(ctx, store, id, 0) {
		if w.dead = append(w.dead, t); err != nil {
			return w, err
		}
	}
	for t, err := range journal.ReadPast(ctx, store, id, math.MaxUint64) {
		if w.past = slices.Insert(w.past, 0, t); err != nil {
			return w, err
		}
	}
	if len(w.dead) != a.Counts().Dead || len(w.past) > 0 != a.HasPast() {
		err = errors.New("its load has missed dead letters or ended processes")
	}
	return w, err
}

func describeActor(b *strings.Builder, kind string, a wholeActor, stored state.Stored) {
	var s proto.Message = new(keepv1.KeeperState)
	switch kind {
	case keepv1cajun.GuestKind:
		s = new(keepv1.GuestState)
	case keepv1cajun.ClerkKind:
		s = new(keepv1.ClerkState)
		defer describeWork(b, a)
	case forumv1cajun.SiteKind:
		s = new(forumv1.SiteState)
	case forumv1cajun.BoardKind:
		s = new(forumv1.BoardState)
	case forumv1cajun.ReaderKind, forumv1cajun.MailerKind:
		s = new(forumv1.Received)
		defer describeWork(b, a)
	case travelv1cajun.TripKind:
		s = new(travelv1.TripState)
		defer describeTrip(b, a)
	case workshopv1cajun.BenchKind:
		s = new(workshopv1.BenchState)
		defer describeBench(b, a)
	case laundryv1cajun.LaundryKind:
		s = new(laundryv1.LaundryState)
		defer describeLaundry(b, a)
	}
	fmt.Fprintf(b, "  state: %s\n", text(a.State(), s))
	record := new(statev1.ActorRecord)
	if err := proto.Unmarshal(stored.Record, record); err != nil {
		fmt.Fprintf(b, "  damaged: %v\n", err)
	}
	for _, e := range state.DecodeIndex(record.GetIndex()) {
		fmt.Fprintf(b, "  index entry: %s %x\n", e.Index, e.Value)
	}
	for _, row := range stored.Rows {
		if name, ok := strings.CutPrefix(row.Name, "k/"); ok {
			key := new(statev1.KeyRow)
			if err := proto.Unmarshal(row.Value, key); err != nil {
				fmt.Fprintf(b, "  damaged: %v\n", err)
			}
			fmt.Fprintf(b, "  idempotency key: %q, reply %s\n", name, text(key.GetReply().GetPayload(), new(keepv1.AddResponse)))
		}
	}
	for name, t := range a.Timers {
		fmt.Fprintf(b, "  timer %s %x: due %s, every %v, %s\n", name, t.GetSequence(), moment(t.GetDueNanos()),
			time.Duration(t.GetEveryNanos()), task(t))
	}
	for n, t := range a.Received {
		fmt.Fprintf(b, "  accepted message %x: from %s, %s\n", n, t.GetSender(), task(t))
	}
	for _, m := range a.Outbox() {
		fmt.Fprintf(b, "  message %x: %s\n", m.Sequence, task(m.Row))
	}
	for _, t := range a.dead {
		fmt.Fprintf(b, "  dead letter %x: since %s, own %t, from %q, call %q, %s\n", t.GetSequence(), moment(t.GetSince()*1e6), t.GetInbox(),
			t.GetSender(), t.GetCallId(), task(t))
	}
}

// describeWork describes what only clerks and mailers have: calendars, and processes with their steps and their history.
func describeWork(b *strings.Builder, a wholeActor) {
	for name, t := range a.Timers {
		fmt.Fprintf(b, "  calendar of %s: %q\n", name, t.GetMessage().GetCalendar())
	}
	process := func(what string, n uint64, t *statev1.StoredTask) {
		fmt.Fprintf(b, "  %s %x: started %s, waits until %s, failed step %q, %s\n", what, n, moment(t.GetStartedNanos()),
			moment(t.GetWaitsNanos()), t.GetFailedStep(), task(t))
		steps := maps.Collect(a.Steps(n))
		for _, name := range slices.Sorted(maps.Keys(steps)) {
			fmt.Fprintf(b, "    step %s: %s\n", name, compact(steps[name]))
		}
	}
	for n, t := range a.Processes {
		process("process", n, t)
	}
	for _, t := range a.dead {
		process("failed process", t.GetSequence(), t)
	}
	for _, t := range a.past {
		n := t.GetSequence()
		t.Sequence = 0
		fmt.Fprintf(b, "  ended process %x: %s\n", n, compact(t))
	}
}

// task describes the call and the failed attempts of a stored task.
func task(t *statev1.StoredTask) string {
	m, r := t.GetMessage(), t.GetRetry()
	next := r.GetRetryNanos()
	if t.GetIsPaused() { // as the descriptions of the releases show a pause
		next = journal.UntilResumed
	}
	return fmt.Sprintf("to %s/%s.%s(%s), level %d, hops %d, task %d, headers %v, timer %q %d %d, limits %d %d %d %d, "+
		"attempts %d, next %s, maybe executed %t, first %t, held %t, reason %q",
		m.GetKind(), m.GetKey(), m.GetMethod(), text(withoutGuard(m.GetPayload()), new(keepv1.AddRequest)), m.GetLevel(), m.GetHops(),
		m.GetTask(), m.GetHeaders(), m.GetTimer(), m.GetDueNanos(), m.GetEveryNanos(), m.GetMaxAttempts(),
		m.GetTimeoutNanos(), m.GetInitialBackoffNanos(), m.GetMaxBackoffNanos(), r.GetAttempts(), moment(next),
		r.GetMaybe(), r.GetFirstNanos() != 0, r.GetHeldNanos() != 0, r.GetReason())
}

// withoutGuard removes the zero bytes that v0.5.0 and v0.6.0 have put before some requests. A description must not depend on them,
// because later versions drop them when they read a row.
func withoutGuard(request []byte) []byte { return bytes.TrimLeft(request, "\x00") }

// moment returns a time in UTC, or "never" for 0.
func moment(nanos int64) string {
	if nanos == 0 {
		return "never"
	}
	return time.Unix(0, nanos).UTC().Format("2006-01-02T15:04:05.000000000")
}

// text returns an encoded message as JSON without spaces.
func text(encoded []byte, m proto.Message) string {
	if err := proto.Unmarshal(encoded, m); err != nil {
		return "damaged"
	}
	return compact(m)
}

// compact returns a message as JSON without spaces.
func compact(m proto.Message) string {
	spaced, err := protojson.Marshal(m)
	var b bytes.Buffer
	if err != nil || json.Compact(&b, spaced) != nil {
		return "damaged"
	}
	return b.String()
}

// noSessions and noClock make a journal keep everything that is stored.
type noSessions struct{}

func (noSessions) Generation() uint64 { return 0 }
func (noSessions) Over(string) bool   { return false }

type noClock struct{}

func (noClock) Now() int64                { return 0 }
func (noClock) Elapsed() int64            { return 0 }
func (noClock) Since(int64) time.Duration { return 0 }
