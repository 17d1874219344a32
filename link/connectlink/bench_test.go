//go:build unix

package connectlink

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"sync"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/cajun-go/cajun/internal/test/support/linkbench"
	"github.com/cajun-go/cajun/link"
)

// BenchmarkEcho measures request and response over loopback. It compares this link with plain TCP with the same
// batches, which is the limit. BenchmarkGRPCEcho in internal/test/features/nodes makes one grpc-go request per call. Both
// ends share the process, so only the ratios are meaningful.
func BenchmarkEcho(b *testing.B) {
	secure := mutualTLS(b)
	for _, callers := range []int{1, 64, 256, 1024} {
		for _, impl := range []struct {
			name  string
			start func(*testing.B, int) func(caller int) error
		}{
			{"tcp", startTCP},
			{"connectlink", func(b *testing.B, callers int) func(int) error { return startLink(b, callers, nil) }},
			{"connectlink-tls", func(b *testing.B, callers int) func(int) error { return startLink(b, callers, secure) }},
			{"connectlink-grpc", func(b *testing.B, callers int) func(int) error { return startLink(b, callers, nil, WithGRPC()) }},
		} {
			b.Run(fmt.Sprintf("callers=%d/%s", callers, impl.name), func(b *testing.B) {
				linkbench.Measure(b, callers, impl.start(b, callers))
			})
		}
	}
}

// waiters passes replies to callers.
type waiters []chan struct{}

func newWaiters(n int) waiters {
	w := make(waiters, n)
	for i := range w {
		w[i] = make(chan struct{}, 1)
	}
	return w
}

func (w waiters) Receive(_ string, f link.Frame) { w[f.Response.ID-1] <- struct{}{} }
func (waiters) PeerDown(string, error)           {}

type echoer struct {
	link.Endpoint
	b     *testing.B
	reply link.Response // used by only one goroutine, because there is one stream
}

func (e *echoer) Receive(from string, f link.Frame) {
	e.reply.ID = f.Request.ID
	e.reply.Payload = f.Request.Payload
	if err := e.Send(context.Background(), link.Peer{Session: from}, link.Frame{Response: &e.reply}); err != nil {
		e.b.Error(err)
	}
}

func (*echoer) PeerDown(string, error) {}

func startLink(b *testing.B, callers int, secure *tls.Config, opts ...Option) func(int) error {
	server := &echoer{b: b}
	client := newWaiters(callers)
	var err error
	server.Endpoint, err = New().Open(b.Context(), link.Config{Cluster: "c", Session: "server", Receiver: server, TLS: secure})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = server.Close() })
	e, err := New(opts...).Open(b.Context(), link.Config{
		Cluster: "c", Session: "client", Receiver: client, ClientOnly: true, TLS: secure,
	})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = e.Close() })
	to := link.Peer{Session: "server", Address: server.Address()}
	rs := linkbench.Requests(callers)
	return func(c int) error {
		if err := e.Send(context.Background(), to, link.Frame{Request: &rs[c]}); err != nil {
			return err
		}
		<-client[c]
		return nil
	}
}

// startTCP sends the same frames in the same batches, each with a length prefix.
func startTCP(b *testing.B, callers int) func(int) error {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	client := newWaiters(callers)
	near, err := net.Dial("tcp", listener.Addr().String())
	if err != nil {
		b.Fatal(err)
	}
	far, err := listener.Accept()
	if err != nil {
		b.Fatal(err)
	}
	toFar := newSendQueue(defaultSendBuffer, 0)
	toNear := newSendQueue(defaultSendBuffer, 0)
	var wg sync.WaitGroup
	wg.Go(func() { tcpWrite(near, toFar) })
	wg.Go(func() { tcpWrite(far, toNear) })
	wg.Go(func() {
		tcpRead(far, func(f link.Frame) {
			r := link.Response{ID: f.Request.ID, Payload: f.Request.Payload}
			if err := toNear.add(context.Background(), &link.Frame{Response: &r}); err != nil {
				b.Error(err)
			}
		})
	})
	wg.Go(func() { tcpRead(near, func(f link.Frame) { client.Receive("", f) }) })
	b.Cleanup(func() {
		_ = listener.Close()
		_ = near.Close()
		_ = far.Close()
		toFar.close(true)
		toNear.close(true)
		wg.Wait()
	})
	rs := linkbench.Requests(callers)
	return func(c int) error {
		if err := toFar.add(context.Background(), &link.Frame{Request: &rs[c]}); err != nil {
			return err
		}
		<-client[c]
		return nil
	}
}

func tcpWrite(w io.Writer, out *sendQueue) {
	var batch []byte
	for {
		var ok bool
		if batch, ok = out.take(batch); !ok {
			return
		}
		var head [4]byte
		binary.BigEndian.PutUint32(head[:], uint32(len(batch)))
		buffers := net.Buffers{head[:], batch}
		if _, err := buffers.WriteTo(w); err != nil {
			return
		}
	}
}

func tcpRead(r io.Reader, receive func(link.Frame)) {
	in := bufio.NewReaderSize(r, readBuffer)
	decoder := link.NewDecoder(0)
	var batch []byte
	for {
		var head [4]byte
		if _, err := io.ReadFull(in, head[:]); err != nil {
			return
		}
		size := int(binary.BigEndian.Uint32(head[:]))
		if cap(batch) < size {
			batch = make([]byte, size)
		}
		batch = batch[:size]
		if _, err := io.ReadFull(in, batch); err != nil {
			return
		}
		_ = link.WalkBatch(batch, func(field protowire.Number, content []byte) error {
			f, err := decoder.Frame(field, content)
			if err == nil {
				receive(f)
			}
			return err
		})
	}
}
