package harness

import (
	"log/slog"
	"strings"
	"sync"
	"testing"

	"github.com/cajun-go/cajun"
)

// Quiet returns the option that discards the log of a node.
func Quiet() cajun.Option { return cajun.WithLogger(slog.New(slog.DiscardHandler)) }

// A Log collects the warnings and errors of nodes. Its zero value is empty, and it is safe for concurrent use.
type Log struct {
	mu   sync.Mutex
	text strings.Builder
}

// Option returns the option that makes a node write to the log.
func (l *Log) Option() cajun.Option {
	return cajun.WithLogger(slog.New(slog.NewTextHandler(l, &slog.HandlerOptions{Level: slog.LevelWarn})))
}

// Write adds a line.
func (l *Log) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(line)
}

// String returns all lines so far.
func (l *Log) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// Has reports whether a line has the text.
func (l *Log) Has(text string) bool { return strings.Contains(l.String(), text) }

// Want fails the test unless a line has the text.
func (l *Log) Want(t testing.TB, text string) {
	t.Helper()
	if !l.Has(text) {
		t.Errorf("the log lacks %q:\n%s", text, l)
	}
}
