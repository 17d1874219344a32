package storedwork

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/leader"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
)

const (
	// grace is how long a kind or a method may have no host, for example during a restart.
	grace = 30 * time.Second
	// restFactor is how much longer than a count the pause before its repetition is.
	restFactor = 10
)

// Unserved looks for stored work and data that no running node can serve. Only the leader looks, and only after the members have changed
// or while it finds something. So a cluster that serves all its methods reads no actor for it.
type Unserved struct {
	Session *member.Session
	View    *member.View
	Table   *placement.Table
	State   state.Store
	Logger  *slog.Logger
	// Stalled gets the background work that fails. It may be nil.
	Stalled *stall.Board

	found atomic.Pointer[[]*adminv1.StoredWork]
}

// Found returns the result of the latest count, without what has got a host or was dropped since. The caller must not modify the elements.
func (u *Unserved) Found() []*adminv1.StoredWork {
	found := u.found.Load()
	members := u.View.Snapshot()
	if found == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(*found), func(w *adminv1.StoredWork) bool {
		info, _ := u.Table.Kind(w.GetKind())
		return info.Identity != w.GetKind() || len(Hosts(members.All(), TargetOf(w))) > 0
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
	// empty has the targets without a host for which nothing is stored, so that they are counted only once.
	empty []Target
}

func (t *term) run(ctx context.Context) {
	hosts := FollowHosts(t.View)
	defer hosts.Close()
	news, cancel := t.View.Subscribe(func(before, after *member.Member) bool { return isHost(before) != isHost(after) })
	defer cancel()
	task := stall.Task{Work: stall.Unserved}
	defer t.Stalled.Note(task, nil)
	for rest := time.Duration(0); await(ctx, t.ended, time.After(max(grace, rest))); {
		began := time.Now()
		recent := hosts.Take()
		err := t.look(ctx, recent)
		t.Stalled.Note(task, err)
		rest = restFactor * time.Since(began)
		if err != nil && ctx.Err() == nil {
			t.empty = nil // the next look does not know these hosts
			t.Logger.Info("the search for work that no node can serve has failed, and is repeated", "error", err)
		}
		hasLeft := slices.ContainsFunc(recent, func(m *member.Member) bool { return t.View.Find(m.Session) == nil })
		if err != nil || hasLeft || len(t.Found()) > 0 {
			continue
		}
		rest = 0
		if !await(ctx, t.ended, news) {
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

// look counts what is stored for the targets that none of the recent members serves.
func (t *term) look(ctx context.Context, recent []*member.Member) error {
	var kinds []string
	for _, kind := range t.Table.Kinds() {
		if !strings.HasPrefix(kind.Identity, "cajun.") { // Cajun's own kinds come and go with the options of the nodes
			kinds = append(kinds, kind.Identity)
		}
	}
	limited, cancel := context.WithTimeout(ctx, patience)
	known, err := declared.LoadServices(limited, t.State, kinds)
	cancel()
	if err != nil {
		return err
	}
	lineages := declared.ByKind(known)
	missing := withoutHost(kinds, lineages, recent)
	counted := slices.DeleteFunc(slices.Clone(missing), func(m Target) bool { return slices.Contains(t.empty, m) })
	found, err := Count(ctx, t.State, t.Table, counted)
	if err != nil {
		return err
	}
	for _, w := range found {
		w.Data = lineages[w.GetKind()].Label(TargetOf(w).Part)
	}
	t.warnOfNew(found)
	t.found.Store(&found)
	t.empty = slices.DeleteFunc(missing, func(m Target) bool {
		return slices.ContainsFunc(found, func(w *adminv1.StoredWork) bool { return TargetOf(w) == m || m == Target{w.GetKind(), declared.Whole} })
	})
	return t.retireCollections(ctx, known)
}

// withoutHost returns the kinds without a host, and the earlier parts and versions of the other kinds that no host serves.
func withoutHost(kinds []string, lineages map[string]declared.Lineage, hosts []*member.Member) (missing []Target) {
	for _, kind := range kinds {
		isServed := func(p declared.Part) bool { return len(Hosts(slices.Values(hosts), Target{kind, p})) > 0 }
		parts := []declared.Part{declared.Whole}
		if isServed(declared.Whole) {
			var services []*statev1.ServiceSchema
			for _, host := range hosts {
				services = append(services, host.Services[kind])
			}
			parts = slices.Concat(lineages[kind].Missing(isServed), lineages[kind].MissingVersions(services...))
		}
		for _, p := range parts {
			missing = append(missing, Target{kind, p})
		}
	}
	return missing
}

// retireCollections takes the empty collections out of the lineages of their kinds. Otherwise each leader would read all actors for them.
func (t *term) retireCollections(ctx context.Context, known map[string]stateschema.History) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	isEmpty := func(kind string, number uint32) bool {
		target := Target{kind, declared.Collection(number)}
		return slices.Contains(t.empty, target) && len(Hosts(t.View.Snapshot().All(), target)) == 0
	}
	for name, h := range known {
		kind, _ := declared.Split(name)
		if !slices.ContainsFunc(t.empty, func(m Target) bool { return m.Kind == kind && m.Part.Collection() != 0 }) {
			continue
		}
		err := stateschema.Rewrite(ctx, t.State, name, h, func(s *statev1.StateSchema) {
			s.Service.Collections = slices.DeleteFunc(s.Service.Collections, func(c *statev1.SchemaCollection) bool { return isEmpty(kind, c.GetNumber()) })
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// warnOfNew logs what the previous count has not found.
func (u *Unserved) warnOfNew(found []*adminv1.StoredWork) {
	known := u.Found()
	for _, w := range found {
		if _, isKnown := slices.BinarySearchFunc(known, w, compare); !isKnown {
			u.Logger.Warn("no running node can serve this stored work or data: "+Advice(w), "kind", w.GetKind(), "method", w.GetMethod(),
				"data", w.GetData(), "stored", Text(w))
		}
	}
}

// Advice says what an operator can do about something that no node serves.
func Advice(w *adminv1.StoredWork) string {
	part := TargetOf(w).Part
	versions, lacksVersion := part.Versions()

	switch {
	case lacksVersion && versions.From == 0:
		return "no node supports workflows with " + versions.String() + ", so start a program with a lower oldest_version"
	case lacksVersion:
		return "no node supports workflows with " + versions.String() + ", so start a program that does"
	case part.Collection() != 0:
		return "declare it again, or delete it with cajun drop " + w.GetKind() + " --undeclared"
	case part == declared.State:
		return "declare the state again, or stop the hosts and run cajun drop " + w.GetKind()
	case part == declared.Processes(w.GetMethod()):
		return "give the method the option process again"
	case w.GetMethod() != "":
		return "start a program that has this one-way method, or after a rename, add the old name as an alias"
	}
	return "start a program that hosts the kind. After a rename, add this name as an alias. cajun drop " + w.GetKind() + " deletes the kind"
}
