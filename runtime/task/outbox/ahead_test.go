package outbox

import (
	"testing"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

func TestLimitOfCallsAhead(t *testing.T) {
	var s Sequencer
	var to rpc.ActorID
	for range guarantee.MaxOpen {
		s.BeginAhead(to)
	}
	_, room := s.BeginAhead(to)
	if room == nil {
		t.Fatal("the calls have no limit")
	}
	s.Finish(to, s.Last())
	select {
	case <-room:
	default:
		t.Fatal("the end of the latest call has made no room")
	}
}
