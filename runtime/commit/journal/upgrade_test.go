package journal_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// TestGuardBytesAreRemoved has each form in which v0.5.0 and v0.6.0 store a request. No reader may see a guard.
func TestGuardBytesAreRemoved(t *testing.T) {
	small := []byte("\n\x05order")
	large := collection.Value{Collection: 7}
	guarded := func(n int, request []byte) []byte { return slices.Concat(make([]byte, n), request) }
	for name, test := range map[string]struct {
		version      uint32
		stored, want []byte
	}{
		"no guard":               {0, small, small},
		"no guard, with version": {1, small, small},
		"guard":                  {0, guarded(1, small), small},
		"guard, with version":    {1, guarded(2, small), small},
		"empty":                  {0, guarded(1, nil), nil},
		"empty, with version":    {1, guarded(2, nil), nil},
		// Nodes of v0.6.0 remove a byte before they look for the reference of a process without a version.
		"large":               {0, guarded(1, large.Encode()), guarded(1, large.Encode())},
		"large, with version": {1, large.Encode(), guarded(1, large.Encode())},
	} {
		t.Run(name, func(t *testing.T) {
			stored := &statev1.StoredTask{StartedNanos: 1, Message: &statev1.Message{Method: "M", Version: test.version, Payload: test.stored}}
			b := newFixture(t)
			b.commit(b.load("a", mine), journal.Delta{Changes: []journal.Change{journal.PutProcess(1, stored)}})

			encoded, encodeErr := proto.Marshal(stored)
			element, decodeErr := journal.DecodeTask(encoded)
			imported, importErr := journal.ReadImported(journal.RowOfTask(journal.Process, 1, "", nil), encoded)
			if err := errors.Join(encodeErr, decodeErr, importErr); err != nil {
				t.Fatal(err)
			}
			again := proto.CloneOf(element)
			journal.UpgradeTask(again)
			encoded, _ = imported.Encode()
			written := new(statev1.StoredTask)
			if err := proto.Unmarshal(encoded, written); err != nil {
				t.Fatal(err)
			}

			for reader, task := range map[string]*statev1.StoredTask{"a load": b.load("a", mine).Process(1), "a backlog": element,
				"a second upgrade": again, "an import": written} {
				if got := task.GetMessage().GetPayload(); !bytes.Equal(got, test.want) {
					t.Errorf("%s has the request %q, want %q", reader, got, test.want)
				}
			}
		})
	}
}
