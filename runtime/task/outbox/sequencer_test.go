package outbox

import (
	"slices"
	"testing"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// TestWatermarkPassesDeadLetters checks that dead letters neither hold back the watermark nor take the room of
// other messages.
func TestWatermarkPassesDeadLetters(t *testing.T) {
	var s Sequencer
	to := rpc.ActorID{Kind: "kind", Key: "key"}
	reserve := func(n int) (sequences []uint64) {
		for range n {
			sequences = append(sequences, s.Reserve(to).Sequence)
		}
		return sequences
	}
	dead := reserve(guarantee.MaxOpen)
	for _, d := range dead {
		s.except(to, d)
	}
	next := reserve(guarantee.MaxOutstanding)
	if last := next[len(next)-1]; !s.hasRoom(to, last) {
		t.Error("the dead letters take the room of other messages")
	}
	if late := s.Reserve(to).Sequence; s.hasRoom(to, late) {
		t.Error("there is room for more messages than the receiver remembers")
	}
	for _, n := range next[:10] {
		s.Finish(to, n)
	}
	if watermark, open := s.Watermark(to); watermark != next[10] || !slices.Equal(open, dead) {
		t.Errorf("the watermark is %d except for %v, want %d except for %v", watermark, open, next[10], dead)
	}
	s.track(to, dead[3]) // sent again
	if watermark, open := s.Watermark(to); watermark != dead[3] || !slices.Equal(open, dead[:3]) {
		t.Errorf("the watermark is %d except for %v, want %d except for %v", watermark, open, dead[3], dead[:3])
	}
	for n := range s.Last() {
		s.Finish(to, n+1)
	}
	if len(s.windows) > 0 {
		t.Errorf("a window is left: %v", s.windows[to])
	}
}

// TestTooManyExceptions checks that the messages which the watermark cannot pass any more take room, because the receiver remembers them.
func TestTooManyExceptions(t *testing.T) {
	var s Sequencer
	to := rpc.ActorID{Kind: "kind", Key: "key"}
	for range guarantee.MaxOpen + 1 {
		s.except(to, s.Reserve(to).Sequence)
	}
	for range guarantee.MaxOutstanding {
		s.Finish(to, s.Reserve(to).Sequence)
	}
	if s.hasRoom(to, s.Reserve(to).Sequence) {
		t.Error("there is room for more messages than the receiver remembers")
	}
}
