package operate

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func newShow(g *globals) *cobra.Command {
	var rows rowFlags
	cmd := &cobra.Command{
		Use:   "show KIND/KEY [COLLECTION]",
		Short: "Inspect an actor's state, rows, calls, messages and timers",
		Long: `Show an actor's state, current activity, recent calls, queues, workflows, async messages, timers,
and the first rows of its collections. The actor does not have to be in memory, and the command
does not activate it. Fields with debug_redact are omitted from state and rows.

With COLLECTION, show only that collection's rows, in key order. CSV output includes all rows
unless you set --limit. It is read page by page, so it is not a consistent snapshot.`,
		Example: "  cajun show Account/acc-003\n  cajun show Account/acc-003 -o json | jq '.stateJson | fromjson'\n" +
			"  cajun show Room/go messages --descending --from 5000\n  cajun show Room/go messages -o csv > messages.csv",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 2 {
				args = args[:1]
			}
			return oneActor(cmd, args)
		},
		ValidArgsFunction: g.complete(suggestActors),
		RunE: g.runOnActor(func(s *session, kind, key string, args []string) error {
			if len(args) == 2 {
				return rows.print(s, kind, key, args[1])
			}
			if rows.isWanted(s) {
				return errors.New("these flags are for rows: name a collection, as in: cajun show Room/go messages")
			}
			actor, err := s.actor(kind, key)
			if actor == nil {
				return cmp.Or(err, unknownActor(kind, key))
			}
			if s.output == asJSON {
				return printJSON(s.out, actor)
			}
			if err := printActor(s.out, s.clock(), actor, key, holdOf(s, kind, key)); err != nil {
				return err
			}
			return printCollections(s, kind, key, actor.GetCollections())
		}),
	}
	rows.add(cmd)
	return cmd
}

func printActor(out io.Writer, c clock, r *adminv1.GetActorResponse, key, hold string) error {
	a := r.GetActor()
	c.isHeld = hold != ""
	now := "not in memory"
	if a.GetInMemory() {
		now = activity(a)
	}
	if a.GetQueued() > 0 {
		now += fmt.Sprintf("; %s, the oldest for %s", plural(a.GetQueued(), "call waits", "calls wait"),
			age(a.GetWaitingSince()))
	}
	replies := plural(r.GetRememberedCalls(), "reply", "replies")
	if r.GetMayRememberMore() {
		replies = "at least " + replies
	}
	for _, line := range [][2]string{
		{"Actor", actorName(a.GetKind(), key)},
		{"Node", fmt.Sprintf("%s (shard %d)", cmp.Or(a.GetNode(), "none"), a.GetShard())},
		{"Now", now},
		{"Held", hold},
		{"Error", latestError(a)},
		{"Version", fmt.Sprintf("%d (%s kept to deduplicate retries)", r.GetVersion(), replies)},
	} {
		if line[1] != "" {
			fmt.Fprintf(out, "%-9s%s\n", line[0]+":", human.Clean(line[1]))
		}
	}
	state := "none, or you may not see it"
	if r.GetStateJson() != "" {
		state = human.Printable(pretty(r.GetStateJson()))
	}
	fmt.Fprintf(out, "\nState:\n  %s\n", state)
	for _, part := range []struct {
		title string
		rows  *human.Table
	}{
		{"Latest calls", callTable(r.GetRecentCalls())},
		{"Queues", queueTable(r.GetQueues()).WithoutFirst()},
		{"Workflows", c.processTable(r.GetProcesses())},
		{"Timers", c.timerTable(r.GetTimers()).WithoutFirst()},
		{"Received messages, not yet handled", c.messageTable(r.GetReceived()).WithoutFirst()},
		{"Sent messages, not yet delivered", c.messageTable(r.GetSent())},
		{"Dead letters", c.deadTable(r.GetDeadLetters()).WithoutFirst()},
	} {
		if part.rows.Len() == 0 {
			continue
		}
		fmt.Fprintf(out, "\n%s:\n", part.title)
		if err := part.rows.Print(out, "  "); err != nil {
			return err
		}
	}
	if more := deadCount(r) - uint64(len(r.GetDeadLetters())); more > 0 {
		fmt.Fprintf(out, "  and %d more: cajun dead lists them.\n", more)
	}
	if r.GetEarlierProcesses() != "" {
		fmt.Fprintf(out, "\nThe actor has earlier workflows: cajun processes lists them.\n")
	}
	return nil
}

// pretty returns JSON with line breaks, indented by 2 spaces.
func pretty(text string) string {
	var b bytes.Buffer
	if err := json.Indent(&b, []byte(text), "  ", "  "); err != nil {
		return text
	}
	return b.String()
}

func callTable(calls []*adminv1.RecentCall) *human.Table {
	t := human.NewTable("METHOD", "BEGAN", "WAITED", "TOOK", "CALLER", "RESULT")
	for _, c := range calls {
		result := c.GetCode()
		if c.GetError() != "" {
			result += ": " + c.GetError()
		}
		t.Row(c.GetMethod(), age(c.GetBegan())+" ago", human.Duration(c.GetWaited().AsDuration()),
			human.Duration(c.GetTook().AsDuration()), c.GetCaller(), result)
	}
	return t
}

func (c clock) messageTable(messages []*adminv1.StoredMessage) *human.Table {
	t := human.NewTable("TO", "METHOD", "ATTEMPTS", "NEXT ATTEMPT", "ERROR")
	for _, m := range messages {
		to := actorName(m.GetKind(), m.GetKey())
		if m.GetReceivers() != "" {
			to = fmt.Sprintf("%s: %s, %d done", m.GetKind(), m.GetReceivers(), m.GetPassed())
		}
		if m.GetId() != 0 {
			to += fmt.Sprintf(", ID %d", m.GetId())
		}
		t.Row(to, m.GetMethod(), fmt.Sprint(m.GetAttempts()),
			strings.Replace(c.until(m.GetNextAttempt()), "overdue for", "since", 1), m.GetError())
	}
	return t
}
