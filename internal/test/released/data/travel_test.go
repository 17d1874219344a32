package data

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/travel"
	travelv1 "github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1"
	"github.com/cajun-go/cajun/internal/test/released/travel/testdata/gen/travel/v1/travelv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state/pgstate"
)

// reopenedTrips is a node of this version with the trips of a release.
type reopenedTrips struct {
	reopened
	trips trips
}

func checkTrips(t *testing.T, r released.Release, node *cajun.Node) {
	f := reopenedTrips{reopened{t, node}, trips{cajun.WithPrincipal(t.Context(), "olga"), node}}
	f.checkSagas()
	f.checkReplies()
	f.checkSteps()
	f.checkLimits()
	f.checkErasure()

	// The timer of the original has run by then, so only the hold has stopped that of the copy.
	f.must(f.trips.awaitLog(exported, slices.Concat(bookedLog, []string{"reminder 1"})...))
	f.checkHold("copy")
	f.must(f.trips.importAs(bytes.NewReader(read(t, r.Version+"/travel-export.jsonl")), "again"))
	f.checkHold("again")
}

// TestTravelInEtcd starts a node with the trips of a release, soon after they were written.
func TestTravelInEtcd(t *testing.T) {
	released.Each(t, "v0.5.0", func(t *testing.T, r released.Release) {
		cfg, client := etcd(t, r.Version+"/travel-etcd.txt")
		checkTrips(t, r, startAt(t, cfg, client, soonAfter(t, r), travel.Agency{Name: "this version"}.Host()))
	})
}

// TestTravelInPostgres is the same for a state in PostgreSQL. The tables of sql_copy must follow the changes.
func TestTravelInPostgres(t *testing.T) {
	released.Each(t, "v0.5.0", func(t *testing.T, r released.Release) {
		server := postgres(t, r.Version+"/travel-postgres.sql")
		db := pgtest.Connect(t, server)
		const stops = "select count(*) from cajun.trip_stops_copy"
		before := db.Number(stops)

		node := startOnPostgres(t, server, r.Version+"/travel-postgres.metadata", soonAfter(t, r), travel.Agency{Name: "this version"}.Host())
		checkTrips(t, r, node)

		db.CompareCopies(pgstate.DefaultSchema, 2)
		if after := db.Number(stops); before != 4 || after != 5 {
			t.Errorf("the table has %d stops of the release, and %d after an import, want 4 and 5", before, after)
		}
	})
}

// checkSagas cancels a process of the release, and lets the compensations of a cancelled one go on. None may run twice.
func (f reopenedTrips) checkSagas() {
	f.must(cajun.Cancel(f.Context(), f.trips.pid(booked).Book))
	for key, first := range map[string]string{booked: "this version", cancelled: "the release"} {
		compensations := []string{"cancel hotel by " + first, "cancel flight by this version"}
		f.must(f.trips.approve(key), f.trips.awaitProcesses(key, "CANCELLED"))
		f.must(f.trips.awaitLog(key, slices.Concat(bookedLog, compensations)...))
	}
}

// checkReplies repeats the calls of the release. They must get the replies of its processes, and start no further ones.
func (f reopenedTrips) checkReplies() {
	offer, err := f.trips.quote()
	f.want("the stored reply", []any{offer.GetCents(), offer.GetPrograms(), err}, "[500 [the release] <nil>]")

	f.must(f.trips.approve(quoting))
	offer, err = f.trips.plan(f.trips.ctx)
	f.want("the reply of the parent", []any{offer.GetCents(), offer.GetPrograms(), err}, "[300 [the release this version] <nil>]")
	f.must(f.trips.awaitLog(quoted, "quote by the release", "quote by the release"), f.trips.awaitLog(quoting, "quote by the release"))
}

func (f reopenedTrips) checkSteps() {
	f.must(f.trips.approve(touring), f.trips.approve(refused))
	f.must(f.trips.awaitLog(touring, "day 1 by the release", "day 2 by the release", "day 3 by the release",
		"notes of the release, guide of the release, read by this version"))
	f.must(f.trips.awaitLog(refused, "refusal of the release, read by this version"))
	f.must(f.trips.awaitLog(insuring, "insured in a retry by this version"))
}

func (f reopenedTrips) checkLimits() {
	pid := f.trips.pid(upgraded)
	limits, err := cajun.QueueOf(pid.Ticket).Limits(f.Context())
	f.want("the limits", []any{limits, err}, fmt.Sprint([]any{cajun.QueueLimits{AtOnce: 3, Rate: 100, Per: time.Second}, nil}))

	f.must(f.trips.approve(upgraded), f.trips.awaitProcesses(upgraded, "ENDED, ENDED, ENDED, ENDED, ENDED"))
	s, err := pid.Get(f.Context(), new(emptypb.Empty))
	f.must(err)
	f.want("the tickets", strings.Join(slices.Sorted(slices.Values(s.GetLog())), ", "),
		"ticket 1 by the release, ticket 2 by the release, ticket 3 by the release, ticket 4 by this version, ticket 5 by this version")
}

// checkErasure checks that the erased values stay erased, and that the others are still there.
func (f reopenedTrips) checkErasure() {
	page, err := extend.Engine(f.node).Collections().ReadHistory(f.Context(), &adminv1.ReadHistoryRequest{Kind: travelv1cajun.TripKind, Key: forgotten})
	f.must(err)

	var entries []string
	for _, e := range page.GetEntries() {
		entry := e.GetMethod()
		for _, c := range e.GetChanges() {
			if c.GetField() != "passport" {
				entry += " " + c.GetNew()
			}
		}
		entries = append(entries, entry)
	}
	f.want("the history", strings.Join(entries, "; "),
		`(erase traveller, passport); Enrol (erased by olga) {"number":"2","city":"Rome"}; Enrol (erased by olga) {"number":"1","city":"Oslo"}`)
}

// checkHold checks that the imported trip of a home is whole, and that its work waits for the release.
func (f reopenedTrips) checkHold(home string) {
	key := home + "/trip"
	s, err := f.trips.pid(key).Get(f.Context(), new(emptypb.Empty))
	stops, failed := f.trips.pid(key).Stops(f.Context(), new(travelv1.StopsRequest))
	f.must(errors.Join(err, failed))
	f.want("the state", []any{s.GetTraveller(), s.GetPassport(), s.GetLog()}, fmt.Sprint([]any{"Bob", "P-Bob", bookedLog}))
	if got := stops.GetStops(); len(got) != 1 || got[0].GetCity() != "Lima" {
		f.Errorf("%s has the stops %v", key, got)
	}

	count, err := bulk.Release(f.Context(), f.node, bulk.Home("agency", home))
	f.want("the release", []any{count, err}, "[1 <nil>]")
	f.must(f.trips.awaitLog(key, slices.Concat(bookedLog, []string{"reminder 1"})...), f.trips.approve(key))
	f.must(f.trips.awaitLog(key, slices.Concat(bookedLog, []string{"reminder 1", "confirm by this version"})...))
}
