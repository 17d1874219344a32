package recipes

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

// bucket is an archive in memory. Its first upload hangs until its node dies.
type bucket struct {
	hangs   chan struct{}
	uploads atomic.Int64
	files   sync.Map
}

func (b *bucket) store(ctx context.Context, name string, write func(io.Writer) error) error {
	if b.uploads.Add(1) == 1 {
		close(b.hangs)
		<-ctx.Done()
		return ctx.Err()
	}
	var file strings.Builder
	if err := write(&file); err != nil {
		return err
	}
	b.files.Store(name, file.String())
	return nil
}

// lines counts the lines of an export by their type.
func lines(t *testing.T, export string) map[string]int {
	counts := map[string]int{}
	for text := range strings.Lines(export) {
		var line struct{ Type string }
		check(t, json.Unmarshal([]byte(text), &line))
		counts[line.Type]++
	}
	return counts
}

// stored returns what a tenant has in the store, apart from the tombstones and the entries of the history that record its deletion.
func stored(t *testing.T, c *cajuntest.Cluster, id string) (n uint64) {
	for _, k := range must(c.Client().Home("tenant", id).Show(t.Context()))(t).GetKinds() {
		n += k.GetStateBytes() + k.GetWithRows() + k.GetTimers() + k.GetMessages() + k.GetQueued() + k.GetProcesses() + k.GetDeadLetters()
	}
	return n
}

// addTasks adds tasks to the projects of a tenant until stop is called, also if it gets refusals. stop returns how many it has added.
func addTasks(t *testing.T, c *cajuntest.Cluster, id string) (stop func() int) {
	var added atomic.Int64
	var isStopped atomic.Bool
	var callers sync.WaitGroup
	tomorrow := timestamppb.New(c.Now().Add(24 * time.Hour))
	for i := range 4 {
		project := recipesv1cajun.NewProjectPid(c.Client(), fmt.Sprint(id, "/busy", i))
		must(project.AddTask(t.Context(), &recipesv1.Task{Title: "first", Due: tomorrow}))(t)
		added.Add(1)
		callers.Go(func() {
			for !isStopped.Load() {
				if _, err := project.AddTask(t.Context(), &recipesv1.Task{Title: "busy", Due: tomorrow}); err == nil {
					added.Add(1)
				} else {
					wantCode(t, "a call for a closed tenant", err, connect.CodeNotFound)
				}
			}
		})
	}
	return func() int {
		isStopped.Store(true)
		callers.Wait()
		return int(added.Load())
	}
}

// awaitDeparture returns the name of the export when the process has stored it, or when it has also deleted the tenant.
func awaitDeparture(t *testing.T, d recipesv1cajun.DeparturePid, untilDeleted bool) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	for state := range cajun.Watch(ctx, d.Progress, &emptypb.Empty{}) {
		if state.GetExport() != "" && (state.GetIsDeleted() || !untilDeleted) {
			return state.GetExport()
		}
	}
	t.Fatal("the process does not get on")
	return ""
}

// TestDeparture deletes a tenant whose calls never stop, while its mails fail and nodes die. It uses real
// time, because no call would arrive between two searches of the deletion in fake time.
func TestDeparture(t *testing.T) {
	b := &bucket{hangs: make(chan struct{})}
	c := cajuntest.Start(t, 3, cajuntest.WithDatabasePerHome(), recipesv1cajun.HostTenant(newTenant),
		recipesv1cajun.HostDeparture(newDeparture, archive(b.store)),
		recipesv1cajun.HostProject(newProject, mailer(func(context.Context, string, string) error { return errors.New("no mail today") })))
	ctx, id, other := t.Context(), must(signUp(t.Context(), c.Client()))(t), must(signUp(t.Context(), c.Client()))(t)
	for _, key := range []string{id + "/garden", other + "/garden"} {
		for _, due := range []time.Duration{0, 0, 0, 24 * time.Hour} {
			must(recipesv1cajun.NewProjectPid(c.Client(), key).AddTask(ctx, &recipesv1.Task{Title: key, Due: timestamppb.New(c.Now().Add(due))}))(t)
		}
	}
	c.Advance(time.Second)
	stop := addTasks(t, c, id)
	defer stop()
	before, d := stored(t, c, other), recipesv1cajun.NewDeparturePid(c.Client(), id)
	check(t, d.Run(ctx, &emptypb.Empty{}))
	<-b.hangs
	crash(c, d) // in the export
	awaitDeparture(t, d, false)
	crash(c, d) // in the deletion
	crash(c, recipesv1cajun.NewTenantPid(c.Client(), id))
	name := awaitDeparture(t, d, true)
	wantEqual(t, "uploads", b.uploads.Load(), 2)
	wantEqual(t, "data of the tenant while its calls go on", stored(t, c, id), 0)
	added := stop()

	file, _ := b.files.Load(name)
	export := lines(t, file.(string))
	wantEqual(t, "exported rows", export["row"], 4+added)
	if export["history"] == 0 || export["timer"] == 0 || export["queued"] == 0 || export["process"] == 0 {
		t.Errorf("after %d calls, the export has %v", added, export)
	}
	wantEqual(t, "the export has the other tenant", strings.Contains(file.(string), other), false)

	check(t, recipesv1cajun.NewProjectPid(c.Client(), id+"/garden").Remind(ctx, &recipesv1.Task{Title: "late"}))
	c.Advance(time.Minute)
	wantEqual(t, "data of the tenant after a late message", stored(t, c, id), 0)
	wantEqual(t, "data of the other tenant", stored(t, c, other), before)
	check(t, d.Run(ctx, &emptypb.Empty{}))
	c.Advance(time.Minute)
	wantEqual(t, "uploads after a second start", b.uploads.Load(), 3)
	wantEqual(t, "export after a second start", awaitDeparture(t, d, true), name)
	check(t, c.Client().Home("tenant", other).Delete(ctx)) // its mails would fail for days
	c.Advance(4 * 24 * time.Hour)
	for _, k := range must(c.Client().Home("tenant", id).Show(ctx))(t).GetKinds() {
		wantEqual(t, "what is left of "+k.GetKind(), k.GetActors()+k.GetWithHistory()+k.GetTraces(), 0)
	}
}
