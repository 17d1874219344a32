package demo

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/internal/harness"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/metadata"
)

// defaultCluster is the default name of the cluster.
const defaultCluster = "greeter"

// settings contains the flags.
type settings struct {
	harness.Settings
	actors, calls, callers int
	listen, gateway        string
	link, metadata         string // URLs
	adapters               Adapters
	serve, child           bool
}

// parse reads and checks the flags. For -help, it writes the help text and returns flag.ErrHelp.
func parse(args []string, adapters Adapters, help io.Writer) (settings, error) {
	s := settings{adapters: adapters}
	f := flag.NewFlagSet("greeter", flag.ContinueOnError)
	f.IntVar(&s.Nodes, "nodes", 3,
		"number of node processes to start, 2 or more; 0 uses running nodes (needs -etcd or -postgres)")
	f.IntVar(&s.actors, "actors", 1000, "number of actors")
	f.IntVar(&s.calls, "calls", 12000, "total number of greetings")
	f.IntVar(&s.callers, "callers", 64, "number of concurrent greetings")
	f.StringVar(&s.link, "link", "", "URL of a broker that transports the calls between nodes, such as "+
		"nats://127.0.0.1:4222, amqp://127.0.0.1:5672 or kafka://127.0.0.1:9092; default: the nodes connect directly")
	f.StringVar(&s.metadata, "metadata", "", "URL of a store for the members of the cluster, such as "+
		"zookeeper://127.0.0.1:2181 or redis://127.0.0.1:6379, which needs the setting appendonly; "+
		"default: the store of the actors, see -etcd and -postgres")
	f.StringVar(&s.Cluster, "cluster", defaultCluster, "name of the cluster")
	f.DurationVar(&s.LeaseTTL, "lease", 2*time.Second, "how long the cluster waits for a silent node")
	f.StringVar(&s.gateway, "gateway", "",
		"address for calls with curl and other clients, such as 127.0.0.1:8080; default: no gateway")
	f.StringVar(&s.Console, "console", "",
		"with -serve: address of the web console, such as 127.0.0.1:9090; default: no console")
	f.BoolVar(&s.Verbose, "v", false, "write the logs of the nodes")
	f.BoolVar(&s.serve, "serve", false, "run one node until it is interrupted")
	f.StringVar(&s.Name, "name", "", "with -serve: name of the node")
	f.StringVar(&s.listen, "listen", "", "with -serve: address for other nodes; default: a free loopback port")
	f.BoolVar(&s.child, "until-stdin-ends", false, "with -serve: stop when standard input ends, as child processes do")
	if err := s.Parse(f, args, help); err != nil {
		return s, err
	}
	return s, s.check()
}

// check returns an error for the first invalid flag.
func (s settings) check() error {
	_, err := metadata.NewSpace(s.Cluster)
	err = cmp.Or(s.CheckLease(), harness.Refuse(err != nil, "-cluster %q: %w", s.Cluster, err), s.Store.Check(),
		checkScheme("link", s.link, s.adapters.Links), checkScheme("metadata", s.metadata, s.adapters.Stores),
		harness.CheckAddress("gateway", s.gateway), harness.CheckAddress("console", s.Console))
	switch {
	case err != nil:
		return err
	case s.serve && s.listen != "" && s.link != "":
		return fmt.Errorf("-listen %s: nodes do not listen if a broker connects them: remove -listen or -link", s.listen)
	case s.serve:
		return nil
	case s.Name != "":
		return fmt.Errorf("-name %s: only a node has a name: add -serve", s.Name)
	case s.listen != "":
		return fmt.Errorf("-listen %s: only a node listens: add -serve", s.listen)
	case s.Console != "":
		return fmt.Errorf("-console %s: only a node has a console: add -serve", s.Console)
	case s.child:
		return errors.New("-until-stdin-ends: only for a node: add -serve")
	case s.Nodes == 0 && s.Store == harness.Store{}:
		return errors.New("-nodes 0 uses running nodes: set the address of their store with -etcd or -postgres")
	case s.Nodes < 0, s.Nodes == 1:
		return fmt.Errorf("-nodes %d: use 2 or more, because the example kills one, or 0 for running nodes", s.Nodes)
	case s.actors < len(levels):
		return fmt.Errorf("-actors %d: use %d or more, one for each delivery level", s.actors, len(levels))
	case s.calls < s.actors:
		return fmt.Errorf("-calls %d: use %d or more, one for each of the -actors", s.calls, s.actors)
	case s.callers < 1:
		return fmt.Errorf("-callers %d: use 1 or more", s.callers)
	}
	return nil
}

// joinFlags returns the flags with which other processes join the cluster, for messages. A URL may contain a password
// before an "@" or after a "?". Then a placeholder replaces it.
func (s settings) joinFlags() string {
	flags := s.Store.String()
	for _, f := range [][2]string{{"-link", s.link}, {"-metadata", s.metadata}} {
		if strings.ContainsAny(f[1], "@?") {
			f[1] = "URL"
		}
		if f[1] != "" {
			flags += " " + f[0] + " " + f[1]
		}
	}
	if s.Cluster != defaultCluster {
		flags += fmt.Sprintf(" -cluster %q", s.Cluster)
	}
	return flags
}

// logger logs to standard error: everything with -v, and otherwise only errors.
func (s settings) logger() *slog.Logger {
	level := slog.LevelError
	if s.Verbose {
		level = slog.LevelInfo
	}
	return slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: level}))
}

// gatewayOption returns the option for the node's gateway, if -gateway is set.
func (s settings) gatewayOption() cajun.Option {
	if s.gateway == "" {
		return nil
	}
	return gateway.With(s.gateway, gateway.WithSocket())
}
