package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/dustin/go-humanize"
	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/homeclient"
)

// progressInterval is the time between two lines about the progress of the work on a home.
const progressInterval = 2 * time.Second

func newHome(g *globals) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "home",
		Short: "Show, export or delete all actors of a home, such as a tenant",
		Long: `Show, export or delete all actors of a home. A home is a partition key that co-locates actors,
such as those of one tenant.

In tenant/acme, "tenant" is the home option of the actor types and "acme" is the home. Its actors
have the key acme or a key that starts with acme/.`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() }, // without it, an unknown subcommand succeeds
	}
	cmd.AddCommand(newHomeShow(g), newHomeExport(g), newHomeDelete(g))
	return cmd
}

// oneHome accepts one argument, OPTION/NAME. The name is written like the key of an actor.
func oneHome(_ *cobra.Command, args []string) error {
	if len(args) == 1 {
		if _, name, err := splitActor(args[0]); err == nil && !strings.Contains(name, "/") {
			return nil
		}
	}
	return errors.New("name one home as OPTION/NAME, such as tenant/acme: the name is not empty, and has no slash")
}

// homeSession is one invocation of a command about a home.
type homeSession struct {
	*session
	home homeclient.Home
	// title is the home as people write it.
	title string
}

// runOnHome is run for a command whose argument is OPTION/NAME.
func (g *globals) runOnHome(do func(s homeSession) error) func(*cobra.Command, []string) error {
	return g.run(func(s *session, args []string) error {
		option, name, err := splitActor(args[0])
		if err != nil {
			return err
		}
		return do(homeSession{s, homeclient.Home{Service: homeCalls{s.Client}, Option: option, Name: name}, human.Clean(actorName(option, name))})
	})
}

// reporting returns the home with lines about the progress. Short work has none.
func (s homeSession) reporting(done string) homeclient.Home {
	last := time.Now()
	s.home.Report = func(p homeclient.Progress) {
		if time.Since(last) >= progressInterval {
			last = time.Now()
			s.warn("%s %s so far", done, describeProgress(p))
		}
	}
	return s.home
}

// noActors returns the error of a command whose home is probably mistyped.
func (s homeSession) noActors(verb string) error {
	return fmt.Errorf("nothing was %s, because %s has no actors: check its name, also the upper and lower case", verb, s.title)
}

func describeProgress(p homeclient.Progress) string {
	text := plural(int(p.Actors), "actor", "actors")
	if p.Bytes > 0 {
		text += " in " + humanize.IBytes(uint64(p.Bytes))
	}
	if p.Messages > 0 {
		text += ", and waited for " + plural(int(p.Messages), "stored message", "stored messages")
	}
	return text
}

// homeCalls gives each request the time limit and the errors of the command.
type homeCalls struct{ c *remote.Client }

func (h homeCalls) GetHome(ctx context.Context, r *adminv1.GetHomeRequest) (*adminv1.GetHomeResponse, error) {
	return remote.Call(ctx, h.c, h.c.GetHome, r)
}

func (h homeCalls) ExportHome(ctx context.Context, r *adminv1.ExportHomeRequest) (*adminv1.ExportHomeResponse, error) {
	return remote.Call(ctx, h.c, h.c.ExportHome, r)
}

func (h homeCalls) DeleteHome(ctx context.Context, r *adminv1.DeleteHomeRequest) (*adminv1.DeleteHomeResponse, error) {
	return remote.Change(ctx, h.c, h.c.DeleteHome, r)
}

func newHomeShow(g *globals) *cobra.Command {
	return &cobra.Command{
		Use:   "show OPTION/NAME",
		Short: "Show where a home is placed and what its actors store",
		Long: `Show a home's database and, for each actor type (kind), its node and what its actors store. The
command reads every actor of the home without activating any.`,
		Example:           "  cajun home show tenant/acme",
		Args:              oneHome,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              g.runOnHome(printHome),
	}
}

func printHome(s homeSession) error {
	home, err := s.reporting("Counted").Show(s.ctx)
	if err != nil {
		return err
	}
	sum := sumOf(home)
	database := ""
	if sum.GetActors()+sum.GetTraces() == 0 {
		return s.printMiss(home, s.noActors("found"))
	}
	if s.output == asJSON {
		return printJSON(s.out, home)
	}
	if home.GetDatabases() > 1 {
		database = fmt.Sprintf(", database %d of %d", home.GetDatabase(), home.GetDatabases())
	}
	fmt.Fprintf(s.out, "Home %s: %s, shard %d%s\n\n", s.title, plural(int(sum.GetActors()), "actor", "actors"), home.GetShard(), database)
	kinds := human.NewTable("KIND", "NODE", "ACTORS", "IN MEMORY", "STATES", "WITH ROWS", "WITH HISTORY", "TIMERS", "MESSAGES", "QUEUED",
		"PROCESSES", "DEAD")
	for _, k := range home.GetKinds() {
		kinds.Row(k.GetKind(), cmp.Or(k.GetNode(), "(no host)"), count(k.GetActors()), count(k.GetInMemory()), humanize.IBytes(k.GetStateBytes()),
			count(k.GetWithRows()), count(k.GetWithHistory()), count(k.GetTimers()), count(k.GetMessages()), count(k.GetQueued()),
			count(k.GetProcesses()), count(k.GetDeadLetters()))
	}
	if err := kinds.Print(s.out, ""); err != nil || sum.GetTraces() == 0 {
		return err
	}
	_, err = fmt.Fprintf(s.out, "\nThe store also has tombstones of %s. They stay for about a day, because calls may be repeated.\n",
		plural(int(sum.GetTraces()), "deleted or empty actor", "deleted or empty actors"))
	return err
}

// sumOf returns the numbers of all kinds together.
func sumOf(home *adminv1.GetHomeResponse) *adminv1.HomeKind {
	sum := new(adminv1.HomeKind)
	for _, k := range home.GetKinds() {
		homeclient.Add(sum, k)
	}
	return sum
}

func newHomeExport(g *globals) *cobra.Command {
	var file string
	cmd := &cobra.Command{
		Use:   "export OPTION/NAME",
		Short: "Export all data of a home as JSON Lines",
		Long: `Write one JSON line for each actor of a home, and for each of its rows, audit log entries, timers,
messages, queue elements, workflows and dead letters. Fields and collections with debug_redact are
listed by name only. The export is not a consistent snapshot, so first stop requests to the home
and pause its queues.

With --file, the output goes to FILE.part, which is renamed to FILE when the export is complete.
An existing FILE is never overwritten.

Unreadable data produces a line with an "error" field, and the command fails at the end. It also
fails if the home has no actors.`,
		Example:           "  cajun home export tenant/acme --file acme.jsonl",
		Args:              oneHome,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              g.runOnHome(func(s homeSession) error { return exportHome(s, file) }),
	}
	cmd.Flags().StringVar(&file, "file", "", "write to a new `file`, created only if the export completes")
	return cmd
}

func exportHome(s homeSession, file string) (err error) {
	var done homeclient.Progress
	s.home.IfEmpty = s.noActors("exported")
	if home := s.reporting("Exported"); s.cmd.Flags().Changed("file") {
		done, err = home.ExportFile(s.ctx, file)
	} else {
		done, err = home.Export(s.ctx, s.out)
	}
	switch {
	case err == nil:
		s.warn("Exported %s of %s.", describeProgress(done), s.title)
	case done.Bytes > 0 && !errors.Is(err, homeclient.ErrUnreadable):
		s.warn("Stopped after %s; the export is incomplete.", describeProgress(done))
	}
	return err
}

func newHomeDelete(g *globals) *cobra.Command {
	return consent.Require(&cobra.Command{
		Use:   "delete OPTION/NAME",
		Short: "Delete all actors of a home",
		Long: `Delete every actor of a home, as "cajun delete" does. This cannot be undone. Stop requests to the
home first, because any call recreates its actor.

The actors' pending async messages are still delivered. The command waits for them and deletes any
actors that they create in the home. It succeeds once the home is empty. If it is interrupted, run
it again to delete the rest.`,
		Example:           "  cajun home delete tenant/acme",
		Args:              oneHome,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              g.runOnHome(deleteHome),
	})
}

func deleteHome(s homeSession) error {
	err := consent.Ask(s.cmd, func() (string, error) {
		home, err := s.reporting("Counted").Show(s.ctx)
		sum := sumOf(home)
		return fmt.Sprintf("Delete %s of %s with their states and rows, %s, %s, %s and %s? This cannot be undone.",
			plural(int(sum.GetActors()), "actor", "actors"), s.title, plural(int(sum.GetTimers()), "timer", "timers"),
			plural(sum.GetQueued(), "element of a queue", "elements of queues"),
			plural(int(sum.GetProcesses()), "process", "processes"), plural(int(sum.GetDeadLetters()), "dead letter", "dead letters")), err
	})
	if err != nil {
		return err
	}
	done, err := s.reporting("Deleted").Delete(s.ctx)
	reply := &adminv1.DeleteHomeResponse{Deleted: uint64(done.Actors)}
	switch {
	case err != nil && done.Actors > 0:
		s.warn("Stopped after at least %s; the same command deletes the rest.", plural(int(done.Actors), "actor", "actors"))
		return err
	case err != nil:
		return err
	case done.Actors == 0: // the tombstones of the actors tell a repeated command from a wrong name
		if home, err := s.home.Show(s.ctx); err != nil || sumOf(home).GetTraces() == 0 {
			return cmp.Or(err, s.noActors("deleted"))
		}
		return s.print(reply, "%s has no actors, so there was nothing to delete.\n", s.title)
	}
	return s.print(reply, "Deleted %s. %s has none left.\n", describeProgress(done), s.title)
}
