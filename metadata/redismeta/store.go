// Package redismeta stores the metadata of clusters in Redis, which may lose the latest changes in a crash or failover:
// then a shard may have two owners for a moment. The package also works with Valkey.
//
//	node, err := cajun.Start(ctx, redismeta.With("rediss://redis.example.com:6379"), cajunpg.State(url))
//
// # Lost changes
//
// Redis confirms a change before its replicas have it, and before it is on disk. So a server that takes over, or starts
// again, may not have the last ones. This undoes what nodes already rely on:
//
//   - A shard gets an owner, and the claim is lost. The next claim gets the same epoch. The fence in the state store
//     then refuses one of the two owners, so no stored data is damaged. But both answer reads for a moment.
//   - A member that was removed appears again until its lease expires, and its shards wait for it.
//   - The first node of a cluster has written the cluster's ID, and it is lost. No other node can join until its state
//     store is checked.
//
// All stores notice that changes were lost. Then they read everything again, and end all watches. Use package pgmeta or
// etcdmeta if that is too weak.
//
// # Requirements for the server
//
// Use Redis 7 or later. Only one primary may accept writes, so active-active replication does not work. All servers
// that may become the primary need these settings:
//
//   - appendonly yes, with appendfsync everysec or always. With snapshots alone, a crash loses the changes of minutes.
//   - maxmemory-policy noeviction, or one of the volatile policies. The others delete metadata when the memory is full.
//     The metadata itself may exceed maxmemory, because a cluster cannot work without it.
//   - min-replicas-to-write 1, if there are replicas. Without it, a primary that is cut off from them still answers,
//     and all changes that it accepts are lost later. With it, the primary refuses reads and writes after about 10
//     seconds (min-replicas-max-lag).
//
// Open checks the first two. Managed services hide the settings for appendonly. Turn on persistence or replicas there.
//
// # Permissions
//
// The store needs one key, a stream with the name cajun:metadata: and the name of the cluster. Its user needs the
// commands evalsha, eval, xadd, xrange, xrevrange, xread, xtrim and info, and if possible config|get. A database other than 0 also
// needs select, and Redis Cluster needs cluster|slots.
package redismeta

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/ended"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/logmeta"
	"github.com/cajun-go/cajun/state"
)

const (
	// openTimeout limits how long Open waits for a server that answers.
	openTimeout = 10 * time.Second
	// readTimeout is short, so that a request on a dead connection is repeated on a new one before the store gives up.
	readTimeout = 2 * time.Second
)

// With stores the metadata of a node's cluster in Redis. Use it together with an option for the state of the actors,
// such as cajunpg.State. Open describes the URL.
func With(address string) cajun.Option {
	return cajun.WithStores(func(ctx context.Context, cluster string, _ *slog.Logger) (metadata.Store, state.Store,
		func() error, error) {
		store, err := Open(ctx, address, cluster)
		if err != nil {
			return nil, nil, nil, err
		}
		return store, nil, store.Close, nil
	})
}

// Open connects to a server, and returns the store of a cluster. Several clusters can share a server. The URL has the
// format of redis.ParseURL, for example redis://user:password@host:6379/0, or rediss:// for TLS.
//
// Open fails if ctx ends, if no server answers within 10 seconds, or if the server has settings that lose metadata. Sentinel
// and Redis Cluster need [OpenClient].
func Open(ctx context.Context, address, cluster string) (*logmeta.Store, error) {
	options, err := parse(address)
	if err != nil {
		return nil, fmt.Errorf("redismeta: the URL is invalid: %w", err)
	}
	return OpenClient(ctx, redis.NewClient(options), cluster)
}

func parse(address string) (*redis.Options, error) {
	options, err := redis.ParseURL(address)
	// The error may contain the password. If a special character is not encoded, so may the address of the server.
	u, _ := url.Parse(address)
	if err != nil || (u.User == nil && strings.Contains(address, "@")) || strings.Contains(u.Path+u.Fragment, "@") {
		return nil, errors.New("write it like redis://user:password@host:6379/0, encode special characters of the " +
			"password, for example / as %2F, and check the names and values of the options")
	}
	if err == nil && options.ReadTimeout == 0 {
		options.ReadTimeout = readTimeout
	}
	return options, err
}

// OpenClient is like Open, but uses a client for a single server, for Sentinel or for Redis Cluster. The store closes
// the client. So does OpenClient if it fails.
func OpenClient(ctx context.Context, client redis.UniversalClient, cluster string) (*logmeta.Store, error) {
	s := newStream(client, cluster)
	short, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()
	_, err := ended.Call(short, s.calls, func() (any, error) { return nil, check(short, client, s.key) })
	if err != nil {
		_ = s.Close()
		return nil, fmt.Errorf("redismeta: %w", err)
	}
	return logmeta.Open(ctx, s)
}

// check returns an error if the server could lose metadata because of its settings.
func check(ctx context.Context, client redis.UniversalClient, key string) error {
	var server *redis.Client
	var err error
	switch c := client.(type) {
	case *redis.Client:
		server = c
	case *redis.ClusterClient:
		server, err = c.MasterForKey(ctx, key)
	default:
		err = fmt.Errorf("%T may change the server of a key: use a client for one server, Sentinel or Redis Cluster", client)
	}
	if err != nil {
		return err
	}
	info, err := server.InfoMap(ctx).Result()
	if err != nil {
		return fmt.Errorf("the server does not answer: %w", err)
	}
	if mode := cmp.Or(info["Server"]["redis_mode"], info["Server"]["server_mode"]); mode == "sentinel" {
		return errors.New("the server is a Sentinel: use OpenClient with redis.NewFailoverClient")
	} else if mode == "cluster" && server == client {
		return errors.New("the server belongs to a Redis Cluster, which may move the metadata to another server: " +
			"use OpenClient with redis.NewClusterClient")
	}
	config, err := server.ConfigGet(ctx, "append*").Result()
	if err != nil && !errors.As(err, new(redis.Error)) { // managed services refuse the command
		return fmt.Errorf("the server does not answer: %w", err)
	}
	return judge(info, config)
}

// judge returns an error for settings that lose metadata. Without the right to read the configuration, config is empty.
func judge(info map[string]map[string]string, config map[string]string) error {
	var major int
	version := info["Server"]["redis_version"]
	policy := info["Memory"]["maxmemory_policy"]
	_, _ = fmt.Sscanf(version, "%d.", &major) // 0 is too old, too
	switch {
	case info["Replication"]["role"] != "master":
		return errors.New("the server is a replica: connect to the primary")
	case major < 7: // ignores min-replicas-to-write in scripts
		return fmt.Errorf("the server has the version %s: use Redis 7 or later", version)
	case strings.HasPrefix(policy, "allkeys-") && info["Memory"]["maxmemory"] != "0":
		return fmt.Errorf("the server deletes metadata when its memory is full: set maxmemory-policy to noeviction, not %s",
			policy)
	case config["appendonly"] == "no":
		return errors.New("a crash of the server loses the changes of minutes: set appendonly to yes, " +
			"in its configuration and with redis-cli config set appendonly yes")
	case config["appendfsync"] == "no":
		return errors.New("a crash of the machine loses the changes of about 30 seconds: " +
			"set appendfsync to everysec or always")
	}
	return nil
}
