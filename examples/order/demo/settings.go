package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"os"
	"time"

	"github.com/cajun-go/cajun/examples/internal/flags"
	"github.com/cajun-go/cajun/examples/internal/store"
)

// minKillEvery leaves nodes time to start between the kills.
const minKillEvery = 100 * time.Millisecond

// settings contains the flags.
type settings struct {
	nodes               int
	duration, killEvery time.Duration
	store               store.Address
	console             string
	json, verbose       bool

	// Only child processes have these flags.
	name, cluster, services string
}

// parse reads and checks the flags. For -help, it writes the help text and returns flag.ErrHelp.
func parse(args []string, help io.Writer) (settings, error) {
	var s settings
	f := flag.NewFlagSet("order", flag.ContinueOnError)
	f.IntVar(&s.nodes, "nodes", 3, "number of node processes, 2 or more")
	f.DurationVar(&s.duration, "duration", 15*time.Second, "how long to sell things and to kill nodes")
	f.DurationVar(&s.killEvery, "kill-every", time.Second, "how often a node is killed")
	s.store.AddFlags(f)
	f.StringVar(&s.console, "console", "",
		"address of the web console, such as 127.0.0.1:9090; the cluster then runs until Ctrl-C; default: no console")
	f.BoolVar(&s.json, "json", false, "print the result as one JSON object")
	f.BoolVar(&s.verbose, "v", false, "write the logs of all nodes")
	f.StringVar(&s.name, "name", "", "name of a child process; the example sets it")
	f.StringVar(&s.cluster, "cluster", "", "with -name: name of the cluster")
	f.StringVar(&s.services, "services", "", "with -name: URL of the services for cards and mails")
	if err := flags.Parse(f, args, help); err != nil {
		return s, err
	}
	if s.cluster == "" {
		// Each run has a new cluster, because the audit would count the orders of an earlier run.
		s.cluster = fmt.Sprintf("order-%x", rand.Uint32())
	}
	return s, s.check()
}

// check returns an error for the first invalid flag.
func (s settings) check() error {
	if _, _, err := net.SplitHostPort(s.console); s.console != "" && err != nil {
		return fmt.Errorf("-console %s: use host:port: %w", s.console, err)
	}
	switch {
	case s.nodes < 2:
		return fmt.Errorf("-nodes %d: use 2 or more, because the example kills nodes", s.nodes)
	case s.killEvery < minKillEvery:
		return fmt.Errorf("-kill-every %v: use %v or more, so that nodes can start between the kills", s.killEvery, minKillEvery)
	case s.duration < s.killEvery:
		return fmt.Errorf("-duration %v: use %v or more, so that a node is killed", s.duration, s.killEvery)
	case (s.name == "") != (s.services == ""):
		return errors.New("-name and -services are for child processes: remove them")
	}
	return s.store.Check()
}

// forChild returns the flags for a node in a child process.
func (s settings) forChild(name string) []string {
	args := append(s.store.Args(), "-name", name, "-cluster", s.cluster, "-services", s.services)
	if s.verbose {
		args = append(args, "-v")
	}
	return args
}

// logger logs to standard error with -v. Without -v it discards the logs, because the kills cause
// most of the errors.
func (s settings) logger() *slog.Logger {
	if !s.verbose {
		return slog.New(slog.DiscardHandler)
	}
	return slog.New(slog.NewTextHandler(os.Stderr, nil))
}
