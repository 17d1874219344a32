//go:build slow && unix

package failpoint

import (
	"context"
	"log/slog"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// watchedState puts points around the methods of a state store.
type watchedState struct {
	trap *trap
	wire *wire
	// seal is a text that every request for a seal contains.
	seal string
}

func (s *watchedState) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{View: s.view, Seal: s.onSeal, Agenda: s.agenda, Load: s.load, Commit: s.commit})
}

// view sets the option sql_copy for all kinds.
func (s *watchedState) view(ctx context.Context, tables []state.Table, log *slog.Logger, next statetest.ViewFunc) {
	for i := range tables {
		tables[i].HasCopy = true
	}
	next(ctx, tables, log)
}

func (s *watchedState) onSeal(ctx context.Context, seals []state.Seal, next statetest.SealFunc) []error {
	s.trap.at("seal.before")
	if len(seals) > 0 && s.trap.springs("seal.sent") {
		s.wire.expect(s.seal)
	}
	errs := next(ctx, seals)
	s.trap.at("seal.after")
	return errs
}

func (s *watchedState) agenda(ctx context.Context, shard state.Shard, after string, limit int, next statetest.AgendaFunc) ([]state.Entry, error) {
	s.trap.at("agenda.before")
	list, err := next(ctx, shard, after, limit)
	if len(list) > 0 {
		s.trap.at("agenda.after")
	}
	return list, err
}

func (s *watchedState) load(ctx context.Context, actor state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	snapshot, err := next(ctx, actor, fence)
	for _, r := range snapshot.Rows {
		if strings.HasPrefix(r.Name, "o/") || strings.HasPrefix(r.Name, "i/") {
			s.trap.at("outbox.after")
			break
		}
	}
	return snapshot, err
}

func (s *watchedState) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	purposes := purposesOf(commits)
	s.trap.at("commit.before")
	for _, p := range purposes {
		s.trap.at(p + ".before")
	}
	sent := s.trap.springs("commit.sent")
	for _, p := range []string{"group", "transaction"} {
		sent = sent || (slices.Contains(purposes, p) && s.trap.springs(p+".sent"))
	}
	if sent {
		first := slices.IndexFunc(commits, func(c state.Commit) bool { return !c.Check })
		s.wire.expect(string(commits[first].Record)) // the record contains a unique commit ID
	}
	err := next(ctx, commits)
	if err != nil {
		return err
	}
	s.trap.at("ack.before")
	for _, p := range purposes {
		s.trap.at(p + ".after")
	}
	if s.trap.springs("ack.after") {
		go s.trap.strike() // the caller continues in the meantime
	}
	return nil
}

// purposesOf returns the purposes of commits, as the points name them.
func purposesOf(commits []state.Commit) (purposes []string) {
	put := make(map[string]bool)
	removed := make(map[string]bool)
	several := false
	own := 0
	for _, c := range commits {
		several = several || c.Fence.Session != commits[0].Fence.Session
		if !c.Check && c.Fence.Session == commits[0].Fence.Session {
			own++
		}
		for _, r := range c.Put {
			put[r.Name[:2]] = true
		}
		for _, name := range c.Delete {
			removed[name[:2]] = true
		}
	}
	for _, p := range []struct {
		is   bool
		name string
	}{
		{put["o/"], "posted"}, {removed["o/"], "removed"},
		{put["i/"], "accepted"}, {removed["i/"], "handled"},
		{put["t/"] || removed["t/"], "timer"},
		{own > 1, "group"},
		// A node commits for actors of other nodes only in transactions.
		{several, "transaction"},
	} {
		if p.is {
			purposes = append(purposes, p.name)
		}
	}
	return purposes
}

// watchedMetadata is a metadata store with points around claims.
type watchedMetadata struct {
	metadata.Store
	trap *trap
	wire *wire
}

// Commit implements metadata.Store.
func (s *watchedMetadata) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	record, claims := claimIn(t)
	if !claims {
		return s.Store.Commit(ctx, t)
	}
	s.trap.at("claim.before")
	if s.trap.springs("claim.sent") {
		s.wire.expect(string(record))
	}
	r, err := s.Store.Commit(ctx, t)
	if r.Applied {
		s.trap.at("claim.after")
	}
	return r, err
}

// claimIn returns the first record in a transaction with which a node claims a shard.
func claimIn(t metadata.Txn) (record []byte, found bool) {
	for _, op := range t.Then {
		if op.Delete || !strings.Contains(op.Key, "/shards/") {
			continue
		}
		if r, err := placement.Decode(metadata.Entry{Key: op.Key, Value: op.Value}); err == nil && r.Phase == placement.Open {
			return op.Value, true
		}
	}
	return nil, false
}
