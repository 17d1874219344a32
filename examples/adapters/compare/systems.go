package main

import (
	"context"
	"os"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/examples/adapters"
	"github.com/cajun-go/cajun/examples/adapters/servers"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/connectlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/metadata/pgmeta"
	"github.com/cajun-go/cajun/metadata/redismeta"
	"github.com/cajun-go/cajun/metadata/zkmeta"
)

// start starts the servers of all systems. The first link and the first store are the defaults of the greeter example.
func start(ctx context.Context) (links, stores []*system, stop func(), err error) {
	var stops []func()
	stop = func() {
		for _, each := range stops {
			each()
		}
	}
	links = []*system{
		{name: "connectlink", open: callsOver(func() link.Transport { return connectlink.New() })},
	}
	for _, broker := range servers.Links() {
		url, end, err := broker.Start()
		if err != nil {
			return nil, nil, stop, err
		}
		stops = append(stops, end)
		scheme, _, _ := strings.Cut(url, "://")
		links = append(links, &system{
			name: broker.Name, flags: []string{broker.Flag, url},
			open: callsOver(func() link.Transport { return adapters.All().Links[scheme](url) }),
		})
	}

	folder, err := os.MkdirTemp("", "compare-etcd-") // with a folder, etcd waits for the disk like the other stores
	if err != nil {
		return nil, nil, stop, err
	}
	etcd, err := embedetcd.Start(ctx, folder)
	if err != nil {
		_ = os.RemoveAll(folder)
		return nil, nil, stop, err
	}
	stops = append(stops, func() {
		_ = etcd.Close()
		_ = os.RemoveAll(folder)
	})
	postgres, end, err := pgserver.Start("")
	if err != nil {
		return nil, nil, stop, err
	}
	stops = append(stops, end)
	stores = []*system{
		{name: "etcdmeta", flags: []string{"-etcd", etcd.Config().Endpoints[0]},
			open: changesIn(func(context.Context) (metadata.Store, error) {
				return etcdmeta.Open(clientv3.Config{Endpoints: etcd.Config().Endpoints})
			})},
		{name: "pgmeta", flags: []string{"-postgres", postgres},
			open: changesIn(func(ctx context.Context) (metadata.Store, error) { return pgmeta.Open(ctx, postgres) })},
	}
	open := map[string]func(ctx context.Context, url string) (metadata.Store, error){
		"redismeta": func(ctx context.Context, url string) (metadata.Store, error) {
			return redismeta.Open(ctx, url, "compare")
		},
		"zkmeta": func(ctx context.Context, url string) (metadata.Store, error) {
			return zkmeta.Open(ctx, []string{strings.TrimPrefix(url, "zookeeper://")}, "compare")
		},
	}
	for _, store := range servers.Stores() {
		url, end, err := store.Start()
		if err != nil {
			return nil, nil, stop, err
		}
		stops = append(stops, end)
		stores = append(stores, &system{
			name: store.Name, flags: []string{store.Flag, url, "-etcd", etcd.Config().Endpoints[0]},
			open: changesIn(func(ctx context.Context) (metadata.Store, error) { return open[store.Name](ctx, url) }),
		})
	}
	return links, stores, stop, nil
}
