// Plain hosts a kind that declares no delivery guarantee. The test in the parent folder compiles it with v0.6.0.
package main

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"os"
	"os/signal"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/gateway"
	walletv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/wallet/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/wallet/v1/walletv1cajun"
)

func main() {
	name := flag.String("name", "", "name of the node")
	etcd := flag.String("etcd", "", "URL of etcd")
	isClient := flag.Bool("client", false, "host no actors, serve a gateway, and tip the wallet on each line of standard input")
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

// host hosts the wallets until SIGTERM.
func host(ctx context.Context, opts cajun.Option) error {
	newWallet := func(_ *cajun.Self, state *walletv1.WalletState) (wallet, error) { return wallet{state}, nil }
	node, err := cajun.Start(ctx, opts, walletv1cajun.HostWallet(newWallet))
	if err != nil {
		return err
	}

	fmt.Println("ready")
	return node.Run(ctx, time.Minute)
}

// call prints the URL of its gateway. Then it prints the balance and the guarantee of a tip of 1 cent for each key that it reads.
func call(ctx context.Context, opts cajun.Option) error {
	node, err := cajun.Start(ctx, opts, cajun.WithClientOnly())
	if err != nil {
		return err
	}
	defer node.Close()
	server := httptest.NewServer(gateway.NewHandler(node))
	defer server.Close()

	fmt.Println("ready", server.URL)
	keys := bufio.NewScanner(os.Stdin)
	for keys.Scan() {
		receipt, err := walletv1cajun.NewWalletPid(node, keys.Text()).Tip(ctx, &walletv1.Amount{Cents: 1})
		if err != nil {
			return err
		}
		fmt.Println(receipt.GetCents(), receipt.GetLevel())
	}
	return keys.Err()
}

type wallet struct{ state *walletv1.WalletState }

func (w wallet) Deposit(ctx context.Context, r *walletv1.Amount) (*walletv1.Receipt, error) {
	w.state.Cents += r.GetCents()
	call, _ := cajun.CallFrom(ctx)
	return &walletv1.Receipt{Cents: w.state.GetCents(), Level: call.Level.String()}, nil
}

func (w wallet) Tip(ctx context.Context, r *walletv1.Amount) (*walletv1.Receipt, error) {
	return w.Deposit(ctx, r)
}
