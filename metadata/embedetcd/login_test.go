//go:build slow

package embedetcd_test

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
)

// secure turns on etcd's authentication. It returns a client of the user root.
func secure(t *testing.T, server *embedetcd.Server) *clientv3.Client {
	t.Helper()
	c := client(t, server.Config())
	ctx := t.Context()
	_, userErr := c.UserAdd(ctx, "root", "secret")
	_, roleErr := c.UserGrantRole(ctx, "root", "root")
	_, enableErr := c.AuthEnable(ctx)
	if err := errors.Join(userErr, roleErr, enableErr); err != nil {
		t.Fatal(err)
	}
	return client(t, login(server.Config(), new(atomic.Int64)))
}

// login returns cfg with a user and a password, and counts the logins of its clients.
func login(cfg clientv3.Config, logins *atomic.Int64) clientv3.Config {
	cfg.Username = "root"
	cfg.Password = "secret"
	cfg.DialOptions = []grpc.DialOption{grpc.WithChainUnaryInterceptor(func(ctx context.Context, method string, req, reply any,
		conn *grpc.ClientConn, send grpc.UnaryInvoker, opts ...grpc.CallOption) error {
		if method == "/etcdserverpb.Auth/Authenticate" {
			logins.Add(1)
		}
		return send(ctx, method, req, reply, conn, opts...)
	})}
	return cfg
}

// TestRenewalsShareALogin checks that renewals do not log in again. A login costs etcd 200 times as much as a renewal.
func TestRenewalsShareALogin(t *testing.T) {
	t.Parallel()
	server := start(t, "")
	secure(t, server)
	for name, open := range map[string]func(clientv3.Config) *etcdmeta.Store{
		"Open": func(cfg clientv3.Config) *etcdmeta.Store {
			store, err := etcdmeta.Open(cfg)
			if err != nil {
				t.Fatal(err)
			}
			return store
		},
		"New": func(cfg clientv3.Config) *etcdmeta.Store { return etcdmeta.New(client(t, cfg)) },
	} {
		t.Run(name, func(t *testing.T) {
			var logins atomic.Int64
			store := open(login(server.Config(), &logins))
			defer store.Close()
			var leases []metadata.LeaseID
			for range 5 {
				lease, err := store.Grant(t.Context(), time.Minute)
				if err != nil {
					t.Fatal(err)
				}
				leases = append(leases, lease.ID)
			}
			before := logins.Load()
			var renewing sync.WaitGroup
			for _, id := range leases {
				renewing.Go(func() {
					for range 10 {
						if err := store.KeepAlive(t.Context(), id); err != nil {
							t.Error(err)
						}
					}
				})
			}
			renewing.Wait()
			if n := logins.Load() - before; n > 1 {
				t.Errorf("50 renewals of 5 leases made %d logins", n)
			}
		})
	}
}

// retry repeats a call that may fail while the connection is closed.
func retry(t *testing.T, call func() error) {
	t.Helper()
	deadline := time.Now().Add(time.Minute)
	for err := call(); err != nil; err = call() {
		if time.Now().After(deadline) {
			t.Fatal(err)
		}
	}
}

// TestReconnectWithoutLogin checks that a store uses its login again after its connections were closed. Otherwise all
// nodes would log in at once after a failure of the network, and could lose their leases meanwhile.
func TestReconnectWithoutLogin(t *testing.T) {
	t.Parallel()
	server := start(t, "")
	p := newProxy(t)
	secure(t, server)
	p.lead(server)
	var logins atomic.Int64
	store, err := etcdmeta.Open(login(p.config(server), &logins))
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	lease, err := store.Grant(t.Context(), time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	w := store.Watch(t.Context(), "k", 0)
	for range 5 {
		retry(t, func() error { return store.KeepAlive(t.Context(), lease.ID) })
		var written metadata.Result
		retry(t, func() (err error) {
			written, err = store.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put("k", nil, 0)}})
			return err
		})
		for b := range w {
			if b.Err != nil {
				t.Fatal(b.Err)
			}
			if b.Revision >= written.Revision {
				break
			}
		}
		p.cut()
	}
	if n := logins.Load(); n != 1 {
		t.Errorf("%d logins for one store", n)
	}
}

// TestRefusedLogin checks a store whose login is no longer valid. It must log in again without an error for its users.
func TestRefusedLogin(t *testing.T) {
	t.Parallel()
	server := start(t, "")
	root := secure(t, server)
	store, err := etcdmeta.Open(login(server.Config(), new(atomic.Int64)))
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	lease, err := store.Grant(t.Context(), time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	last := put(t, store, "k", "v").Revision
	old := store.Watch(t.Context(), "k", 0)
	<-old
	for range 2 {
		if err := store.KeepAlive(t.Context(), lease.ID); err != nil {
			t.Fatal(err)
		}
		// etcd forgets the logins of a user with a new password.
		if _, err := root.UserChangePassword(t.Context(), "root", "secret"); err != nil {
			t.Fatal(err)
		}
		if err := store.KeepAlive(t.Context(), lease.ID); err != nil {
			t.Errorf("a renewal after the login has ended: %v", err)
		}
		if _, err := root.UserChangePassword(t.Context(), "root", "secret"); err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		if b := <-store.Watch(ctx, "k", last-1); b.Err != nil || len(b.Events) != 1 {
			t.Errorf("a new watch after the login has ended: %+v", b)
		}
		cancel()
		last = put(t, store, "k", "v").Revision
		if b := <-old; b.Err != nil || b.Revision != last {
			t.Errorf("the old watch after the login has ended: %+v, want revision %d", b, last)
		}
	}
}
