package processes

import (
	"fmt"
	"hash/fnv"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestSitesHaveOnlyFramesOfProgram checks that no function of Cajun is in Step.site. Otherwise the steps that a release has stored would seem
// to come from other places after an upgrade.
func TestSitesHaveOnlyFramesOfProgram(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var want sync.Map
		noted := func(name string) string {
			want.Store(siteOfCaller(), true)
			return name
		}
		store := memstate.New()
		startOne(t, func(p *process) error {
			p.Sleep(noted("method"), time.Second)
			return cajun.All(p, noted("all"), 0, func(p *process) error {
				p.Sleep(noted("branch"), time.Hour)
				return nil
			})
		}, mode, cajun.WithState(store))
		time.Sleep(time.Minute)

		steps := stepsInStore(t, store)
		if len(steps) != 3 {
			t.Fatalf("the steps are %v", steps)
		}
		for _, s := range steps {
			if _, isWanted := want.Load(s.GetSite()); !isWanted {
				t.Errorf("the site of this step has other frames: %v", s)
			}
		}
	})
}

// siteOfCaller returns the hash of v0.5.0 for the frames of this package, from the caller of its caller on.
//
//go:noinline
func siteOfCaller() uint32 {
	var callers [64]uintptr
	hash := fnv.New32a()
	for _, pc := range callers[:runtime.Callers(3, callers[:])] {
		f := runtime.FuncForPC(pc - 1)
		if file, line := f.FileLine(pc - 1); strings.HasSuffix(file, "_test.go") {
			_, first := f.FileLine(f.Entry())
			fmt.Fprintln(hash, f.Name(), line-first)
		}
	}
	return hash.Sum32()
}

// stepsInStore returns the steps of the first order of each shard.
func stepsInStore(t *testing.T, store state.Store) (steps []*statev1.Step) {
	for shard := range uint32(1024) {
		actors, err := store.Scan(t.Context(), state.Shard{Kind: orders.Name, Number: shard}, "", 1)
		if err != nil {
			t.Fatal(err)
		}
		for _, actor := range actors {
			for _, row := range actor.Rows {
				task := new(statev1.StoredTask)
				if proto.Unmarshal(row.Value, task) == nil && task.GetStep() != nil {
					steps = append(steps, task.GetStep())
				}
			}
		}
	}
	return steps
}
