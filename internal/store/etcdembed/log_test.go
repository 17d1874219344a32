//go:build slow

package etcdembed

import (
	"bytes"
	"errors"
	"log/slog"
	"strings"
	"testing"

	"go.etcd.io/etcd/server/v3/etcdserver"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
)

func TestLogCore(t *testing.T) {
	var logs bytes.Buffer
	core := newLogCore(slog.New(slog.NewTextHandler(&logs, &slog.HandlerOptions{Level: slog.LevelDebug})))
	z := zap.New(core, zap.WithFatalHook(zapcore.WriteThenPanic)).With(zap.Int("member", 7))
	z.Warn("early warning")
	z.Error("early error")
	core.serving()
	z.Debug("detail")
	z.Info("chatter")
	z.Warn("late warning", zap.Duration("took", 5), zap.Error(errors.New("because")), zap.Error(nil))
	func() {
		defer func() {
			if recover() == nil {
				t.Error("a fatal entry did not panic")
			}
		}()
		z.Fatal("the end")
	}()
	for _, want := range []string{"early error", "late warning", "took=5ns", "because", "member=7", "component=etcd", "the end"} {
		if !strings.Contains(logs.String(), want) {
			t.Errorf("the log misses %q:\n%s", want, logs.String())
		}
	}
	for _, not := range []string{"early warning", "detail", "chatter"} {
		if strings.Contains(logs.String(), not) {
			t.Errorf("the log holds %q:\n%s", not, logs.String())
		}
	}
}

// TestEarlyElection takes the steps of a restart of etcd in the order that makes raft panic. A real server needs a busy machine
// and luck for this order.
func TestEarlyElection(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var out bytes.Buffer
	ended := false
	hook := &lastLine{out: &out, exit: func(int) { ended = true }}
	logger := etcdserver.NewRaftLoggerZap(zap.New(newLogCore(slog.New(slog.NewTextHandler(&out, nil))), zap.WithPanicHook(hook)))

	one := new(uint64(1))
	two := new(uint64(2))
	log := raft.NewMemoryStorage()
	check(log.Append([]*raftpb.Entry{{Term: one, Index: one, Type: raftpb.EntryConfChange.Enum()}, {Term: one, Index: two}}))
	check(log.SetHardState(&raftpb.HardState{Term: one, Commit: two}))
	node, err := raft.NewRawNode(&raft.Config{ID: 1, ElectionTick: 10, HeartbeatTick: 1, PreVote: true, Storage: log,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 1, Logger: logger})
	check(err)

	replay := node.Ready()
	node.ApplyConfChange(&raftpb.ConfChange{Type: raftpb.ConfChangeAddNode.Enum(), NodeId: one})
	check(log.Compact(1))
	check(node.Campaign())
	node.Advance(replay)
	for node.HasReady() {
		ready := node.Ready()
		check(log.Append(ready.Entries))
		node.Advance(ready)
	}
	if s := node.Status(); ended || out.Len() > 0 || s.RaftState != raft.StateLeader || s.Applied != 3 {
		t.Fatalf("the process has ended: %v, the status is %v, and the output is %q", ended, s, &out)
	}

	logger.Panicf("error scanning unapplied entries [1, 3): %v", raft.ErrUnavailable)
	if !ended {
		t.Error("the process goes on after another panic")
	}
}
