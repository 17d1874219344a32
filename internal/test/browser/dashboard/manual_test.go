//go:build slow && unix

package dashboard

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/console"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/browser/example"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/testserver"
)

// withHistory is a further file of the bank. It sets the option that docs/history.md adds to accounts.
const withHistory = `package bankv1

import (
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
)

func init() {
	options := proto.GetExtension(File_bank_v1_bank_proto.Services().ByName("Account").Options(), cajunv1.E_DurableActor).(proto.Message)
	more := options.ProtoReflect().New().Interface()
	_ = prototext.Unmarshal([]byte("history: true"), more)
	proto.Merge(options, more)
}
`

// startBank starts three processes of the bank example on PostgreSQL, and returns a client with a console.
func startBank(t *testing.T, address string) *cajun.Node {
	dir := t.TempDir()
	url := pgtest.New(t, "fsync = off\n").Conn
	added, _ := filepath.Abs("../../../../examples/gen/bank/v1/history.go")
	overlay, _ := json.Marshal(map[string]any{"Replace": map[string]string{added: filepath.Join(dir, "history.go")}})
	for name, text := range map[string]string{"history.go": withHistory, "overlay.json": string(overlay)} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	program := example.Build(t, "bank", "-overlay", filepath.Join(dir, "overlay.json"))
	for i := range 3 {
		startProcess(t, "ready", program, "-role", "node", "-cluster", "bank", "-name", fmt.Sprint("bank-", i), "-lease", "10s", "-postgres", url)
	}
	client, err := cajun.Start(t.Context(), cajunpg.With(url), cajun.WithCluster("bank"), cajun.WithName("web-0"),
		cajun.WithClientOnly(), cajun.WithLogger(slog.New(slog.DiscardHandler)), console.With(address))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	return client
}

// moveMoney opens accounts, and calls them until the end of the test.
func moveMoney(t *testing.T, client *cajun.Node) {
	names := strings.Fields("alice bob carol dave erin frank grace heidi ivan judy")
	for i := range 390 {
		names = append(names, fmt.Sprintf("%s-%d", names[i%10], 2+i/10))
	}
	for _, name := range names {
		open := &bankv1.OpenRequest{Cents: 100_000, InterestEveryMs: (24 * time.Hour).Milliseconds()}
		if _, err := bankv1cajun.NewAccountPid(client, name).Open(t.Context(), open); err != nil {
			t.Fatal(err)
		}
	}
	var orders atomic.Uint64
	random := seed.For(t)
	call := func(ctx context.Context) { // errors are part of the picture
		pick := func() string { return names[int(math.Pow(random.Float64(), 1.5)*float64(len(names)))] }
		from := pick()
		to := pick()
		cents := 50 * (1 + random.Int64N(100))
		account, ctx := bankv1cajun.NewAccountPid(client, from), cajun.WithPrincipal(ctx, from)
		switch n := random.IntN(100); {
		case n < 50 || from == to:
			_, _ = account.Statement(ctx, new(bankv1.StatementRequest))
		case n < 52:
			_, _ = account.Withdraw(ctx, &bankv1.WithdrawRequest{Order: orders.Add(1), Cents: 1000 * cents})
		case n < 62:
			_, _ = account.Withdraw(ctx, &bankv1.WithdrawRequest{Order: orders.Add(1), Cents: cents})
		default:
			_, _ = account.Transfer(ctx, &bankv1.TransferRequest{Order: orders.Add(1), To: to, Cents: cents})
		}
	}
	var callers sync.WaitGroup
	t.Cleanup(callers.Wait)
	for began, i := time.Now(), 0; i < 8; i++ {
		callers.Go(func() {
			for sleep.For(t.Context(), time.Duration((60+20*math.Sin(time.Since(began).Seconds()/15))*random.ExpFloat64()*1e6)) {
				call(t.Context())
			}
		})
	}
}

// TestManual writes the pictures in docs/images. They show the bank example under load.
func TestManual(t *testing.T) {
	if *shots == "" {
		t.Skip("use the flag -shots to write pictures")
	}
	address := testserver.FreeAddress(t)
	b := newBrowser(t)
	moveMoney(t, startBank(t, address))
	p := b.open(t, view{1280, 890, "light", 2}, "http://"+address+"/#/")
	sleep.For(t.Context(), 150*time.Second) // the plots fill
	p.sees("Account.Transfer")
	p.photograph("console-overview")
	for _, c := range []struct {
		name, top string
		height    int
	}{{"actor", "main", 860}, {"rows", "rows-entries", 620}, {"history", "history", 560}} {
		p := b.open(t, view{1280, c.height, "light", 1}, "http://"+address+"/#/actors/bank.v1.Account/carol")
		p.sees("openedWith", "rows by number", "Method")
		p.Until(`document.querySelector("table[aria-label=entries] td") && document.querySelector("table[aria-label='Audit log'] td")`)
		p.Eval(fmt.Sprintf(`scrollTo(0, document.getElementById(%q).getBoundingClientRect().top - 74)`, c.top))
		p.photograph("console-" + c.name)
	}
}
