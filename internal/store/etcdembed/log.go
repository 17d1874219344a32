package etcdembed

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
	"sync"
	"sync/atomic"

	"go.etcd.io/raft/v3"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
)

// lastLine ends the process when etcd cannot continue, for example because its disk is full. It prints one line with
// the reason and the data folder. Etcd itself would exit without a message, or panic with a long stack trace after the
// reason.
type lastLine struct {
	dir  string
	out  io.Writer
	exit func(code int)
	once sync.Mutex
}

// endProcess returns options for a logger. After a fatal entry or a panic of etcd, they end the process with a last
// line about the folder dir.
func endProcess(dir string) []zap.Option {
	l := &lastLine{dir: dir, out: os.Stderr, exit: os.Exit}
	return []zap.Option{zap.WithFatalHook(l), zap.WithPanicHook(l)}
}

// OnWrite implements zapcore.CheckWriteHook.
func (l *lastLine) OnWrite(e *zapcore.CheckedEntry, fields []zapcore.Field) {
	if isEarlyElection(e.Message) {
		return
	}
	l.once.Lock() // never unlocked, because other goroutines of etcd may fail at the same time
	reason := e.Message
	enc := zapcore.NewMapObjectEncoder()
	for _, f := range fields {
		f.AddTo(enc)
	}
	for _, name := range []string{"error", "panic"} {
		if why, ok := enc.Fields[name]; ok {
			reason += fmt.Sprintf(": %v", why)
		}
	}
	fmt.Fprintf(l.out, "embedetcd: the process ends because its etcd server has failed: %s (data folder %s)\n", reason,
		l.dir)
	l.exit(1)
}

// isEarlyElection reports whether message is a panic of raft after which a single server can safely continue.
//
// At a restart, etcd applies the entries of its log again. It can drop them from memory just before it tells raft that they
// are applied. If the election begins in between, raft looks for a pending change of members in these entries, and panics
// because they are gone. No setting of etcd v3.7 prevents that. If the logger returns, raft concludes that no change is
// pending. That is true here: the only change is the first entry, and etcd drops only entries that it has applied.
func isEarlyElection(message string) bool {
	return strings.HasPrefix(message, "error scanning unapplied entries") && strings.HasSuffix(message, raft.ErrCompacted.Error())
}

// logCore passes etcd's log entries to slog. It always passes errors. It passes warnings only after the server is
// ready, because earlier warnings are about settings that are intended.
type logCore struct {
	logger *slog.Logger
	ready  *atomic.Bool
}

func newLogCore(l *slog.Logger) logCore {
	return logCore{logger: l.With("component", "etcd"), ready: new(atomic.Bool)}
}

// serving enables warnings.
func (c logCore) serving() { c.ready.Store(true) }

// Enabled implements zapcore.Core.
func (c logCore) Enabled(l zapcore.Level) bool {
	level := slogLevel(l)
	if level < slog.LevelError && (level < slog.LevelWarn || !c.ready.Load()) {
		return false
	}
	return c.logger.Enabled(context.Background(), level)
}

// With implements zapcore.Core.
func (c logCore) With(fields []zapcore.Field) zapcore.Core {
	c.logger = c.logger.With(attrs(fields)...)
	return c
}

// Check implements zapcore.Core.
func (c logCore) Check(e zapcore.Entry, ce *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if c.Enabled(e.Level) && !isEarlyElection(e.Message) {
		return ce.AddCore(e, c)
	}
	return ce
}

// Write implements zapcore.Core.
func (c logCore) Write(e zapcore.Entry, fields []zapcore.Field) error {
	c.logger.Log(context.Background(), slogLevel(e.Level), e.Message, attrs(fields)...)
	return nil
}

// Sync implements zapcore.Core.
func (c logCore) Sync() error { return nil }

// slogLevel converts a level. All levels above error become error.
func slogLevel(l zapcore.Level) slog.Level {
	switch {
	case l >= zapcore.ErrorLevel:
		return slog.LevelError
	case l == zapcore.WarnLevel:
		return slog.LevelWarn
	case l == zapcore.InfoLevel:
		return slog.LevelInfo
	default:
		return slog.LevelDebug
	}
}

// attrs converts fields.
func attrs(fields []zapcore.Field) []any {
	enc := zapcore.NewMapObjectEncoder()
	out := make([]any, 0, len(fields))
	for _, f := range fields {
		f.AddTo(enc)
		if v, ok := enc.Fields[f.Key]; ok {
			out = append(out, slog.Any(f.Key, v))
		}
	}
	return out
}
