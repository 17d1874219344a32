package engine_test

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state/memstate"
)

// This file tests collections beside nodes of an older release, and of an older program.

// archive is a Shelf whose handlers ignore errors of rows. The name of a request says what to do.
type archive struct {
	self  *cajun.Self
	state *probev1.ShelfState
	rows  probev1cajun.ShelfCollections
}

func hostArchives() cajun.Option {
	return probev1cajun.HostShelf(func(self *cajun.Self, s *probev1.ShelfState) (*archive, error) {
		return &archive{self, s, probev1cajun.NewShelfCollections(self)}, nil
	}, archiving{})
}

type archiving struct{}

func (archiving) Work(p *cajun.Process[*archive], r *probev1.ShelfRequest) error {
	return p.Turn("write", func(ctx context.Context, a *archive) error { return a.Tell(ctx, r) })
}

func (a *archive) Write(ctx context.Context, r *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	switch verb, key, _ := strings.Cut(r.GetName(), " "); verb {
	case "append":
		for range max(1, r.GetFunction()) {
			_ = a.rows.Lines.Append(ctx, new(probev1.ShelfRow))
		}
	case "recent":
		_ = a.rows.Recent.Put(ctx, &probev1.ShelfRow{Name: "r", At: timestamppb.New(cajun.Now(ctx))})
	case "trim":
		_ = a.rows.Lines.UpTo(r.GetFunction()).DeleteAll(ctx)
	case "note":
		a.state.Note += "n"
	case "call":
		_, _ = probev1cajun.NewShelfPid(a.self, key).Write(ctx, &probev1.ShelfRequest{Name: "append"})
		a.state.Note += "c"
	case "tell":
		_ = probev1cajun.NewShelfPid(a.self, key).Tell(ctx, &probev1.ShelfRequest{Name: "append"})
	}
	return new(probev1.ShelfReply), nil
}

func (a *archive) Tell(ctx context.Context, r *probev1.ShelfRequest) error {
	_, err := a.Write(ctx, r)
	return err
}

func (a *archive) Read(ctx context.Context, _ *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	lines, _ := a.rows.Lines.Count(ctx)
	recent, _ := a.rows.Recent.Count(ctx)
	last, err := a.rows.Lines.LastNumber(ctx)
	return &probev1.ShelfReply{Text: fmt.Sprintf("note=%s lines=%d last=%d recent=%d", a.state.Note, lines, last, recent)}, err
}

func writeArchive(ctx context.Context, from cajun.Caller, key, what string, n int64) error {
	_, err := probev1cajun.NewShelfPid(from, key).Write(ctx, &probev1.ShelfRequest{Name: what, Function: n})
	return err
}

func wantArchive(t *testing.T, c *cajuntest.Cluster, key, want string) {
	t.Helper()
	if got, err := probev1cajun.NewShelfPid(c.Client(), key).Read(t.Context(), new(probev1.ShelfRequest)); err != nil || got.GetText() != want {
		t.Errorf("%s has %q, %v; want %q", key, got.GetText(), err, want)
	}
}

// TestRowsWaitForOlderNode changes rows in each way while a member has the protocol before this one.
func TestRowsWaitForOlderNode(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		meta, ctx := memmeta.New(), t.Context()
		t.Cleanup(func() { meta.Close() })
		c := cajuntest.Start(t, 0, cajun.WithMetadata(olderMember{meta, "old"}), cajun.WithLogger(slog.New(slog.DiscardHandler)))
		c.Add(hostArchives())
		c.Add(hostArchives())
		old, client := c.Add(cajun.WithName("old")), c.Client()
		waits := func(what string, call func(context.Context) error) {
			t.Helper()
			short, cancel := context.WithTimeout(ctx, 5*time.Second)
			defer cancel()
			began := time.Now()
			err := call(short)
			const reason = "while node old runs v0.3.0, which does not know collections: update or stop that node"
			if took := time.Since(began); took < 4*time.Second || !strings.Contains(fmt.Sprint(err), reason) {
				t.Errorf("%s: %v after %v", what, err, took)
			}
		}
		keyed := func(ctx context.Context) error {
			return writeArchive(cajun.WithIdempotencyKey(ctx, "k"), client, "a", "append", 1)
		}
		waits("keyed call", keyed)
		for i := range 6 {
			waits("call of a node", func(ctx context.Context) error { return writeArchive(ctx, c.Node(i%2), "a", "append", 1) })
			waits("nested call", func(ctx context.Context) error { return writeArchive(ctx, client, fmt.Sprint("root-", i), "call a", 1) })
		}
		waits("Atomically", func(ctx context.Context) error {
			return cajun.Atomically(ctx, client, func(ctx context.Context) error { _ = writeArchive(ctx, client, "a", "append", 1); return nil })
		})
		appendOne := &probev1.ShelfRequest{Name: "append"}
		if err := cmp.Or(writeArchive(ctx, client, "a", "note", 0), writeArchive(ctx, client, "sender", "tell b", 0),
			probev1cajun.NewShelfPid(client, "c").Tell(ctx, appendOne), probev1cajun.NewShelfPid(client, "d").Work(ctx, appendOne)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		wantArchive(t, c, "a", "note=n lines=0 last=0 recent=0")
		wantArchive(t, c, "root-0", "note= lines=0 last=0 recent=0")
		for letter, err := range client.DeadLetters(ctx, probev1cajun.ShelfKind) {
			t.Errorf("the wait counts as a failure: %+v, %v", letter, err)
		}
		wantOldestHost(t, client, protocol.V3)

		time.AfterFunc(2*time.Second, func() { _ = c.Node(old).Close() })
		if err := keyed(ctx); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		wantArchive(t, c, "a", "note=n lines=1 last=1 recent=0")
		for _, key := range []string{"b", "c", "d"} {
			wantArchive(t, c, key, "note= lines=1 last=1 recent=0")
		}
		wantOldestHost(t, client, protocol.V4)
		c.Add(cajun.WithName("old"))
		waits("call after another start", func(ctx context.Context) error { return writeArchive(ctx, client, "a", "append", 1) })
	})
}

func wantOldestHost(t *testing.T, node *cajun.Node, want protocol.Version) {
	t.Helper()
	if kind, _ := engine.PartsOf(node.Runtime()).Shards().Kind(probev1cajun.ShelfKind); kind.OldestHost != want {
		t.Errorf("hosts need %v, want %v", kind.OldestHost, want)
	}
}

// TestOlderProgramKeepsRows goes back to a program that does not declare the collections of a kind, and then forward again.
func TestOlderProgramKeepsRows(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		records, ctx := memstate.New(), t.Context()
		t.Cleanup(func() { records.Close() })
		c := cajuntest.Start(t, 0, cajun.WithState(records), cajun.WithLogger(slog.New(slog.DiscardHandler)))
		node, client := c.Add(hostArchives()), c.Client()
		must := func(key, what string, n int64) {
			t.Helper()
			if err := writeArchive(ctx, client, key, what, n); err != nil {
				t.Fatal(err)
			}
		}
		for _, key := range []string{"unused", "changed", "emptied", "deleted", "trimmed", "expired"} {
			must(key, "append", 200)
			must(key, "append", 200)
			must(key, "recent", 0)
		}
		must("emptied", "note", 0)
		must("trimmed", "trim", 390)
		c.Kill(node)

		earlier := &cajun.Kind{Name: "earlier.v1.Shelf", Aliases: []string{probev1cajun.ShelfKind}, Shards: 8, TTL: 4 * time.Minute}
		write := cajun.NewMethod[*probev1.ShelfRequest, *probev1.ShelfReply](earlier, "Write", cajun.MethodOptions{})
		older := c.Add(cajun.HostWithState(earlier, func(self *cajun.Self, s *probev1.ShelfState) (*archive, error) {
			return &archive{self: self, state: s}, nil
		}, cajun.Handle(write, func(a *archive, ctx context.Context, r *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
			if a.state.Note = r.GetName(); r.GetName() == "delete" {
				return new(probev1.ShelfReply), a.self.Delete(ctx)
			}
			return new(probev1.ShelfReply), nil
		})))
		must("changed", "o", 0)
		must("emptied", "", 0)
		must("deleted", "delete", 0)
		for range 3 { // only one actor reaches the ttl of the kind
			time.Sleep(3 * time.Minute)
			for key, note := range map[string]string{"unused": "", "changed": "o", "emptied": "", "trimmed": ""} {
				must(key, note, 0)
			}
		}
		if _, err := engine.PartsOf(client.Runtime()).Indexes().Request(ctx, probev1cajun.ShelfKind, false); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		if got, want := records.CollectionRows(), 3*400+10+4; got != want { // the program does not know the ttl of the recent rows
			t.Errorf("the store has %d rows, want %d", got, want)
		}
		c.Kill(older)

		c.Restart(node)
		c.Advance(2 * time.Hour)
		for key, want := range map[string]string{
			"unused": "note= lines=400 last=400 recent=0", "changed": "note=o lines=400 last=400 recent=0",
			"emptied": "note= lines=400 last=400 recent=0", "trimmed": "note= lines=10 last=400 recent=0",
			"deleted": "note= lines=0 last=0 recent=0", "expired": "note= lines=0 last=0 recent=0",
		} {
			wantArchive(t, c, key, want)
		}
	})
}
