package journal

import (
	"bytes"
	"cmp"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/store/format1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file converts the tasks that earlier releases have stored, when they are decoded. The rest of the engine sees only the present format.
//
//	release           wrote                                       converted by
//	v0.1.0            other rows for timers and dead letters      decodeTask
//	v0.1.0            turns that have not ended                   format1.go, because only their handlers can finish them
//	v0.4.0            steps that have not seen an error's causes  CausesSince
//	v0.5.0, v0.6.0    guard bytes before a request                UpgradeTask
//	up to v0.6.0      processes without a log                     script.Convert, because only their code can order their steps
//	up to v0.6.0      a request's hash without its digest         matchesHash
//	up to v0.7.0      a timer's pause as its retry time           UpgradeTimer, and back by InFormatOf
//	up to v0.7.0      no state for an actor that was empty        nothing until its next change, see hasUnlistedData and countBits

// hasUnlistedData reports whether an actor without a stored state has data all the same. Such an actor does not exist for queries, but
// its removal would lose old values of its history, the limits of a queue, or the proof that a process has run.
//
// Nodes of v0.7.0 read emptyState, so it needs no cluster version. But they write it only for an actor with rows.
func hasUnlistedData(headers collection.Headers, it *items) bool {
	return headers.KeepValues() || it.keepsLimits() || it.keepsResults()
}

// countBits are the bits of a birth in which releases up to v0.7.0 count how often the actor has become empty or got data. They are even
// while it is empty. Clients keep births, so two that differ only in these bits are the same.
const countBits = 0xff

// matchesHash reports whether req has a hash that was stored without a digest, under one of the names of its method. If the node that stored
// it did not know a field of the request, it has sorted the fields.
func matchesHash(stored []byte, req proto.Message, methods []string) bool {
	encoded, err := encodeRequest(req)
	if err != nil {
		return false
	}
	for _, form := range [][]byte{encoded, sortFields(encoded)} {
		for _, method := range methods {
			if bytes.Equal(hashEncoded(method, form), stored) {
				return true
			}
		}
	}
	return false
}

// GuardKind is the kind of a record that v0.4.0 to v0.6.0 write, so that "cajun state copy" of v0.3.0 fails. It is no actor's record, so
// readers of a whole store must not decode it.
const GuardKind = "cajun.collections"

// decodeTask returns the value of an item's row.
func decodeTask(row state.Row) (*statev1.StoredTask, error) {
	value, _, err := format1.Convert(row)
	if err != nil {
		return nil, err
	}
	task, err := DecodeTask(value)
	if err == nil && strings.HasPrefix(row.Name, timerRow) {
		UpgradeTimer(task)
	}
	return task, err
}

// UpgradeTimer converts the pause of a timer to the present format. It changes none that has this format.
func UpgradeTimer(timer *statev1.StoredTask) {
	if timer.GetRetry().GetRetryNanos() != UntilResumed {
		return
	}
	timer.IsPaused = true
	timer.Retry.RetryNanos = 0
	if proto.Size(timer.Retry) == 0 {
		timer.Retry = nil
	}
}

// InFormatOf returns a task as the nodes of a cluster with this version read it. That is the task itself, or a copy.
func InFormatOf(version protocol.Version, task *statev1.StoredTask) *statev1.StoredTask {
	if version >= protocol.V8 || !task.GetIsPaused() {
		return task
	}
	old := proto.CloneOf(task)
	old.IsPaused = false
	old.Retry = cmp.Or(old.Retry, new(statev1.RetryState))
	old.Retry.RetryNanos = UntilResumed
	return old
}

// DecodeTask decodes a task that has no row beside the record, such as an element of a backlog.
func DecodeTask(value []byte) (*statev1.StoredTask, error) {
	task := new(statev1.StoredTask)
	if err := proto.Unmarshal(value, task); err != nil {
		return nil, err
	}
	UpgradeTask(task)
	return task, nil
}

// UpgradeTask converts a task to the present format. It changes none that has this format.
func UpgradeTask(task *statev1.StoredTask) {
	if m := task.GetMessage(); m != nil {
		m.Payload = withoutGuard(m)
	}
}

// withoutGuard returns the payload of a message without the zero bytes that kept older nodes from decoding it. A process with a version
// has two of them, and any other may have one. No protobuf message begins with such a byte.
func withoutGuard(m *statev1.Message) []byte {
	if v, isApart := collection.ValueIn(m.GetPayload()); isApart {
		return v.EncodeAsRequest()
	}
	guard := []byte{0}
	if m.GetVersion() != 0 {
		guard = []byte{0, 0}
	}
	return bytes.TrimPrefix(m.GetPayload(), guard)
}

// CausesSince returns the time before which the errors of a process count as errors without causes. v0.4.0 stored no causes and read none.
// So a step that it has begun follows from an error without them, and each replay must take the same way. Such a step lacks knows_causes.
func CausesSince(steps map[string]*statev1.Step) (since int64) {
	for _, s := range steps {
		if !s.GetKnowsCauses() {
			since = max(since, s.GetBeganNanos())
		}
	}
	return since
}
