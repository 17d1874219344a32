//go:build slow && unix

package failpoint

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	failpointv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/failpoint/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/failpoint/v1/failpointv1cajun"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

// auditTimeout ends an audit that should find nothing, and would otherwise wait forever for a lost message.
const auditTimeout = 2 * time.Minute

// audit compares the states of the scribes with the replies that the callers got, and returns the differences. Call
// it when all nodes run and the callers have ended. Calls, messages and timers that are still in progress get some
// time to finish.
//
// audit first reads only scribes that receive notes. Reading another scribe would load it, and would hide that no
// node delivers its stored messages by itself.
func (l *load) audit(within time.Duration) []string {
	ctx, cancel := context.WithTimeout(l.c.t.Context(), process.Patience(within))
	defer cancel()
	wrong := l.checkUntilStable(ctx, l.receivers())
	if len(wrong) == 0 {
		wrong = append(wrong, l.auditClocks(ctx)...)
	}
	if len(wrong) == 0 {
		all := l.scribes()
		for _, clock := range l.clocks {
			all[clock], all[witnessOf(clock)] = true, true
		}
		wrong = append(wrong, l.checkUntilStable(ctx, all)...)
	}
	return slices.Concat(l.mistakes, wrong, l.deadLetters())
}

// checkUntilStable reads scribes until check finds no mistake, or finds one that more time cannot repair.
func (l *load) checkUntilStable(ctx context.Context, keys map[string]bool) []string {
	states := make(map[string]*failpointv1.ScribeState)
	var wrong []complaint
	poll(ctx, func() bool {
		wrong = l.read(ctx, keys, states)
		wrong = append(wrong, l.check(states)...)
		clear(keys)
		for _, c := range wrong {
			if c.final {
				return true
			}
			for _, s := range c.scribes {
				keys[s] = true
			}
		}
		return len(wrong) == 0
	})
	return texts(wrong)
}

// readers is the number of scribes that are read at the same time. readTimeout limits the time for one of them.
const (
	readers     = 16
	readTimeout = 10 * time.Second
)

// read reads scribes into states.
func (l *load) read(ctx context.Context, keys map[string]bool, states map[string]*failpointv1.ScribeState) (wrong []complaint) {
	queue := make(chan string)
	var mu sync.Mutex
	var work sync.WaitGroup
	for range readers {
		work.Go(func() {
			for key := range queue {
				s, err := l.readOne(ctx, key)
				mu.Lock()
				if err != nil {
					wrong = append(wrong, complaint{fmt.Sprintf("the state of %s cannot be read: %v", key, err), []string{key}, false})
				} else {
					states[key] = s
				}
				mu.Unlock()
			}
		})
	}
	for key := range keys {
		queue <- key
	}
	close(queue)
	work.Wait()
	return wrong
}

func (l *load) readOne(ctx context.Context, key string) (*failpointv1.ScribeState, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readTimeout)
	defer cancel()
	return scribeFor(l.c.anyClient(), key).Read(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &failpointv1.ReadRequest{})
}

// auditClocks checks that the periodic timers still call, and removes them. It reads only the witnesses of the
// timers, because reading a clock would load it.
func (l *load) auditClocks(ctx context.Context) (wrong []string) {
	for _, clock := range l.clocks {
		heard := func() int {
			s, err := l.readOne(ctx, witnessOf(clock))
			if err != nil {
				return 0
			}
			return len(s.GetNotes()[clock].GetNumbers())
		}
		before := heard()
		if !poll(ctx, func() bool { return heard() > before }) {
			wrong = append(wrong, fmt.Sprintf("the periodic timer of %s stopped after %d calls", clock, before))
		}
		l.stopClock(clock)
	}
	return wrong
}

// deadLetters lists the dead letters. There should be none, because scribes refuse no message.
func (l *load) deadLetters() (wrong []string) {
	ctx, cancel := context.WithTimeout(l.c.t.Context(), readTimeout)
	defer cancel()
	for d, err := range l.c.anyClient().DeadLetters(ctx, failpointv1cajun.ScribeKind) {
		if err != nil {
			return append(wrong, fmt.Sprintf("the dead letters cannot be listed: %v", err))
		}
		wrong = append(wrong, fmt.Sprintf("%s has a dead letter for %s after %d attempts: %s",
			d.Key, d.ToKey, d.Attempts, d.Reason))
	}
	return wrong
}
