package zkmeta

import (
	"context"
	"math/rand/v2"
	"net"
	"time"

	"github.com/go-zookeeper/zk"
)

// lookupTimeout limits the search for the addresses of one name.
const lookupTimeout = 3 * time.Second

// HostProvider returns what zk.WithHostProvider needs for one connection of [OpenConn]. [Open] uses it, too.
//
// It looks up the name of a server before each attempt to connect. So servers can get new addresses, and some names can be
// without an address, as on Kubernetes. The default of package zk looks up all names once, and fails if one has no address.
func HostProvider() zk.HostProvider { return &hosts{lookup: net.DefaultResolver.LookupHost} }

// hosts implements zk.HostProvider. The connection calls one of its methods at a time.
type hosts struct {
	lookup func(ctx context.Context, name string) ([]string, error)
	// servers has the next server first. The addresses belong to the last one, and were not tried yet.
	servers, addresses []string
	// tried counts the servers since the last connection or pause.
	tried int
}

func (h *hosts) Init(servers []string) error {
	for _, server := range servers {
		if _, _, err := net.SplitHostPort(server); err != nil {
			return err
		}
	}
	h.servers = servers
	return nil
}

func (h *hosts) Len() int { return len(h.servers) }

// Next returns the next address, and whether the connection must pause, because all servers have failed.
func (h *hosts) Next() (address string, pause bool) {
	if len(h.addresses) == 0 {
		pause = h.tried == len(h.servers)
		if pause {
			h.tried = 0
		}
		server := h.servers[0]
		h.servers, h.addresses, h.tried = append(h.servers[1:], server), h.resolve(server), h.tried+1
	}
	address = h.addresses[0]
	h.addresses = h.addresses[1:]
	return address, pause
}

func (h *hosts) Connected() {
	h.addresses = nil
	h.tried = 0
}

// resolve returns the addresses of a server in a random order, because one name may stand for all servers. Without addresses it
// returns the name, so that the attempt to connect fails with the reason.
func (h *hosts) resolve(server string) (all []string) {
	ctx, cancel := context.WithTimeout(context.Background(), lookupTimeout)
	defer cancel()
	name, port, _ := net.SplitHostPort(server)
	found, err := h.lookup(ctx, name)
	if err != nil || len(found) == 0 {
		return []string{server}
	}
	for _, i := range rand.Perm(len(found)) {
		all = append(all, net.JoinHostPort(found[i], port))
	}
	return all
}
