// Program is a node or a client of the rolling update in the parent folder. The test compiles it twice: with this version
// of Cajun, and with each release that runs beside it. So it uses only what all of them have.
package main

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/released/forum"
	"github.com/cajun-go/cajun/internal/test/released/update/program/game"
	"github.com/cajun-go/cajun/state/pgstate"
)

// grace is the time for a node to hand over its actors.
const grace = time.Minute

func main() {
	name := flag.String("name", "", "name of the node")
	etcd := flag.String("etcd", "", "URL of etcd")
	postgres := flag.String("postgres", "", "connection string of PostgreSQL, in place of etcd")
	client := flag.Bool("client", false, "make calls until standard input ends, and print a report")
	shelves := flag.Bool("shelves", false, "also host shelves")
	billers := flag.Bool("billers", false, "also host billers")
	matches := flag.Bool("matches", false, "also host the rooms of a game")
	copies := flag.Bool("copies", false, "set sql_copy everywhere")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	store := cajunetcd.With(clientv3.Config{Endpoints: []string{*etcd}})
	if *postgres != "" {
		store = cajunpg.With(*postgres)
	}
	if *copies {
		records, err := pgstate.Open(ctx, *postgres)
		if err != nil {
			fmt.Fprintln(os.Stderr, *name, err)
			os.Exit(1)
		}
		defer records.Close()
		store = cajun.Options(cajunpg.Metadata(*postgres), cajun.WithState(copying{records}))
	}
	opts := cajun.Options(store, cajun.WithName(*name),
		cajun.WithLogger(slog.New(slog.NewTextHandler(unexpected{}, &slog.HandlerOptions{Level: slog.LevelWarn}))))
	run := serve
	if *client {
		run = call
	} else if *shelves {
		opts = cajun.Options(opts, hostShelves())
	} else if *billers {
		opts = cajun.Options(opts, hostBillers())
	} else if *matches {
		opts = cajun.Options(opts, game.New().Host())
	}
	if err := run(ctx, opts); err != nil {
		fmt.Fprintln(os.Stderr, *name, err)
		os.Exit(1)
	}
}

// unexpected writes the lines of the log to standard error, except those about the dead letters and the paused reader of the load.
type unexpected struct{}

func (unexpected) Write(line []byte) (int, error) {
	if (bytes.Contains(line, []byte("a message is given up")) && bytes.Contains(line, []byte("method=Refuse"))) ||
		(bytes.Contains(line, []byte("SendAll cannot be delivered")) && bytes.Contains(line, []byte("method=Alert"))) {
		return len(line), nil
	}
	return os.Stderr.Write(line)
}

// serve runs a node that hosts actors, until SIGTERM. It prints the address of its gateway.
func serve(ctx context.Context, opts cajun.Option) error {
	node, err := cajun.Start(ctx, opts, gateway.With("127.0.0.1:0"), host(), newClerks().host(), newSagas(sagaVersion).host(),
		forum.Program{Name: cajun.Version}.Host())
	if err != nil {
		return err
	}
	for address := ""; address == ""; time.Sleep(time.Millisecond) { // until the node has seen its own record
		for _, m := range node.Cluster().Members {
			if m.Session == node.ID() && m.Gateway != "" {
				address = m.Gateway
				fmt.Println("ready", address)
			}
		}
	}
	return node.Run(ctx, grace)
}
