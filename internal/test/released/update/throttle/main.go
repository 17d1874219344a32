// Throttle makes and handles calls whose errors keep their changes, for the test in the parent folder. The tests compile it with releases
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

	"connectrpc.com/connect/v2"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/guarantee"
)

type number = *wrapperspb.Int64Value

var (
	throttles = &cajun.Kind{Name: "throttle.v1.Throttle", Shards: 1, Delivery: guarantee.ExactlyOnce}
	try       = cajun.NewMethod[number, number](throttles, "Try", cajun.MethodOptions{})
	count     = cajun.NewMethod[number, number](throttles, "Count", cajun.MethodOptions{NoSideEffects: true})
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

// host hosts the throttle until SIGTERM.
func host(ctx context.Context, opts cajun.Option) error {
	newThrottle := func(_ *cajun.Self, attempts number) (*throttle, error) { return &throttle{attempts}, nil }
	node, err := cajun.Start(ctx, opts,
		cajun.HostWithState(throttles, newThrottle, cajun.Handle(try, (*throttle).Try), cajun.Handle(count, (*throttle).Count)))
	if err != nil {
		return err
	}

	fmt.Println("ready")
	return node.Run(ctx, time.Minute)
}

// call reads lines with "alone" or "nested", and an idempotency key. For each one, it prints the code and the outcome of a call, and
// the count after it. The transaction of a nested call ignores the error.
func call(ctx context.Context, opts cajun.Option) error {
	node, err := cajun.Start(ctx, opts, cajun.WithClientOnly())
	if err != nil {
		return err
	}
	defer node.Close()

	fmt.Println("ready")
	pid := cajun.NewPid(node, throttles, "a")
	input := bufio.NewReader(os.Stdin)
	for {
		var way, key string
		_, err = fmt.Fscanln(input, &way, &key)
		if err != nil {
			return err
		}

		var refusal error
		attempt := func(ctx context.Context) error {
			_, refusal = try.Call(cajun.WithIdempotencyKey(ctx, key), pid, wrapperspb.Int64(0))
			return nil
		}
		if way == "nested" {
			err = cajun.Atomically(ctx, node, attempt)
		} else {
			err = attempt(ctx)
		}
		if err != nil {
			return err
		}

		attempts, err := count.Call(ctx, pid, wrapperspb.Int64(0))
		if err != nil {
			return err
		}
		fmt.Println(connect.CodeOf(refusal), cajun.OutcomeOf(refusal), attempts.GetValue())
	}
}

type throttle struct{ attempts number }

func (t *throttle) Try(context.Context, number) (number, error) {
	t.attempts.Value++
	return nil, cajun.Keep(connect.NewError(connect.CodeUnavailable, "too many attempts"))
}

func (t *throttle) Count(context.Context, number) (number, error) { return t.attempts, nil }
