package gateway_test

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// These are the first bytes of frames.
const textFrame, closeFrame, pingFrame, pongFrame = 0x81, 0x88, 0x89, 0x8a

// bareSocket is a client without a library, so it reads and answers only when the test does. Its frames have less than 126 bytes.
type bareSocket struct {
	t    *testing.T
	conn net.Conn
	in   *bufio.Reader
}

const bareHandshake = "Host: localhost\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"

// bare sends a request for the socket, and returns the response.
func (p *pipeServer) bare(t *testing.T, version, headers string) (bareSocket, *http.Response) {
	t.Helper()
	near, far := net.Pipe()
	t.Cleanup(func() { near.Close() })
	p.accepted <- far
	must(t, near.SetDeadline(time.Now().Add(10*time.Minute)))

	s := bareSocket{t, near, bufio.NewReader(near)}
	_, err := fmt.Fprintf(near, "GET /cajun/socket HTTP/%s\r\n%s\r\n", version, headers)
	must(t, err)
	response, err := http.ReadResponse(s.in, nil)
	must(t, err)
	return s, response
}

// greeted returns a socket whose first frame was answered.
func (p *pipeServer) greeted(t *testing.T) bareSocket {
	t.Helper()
	s, _ := p.bare(t, "1.1", bareHandshake+"Connection: keep-alive, Upgrade\r\n")
	s.send(textFrame, `{"type":"headers"}`)
	s.want(textFrame, "{}")
	return s
}

func (s bareSocket) send(first byte, payload string) {
	s.t.Helper()
	_, err := s.conn.Write(append([]byte{first, 0x80 | byte(len(payload)), 0, 0, 0, 0}, payload...))
	must(s.t, err)
}

func (s bareSocket) next() (first byte, payload []byte) {
	s.t.Helper()
	head := make([]byte, 2)
	_, err := io.ReadFull(s.in, head)
	must(s.t, err)
	payload = make([]byte, head[1])
	_, err = io.ReadFull(s.in, payload)
	must(s.t, err)
	return head[0], payload
}

func (s bareSocket) want(first byte, mention string) string {
	s.t.Helper()
	got, payload := s.next()
	if got != first || !bytes.Contains(payload, []byte(mention)) {
		s.t.Fatalf("got the frame %x %q, want %x with %q", got, payload, first, mention)
	}
	return string(payload)
}

func (s bareSocket) call(id int) {
	s.send(textFrame, fmt.Sprintf(`{"type":"call","id":%d,"method":"desk.v1.Desk/Look","key":"k%[1]d"}`, id))
}

func TestPingsOfSlowReader(t *testing.T) {
	for name, test := range map[string]func(*testing.T, bareSocket){
		"a pong waits for one frame": func(t *testing.T, s bareSocket) {
			s.call(1)
			s.call(2)
			time.Sleep(time.Second)
			s.send(pingFrame, "hello")
			time.Sleep(10 * time.Second)
			s.want(textFrame, "reply")
			s.want(pongFrame, "hello")
			s.want(textFrame, "reply")
		},
		"the latest pings are answered": func(t *testing.T, s bareSocket) {
			s.call(1)
			time.Sleep(time.Second)
			for i := range 100 {
				s.send(pingFrame, fmt.Sprint(i))
			}
			time.Sleep(time.Second)
			s.want(textFrame, "reply")
			for i := 100 - 16; i < 100; i++ {
				s.want(pongFrame, fmt.Sprint(i))
			}
			s.send(pingFrame, "")
			s.want(pongFrame, "")
		},
		"an unread pong has the transfer timeout": func(t *testing.T, s bareSocket) {
			s.send(pingFrame, "hello")
			time.Sleep(gateway.DefaultTransferTimeout + time.Millisecond)
			s.want(pongFrame, "hello")
			s.want(closeFrame, "read faster")
		},
		"so has the gateway's ping": func(t *testing.T, s bareSocket) {
			s.want(textFrame, "{}")
			time.Sleep(gateway.DefaultTransferTimeout - time.Second)
			s.send(pongFrame, s.want(pingFrame, ""))
			s.want(textFrame, "{}")
		},
		"a ping that waits for replies is not late": func(t *testing.T, s bareSocket) {
			for id := 1; id <= 5; id++ {
				s.call(id)
			}
			for range 5 {
				time.Sleep(20 * time.Second)
				s.want(textFrame, "reply")
			}
			s.want(textFrame, "{}")
			ping := s.want(pingFrame, "")
			time.Sleep(time.Second)
			s.send(pongFrame, ping)
			s.want(textFrame, "{}")
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				_, server := socketOffice(t)
				test(t, server.greeted(t))
			})
		})
	}
}

func TestRefusedHandshakeHasNoUpgrade(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		_, server := socketOffice(t)
		for _, c := range [][2]string{
			{"1.1", "Host: localhost\r\n"},
			{"1.1", bareHandshake}, // a proxy has dropped Connection
			{"1.0", bareHandshake + "Connection: upgrade\r\n"},
		} {
			_, got := server.bare(t, c[0], c[1])
			hasUpgrade := got.Header.Get("Upgrade") != "" || slices.Contains(got.Header["Connection"], "Upgrade")
			if got.StatusCode != http.StatusUpgradeRequired || hasUpgrade || got.Header.Get(gateway.OutcomeHeader) == "" {
				t.Errorf("%q: got %s with %v", c, got.Status, got.Header)
			}
		}
	})
}

// holding sends its status only with Flush.
type holding struct {
	unwrapping
	status int
}

func (h *holding) WriteHeader(status int) { h.status = status }
func (h *holding) Flush()                 { h.ResponseWriter.WriteHeader(h.status) }

func TestSocketBehindWriterThatHoldsStatus(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, _ := socketOffice(t)
		h := socketHandler(o.Node(0))
		servePipes(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			h.ServeHTTP(asserting{unwrapping{unwrapping{&holding{unwrapping: unwrapping{w}}}}}, r)
		})).greeted(t)
	})
}
