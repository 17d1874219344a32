package journal_test

import "testing"

// TestLargeStateIsWrittenOnlyIfChanged checks that a reply does not write the state again.
func TestLargeStateIsWrittenOnlyIfChanged(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	large := string(make([]byte, 2000))
	a := b.load("a", mine)
	for n, step := range []struct {
		state     string
		isWritten bool
	}{{large, true}, {large, false}, {large + "x", true}, {large + "x", false}, {"small", false}, {large, true}} {
		reply := turn(uint64(n+1), "")
		reply.State = []byte(step.state)
		prepared, err := a.Prepare(reply)
		if err != nil {
			t.Fatal(err)
		}
		if size := prepared.Commit.Size(); (size > len(large)) != step.isWritten {
			t.Errorf("commit %d has %d bytes", n, size)
		}
		a.Adopt()
		if err := a.Flush(t.Context()); err != nil {
			t.Fatal(err)
		}
		if !a.IsSmall() || string(b.load("a", mine).State()) != step.state {
			t.Errorf("after commit %d, the actor has memory of its own, or the store has another state", n)
		}
	}
}
