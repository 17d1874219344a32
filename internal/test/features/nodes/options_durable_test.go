package nodes

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	defaultsv1 "github.com/cajun-go/cajun/internal/test/support/gen/defaults/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/defaults/v1/defaultsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// wallets hosts wallets whose method Run calls run.
type wallets struct {
	run       func(context.Context, *wallet) error
	instances atomic.Int32
}

type wallet struct {
	all   *wallets
	self  *cajun.Self
	state *defaultsv1.Coins
}

func (ws *wallets) host() cajun.Option {
	return defaultsv1cajun.HostWallet(func(self *cajun.Self, state *defaultsv1.Coins) (*wallet, error) {
		ws.instances.Add(1)
		return &wallet{ws, self, state}, nil
	})
}

func (w *wallet) Add(_ context.Context, c *defaultsv1.Coins) (*defaultsv1.Coins, error) {
	w.state.Count += c.GetCount()
	return w.state, nil
}

func (w *wallet) Guess(ctx context.Context, c *defaultsv1.Coins) (*defaultsv1.Coins, error) {
	return w.Add(ctx, c)
}

func (w *wallet) Tip(ctx context.Context, c *defaultsv1.Coins) error {
	_, err := w.Add(ctx, c)
	return err
}

func (w *wallet) Run(ctx context.Context, _ *emptypb.Empty) (*emptypb.Empty, error) {
	return new(emptypb.Empty), w.all.run(ctx, w)
}

// TestDurableActorRollsBack lets a handler fail after it has called and messaged other actors. Only the call that is declared
// AT_MOST_ONCE keeps its effect, without a warning.
func TestDurableActorRollsBack(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		one := &defaultsv1.Coins{Count: 1}
		ws := &wallets{run: func(ctx context.Context, w *wallet) error {
			w.state.Count++
			_, added := defaultsv1cajun.NewWalletPid(w.self, "added").Add(ctx, one)
			tipped := defaultsv1cajun.NewWalletPid(w.self, "tipped").Tip(ctx, one)
			_, guessed := defaultsv1cajun.NewWalletPid(w.self, "guessed").Guess(ctx, one)
			return errors.Join(added, tipped, guessed, errors.New("failed on purpose"))
		}}
		log := new(harness.Log)
		c := neutral.Start(t, 2, ws.host(), log.Option())

		_, err := defaultsv1cajun.NewWalletPid(c.Client(), "root").Run(neutral.Context(t), new(emptypb.Empty))
		if cajun.OutcomeOf(err) != guarantee.Answered {
			t.Fatal(err)
		}
		time.Sleep(time.Second) // for messages

		for key, want := range map[string]int64{"root": 0, "added": 0, "tipped": 0, "guessed": 1} {
			got, err := defaultsv1cajun.NewWalletPid(c.Client(), key).Add(neutral.Context(t), new(defaultsv1.Coins))
			if err != nil || got.GetCount() != want {
				t.Errorf("%s has %v, %v; want %d", key, got, err, want)
			}
		}
		wantWarnings(t, log, 0, "guarantee")
	})
}

// TestDurableActorIsRenewed has an actor without a pointer into its state, which only UNDO_RENEW replaces after a rollback.
func TestDurableActorIsRenewed(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		ws := &wallets{run: func(_ context.Context, w *wallet) error {
			w.state.Count++
			return errors.New("failed on purpose")
		}}
		pid := defaultsv1cajun.NewWalletPid(neutral.Start(t, 1, ws.host()).Node(0), "a")

		const failures = 5
		for range failures {
			if _, err := pid.Run(neutral.Context(t), new(emptypb.Empty)); err == nil {
				t.Fatal("the handler has not failed")
			}
		}
		if _, err := pid.Add(neutral.Context(t), new(defaultsv1.Coins)); err != nil {
			t.Fatal(err)
		}

		if got := ws.instances.Load(); got != failures+1 {
			t.Errorf("%d instances after %d rollbacks", got, failures)
		}
	})
}

// TestGatewayKnowsDefaultsOfDurableActor reads the schema as a gateway does.
func TestGatewayKnowsDefaultsOfDurableActor(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		client := neutral.Start(t, 1, new(wallets).host()).Client()
		kind, err := client.Kind(neutral.Context(t), defaultsv1cajun.WalletKind)
		if err != nil {
			t.Fatal(err)
		}

		for name, want := range map[string]guarantee.Level{"Add": cajun.ExactlyOnce, "Guess": cajun.AtMostOnce} {
			method, _ := kind.Method(name)
			if got := method.Level(client); got != want {
				t.Errorf("a gateway calls %s at %v, want %v", name, got, want)
			}
		}
	})
}
