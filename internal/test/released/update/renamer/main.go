// Renamer is a node of the test of renames in the parent folder. The test compiles it with this version of Cajun, and with the newest release.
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
	"github.com/cajun-go/cajun/internal/test/released/update/renamer/till"
)

func main() {
	name := flag.String("name", "", "name of the node")
	postgres := flag.String("postgres", "", "connection string of PostgreSQL")
	isRenamed := flag.Bool("renamed", false, "use the new names of the package and of the methods")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	node, err := cajun.Start(ctx, cajunpg.With(*postgres), cajun.WithName(*name), till.New(*isRenamed).Host(),
		cajun.WithLogger(slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))))
	if err == nil {
		fmt.Println("ready")
		err = node.Run(ctx, time.Minute)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, *name, err)
		os.Exit(1)
	}
}
