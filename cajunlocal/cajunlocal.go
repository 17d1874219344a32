// Package cajunlocal stores the data of one node in a folder, so that a program needs no server.
//
//	node, err := cajun.Start(ctx, cajunlocal.With("data"), bankv1cajun.HostAccount(newAccount))
//
// The node runs an etcd server in its own process. Only programs that import this package link that server. When the program needs
// more nodes, or SQL, the command "cajun state copy" moves the folder to PostgreSQL or etcd. See docs/stores.md#a-folder.
package cajunlocal

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/store/etcdfolder"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
)

// With stores the metadata and the actors' state in the folder dir. A change is on the disk before its call returns, so it
// survives a kill of the program. The next start does not wait for the lease of the killed node.
//
// Start creates the folder. Only its owner can read the data, and git ignores them. The server has no port, and the node has
// none without an option such as [cajun.WithListen]. The node goes on after
// any pause of the process, such as a breakpoint, because its lease has no end, whatever [cajun.WithLeaseTTL] says.
//
// Start fails at once if another node uses the folder, or if the folder lacks a part. It also fails after "cajun state copy" has
// copied the folder, because the node would work with outdated states, and would run the timers and messages of the copy a
// second time.
//
//go:noinline // see "Compile time" in docs/architecture.md
func With(dir string) cajun.Option {
	owns := cajun.WithRuntimeConfig(func(c *engine.Config) error {
		c.OwnsStores = true
		return nil
	})
	return cajun.Options(owns, cajun.WithStores(func(ctx context.Context, cluster string, log *slog.Logger) (metadata.Store, state.Store,
		func() error, error) {
		folder, err := etcdfolder.Open(ctx, dir, log)
		if err != nil {
			return nil, nil, nil, fmt.Errorf("cajunlocal: %w", err)
		}
		if etcdfolder.IsCopied(dir) {
			return nil, nil, nil, errors.Join(fmt.Errorf("cajunlocal: the folder %s was copied to another store, so it may be outdated: "+
				"start the program with that store. To go on with the folder all the same, delete the file %s",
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

// RequireCopied makes Start fail if the folder dir has data that "cajun state copy" has not copied. It brings no store. Add it to the
// store that replaces the folder:
//
//	cajun.Start(ctx, cajunlocal.RequireCopied("data"), cajunpg.With(url), …)
//
// Without it, the node would begin without the actors of the folder. You could not copy them afterwards, because a copy needs an
// empty store. A folder that does not exist is no error.
//
//go:noinline // see "Compile time" in docs/architecture.md
func RequireCopied(dir string) cajun.Option {
	return cajun.WithStores(func(context.Context, string, *slog.Logger) (metadata.Store, state.Store, func() error, error) {
		if etcdfolder.HasData(dir) && !etcdfolder.IsCopied(dir) {
			return nil, nil, nil, fmt.Errorf("cajunlocal: the folder %s has the actors of earlier starts, and this start would leave them "+
				"behind: copy them to the new store with \"go tool cajun state copy --from %[1]s --to URL\", or move the folder away to "+
				"go on without them", dir)
		}
		return nil, nil, nil, nil
	})
}
