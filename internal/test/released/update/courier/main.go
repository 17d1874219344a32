// Courier is a node of the tests of workflows in the parent folder. They also compile it with releases.
package main

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/released/update/courier/errand"
)

func main() {
	name := flag.String("name", "", "name of the node")
	postgres := flag.String("postgres", "", "connection string of PostgreSQL")
	effects := flag.String("effects", "", "URL of the server that gets the effects of steps")
	version := flag.Uint("version", 0, "version of new workflows")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	errands := errand.New(cajun.MethodOptions{Version: uint32(*version)})
	node, err := cajun.Start(ctx, cajunpg.With(*postgres), cajun.WithName(*name), errands.Host(*effects),
		cajun.WithLogger(slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))))
	if err == nil {
		fmt.Println("ready")
		err = node.Run(ctx, time.Minute)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, *name, err)
		os.Exit(1)
	}
}
