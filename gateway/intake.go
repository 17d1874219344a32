package gateway

import (
	"bufio"
	"net"
	"net/http"
	"runtime"
	"slices"
	"sync/atomic"
	"time"
)

// refusalsPerRound is how many refusals on each processor may delay another goroutine. They need about 40 ms, which is also how long
// handlers may delay one. With fewer, requests would pile up unread beside busy handlers, where no deadline counts.
const refusalsPerRound = 512

// Each pause above longPause halves the round, at most maxHalvings times, because the processors can be slow or shared with other programs.
// Each pause below half of it takes one halving back.
const (
	longPause   = 150 * time.Millisecond
	maxHalvings = 4
)

// intake keeps refusals from starving the rest of the node, such as commits and the renewal of its lease. Go runs all goroutines in turn,
// and a flood can start any number of them. So after each round of refusals, the gateway takes no further bytes from its connections until the
// goroutines that wait for a processor have run. That takes no time while a processor is free.
//
// A refusal counts only when its goroutine has run, and HTTP/2 can start those of all connections before that. So a round of new goroutines
// makes a pause, too.
type intake struct {
	round      uint64
	yield      func()
	goroutines func() int
	refused    atomic.Uint64
	// fewest is the lowest number of goroutines since their growth has last made a pause.
	fewest   atomic.Int64
	halvings atomic.Int32
	// pause is closed at the end of the present pause. It is nil without one.
	pause atomic.Pointer[chan struct{}]
}

func newIntake() *intake {
	return &intake{round: refusalsPerRound * uint64(runtime.GOMAXPROCS(0)), yield: runtime.Gosched, goroutines: runtime.NumGoroutine}
}

// counting returns a handler that counts the refusals of next. These are all responses with the outcome NOT_EXECUTED, whatever their reason is.
func (in *intake) counting(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		header := w.Header() // after the status, this call would copy them
		next.ServeHTTP(w, r)
		if isRefusal(header) {
			in.noteRefusal()
		}
	})
}

func isRefusal(response http.Header) bool {
	return slices.Contains(response[OutcomeHeader], "NOT_EXECUTED")
}

// noteRefusal counts a refusal. The last one of a round makes the pause, or extends it.
func (in *intake) noteRefusal() {
	if in.refused.Add(1)%in.presentRound() == 0 {
		in.giveWay()
	}
}

func (in *intake) presentRound() uint64 { return in.round >> in.halvings.Load() }

// hasGrown reports to one caller that the program has a round of further goroutines.
func (in *intake) hasGrown() bool {
	fewest := in.fewest.Load()
	now := int64(in.goroutines())
	if now < fewest {
		in.fewest.CompareAndSwap(fewest, now)
	}
	return now-fewest >= int64(in.presentRound()) && in.fewest.CompareAndSwap(fewest, now)
}

// giveWay makes a pause, or extends it. It returns when the goroutines that waited for a processor have run.
func (in *intake) giveWay() {
	halvings := in.halvings.Load()
	pause := make(chan struct{})
	began := time.Now()
	in.pause.Store(&pause)
	in.yield()
	if took := time.Since(began); took > longPause {
		in.halvings.Store(min(halvings+1, maxHalvings))
	} else if took < longPause/2 {
		in.halvings.Store(max(halvings-1, 0))
	}
	in.pause.CompareAndSwap(&pause, nil)
	close(pause)
}

// wait returns when there is no pause. It needs no context, because a pause only waits for a processor.
func (in *intake) wait() {
	for {
		if pause := in.pause.Load(); pause != nil {
			<-*pause
		} else if in.hasGrown() {
			in.giveWay()
		} else {
			return
		}
	}
}

// intakeListener returns connections that keep the pauses of an intake.
type intakeListener struct {
	net.Listener
	intake *intake
}

// Accept implements net.Listener.
func (l intakeListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return l.intake.conn(conn), nil
}

type intakeConn struct {
	net.Conn
	intake *intake
	// buffer is for HTTP/2 without TLS, which would make two system calls for each frame. Larger reads pass it by.
	buffer *bufio.Reader
}

func (in *intake) conn(c net.Conn) net.Conn { return &intakeConn{c, in, bufio.NewReaderSize(c, 512)} }

// Read implements net.Conn. It waits after reading, because most connections are in Read already when a pause begins.
func (c *intakeConn) Read(p []byte) (int, error) {
	n, err := c.buffer.Read(p)
	if n > 0 {
		c.intake.wait()
	}
	return n, err
}
