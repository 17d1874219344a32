package unversioned

import (
	"context"
	"runtime/pprof"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/cajun-go/cajun/internal/base/goroutineid"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// TestUnrelatedLabelsAreTracedOnce checks that a look stops the program again only if the goroutines with other labels have changed.
func TestUnrelatedLabelsAreTracedOnce(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		end := make(chan struct{})
		defer close(end)
		var last ancestry
		traces := func() bool {
			const mark = 0 // no goroutine has this number, so only a new trace removes it
			synctest.Wait()
			s := look(func(record string) bool { return strings.Contains(record, `"job":"other"`) }, &last)
			isNew := !s.ancestors[mark]
			s.ancestors[mark] = true
			return isNew
		}
		for range 2 {
			go pprof.Do(context.Background(), pprof.Labels("job", "other"), func(context.Context) { <-end })
			if !traces() {
				t.Error("a new goroutine is not traced")
			}
			go func() { <-end }()
			if traces() {
				t.Error("the same goroutines are traced again")
			}
		}
	})
}

// TestLabelsAreNoFrames has a label with the texts that are searched in traces, which show it by default since Go 1.27.
func TestLabelsAreNoFrames(t *testing.T) {
	t.Setenv("GODEBUG", "tracebacklabels=1")
	bubble.Test(t, func(t *testing.T) {
		end := make(chan struct{})
		test := goroutineid.Own()
		defer close(end)
		go pprof.Do(context.Background(), pprof.Labels("text", runMark+parentMark+"1 "), func(context.Context) {
			if _, parent := ownAndParent(); parent != test {
				t.Errorf("the parent is %d, want %d", parent, test)
			}
			<-end
		})
		synctest.Wait()

		var traced ancestry
		seen := look(func(record string) bool { return strings.Contains(record, `"text":`) }, &traced)
		if !seen.ancestors[test] || len(traced.unrelated) == 0 {
			t.Errorf("the ancestors are %v, and %d records are unrelated", seen.ancestors, len(traced.unrelated))
		}
	})
}
