// Package cajunlocal is an embedded store for a single node. It keeps all data in a directory, so the program needs no database server.
//
//	node, err := cajun.Start(ctx, cajunlocal.With("data"), bankv1cajun.HostAccount(newAccount))
//
// The node runs an etcd server in its own process. Only programs that import this package link that server. When you need more nodes, or
// SQL, the command "cajun state copy" migrates the data directory to PostgreSQL or etcd. See docs/stores.md#a-folder.
package cajunlocal

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/readonly"
	"github.com/cajun-go/cajun/internal/store/etcdfolder"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
)

// With stores the metadata and the actors' state in the data directory dir. A change is on disk before its call returns, so it survives a
// crash of the program. The next start does not wait for the lease of the crashed node.
//
// Start creates the directory. Only its owner can read the data, and git ignores it. The server opens no port, and neither does the node
// without an option such as [cajun.WithListen]. The node's lease never expires, regardless of [cajun.WithLeaseTTL], so the node continues
// after any pause of the process, such as a breakpoint.
//
// Start fails immediately if another node is using the directory, or if the directory is incomplete. It also fails after "cajun state copy"
// has copied the directory, because the node would use stale states, and would run the copied timers and messages a second time.
//
//go:noinline // see "Compile time" in docs/architecture.md
func With(dir string) cajun.Option {
	owns := extend.WithConfig(func(c *engine.Config) error {
		c.OwnsStores = true
		return nil
	})
	return cajun.Options(owns, cajun.WithStores(func(ctx context.Context, cluster string, log *slog.Logger) (metadata.Store, state.Store,
		func() error, error) {
		if readonly.Is(ctx) && !etcdfolder.HasData(dir) {
			return nil, nil, nil, fmt.Errorf("cajunlocal: %s is no data directory: check its path", dir)
		}
		folder, err := etcdfolder.Open(ctx, dir, log)
		if err != nil {
			return nil, nil, nil, fmt.Errorf("cajunlocal: %w", err)
		}
		if etcdfolder.IsCopied(dir) {
			return nil, nil, nil, errors.Join(fmt.Errorf("cajunlocal: the data directory %s was copied to another store, so it may be outdated: "+
				"start the program with that store. To use the directory anyway, delete the file %s",
				dir, etcdfolder.Mark(dir)), folder.Close())
		}
		records, err := etcdstate.New(folder.Client.Client, "/cajun/"+cluster+"/")
		if err != nil {
			return nil, nil, nil, errors.Join(err, folder.Close())
		}
		meta := etcdmeta.New(folder.Client.Client)
		return meta, records, func() error { return errors.Join(records.Close(), meta.Close(), folder.Close()) }, nil
	}))
}

// RequireCopied makes Start fail if the data directory dir has data that "cajun state copy" has not copied. It provides no store itself.
// Add it next to the store that replaces the directory:
//
//	cajun.Start(ctx, cajunlocal.RequireCopied("data"), cajunpg.With(url), …)
//
// Without it, the node would start without the directory's actors. You could not copy them afterwards, because a copy needs an empty store.
// It is not an error if the directory does not exist.
//
//go:noinline // see "Compile time" in docs/architecture.md
func RequireCopied(dir string) cajun.Option {
	return cajun.WithStores(func(context.Context, string, *slog.Logger) (metadata.Store, state.Store, func() error, error) {
		if etcdfolder.HasData(dir) && !etcdfolder.IsCopied(dir) {
			return nil, nil, nil, fmt.Errorf("cajunlocal: the data directory %s has the actors of earlier starts, and this start would leave them "+
				"behind: copy them to the new store with \"cajun state copy --from %[1]s --to URL\", or move the directory away to "+
				"start without them", dir)
		}
		return nil, nil, nil, nil
	})
}
