//go:build slow && linux

package bulk_test

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// terminal runs commands against a node on PostgreSQL.
type terminal struct {
	*invoices
	env  []string
	addr string
}

func newTerminal(t *testing.T) *terminal {
	socket, _, _ := strings.Cut(strings.TrimPrefix(pgtest.New(t, "fsync = off\n").Conn, "host="), " ")
	w := newInvoices(t)
	database := "postgres:///postgres?user=postgres&host=" + socket
	if out, err := exec.Command("go", "build", "-buildvcs=false", "-o", w.folder+"/", "../../../../cmd/cajun").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	addr := free.Addr().String()
	_ = free.Close()
	w.node, err = cajun.Start(neutral.Context(t), cajunpg.With(database), w.Host(), console.With(addr, console.WithAuthorize(
		func(*http.Request) (console.Operator, error) {
			return console.Operator{Name: "olga", Data: true, Changes: true, Bulk: true, Hidden: true}, nil
		})))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = w.node.Close() })
	return &terminal{w, append(os.Environ(), "PATH="+w.folder+":"+pgserver.Binaries()+":"+os.Getenv("PATH"), "HOME="+w.folder, "XDG_CACHE_HOME="+w.folder+"/cache",
		"CAJUN_ADDR="+addr, "STAGING="+addr, "DATABASE_URL="+database, "RESTORED_URL="+database), addr}
}

func (c *terminal) command(script string) *exec.Cmd {
	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir = c.folder
	cmd.Env = c.env
	return cmd
}

func (c *terminal) shell(script string) string {
	c.Helper()
	out, err := c.command(script).CombinedOutput()
	c.Logf("%s\n%s", script, out)
	c.Must(err)
	return string(out)
}

func (c *terminal) write(name, text string) {
	c.Must(os.WriteFile(filepath.Join(c.folder, name), []byte(text), 0o600))
}

// pageTasks returns the blocks of the page for invoices, with --yes in the place of an operator.
func pageTasks(t *testing.T) (all []string) {
	page, err := os.ReadFile("../../../../docs/import.md")
	if err != nil {
		t.Fatal(err)
	}
	names := strings.NewReplacer("Customer", "Invoice", "actors.customer", "actors.invoice", "--rows payments", "--rows lines",
		"name,address", "number,scan", "--field name --field address", "--field number --field scan")
	asks := regexp.MustCompile(`(?m)cajun (import|release|delete|home delete|history erase) .*$`)
	for _, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(string(page), -1) {
		all = append(all, asks.ReplaceAllString(names.Replace(block[1]), "$0 --yes"))
	}
	return all
}

// transfer moves cents between the invoices from 10 to 29 of a home in transactions, until stop is called.
func (c *terminal) transfer(home string) (stop func()) {
	load, cancel := context.WithCancel(c.Context())
	var running sync.WaitGroup
	take := c.Request(homeadmin.Add(-1))
	give := c.Request(homeadmin.Add(1))
	for client := range 2 {
		running.Go(func() {
			for i := client; load.Err() == nil; i += 2 {
				_ = cajun.Atomically(c.Context(), c.node, func(ctx context.Context) error {
					if _, err := tenantsv1cajun.NewInvoicePid(c.node, fmt.Sprint(home, "/", 10+i%10)).Run(ctx, take); err != nil {
						return err
					}
					_, err := tenantsv1cajun.NewInvoicePid(c.node, fmt.Sprint(home, "/", 20+i%10)).Run(ctx, give)
					return err
				})
			}
		})
	}
	stop = func() { cancel(); running.Wait() }
	c.Cleanup(stop)
	return stop
}

// TestImportPage runs the tasks of docs/import.md while money moves, and audits the restored tenant.
func TestImportPage(t *testing.T) {
	c := newTerminal(t)
	target := newTerminal(t)
	c.env = append(c.env, "NEW_CLUSTER="+target.addr)
	all := pageTasks(t)
	c.write("first.csv", manyLines("key,cents,scan", "acme/%d,1000000,Main Street", 30))
	c.write("customers.csv", "id,cents\nbeta/1,-5\nbeta/2,6\n")
	c.write("payments.csv", "customer,number,text\nbeta/1,1,tea\nbeta/1,2,milk\n")
	c.shell("cajun import Invoice first.csv --yes")
	c.write("others.csv", "key,cents\nglobex/1,11\ninitech/1,12\n")
	c.shell("cajun import Invoice others.csv --yes")
	stop := c.transfer("acme")
	for _, task := range all {
		c.shell(task)
	}
	stop()
	for _, home := range []string{"acme", "acme-test"} {
		var sum int64
		for i := 10; i < 30; i++ {
			sum += c.run(fmt.Sprint(home, "/", i), nil).GetCents()
		}
		if (sum != 20_000_000 && home == "acme") || sum == 0 { // the copy is not of one moment
			t.Errorf("%s has %d cents", home, sum)
		}
	}
	c.wantCents("beta/7", 1_000_000)
	c.wantCents("beta/1", 5)
	target.wantCents("globex/1", 11)
	c.wantCents("globex/1", 0)
	c.wantCents("initrode/1", 12)
	c.wantCents("initech/1", 0)
	c.write("zero.csv", "key,cents\nzero/1,0\n")
	if got := c.shell("cajun import Invoice zero.csv --preview -o json"); !regexp.MustCompile(`"created": *1\b`).MatchString(got) {
		t.Error("a line with only zero values creates no actor")
	}
	if got := c.shell("cajun export Invoice/acme/8"); strings.Contains(got, "Main Street") {
		t.Error("the address is not erased")
	}
}

// TestKilledImportCommand kills the command while a call of it runs.
func TestKilledImportCommand(t *testing.T) {
	const actors = 3000
	c := newTerminal(t)
	reached := make(chan struct{})
	killed := make(chan struct{})
	reach := sync.OnceFunc(func() { close(reached) })
	request := c.Request(func(_ context.Context, i *homeadmin.Invoice) error {
		if i.Self.Key() == "acme/2500" {
			reach()
			<-killed
		}
		i.State.Cents++
		return nil
	})
	c.write("calls.csv", manyLines("key,function", fmt.Sprintf("acme/%%d,%d", request.GetFunction()), actors))
	const line = "exec cajun import Invoice calls.csv --call Run --yes"
	cmd := c.command(line)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	select {
	case err := <-ended:
		t.Fatalf("the command has ended with %v", err)
	case <-reached:
	}
	_ = cmd.Process.Kill()
	<-ended
	close(killed)
	if got := c.shell(line); !strings.Contains(got, "This continues") || !strings.Contains(got, "Made 3") {
		t.Error("the command does not go on")
	}
	if got := c.shell(`psql "$DATABASE_URL" -Atc "select count(*), min(cents), max(cents) from actors.invoice"`); got != "3000|1|1\n" {
		t.Errorf("the calls have left %s", got)
	}
}
