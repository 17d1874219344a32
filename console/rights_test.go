//go:build slow

package console_test

import (
	"net/http"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/console"
)

// neededRights has the rights for each method of the API: Data, Changes and Bulk.
var neededRights = map[protoreflect.Name]string{
	"GetCluster": "", "GetStatistics": "", "GetStateSchemas": "", "ListActors": "", "ListApprovals": "", "ListDeadLetters": "",
	"ListFailingMessages": "", "ListIndexes": "", "ListMethods": "", "ListTimers": "", "WatchEvents": "", "ListHeld": "", "PlanDrop": "",
	"ListProcesses": "", "ListQueues": "",

	"GetActor": "D", "ReadTable": "D", "ReadHistory": "D", "ReadRows": "D", "ExportHome": "D", "GetHome": "D", "AwaitCommit": "D", "GetProcess": "D",
	"PlanRewind": "D",

	"DrainNode": "C", "RefreshActors": "C", "ResendDeadLetters": "C", "ResumeCluster": "C",

	"MoveProcesses": "DC", "RewindProcess": "DC",
	"CallActor": "DC", "ChangeProcess": "DC", "ChangeTimer": "DC", "DecideApproval": "DC", "DeleteActor": "DC", "DiscardDeadLetters": "DC",
	"PassivateActor": "DC", "ResetStateSchemas": "DC", "DeleteHome": "DC", "WatchCall": "DC", "ChangeQueue": "DC",

	"CheckImport": "DB", "Export": "DB", "ListStored": "DB", "PrepareImport": "DB",

	"CallEach": "DCB", "EraseHistory": "DCB", "Import": "DCB", "DropKind": "DCB",
}

// apiMethods returns the methods of all services for operators.
func apiMethods() (all []protoreflect.MethodDescriptor) {
	protoregistry.GlobalFiles.RangeFilesByPackage("cajun.admin.v1", func(file protoreflect.FileDescriptor) bool {
		for i := range file.Services().Len() {
			methods := file.Services().Get(i).Methods()
			for j := range methods.Len() {
				all = append(all, methods.Get(j))
			}
		}
		return true
	})
	return all
}

// callEmpty calls a method with an empty request, and returns the error of its first reply.
func callEmpty(t *testing.T, client *connect.Client, m protoreflect.MethodDescriptor) error {
	spec := connect.Spec{Procedure: "/" + string(m.Parent().FullName()) + "/" + string(m.Name()), StreamType: connect.StreamTypeUnary}
	request := dynamicpb.NewMessage(m.Input())
	reply := dynamicpb.NewMessage(m.Output())
	if !m.IsStreamingServer() {
		return client.CallUnary(t.Context(), spec, request, reply)
	}

	if field := m.Input().Fields().ByName("history_only"); field != nil {
		request.Set(field, protoreflect.ValueOfBool(true)) // otherwise WatchEvents waits for an event
	}

	spec.StreamType = connect.StreamTypeServer
	stream, err := client.CallServerStream(t.Context(), spec, request)
	if err != nil {
		return err
	}
	defer stream.Close()
	return stream.Receive(reply)
}

// TestEachMethodNeedsItsRights sends requests without keys, because no right may depend on the fields of a request.
func TestEachMethodNeedsItsRights(t *testing.T) {
	s := open(t, console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
		name, _, _ := r.BasicAuth()
		has := func(right string) bool { return strings.Contains(name, right) }
		return console.Operator{Name: name, Data: has("D"), Changes: has("C"), Bulk: has("B"), Hidden: has("H")}, nil
	}))

	methods := apiMethods()
	if len(methods) < len(neededRights) {
		t.Errorf("the API has only %d methods", len(methods))
	}
	for _, m := range methods {
		needed, isKnown := neededRights[m.Name()]
		if !isKnown {
			t.Errorf("%s has no rights: declare them in rightsOf, and in this test", m.FullName())
			continue
		}
		onlyReads := m.Options().(*descriptorpb.MethodOptions).GetIdempotencyLevel() == descriptorpb.MethodOptions_NO_SIDE_EFFECTS
		if onlyReads == strings.Contains(needed, "C") {
			t.Errorf("%s must need the right Changes exactly if it has side effects", m.Name())
		}

		err := callEmpty(t, s.connect("only"+needed, "pw"), m)
		if code := connect.CodeOf(err); err != nil && (code == connect.CodePermissionDenied || code == connect.CodeInternal) {
			t.Errorf("%s with the rights %q: %v", m.Name(), needed, err)
		}
		for _, right := range needed {
			others := strings.ReplaceAll("DCBH", string(right), "")
			check(t, string(m.Name())+" with the rights "+others, callEmpty(t, s.connect(others, "pw"), m), connect.CodePermissionDenied)
		}
	}

	status, _ := s.get(t, "/metrics", func(r *http.Request) { r.SetBasicAuth("prometheus", "") })
	if status != http.StatusOK {
		t.Errorf("GET /metrics without rights returned %d", status)
	}
}
