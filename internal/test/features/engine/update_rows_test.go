package engine_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state/memstate"
)

// This file tests collections beside nodes of an older program.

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
	switch r.GetName() {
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

func wantArchive(t *testing.T, c *harness.World, key, want string) {
	t.Helper()
	if got, err := probev1cajun.NewShelfPid(c.Client(), key).Read(t.Context(), new(probev1.ShelfRequest)); err != nil || got.GetText() != want {
		t.Errorf("%s has %q, %v; want %q", key, got.GetText(), err, want)
	}
}

// TestOlderProgramKeepsRows goes back to a program that does not declare the collections of a kind, and then forward again.
func TestOlderProgramKeepsRows(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		records := memstate.New()
		ctx := t.Context()
		t.Cleanup(func() { records.Close() })
		c := harness.Start(t, 0, cajun.WithState(records), harness.Quiet())
		node := c.Add(hostArchives())
		client := c.Client()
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
			a.state.Note = r.GetName()
			if r.GetName() == "delete" {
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
		if _, err := engine.PartsOf(extend.Engine(client)).Indexes().Request(ctx, probev1cajun.ShelfKind, false); err != nil {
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
