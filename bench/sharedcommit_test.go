package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/bench/tpcc"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
)

const (
	commitActors, commitShards = 10_000, 256
	commitRounds               = 5
	commitsPerRound            = 100
	// releasedFunctions has the functions for commits of release v0.5.0.
	releasedFunctions = "../state/pgstate/migrations/additions/007_right_rows.sql"
)

// commitSizes returns the numbers of actors in a commit.
func commitSizes() []int { return []int{2, 16, 64} }

// refusedPercents returns the shares of the commits in which one actor has a wrong version.
func refusedPercents() []int { return []int{0, 10, 100} }

func commitCase(size, refused int) string {
	return fmt.Sprintf("SharedCommit/actors=%d/refused=%d", size, refused)
}

// committer writes actors directly to a store, and knows their versions.
type committer struct {
	b       *testing.B
	name    string
	db      *pgx.Conn
	store   *pgstate.Store
	backend int            // the process of PostgreSQL that serves the only connection of store
	actors  []state.Commit // the next commit of each actor, in random order
	next    int
}

// BenchmarkSharedCommit measures the CPU time of PostgreSQL for commits of several actors, with today's function and with that of
// release v0.5.0. It has rounds of its own, and runs only if it is named.
func BenchmarkSharedCommit(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "SharedCommit") {
		b.Skip("it runs only if it is named")
	}
	postgres, stop, err := pgserver.Start(requestServer)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(stop)

	createReleased(b, postgres, "released")
	compareCommitters(newCommitter(b, postgres, "released"), newCommitter(b, postgres, "today"))
	b.ReportMetric(0, "ns/op")
}

// compareCommitters measures all cases.
func compareCommitters(all ...*committer) {
	for range commitRounds {
		for _, size := range commitSizes() {
			for _, refused := range refusedPercents() {
				measureCommits(all, size, refused)
			}
		}
	}
}

// measureCommits prints the CPU time per actor in one round like the result of a benchmark, so that parse finds it. The committers
// take turns after each commit, so a change in the speed of the machine affects all of them.
func measureCommits(all []*committer, size, refusedPercent int) {
	before := make([]time.Duration, len(all))
	for i, c := range all {
		before[i] = tpcc.ProcessCPU(c.backend)
	}

	for n := range commitsPerRound {
		isRefused := 100*n < refusedPercent*commitsPerRound
		for _, i := range rand.Perm(len(all)) {
			c := all[i]
			if isRefused {
				c.commitOutdated(c.take(size))
			} else {
				c.commit(c.take(size))
			}
		}
	}

	for i, c := range all {
		used := tpcc.ProcessCPU(c.backend) - before[i]
		each := float64(used.Microseconds()) / float64(commitsPerRound*size)
		fmt.Printf("Benchmark%s/%s 1 %.2f database-µs\n", commitCase(size, refusedPercent), c.name, each)
	}
}

// newCommitter creates the actors in a schema with this name.
func newCommitter(b *testing.B, postgres, name string) *committer {
	db, err := pgx.Connect(b.Context(), postgres)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { db.Close(context.Background()) })
	store, err := pgstate.Open(b.Context(), postgres+" pool_max_conns=1 application_name="+name, pgstate.WithSchema(name))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { store.Close() })

	fence := state.Fence{Epoch: 1, Session: "the only owner"}
	seals := make([]state.Seal, commitShards)
	for i := range seals {
		seals[i] = state.Seal{Shard: state.Shard{Kind: "bench.v1.Customer", Number: uint32(i)}, Fence: fence}
	}
	if err := errors.Join(store.Seal(b.Context(), seals)...); err != nil {
		b.Fatal(err)
	}

	c := &committer{b: b, name: name, db: db, store: store}
	for _, i := range rand.Perm(commitActors) {
		actor := state.Actor{Shard: seals[i%commitShards].Shard, Key: customerKey(i)}
		c.actors = append(c.actors, state.Commit{Actor: actor, Fence: fence, Record: make([]byte, 100)})
	}
	for actors := range slices.Chunk(c.actors, 100) {
		c.commit(actors)
	}

	rows, _ := db.Query(b.Context(), "select pid from pg_stat_activity where application_name = $1", name)
	c.backend, err = pgx.CollectExactlyOneRow(rows, pgx.RowTo[int])
	if err != nil {
		b.Fatal(err)
	}
	return c
}

// createReleased creates a schema whose functions for shared commits are those of releasedFunctions.
func createReleased(b *testing.B, postgres, name string) {
	store, err := pgstate.Open(b.Context(), postgres, pgstate.WithSchema(name))
	if err != nil {
		b.Fatal(err)
	}
	defer store.Close()
	db, err := pgx.Connect(b.Context(), postgres)
	if err != nil {
		b.Fatal(err)
	}
	defer db.Close(b.Context())

	sql, err := os.ReadFile(releasedFunctions)
	if err != nil {
		b.Fatal(err)
	}
	if _, err := db.Exec(b.Context(), strings.ReplaceAll(string(sql)+"; drop function {schema}.commit_v10", "{schema}", name)); err != nil {
		b.Fatal(err)
	}
}

// take returns the next n actors.
func (c *committer) take(n int) []state.Commit {
	if c.next+n > len(c.actors) {
		c.next = 0
	}
	c.next += n
	return c.actors[c.next-n : c.next]
}

func (c *committer) commit(actors []state.Commit) {
	if err := c.store.Commit(c.b.Context(), actors); err != nil {
		c.b.Fatal(err)
	}
	for i := range actors {
		actors[i].Version++
	}
}

// commitOutdated sends a commit in which a random actor has a wrong version, and checks that the store names this actor.
func (c *committer) commitOutdated(actors []state.Commit) {
	actors = slices.Clone(actors)
	wrong := &actors[rand.IntN(len(actors))]
	wrong.Version++

	err := c.store.Commit(c.b.Context(), actors)
	conflict, ok := errors.AsType[*state.ConflictError](err)
	if !ok || conflict.Actor != wrong.Actor {
		c.b.Fatalf("got %v, want a conflict at actor %s", err, wrong.Actor.Key)
	}
}

// sharedCommitTable returns the table of BenchmarkSharedCommit, or nothing if that has not run.
func sharedCommitTable(f figures) string {
	const unit = "database-µs"
	rows := [][]string{
		{"actors in a commit", "rejected commits", "database CPU per actor, µs ↓", "with the function of v0.5.0", "× v0.5.0", "spread"},
		{"---", "---", "---:", "---:", "---:", "---:"},
	}
	for _, size := range commitSizes() {
		for _, refused := range refusedPercents() {
			today := commitCase(size, refused) + "/today"
			released := commitCase(size, refused) + "/released"
			ratios := f.ratios(today, released, unit)
			if len(ratios) == 0 {
				return ""
			}
			rows = append(rows, []string{fmt.Sprint(size), fmt.Sprint(refused, "%"), fmt.Sprintf("%.1f", median(f[[2]string{today, unit}])),
				fmt.Sprintf("%.1f", median(f[[2]string{released, unit}])), fmt.Sprintf("%.2f", median(ratios)), spreadOf(ratios)})
		}
	}
	return align(rows)
}
