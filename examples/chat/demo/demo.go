// Package demo runs the nodes of the chat in child processes behind one address, and kills them.
package demo

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/internal/harness"
	"github.com/cajun-go/cajun/internal/sleep"
)

// Chat is the application.
type Chat struct {
	StartNode harness.StartNode
	// NewSite returns the handler for the page and the gateway of a node.
	NewSite func(*cajun.Node) http.Handler
}

// Settings contains the flags.
type Settings struct {
	harness.Settings
	port int
}

// Parse reads and checks the flags. For -help, it writes the help text and returns flag.ErrHelp.
func Parse(args []string, help io.Writer) (Settings, error) {
	var s Settings
	f := flag.NewFlagSet("chat", flag.ContinueOnError)
	f.IntVar(&s.port, "port", 0, "port of the page on 127.0.0.1; default: a free one")
	f.IntVar(&s.Nodes, "nodes", 3, "number of node processes, 2 or more")
	f.DurationVar(&s.KillEvery, "kill-every", 0, "how often the node that serves the page is killed, such as 10s; default: never")
	f.DurationVar(&s.LeaseTTL, "lease", 2*time.Second, "how long the cluster waits for a silent node")
	f.StringVar(&s.Cluster, "cluster", "", "name of the cluster, to find its data again with -postgres or -etcd; default: a new name")
	f.BoolVar(&s.Verbose, "v", false, "write the logs of all processes")
	f.StringVar(&s.Name, "name", "", "name of a child process; the example sets it")
	if err := s.Parse(f, args, help); err != nil {
		return s, err
	}
	s.NewCluster("chat")
	return s, cmp.Or(s.CheckLease(), s.CheckNodes(), s.Store.Check(),
		harness.Refuse(s.port < 0 || s.port > 65535, "-port %d: use 0 to 65535", s.port),
		harness.Refuse(s.KillEvery != 0 && s.KillEvery < time.Second,
			"-kill-every %v: use 1s or more, so that the page can connect between the kills", s.KillEvery),
		harness.Refuse(s.Name != "" && s.Store == harness.Store{}, "-name is for child processes: remove it"))
}

// Run runs the program until Ctrl-C, and returns its exit code.
func Run(args []string, chat Chat) int {
	s, err := Parse(args, os.Stdout)
	return harness.Main("chat", err, func(ctx context.Context) error {
		if s.Name != "" {
			return s.ServeSite(ctx, chat.StartNode, chat.NewSite)
		}
		return demonstrate(ctx, s)
	})
}

// demonstrate starts the cluster, prints its address, and kills nodes if a flag asks for it.
func demonstrate(ctx context.Context, s Settings) error {
	harness.Say("Starting %d nodes of cluster %s …", s.Nodes, s.Cluster)
	c, err := Start(ctx, s)
	if err != nil {
		return err
	}
	defer c.Close()
	harness.Say("Open this address in two tabs, and sign in with two names. There are no passwords. Ctrl-C ends the chat.")
	if s.JSON {
		fmt.Printf("{\"address\": %q}\n", c.URL)
	} else {
		fmt.Println(c.URL)
	}
	for s.KillEvery > 0 && sleep.For(ctx, s.KillEvery) {
		name, err := c.Kill(ctx)
		if err != nil && ctx.Err() == nil {
			return err
		} else if err == nil {
			harness.Say("Killed %s, which served the page. It starts again.", name)
		}
	}
	<-ctx.Done()
	return nil
}

// Start starts the store, the nodes and the proxy.
func Start(ctx context.Context, s Settings) (*harness.Site, error) { return s.StartSite(ctx, s.port) }
