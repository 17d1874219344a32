//go:build slow && unix

package failpoint

import (
	"bufio"
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/link/connectlink"
	"github.com/cajun-go/cajun/member"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/metadata/pgmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/pgstate"
)

// roleNode is the role of a child process that runs a node.
const roleNode = "node"

// settings configure a node.
type settings struct {
	Name, Cluster string
	// Etcd is the endpoint of the etcd that contains all data. If it is empty, Postgres is the connection string of the
	// server with the data.
	Etcd, Postgres string
	TTL            time.Duration
	// Aim is the point at which the node fails, in the form of aim.String.
	Aim string
	// Without is the protection that is removed from the node, or empty.
	Without string
	// Repeats is the fraction of requests that arrive twice, and Seed chooses them.
	Repeats float64
	Seed    uint64
	Verbose bool
}

// nodeMain runs a node in a child process. The parent can send it a point to fail at, and can continue it after a
// stop.
func nodeMain() int {
	out := &process.Speaker{}
	trap := newTrap(out)
	var s settings
	err := process.Settings(&s)
	if err == nil {
		err = trap.told(s.Aim)
	}
	if err != nil {
		out.Say("failed %v", err)
		return 1
	}
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	level := slog.LevelError
	if s.Verbose {
		level = slog.LevelDebug
	}
	node, err := cajun.Start(ctx,
		s.stores(trap),
		cajun.WithTransport(withoutOnLink(s.Without, &watchedTransport{Transport: connectlink.New(), trap: trap, repeats: s.Repeats,
			random: seed.New(s.Seed, 0)})),
		cajun.WithInbound(trap.aroundHandlers),
		cajun.WithCluster(s.Cluster), cajun.WithName(s.Name), cajun.WithLeaseTTL(s.TTL), hostScribes(),
		cajun.WithLogger(slog.New(slog.NewMultiHandler(reportSuspects(out), slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: level})))),
	)
	if err != nil {
		out.Say("failed %v", err)
		return 1
	}
	out.Say("ready %s", node.ID())
	go func() {
		trap.obey(bufio.NewScanner(os.Stdin))
		node.Close()
	}()
	<-node.Done()
	if err := node.Err(); err != nil && !errors.Is(err, member.ErrLost) {
		out.Say("ended badly %v", err)
		return 1
	}
	out.Say("ended")
	return 0
}

// obey executes the commands of the parent process until the parent has ended.
func (t *trap) obey(commands *bufio.Scanner) {
	for commands.Scan() {
		switch word, rest, _ := strings.Cut(commands.Text(), " "); word {
		case "aim":
			if err := t.told(rest); err != nil {
				t.out.Say("ended badly %v", err)
			}
		case "spare":
			t.spare()
		case "go-on":
			close(t.goOn)
		}
	}
}

func (t *trap) told(where string) error {
	a, err := parseAim(where)
	if err == nil {
		t.set(a)
	}
	return err
}

// aroundHandlers is an inbound interceptor with a point before and after each handler.
func (t *trap) aroundHandlers(next cajun.Invoker) cajun.Invoker {
	return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
		t.at("handler.before")
		reply, err := next(ctx, call, req)
		t.at("handler.after")
		return reply, err
	}
}

// stores opens the node's stores, with points around their methods.
func (s settings) stores(t *trap) cajun.Option {
	return cajun.WithStores(func(ctx context.Context, cluster string, _ *slog.Logger) (metadata.Store, state.Store, func() error, error) {
		w := &wire{trap: t}
		open := s.openEtcd
		seal := "fences/"
		if s.Postgres != "" {
			open = s.openPostgres
			seal = "seal_v"
		}
		meta, records, end, err := open(ctx, cluster, w.dial)
		if err != nil {
			return nil, nil, nil, err
		}
		return &watchedMetadata{meta, t, w}, (&watchedState{t, w, seal}).wrap(without(s.Without, records)), end, nil
	})
}

// dialer opens the connections to a store.
type dialer func(ctx context.Context, network, address string) (net.Conn, error)

func (s settings) openEtcd(_ context.Context, cluster string, dial dialer) (metadata.Store, state.Store, func() error, error) {
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{s.Etcd}, Logger: zap.NewNop(),
		DialOptions: []grpc.DialOption{grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			return dial(ctx, "tcp", address)
		})}})
	if err != nil {
		return nil, nil, nil, err
	}
	records, err := etcdstate.New(client, "/cajun/"+cluster+"/")
	if err != nil {
		return nil, nil, nil, errors.Join(err, client.Close())
	}
	meta := etcdmeta.New(client)
	return meta, records, func() error { return errors.Join(records.Close(), meta.Close(), client.Close()) }, nil
}

func (s settings) openPostgres(ctx context.Context, cluster string, dial dialer) (metadata.Store, state.Store, func() error, error) {
	cfg, err := pgxpool.ParseConfig(s.Postgres)
	if err != nil {
		return nil, nil, nil, err
	}
	cfg.ConnConfig.DialFunc = pgconn.DialFunc(dial)
	cfg.ConnConfig.DefaultQueryExecMode = pgx.QueryExecModeCacheDescribe // so that requests contain their statement
	cfg.MaxConns = pgmeta.DefaultMaxConns
	meta, err := pgmeta.OpenConfig(ctx, cfg, pgmeta.WithSchema(cajunpg.Schema(cluster)))
	if err != nil {
		return nil, nil, nil, err
	}
	records, err := pgstate.OpenConfig(ctx, cfg, pgstate.WithSchema(cajunpg.Schema(cluster)))
	if err != nil {
		return nil, nil, nil, errors.Join(err, meta.Close())
	}
	return meta, records, func() error { return errors.Join(records.Close(), meta.Close()) }, nil
}
