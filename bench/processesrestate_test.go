//go:build peers

package bench

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	restate "github.com/restatedev/sdk-go"
	"github.com/restatedev/sdk-go/ingress"
	restateserver "github.com/restatedev/sdk-go/server"
)

// restateSettings needs the ports between nodes, for operators and for callers. On two cores, one partition is faster than
// the default of 24.
const restateSettings = `
node-name = "bench"
listen-mode = "tcp"
bind-ip = "127.0.0.1"
advertised-host = "127.0.0.1"
bind-address = "127.0.0.1:%[1]s"
advertised-address = "http://127.0.0.1:%[1]s/"
disable-telemetry = true
disable-prometheus = true
log-filter = "warn"
default-num-partitions = 1

[admin]
bind-address = "127.0.0.1:%[2]s"
advertised-address = "http://127.0.0.1:%[2]s/"
disable-web-ui = true

[ingress]
bind-address = "127.0.0.1:%[3]s"
advertised-address = "http://127.0.0.1:%[3]s/"

[log-server]
rocksdb-disable-wal-fsync = false
`

// startRestate starts a server of Restate and a service.
func startRestate(b *testing.B) booking {
	s := findPeer(b, "restate-server")
	ports := freePorts(b, 3)
	if !isOffline(b) {
		leaveOut(b, `Restate asks GitHub for updates, and has no setting against that: add "-exec $PWD/offline"`)
	}
	settings := filepath.Join(s.dir, "restate.toml")
	if err := os.WriteFile(settings, fmt.Appendf(nil, restateSettings, ports[0], ports[1], ports[2]), 0o600); err != nil {
		b.Fatal(err)
	}
	service := serveRestateTrips(b)
	s.run(nil, "--config-file", settings)
	s.await(func(ctx context.Context) error { return deploy(ctx, "http://127.0.0.1:"+ports[1], service) })

	client := ingress.NewClient("http://127.0.0.1:"+ports[2], ingress.WithHttpClient(httpClient(b)))
	run := func(ctx context.Context, to string) (string, error) {
		return ingress.Workflow[string, string](client, "Trip", to, "Book").Request(ctx, to)
	}
	s.await(func(ctx context.Context) error {
		_, err := run(ctx, "first")
		return err
	})
	return func(to string) (string, error) { return run(context.Background(), to) }
}

// isOffline reports whether this process has no network but the loopback.
func isOffline(b *testing.B) bool {
	all, err := net.Interfaces()
	if err != nil {
		b.Fatal(err)
	}
	return !slices.ContainsFunc(all, func(i net.Interface) bool { return i.Flags&(net.FlagUp|net.FlagLoopback) == net.FlagUp })
}

// serveRestateTrips serves the code of the workflow, and returns its address.
func serveRestateTrips(b *testing.B) string {
	trip := restate.NewWorkflow("Trip").Handler("Book", restate.NewWorkflowHandler(func(ctx restate.WorkflowContext, to string) (string, error) {
		return bookAll(to, func(what string, work func() (string, error)) (string, error) {
			return restate.Run(ctx, func(restate.RunContext) (string, error) { return work() }, restate.WithName(what))
		})
	}))
	handler, err := restateserver.NewRestate().WithLogger(quiet().Handler(), true).Bind(trip).Handler()
	if err != nil {
		b.Fatal(err)
	}
	service := httptest.NewUnstartedServer(handler)
	service.Config.Protocols = new(http.Protocols)
	service.Config.Protocols.SetUnencryptedHTTP2(true) // one stream for all steps of a workflow
	service.Start()
	b.Cleanup(service.Close)
	return service.URL
}

// deploy tells a server of Restate where a service is.
func deploy(ctx context.Context, admin, service string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, admin+"/deployments", strings.NewReader(fmt.Sprintf(`{"uri": %q}`, service)))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	reply, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer reply.Body.Close()
	if text, _ := io.ReadAll(reply.Body); reply.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("the deployment was refused with %s: %s", reply.Status, text)
	}
	return nil
}
