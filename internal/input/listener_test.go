package input

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

const (
	testMaxHeader = 64 << 10
	testRoom      = 32 << 20
)

// site is a server behind a Listener, on pipes. It echoes the bodies of requests, and ends them only when their clients do.
type site struct {
	t        *testing.T
	budget   *budget.Budget
	isSecure bool
	running  atomic.Int64

	accepted chan net.Conn
	closed   context.Context
	close    func()
	clients  sync.WaitGroup
}

func (s *site) Accept() (net.Conn, error) {
	select {
	case conn := <-s.accepted:
		return conn, nil
	case <-s.closed.Done():
		return nil, net.ErrClosed
	}
}

func (s *site) Addr() net.Addr { return new(net.TCPAddr) }

func (s *site) Close() error {
	s.close()
	return nil
}

func (s *site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if ConnOf(r).Enter() != nil {
		return
	}
	defer ConnOf(r).Leave()
	if (r.TLS != nil) != s.isSecure {
		s.t.Errorf("a request has the TLS state %v", r.TLS)
	}
	client := s.budget.NewClient(nil)
	defer client.Close()
	new(client.NewCharge()).Force(BytesOf(r))
	s.running.Add(1)
	defer s.running.Add(-1)

	buffer := make([]byte, 1024)
	for {
		_ = http.NewResponseController(w).Flush()
		n, err := r.Body.Read(buffer)
		_, _ = w.Write(buffer[:n])
		if err != nil {
			break
		}
	}
	if r.URL.Path == "/stay" {
		<-r.Context().Done()
	}
}

// eachSite calls f in fake time, with and without TLS, and for listeners with and without Most. No memory may stay charged afterwards.
func eachSite(t *testing.T, f func(*testing.T, *site)) {
	for _, name := range []string{"plain", "TLS", "plain with Most", "TLS with Most"} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				most := 0
				if strings.HasSuffix(name, "Most") {
					most = 256
				}
				f(t, startSite(t, strings.HasPrefix(name, "TLS"), most))
			})
		})
	}
}

func startSite(t *testing.T, isSecure bool, most int) *site {
	s := &site{t: t, isSecure: isSecure, accepted: make(chan net.Conn), budget: budget.New(func() budget.Room { return budget.Room{Bytes: testRoom} })}
	s.closed, s.close = context.WithCancel(context.Background())
	server := &http.Server{Handler: s, MaxHeaderBytes: testMaxHeader, Protocols: new(http.Protocols), ErrorLog: log.New(io.Discard, "", 0)}
	server.Protocols.SetHTTP1(true)
	server.Protocols.SetHTTP2(isSecure)
	server.Protocols.SetUnencryptedHTTP2(!isSecure)
	if isSecure {
		server.TLSConfig = &tls.Config{Certificates: []tls.Certificate{selfSigned(t)}, NextProtos: []string{"h2", "http/1.1", "acme-tls/1"},
			SessionTicketsDisabled: true}
	}
	l := &Listener{Listener: s, Budget: s.budget, Most: most}
	l.Prepare(server)
	s.clients.Go(func() { _ = server.Serve(l) })

	t.Cleanup(func() {
		_ = server.Close()
		s.clients.Wait()
		if used := s.used(); used != 0 {
			t.Errorf("%d bytes stay charged", used)
		}
	})
	return s
}

func selfSigned(t *testing.T) tls.Certificate {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	der, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}
}

func (s *site) used() int64 {
	synctest.Wait()
	used, _ := s.budget.Use()
	return used
}

// fill takes some eighths of the budget until the test ends, after all idle clients have waited for long.
func (s *site) fill(eighths int64) *budget.Client {
	time.Sleep(2 * time.Second)
	client := s.budget.NewClient(nil)
	s.t.Cleanup(client.Close)
	new(client.NewCharge()).Force(testRoom / 8 * eighths)
	synctest.Wait()
	return client
}

func (s *site) dial(protocol string) net.Conn {
	near, far := net.Pipe()
	s.accepted <- far
	if s.isSecure {
		return tls.Client(near, &tls.Config{InsecureSkipVerify: true, NextProtos: []string{protocol}})
	}
	return near
}

// peer is a connection of HTTP/2 that discards all answers.
type peer struct {
	conn     net.Conn
	isClosed atomic.Bool
}

// beginRequest returns a connection whose stream 1 is a running request. It announces a trailer if more says so.
func (s *site) beginRequest(more ...string) *peer {
	p := &peer{conn: s.dial("h2")}
	_, _ = io.WriteString(p.conn, preface)
	s.clients.Go(func() {
		for buffer := make([]byte, 512); !p.isClosed.Load(); {
			_, err := p.conn.Read(buffer)
			p.isClosed.Store(err != nil)
		}
	})
	_, _ = p.conn.Write(encodeFrame(typeSettings, 0, 0, nil))
	p.send(1, requestBlock(more...), true)
	synctest.Wait()
	return p
}

// send sends a block in as few frames as possible. It also ends a stream that has begun before.
func (p *peer) send(stream uint32, block []byte, isEnded bool) {
	kind, flags := byte(typeHeaders), byte(0)
	if isTrailer := !bytes.HasPrefix(block, requestBlock()); isTrailer {
		flags = flagEndStream
	}
	for len(block) > 0 {
		part := block[:min(len(block), maxFrame)]
		block = block[len(part):]
		if isEnded && len(block) == 0 {
			flags |= flagEndHeaders
		}
		_, _ = p.conn.Write(encodeFrame(kind, flags, stream, part))
		kind, flags = typeContinuation, 0
	}
}

// The tests encode HTTP/2 themselves, because users would have to download a module that they import.
const (
	typeData      = 0x0
	typeSettings  = 0x4
	flagEndStream = 0x1
)

func encodeFrame(kind, flags byte, stream uint32, payload []byte) []byte {
	head := append(binary.BigEndian.AppendUint32(nil, uint32(len(payload)))[1:], kind, flags)
	return append(binary.BigEndian.AppendUint32(head, stream), payload...)
}

// encodeBlock returns literal fields of HPACK. It compresses only texts of the digit 0, whose Huffman code is five zero bits.
func encodeBlock(fields ...string) (block []byte) {
	const literal, huffman, mostInPrefix = 0x00, 0x80, 0x7f
	for i, text := range fields {
		if i%2 == 0 {
			block = append(block, literal)
		}
		var form byte
		if strings.Trim(text, "0") == "" && len(text)%8 == 0 {
			form, text = huffman, strings.Repeat("\x00", len(text)/8*5)
		}
		block = append(block, form|byte(min(len(text), mostInPrefix)))
		if len(text) >= mostInPrefix {
			block = binary.AppendUvarint(block, uint64(len(text)-mostInPrefix))
		}
		block = append(block, text...)
	}
	return block
}

func requestBlock(more ...string) []byte {
	return encodeBlock(append([]string{":method", "POST", ":scheme", "https", ":authority", "localhost", ":path", "/stay"}, more...)...)
}

// incompressible returns a text that Huffman's code does not shorten.
func incompressible(length int) string { return strings.Repeat("~", length) }

// TestBlocksCountBesideRequests compares the charge for blocks with the heap.
func TestBlocksCountBesideRequests(t *testing.T) {
	const acceptEncoding = 0x90 // a field of the static table
	long := incompressible(60_000)
	cut := func(block []byte) []byte { return block[:len(block)-1] }
	blocks := map[string]struct {
		stream  uint32
		block   []byte
		isEnded bool
	}{
		"long fields":         {3, cut(requestBlock("a", long, "trailer", long, long, long)), false},
		"compressed fields":   {3, requestBlock("a", strings.Repeat("0", 60_000), "trailer", strings.Repeat("0", 60_000)), false},
		"many fields":         {3, append(requestBlock(), bytes.Repeat([]byte{acceptEncoding}, 490)...), false},
		"unfinished trailers": {1, cut(encodeBlock("a", long, long, long)), false},
		"finished trailers":   {1, encodeBlock("a", long), true},
		"refused headers":     {3, requestBlock(long, long), true},
	}
	for name, b := range blocks {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				s := startSite(t, false, 0)
				var peers []*peer
				for range 16 {
					peers = append(peers, s.beginRequest())
				}

				used := s.used()
				runtime.GC() // with the next one, this empties the pools
				heap := liveHeap()
				for _, p := range peers {
					p.send(b.stream, b.block, b.isEnded)
				}
				used = s.used() - used
				heap = liveHeap() - heap
				if used < heap || used > 4*heap {
					t.Errorf("%d bytes are charged for %d bytes of the heap", used, heap)
				}
				runtime.KeepAlive(b.block)
			})
		})
	}
}

func TestAnnouncedTrailersCountWithTheirRequest(t *testing.T) {
	eachSite(t, func(t *testing.T, s *site) {
		s.beginRequest()
		without := s.used()
		s.beginRequest("trailer", "a")
		if with := s.used() - without; with < without+testMaxHeader {
			t.Errorf("a request holds %d bytes with trailers, and %d without", with, without)
		}
	})
}

func TestUnfinishedBlocksGiveWay(t *testing.T) {
	eachSite(t, func(t *testing.T, s *site) {
		headers, trailers, finished := s.beginRequest(), s.beginRequest(), s.beginRequest()
		headers.send(3, requestBlock(), false)
		trailers.send(1, encodeBlock("a", incompressible(60_000)), false)
		finished.send(3, requestBlock("a", incompressible(60_000)), true)

		s.fill(8)
		if !headers.isClosed.Load() || !trailers.isClosed.Load() {
			t.Error("a connection with an unfinished block is open in a full budget")
		}
		if finished.isClosed.Load() || s.running.Load() != 2 {
			t.Errorf("%d requests run, want the two with finished headers", s.running.Load())
		}
	})
}

// TestBuffersOfBlocksLeaveRoomForStreams checks that finished blocks cannot take the share of lasting clients.
func TestBuffersOfBlocksLeaveRoomForStreams(t *testing.T) {
	eachSite(t, func(t *testing.T, s *site) {
		quiet, active := s.beginRequest(), s.beginRequest()
		others := s.fill(6)
		quiet.send(3, requestBlock("a", incompressible(60_000)), true)
		active.send(3, requestBlock("a", incompressible(60_000)), true)
		synctest.Wait()
		if running := s.running.Load(); running != 4 {
			t.Errorf("%d of 4 requests run", running)
		}

		others.Close()
		active.send(5, requestBlock(), true)
		s.fill(8)
		if !quiet.isClosed.Load() || active.isClosed.Load() {
			t.Errorf("closed: %v without a later request, and %v with one", quiet.isClosed.Load(), active.isClosed.Load())
		}
	})
}

// TestOrdinaryClientsKeepTheirConnection runs many requests beside a long stream, partly in a full budget.
func TestOrdinaryClientsKeepTheirConnection(t *testing.T) {
	eachSite(t, func(t *testing.T, s *site) {
		transport := &http.Transport{Protocols: new(http.Protocols)}
		transport.Protocols.SetUnencryptedHTTP2(true)
		transport.DialContext = func(context.Context, string, string) (net.Conn, error) { return s.dial("h2"), nil }
		post := func(body io.Reader, header string) io.ReadCloser {
			r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://localhost/", body)
			r.Header.Set("Padding", header)
			response, err := transport.RoundTrip(r)
			if err != nil {
				t.Fatal(err)
			}
			return response.Body
		}
		upload, sender := io.Pipe()
		defer sender.Close()
		stream := post(upload, "")
		defer stream.Close()

		// The data looks like the start of a block.
		data := bytes.Repeat([]byte{0, 0x40, 0, typeHeaders, 0, 0, 0, 0, 3}, 2000)
		rounds := func(n int) (used int64) {
			for i := range n {
				answer := post(strings.NewReader("short"), incompressible(i%2*40_000))
				_, _ = io.Copy(io.Discard, answer)
				_ = answer.Close()
				_, _ = sender.Write(data)
				if _, err := io.ReadFull(stream, make([]byte, len(data))); err != nil {
					t.Fatalf("the stream has ended: %v", err)
				}
			}
			return s.used()
		}
		first := rounds(2)
		if later := rounds(20); later != first {
			t.Errorf("the connection holds %d bytes at first, and later %d", first, later)
		}
		s.fill(8)
		rounds(4)
	})
}

func TestFramesInAnyPieces(t *testing.T) {
	sent := slices.Concat([]byte(preface),
		encodeFrame(typeSettings, 0, 0, nil),
		encodeFrame(typeHeaders, 0, 1, make([]byte, 5000)),
		encodeFrame(typeContinuation, flagEndHeaders, 1, nil),
		encodeFrame(typeData, 0, 1, make([]byte, 6000)),
		encodeFrame(typeHeaders, 0, 3, nil),
		encodeFrame(typeContinuation, 0, 3, make([]byte, 100)))

	for _, size := range []int{1, 2, 7, 9, 25, 4096, len(sent)} {
		b := budget.New(func() budget.Room { return budget.Room{Bytes: testRoom} })
		connection, blocked := b.NewClient(nil), b.NewClient(nil)
		f := frames{maxHeader: testMaxHeader, buffers: connection.NewCharge(), idle: blocked.NewCharge()}
		for piece := range slices.Chunk(sent, size) {
			f.follow(piece)
		}
		if connection.Held() != 6000-freeHeader+2*5000 || blocked.Held() != 100*(2+fieldBytes) {
			t.Errorf("in pieces of %d bytes, the connection holds %d bytes, and the block %d", size, connection.Held(), blocked.Held())
		}
	}
}

func TestOnlyProtocolsOfHTTPHaveRequests(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := startSite(t, true, 0)
		for protocol, isServed := range map[string]bool{"http/1.1": true, "acme-tls/1": false} {
			conn := s.dial(protocol).(*tls.Conn)
			if err := conn.HandshakeContext(t.Context()); err != nil {
				t.Fatal(err)
			}
			s.clients.Go(func() { _, _ = io.WriteString(conn, "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n") })
			answer, _ := io.ReadAll(conn)
			if bytes.HasPrefix(answer, []byte("HTTP/1.1 200")) != isServed {
				t.Errorf("%s gets %q", protocol, answer)
			}
		}
	})
}
