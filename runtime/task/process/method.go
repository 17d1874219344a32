package process

import (
	"context"
	"sync"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

// Code is the function of a process. It returns a nil reply for a one-way method.
type Code = func(b *Branch, req proto.Message) (proto.Message, error)

// Method is a method with the option process on one node.
type Method struct {
	Spec *rpc.Method
	Code Code
	// Older is nil if the node starts the newest version.
	Older *OlderVersion
	// Metrics is nil without metrics.
	Metrics *telemetry.ProcessCounters
	// Admit waits until the node has room for a step, or ctx ends. The result is called after the step. Admit may be nil.
	Admit func(ctx context.Context) (end func())

	// warned has the arguments of WarnsOnce.
	warned sync.Map
	// shapes has the *shape of each type of results.
	shapes sync.Map
}

// WarnsOnce returns true only in the first call with a key. It keeps each key, so their number must be bounded.
func (m *Method) WarnsOnce(key any) bool {
	_, hasWarned := m.warned.LoadOrStore(key, true)
	return !hasWarned
}
