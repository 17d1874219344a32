package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	"github.com/cajun-go/cajun/internal/bulk/operator"
)

// importFlags are the flags of "cajun import".
type importFlags struct {
	importer.Options
	as        string
	isPreview bool
}

func newImport(g *globals) *cobra.Command {
	var f importFlags
	cmd := consent.Require(&cobra.Command{
		Use:   "import [KIND[/KEY]] FILE",
		Short: "Restore an export, or bulk load or repair data from CSV or JSON Lines",
		Long: `Import a file written by "cajun export". With an actor type (KIND), import CSV or JSON Lines from
another system instead. If FILE is -, read standard input.

The command validates the whole file, shows what it would change, and asks for confirmation. By
default it overwrites nothing. If it is interrupted, run the same command again to resume.

Imported timers, messages, queues and workflows are held until you run "cajun release".

In this command --key names a column, so pass the private key of a client certificate in
CAJUN_KEY. Requires the Bulk permission.`,
		Example: "  cajun import acme.jsonl --hidden --replace\n  cajun import acme.jsonl --as tenant/acme-test\n" +
			"  cajun import Customer customers.csv --key id\n  cajun import Customer payments.csv --key customer --rows payments\n" +
			"  cajun import Customer fixes.csv --key id --update",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 && len(args) != 2 {
				return errors.New("name a file of cajun export, or a kind and a file, as in: cajun import Customer customers.csv --key id")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			g.Key = os.Getenv("CAJUN_KEY") // the flag with this name is the column
			return explainImportError(cmd, g.run(f.run)(cmd, args))
		},
	})
	flags := cmd.Flags()
	flags.BoolVar(&f.Replace, "replace", false, "overwrite existing data; for an export, also delete actors of its home or type that are not in the file")
	flags.BoolVar(&f.Update, "update", false, "update existing data only, and only if it still matches the dry run and columns such as old:cents")
	flags.StringVar(&f.as, "as", "", "import a home or an actor under this `name`, such as tenant/acme-test")
	flags.StringVar(&f.Rows, "rows", "", "import the lines as rows of this `collection` instead of as state")
	flags.StringVar(&f.Call, "call", "", "call this `method` exactly once per line")
	flags.BoolVar(&f.Hidden, "hidden", false, "allow debug_redact fields (requires the permission for them)")
	flags.BoolVar(&f.isPreview, "preview", false, "dry run: validate the file and list each change")
	flags.BoolVar(&f.Again, "again", false, "start over even if an import of this file was interrupted or already made its calls; "+
		"resumes a CSV or JSON Lines import that also used --again")
	f.Table.Bind(flags)
	return cmd
}

// printableError is an error that can have texts of a file.
type printableError struct{ error }

func (e printableError) Error() string { return human.Printable(e.error.Error()) }
func (e printableError) Unwrap() error { return e.error }

// explainImportError prints the error of a cancellation, which other commands leave out. It says whether actors are still closed.
func explainImportError(cmd *cobra.Command, err error) error {
	if err == nil {
		return nil
	}
	err = (printableError{err})
	if cmd.Context().Err() != nil && errors.Is(err, context.Canceled) {
		fmt.Fprintln(cmd.ErrOrStderr(), "cajun:", err)
	}
	return err
}

// options resolves the names in the arguments and flags.
func (f *importFlags) options(s *session, args []string) (o importer.Options, err error) {
	o = f.Options
	o.Address = s.Host()
	for _, name := range []string{"as", "rows", "call"} {
		if flag := s.cmd.Flags().Lookup(name); flag.Changed && flag.Value.String() == "" {
			return o, fmt.Errorf("nothing was written, because --%s is empty", name)
		}
	}
	if len(args) == 2 {
		o.Kind, o.Actor, err = kindOrActor(s, args[0])
		if err != nil {
			return o, err
		}
	}
	if f.as != "" {
		cluster, err := s.cluster()
		if err != nil {
			return o, err
		}
		o.As, err = operator.ParseSelection(f.as, cluster.GetKinds())
		if err != nil {
			return o, fmt.Errorf("nothing was written: %w", err)
		}
	}
	last := time.Now()
	o.Report = func(p importer.Progress) {
		if time.Since(last) < progressInterval {
			return
		}
		last = time.Now()
		if p.Total > 0 {
			s.warn("%s: %d of %d", p.Phase, p.Done, p.Total)
		} else {
			s.warn("%s: %d", p.Phase, p.Done)
		}
	}
	o.Explain = s.Explain
	return o, nil
}

func (f *importFlags) run(s *session, args []string) (err error) {
	o, err := f.options(s, args)
	if err != nil {
		return err
	}
	in := s.cmd.InOrStdin()
	if name := args[len(args)-1]; name != "-" {
		file, err := os.Open(name)
		if err != nil {
			return fmt.Errorf("nothing was written: %w", err)
		}
		defer file.Close()
		in = file
	}
	output := &importOutput{out: s.out, isJSON: s.output == asJSON}
	if f.isPreview {
		o.Changes = output.printChange
	}
	checked, err := importer.Check(s.ctx, s.Client, in, o)
	if err != nil {
		return errors.Join(err, output.printFailure(err))
	}
	defer func() { err = errors.Join(err, checked.Close()) }()
	report := importReport{Preview: checked.Preview()}
	people := s.out
	if s.output == asJSON {
		people = s.cmd.ErrOrStderr()
		defer func() { err = errors.Join(err, output.printReport(report)) }()
	}
	printImportPreview(people, report.Preview, o, output.changes > 0)
	switch p := report.Preview; {
	case p.Refused > 0:
		return importer.ErrRefused
	case f.isPreview:
		return p.OutdatedError()
	case p.Created+p.Changed+p.Deleted+p.Calls == 0:
		_, err := fmt.Fprintln(people, "There is nothing to write.")
		return cmp.Or(p.OutdatedError(), err)
	}
	question := "Import this?"
	if len(report.Preview.LeftOut) > 0 {
		question = "A part of the file is left out, as listed above. Import the rest?"
	}
	if err := consent.AskUntilCancelled(s.cmd, consent.Text("%s", question)); err != nil {
		return err
	}
	result, err := checked.Apply(s.ctx)
	report.Result = &result
	printImportResult(people, result, cmp.Or(checked.Selection(), o.Kind), err == nil)
	return err
}

// printImportPreview prints a preview for people. isListed is true if all its changes are printed already.
func printImportPreview(out io.Writer, p importer.Preview, o importer.Options, isListed bool) {
	if isListed {
		fmt.Fprintln(out)
	}
	if p.Continues {
		fmt.Fprint(out, "This continues an interrupted import of the file. Its preview was:\n\n")
	}
	one := "actor"
	many := "actors"
	changed := "replace"
	if o.Kind != "" {
		one = "state"
		many = "states"
		changed = "change"
	}
	if o.Rows != "" {
		one = "row"
		many = "rows"
	}
	if p.Actors > 0 {
		fmt.Fprintf(out, "The file has %s and %s.\n", plural(p.Actors, "actor", "actors"), plural(p.Rows, "row", "rows"))
	} else if p.Refused == 0 {
		fmt.Fprintln(out, "The file has no lines with data.")
	}
	for _, c := range []struct {
		what  string
		count int64
	}{{"create", p.Created}, {changed, p.Changed}, {"delete", p.Deleted}, {"unchanged", p.Unchanged}, {"outdated", p.Outdated}} {
		if c.count > 0 {
			fmt.Fprintf(out, "  %-10s %s\n", c.what, plural(c.count, one, many))
		}
	}
	if p.Calls > 0 {
		fmt.Fprintf(out, "  %-10s %s\n", "call", plural(p.Calls, "time", "times"))
	}
	if p.Held > 0 {
		fmt.Fprintf(out, "  %-10s the timers, messages, queues and processes of %s\n", "hold", plural(p.Held, "actor", "actors"))
	}
	if len(p.Examples) > 0 && p.Refused == 0 && !isListed {
		fmt.Fprintln(out, "\nFor example:")
		for _, c := range p.Examples {
			fmt.Fprintf(out, "  %s\n", human.Clean(describeImportChange(c)))
		}
		if more := p.Created + p.Changed + p.Deleted + p.Calls - int64(len(p.Examples)); more > 0 && !p.Continues {
			fmt.Fprintf(out, "  and %d more: --preview lists all\n", more)
		}
	}
	printImportNotes(out, p.Notes)
	printImportProblems(out, "Outdated", p.OutdatedLines, p.Outdated)
	printImportProblems(out, "Refused", p.Refusals, p.Refused)
}

func describeImportChange(c importer.Change) string {
	text := c.Action + " " + actorName(c.Kind, c.Key)
	if c.Line > 0 {
		text += fmt.Sprintf(" (line %d)", c.Line)
	}
	var fields []string
	for _, f := range c.Fields {
		if c.Action == "change" {
			fields = append(fields, fmt.Sprintf("%s %s -> %s", f.Name, cmp.Or(f.Old, "(none)"), cmp.Or(f.New, "(none)")))
		} else {
			fields = append(fields, f.Name+" "+f.New)
		}
	}
	if fields == nil {
		return text
	}
	return text + ": " + strings.Join(fields, ", ")
}

func printImportNotes(out io.Writer, notes []string) {
	if len(notes) > 0 {
		fmt.Fprintln(out)
	}
	for _, note := range notes {
		fmt.Fprintln(out, human.Clean(note))
	}
}

func printImportProblems(out io.Writer, title string, problems []importer.Problem, all int64) {
	if all > 0 {
		fmt.Fprintf(out, "\n%s:\n", title)
	}
	for _, p := range problems {
		fmt.Fprintf(out, "  %s\n", human.Clean(p.String()))
	}
	if more := all - int64(len(problems)); more > 0 {
		fmt.Fprintf(out, "  and %d more\n", more)
	}
}

func printImportResult(out io.Writer, r importer.Result, selection string, isComplete bool) {
	fmt.Fprintln(out)
	atLeast := ""
	if r.IsPartial {
		atLeast = "at least "
	}
	switch {
	case r.Calls > 0 && r.Earlier > 0:
		fmt.Fprintf(out, "Made %s%s, %d of them in an earlier import of the file.\n", atLeast, plural(r.Calls, "call", "calls"), r.Earlier)
	case r.Calls > 0:
		fmt.Fprintf(out, "Made %s%s.\n", atLeast, plural(r.Calls, "call", "calls"))
	case r.Earlier > 0:
		fmt.Fprintf(out, "The interrupted import had finished %s%s. These were left as they are now, and this run has changed %s%s.\n", atLeast,
			plural(r.Earlier, "actor", "actors"), atLeast, plural(r.Written+r.Deleted-r.Earlier, "actor", "actors"))
	default:
		if r.Written+r.Unchanged > 0 {
			fmt.Fprintf(out, "Imported %s%s.\n", atLeast, plural(r.Written+r.Unchanged, "actor", "actors"))
		}
		if r.Deleted > 0 {
			fmt.Fprintf(out, "Deleted %s%s.\n", atLeast, plural(r.Deleted, "actor", "actors"))
		}
	}
	if r.Held > 0 && !isComplete { // a release would give up a restore
		fmt.Fprintf(out, "The work of %s is held. Do not release it before the import is complete.\n", plural(r.Held, "actor", "actors"))
	} else if r.Held > 0 {
		fmt.Fprintf(out, "The work of %s is held, such as that of %s. Look at it with cajun waiting and cajun show, and then run: cajun release %s\n",
			plural(r.Held, "actor", "actors"), human.Clean(strings.Join(r.HeldActors, ", ")), human.Clean(selection))
	}
	if len(r.LeftOut) > 0 {
		fmt.Fprintln(out, "\nThese parts of the file were left out:")
	}
	for _, part := range r.LeftOut {
		fmt.Fprintf(out, "  %s\n", human.Clean(part))
	}
	printImportNotes(out, r.Notes)
	printImportProblems(out, "Failed", r.Problems, r.Failed)
}
