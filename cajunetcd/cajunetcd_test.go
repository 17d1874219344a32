//go:build slow

package cajunetcd

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/unreachable"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// refused returns a configuration with an address that refuses connections.
func refused(t *testing.T) clientv3.Config {
	t.Helper()
	return clientv3.Config{Endpoints: []string{unreachable.Address(t)}}
}

// TestNoEtcd checks that the error contains the address and the reason.
func TestNoEtcd(t *testing.T) {
	plain := refused(t)
	user := plain
	user.Username = "alice"
	user.Password = "secret"
	several := plain
	several.Endpoints = append(several.Endpoints, refused(t).Endpoints...)
	stranger := httptest.NewUnstartedServer(nil) // its certificate has an unknown authority
	stranger.Config.ErrorLog = log.New(io.Discard, "", 0)
	stranger.EnableHTTP2 = true
	stranger.StartTLS()
	t.Cleanup(stranger.Close)
	x509.SystemCertPool() // otherwise the first handshake loads these roots, which can take longer than the limit of a start
	for name, c := range map[string]struct {
		cfg    clientv3.Config
		reason string
	}{
		"refused":           {plain, "connection refused"},
		"refused to a user": {user, "connection refused"},
		"refused by all":    {several, "connection refused"},
		"certificate":       {clientv3.Config{Endpoints: []string{stranger.URL}, TLS: new(tls.Config)}, "certificate signed by unknown authority"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var starts sync.WaitGroup
			defer starts.Wait()
			for _, option := range []cajun.Option{With(c.cfg), Metadata(c.cfg),
				cajun.Options(cajun.WithMetadata(memmeta.New()), State(c.cfg))} {
				starts.Go(func() {
					// On a busy machine, the time may be over before the first attempt has found the reason.
					for limit := 2 * time.Second; ; limit *= 2 {
						ctx, cancel := context.WithTimeout(t.Context(), limit)
						node, err := cajun.Start(ctx, option)
						cancel()
						if err == nil {
							node.Close()
							t.Error("started without an etcd")
							return
						}
						isLate := errors.Is(err, context.DeadlineExceeded)
						if isLate && strings.Contains(err.Error(), c.cfg.Endpoints[0]) && strings.Contains(err.Error(), c.reason) {
							return
						}
						if thorough.On() || !isLate || limit >= 16*time.Second {
							t.Errorf("%v, want the address and %q", err, c.reason)
							return
						}
					}
				})
			}
		})
	}
}

// TestOptionIsShared checks with the race detector that nodes can share an option.
func TestOptionIsShared(t *testing.T) {
	option := With(refused(t))
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	var starts sync.WaitGroup
	for range 4 {
		starts.Go(func() {
			if node, err := cajun.Start(ctx, option); err == nil {
				t.Error("a node started without an etcd")
				node.Close()
			}
		})
	}
	starts.Wait()
}
