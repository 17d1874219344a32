package process

import (
	"context"
	"runtime/pprof"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/cajun-go/cajun/internal/test/bubble"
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
