//go:build slow && unix

package crashtest

import (
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// store is the address of an etcd or a PostgreSQL, which stores everything of a cluster. Services is the address of the outside
// services that its processes use.
type store struct{ Etcd, Postgres, Services string }

func (s store) option() cajun.Option {
	if s.Postgres != "" {
		return cajunpg.With(s.Postgres)
	}
	return cajunetcd.With(clientv3.Config{Endpoints: []string{s.Etcd}})
}

// startEtcd starts an etcd in this process.
func startEtcd(t testing.TB) store {
	t.Helper()
	server, err := embedetcd.Start(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	return store{Etcd: server.Config().Endpoints[0]}
}

// mortal is a store that can be killed and started again with its data.
type mortal struct {
	store
	kill  func()
	start func()
}

// onEachStore runs a test with an etcd and with a PostgreSQL, which are processes of their own.
func onEachStore(t *testing.T, test func(*testing.T, mortal)) {
	t.Run("etcd", func(t *testing.T) {
		s := process.EtcdSettings{Dir: t.TempDir(), Address: testserver.FreeAddress(t)}
		etcd := process.Spawn(t, process.RoleEtcd, "etcd", s)
		test(t, mortal{store{Etcd: etcd.Ready()}, func() { etcd.Kill() },
			func() { etcd = process.Spawn(t, process.RoleEtcd, "etcd", s) }})
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		thorough.Only(t, "a second store doubles the time")
		server := pgtest.New(t, "")
		test(t, mortal{store{Postgres: server.Conn}, server.Kill, func() {
			if err := server.Start(); err != nil {
				t.Fatal(err)
			}
		}})
	})
}
