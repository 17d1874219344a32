package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"github.com/spf13/cobra"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/operator"
)

// This file shows and releases the work that an import has held.

func newRelease(g *globals) *cobra.Command {
	return consent.Require(&cobra.Command{
		Use:   "release OPTION/NAME | KIND[,KIND...] | KIND/KEY",
		Short: "Release the work that an import put on hold",
		Long: `Release the timers, messages, queues and workflows of a home, an actor type (kind) or an actor.
An import holds this work because it may already have run, such as a payment. Review it first with
"cajun show", and remove anything that must not run again. Overdue timers fire immediately. Only
workflows that had started before the export keep their steps' idempotency keys, so the command
first lists the work that can start new workflows.

It also reopens actors that an interrupted "cajun import --replace" left closed. Prefer rerunning
that import, because only some of its actors may have been restored.

"cajun waiting" lists held work. Requires the Bulk permission. The command is safe to run again.`,
		Example: "  cajun release tenant/acme\n  cajun release Account/alice --yes",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return errors.New("name a home, a kind or an actor, such as tenant/acme")
			}
			return nil
		},
		ValidArgsFunction: g.complete(suggestActors),
		RunE:              g.run(func(s *session, args []string) error { return releaseHeld(s, args[0]) }),
	})
}

// bulkCalls is an operator.Client whose requests have the timeout, and whose errors say what to do next.
type bulkCalls struct{ *remote.Client }

func (c bulkCalls) ListHeld(ctx context.Context, r *adminv1.ListHeldRequest) (*adminv1.ListHeldResponse, error) {
	return remote.Call(ctx, c.Client, c.Client.ListHeld, r)
}

func (c bulkCalls) Import(ctx context.Context, r *adminv1.ImportRequest) (*adminv1.ImportResponse, error) {
	return remote.Change(ctx, c.Client, c.Client.Import, r)
}

func (c bulkCalls) EraseHistory(ctx context.Context, r *adminv1.EraseHistoryRequest) (*adminv1.EraseHistoryResponse, error) {
	return remote.Change(ctx, c.Client, c.Client.EraseHistory, r)
}

// selection returns the home, the kind or the actor that an argument names.
func (s *session) selection(text string) (*adminv1.Selection, error) {
	cluster, err := s.cluster()
	if err != nil {
		return nil, err
	}
	return operator.ParseSelection(text, cluster.GetKinds())
}

func releaseHeld(s *session, text string) error {
	of, err := s.selection(text)
	if err != nil {
		return err
	}
	var all heldWork
	var due operator.Due
	for a, err := range operator.Held(s.ctx, bulkCalls{s.Client}, of) {
		if err != nil {
			return err
		}
		all.add(a)
		for _, w := range a.GetDue() {
			due.Add(a.GetKind(), a.GetKey(), w)
		}
	}
	if all.actors == 0 && of.GetKey()+of.GetName() != "" {
		if err := checkStored(s, of, text); err != nil {
			return err
		}
	}
	released := 0
	name := human.Clean(text)
	if all.actors > 0 {
		if all.closed > 0 {
			s.warn("warning: an import has closed %s of %s, and has not finished. After the release, they may have data from before "+
				"that import beside restored actors.", plural(all.closed, "actor", "actors"), name)
		} else if all.unrestored > 0 {
			s.warn("warning: an import has held %s of %s, and has not restored them.", plural(all.unrestored, "actor", "actors"), name)
		}
		for _, line := range due.Warning() {
			s.warn("%s", human.Printable(line))
		}
		if err := consent.Ask(s.cmd, consent.Text("Release %s of %s with %s? Work that has run since its export runs again.",
			plural(all.actors, "actor", "actors"), text, all.work())); err != nil {
			return err
		}
		released, err = operator.Release(s.ctx, bulkCalls{s.Client}, of)
		if err != nil && released > 0 {
			return fmt.Errorf("%s released, but: %w", plural(released, "actor is", "actors are"), err)
		} else if err != nil {
			return err
		}
	}
	switch {
	case s.output == asJSON:
		return indent(s.out, fmt.Appendf(nil, `{"released":%d}`, released))
	case all.actors == 0:
		_, err = fmt.Fprintf(s.out, "Nothing of %s is held.\n", name)
	default:
		_, err = fmt.Fprintf(s.out, "Released %s of %s with %s.\n", plural(released, "actor", "actors"), name, all.work())
	}
	return err
}

// checkStored returns an error if a home or an actor has no data, because its name is probably mistyped.
func checkStored(s *session, of *adminv1.Selection, text string) error {
	for request := (&adminv1.ListStoredRequest{Selection: of}); ; {
		page, err := remote.Call(s.ctx, s.Client, s.ListStored, request)
		if err != nil || len(page.GetActors()) > 0 {
			return err
		}
		request.PageToken = page.GetNextPageToken()
		if request.GetPageToken() == "" {
			return fmt.Errorf("nothing was released, because no stored actor matches %s: check the name. cajun waiting lists what is held", human.Clean(text))
		}
	}
}

// heldWork counts some held actors.
type heldWork struct {
	// unrestored counts the actors that a restore has yet to replace, also the closed ones.
	actors, closed, unrestored          int
	timers, messages, queued, processes uint64
	// first is the one that is held for the longest time.
	first *adminv1.StoredActor
}

func (h *heldWork) add(a *adminv1.StoredActor) {
	h.actors++
	if a.GetIsClosed() {
		h.closed++
	}
	if a.GetAwaitsRestore() {
		h.unrestored++
	}
	h.timers, h.messages = h.timers+a.GetTimers(), h.messages+a.GetMessages()
	h.queued, h.processes = h.queued+a.GetQueued(), h.processes+a.GetProcesses()
	if h.first == nil || a.GetHeldNanos() < h.first.GetHeldNanos() {
		h.first = a
	}
}

// work returns a text such as "2 timers, 1 process".
func (h *heldWork) work() string {
	parts := []string{plural(h.timers, "timer", "timers"), plural(h.messages, "message", "messages"),
		plural(h.queued, "element of a queue", "elements of queues"), plural(h.processes, "process", "processes")}
	parts = slices.DeleteFunc(parts, func(part string) bool { return strings.HasPrefix(part, "0 ") })
	return cmp.Or(strings.Join(parts, ", "), "no stored work")
}

// finding returns the line for actors whose holds are of one sort. name selects them.
func (h *heldWork) finding(c clock, name string) finding {
	if h.actors == 1 && h.first.GetKey() != "" {
		name = actorName(h.first.GetKind(), h.first.GetKey())
	}
	f := finding{Type: "held", What: name, Since: c.moment(timestamppb.New(time.Unix(0, h.first.GetHeldNanos()))),
		Waiting: int(h.timers + h.messages + h.queued + h.processes), Command: "cajun release " + name}
	by := "an import"
	if principal := h.first.GetHeldBy(); principal != "" {
		by += " of " + principal
	}
	f.Why = fmt.Sprintf("%s holds %s with %s: %s", by, plural(h.actors, "actor", "actors"), h.work(), f.Command)
	if h.closed > 0 {
		f.Type, f.Why = "closed", fmt.Sprintf("%s has closed %s for calls: if it was interrupted, run it again, or %s", by,
			plural(h.actors, "actor", "actors"), f.Command)
	} else if h.unrestored > 0 {
		f.Why = fmt.Sprintf("%s holds %s with %s, and has not restored them yet: if it was interrupted, run it again, or %s", by,
			plural(h.actors, "actor", "actors"), h.work(), f.Command)
	}
	return f
}

const (
	// heldTime is how long a report searches for held actors.
	heldTime = 3 * time.Second
	// heldHomes is the number of homes with lines of their own. The actors of further ones count for their kinds.
	heldHomes = 10
)

// findHeld returns the held and the closed actors by home or kind. isPartial is true if there may be more. A node without a state store has none.
func findHeld(s *session, cluster *adminv1.GetClusterResponse) (all []finding, isPartial bool) {
	type group struct {
		name                   string
		isClosed, isUnrestored bool
	}
	ctx, cancel := context.WithTimeout(s.ctx, heldTime)
	defer cancel()
	options := make(map[string]string)
	for _, k := range cluster.GetKinds() {
		options[k.GetName()] = k.GetHome()
	}
	var order []group
	groups := make(map[group]*heldWork)
	for a, err := range operator.Held(ctx, bulkCalls{s.Client}, nil) {
		if err != nil {
			isPartial = connect.CodeOf(err) != connect.CodeFailedPrecondition
			break
		}
		home, _, _ := strings.Cut(a.GetKey(), "/")
		g := group{actorName(options[a.GetKind()], home), a.GetIsClosed(), a.GetAwaitsRestore()}
		if options[a.GetKind()] == "" || home == "" || (groups[g] == nil && len(groups) >= heldHomes) {
			g.name = a.GetKind()
		}
		if groups[g] == nil {
			groups[g], order = new(heldWork), append(order, g)
		}
		groups[g].add(a)
	}
	for _, g := range order {
		all = append(all, groups[g].finding(s.clock(), g.name))
	}
	return all, isPartial
}

// holdOf returns the line of cajun show for a held actor, or "".
func holdOf(s *session, kind, key string) string {
	list, _ := remote.Call(s.ctx, s.Client, s.ListHeld, &adminv1.ListHeldRequest{Selection: &adminv1.Selection{Kinds: []string{kind}, Key: key}})
	if len(list.GetActors()) == 0 {
		return ""
	}
	a := list.GetActors()[0]
	text := fmt.Sprintf("for %s by an import", s.clock().age(timestamppb.New(time.Unix(0, a.GetHeldNanos()))))
	if a.GetHeldBy() != "" {
		text += " of " + a.GetHeldBy()
	}
	if a.GetIsClosed() {
		return text + ", and closed for calls: run that import again, or cajun release " + actorName(kind, key)
	} else if a.GetAwaitsRestore() {
		return text + ", which has not restored it yet: run that import again, or cajun release " + actorName(kind, key)
	}
	return text + ", so its timers, messages, queues and processes wait: cajun release " + actorName(kind, key)
}
