package bench

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

// slowPath is what a proxy in front of PostgreSQL does to requests. Its limits count bytes and keys, and not requests, so they
// also hold for a client that sends its work in batches. A field that is zero has no effect.
type slowPath struct {
	// delay is added to each round trip.
	delay time.Duration
	// bytesOfEach and bytesOfAll are the bytes per second of one connection, and of all together.
	bytesOfEach, bytesOfAll int
	// firstRead is the time that the first request with a coldKey takes, like a read of a disk. One key is read at a time.
	firstRead time.Duration
}

const coldPrefix, coldDigits = "cold-", 9

// coldKey returns a key that the proxy finds in the bytes of a request.
func coldKey(n int64) string { return fmt.Sprintf("%s%0*d", coldPrefix, coldDigits, n) }

// serve runs the proxy for the server with this connection string, and returns the connection string of the proxy.
func (s slowPath) serve(postgres string) (address string, stop func(), err error) {
	cfg, err := pgconn.ParseConfig(postgres)
	if err != nil {
		return "", nil, err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	network, target := pgconn.NetworkAddress(cfg.Host, cfg.Port)
	p := &slowProxy{slowPath: s, read: make(map[string]bool)}
	ctx, cancel := context.WithCancel(context.Background())
	var all sync.WaitGroup
	all.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			all.Go(func() {
				defer client.Close()
				if server, err := net.Dial(network, target); err == nil {
					p.relay(ctx, client, server)
				}
			})
		}
	})
	address = fmt.Sprintf("host=127.0.0.1 port=%d user=%s dbname=%s sslmode=disable", listener.Addr().(*net.TCPAddr).Port, cfg.User, cfg.Database)
	return address, func() { listener.Close(); cancel(); all.Wait() }, nil
}

type slowProxy struct {
	slowPath
	mu sync.Mutex
	// free is the time at which the resource of all connections has done the work that it has.
	free time.Time
	read map[string]bool
}

// relay passes bytes in both directions until one side closes. Requests that it has taken still reach the server.
func (p *slowProxy) relay(ctx context.Context, client, server net.Conn) {
	type chunk struct {
		data []byte
		due  time.Time
	}
	closeBoth := func() { client.Close(); server.Close() }
	defer context.AfterFunc(ctx, closeBoth)()
	line := make(chan chunk, 16)
	var both sync.WaitGroup
	defer both.Wait()
	both.Go(func() {
		defer closeBoth()
		io.Copy(client, server)
	})
	both.Go(func() {
		defer closeBoth()
		for c := range line {
			select {
			case <-time.After(time.Until(c.due)):
				server.Write(c.data) // after an error, the copy above ends too
			case <-ctx.Done():
			}
		}
	})
	defer close(line)
	var free time.Time // of this connection
	for buf := make([]byte, 64<<10); ; {
		n, err := client.Read(buf)
		if err != nil {
			return
		}
		free = later(free, time.Now()).Add(timeFor(n, p.bytesOfEach))
		line <- chunk{bytes.Clone(buf[:n]), later(free, p.reserve(buf[:n])).Add(p.delay)}
	}
}

// reserve gives the work of a request to the resource of all connections, and returns when it is done.
func (p *slowProxy) reserve(request []byte) time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	work := timeFor(len(request), p.bytesOfAll)
	for _, rest := range bytes.Split(request, []byte(coldPrefix))[1:] {
		if len(rest) >= coldDigits && !p.read[string(rest[:coldDigits])] {
			p.read[string(rest[:coldDigits])] = true
			work += p.firstRead
		}
	}
	if work == 0 {
		return time.Time{}
	}
	p.free = later(p.free, time.Now()).Add(work)
	return p.free
}

func timeFor(size, perSecond int) time.Duration {
	if perSecond == 0 {
		return 0
	}
	return time.Duration(size) * time.Second / time.Duration(perSecond)
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
