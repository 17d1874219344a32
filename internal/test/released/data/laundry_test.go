package data

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/laundry"
	laundryv1 "github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1"
	"github.com/cajun-go/cajun/internal/test/released/laundry/testdata/gen/laundry/v1/laundryv1cajun"
	"github.com/cajun-go/cajun/internal/test/released/workshop"
	"github.com/cajun-go/cajun/state/pgstate"
)

// firstLaundry is the first release that has stored laundries.
const firstLaundry = "v0.7.0"

func repairedLaundry() laundry.Laundry {
	return laundry.Laundry{Name: laterProgram, Ledger: new(workshop.Ledger)}
}

// TestLaundryInEtcd takes over from a node of a release that was killed while its jobs were packed.
func TestLaundryInEtcd(t *testing.T) {
	released.Each(t, firstLaundry, func(t *testing.T, r released.Release) {
		cfg, client := etcd(t, r.Version+"/laundry-etcd.txt")
		must(t, CheckLaundryRows(t.Context(), etcdStore(t, client)))

		l := repairedLaundry()
		node := startAt(t, cfg, client, soonAfter(t, r), l.Host())
		finishCrashedJobs(t, node, l, r.Version+"/laundry-etcd.attempts")
		finishLaundry(t, node)
	})
}

// TestLaundryInPostgres is the same for a state in PostgreSQL.
func TestLaundryInPostgres(t *testing.T) {
	released.Each(t, firstLaundry, func(t *testing.T, r released.Release) {
		server := postgres(t, r.Version+"/laundry-postgres.sql")
		store, err := pgstate.Open(t.Context(), server)
		must(t, err)
		defer store.Close()
		must(t, CheckLaundryRows(t.Context(), store))

		l := repairedLaundry()
		node := startOnPostgres(t, server, r.Version+"/laundry-postgres.metadata", soonAfter(t, r), l.Host())
		finishCrashedJobs(t, node, l, r.Version+"/laundry-postgres.attempts")
		finishLaundry(t, node)
	})
}

// TestLaundryFromExport imports the laundries into an empty cluster. No job has begun in the export.
func TestLaundryFromExport(t *testing.T) {
	released.Each(t, firstLaundry, func(t *testing.T, r released.Release) {
		cfg, client := etcd(t, "")
		node := startAt(t, cfg, client, soonAfter(t, r), repairedLaundry().Host())
		importHeld(t, node, r.Version+"/laundry-export.jsonl")
		releaseHeld(t, node, laundryv1cajun.LaundryKind)

		must(t, jobsOf(node).Resume(t.Context()))
		must(t, awaitJobs(t.Context(), node, 0))
		awaitNotes(t, node, withJobs, notes(laterProgram, 1, allJobs))
		finishLaundry(t, node)
	})
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// finishCrashedJobs checks that each job ends once. Only the steps that the crash has interrupted run again, once and with their keys.
func finishCrashedJobs(t *testing.T, node *cajun.Node, l laundry.Laundry, attempts string) {
	t.Helper()
	waitFor(t, func() error { // nobody has called the actor yet
		if got := len(l.Ledger.Attempts()); got < allJobs-laundry.EasyJobs {
			return fmt.Errorf("only %d jobs have run", got)
		}
		return nil
	})
	must(t, awaitJobs(t.Context(), node, 0))
	awaitNotes(t, node, withJobs, notes(releaseProgram, 1, laundry.EasyJobs), notes(laterProgram, laundry.EasyJobs+1, allJobs))

	var earlier []workshop.Attempt
	must(t, json.Unmarshal(read(t, attempts), &earlier))
	later := l.Ledger.Attempts()
	if len(earlier) != laundry.EasyJobs+laundry.AtOnce || len(later) != allJobs-laundry.EasyJobs {
		t.Errorf("the release has made %d attempts, and this version %d", len(earlier), len(later))
	}
	checkAttempts(t, earlier, later)
}

// finishLaundry checks all laundries but the one with the queue.
func finishLaundry(t *testing.T, node *cajun.Node) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	checkQuotes(ctx, t, node)
	finishIrons(ctx, t, node)
	finishTimers(ctx, t, node)

	err := pay(ctx, node)
	if cajun.OutcomeOf(err) != guarantee.Kept || !isRefusalOfRelease(err) {
		t.Errorf("the retry of the payment returns %v, with the outcome %v", err, cajun.OutcomeOf(err))
	}
	awaitNotes(t, node, withKeptError, notes(releaseProgram, 1, 1))
}

func isRefusalOfRelease(err error) bool {
	return connect.CodeOf(err) == connect.CodeOutOfRange && strings.Contains(err.Error(), releaseProgram)
}

// checkQuotes starts each Quote again. ONCE_EVER must drop that start, and keep the result of the first one.
func checkQuotes(ctx context.Context, t *testing.T, node *cajun.Node) {
	t.Helper()
	for _, key := range []string{withReply, withLargeReply, withError, withCancelledQuote, withOpenQuote} {
		must(t, quoteOf(node, key).Start(ctx, &laundryv1.Order{Ending: laundryv1.Order_ENDING_LARGE_REPLY}))
	}
	must(t, openLaundry(ctx, node, withOpenQuote))

	for key, want := range map[string]*laundryv1.Receipt{
		withReply:      {Program: releaseProgram},
		withLargeReply: {Program: releaseProgram, Notes: workshop.LargeText()},
		withOpenQuote:  {Program: laterProgram},
	} {
		got, err := quoteOf(node, key).Result(ctx)
		if err != nil || got.GetProgram() != want.GetProgram() || got.GetNotes() != want.GetNotes() {
			t.Errorf("%s has a reply of %q with %d bytes of notes: %v", key, got.GetProgram(), len(got.GetNotes()), err)
		}
	}
	if err := quoteOf(node, withError).Wait(ctx); !isRefusalOfRelease(err) {
		t.Errorf("the failed workflow has the result %v", err)
	}
	if err := quoteOf(node, withCancelledQuote).Wait(ctx); connect.CodeOf(err) != connect.CodeCanceled {
		t.Errorf("the cancelled workflow has the result %v", err)
	}
}

// finishIrons checks that the long workflow gets back all results of its steps, and that ONCE_WHILE_OPEN drops only a start beside it.
func finishIrons(ctx context.Context, t *testing.T, node *cajun.Node) {
	t.Helper()
	wantReplyOf := func(key, program string) {
		t.Helper()
		if got, err := ironOf(node, key).Result(ctx); err != nil || got.GetProgram() != program {
			t.Errorf("%s has the result %v, %v, want a reply of %s", key, got, err, program)
		}
	}

	must(t, ironOf(node, withLongLog).Start(ctx, number(1)))
	must(t, openLaundry(ctx, node, withLongLog))
	wantReplyOf(withLongLog, laterProgram)
	awaitNotes(t, node, withLongLog, notes(releaseProgram, 1, allShirts))

	wantReplyOf(withEndedIron, releaseProgram)
	must(t, ironOf(node, withEndedIron).Start(ctx, number(1)))
	wantReplyOf(withEndedIron, laterProgram)
}

// finishTimers checks that each timer fires once, also those that the summary does not name, and the paused one only after Resume.
func finishTimers(ctx context.Context, t *testing.T, node *cajun.Node) {
	t.Helper()
	awaitNotes(t, node, withTimers, notes(laterProgram, 1, pausedTimer-1), notes(laterProgram, pausedTimer+1, allTimers))
	if status, err := pausedTimerOf(node).Status(ctx); err != nil || !status.Paused {
		t.Errorf("the paused timer has the status %+v: %v", status, err)
	}

	must(t, pausedTimerOf(node).Resume(ctx))
	awaitNotes(t, node, withTimers, notes(laterProgram, 1, allTimers))
}

// notes returns those of a program for a range of numbers.
func notes(program string, first, last int64) (all []string) {
	for n := first; n <= last; n++ {
		all = append(all, fmt.Sprint(n, " by ", program))
	}
	return all
}

// awaitNotes waits until a laundry has exactly these notes, in any order.
func awaitNotes(t *testing.T, node *cajun.Node, key string, parts ...[]string) {
	t.Helper()
	want := slices.Concat(parts...)
	slices.Sort(want)

	var got []string
	waitFor(t, func() error {
		state, err := laundryv1cajun.NewLaundryPid(node, key).Get(t.Context(), new(emptypb.Empty))
		got = nil
		for _, note := range state.GetNotes() {
			got = append(got, fmt.Sprint(note.GetNumber(), " by ", note.GetProgram()))
		}
		if err == nil && len(got) < len(want) {
			return fmt.Errorf("%s has only the notes %q", key, got)
		}
		return err
	})

	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("%s has the notes %q, want %q", key, got, want)
	}
}
