// Mailer runs the jobs of a queue, and notes each attempt in a file, for the test in the parent folder. The tests compile it with releases
// and with this version.
package main

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/released/update/mailer/mail"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	name := flag.String("name", "", "name of the node")
	postgres := flag.String("postgres", "", "connection string of PostgreSQL")
	path := flag.String("attempts", "", "the file for the attempts; without it, the node hosts no actors")
	after := flag.Int64("after", 0, "the attempt in which the program sends itself the signal")
	number := flag.Int("signal", int(syscall.SIGKILL), "the number of that signal")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	logger := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))
	opts := []cajun.Option{cajunpg.With(*postgres), cajun.WithName(*name), cajun.WithLogger(logger)}
	if *path != "" {
		file, err := os.OpenFile(*path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
		if err != nil {
			return err
		}
		defer file.Close()
		self, err := os.FindProcess(os.Getpid())
		if err != nil {
			return err
		}

		var attempts atomic.Int64
		opts = append(opts, mail.Host(func(job int64, key string) error {
			if _, err := fmt.Fprintln(file, job, key); err != nil || attempts.Add(1) != *after {
				return err
			}
			return self.Signal(syscall.Signal(*number))
		}))
	}

	fmt.Println("ready") // a job may end the program before Start returns
	node, err := cajun.Start(context.Background(), opts...)
	if err != nil {
		return err
	}
	fmt.Println("joined")
	return node.Run(ctx, time.Minute)
}
