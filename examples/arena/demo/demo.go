// Package demo runs the nodes of the arena in child processes behind one address. It keeps matches running, kills nodes,
// and audits the rewards.
package demo

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"sync"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/gen/arena/v1/arenav1cajun"
	"github.com/cajun-go/cajun/examples/internal/harness"
	"github.com/cajun-go/cajun/internal/sleep"
)

// Arena is the application.
type Arena struct {
	// StartNode starts a node whose matches last for the given time.
	StartNode func(ctx context.Context, cluster cajun.Option, match time.Duration) (*cajun.Node, error)
	// NewSite returns the handler for the page and the gateway of a node.
	NewSite  func(*cajun.Node) http.Handler
	LobbyKey string
}

// Settings contains the flags.
type Settings struct {
	harness.Settings
	port  int
	match time.Duration
}

// Parse reads and checks the flags. For -help, it writes the help text and returns flag.ErrHelp.
func Parse(args []string, help io.Writer) (Settings, error) {
	var s Settings
	f := flag.NewFlagSet("arena", flag.ContinueOnError)
	f.IntVar(&s.port, "port", 0, "port of the page on 127.0.0.1; default: a free one")
	f.IntVar(&s.Nodes, "nodes", 3, "number of node processes, 2 or more")
	f.DurationVar(&s.match, "match", 30*time.Second, "how long a match lasts")
	f.DurationVar(&s.Duration, "duration", 0, "how long the example runs before its audit; default: until Ctrl-C")
	f.DurationVar(&s.KillEvery, "kill-every", 0, "how often the node that serves the page is killed, such as 5s; default: never")
	f.DurationVar(&s.LeaseTTL, "lease", 2*time.Second, "how long the cluster waits for a silent node")
	f.StringVar(&s.Cluster, "cluster", "", "name of the cluster, to find its data again with -postgres or -etcd; default: a new name")
	f.BoolVar(&s.Verbose, "v", false, "write the logs of all processes")
	f.StringVar(&s.Name, "name", "", "name of a child process; the example sets it")
	if err := s.Parse(f, args, help); err != nil {
		return s, err
	}

	s.NewCluster("arena")
	return s, cmp.Or(s.CheckLease(), s.CheckNodes(), s.Store.Check(),
		harness.Refuse(s.port < 0 || s.port > 65535, "-port %d: use 0 to 65535", s.port),
		harness.Refuse(s.match < time.Second || s.match > time.Hour, "-match %v: use 1s to 1h", s.match),
		harness.Refuse(s.Duration < 0, "-duration %v: use a positive time", s.Duration),
		harness.Refuse(s.KillEvery != 0 && s.KillEvery < 2*time.Second,
			"-kill-every %v: use 2s or more, because each kill can take a match back by a second", s.KillEvery),
		harness.Refuse(s.Name != "" && s.Store == harness.Store{}, "-name is for child processes: remove it"))
}

// Run runs the program, and returns its exit code.
func Run(args []string, arena Arena) int {
	s, err := Parse(args, os.Stdout)
	return harness.Main("arena", err, func(ctx context.Context) error {
		if s.Name == "" {
			return demonstrate(ctx, s, arena.LobbyKey)
		}

		start := func(ctx context.Context, cluster cajun.Option) (*cajun.Node, error) {
			return arena.StartNode(ctx, cluster, s.match)
		}
		// Ctrl-C also reaches the children, but the audit still needs them. They end with their standard input.
		return s.ServeSite(context.WithoutCancel(ctx), start, arena.NewSite)
	})
}

// Start starts the store, the nodes and the proxy. It sets the address of the store in s.
func Start(ctx context.Context, s *Settings) (*harness.Site, error) {
	return s.StartSite(ctx, s.port, "-match", s.match.String())
}

// demonstrate starts the cluster, lets it play until ctx or the duration ends, and audits it.
func demonstrate(ctx context.Context, s Settings, lobbyKey string) error {
	// Ctrl-C cancels the start. Later, the cluster has to outlive it for the audit.
	alive, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	detach := context.AfterFunc(ctx, cancel)

	harness.Say("Starting %d nodes of cluster %s …", s.Nodes, s.Cluster)
	site, err := Start(alive, &s)
	if err != nil {
		return err
	}
	defer site.Close()
	client, err := s.StartClient(alive, "auditor")
	if err != nil {
		return err
	}
	defer client.Close()
	detach()

	harness.Say("Open this address and choose a name. A second tab is a second player. Ctrl-C ends the game with an audit.")
	if s.JSON {
		harness.Say("%s", site.URL) // standard output is for the report
	} else {
		fmt.Println(site.URL)
	}
	kills, err := play(ctx, s, site, arenav1cajun.NewLobbyPid(client, lobbyKey))
	if err != nil {
		return err
	}

	harness.Say("Auditing the rewards …")
	auditing, stop := harness.UntilSignal()
	defer stop()
	return report(auditing, s, client, kills)
}

// play keeps matches running and kills nodes, until ctx or the duration ends.
func play(ctx context.Context, s Settings, site *harness.Site, lobby arenav1cajun.LobbyPid) (kills int, err error) {
	var guests sync.WaitGroup
	defer guests.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if s.Duration > 0 {
		defer time.AfterFunc(s.Duration, cancel).Stop()
	}
	guests.Go(func() { sendGuests(ctx, lobby, s.match/2) })

	for s.KillEvery > 0 && sleep.For(ctx, s.KillEvery) {
		name, err := site.Kill(ctx)
		if errors.Is(err, context.Canceled) {
			break
		} else if err != nil {
			return kills, err
		}
		kills++
		harness.Say("Killed %s, which served the page. It starts again.", name)
	}
	<-ctx.Done()
	return kills, nil
}

// sendGuests lets three bots join the lobby in turn, so that matches run without users, too.
func sendGuests(ctx context.Context, lobby arenav1cajun.LobbyPid, pause time.Duration) {
	guests := []string{"bot Ivy", "bot Jet", "bot Kit"}
	for i := 0; ctx.Err() == nil; i++ {
		guest := guests[i%len(guests)]
		_, err := lobby.Join(cajun.WithPrincipal(ctx, guest), &emptypb.Empty{})
		if err != nil && ctx.Err() == nil {
			harness.Say("%s could not join: %v", guest, err)
		}
		sleep.For(ctx, pause)
	}
}
