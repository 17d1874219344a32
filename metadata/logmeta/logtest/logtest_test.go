package logtest

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/metadata/logmeta"
)

// memory is a Log in the memory of this process.
type memory struct {
	mu      sync.Mutex
	first   int64
	records [][]byte
	// grown is closed when a record is appended.
	grown chan struct{}
}

func (m *memory) next() int64 { return m.first + int64(len(m.records)) }

func (m *memory) Append(ctx context.Context, position int64, record []byte) (bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if ctx.Err() != nil || position != m.next() {
		return false, ctx.Err()
	}
	m.records = append(m.records, record)
	close(m.grown)
	m.grown = make(chan struct{})
	return true, nil
}

func (m *memory) Read(ctx context.Context, from int64) (int64, [][]byte, bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	from = min(max(from, m.first), m.next())
	some := m.records[from-m.first:]
	return from, some[:min(len(some), 100)], len(some) > 100, ctx.Err()
}

func (m *memory) Wait(ctx context.Context, position int64) {
	m.mu.Lock()
	grown := m.grown
	exists := position < m.next()
	m.mu.Unlock()
	if exists {
		return
	}
	select {
	case <-grown:
	case <-time.After(time.Second / 2):
	case <-ctx.Done():
	}
}

func (m *memory) Trim(ctx context.Context, below int64) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if below > m.first && ctx.Err() == nil {
		m.records = m.records[below-m.first:]
		m.first = below
	}
	return ctx.Err()
}

func (m *memory) Close() error { return nil }

// open returns a function that returns the same log for one test.
func open() func(testing.TB) logmeta.Log {
	var logs sync.Map
	return func(t testing.TB) logmeta.Log {
		log, _ := logs.LoadOrStore(t.Name(), &memory{first: 1, grown: make(chan struct{})})
		return log.(*memory)
	}
}

func TestMemory(t *testing.T) { Run(t, open()) }

func TestMemoryNotifies(t *testing.T) { RunNotified(t, open()) }

func TestCounters(t *testing.T) {
	logs := open()
	RunCounters(t, logs, func(t testing.TB, position int64) {
		m := logs(t).(*memory)
		m.first = position
		m.records = [][]byte{nil}
	})
}
