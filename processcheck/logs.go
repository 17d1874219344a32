package processcheck

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/runtime/task/processlog"
	"github.com/cajun-go/cajun/state"
)

// Stored returns the open workflows and their dead letters in the state store of the program's options. Nodes may use the store meanwhile.
// It reads each actor that has stored work, but holds only a few in memory.
//
// PostgreSQL is opened for reading only, so it may be a standby, and the role needs no right to write. A data directory of cajunlocal must
// not be in use. A function of [cajun.WithStores] is called as it is, so it must not migrate a store that running nodes need.
func Stored() Logs {
	return Logs{func(ctx context.Context, c *check) error {
		return engine.ReadState(ctx, c.config, func(store state.Store) error { return readStore(ctx, store, c) })
	}}
}

func readStore(ctx context.Context, store state.Store, c *check) error {
	cluster, err := store.Cluster(ctx)
	if err != nil {
		return fmt.Errorf("the state store cannot be read: %w", err)
	}
	if cluster == "" {
		return errors.New("no cluster has ever used the state store: check its address, and the name of the cluster")
	}

	visitor := processlog.Visitor{Judge: c.judge, Done: func(l processlog.Log, err error) { c.note(l, "", err) }}
	for _, kind := range c.kinds {
		if err := processlog.ReadStore(ctx, store, kind, visitor); err != nil {
			return err
		}
	}
	return nil
}

// Files returns the workflows that cajuntest.CheckProcesses has recorded in a directory and below it, such as "testdata/processes".
// It leaves out the versions below oldest_version.
func Files(dir string) Logs {
	return Logs{func(ctx context.Context, c *check) error {
		return filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || filepath.Ext(path) != ".json" {
				return err
			}
			return readFile(ctx, path, c)
		})
	}}
}

func readFile(ctx context.Context, path string, c *check) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	file, logs, err := processlog.Decode(text)
	if err != nil {
		return fmt.Errorf("%s has no recorded workflows: %w", path, err)
	}

	methods, isHosted := c.methods[file.Kind]
	method := methods[file.Method]
	isRetired := method != nil && file.Version < method.Spec.Options.OldestVersion
	if !isHosted || isRetired {
		return nil
	}
	for _, l := range logs {
		verdict := c.judge(ctx, l)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		c.note(l, path, verdict)
	}
	return nil
}
