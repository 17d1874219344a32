//go:build slow

package console_test

import (
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
)

// harmless has the texts and bytes in replies that cannot have keys, states or errors of actors, or names that a handler has chosen.
var harmless = []string{
	// Names of clusters, nodes and sessions, their addresses, and the errors of the links between them.
	"GetClusterResponse.cluster_version",
	"GetClusterResponse.name", "GetClusterResponse.answered_by", "GetClusterResponse.missing", "Member.session", "Member.name",
	"Member.address", "Member.gateway", "Member.version", "Member.reason", "UnreachablePeer.session", "UnreachablePeer.name",
	"UnreachablePeer.error", "Shard.owner", "Shard.target", "ListActorsResponse.missing", "Actor.node", "Actor.session",
	"RecentCall.caller", "ListFailingMessagesResponse.missing", "StalledWork.node", "SlowStep.node", "FailingMessages.node",
	"GetStateSchemasResponse.hosts", "GetStatisticsResponse.missing", "MethodStatistics.node", "Event.node", "KindIndexes.waits_for",
	"PrepareImportResponse.cluster_id", "HomeKind.node", "Queue.node", "ListQueuesResponse.missing",

	// Names of actor types and methods.
	"Lane.kind", "Lane.method", "Kind.name", "Kind.methods", "Kind.names", "Shard.kind", "Actor.kind", "Actor.running", "ActorWait.kind",
	"ActorError.method", "Process.method", "Process.kind", "RelatedProcess.kind", "RelatedProcess.method", "StoredMessage.kind",
	"StoredMessage.method", "RecentCall.method", "Timer.kind", "Timer.method", "DeadLetter.kind", "DeadLetter.to_kind",
	"DeadLetter.method", "StalledWork.subject", "StoredWork.kind", "StoredWork.method", "SlowStep.kind", "SlowStep.method",
	"FailingMessages.kind", "FailingMessages.method", "MethodStatistics.kind", "MethodStatistics.method", "Event.kind",
	"KindIndexes.kind", "MethodDescription.name", "MethodDescription.aliases", "Approval.kind", "Approval.method", "ImportKind.identity",
	"ImportKind.service", "ImportKind.method_identities", "StoredActor.kind", "DueWork.kind", "DueWork.method", "HomeKind.kind",
	"Queue.kind", "Queue.method", "QueueTotal.kind", "QueueTotal.method", "Kind.processes", "WaitingElements.stored_name",

	// Other declarations in the proto files.
	"BusyHome.option", "Kind.home", "Collection.name", "Collection.key_fields", "StoredWork.part", "StoredWork.data",
	"GetStateSchemasResponse.schemas", "GetStateSchemasResponse.row_schemas", "GetStateSchemasResponse.parts",
	"GetStateSchemasResponse.home", "Schemas.schemas", "KindIndexes.complete", "KindIndexes.incomplete", "KindIndexes.fields",
	"TableColumn.name", "MethodDescription.comment", "MethodDescription.request_template", "ImportKind.home", "ImportKind.files",
	"PartSchema.part", "PartSchema.schema", "EraseHistoryResponse.still_set",

	// Cajun's own words, at most with such names.
	"Lane.bottleneck", "Lane.reason", "Lane.advice", "Actor.overdue", "RecentCall.code", "StalledWork.work",
	"PassivateActorResponse.abandoned", "MethodStatistics.calls", "Event.text", "Approval.status", "WatchCallResponse.code",

	// Names of operators.
	"Event.operator", "Approval.operator", "StoredActor.held_by",

	// Positions and IDs that are numbers, hashes or encrypted.
	"GetActorResponse.earlier_processes", "ReadHistoryResponse.next_page_token", "ListApprovalsResponse.next_page_token", "Approval.id",
	"ListHeldResponse.next_page_token", "ListProcessesResponse.next_page_token", "MoveProcessesResponse.next_page_token",

	// The schedule of a timer, whose times all operators see.
	"Timer.calendar",
}

// TestEachStringIsRedactedOrHarmless walks through all replies of the API. An operator without permissions gets the fields that lack
// debug_redact.
func TestEachStringIsRedactedOrHarmless(t *testing.T) {
	isText := func(f protoreflect.FieldDescriptor) bool {
		return f.Kind() == protoreflect.StringKind || f.Kind() == protoreflect.BytesKind
	}
	var shown []string
	seen := make(map[protoreflect.FullName]bool)
	var walk func(protoreflect.MessageDescriptor)
	walk = func(m protoreflect.MessageDescriptor) {
		if m == nil || seen[m.FullName()] {
			return
		}
		seen[m.FullName()] = true
		for _, f := range column.AllFields(m) {
			if column.IsHidden(f) {
				continue
			}
			value := f
			if f.IsMap() {
				value = f.MapValue()
			}
			if isText(value) || (f.IsMap() && isText(f.MapKey())) {
				shown = append(shown, strings.TrimPrefix(string(f.FullName()), "cajun.admin.v1."))
			}
			walk(value.Message())
		}
	}
	for _, m := range apiMethods() {
		walk(m.Output())
	}

	for _, name := range shown {
		if !slices.Contains(harmless, name) {
			t.Errorf("%s can reach an operator without permissions: give it debug_redact, or list it as harmless", name)
		}
	}
	for _, name := range harmless {
		if !slices.Contains(shown, name) {
			t.Errorf("%s is listed as harmless, but no reply shows it", name)
		}
	}
}
