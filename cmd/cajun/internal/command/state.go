package command

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/dustin/go-humanize"
	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/storecopy"
	"github.com/cajun-go/cajun/internal/cluster/pause"
)

func newState() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "state",
		Short: "Verify or copy the data of a stopped cluster",
		Args:  cobra.NoArgs,
		RunE:  func(cmd *cobra.Command, _ []string) error { return cmd.Help() }, // without it, an unknown subcommand succeeds
	}
	cmd.AddCommand(newStateCopy(), newStateCheck())
	return cmd
}

func newStateCheck() *cobra.Command {
	var cluster string
	var paused bool
	cmd := &cobra.Command{
		Use:   "check URL",
		Short: "Read all data of a stopped cluster and print record counts and a checksum",
		Long: `Read all data of a stopped cluster and print record counts and a checksum (hash). Stores with
the same contents have the same hash. Run it after a restore, before starting the first node: it
also waits until the records of the old nodes have expired.

With --pause, the nodes that start next fire no timers and deliver no async messages, so you can
test the restored data without side effects on other systems. "cajun resume" ends the pause.

URL has the same format as in "cajun state copy", so it can also be a data directory.`,
		Example: "  cajun state check postgres://cajun@127.0.0.1/app",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if paused {
				if err := consent.Ask(cmd, consent.Text("Pause the timers and stored messages of cluster %s?", cluster)); err != nil {
					return err
				}
			}
			stores, err := storecopy.Open(cmd.Context(), args[0], cluster, true)
			if err != nil {
				return err
			}
			defer stores.Close()
			p := &progress{w: cmd.ErrOrStderr()}
			sum, err := storecopy.Check(cmd.Context(), stores, cluster, p.show)
			if err != nil {
				return err
			}
			fmt.Fprintln(cmd.OutOrStdout(), describe(sum))
			explainCounts(cmd, sum)
			if paused {
				if err := pause.Begin(cmd.Context(), stores.State); err != nil {
					return err
				}
				fmt.Fprintln(cmd.OutOrStdout(), "timers and stored messages are paused until cajun resume")
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&cluster, "cluster", storecopy.DefaultCluster, "cluster `name`")
	cmd.Flags().BoolVar(&paused, "pause", false, "pause the cluster's timers and async messages")
	return consent.Require(cmd)
}

func newStateCopy() *cobra.Command {
	var from, to, cluster string
	homes := make(homeFlag)
	cmd := &cobra.Command{
		Use:   "copy --from URL --to URL",
		Short: "Migrate a stopped cluster to another store, or repartition it by home",
		Long: `Copy the metadata and state of a stopped cluster to an empty store. The command then reads the
copy back and verifies its counts and hashes against the source. The source data is not modified.

A store address is the data directory of an embedded store (package cajunlocal), or a URL:
  ./data
  postgres://user@host/database?sslmode=verify-full
  etcd://user:password@host1:2379,host2:2379?cacert=ca.pem&cert=client.pem&key=client-key.pem

For PostgreSQL, any connection string that works for a node works here, even through a connection
pooler. You can pass the password in PGPASSWORD. If the application uses cajunpg.WithSchema, set
the "schema" parameter.

Stop all nodes first, and start them on the new store only after the copy succeeds. After an
error, empty the target and start over. A source data directory is finally marked with a file
named "copied", so that no node starts on its stale data by accident.

--home sets the home option (the partition key) of an actor type (kind) and moves its actors to
the shards of their homes. After that, only an application with this option can host the type in
the target. The command fails if such an actor has undelivered messages, or if an index build or
a refresh of the type is incomplete.`,
		Example: `  cajun state copy --from data --to "$DATABASE_URL"
  cajun state copy --from etcd://127.0.0.1:2379 --to postgres://cajun@127.0.0.1/app
  cajun state copy --from "$OLD_URL" --to "$NEW_URL" --home billing.v1.Invoice=tenant`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := consent.Ask(cmd, consent.Text("Copy cluster %s into the store of --to?", cluster)); err != nil {
				return err
			}
			ctx := cmd.Context()
			source, err := storecopy.Open(ctx, from, cluster, true)
			if err != nil {
				return fmt.Errorf("--from: %w", err)
			}
			defer source.Close()
			target, err := storecopy.Open(ctx, to, cluster, false)
			if err != nil {
				return fmt.Errorf("--to: %w", err)
			}
			defer target.Close()
			p := &progress{w: cmd.ErrOrStderr()}
			sum, err := storecopy.Cluster(ctx, source, target, cluster, homes, p.show)
			if err != nil && ctx.Err() != nil {
				fmt.Fprintln(cmd.ErrOrStderr(), "The copy was interrupted, and no node starts on a part of it. Empty the target, and copy again.")
			}
			if err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "copied and compared: %s\n", describe(sum))
			explainCounts(cmd, sum)
			for _, kind := range slices.Sorted(maps.Keys(homes)) {
				fmt.Fprintf(cmd.OutOrStdout(), "%s needs the option home: %q in the target\n", kind, homes[kind])
			}
			return nil
		},
	}
	f := cmd.Flags()
	f.StringVar(&from, "from", "", "source store `URL` or data directory")
	f.StringVar(&to, "to", "", "target store `URL` or data directory (must be empty)")
	f.StringVar(&cluster, "cluster", storecopy.DefaultCluster, "cluster `name`")
	f.Var(homes, "home", "set an actor type's home option, as `KIND=OPTION` with the full type name (repeatable)")
	_ = cmd.MarkFlagRequired("from") // fails only for an unknown flag
	_ = cmd.MarkFlagRequired("to")
	return consent.Require(cmd)
}

// homeFlag is the value of the flag --home: the option for names of kinds.
type homeFlag map[string]string

func (homeFlag) String() string { return "" }
func (homeFlag) Type() string   { return "KIND=OPTION" }

func (h homeFlag) Set(text string) error {
	kind, option, _ := strings.Cut(text, "=")
	switch {
	case kind == "" || option == "":
		return errors.New("write KIND=OPTION, such as billing.v1.Invoice=tenant")
	case cmp.Or(h[kind], option) != option:
		return errors.New("the kind has another option already")
	}
	h[kind] = option
	return nil
}

// progress prints the state of a copy at most every two seconds.
type progress struct {
	w    io.Writer
	mu   sync.Mutex
	last time.Time
}

func (p *progress) show(step string, s storecopy.Sum) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if now := time.Now(); now.Sub(p.last) >= 2*time.Second {
		if !p.last.IsZero() {
			fmt.Fprintf(p.w, "%s: %s\n", step, describe(s))
		}
		p.last = now
	}
}

func describe(s storecopy.Sum) string {
	return fmt.Sprintf("%s actors, %s rows, %s index entries, %s in %s shards, hash %016x", humanize.Comma(s.Actors),
		humanize.Comma(s.Rows), humanize.Comma(s.IndexEntries), humanize.IBytes(uint64(s.Bytes)), humanize.Comma(s.Shards),
		s.Hash[0])
}

// explainCounts says why the counts of describe are higher than a user expects. Scripts compare the standard output, so it is not there.
func explainCounts(cmd *cobra.Command, s storecopy.Sum) {
	if s.OwnEntries > 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "These counts include Cajun's own records, such as schemas, stored replies and timers. "+
			"Your actors with a state: %s.\n", humanize.Comma(s.OwnEntries))
	}
}
