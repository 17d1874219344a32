package demo

import (
	"cmp"
	"flag"
	"io"
	"time"

	"github.com/cajun-go/cajun/examples/internal/harness"
)

// leaseTTL is how long the cluster waits for a silent node.
const leaseTTL = 2 * time.Second

// parse reads and checks the flags. For -help, it writes the help text and returns flag.ErrHelp.
func parse(args []string, help io.Writer) (harness.Settings, error) {
	s := harness.Settings{LeaseTTL: leaseTTL}
	f := flag.NewFlagSet("assistant", flag.ContinueOnError)
	f.IntVar(&s.Nodes, "nodes", 3, "number of node processes, 2 or more")
	f.DurationVar(&s.Duration, "duration", 15*time.Second, "how long to ask questions and to kill nodes")
	f.DurationVar(&s.KillEvery, "kill-every", time.Second, "how often a node is killed")
	f.StringVar(&s.Console, "console", "",
		"address of the web console, such as 127.0.0.1:9090; the cluster then runs until Ctrl-C; default: no console")
	f.BoolVar(&s.Verbose, "v", false, "write the logs of all nodes")
	f.StringVar(&s.Name, "name", "", "name of a child process; the example sets it")
	f.StringVar(&s.Cluster, "cluster", "", "with -name: name of the cluster")
	f.BoolVar(&s.Previous, harness.PreviousFlag, false, "with -name: start workflows with version 1, as before the deployment")
	if err := s.Parse(f, args, help); err != nil {
		return s, err
	}
	s.NewCluster("assistant")
	return s, cmp.Or(harness.CheckAddress("console", s.Console), s.CheckNodes(), s.CheckRounds(1, "a node is killed"), s.Store.Check())
}
