package logmeta_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/logmeta"
)

// memory is a database with one list of records, which several logs share.
type memory struct {
	mu      sync.Mutex
	first   int64
	records [][]byte
	changed chan struct{}
	random  seed.Random
	// The share lossRate of the answers is lost after the request was executed. A client repeats the share repeatRate of
	// its appends, as if it had lost the first answer.
	lossRate, repeatRate float64
	// down lets all requests fail, and full lets only Append fail.
	down, full bool
}

var errDown = errors.New("the database does not answer")

func newMemory(t testing.TB) *memory {
	return &memory{random: seed.For(t), first: 1, changed: make(chan struct{})}
}

// log is the view of one node.
type log struct {
	*memory
	// last is the last record that this node has read or appended, at the position seen.
	last []byte
	seen int64
}

// enter begins a request. The caller must unlock the memory.
func (l *log) enter(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	l.mu.Lock()
	if l.down {
		l.mu.Unlock()
		return errDown
	}
	return nil
}

func (l *log) end() int64 { return l.first + int64(len(l.records)) }

// check returns ErrLost if the last record that this node knows is not the stored one.
func (l *log) check() error {
	if l.seen >= l.end() || (l.seen >= l.first && !slices.Equal(l.records[l.seen-l.first], l.last)) {
		l.seen = 0
		l.last = nil
		return logmeta.ErrLost
	}
	return nil
}

func (l *log) Append(ctx context.Context, position int64, record []byte) (bool, error) {
	if err := l.enter(ctx); err != nil {
		return false, err
	}
	defer l.mu.Unlock()
	if err := l.check(); err != nil {
		return false, err
	}
	if l.full {
		return false, metadata.ErrFull
	}
	if position != l.end() {
		return false, nil
	}
	l.records = append(l.records, slices.Clone(record))
	close(l.changed)
	l.changed = make(chan struct{})
	switch {
	case l.random.Float64() < l.lossRate:
		return false, errDown
	case l.random.Float64() < l.repeatRate:
		return false, nil
	}
	l.seen, l.last = position, slices.Clone(record)
	return true, nil
}

func (l *log) Read(ctx context.Context, from int64) (int64, [][]byte, bool, error) {
	if err := l.enter(ctx); err != nil {
		return 0, nil, false, err
	}
	defer l.mu.Unlock()
	if from == 1 {
		l.seen = 0
		l.last = nil
	}
	if err := l.check(); err != nil {
		return 0, nil, false, err
	}
	from = max(from, l.first)
	if from >= l.end() {
		return from, nil, false, nil
	}
	some := l.records[from-l.first:]
	some = slices.Clone(some[:min(len(some), 1+l.random.IntN(20))])
	l.seen, l.last = from+int64(len(some))-1, some[len(some)-1]
	return from, some, l.seen+1 < l.end(), nil
}

func (l *log) Wait(ctx context.Context, position int64) {
	l.mu.Lock()
	changed := l.changed
	there := position < l.end()
	l.mu.Unlock()
	if there {
		return
	}
	timer := time.NewTimer(500 * time.Millisecond)
	defer timer.Stop()
	select {
	case <-changed:
	case <-timer.C:
	case <-ctx.Done():
	}
}

func (l *log) Trim(ctx context.Context, below int64) error {
	if err := l.enter(ctx); err != nil {
		return err
	}
	defer l.mu.Unlock()
	if err := l.check(); err != nil {
		return err
	}
	if below > l.first {
		l.records = l.records[below-l.first:]
		l.first = below
	}
	return nil
}

func (l *log) Close() error { return nil }

// cut removes the records from a position on, like a failover that loses them.
func (m *memory) cut(position int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.records = m.records[:position-m.first]
}

func (m *memory) setDown(down bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.down = down
}

func (m *memory) setFull(full bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.full = full
}

// bounds returns the position of the first record, and the next free position.
func (m *memory) bounds() (first, end int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.first, m.first + int64(len(m.records))
}
