package gateway_test

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// TestRefusalsGiveWay takes the place of the scheduler: after a round of refusals, no request is read until other goroutines have run.
// A long pause makes the next round shorter.
func TestRefusalsGiveWay(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const round = 4
		client, server := net.Pipe()
		defer client.Close()
		othersRun := make(chan struct{})
		defer close(othersRun)
		node := cajuntest.Start(t, 1, new(dryrun.Lab).Host()).Node(0)
		h, conn := gateway.WithIntake(gateway.NewHandler(node), server, round, func() { <-othersRun }, func() int { return 0 })
		var read atomic.Int64
		go func() {
			for n := 1; n > 0; read.Add(int64(n)) {
				n, _ = conn.Read(make([]byte, 1))
			}
		}()
		pauses := map[int64]time.Duration{4: time.Millisecond, 8: time.Second, 10: time.Millisecond, 12: time.Millisecond, 16: time.Millisecond}
		for i := int64(1); i <= 4*round; i++ {
			if r := run(h, "a", "application/json", "{}"); r.StatusCode != http.StatusOK {
				t.Fatal(shown(r))
			}
			go run(h, "a", "application/json", "no JSON")
			synctest.Wait()
			client.Write([]byte{0})
			synctest.Wait()
			if isPaused := read.Load() < i; isPaused != (pauses[i] > 0) {
				t.Fatalf("after %d refusals, %d bytes were read", i, read.Load())
			} else if isPaused {
				<-time.After(pauses[i])
				othersRun <- struct{}{}
				synctest.Wait()
			}
		}
	})
}

// TestNewGoroutinesGiveWay has requests that are read, but have not run yet. No refusal counts them, so their goroutines have to make the pause.
func TestNewGoroutinesGiveWay(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const round = 4
		client, server := net.Pipe()
		defer client.Close()
		othersRun := make(chan struct{})
		defer close(othersRun)
		var goroutines, read atomic.Int64
		_, conn := gateway.WithIntake(nil, server, round, func() { <-othersRun }, func() int { return int(goroutines.Load()) })
		go func() {
			for n := 1; n > 0; read.Add(int64(n)) {
				n, _ = conn.Read(make([]byte, 1))
			}
		}()
		for i, c := range []struct {
			goroutines int64
			pauses     bool
		}{{3, false}, {4, true}, {4, false}, {7, false}, {100, true}, {103, false}, {10, false}, {13, false}, {14, true}} {
			goroutines.Store(c.goroutines)
			client.Write([]byte{0})
			synctest.Wait()
			if isPaused := read.Load() == int64(i); isPaused != c.pauses {
				t.Fatalf("with %d goroutines, read %d is paused: %v", c.goroutines, i+1, isPaused)
			} else if isPaused {
				othersRun <- struct{}{}
				synctest.Wait()
			}
		}
	})
}

// distantLeases renews leases over the network, and passes on each result.
type distantLeases struct {
	metadata.Store
	server   *httptest.Server
	renewals chan error
}

func (s distantLeases) KeepAlive(ctx context.Context, id metadata.LeaseID) error {
	req, _ := http.NewRequestWithContext(ctx, http.MethodGet, s.server.URL, nil)
	res, err := s.server.Client().Do(req)
	if err == nil {
		res.Body.Close()
		err = s.Store.KeepAlive(ctx, id)
	}
	select {
	case s.renewals <- err:
	default:
	}
	return err
}

// TestFloodLeavesTheLease sends requests that are refused as fast as the processors allow, with 100,000 of them open at a time.
func TestFloodLeavesTheLease(t *testing.T) {
	thorough.Only(t, "it takes all processors for the time of a lease")
	store := distantLeases{memmeta.New(), httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})), make(chan error, 8)}
	defer store.Close()
	defer store.server.Close()
	node, err := cajun.Start(testContext(t), cajun.WithMetadata(store), cajun.WithLogger(discard()), gateway.With("127.0.0.1:0"))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	var clients sync.WaitGroup
	defer clients.Wait()
	var refused atomic.Int64
	conns := make([]net.Conn, 500)
	if bubble.RaceDetector { // requests are then so slow that the first batches alone would outlast the lease
		conns = conns[:10]
	}
	for i := range conns {
		conns[i] = dial(t, baseOf(t, node))
		defer conns[i].Close()
	}
	for _, conn := range conns {
		clients.Go(func() { floodHTTP2(conn, 200, &refused) })
	}
	for i := range 5 {
		if err := <-store.renewals; err != nil {
			t.Fatalf("renewal %d has failed after %d refusals: %v", i+1, refused.Load(), err)
		}
	}
	if refused.Load() < int64(len(conns)) {
		t.Errorf("only %d requests were answered", refused.Load())
	}
}

// floodHTTP2 sends batches of calls to an unknown service until the connection is closed. It needs much less processor time than the server.
func floodHTTP2(conn net.Conn, batch int, answered *atomic.Int64) {
	out := bufio.NewWriter(conn)
	frames := http2.NewFramer(out, bufio.NewReader(conn))
	io.WriteString(out, http2.ClientPreface)
	frames.WriteSettings()
	frames.WriteWindowUpdate(0, 1<<30)
	var block bytes.Buffer
	for id, encoder := uint32(1), hpack.NewEncoder(&block); ; {
		for range batch {
			block.Reset()
			for name, value := range map[string]string{":method": "POST", ":scheme": "http", ":authority": "localhost", ":path": "/no.Service/Call"} {
				encoder.WriteField(hpack.HeaderField{Name: name, Value: value})
			}
			frames.WriteHeaders(http2.HeadersFrameParam{StreamID: id, BlockFragment: block.Bytes(), EndHeaders: true, EndStream: true})
			id += 2
		}
		out.Flush() // the next read finds an error
		for open := batch; open > 0; {
			frame, err := frames.ReadFrame()
			if err != nil {
				return
			}
			if data, ok := frame.(*http2.DataFrame); ok && data.StreamEnded() {
				open--
				answered.Add(1)
			}
		}
	}
}
