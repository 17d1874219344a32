//go:build slow && unix

package update

import (
	"fmt"
	"slices"
	"strconv"
	"syscall"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
)

// TestOneWayCallsAtADrain drains a host with one-way calls in its mailbox. The host, its successor or the sender is of the newest release.
func TestOneWayCallsAtADrain(t *testing.T) {
	version := released.Newest(t).Version
	beside(t, version, func(t *testing.T) {
		old := compile(t, version, notes)
		current := compile(t, present, notes)
		for name, c := range map[string]struct{ sender, owner, next string }{
			"update":                    {sender: current, owner: old, next: current},
			"rollback":                  {sender: current, owner: current, next: old},
			"old sender":                {sender: old, owner: current, next: current},
			"old sender and next owner": {sender: old, owner: current, next: old},
		} {
			t.Run(name, func(t *testing.T) {
				ran := drainWithNotes(t, c.sender, c.owner, c.next)

				isInOrder := slices.IsSorted(ran) && len(slices.Compact(slices.Clone(ran))) == len(ran)
				isComplete := len(ran) == queuedNotes+1
				if !isInOrder || !isComplete {
					t.Errorf("of %d notes, these have run: %v", queuedNotes+1, ran)
				}
			})
		}
	})
}

// queuedNotes is the number of the notes that are sent before the drain.
const queuedNotes = 20

// drainWithNotes sends notes, drains their owner, and sends one more. It returns the numbers of those that have run, in their order.
func drainWithNotes(t *testing.T, senderBinary, ownerBinary, nextBinary string) (ran []int) {
	s := newEtcd(t).keepVersion()
	owner := s.launch(ownerBinary, "owner")
	sender := s.launch(senderBinary, "sender", "-client")
	send := func(n int) {
		fmt.Fprintln(sender.stdin, n)
		sender.next()
	}
	record := func(line string) {
		n, err := strconv.Atoi(line)
		if err != nil {
			t.Fatal(err)
		}
		ran = append(ran, n)
	}

	send(0)
	for n := range queuedNotes {
		send(n + 1)
	}
	record(owner.next())
	next := s.launch(nextBinary, "next")

	if err := owner.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	for line := range owner.lines {
		record(line)
	}
	if err := owner.cmd.Wait(); err != nil {
		t.Error(err)
	}

	send(0) // the sender now knows the next owner
	send(queuedNotes + 1)
	for ran[len(ran)-1] != queuedNotes+1 {
		record(next.next())
	}
	next.terminate()
	return ran
}
