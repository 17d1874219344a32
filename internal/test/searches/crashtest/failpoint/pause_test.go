//go:build slow && unix

package failpoint

import (
	"io"
	"log/slog"
	"slices"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	taskattempt "github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file pauses the failures before they make a poison message of harmless work. On a busy machine, one node after the other can fail during
// the same message. Cajun then has to give it up, but the audit allows no dead letter.

// pauseCrashes leaves room for one more crash, which can come before all nodes have heard of the pause.
const pauseCrashes = taskattempt.MaxCrashes - 2

// reportSuspects returns a log handler that tells the parent when a piece of work has had pauseCrashes.
func reportSuspects(out *process.Speaker) slog.Handler {
	return slog.NewTextHandler(io.Discard, &slog.HandlerOptions{Level: slog.LevelWarn, ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == "crashes" && a.Value.Uint64() >= pauseCrashes {
			out.Say("suspect")
		}
		return a
	}})
}

// spare removes the aim and confirms that, unless the process is about to fail.
func (t *trap) spare() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.left > 0 && !t.hasSprung {
		t.aim = aim{}
		t.left = 0
		t.out.Say("spared")
	}
}

// pause lets the deck give no aim until resume.
func (d *deck) pause() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.isPaused {
		d.isPaused = true
		close(d.paused)
	}
}

// resume is called while nothing else uses the deck.
func (d *deck) resume() { d.isPaused, d.paused = false, make(chan struct{}) }

// putBack takes the aim of a spared node.
func (d *deck) putBack(a aim) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.aims = slices.Insert(d.aims, 0, a)
	d.stopping = d.stopping && !a.stop
}
