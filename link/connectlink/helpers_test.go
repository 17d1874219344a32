package connectlink

import (
	"context"
	"maps"
	"net"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/link"
)

// patience is the maximum time that a test waits for an expected event.
const patience = 20 * time.Second

// recorder is a receiver that records its calls.
type recorder struct {
	mu    sync.Mutex
	ids   []uint64
	downs map[string]error
}

func (r *recorder) Receive(_ string, f link.Frame) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if f.Request != nil {
		r.ids = append(r.ids, f.Request.ID)
	}
}

func (r *recorder) PeerDown(session string, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.downs == nil {
		r.downs = make(map[string]error)
	}
	r.downs[session] = err
}

func (r *recorder) received() []uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.ids)
}

func (r *recorder) down(session string) (error, bool) { //nolint:revive // the error is what was recorded
	r.mu.Lock()
	defer r.mu.Unlock()
	err, ok := maps.Clone(r.downs)[session]
	return err, ok
}

// testNode is an endpoint with its recorder.
type testNode struct {
	*endpoint
	*recorder
	t       *testing.T
	session string
}

func openNode(t *testing.T, session string, change func(*link.Config), opts ...Option) *testNode {
	t.Helper()
	n := &testNode{t: t, recorder: &recorder{}, session: session}
	cfg := link.Config{Cluster: "c", Session: session, Receiver: n.recorder}
	if change != nil {
		change(&cfg)
	}
	opened, err := New(opts...).Open(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	n.endpoint = opened.(*endpoint)
	t.Cleanup(func() { _ = opened.Close() })
	return n
}

func (n *testNode) peer() link.Peer { return link.Peer{Session: n.session, Address: n.Address()} }

func (n *testNode) at(address string) link.Peer {
	return link.Peer{Session: n.session, Address: address}
}

func (n *testNode) send(to link.Peer, id uint64) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	return n.Send(ctx, to, link.Frame{Request: &link.Request{ID: id}})
}

func (n *testNode) probe(to link.Peer) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	return n.Probe(ctx, to)
}

// mustReach checks that the node still accepts frames.
func (n *testNode) mustReach(to *testNode) {
	n.t.Helper()
	before := len(to.received())
	if err := n.send(to.peer(), 1); err != nil {
		n.t.Fatalf("the node does not accept frames any more: %v", err)
	}
	eventually(n.t, "the frame", func() bool { return len(to.received()) > before })
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	deadline := time.NewTimer(patience)
	defer deadline.Stop()
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for !holds() {
		select {
		case <-tick.C:
		case <-deadline.C:
			t.Fatalf("timeout after %v, while waiting for %s", patience, what)
		}
	}
}

// rawStream is a stream that a standard Connect client opens over net/http. Its batches are []byte.
type rawStream struct {
	t             *testing.T
	transport     connect.Transport
	receive, send connect.ClientStream
	// greeting is the argument of Receive. answer is its first response until the test has read it.
	greeting, answer firstBatch
}

func dialRaw(t *testing.T, address string) *rawStream {
	t.Helper()
	httpTransport := &http.Transport{}
	t.Cleanup(httpTransport.CloseIdleConnections)
	w := &rawStream{t: t, transport: connecthttp.NewTransport(&http.Client{Transport: httpTransport}, "http://"+address,
		connecthttp.WithCodecs(codec{}), connecthttp.WithCompressors())}
	w.receive = w.call(receiveSpec())
	return w
}

func (w *rawStream) call(spec connect.Spec) connect.ClientStream {
	w.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	stream, err := w.transport.NewClientStream(ctx, spec)
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(cancel)
	return stream
}

// Send calls the procedure Receive with the first batch, and sends all other batches with the procedure Send.
func (w *rawStream) Send(batch []byte) error {
	if w.greeting == nil {
		w.greeting = append(firstBatch{}, batch...)
		return w.receive.Send(batch)
	}
	if w.send == nil {
		if err := w.join(nil); err != nil {
			return err
		}
	}
	return w.send.Send(batch)
}

// join calls the procedure Send. Its first batch contains frames after the Hello.
func (w *rawStream) join(frames []byte) error {
	if err := w.receive.Receive(&w.answer); err != nil {
		return err
	}
	mine, err := w.greeting.hello()
	if err != nil {
		return err
	}
	node, err := w.answer.hello()
	if err != nil {
		return err
	}
	mine.Token = node.Token
	w.send = w.call(sendSpec())
	return w.send.Send(append(helloBatch(w.t, mine), frames...))
}

// Receive returns the next batch.
func (w *rawStream) Receive(batch *firstBatch) error {
	if w.answer != nil {
		*batch, w.answer = w.answer, nil
		return nil
	}
	return w.receive.Receive(batch)
}

// ownProtocol is the protocol in the Hello of peers that the tests write by hand.
const ownProtocol = uint32(protocol.Own)

func helloBatch(t *testing.T, h *linkv1.Hello) []byte {
	t.Helper()
	b, err := appendHello(nil, h)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// appendRequest appends a request to a batch, even if the request exceeds the peer's limit.
func appendRequest(t *testing.T, batch []byte, r link.Request) []byte {
	t.Helper()
	encoder := link.NewEncoder(maxMaxMessage, false)
	f := link.Frame{Request: &r}
	encoded, err := encoder.Encode(nil, &f)
	if err != nil {
		t.Fatal(err)
	}
	return encoder.Append(batch, &f, &encoded)
}

// receiveError reads until the stream ends, and returns the error.
func receiveError(wire *rawStream) error {
	for {
		var batch firstBatch
		if err := wire.Receive(&batch); err != nil {
			return err
		}
	}
}

// proxy forwards TCP connections to a node, and can inject faults.
type proxy struct {
	listener net.Listener
	to       string
	wg       sync.WaitGroup
	done     chan struct{}

	mu     sync.Mutex
	conns  []net.Conn
	opened int
	slowed bool              // forwards about 0.8 MB/s in small pieces
	frozen map[net.Conn]bool // the proxy does not read from these connections
	later  string            // target of all connections after the first one, if set
}

func startProxy(t *testing.T, to string) *proxy {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	p := &proxy{listener: listener, to: to, done: make(chan struct{}), frozen: make(map[net.Conn]bool)}
	p.wg.Go(p.accept)
	t.Cleanup(func() {
		_ = listener.Close()
		close(p.done)
		p.cut()
		p.wg.Wait()
	})
	return p
}

func (p *proxy) address() string { return p.listener.Addr().String() }

func (p *proxy) accept() {
	for {
		near, err := p.listener.Accept()
		if err != nil {
			return
		}
		p.mu.Lock()
		p.opened++
		p.conns = append(p.conns, near)
		to := p.to
		if p.opened > 1 && p.later != "" {
			to = p.later
		}
		p.mu.Unlock()
		if to == "" {
			continue // accepts the connection and never answers
		}
		far, err := net.Dial("tcp", to)
		if err != nil {
			_ = near.Close()
			continue
		}
		p.mu.Lock()
		p.conns = append(p.conns, far)
		p.mu.Unlock()
		p.wg.Go(func() { p.forward(near, far) })
		p.wg.Go(func() { p.forward(far, near) })
	}
}

func (p *proxy) forward(from, to net.Conn) {
	buffer := make([]byte, 32<<10)
	for {
		n, err := from.Read(buffer)
		p.mu.Lock()
		slowed := p.slowed
		frozen := p.frozen[from]
		p.mu.Unlock()
		if frozen {
			<-p.done
			return
		}
		if slowed {
			<-time.After(40 * time.Millisecond)
		}
		if n > 0 {
			if _, err := to.Write(buffer[:n]); err != nil {
				_ = from.Close()
				return
			}
		}
		if err != nil {
			_ = to.Close()
			return
		}
	}
}

// cut closes all connections.
func (p *proxy) cut() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.conns {
		_ = c.Close()
	}
	p.conns = nil
}

// cutOne closes connection i, counted in the order in which the connections were opened.
func (p *proxy) cutOne(i int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, _ = p.conns[2*i].Close(), p.conns[2*i+1].Close()
}

// freeze keeps connection i open, but does not read from it any more.
func (p *proxy) freeze(i int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.frozen[p.conns[2*i]], p.frozen[p.conns[2*i+1]] = true, true
}

// divert connects all connections after the first one to another address.
func (p *proxy) divert(to string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.later = to
}

// slow limits the throughput of all connections.
func (p *proxy) slow() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.slowed = true
}

func (p *proxy) dials() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.opened
}

// connectTCP returns both ends of a connection with the TCP options of the link.
func connectTCP(t *testing.T) (dialed, accepted net.Conn) {
	t.Helper()
	listener, err := tcp{new(link.Config)}.Listen(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	if dialed, err = (tcp{}).Dial(context.Background(), listener.Addr().String()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { dialed.Close() })
	if accepted, err = listener.Accept(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { accepted.Close() })
	return dialed, accepted
}
