//go:build slow

package bulk_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	clubv1 "github.com/cajun-go/cajun/internal/test/support/gen/club/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/club/v1/clubv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/rowadmin"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
)

// readers returns what each reader of states knows of the rooms.
func (s *club) readers() map[string]string {
	ctx := s.TB.Context()
	seen := make(map[string]string)
	add := func(reader string, err error, values ...any) {
		if err != nil {
			s.Fatalf("%s: %v", reader, err)
		}
		seen[reader] += fmt.Sprint(values...)
	}
	for pid, err := range clubv1cajun.RoomsByKey(s.node).All(ctx) {
		add("list", err, pid.Key())
	}
	for a, err := range clubv1cajun.RoomsByKey(s.node).States(ctx) {
		add("states", err, a.Pid.Key(), proto.Size(a.State))
	}
	for a, err := range clubv1cajun.RoomsByTopic(s.node).Is("").States(ctx) {
		add("index", err, a.Pid.Key(), proto.Size(a.State))
	}
	n, err := clubv1cajun.RoomsByKey(s.node).Count(ctx)
	add("count", err, n)
	table, err := s.admin.ReadTable(ctx, &adminv1.ReadTableRequest{Kind: clubv1cajun.RoomKind, Csv: true})
	add("table", err, strings.SplitN(table.GetCsv(), "\n", 2)[1:])
	list, err := s.admin.ListActors(ctx, &adminv1.ListActorsRequest{Kind: clubv1cajun.RoomKind})
	add("actors", err, len(list.GetActors()))
	return seen
}

func (s *club) passivate() {
	if _, err := s.admin.PassivateActor(s.TB.Context(), &adminv1.PassivateActorRequest{Kind: clubv1cajun.RoomKind, Key: "go"}); err != nil {
		s.Fatal(err)
	}
	time.Sleep(time.Minute)
}

// TestActorWithOnlyRows checks that all readers find an empty state, and nothing after an operator has deleted the actor.
func TestActorWithOnlyRows(t *testing.T) {
	inClub(t, func(s *club) {
		s.Fill(s, s.node, "go", 600)
		s.run(func(ctx context.Context, r *rowadmin.Room) error {
			return r.Written.Put(ctx, &clubv1.Written{Author: "ann"})
		})
		s.passivate()
		if got := fmt.Sprint(s.readers()); got != "map[actors:1 count:1 index:go0 list:go states:go0 table:[go,\"\",0,0\n]]" {
			s.Errorf("the readers find %s", got)
		}
		if a, err := s.admin.GetActor(s.TB.Context(), &adminv1.GetActorRequest{Kind: clubv1cajun.RoomKind, Key: "go"}); a.GetStateJson() != "{}" {
			s.Errorf("the state is %q, error %v", a.GetStateJson(), err)
		}
		stored := func() (n int) {
			id := state.Actor{Shard: state.Shard{Kind: clubv1cajun.RoomKind, Number: placement.ShardOf("go", 4)}, Key: "go"}
			for _, number := range []uint64{1, 2} {
				page, err := s.store.Rows(s.TB.Context(), state.RowQuery{Actor: id, Collection: number << 32, Spans: []state.Span{state.AllKeys()}, Limit: 1000})
				n += len(page.Rows)
				if err != nil {
					s.Fatal(err)
				}
			}
			return n
		}
		before := stored()
		deleted, err := s.admin.DeleteActor(s.TB.Context(), &adminv1.DeleteActorRequest{Kind: clubv1cajun.RoomKind, Key: "go"})
		if rows := s.read(&rowsRequest{Collection: "messages"}).GetRows(); !deleted.GetFound() || len(rows) > 0 {
			s.Errorf("the deletion returns %v and %v, and leaves %d visible rows", deleted, err, len(rows))
		}
		time.Sleep(time.Minute) // the rows are removed in the background, which could load the passivated actor again
		s.passivate()
		if got := fmt.Sprint(s.readers()); got != "map[actors:0 count:0 table:[]]" || before != 601 || stored() != 0 {
			s.Errorf("after the deletion, the readers find %s, and the store has %d of %d rows", got, stored(), before)
		}
	})
}

func TestMetricsOfRows(t *testing.T) {
	inClub(t, func(s *club) {
		sum := func(name string) (sum float64) {
			for _, node := range s.hosts {
				var text strings.Builder
				if err := node.WriteMetrics(&text); err != nil {
					s.Fatal(err)
				}
				var value float64
				_, line, _ := strings.Cut(text.String(), "\n"+name+" ")
				if _, err := fmt.Sscan(line, &value); err != nil {
					s.Fatalf("%s: %v", name, err)
				}
				sum += value
			}
			return sum
		}
		s.Fill(s, s.node, "go", 10)
		s.passivate()
		reads := sum("cajun_rows_reads_total")
		bytes := sum("cajun_rows_cache_bytes")
		for range 2 {
			s.run(func(ctx context.Context, r *rowadmin.Room) error { _, err := r.Messages.Get(ctx, 5); return err })
		}
		if reads, now := sum("cajun_rows_reads_total")-reads, sum("cajun_rows_cache_bytes"); reads != 1 || bytes != 0 || now == 0 {
			s.Errorf("two calls for one row have %v reads, and the cache grows from %v to %v bytes", reads, bytes, now)
		}
	})
}
