// Package zkmeta stores the metadata of clusters in ZooKeeper. No acknowledged change is lost as long as a majority of
// the servers keeps its disks.
//
//	node, err := cajun.Start(ctx, zkmeta.With("zk-0:2181", "zk-1:2181"), cajunpg.State(url))
//
// # Old reads
//
// Every read first asks the leader of the servers for all changes. But a node that is connected to the leader itself can
// miss the changes of the last milliseconds. If the leader is cut off from the other servers, it still answers for the
// time of syncLimit, which is usually ten seconds. The node then misses all new changes:
//
//   - If a shard gets a new owner, the old one may continue to answer reads. The fence in the state store refuses its
//     commits, so no stored data is damaged.
//   - Such a node cannot change the metadata. Its changes fail, because the leader needs a majority for them.
//
// # Permissions
//
// Anyone who reaches the servers can change the metadata, unless the connection has credentials:
//
//	conn, _, err := zk.Connect(servers, 4*time.Second, zk.WithHostProvider(zkmeta.HostProvider()))
//	err = conn.AddAuth("digest", []byte("user:password"))
//	store, err := zkmeta.OpenConn(ctx, conn, "orders", zk.DigestACL(zk.PermAll, "user", "password")...)
//
// The store keeps a cluster below /cajun/metadata/ and the name of the cluster, and creates the znodes that are missing. If the
// user may not create them, an administrator creates the znode of the cluster, and gives the user the rights to create, read,
// write and delete there.
package zkmeta

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"path"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/logmeta"
	"github.com/cajun-go/cajun/state"
)

const (
	// sessionTimeout is lower than most servers allow, so they raise it to their minimum. After two thirds of this time, a
	// connection without any data counts as dead.
	sessionTimeout = 4 * time.Second
	// firstAnswer is the time for a server to accept the session.
	firstAnswer = 2 * time.Second
	// openTimeout limits how long Open waits for a server that answers.
	openTimeout = 10 * time.Second
	// maxBegins limits the attempts to begin a log. Each node that starts at the same time can spoil one attempt.
	maxBegins = 100
	// root is the parent of the clusters.
	root = "/cajun/metadata"
)

// With stores the metadata of a node's cluster in ZooKeeper. Use it together with an option for the state of the
// actors, such as cajunpg.State. Open describes the servers.
func With(servers ...string) cajun.Option {
	return cajun.WithStores(func(ctx context.Context, cluster string, _ *slog.Logger) (metadata.Store, state.Store,
		func() error, error) {
		store, err := Open(ctx, servers, cluster)
		if err != nil {
			return nil, nil, nil, err
		}
		return store, nil, store.Close, nil
	})
}

// Open connects to one of the servers, and returns the store of a cluster. Several clusters can share the servers. The
// servers have the format host:port, and the default port is 2181.
//
// Open fails if ctx ends or if no server answers within 10 seconds. One server is enough, and servers may change their addresses.
func Open(ctx context.Context, servers []string, cluster string) (*logmeta.Store, error) {
	d := &dialer{hosts: HostProvider()}
	conn, err := d.connect(servers)
	if err != nil {
		return nil, fmt.Errorf("zkmeta: %w", err)
	}
	store, err := OpenConn(ctx, conn, cluster)
	if reason := d.failure.Load(); err != nil && reason != nil {
		err = fmt.Errorf("%w: %w", err, *reason)
	}
	return store, err
}

// dialer makes the network connections for one zk.Conn.
type dialer struct {
	hosts zk.HostProvider
	// failure is the error of the latest attempt, or nil. The client does not return it.
	failure atomic.Pointer[error]
}

func (d *dialer) connect(servers []string) (*zk.Conn, error) {
	conn, _, err := zk.Connect(servers, sessionTimeout, zk.WithLogger(silence{}), zk.WithDialer(d.dial), zk.WithHostProvider(d.hosts))
	return conn, err
}

func (d *dialer) dial(network, address string, timeout time.Duration) (net.Conn, error) {
	conn, err := net.DialTimeout(network, address, timeout)
	if err != nil {
		d.failure.Store(&err)
		return nil, err
	}
	d.failure.Store(nil)
	return &connection{Conn: conn}, nil
}

// silence discards the messages of the client, because calls return the same errors.
type silence struct{}

func (silence) Printf(string, ...any) {}

// connection limits the time for the first answer. A server that starts or is frozen accepts the connection and does
// not answer. The client would then wait for half a minute.
type connection struct {
	net.Conn
	first sync.Once
}

func (c *connection) SetReadDeadline(t time.Time) error {
	c.first.Do(func() { t = time.Now().Add(firstAnswer) })
	return c.Conn.SetReadDeadline(t)
}

// OpenConn is like Open, but uses a connection that may have credentials, TLS and a logger. The store closes the
// connection. So does OpenConn if it fails. The first node of a cluster creates the metadata with the given rights. By
// default, everyone may change it.
func OpenConn(ctx context.Context, conn *zk.Conn, cluster string, rights ...zk.ACL) (*logmeta.Store, error) {
	if len(rights) == 0 {
		rights = zk.WorldACL(zk.PermAll)
	}
	z := newZnodes(conn, cluster, rights)
	short, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()
	if _, err := ask(short, z, func() (any, error) { return nil, z.create() }); err != nil {
		_ = z.Close()
		if errors.Is(err, zk.ErrNoAuth) {
			err = fmt.Errorf("%w: check the credentials, or let an administrator create this znode with all rights for the user", err)
		}
		return nil, fmt.Errorf("zkmeta: cannot create %s: %w", z.path, err)
	}
	return logmeta.Open(ctx, z)
}

// create begins the log of the cluster, unless it has records. It asks for nothing that exists, because the server checks the rights
// on the parent first.
func (z *znodes) create() error {
	for range maxBegins {
		exists, stat, err := z.conn.Exists(z.path)
		if err != nil {
			return err
		}
		if !exists {
			return z.withParents(z.path, func() error { return z.begin(&zk.CreateRequest{Path: z.path, Acl: z.rights}) })
		}
		// Trim always leaves a record. Cversion says nothing, because it overflows after 2^30 records.
		if stat.NumChildren > 0 {
			return nil
		}
		err = z.beginIn(stat)
		hasChanged := errors.Is(err, zk.ErrBadVersion) || errors.Is(err, zk.ErrNodeExists) || errors.Is(err, zk.ErrNoNode)
		if !hasChanged {
			return err
		}
	}
	return errors.New("another program keeps changing the znode: stop that program")
}

// beginIn begins the log in a znode that had no records, for example because an administrator has created it. The znode's version lets
// only one node do that. After zk.ErrBadVersion, the caller must look at the znode again.
func (z *znodes) beginIn(seen *zk.Stat) error {
	if seen.Version != anyVersion {
		return z.begin(&zk.SetDataRequest{Path: z.path, Version: seen.Version})
	}
	// The version has wrapped to the one that is no condition. A write advances it.
	if _, err := z.conn.Set(z.path, nil, anyVersion); err != nil {
		return err
	}
	return zk.ErrBadVersion
}

// begin creates the first record, together with a request that fails if another node was faster.
func (z *znodes) begin(claim any) error {
	_, err := z.conn.Multi(claim, &zk.CreateRequest{Path: z.record(0), Acl: z.rights})
	return err
}

// withParents calls a function that creates a znode, and creates the parents if they are missing. The znode may exist already.
func (z *znodes) withParents(name string, create func() error) error {
	err := create()
	if parent := path.Dir(name); errors.Is(err, zk.ErrNoNode) && parent != "/" {
		err = z.withParents(parent, func() error {
			_, err := z.conn.Create(parent, nil, 0, zk.WorldACL(zk.PermAll))
			return err
		})
		if err == nil {
			err = create()
		}
	}
	if errors.Is(err, zk.ErrNodeExists) {
		return nil
	}
	return err
}
