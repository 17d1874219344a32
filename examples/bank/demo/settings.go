package demo

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"time"

	"github.com/cajun-go/cajun/examples/internal/harness"
)

// These are the roles of child processes. The parent has no role.
const (
	roleEtcd    = "etcd"
	roleNode    = "node"
	roleClients = "clients"
)

// settings contains the flags.
type settings struct {
	harness.Settings
	clients, accounts int
	seed              uint64
	dir               string

	// Only child processes have these flags.
	role, listen string
	first, until int
}

// parse reads and checks the flags. For -help, it writes the help text and returns flag.ErrHelp.
func parse(args []string, help io.Writer) (settings, error) {
	var s settings
	f := flag.NewFlagSet("bank", flag.ContinueOnError)
	f.IntVar(&s.Nodes, "nodes", 3, "number of node processes, 2 or more")
	f.IntVar(&s.clients, "clients", 8, "number of concurrent clients, in two processes")
	f.IntVar(&s.accounts, "accounts", 32, "number of accounts")
	f.DurationVar(&s.Duration, "duration", 30*time.Second, "how long to kill processes")
	f.DurationVar(&s.KillEvery, "kill-every", time.Second, "how often a node is killed")
	f.Uint64Var(&s.seed, "seed", 0, "seed for the orders and the kills; 0 chooses a random seed")
	f.DurationVar(&s.LeaseTTL, "lease", 2*time.Second, "how long the cluster waits for a silent node")
	f.StringVar(&s.dir, "dir", "",
		"empty folder for the data of etcd and the clients, which is kept; default: a temporary folder")
	f.BoolVar(&s.Verbose, "v", false, "write the logs of all processes")
	f.StringVar(&s.role, "role", "", "role of a child process; the example sets it")
	f.StringVar(&s.Name, "name", "", "with -role: name of the child process")
	f.StringVar(&s.Cluster, "cluster", "", "with -role: name of the cluster")
	f.StringVar(&s.listen, "listen", "127.0.0.1:0", "with -role etcd: address to listen on")
	f.IntVar(&s.first, "first", 0, "with -role clients: index of the first client")
	f.IntVar(&s.until, "until", 0, "with -role clients: index after the last client")
	if err := s.Parse(f, args, help); err != nil {
		return s, err
	}
	for s.seed == 0 {
		s.seed = rand.Uint64()
	}
	s.NewCluster("bank")
	return s, cmp.Or(s.CheckLease(), s.CheckNodes(),
		harness.Refuse(s.clients < clientProcesses, "-clients %d: use %d or more, one for each client process", s.clients, clientProcesses),
		harness.Refuse(s.accounts < 2, "-accounts %d: use 2 or more, because orders need two accounts", s.accounts),
		s.CheckRounds(minRounds, "nodes, clients and etcd are killed"), s.Store.Check(), s.checkRole())
}

// checkRole returns an error for invalid flags of a child process.
func (s settings) checkRole() error {
	switch s.role {
	case "":
		if s.Name != "" || s.first != 0 || s.until != 0 {
			return errors.New("-name, -first and -until are for child processes: remove them")
		}
		return nil
	case roleEtcd:
		return nil
	case roleNode, roleClients:
		if s.Store == (harness.Store{}) {
			return fmt.Errorf("-role %s: set the address of the store with -etcd or -postgres", s.role)
		}
		return nil
	}
	return fmt.Errorf("-role %s: use %s, %s or %s", s.role, roleEtcd, roleNode, roleClients)
}

// plan returns the plan of the orders.
func (s settings) plan() Plan { return Plan{Seed: s.seed, Accounts: s.accounts, Clients: s.clients} }

// forRole returns the bank's own flags for a child process.
func (s settings) forRole(role string) []string {
	return []string{"-role", role, "-dir", s.dir, "-seed", fmt.Sprint(s.seed), "-clients", fmt.Sprint(s.clients),
		"-accounts", fmt.Sprint(s.accounts), "-lease", s.LeaseTTL.String()}
}
