// Package footprint measures the memory of idle actors with a state. Its state store keeps nothing about them, so that only the memory
// of the node counts. It is a package of its own, because other tests in the process would change the heap.
package footprint

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"strings"
	"sync"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// Use is what has happened to an actor before it is idle.
type Use struct {
	Name string
	Call func(ctx context.Context, from cajun.Caller, key string) error
}

// Uses returns the uses that are measured.
func Uses() []Use {
	edit := func(ctx context.Context, from cajun.Caller, key string) error {
		_, err := probev1cajun.NewNotePid(from, key).Edit(ctx, new(probev1.NoteRequest))
		return err
	}
	return []Use{
		{"read", func(ctx context.Context, from cajun.Caller, key string) error {
			_, err := probev1cajun.NewNotePid(from, key).Read(ctx, new(probev1.NoteRequest))
			return err
		}},
		{"changed", edit},
		{"exactly-once", func(ctx context.Context, from cajun.Caller, key string) error {
			_, err := probev1cajun.NewNotePid(from, key).EditOnce(ctx, new(probev1.NoteRequest))
			return err
		}},
		{"transaction", func(ctx context.Context, from cajun.Caller, key string) error {
			return cajun.Atomically(ctx, from, func(ctx context.Context) error { return edit(ctx, from, key) })
		}},
		{"index", func(ctx context.Context, from cajun.Caller, key string) error {
			_, err := probev1cajun.NewListedNotePid(from, key).Edit(ctx, new(probev1.NoteRequest))
			return err
		}},
	}
}

// Start starts a node on which each actor has a stored state of stateBytes, or of up to two bytes more. The node ends with the test.
func Start(t testing.TB, stateBytes int) *cajun.Node {
	t.Helper()
	encoded, err := proto.Marshal(&probev1.NoteState{Text: strings.Repeat("x", stateBytes-4), Edits: 1})
	if err != nil {
		t.Fatal(err)
	}
	entries, err := index.Entries("2:int")
	if err != nil {
		t.Fatal(err)
	}
	listed := state.IndexEntry{Index: journal.Directory}
	meta := memmeta.New()
	same := &forgetful{make(map[string][]byte)}
	store := same.wrap(memstate.New())
	for kind, entries := range map[string][]state.IndexEntry{
		"probe.v1.Note": {listed}, "probe.v1.ListedNote": append(entries("", encoded), listed),
	} {
		record := &statev1.ActorRecord{CommitId: make([]byte, 16), State: encoded, Index: state.EncodeIndex(entries)}
		same.records[kind], err = proto.Marshal(record)
		if err != nil {
			t.Fatal(err)
		}
	}
	t.Cleanup(func() { meta.Close(); store.Close() })
	spawn := func(_ *cajun.Self, s *probev1.NoteState) (*note, error) { return &note{s}, nil }
	node, err := cajun.Start(t.Context(), cajun.WithMetadata(meta), cajun.WithState(store), cajun.WithLogger(slog.New(slog.DiscardHandler)),
		probev1cajun.HostNote(spawn), probev1cajun.HostListedNote(spawn))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { node.Close() })
	return node
}

// Load uses the actors with the numbers from first up to end, but not end. Each key has 16 bytes.
func (u Use) Load(t testing.TB, node *cajun.Node, first, end int) {
	t.Helper()
	const callers = 8
	var wg sync.WaitGroup
	errs := make([]error, callers)
	for c := range callers {
		wg.Go(func() {
			for i := first + c; i < end && errs[c] == nil; i += callers {
				errs[c] = u.Call(t.Context(), node, fmt.Sprintf("note-%011d", i))
			}
		})
	}
	wg.Wait()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// Heap returns the bytes of all reachable objects.
func Heap() int64 {
	runtime.GC()
	runtime.GC() // empties the pools
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}

type note struct{ state *probev1.NoteState }

func (n *note) Read(context.Context, *probev1.NoteRequest) (*probev1.NoteReply, error) {
	return &probev1.NoteReply{Edits: n.state.GetEdits()}, nil
}

func (n *note) Edit(ctx context.Context, r *probev1.NoteRequest) (*probev1.NoteReply, error) {
	n.state.Edits++
	return n.Read(ctx, r)
}

func (n *note) EditOnce(ctx context.Context, r *probev1.NoteRequest) (*probev1.NoteReply, error) {
	return n.Edit(ctx, r)
}

// forgetful has the same record for all actors of a kind in records, and drops their commits.
type forgetful struct {
	records map[string][]byte
}

func (s *forgetful) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load, Commit: s.commit})
}

func (s *forgetful) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if record, ok := s.records[a.Shard.Kind]; ok {
		return state.Snapshot{Version: 1, Record: append([]byte(nil), record...)}, nil
	}
	return next(ctx, a, f)
}

func (s *forgetful) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if s.records[commits[0].Actor.Shard.Kind] != nil {
		return nil
	}
	return next(ctx, commits)
}
