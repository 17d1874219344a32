//go:build slow

package etcd

import (
	"net"
	"regexp"
	"sync"
	"testing"
)

// fault is the state of a connection.
type fault int

const (
	none   fault = iota
	silent       // the connection stays open, but transfers no data
	gone         // the connection is closed, and new ones are closed at once
)

// faults is the current state of the network between the members and the clients.
type faults struct {
	mu      sync.Mutex
	changed chan struct{}
	clients [3]fault // between the clients and a member
	peers   [3]fault // between a member and the other two
}

func (f *faults) set(change func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	change()
	close(f.changed)
	f.changed = make(chan struct{})
}

func (f *faults) look(decide func() fault) (fault, <-chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return decide(), f.changed
}

// proxy forwards connections to one address of one member.
type proxy struct {
	listener net.Listener
	backend  string
	faults   *faults
	// decide returns the fault of a connection whose first bytes are given.
	decide func(first []byte) fault
	ended  chan struct{}
	tasks  sync.WaitGroup
}

func newProxy(t *testing.T, f *faults, decide func([]byte) fault) *proxy {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	p := &proxy{listener: listener, faults: f, decide: decide, ended: make(chan struct{})}
	t.Cleanup(func() {
		close(p.ended)
		listener.Close()
		p.tasks.Wait()
	})
	return p
}

func (p *proxy) address() string { return p.listener.Addr().String() }

// serve starts to forward connections to backend.
func (p *proxy) serve(backend string) {
	p.backend = backend
	p.tasks.Go(func() {
		for {
			in, err := p.listener.Accept()
			if err != nil {
				return
			}
			p.tasks.Go(func() { p.forward(in) })
		}
	})
}

// forward copies data in both directions until one side or a fault closes the connection.
func (p *proxy) forward(in net.Conn) {
	over := make(chan struct{})
	defer close(over)
	p.tasks.Go(func() { // ends reads that wait
		select {
		case <-p.ended:
		case <-over:
		}
		in.Close()
	})
	first := make([]byte, 4096)
	n, err := in.Read(first)
	if err != nil {
		return
	}
	first = first[:n]
	if !p.passes(first) {
		return
	}
	out, err := net.Dial("tcp", p.backend)
	if err != nil {
		return
	}
	end := sync.OnceFunc(func() { in.Close(); out.Close() })
	defer end()
	var both sync.WaitGroup
	both.Go(func() { defer end(); p.copy(out, in, first, first) })
	both.Go(func() { defer end(); p.copy(in, out, nil, first) })
	finished := make(chan struct{})
	go func() { both.Wait(); close(finished) }()
	for {
		fault, changed := p.faults.look(func() fault { return p.decide(first) })
		if fault == gone {
			end()
		}
		select {
		case <-finished:
			return
		case <-p.ended:
			end()
			<-finished
			return
		case <-changed:
		}
	}
}

// passes waits while a connection is silent. It returns false if the connection is gone.
func (p *proxy) passes(first []byte) bool {
	for {
		fault, changed := p.faults.look(func() fault { return p.decide(first) })
		if fault != silent {
			return fault == none
		}
		select {
		case <-changed:
		case <-p.ended:
			return false
		}
	}
}

func (p *proxy) copy(to, from net.Conn, pending, first []byte) {
	buffer := make([]byte, 32<<10)
	for {
		if len(pending) > 0 {
			if !p.passes(first) {
				return
			}
			if _, err := to.Write(pending); err != nil {
				return
			}
		}
		n, err := from.Read(buffer)
		if err != nil {
			return
		}
		pending = buffer[:n]
	}
}

// sender finds the ID of the member that sent a request to another member.
var sender = regexp.MustCompile(`(?i)X-Server-From: ([0-9a-f]+)`)
