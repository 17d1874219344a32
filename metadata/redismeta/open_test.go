package redismeta

import (
	"errors"
	"net"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/metadata/logmeta"
	"github.com/cajun-go/cajun/metadata/logmeta/logtest"
)

// TestSettings opens stores on servers with settings that lose metadata, and on servers that only look like that.
func TestSettings(t *testing.T) {
	each(t, func(t *testing.T, start func(...string) *testserver.Server) {
		for settings, fault := range map[string]string{
			"appendonly no":  "set appendonly to yes",
			"appendfsync no": "set appendfsync to everysec or always",
			"maxmemory 100mb\nmaxmemory-policy allkeys-lru":  "set maxmemory-policy to noeviction",
			"replicaof 127.0.0.1 1":                          "connect to the primary",
			"min-replicas-to-write 1":                        "NOREPLICAS",
			"maxmemory 100mb\nmaxmemory-policy volatile-lru": "",
			"maxmemory-policy allkeys-lru":                   "",
			"appendonly no\nrename-command CONFIG \"\"":      "", // like a managed service
		} {
			s, err := Open(t.Context(), "redis://"+start(settings).Address(), "c")
			if err == nil {
				err = s.Close()
			}
			if (err == nil) != (fault == "") || (err != nil && !strings.Contains(err.Error(), fault)) {
				t.Errorf("%q: Open returns %v, want %q", settings, err, fault)
			}
		}
	})
}

func TestVersion(t *testing.T) {
	for version, right := range map[string]bool{"6.2.14": false, "7": true, "7.0.15": true, "10.0.0": true, "": false} {
		info := map[string]map[string]string{"Server": {"redis_version": version}, "Replication": {"role": "master"}}
		if err := judge(info, nil); (err == nil) != right {
			t.Errorf("version %q: %v", version, err)
		}
	}
}

// TestAddress checks that errors do not contain the password.
func TestAddress(t *testing.T) {
	for _, address := range []string{
		"redis://:se/cret@a", "redis://:secret@a:port", "redis://:secret@a b", ":secret", "secret://a",
		"redis://:12/secret@a/0", "redis://:12/secret@a", "redis://:12#secret@a", "redis://:12?secret@a", "redis://a/0?db=secret",
	} {
		if _, err := parse(address); err == nil || strings.Contains(err.Error(), "cret") {
			t.Errorf("%q: %v", address, err)
		}
	}
}

// TestOtherClients refuses a client that changes the server of a key when another server fails.
func TestOtherClients(t *testing.T) {
	ring := redis.NewRing(&redis.RingOptions{Addrs: map[string]string{"a": "127.0.0.1:1"}})
	if _, err := OpenClient(t.Context(), ring, "c"); err == nil || !strings.Contains(err.Error(), "Redis Cluster") {
		t.Errorf("got %v", err)
	}
}

// addUser adds the user u with the password p, and with the rights that the comment of the package lists.
func addUser(t *testing.T, admin *redis.Client, more string) {
	t.Helper()
	do(t, admin, "acl", "setuser", "u", "on", ">p", "~cajun:metadata:c", "+evalsha", "+eval", "+xadd", "+xrange", "+xrevrange", "+xread",
		"+xtrim", "+info", more)
}

func TestRightsForOtherDatabase(t *testing.T) {
	each(t, func(t *testing.T, start func(...string) *testserver.Server) {
		server := start()
		admin := client(server)
		defer admin.Close()
		addUser(t, admin, "+select")
		s, err := Open(t.Context(), "redis://u:p@"+server.Address()+"/3", "c")
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(put(t, s, "k", "v"), s.Close()); err != nil {
			t.Error(err)
		}
	})
}

// TestCluster uses a Redis Cluster of two primaries. Clusters with different names are on different servers.
func TestCluster(t *testing.T) {
	each(t, func(t *testing.T, start func(...string) *testserver.Server) {
		var addresses []string
		var admins []*redis.Client
		for i, slots := range [][]any{{0, 8191}, {8192, 16383}} {
			bus, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			_, port, _ := net.SplitHostPort(bus.Addr().String())
			bus.Close()
			s := start("cluster-enabled yes", "cluster-port "+port)
			admin := client(s)
			defer admin.Close()
			do(t, admin, append([]any{"cluster", "addslotsrange"}, slots...)...)
			if i > 0 {
				do(t, admins[0], "cluster", "meet", "127.0.0.1", s.Port, port)
			}
			addresses, admins = append(addresses, s.Address()), append(admins, admin)
		}
		for _, admin := range admins {
			until(t, "the cluster is complete", func() bool {
				return strings.Contains(admin.ClusterInfo(t.Context()).Val(), "cluster_state:ok")
			})
		}
		for i, address := range addresses {
			if _, err := Open(t.Context(), "redis://"+address, "c"); err == nil || !strings.Contains(err.Error(), "use OpenClient") {
				t.Errorf("with one server of the cluster: %v", err)
			}
			addUser(t, admins[i], "+cluster|slots")
		}
		connect := func() *redis.ClusterClient {
			return redis.NewClusterClient(&redis.ClusterOptions{Addrs: addresses, ReadOnly: true})
		}
		logtest.Run(t, func(t testing.TB) logmeta.Log { return openLog(t, connect()) })
		s, err := OpenClient(t.Context(), redis.NewClusterClient(&redis.ClusterOptions{Addrs: addresses, Username: "u", Password: "p"}), "c")
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(put(t, s, "k", "v"), s.Close()); err != nil {
			t.Error(err)
		}
		for _, admin := range admins {
			if admin.DBSize(t.Context()).Val() == 0 {
				t.Error("a server has no key")
			}
		}
	})
}
