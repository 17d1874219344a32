//go:build slow && unix

package update

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	walletv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/wallet/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/wallet/v1/walletv1cajun"
)

// TestStateGetsNewDefaults replaces a host of v0.6.0 by one of this version, and goes back. Both have the same proto file,
// whose kind has (cajun.v1.actor) and a state. No deposit may get lost. A client of the release cannot follow the new guarantee, so it
// must cause a warning.
func TestStateGetsNewDefaults(t *testing.T) {
	const version = "v0.6.0"
	beside(t, version, func(t *testing.T) {
		s := newEtcd(t)
		old := compile(t, version, plain)
		host := s.launch(old, "old")
		w := &wallets{t: t, old: s.launch(old, "old client", "-client"), current: s.node(cajun.WithClientOnly())}
		w.depositAll("before the update")

		log := new(logLines)
		updated := s.node(walletv1cajun.HostWallet(newWallet), cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		w.depositAll("during the update")
		host.terminate()
		w.depositAll("after the update")
		if warnings := log.with("level=WARN", "lower delivery guarantee", "wallet.v1.Wallet/Tip"); len(warnings) != 1 {
			t.Errorf("the host has warned %d times of the old client, want once:\n%s", len(warnings), strings.Join(log.with(), ""))
		}

		host = s.launch(old, "old again")
		w.depositAll("during the rollback")
		if err := updated.Drain(t.Context()); err != nil {
			t.Fatal(err)
		}
		w.depositAll("after the rollback")
		host.terminate()
	})
}

// wallets makes the calls of the test.
type wallets struct {
	t *testing.T
	// old is a client and a gateway of the release. current is a client of this version.
	old     *process
	current *cajun.Node
	// cents is the balance of each wallet.
	cents int64
}

// depositAll lets each of the three callers add 1 cent to wallets in many shards.
func (w *wallets) depositAll(when string) {
	w.t.Helper()
	for i := range 16 {
		key := fmt.Sprint("wallet-", i)
		check := func(caller, got string, cents int64, level guarantee.Level) {
			w.t.Helper()
			if got != fmt.Sprint(cents, " ", level) {
				w.t.Fatalf("%s, %s gets %q from %s, want %d cents and %v", when, caller, got, key, cents, level)
			}
		}
		check("the old gateway", w.depositOverHTTP(key), w.cents+1, guarantee.AtMostOnce)
		check("the old client", w.tip(key), w.cents+2, guarantee.AtMostOnce)
		check("the new client", w.deposit(key), w.cents+3, guarantee.ExactlyOnce)
	}
	w.cents += 3
}

// describe returns the balance and the level of a receipt as the old client prints them, or the error.
func describe(receipt *walletv1.Receipt, err error) string {
	if err != nil {
		return err.Error()
	}
	return fmt.Sprint(receipt.GetCents(), " ", receipt.GetLevel())
}

func (w *wallets) deposit(key string) string {
	return describe(walletv1cajun.NewWalletPid(w.current, key).Deposit(w.t.Context(), &walletv1.Amount{Cents: 1}))
}

func (w *wallets) tip(key string) string {
	fmt.Fprintln(w.old.stdin, key)
	return w.old.next()
}

func (w *wallets) depositOverHTTP(key string) string {
	response, err := http.Post(w.old.ready+"/keys/"+key+"/wallet.v1.Wallet/Deposit", "application/json", strings.NewReader(`{"cents": 1}`))
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()

	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		return fmt.Sprint(response.Status, " ", string(body), " ", err)
	}
	receipt := new(walletv1.Receipt)
	err = protojson.Unmarshal(body, receipt)
	return describe(receipt, err)
}

type wallet struct{ state *walletv1.WalletState }

func newWallet(_ *cajun.Self, state *walletv1.WalletState) (wallet, error) { return wallet{state}, nil }

func (w wallet) Deposit(ctx context.Context, r *walletv1.Amount) (*walletv1.Receipt, error) {
	w.state.Cents += r.GetCents()
	call, _ := cajun.CallFrom(ctx)
	return &walletv1.Receipt{Cents: w.state.GetCents(), Level: call.Level.String()}, nil
}

func (w wallet) Tip(ctx context.Context, r *walletv1.Amount) (*walletv1.Receipt, error) {
	return w.Deposit(ctx, r)
}

// logLines collects the lines of a log.
type logLines struct {
	mu    sync.Mutex
	lines []string
}

func (l *logLines) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lines = append(l.lines, string(line))
	return len(line), nil
}

// with returns the lines that contain all of some texts.
func (l *logLines) with(texts ...string) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	found := slices.Clone(l.lines)
	for _, text := range texts {
		found = slices.DeleteFunc(found, func(line string) bool { return !strings.Contains(line, text) })
	}
	return found
}
