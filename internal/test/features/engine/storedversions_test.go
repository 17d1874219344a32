package engine_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// billsWith returns a program whose workflow supports some versions. It sleeps for a year, or fails for the request 0.
func billsWith(versions declared.Versions) (*cajun.OneWay[number], cajun.Option) {
	b := newBills[number]("test.Bill")
	collect := cajun.NewOneWay[number](b.kind, "Collect", cajun.MethodOptions{OldestVersion: versions.From, Version: versions.To})
	return collect, b.hostOnly(cajun.HandleProcess(collect, func(p *cajun.Process[*cell], r number) error {
		p.Sleep("begin", time.Millisecond)
		if r.GetValue() == 0 {
			return cajun.Final(errors.New("nothing to collect"))
		}
		p.Sleep("pause", year)
		return nil
	}))
}

// storeCollections stores a dead letter, a sleeping workflow, one that waits behind it without a step, and a timer.
func storeCollections(t *testing.T, v *versions, supported declared.Versions) {
	t.Helper()
	collect, program := billsWith(supported)
	node := v.mustStart(program)
	defer node.Close()

	pid := cajun.NewPid(node, newBills[number]("test.Bill").kind, "a")
	send := func(ctx context.Context, r number) error { return collect.Send(ctx, pid, r) }
	for cents := range int64(3) {
		if err := send(t.Context(), wrapperspb.Int64(cents)); err != nil {
			t.Fatal(err)
		}
	}
	if err := cajun.Schedule(t.Context(), send, wrapperspb.Int64(1), cajun.Timer{Name: "t", After: year}); err != nil {
		t.Fatal(err)
	}
	time.Sleep(time.Second)
}

func TestWorkflowsWithUnsupportedVersionAreReported(t *testing.T) {
	const begun = "[test.Bill/Collect: 1 process, 1 dead letter]" // any version can run the workflow without a step
	type supports = declared.Versions
	for name, c := range map[string]struct {
		before, after supports
		want          string
	}{
		"first version":         {supports{}, supports{To: 1}, "[]"},
		"version 0 is dropped":  {supports{}, supports{From: 1, To: 1}, begun},
		"next version":          {supports{From: 1, To: 1}, supports{From: 1, To: 2}, "[]"},
		"oldest version raised": {supports{From: 1, To: 1}, supports{From: 2, To: 2}, begun},
		"unused version ends":   {supports{From: 1, To: 2}, supports{From: 2, To: 2}, "[]"},
		"rollback":              {supports{From: 1, To: 2}, supports{From: 1, To: 1}, begun},
		"rollback to version 0": {supports{To: 1}, supports{}, begun},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				v := newVersions(t)
				storeCollections(t, v, c.before)

				_, next := billsWith(c.after)
				v.mustStart(next).Close() // the lineage must remember the versions across starts
				node := v.mustStart(next)
				time.Sleep(35 * time.Second)
				if got := fmt.Sprint(unservedOf(t, node)); got != c.want {
					t.Errorf("the list is %s, want %s", got, c.want)
				}

				_, earlier := billsWith(c.before)
				v.mustStart(earlier)
				if got := unservedOf(t, node); got != nil {
					t.Errorf("with a host, the list is %s", got)
				}
			})
		})
	}
}

func TestNodeCountsWorkflowsByVersion(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		v := newVersions(t)
		storeCollections(t, v, declared.Versions{})
		_, program := billsWith(declared.Versions{To: 1})

		zero, first := declared.Versions{}.Part("Collect"), declared.Versions{From: 1, To: 1}.Part("Collect")
		reply, err := extend.Engine(v.mustStart(program)).Admin().GetStateSchemas(t.Context(),
			&adminv1.GetStateSchemasRequest{Kind: "test.Bill", Count: []string{string(zero), string(first)}})
		found := reply.GetStoredWork()
		if err != nil || len(found) != 1 {
			t.Fatalf("got %v, %v", found, err)
		}
		if found[0].GetPart() != string(zero) || storedwork.Text(found[0]) != "1 process, 1 dead letter" {
			t.Errorf("got %v", found)
		}
	})
}

// Each deployment that raises both options would otherwise add a schema for ever.
func TestLineageStaysShortWhileVersionsRise(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		v := newVersions(t)
		for version := range uint32(4) {
			_, program := billsWith(declared.Versions{From: version, To: version + 1})
			v.mustStart(program).Close()
		}

		lineage, err := declared.Load(t.Context(), v.state, "test.Bill")
		services := lineage.Services()
		if err != nil || len(services) != 1 {
			t.Fatalf("got %v, %v", services, err)
		}
		if missing := fmt.Sprint(lineage.MissingVersions(services...)); missing != "[Collect/versions/0-2]" {
			t.Errorf("the missing versions are %s", missing)
		}
	})
}
