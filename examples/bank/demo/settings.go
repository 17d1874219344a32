package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"time"

	"github.com/cajun-go/cajun/examples/internal/flags"
	"github.com/cajun-go/cajun/examples/internal/store"
	"github.com/cajun-go/cajun/member"
)

// These are the roles of child processes. The parent has no role.
const (
	roleEtcd    = "etcd"
	roleNode    = "node"
	roleClients = "clients"
)

// settings contains the flags.
type settings struct {
	nodes, clients, accounts int
	duration, killEvery      time.Duration
	seed                     uint64
	leaseTTL                 time.Duration
	dir                      string
	store                    store.Address
	json, verbose            bool

	// Only child processes have these flags.
	role, name, cluster, listen string
	first, until                int
}

// parse reads and checks the flags. For -help, it writes the help text and returns flag.ErrHelp.
func parse(args []string, help io.Writer) (settings, error) {
	var s settings
	f := flag.NewFlagSet("bank", flag.ContinueOnError)
	f.IntVar(&s.nodes, "nodes", 3, "number of node processes, 2 or more")
	f.IntVar(&s.clients, "clients", 8, "number of concurrent clients, in two processes")
	f.IntVar(&s.accounts, "accounts", 32, "number of accounts")
	f.DurationVar(&s.duration, "duration", 30*time.Second, "how long to kill processes")
	f.DurationVar(&s.killEvery, "kill-every", time.Second, "how often a node is killed")
	f.Uint64Var(&s.seed, "seed", 0, "seed for the orders and the kills; 0 chooses a random seed")
	f.DurationVar(&s.leaseTTL, "lease", 2*time.Second, "how long the cluster waits for a silent node")
	f.StringVar(&s.dir, "dir", "",
		"empty folder for the data of etcd and the clients, which is kept; default: a temporary folder")
	s.store.AddFlags(f)
	f.BoolVar(&s.json, "json", false, "print the result as one JSON object")
	f.BoolVar(&s.verbose, "v", false, "write the logs of all processes")
	f.StringVar(&s.role, "role", "", "role of a child process; the example sets it")
	f.StringVar(&s.name, "name", "", "with -role: name of the child process")
	f.StringVar(&s.cluster, "cluster", "", "with -role: name of the cluster")
	f.StringVar(&s.listen, "listen", "127.0.0.1:0", "with -role etcd: address to listen on")
	f.IntVar(&s.first, "first", 0, "with -role clients: index of the first client")
	f.IntVar(&s.until, "until", 0, "with -role clients: index after the last client")
	if err := flags.Parse(f, args, help); err != nil {
		return s, err
	}
	for s.seed == 0 {
		s.seed = rand.Uint64()
	}
	if s.cluster == "" {
		// Each run has a new cluster, because the audit would count the orders of an earlier run.
		s.cluster = fmt.Sprintf("bank-%x", rand.Uint32())
	}
	return s, s.check()
}

// check returns an error for the first invalid flag.
func (s settings) check() error {
	switch {
	case s.leaseTTL < member.MinTTL:
		return fmt.Errorf("-lease %v: use %v or more", s.leaseTTL, member.MinTTL)
	case s.nodes < 2:
		return fmt.Errorf("-nodes %d: use 2 or more, because the example kills nodes", s.nodes)
	case s.clients < clientProcesses:
		return fmt.Errorf("-clients %d: use %d or more, one for each client process", s.clients, clientProcesses)
	case s.accounts < 2:
		return fmt.Errorf("-accounts %d: use 2 or more, because orders need two accounts", s.accounts)
	case s.killEvery < 100*time.Millisecond:
		return fmt.Errorf("-kill-every %v: use 100ms or more, so that nodes can start between the kills", s.killEvery)
	case s.duration < minRounds*s.killEvery:
		return fmt.Errorf("-duration %v: use %v or more, so that nodes, clients and etcd are killed", s.duration,
			minRounds*s.killEvery)
	}
	if err := s.store.Check(); err != nil {
		return err
	}
	return s.checkRole()
}

// checkRole returns an error for invalid flags of a child process.
func (s settings) checkRole() error {
	switch s.role {
	case "":
		if s.name != "" || s.first != 0 || s.until != 0 {
			return errors.New("-name, -first and -until are for child processes: remove them")
		}
		return nil
	case roleEtcd:
		return nil
	case roleNode, roleClients:
		if s.store == (store.Address{}) {
			return fmt.Errorf("-role %s: set the address of the store with -etcd or -postgres", s.role)
		}
		return nil
	}
	return fmt.Errorf("-role %s: use %s, %s or %s", s.role, roleEtcd, roleNode, roleClients)
}

// plan returns the plan of the orders.
func (s settings) plan() plan { return plan{seed: s.seed, accounts: s.accounts, clients: s.clients} }

// forChild returns the flags for a child process.
func (s settings) forChild(role, name string) []string {
	args := []string{
		"-role", role, "-name", name, "-cluster", s.cluster, "-dir", s.dir,
		"-seed", fmt.Sprint(s.seed), "-clients", fmt.Sprint(s.clients), "-accounts", fmt.Sprint(s.accounts),
		"-lease", s.leaseTTL.String(),
	}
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
