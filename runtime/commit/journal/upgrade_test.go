package journal_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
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
			encoded, _ = imported.Encode(protocol.Own)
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

// TestPauseFollowsClusterVersion stores a paused timer. Nodes of v0.7.0 know only its retry time, and would keep the field after a Resume.
func TestPauseFollowsClusterVersion(t *testing.T) {
	paused := &statev1.StoredTask{Message: &statev1.Message{Method: "M"}, DueNanos: 5, IsPaused: true}
	for version, want := range map[protocol.Version]*statev1.StoredTask{
		protocol.V7: {Message: paused.GetMessage(), DueNanos: 5, Retry: &statev1.RetryState{RetryNanos: journal.UntilResumed}},
		protocol.V8: paused,
	} {
		b := newFixture(t)
		owner := &journal.Shard{Journal: b.Journal, ID: shard, Fence: mine, ClusterVersion: func() protocol.Version { return version }}
		a, err := owner.Load(t.Context(), "a")
		b.must(err)
		b.commit(a, journal.Delta{Changes: []journal.Change{journal.PutTimer("t", paused)}})

		row := b.unowned().Stored.Rows[0]
		stored := new(statev1.StoredTask)
		b.must(proto.Unmarshal(row.Value, stored))
		if !proto.Equal(stored, want) {
			t.Errorf("%v stores {%v}, want {%v}", version, stored, want)
		}
		if got := b.load("a", mine).TimerNamed("t"); !proto.Equal(got, paused) {
			t.Errorf("after %v, the next owner has {%v}", version, got)
		}

		imported, err := journal.ReadImported(row.Name, row.Value)
		b.must(err)
		encoded, err := imported.Encode(protocol.V8)
		b.must(errors.Join(err, proto.Unmarshal(encoded, stored)))
		if !proto.Equal(stored, paused) {
			t.Errorf("after %v, an import has {%v}", version, stored)
		}
	}
}
