package turns

import (
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file has what the tests of several features share.

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

func errOf(_ any, err error) error { return err }

// scriptNumber returns the number of a script in the string field of a request, or 0 if the field is empty.
func scriptNumber(field string) int64 {
	if field == "" {
		return 0
	}
	return harness.Must(strconv.ParseInt(field, 10, 64))
}

// sumOfMetric returns the sum of a metric's series on some nodes.
func sumOfMetric(w *harness.World, name string, nodes ...*cajun.Node) (sum float64) {
	w.Helper()
	for line := range strings.Lines(neutral.Metrics(w.TB, nodes...)) {
		if strings.HasPrefix(line, name+"{") || strings.HasPrefix(line, name+" ") {
			value, err := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndexByte(line, ' '):]), 64)
			w.Must(err)
			sum += value
		}
	}
	return sum
}

// linesWith returns the lines of a log that contain a text.
func linesWith(log *harness.Log, text string) (found []string) {
	for line := range strings.Lines(log.String()) {
		if strings.Contains(line, text) {
			found = append(found, line)
		}
	}
	return found
}

const memoryLimit = 100 << 20

// heap is a memory with a limit, of which a test sets the use.
type heap struct {
	live   atomic.Int64
	cycles atomic.Uint64
}

// option returns the option that makes a node measure h instead of its real memory.
func (h *heap) option() cajun.Option {
	return extend.WithConfig(func(c *engine.Config) error {
		c.Gauge = h
		return nil
	})
}

func (h *heap) Collect(bool) {}

func (h *heap) Read() memory.Reading {
	live := h.live.Load()
	return memory.Reading{GoLimit: memoryLimit, Percent: 100, Cycles: h.cycles.Add(1), Live: live, Heap: live}
}
