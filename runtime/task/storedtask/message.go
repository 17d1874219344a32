package storedtask

import (
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// NewMessage returns the row of a one-way call that is to be stored under one of its method's names. req is nil if the task has no request. The row
// has no call ID, because its name contains one, and no chain, because no actor waits for it.
func NewMessage(to rpc.ActorID, m *rpc.Method, name string, task link.TaskKind, e link.Envelope, req proto.Message) (
	*statev1.Message, error,
) {
	if task == link.TaskAccept {
		task = link.TaskDeliver
	}
	row := &statev1.Message{
		Kind: to.Kind, Key: to.Key, Method: name, Task: uint32(task), TimeoutNanos: int64(m.Options.Timeout),
		Level: uint32(e.Level), Hops: e.Hops, Headers: e.Headers,
	}
	attempt.SetRetryPolicy(row, m.Options.Retry)
	if req == nil {
		return row, nil
	}
	var err error
	row.Payload, err = proto.MarshalOptions{Deterministic: true}.Marshal(req) // see timer.New
	return row, err
}

// Envelope returns the envelope of a stored message.
func Envelope(m *statev1.Message) link.Envelope {
	return link.Envelope{Level: guarantee.Level(m.GetLevel()), Hops: m.GetHops(), Headers: m.GetHeaders()}
}

// Timeout returns how long the handler of a stored message may run: the timeout of its
// method, or the given timeout if the method declares none.
func Timeout(m *statev1.Message, otherwise time.Duration) time.Duration {
	if m.GetTimeoutNanos() > 0 {
		return time.Duration(m.GetTimeoutNanos())
	}
	return otherwise
}
