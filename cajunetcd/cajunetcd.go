// Package cajunetcd stores a cluster's metadata, the state of its actors, or both in etcd.
//
//	etcd := clientv3.Config{Endpoints: []string{"https://etcd-0:2379", "https://etcd-1:2379"}}
//	node, err := cajun.Start(ctx, cajunetcd.With(etcd), bankv1cajun.HostAccount(newAccount))
//
// The nodes find each other through etcd, and agree there on which node hosts an actor. docs/stores.md compares etcd with PostgreSQL.
package cajunetcd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/store/etcdclient"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
)

// With stores both the metadata and the actors' state in the etcd cluster of cfg. It uses the TLS
// settings and the credentials of cfg.
//
// Set cfg.Endpoints to all members of the etcd cluster, so that the node can avoid a member that
// does not answer. Each node has its own client and closes it when it stops. Timeouts and backoffs
// that cfg does not set have defaults. If cfg has no logger, the log of etcd's client library is
// discarded.
//
// Start fails if etcd does not answer before the deadline of its context, or within ten seconds
// without a deadline. The error contains the endpoints and the reason.
//
// All keys begin with "/cajun/<cluster>/". The role of the etcd user needs only the permission
// readwrite for this prefix.
//
//go:noinline // see "Compile time" in docs/architecture.md
func With(cfg clientv3.Config) cajun.Option {
	return cajun.WithStores(func(ctx context.Context, cluster string, log *slog.Logger) (metadata.Store, state.Store,
		func() error, error) {
		client, err := open(ctx, cfg, log)
		if err != nil {
			return nil, nil, nil, err
		}
		records, err := newState(client, cluster)
		if err != nil {
			return nil, nil, nil, err
		}
		meta := etcdmeta.New(client.Client)
		return meta, records, func() error { return errors.Join(records.Close(), meta.Close(), client.Close()) }, nil
	})
}

// Metadata stores only the metadata in etcd. Use it with cajun.WithState, or for clusters without persisted state.
//
//go:noinline // see "Compile time" in docs/architecture.md
func Metadata(cfg clientv3.Config) cajun.Option {
	return cajun.WithStores(func(ctx context.Context, _ string, log *slog.Logger) (metadata.Store, state.Store,
		func() error, error) {
		client, err := open(ctx, cfg, log)
		if err != nil {
			return nil, nil, nil, err
		}
		meta := etcdmeta.New(client.Client)
		return meta, nil, func() error { return errors.Join(meta.Close(), client.Close()) }, nil
	})
}

// State stores only the actors' state in etcd. Use it with another option for the metadata:
//
//	cajun.Start(ctx, cajunpg.Metadata(url), cajunetcd.State(etcd), …)
//
//go:noinline // see "Compile time" in docs/architecture.md
func State(cfg clientv3.Config) cajun.Option {
	return cajun.WithStores(func(ctx context.Context, cluster string, log *slog.Logger) (metadata.Store, state.Store,
		func() error, error) {
		client, err := open(ctx, cfg, log)
		if err != nil {
			return nil, nil, nil, err
		}
		records, err := newState(client, cluster)
		if err != nil {
			return nil, nil, nil, err
		}
		return nil, records, func() error { return errors.Join(records.Close(), client.Close()) }, nil
	})
}

// newState returns the state store of a cluster. After an error, it closes the client.
func newState(client *etcdclient.Client, cluster string) (*etcdstate.Store, error) {
	records, err := etcdstate.New(client.Client, "/cajun/"+cluster+"/")
	if err != nil {
		return nil, errors.Join(err, client.Close())
	}
	return records, nil
}

// open opens the client of one node.
func open(ctx context.Context, cfg clientv3.Config, log *slog.Logger) (*etcdclient.Client, error) {
	client, err := etcdclient.Open(ctx, cfg, log)
	if err != nil {
		return nil, fmt.Errorf("cajunetcd: %w", err)
	}
	return client, nil
}
