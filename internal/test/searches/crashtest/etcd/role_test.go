//go:build slow

package etcd

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// commands returns the shell blocks of docs/stores.md.
func commands(t *testing.T) (blocks []string) {
	t.Helper()
	page, err := os.ReadFile("../../../../../docs/stores.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range strings.Split(string(page), "\n```sh\n")[1:] {
		block, _, _ := strings.Cut(part, "\n```\n")
		blocks = append(blocks, block)
	}
	return blocks
}

// shell runs a documented block against an etcd. The test is skipped without etcdctl.
func shell(t *testing.T, endpoint, block string) {
	t.Helper()
	if _, err := exec.LookPath("etcdctl"); err != nil {
		thorough.Missing(t, "etcdctl (apt-get install etcd-client)")
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-euc", block)
	cmd.Env = append(os.Environ(), "ETCDCTL_API=3", "ETCDCTL_ENDPOINTS="+endpoint)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s\n%v: %s", block, err, out)
	}
}

// TestRole checks that the role in docs/stores.md has all permissions that nodes need.
func TestRole(t *testing.T) {
	t.Parallel()
	at := startEtcd(t).config().Endpoints[0]
	blocks := commands(t)
	shell(t, at, blocks[0])
	shell(t, at, blocks[1])

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	start := func(cluster, password string) (*cajun.Node, error) {
		cfg := clientv3.Config{Endpoints: []string{at}, Username: "cajun", Password: password}
		return cajun.Start(ctx, cajunetcd.With(cfg), cajun.WithCluster(cluster), hostGreeter())
	}
	one, err := start("prod", "secret")
	if err != nil {
		t.Fatal(err)
	}
	defer one.Close()
	two, err := start("prod", "secret")
	if err != nil {
		t.Fatal(err)
	}
	defer two.Close()
	greet := func(node *cajun.Node) {
		t.Helper()
		for _, key := range strings.Split("abcdefghijklmnop", "") {
			if _, err := greeterv1cajun.NewGreeterPid(node, key).Greet(ctx, &greeterv1.GreetRequest{}); err != nil {
				t.Fatal(err)
			}
		}
	}
	greet(one)
	if err := two.Drain(ctx); err != nil { // moves its actors
		t.Error(err)
	}
	greet(one)

	for name, c := range map[string]struct{ cluster, password, says string }{
		"another cluster": {"test", "secret", "permission denied"},
		"wrong password":  {"prod", "guess", "authentication failed"},
	} {
		began := time.Now()
		if node, err := start(c.cluster, c.password); err == nil {
			node.Close()
			t.Errorf("%s: started", name)
		} else if !strings.Contains(err.Error(), c.says) || !strings.Contains(err.Error(), at) {
			t.Errorf("%s: %v, want the address and %q", name, err, c.says)
		}
		if took := time.Since(began); took > 20*time.Second {
			t.Errorf("%s: the refusal took %v", name, took)
		}
	}
}

// TestFreeSpaceInEtcd checks that the commands in docs/stores.md free space in a full etcd.
func TestFreeSpaceInEtcd(t *testing.T) {
	server, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithQuota(4<<20))
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	client, err := clientv3.New(server.Config())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	for err == nil {
		_, err = client.Put(t.Context(), "k", strings.Repeat("x", 1<<20))
	}
	shell(t, server.Config().Endpoints[0], commands(t)[2])
	if _, err := client.Put(t.Context(), "k", "v"); err != nil {
		t.Errorf("after the commands: %v", err)
	}
}
