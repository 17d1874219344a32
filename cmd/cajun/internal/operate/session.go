package operate

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/user"
	"time"

	"connectrpc.com/connect/v2"
	"github.com/spf13/cobra"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/cmd/cajun/internal/consent"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// format is the value of the flag --output.
type format string

const (
	asTable format = "table"
	asJSON  format = "json"
	asCSV   format = "csv"
)

func (f *format) String() string { return string(*f) }
func (f *format) Type() string   { return "format" }

func (f *format) Set(text string) error {
	if format(text) != asTable && format(text) != asJSON && format(text) != asCSV {
		return fmt.Errorf("use table or json, or csv with cajun actors and cajun show")
	}
	*f = format(text)
	return nil
}

// globals contains the flags that all commands for operators have.
type globals struct {
	remote.Config
	output format
}

// add adds the flags to a command and its subcommands.
func (g *globals) add(cmd *cobra.Command) {
	flags := cmd.PersistentFlags()
	g.output = asTable
	flags.VarP(&g.output, "output", "o", "output `format`: table, json, or csv (state and rows only)")
	flags.StringVarP(&g.Address, "addr", "a", remote.DefaultAddress, "`address` of a node's dashboard (env CAJUN_ADDR)")
	flags.DurationVar(&g.Timeout, "timeout", 10*time.Second, "timeout for each request")
	flags.BoolVar(&g.TLS, "tls", false, "use TLS (implied by the other TLS flags)")
	flags.StringVar(&g.Authority, "ca", "", "CA certificate `file` for verifying the node (env CAJUN_CA)")
	flags.StringVar(&g.Certificate, "cert", "", "client certificate `file` (env CAJUN_CERT)")
	flags.StringVar(&g.Key, "key", "", "client private key `file` (env CAJUN_KEY)")
	flags.StringVar(&g.ServerName, "tls-server-name", "", "server `name` to verify in the node's certificate, if it differs from the address")
	flags.StringVar(&g.Token, "token", "", "`token` for the Authorization header (env CAJUN_TOKEN)")
}

// connect returns a client with the settings of the flags, and of the environment for flags that are not set.
func (g *globals) connect(cmd *cobra.Command) (*remote.Client, error) {
	if g.output == asCSV && ((cmd.Name() != "actors" && cmd.Name() != "show") || cmd.Parent() != cmd.Root()) {
		return nil, errors.New("only cajun actors and cajun show write csv: use table or json")
	}
	config := g.Config
	for _, setting := range []struct {
		field          *string
		flag, variable string
	}{
		{&config.Address, "addr", "CAJUN_ADDR"},
		{&config.Authority, "ca", "CAJUN_CA"},
		{&config.Certificate, "cert", "CAJUN_CERT"},
		{&config.Key, "key", "CAJUN_KEY"},
		{&config.Token, "token", "CAJUN_TOKEN"},
	} {
		if value := os.Getenv(setting.variable); value != "" && !cmd.Flags().Changed(setting.flag) {
			*setting.field = value
		}
	}
	config.User = os.Getenv("CAJUN_USER")
	if account, err := user.Current(); config.User == "" && err == nil {
		config.User = account.Username
	}
	return remote.New(config)
}

// session is one invocation of a command.
type session struct {
	*remote.Client
	ctx    context.Context
	cmd    *cobra.Command
	output format
	out    io.Writer
}

// run returns the function of a command that calls a node.
func (g *globals) run(do func(s *session, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		client, err := g.connect(cmd)
		if err != nil {
			return err
		}
		defer client.Close()
		return do(&session{Client: client, ctx: cmd.Context(), cmd: cmd, output: g.output, out: cmd.OutOrStdout()}, args)
	}
}

// runOnActor is run for a command whose first argument is KIND/KEY.
func (g *globals) runOnActor(do func(s *session, kind, key string, args []string) error) func(*cobra.Command, []string) error {
	return g.run(func(s *session, args []string) error {
		kind, key, err := fullActor(s, args[0])
		if err != nil {
			return err
		}
		return do(s, kind, key, args)
	})
}

// change asks the operator, and then sends a request that changes the cluster. The command needs consent.Require.
func change[Q, R any](s *session, question consent.Question, method func(context.Context, *Q) (*R, error), request *Q) (*R, error) {
	if err := consent.Ask(s.cmd, question); err != nil {
		return nil, err
	}
	return remote.Change(s.ctx, s.Client, method, request)
}

func (s *session) cluster() (*adminv1.GetClusterResponse, error) {
	return remote.Call(s.ctx, s.Client, s.GetCluster, new(adminv1.GetClusterRequest))
}

func (s *session) indexes() (*adminv1.ListIndexesResponse, error) {
	return remote.Call(s.ctx, s.Client, s.ListIndexes, new(adminv1.ListIndexesRequest))
}

// actor returns everything about an actor. It returns nil if the actor is not in memory, and has never stored anything.
func (s *session) actor(kind, key string) (*adminv1.GetActorResponse, error) {
	actor, err := remote.Call(s.ctx, s.Client, s.GetActor, &adminv1.GetActorRequest{Kind: kind, Key: key})
	if connect.CodeOf(err) == connect.CodeNotFound {
		return nil, nil
	}
	return actor, err
}

// print prints a reply as JSON, or a text for people.
func (s *session) print(reply proto.Message, text string, args ...any) error {
	if s.output == asJSON {
		return printJSON(s.out, reply)
	}
	_, err := fmt.Fprintf(s.out, text, args...)
	return err
}

// printMiss ends a command whose name matches nothing. Scripts still get the reply as JSON.
func (s *session) printMiss(reply proto.Message, miss error) error {
	if s.output == asJSON {
		if err := printJSON(s.out, reply); err != nil {
			return err
		}
	}
	return miss
}

// checkActor returns an error if the cluster knows nothing of an actor, because its key is probably mistyped.
func (s *session) checkActor(kind, key string) error {
	if actor, err := s.actor(kind, key); actor != nil || err != nil {
		return err
	}
	return unknownActor(kind, key)
}

func unknownActor(kind, key string) error {
	return fmt.Errorf("%s is not in memory, and has never stored anything: check its key with cajun actors", actorName(kind, key))
}

// printTable prints a reply as JSON, or a table for people. The note none replaces a table without rows.
func (s *session) printTable(reply proto.Message, t *human.Table, none string) error {
	switch {
	case s.output == asJSON:
		return printJSON(s.out, reply)
	case t.Len() == 0:
		s.warn("%s", none)
		return nil
	}
	return t.Print(s.out, "")
}

// warn prints a note that does not belong to the output.
func (s *session) warn(text string, args ...any) {
	fmt.Fprintf(s.cmd.ErrOrStderr(), text+"\n", args...)
}

// printJSON prints a reply of the API in protobuf's JSON format, with all fields.
func printJSON(out io.Writer, message proto.Message) error {
	text, err := encode(message)
	if err != nil {
		return err
	}
	return indent(out, text)
}

// indent prints JSON with line breaks. The same value always has the same text.
func indent(out io.Writer, text []byte) error {
	var b bytes.Buffer
	if err := json.Indent(&b, text, "", "  "); err != nil {
		return err
	}
	_, err := fmt.Fprintln(out, human.PrintableJSON(b.String()))
	return err
}

func encode(message proto.Message) ([]byte, error) {
	return protojson.MarshalOptions{EmitDefaultValues: true}.Marshal(message)
}
