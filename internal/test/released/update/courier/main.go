// Courier is a node of the test of process versions in the parent folder. The test compiles it with the newest release.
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
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	node, err := cajun.Start(ctx, cajunpg.With(*postgres), cajun.WithName(*name), errand.New(cajun.MethodOptions{}).Host(*effects, *name),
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
