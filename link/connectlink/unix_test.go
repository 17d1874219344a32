package connectlink

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"path/filepath"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/linktest"
)

// sockets connects the nodes on one machine over Unix sockets in a folder.
type sockets struct{ folder string }

// Listen implements Network. The address is the path of the socket.
func (s sockets) Listen(ctx context.Context, address string) (net.Listener, error) {
	path := cmp.Or(address, filepath.Join(s.folder, rand.Text()[:8]))
	return new(net.ListenConfig).Listen(ctx, "unix", path)
}

// Dial implements Network.
func (s sockets) Dial(ctx context.Context, address string) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(ctx, "unix", address)
	if errors.Is(err, fs.ErrNotExist) { // a listener deletes its socket when it is closed
		err = fmt.Errorf("%w: %w", link.ErrRefused, err)
	}
	return conn, err
}

// TestConformanceUnixSockets runs the tests of all links with a Network that is not TCP. Every second node dials in the
// gRPC protocol.
func TestConformanceUnixSockets(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	linktest.Run(t, func(t testing.TB) func() link.Transport {
		options := []Option{WithNetwork(sockets{t.TempDir()})}
		n := 0
		return func() link.Transport {
			n++
			if n%2 == 0 {
				return linktest.Killable(New(append(options, WithGRPC())...), cut)
			}
			return linktest.Killable(New(options...), cut)
		}
	})
}
