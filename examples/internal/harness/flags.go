package harness

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"slices"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/member"
)

// minKillEvery leaves nodes time to start between the kills.
const minKillEvery = 100 * time.Millisecond

// Settings contains the flags that the examples have in common. Each example adds those with its own default or help text.
type Settings struct {
	Store                  Store
	Cluster, Name, Console string
	Nodes                  int
	LeaseTTL               time.Duration
	Duration, KillEvery    time.Duration
	JSON, Verbose          bool
	// Previous is true for a child process that starts workflows with version 1.
	Previous bool
	// Link is the option for the link between the nodes. With nil, they connect directly.
	Link cajun.Option
}

// Parse adds the flags -etcd, -postgres and -json, and parses the arguments. For -help, it writes the help text and
// returns flag.ErrHelp.
func (s *Settings) Parse(f *flag.FlagSet, args []string, help io.Writer) error {
	s.Store.addFlags(f)
	f.BoolVar(&s.JSON, "json", false, "print the result as one JSON object")
	f.SetOutput(io.Discard) // the flag set would print each error and all flags before main prints the error
	err := f.Parse(args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprintf(help, "Usage of %s:\n", f.Name())
		f.SetOutput(help)
		f.PrintDefaults()
		return err
	case err != nil:
		return fmt.Errorf("%w; see -help", err)
	case f.NArg() > 0:
		return fmt.Errorf("unexpected argument %q; see -help", f.Arg(0))
	}
	return nil
}

// NewCluster chooses a new name for the cluster if it has none, because the audit would count the orders of an earlier run.
func (s *Settings) NewCluster(prefix string) {
	s.Cluster = cmp.Or(s.Cluster, fmt.Sprintf("%s-%x", prefix, rand.Uint32()))
}

// Refuse returns an error if a flag is wrong. With cmp.Or, a list of such calls returns the first error.
func Refuse(wrong bool, format string, args ...any) error {
	if !wrong {
		return nil
	}
	return fmt.Errorf(format, args...)
}

// CheckAddress checks a flag with an optional address.
func CheckAddress(name, address string) error {
	_, _, err := net.SplitHostPort(address)
	return Refuse(address != "" && err != nil, "-%s %s: use host:port: %w", name, address, err)
}

// CheckLease checks the flag -lease.
func (s Settings) CheckLease() error {
	return Refuse(s.LeaseTTL < member.MinTTL, "-lease %v: use %v or more", s.LeaseTTL, member.MinTTL)
}

// CheckNodes checks the flag -nodes of an example that kills nodes in rounds.
func (s Settings) CheckNodes() error {
	return Refuse(s.Nodes < 2, "-nodes %d: use 2 or more, because the example kills nodes", s.Nodes)
}

// CheckRounds checks that -kill-every and -duration result in enough rounds for a purpose.
func (s Settings) CheckRounds(rounds int, purpose string) error {
	least := time.Duration(rounds) * s.KillEvery
	return cmp.Or(
		Refuse(s.KillEvery < minKillEvery, "-kill-every %v: use %v or more, so that nodes can start between the kills",
			s.KillEvery, minKillEvery),
		Refuse(s.Duration < least, "-duration %v: use %v or more, so that %s", s.Duration, least, purpose))
}

// ChildArgs returns the flags for a child process.
func (s Settings) ChildArgs(name string, more ...string) []string {
	return slices.Concat(s.Store.Args(), []string{"-name", name, "-cluster", s.Cluster, fmt.Sprint("-v=", s.Verbose)}, more)
}

// Options returns the options for a node of the cluster.
func (s Settings) Options() cajun.Option {
	return cajun.Options(s.Store.Option(), cajun.WithCluster(s.Cluster), cajun.WithName(s.Name), cajun.WithLeaseTTL(s.LeaseTTL),
		cajun.WithLogger(s.Logger()), s.Link)
}

// ConsoleOption returns the option for the web console, if -console is set.
func (s Settings) ConsoleOption() cajun.Option {
	if s.Console == "" {
		return nil
	}
	// Without TLS, the console only starts on a loopback address. The data of an example is made up, so everybody there may export and import.
	return console.With(s.Console, console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
		return console.Operator{Name: r.RemoteAddr, Data: true, Changes: true, Bulk: true, Hidden: true}, nil
	}))
}

// Logger logs to standard error with -v. Without -v it discards the logs, because the kills cause most of the errors.
func (s Settings) Logger() *slog.Logger {
	if !s.Verbose {
		return slog.New(slog.DiscardHandler)
	}
	return slog.New(slog.NewTextHandler(os.Stderr, nil))
}
