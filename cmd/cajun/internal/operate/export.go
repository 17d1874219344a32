package operate

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	"github.com/dustin/go-humanize"
	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/storecopy"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/homeclient"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/spread"
)

// exporting is one invocation of cajun export.
type exporting struct {
	from          []string
	cluster, file string
	withHidden    bool
}

func newExport(g *globals) *cobra.Command {
	e := new(exporting)
	cmd := &cobra.Command{
		Use:   "export OPTION/NAME | KIND[,KIND...] | KIND/KEY",
		Short: "Export a home, actor types or one actor to a file",
		Long: `Export a home (such as a tenant), actor types (kinds) or one actor as JSON Lines: state, rows,
audit logs, timers, messages, queues, workflows, dead letters and idempotency keys. Each actor is
a consistent snapshot. For a restore, export all types that call or message each other to one file.

With --from, the command reads a store directly, such as a restored backup, and needs no running
node. All actors in a database then come from one snapshot. The address has the same format as in
"cajun state copy".

Without --hidden, the file omits debug_redact fields, step results and application headers. Such
a file cannot replace existing data, and work that needs these values is not imported.

With --file, the output goes to FILE.part, which is renamed to FILE when the export is complete.
An existing FILE is never overwritten. The command fails if nothing matches or stored data is
corrupt.`,
		Example: `  cajun export tenant/acme --hidden --file acme.jsonl
  cajun export Customer/acme/17
  cajun export Customer,Invoice --from "$RESTORED_DATABASE" --hidden --file billing.jsonl`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return errors.New("name one home, kind or actor, such as tenant/acme, Customer or Customer/acme/17. Put commas between several kinds")
			}
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(e.from) > 0 {
				return e.run(cmd, args[0], func(out io.Writer) error { return e.fromStore(cmd.Context(), args[0], out, cmd.ErrOrStderr()) })
			}
			if cmd.Flags().Changed("cluster") {
				return errors.New("--cluster names the cluster in the store of --from: add that, or use --addr for a running cluster")
			}
			return g.run(func(s *session, _ []string) error {
				return e.run(cmd, args[0], func(out io.Writer) error { return e.fromCluster(s, args[0], out) })
			})(cmd, args)
		},
	}
	f := cmd.Flags()
	f.StringArrayVar(&e.from, "from", nil, "read directly from this store `URL` or data directory (repeat for multiple databases, in order)")
	f.StringVar(&e.cluster, "cluster", storecopy.DefaultCluster, "cluster `name` in the --from store")
	f.BoolVar(&e.withHidden, "hidden", false, "include debug_redact fields (required for a restore)")
	f.StringVar(&e.file, "file", "", "write to a new `file`, created only if the export completes")
	return cmd
}

// run gives write its output, and reports the progress.
func (e *exporting) run(cmd *cobra.Command, name string, write func(io.Writer) error) (err error) {
	t := &exportTally{out: cmd.OutOrStdout(), report: cmd.ErrOrStderr(), reported: time.Now()}
	if cmd.Flags().Changed("file") {
		err = writeNewFile(e.file, func(file io.Writer) error {
			t.out = file
			return write(t)
		})
	} else {
		err = write(t)
		if err != nil && t.bytes > 0 {
			fmt.Fprintf(t.report, "Stopped after %s. The output has no end mark, so no import takes it.\n", t)
		}
	}
	if errors.Is(err, export.ErrEmpty) {
		return fmt.Errorf("nothing was exported, because %s has no actors: check its name, also the upper and lower case", human.Clean(name))
	}
	if err != nil {
		return err
	}
	fmt.Fprintf(t.report, "Exported %s of %s.\n", t, human.Clean(name))
	if t.lacks && !e.withHidden {
		fmt.Fprintln(t.report, "The export lacks hidden values, so it cannot replace data. For a restore, export with --hidden.")
	}
	return nil
}

// writeNewFile creates a file that exists only after write has succeeded.
func writeNewFile(name string, write func(io.Writer) error) error {
	checkNew := func() error {
		if _, err := os.Lstat(name); err == nil || name == "" {
			return fmt.Errorf("nothing was exported, because the file %q exists or has no name: choose another name", name)
		}
		return nil
	}
	if err := checkNew(); err != nil {
		return err
	}
	part, err := os.OpenFile(name+homeclient.PartSuffix, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("nothing was exported: %w: remove it, unless another export still writes it", err)
	} else if err != nil {
		return fmt.Errorf("nothing was exported: %w", err)
	}
	err = write(part)
	if err == nil {
		err = errors.Join(part.Sync(), checkNew())
	}
	err = errors.Join(err, part.Close())
	if err != nil {
		return errors.Join(err, os.Remove(part.Name()))
	}
	return os.Rename(part.Name(), name)
}

func (e *exporting) fromCluster(s *session, name string, out io.Writer) error {
	of, err := s.selection(name)
	if err != nil {
		return err
	}
	stream, err := s.Export(s.ctx, &adminv1.ExportRequest{Selection: of, WithHidden: e.withHidden})
	if err != nil {
		return s.Explain(err)
	}
	defer stream.Close()
	const endMark, endBytes = "\n{\"type\":\"end\"", 128
	for tail := []byte(nil); ; {
		part, err := stream.Receive()
		if errors.Is(err, io.EOF) && bytes.Contains(tail, []byte(endMark)) && bytes.HasSuffix(tail, []byte("\n")) { // a broken connection has that error, too
			return nil
		}
		if err != nil {
			return s.Explain(err)
		}
		if _, err := out.Write(part.GetData()); err != nil {
			return err
		}
		tail = append(tail, part.GetData()...)
		tail = append(tail[:0], tail[max(0, len(tail)-endBytes):]...)
	}
}

func (e *exporting) fromStore(ctx context.Context, name string, out, report io.Writer) error {
	var all []state.Store
	var sources []*storecopy.Stores
	for _, address := range e.from {
		stores, err := storecopy.OpenState(ctx, address, e.cluster)
		if err != nil {
			return fmt.Errorf("--from: %w", err)
		}
		defer stores.Close()
		all = append(all, stores.State)
		sources = append(sources, stores)
	}
	store := spread.New(all...)
	if err := store.Check(ctx); err != nil { // otherwise the actors of a further database would be missing unnoticed
		return fmt.Errorf("nothing was exported: check --cluster, and give --from for each database of the cluster in their order: %w", err)
	}
	kinds, err := placement.StoredKinds(ctx, store)
	if err != nil {
		return err
	}
	var named []*adminv1.Kind
	for _, kind := range kinds {
		named = append(named, &adminv1.Kind{Name: kind.Identity, Names: kind.Names, Home: kind.Home})
	}
	of, err := operator.ParseSelection(name, named)
	if err != nil {
		return err
	}
	options := export.Options{WithHidden: e.withHidden, AtOneMoment: true, Time: func() time.Time { return timeOfData(sources, report) }}
	return export.Write(ctx, store, of, options, out)
}

// timeOfData returns the time up to which all databases have their commits, and warns of each standby.
func timeOfData(sources []*storecopy.Stores, report io.Writer) time.Time {
	oldest := time.Now()
	for i, source := range sources {
		replayed, isStandby := source.Replayed()
		if !isStandby {
			continue
		}
		fmt.Fprintf(report, "Warning: database %d of --from is a standby, so the export can lack commits after %s. "+
			"To refuse a standby, add target_session_attrs=primary to the address.\n", i+1, replayed.UTC().Format(time.RFC3339))
		if replayed.Before(oldest) {
			oldest = replayed
		}
	}
	return oldest
}

// exportTally passes an export on, and counts it.
type exportTally struct {
	out, report   io.Writer
	reported      time.Time
	actors, bytes int
	// lacks is true if a line names something that is left out. tail has the latest bytes, because a text can span two writes.
	lacks bool
	tail  []byte
}

func (t *exportTally) Write(p []byte) (int, error) {
	const actor, lacks = "\n{\"type\":\"actor\"", `,"lacks":["`
	text := append(t.tail, p...)
	t.actors, t.lacks = t.actors+bytes.Count(text, []byte(actor)), t.lacks || bytes.Contains(text, []byte(lacks))
	t.tail, t.bytes = append(text[:0], text[max(0, len(text)-len(actor)+1):]...), t.bytes+len(p)
	if time.Since(t.reported) >= progressInterval {
		t.reported = time.Now()
		fmt.Fprintf(t.report, "Exported %s so far\n", t)
	}
	return t.out.Write(p)
}

func (t *exportTally) String() string {
	return plural(t.actors, "actor", "actors") + " in " + humanize.IBytes(uint64(t.bytes))
}
