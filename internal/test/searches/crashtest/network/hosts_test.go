//go:build slow && linux

package network

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// lan is a bridge that connects network namespaces. It changes nothing outside of its own
// namespaces.
type lan struct {
	t      testing.TB
	prefix string // of the names of all namespaces
	hosts  int
}

// host is a network namespace with one address on the lan.
type host struct {
	t               testing.TB
	namespace, addr string
}

// newLAN creates an empty network. It skips the test if the machine does not support it.
func newLAN(t testing.TB) *lan {
	t.Helper()
	require(t)
	l := &lan{t: t, prefix: fmt.Sprintf("cajun%d-", os.Getpid())}
	l.namespace("switch")
	run(t, "", "ip", "-n", l.prefix+"switch", "link", "add", "bridge", "type", "bridge")
	run(t, "", "ip", "-n", l.prefix+"switch", "link", "set", "bridge", "up")
	return l
}

// require skips the test without root or one of the commands. If everything runs, only a missing command fails it.
func require(t testing.TB) {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("only root can make network namespaces")
	}
	for _, command := range []string{"ip", "nft"} {
		if _, err := exec.LookPath(command); err != nil {
			thorough.Missing(t, command+" (apt-get install iproute2 nftables)")
		}
	}
}

// namespace creates a network namespace, and deletes it after the test.
func (l *lan) namespace(name string) string {
	l.t.Helper()
	name = l.prefix + name
	run(l.t, "", "ip", "netns", "add", name)
	l.t.Cleanup(func() { run(l.t, "", "ip", "netns", "delete", name) })
	return name
}

// host adds a host to the network.
func (l *lan) host(name string) *host {
	l.t.Helper()
	l.hosts++
	h := &host{t: l.t, namespace: l.namespace(name), addr: fmt.Sprintf("10.77.0.%d", l.hosts)}
	port := fmt.Sprint("port", l.hosts)
	run(l.t, "", "ip", "-n", h.namespace, "link", "add", "lan", "type", "veth", "peer", "name", port, "netns", l.prefix+"switch")
	run(l.t, "", "ip", "-n", l.prefix+"switch", "link", "set", port, "master", "bridge", "up")
	run(l.t, "", "ip", "-n", h.namespace, "address", "add", h.addr+"/24", "dev", "lan")
	run(l.t, "", "ip", "-n", h.namespace, "link", "set", "lan", "up")
	run(l.t, "", "ip", "-n", h.namespace, "link", "set", "lo", "up")
	return h
}

// A rule applies to packets between a host and another one.
type rule struct {
	chain string // of the host's firewall
	match string // field of the packet with the other host's address
	then  string
}

var (
	dropIncoming = rule{"input", "saddr", "drop"}
	dropOutgoing = rule{"output", "daddr", "drop"}
	// refuse answers each packet from the other host with a reset. So existing connections break,
	// and new ones are refused. The host itself can still connect.
	refuse = rule{"input", "saddr", "tcp dport != { 32768-60999 } reject with tcp reset"}
)

// cut applies the rules to all packets between h and the others, until heal.
func (h *host) cut(others []*host, rules ...rule) {
	h.t.Helper()
	script := "table inet fault {\n"
	for _, chain := range []string{"input", "output"} {
		script += fmt.Sprintf("chain %s { type filter hook %s priority 0;\n", chain, chain)
		for _, r := range rules {
			for _, other := range others {
				if r.chain == chain {
					script += fmt.Sprintf("ip %s %s %s\n", r.match, other.addr, r.then)
				}
			}
		}
		script += "}\n"
	}
	run(h.t, script+"}\n", "ip", "netns", "exec", h.namespace, "nft", "-f", "-")
}

// heal removes all rules of the host.
func (h *host) heal() {
	h.t.Helper()
	run(h.t, "table inet fault\ndelete table inet fault\n", "ip", "netns", "exec", h.namespace, "nft", "-f", "-")
}

func run(t testing.TB, input, command string, args ...string) {
	t.Helper()
	cmd := exec.Command(command, args...)
	cmd.Stdin = strings.NewReader(input)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s %s: %v\n%s", command, strings.Join(args, " "), err, out)
	}
}
