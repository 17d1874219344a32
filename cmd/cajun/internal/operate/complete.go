package operate

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

const (
	// patience is how long a shell waits for suggestions. A node waits up to 2 seconds for other nodes.
	patience = 2500 * time.Millisecond
	// suggestions is the maximum number of keys that a shell shows.
	suggestions = 50
)

// completion is a shell's request to complete an argument with names from the running cluster.
type completion struct {
	*session
	args      []string // before the one that is completed
	typed     string
	found     []cobra.Completion
	directive cobra.ShellCompDirective
}

// suggest adds a suggestion if it begins with the typed text.
func (c *completion) suggest(text cobra.Completion) {
	if strings.HasPrefix(text, c.typed) {
		c.found = append(c.found, text)
	}
}

// complete returns the completion of a command, with one function for each argument. Without an answer it suggests nothing.
func (g *globals) complete(arguments ...func(*completion)) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		c := &completion{args: args, typed: typed, directive: cobra.ShellCompDirectiveNoFileComp}
		if client, err := g.connect(cmd); err == nil && len(args) < len(arguments) {
			defer client.Close()
			ctx, cancel := context.WithTimeout(cmp.Or(cmd.Context(), context.Background()), patience)
			defer cancel()
			c.session = &session{Client: client, ctx: ctx}
			arguments[len(args)](c)
		}
		return c.found, c.directive
	}
}

// firstActor returns the actor that the first argument names, or nil.
func (c *completion) firstActor() (actor *adminv1.GetActorResponse) {
	if kind, key, err := fullActor(c.session, c.args[0]); err == nil {
		actor, _ = c.actor(kind, key)
	}
	return actor
}

func suggestKinds(c *completion) { suggestKindsWith(c, "") }

// suggestKindsWith suggests the kinds, with an end.
func suggestKindsWith(c *completion, end string) {
	cluster, _ := c.session.cluster()
	all := namesOf(cluster.GetKinds())
	for i, short := range shortNames(cluster.GetKinds()) {
		if strings.HasPrefix(short, c.typed) && short != all[i] {
			c.suggest(cobra.CompletionWithDesc(short+end, all[i]))
		} else {
			c.suggest(all[i] + end)
		}
	}
}

// suggestActors completes first the kind, and after the slash the key. A key with escapes is completed after a colon, see
// actorName.
func suggestActors(c *completion) {
	end := strings.IndexAny(c.typed, "/:")
	if end < 0 {
		suggestKindsWith(c, "/")
		c.directive |= cobra.ShellCompDirectiveNoSpace
		return
	}
	short := c.typed[:end]
	prefix := c.typed[end+1:]
	if c.typed[end] == ':' {
		prefix, _, _ = strings.Cut(prefix, "%")
	}
	kind, err := fullKind(c.session, short)
	if err != nil {
		return
	}
	list, _ := remote.Call(c.ctx, c.Client, c.ListActors, &adminv1.ListActorsRequest{Kind: kind, KeyPrefix: prefix, PageSize: suggestions})
	for _, actor := range list.GetActors() {
		if actor.GetKey() != "" {
			c.suggest(actorName(short, actor.GetKey()))
		}
	}
}

func suggestNodes(c *completion) {
	cluster, _ := c.cluster()
	for _, member := range cluster.GetMembers() {
		c.suggest(cobra.CompletionWithDesc(member.GetName(), stateName(member)))
	}
}
