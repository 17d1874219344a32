package storedwork

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/leader"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/stateschema"
)

const (
	// grace is how long a kind or a method may have no host, for example during a restart.
	grace = 30 * time.Second
	// restFactor is how much longer than a count the pause before its repetition is.
	restFactor = 10
	// actorsPage is the number of keys in one read.
	actorsPage = 1000
)

// Unserved looks for stored work and data that no running node can serve. Only the leader looks, and only after the members have changed
// or while it finds something. So a cluster that serves all its methods reads no actor for it.
type Unserved struct {
	Session *member.Session
	View    *member.View
	Table   *placement.Table
	State   state.Store
	Logger  *slog.Logger

	found atomic.Pointer[[]*adminv1.StoredWork]
}

// Found returns the result of the latest count, without what has got a host since. The caller must not modify the elements.
func (u *Unserved) Found() []*adminv1.StoredWork {
	found, members := u.found.Load(), u.View.Snapshot()
	if found == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(*found), func(w *adminv1.StoredWork) bool {
		return len(Hosts(members.All(), Method{w.GetKind(), w.GetMethod()})) > 0
	})
}

// Run looks until ctx ends.
func (u *Unserved) Run(ctx context.Context, l *leader.Leader) {
	for ctx.Err() == nil {
		elected := l.Changed()
		if session, _ := l.Leader(); session == u.Session.ID() {
			(&term{Unserved: u, ended: elected}).run(ctx)
			u.found.Store(nil)
		}
		select {
		case <-elected:
		case <-ctx.Done():
		}
	}
}

// term is the time in which this node is the leader.
type term struct {
	*Unserved
	ended <-chan struct{}
	// empty has the kinds and methods without a host for which nothing is stored, so that they are counted only once.
	empty []Method
}

func (t *term) run(ctx context.Context) {
	hosts := FollowHosts(t.View)
	defer hosts.Close()
	news, cancel := t.View.Subscribe(func(before, after *member.Member) bool { return isHost(before) != isHost(after) })
	defer cancel()
	for rest := time.Duration(0); await(ctx, t.ended, time.After(max(grace, rest))); {
		began, recent := time.Now(), hosts.Take()
		err := t.look(ctx, recent)
		if rest = restFactor * time.Since(began); err != nil && ctx.Err() == nil {
			t.empty = nil // the next look does not know these hosts
			t.Logger.Info("the search for work that no node can serve has failed, and is repeated", "error", err)
		}
		hasLeft := slices.ContainsFunc(recent, func(m *member.Member) bool { return t.View.Find(m.Session) == nil })
		if err != nil || hasLeft || len(t.Found()) > 0 {
			continue
		}
		if rest = 0; !await(ctx, t.ended, news) {
			return
		}
	}
}

// await waits for an event. It returns false if ctx or the term ends first.
func await[T any](ctx context.Context, ended <-chan struct{}, event <-chan T) bool {
	select {
	case <-event:
		return true
	case <-ended:
	case <-ctx.Done():
	}
	return false
}

// look counts what is stored for the kinds and methods that none of the recent members has.
func (t *term) look(ctx context.Context, recent []*member.Member) error {
	isMissing := func(m Method) bool { return len(Hosts(slices.Values(recent), m)) == 0 }
	missing, err := t.withoutHost(ctx, isMissing)
	if err != nil {
		return err
	}
	found, err := Count(ctx, t.State, t.Table, slices.DeleteFunc(slices.Clone(missing), t.isEmpty))
	if err != nil {
		return err
	}
	for _, m := range missing {
		if m.Name != "" || t.isEmpty(m) {
			continue
		}
		actors, err := t.countActors(ctx, m.Kind)
		if err != nil {
			return err
		}
		if actors > 0 {
			found = append(found, &adminv1.StoredWork{Kind: m.Kind, Actors: uint64(actors)})
		}
	}
	slices.SortFunc(found, compare)
	t.warnOfNew(found)
	t.found.Store(&found)
	t.empty = slices.DeleteFunc(missing, func(m Method) bool {
		return slices.ContainsFunc(found, func(w *adminv1.StoredWork) bool {
			return w.GetKind() == m.Kind && (m.Name == "" || w.GetMethod() == m.Name)
		})
	})
	return nil
}

func (t *term) isEmpty(m Method) bool { return slices.Contains(t.empty, m) }

// withoutHost returns the kinds without a host, and the earlier methods of the other kinds that no host has.
func (u *Unserved) withoutHost(ctx context.Context, isMissing func(Method) bool) (missing []Method, err error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	methods, err := stateschema.Methods(ctx, u.State)
	if err != nil {
		return nil, err
	}
	for _, kind := range u.Table.Kinds() {
		switch whole := (Method{Kind: kind.Identity}); {
		case strings.HasPrefix(kind.Identity, "cajun."): // Cajun's own kinds come and go with the options of the nodes
		case isMissing(whole):
			missing = append(missing, whole)
		default:
			for _, name := range methods[kind.Identity] {
				if m := (Method{kind.Identity, name}); isMissing(m) {
					missing = append(missing, m)
				}
			}
		}
	}
	return missing, nil
}

// countActors returns the number of the actors of a kind that have a state. It reads pages, so that each has its own time.
func (u *Unserved) countActors(ctx context.Context, kind string) (n int, err error) {
	for r := (state.Range{Kind: kind, Index: journal.Directory, Limit: actorsPage}); ; {
		limited, cancel := context.WithTimeout(ctx, patience)
		page, err := u.State.Find(limited, r)
		cancel()
		if n += len(page); err != nil || len(page) < r.Limit {
			return n, err
		}
		r = r.Behind(page[len(page)-1].Position())
	}
}

// warnOfNew logs what the previous count has not found.
func (u *Unserved) warnOfNew(found []*adminv1.StoredWork) {
	known := u.Found()
	for _, w := range found {
		if _, isKnown := slices.BinarySearchFunc(known, w, compare); !isKnown {
			u.Logger.Warn("no running node can serve this stored work or data: start a program that has the kind and the method, "+
				"and give a renamed kind its old name as an alias", "kind", w.GetKind(), "method", w.GetMethod(), "stored", Text(w))
		}
	}
}
