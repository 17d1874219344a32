package bench

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/proto"

	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
)

// BenchmarkWidthCopy counts what a small change of a state with a long list costs its table of sql_copy: the calls of decoders, and the WAL
// beyond that of the same change without the option.
func BenchmarkWidthCopy(b *testing.B) {
	postgres, db := connectPostgres(b)
	startCopyOfWorlds(b, postgres, db)
	for _, n := range []int{1000, 10_000} {
		world := new(benchv1.World)
		for i := range n {
			world.Avatars = append(world.Avatars, &benchv1.Avatar{X: int32(i), Y: int32(i * i)})
		}
		for _, c := range []struct {
			name   string
			change func()
		}{
			{"field", func() { world.Tick++ }},
			{"element", func() { world.Avatars[n/2].X++ }},
		} {
			b.Run(fmt.Sprintf("%s/elements=%d", c.name, n), func(b *testing.B) {
				storeWorld(b, db, "plain", world)
				storeWorld(b, db, "copied", world)
				c.change()
				_, plainWAL := storeWorld(b, db, "plain", world)
				decodes, wal := storeWorld(b, db, "copied", world)
				b.ReportMetric(decodes, "decodes/change")
				b.ReportMetric((wal-plainWAL)/1000, "KB-WAL/change")
				b.ReportMetric(0, "ns/op")
			})
		}
	}
}

// startCopyOfWorlds gives the kind "copied" a table of sql_copy, and waits until that is complete.
func startCopyOfWorlds(b *testing.B, postgres string, db *pgx.Conn) {
	store, err := pgstate.Open(b.Context(), postgres)
	if err != nil {
		b.Fatal(err)
	}
	defer store.Close()
	var views sync.WaitGroup
	defer views.Wait()
	ctx, stop := context.WithTimeout(b.Context(), time.Minute)
	defer stop()
	table := state.Table{Kind: "copied", Name: "copied", State: new(benchv1.World).ProtoReflect().Descriptor(), HasCopy: true}
	views.Go(func() { store.View(ctx, []state.Table{table}, quiet()) })

	for isDone := false; !isDone; time.Sleep(100 * time.Millisecond) {
		if err := db.QueryRow(ctx, "select cajun._copy_is_exact(id, null) from cajun._copy_list").Scan(&isDone); ctx.Err() != nil {
			b.Fatal("the copy is not complete: ", err)
		}
	}
}

// storeWorld writes a state into its row, as a commit does. It returns the calls of decoders, and the bytes of WAL.
func storeWorld(b *testing.B, db *pgx.Conn, kind string, world *benchv1.World) (decodes, wal float64) {
	encoded, err := proto.Marshal(world)
	if err != nil {
		b.Fatal(err)
	}
	const counters = `select coalesce(sum(calls), 0)::float8, (pg_current_wal_insert_lsn() - '0/0')::float8
from pg_stat_xact_user_functions where funcname ~ '^_copy_.*_[0-9]+$'`
	var decodesBefore, walBefore float64
	var batch pgx.Batch // one transaction
	batch.Queue("set local track_functions = pl")
	batch.Queue("insert into cajun.actors values ($1, 0, 'a', 1, $2) on conflict do nothing", []byte(kind), make([]byte, 18))
	batch.Queue(counters).QueryRow(func(r pgx.Row) error { return r.Scan(&decodesBefore, &walBefore) })
	batch.Queue("insert into cajun.actor_rows values ($1, 0, 'a', 'v/', $2) on conflict (kind, shard, key, name) do update set value = excluded.value",
		[]byte(kind), encoded)
	batch.Queue(counters).QueryRow(func(r pgx.Row) error { return r.Scan(&decodes, &wal) })
	if err := db.SendBatch(b.Context(), &batch).Close(); err != nil {
		b.Fatal(err)
	}
	return decodes - decodesBefore, wal - walBefore
}
