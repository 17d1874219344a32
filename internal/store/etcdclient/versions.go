package etcdclient

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
)

// statusTimeout is the maximum time for which the versions of all members delay the start of a node.
const statusTimeout = 2 * time.Second

// fault is a fault of etcd's servers in something on which nodes rely.
type fault struct {
	effect string
	// These are the first patches of etcd 3.5 and 3.6 without the fault. No release of etcd 3.7 has it.
	fixed35, fixed36 int
}

// faults returns the faults that etcd's changelogs name, the latest correction first.
func faults() []fault {
	return []fault{
		{"reads may return outdated data after a member was paused or the leader changed", 28, 9},
		{"the renewal of a lease may succeed although the lease was revoked", 23, 5},
		{"watches may miss a deletion", 18, 0},
		{"a transaction may be applied in part", 17, 0},
		{"leases may be revoked too early, and watches may miss changes after a compaction", 13, 0},
		{"members may have different data after a crash", 6, 0},
	}
}

// faultsOf returns the faults of a version of etcd, and the version without them that is easiest to install. It returns
// nothing if there are no known faults.
func faultsOf(version string) (effects []string, install string) {
	var major, minor, patch int
	if _, err := fmt.Sscanf(version, "%d.%d.%d", &major, &minor, &patch); err != nil || major != 3 || minor > 6 {
		return nil, ""
	}
	newest := faults()[0]
	install = fmt.Sprintf("3.5.%d", newest.fixed35)
	if minor == 6 {
		install = fmt.Sprintf("3.6.%d", newest.fixed36)
	}
	if minor < 5 {
		return []string{"versions before 3.5 are not supported"}, install
	}
	for _, f := range faults() {
		if (minor == 5 && patch < f.fixed35) || (minor == 6 && patch < f.fixed36) {
			effects = append(effects, f.effect)
		}
	}
	return effects, install
}

// warnOfFaults logs a warning for each version of etcd with known faults. conns contains connections to members, by
// their address.
func warnOfFaults(ctx context.Context, conns map[string]*grpc.ClientConn, log *slog.Logger) {
	ctx, cancel := context.WithTimeout(ctx, statusTimeout)
	defer cancel()
	addresses := make(map[string][]string) // of the members, by their version
	for address, conn := range conns {
		status, err := etcdserverpb.NewMaintenanceClient(conn).Status(ctx, &etcdserverpb.StatusRequest{}, grpc.WaitForReady(true))
		// Newer versions, which have none of the faults, may deny the permission.
		if err == nil {
			addresses[status.GetVersion()] = append(addresses[status.GetVersion()], address)
		}
	}
	for version, members := range addresses {
		if effects, install := faultsOf(version); len(effects) > 0 {
			log.Warn("this version of etcd has known faults, which can break promises of the cluster: update etcd",
				"version", version, "install", install+" or later", "faults", strings.Join(effects, "; "), "members", members)
		}
	}
}
