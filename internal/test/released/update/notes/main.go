// Notes makes and handles one-way calls at AT_MOST_ONCE, for the test in the parent folder. The test compiles it with the newest release
// and with this version.
package main

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
)

type number = *wrapperspb.Int64Value

var (
	notebooks = &cajun.Kind{Name: "notes.v1.Notebook", Shards: 1}
	note      = cajun.NewOneWay[number](notebooks, "Note", cajun.MethodOptions{})
	echo      = cajun.NewMethod[number, number](notebooks, "Echo", cajun.MethodOptions{})
)

func main() {
	name := flag.String("name", "", "name of the node")
	etcd := flag.String("etcd", "", "URL of etcd")
	isClient := flag.Bool("client", false, "host no actors, and make the calls that the lines of standard input describe")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	run := host
	if *isClient {
		run = call
	}
	logger := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	opts := cajun.Options(cajunetcd.With(clientv3.Config{Endpoints: []string{*etcd}}), cajun.WithName(*name), cajun.WithLogger(logger))
	if err := run(ctx, opts); err != nil {
		fmt.Fprintln(os.Stderr, *name, err)
		os.Exit(1)
	}
}

// host hosts the notebook until SIGTERM.
func host(ctx context.Context, opts cajun.Option) error {
	var node *cajun.Node
	started := make(chan struct{})
	newNotebook := func(*cajun.Self) (*notebook, error) {
		<-started
		return &notebook{node}, nil
	}

	node, err := cajun.Start(ctx, opts,
		cajun.Host(notebooks, newNotebook, cajun.HandleOneWay(note, (*notebook).Note), cajun.Handle(echo, (*notebook).Echo)))
	close(started)
	if err != nil {
		return err
	}

	fmt.Println("ready")
	return node.Run(ctx, time.Minute)
}

// call reads numbers. It sends a note for each positive one, and otherwise makes a call with a reply. It prints each number after its call.
func call(ctx context.Context, opts cajun.Option) error {
	node, err := cajun.Start(ctx, opts, cajun.WithClientOnly())
	if err != nil {
		return err
	}
	defer node.Close()

	fmt.Println("ready")
	pid := cajun.NewPid(node, notebooks, "a")
	input := bufio.NewReader(os.Stdin)
	for {
		var n int64
		_, err = fmt.Fscanln(input, &n)
		if err != nil {
			return err
		}

		if n > 0 {
			err = note.Send(ctx, pid, wrapperspb.Int64(n))
		} else {
			_, err = echo.Call(ctx, pid, wrapperspb.Int64(n))
		}
		if err != nil {
			return err
		}
		fmt.Println(n)
	}
}

type notebook struct{ node *cajun.Node }

// Note prints its number. The first note returns only in the drain, so that the others are in the mailbox when that begins.
func (b *notebook) Note(_ context.Context, n number) error {
	fmt.Println(n.GetValue())
	if n.GetValue() != 1 {
		return nil
	}

	for !b.node.Draining() {
		time.Sleep(10 * time.Millisecond)
	}
	time.Sleep(time.Second)
	return nil
}

func (b *notebook) Echo(_ context.Context, n number) (number, error) { return n, nil }
