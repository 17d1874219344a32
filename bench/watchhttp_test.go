package bench

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/gateway"
	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
)

// This file has the part of BenchmarkWatches with readers over HTTP. They run in a child process, whose CPU time does not count.

const (
	httpChanges = 10
	eventsType  = "text/event-stream"
)

// compareHTTP has 5,000 connections to a gateway, or to a plain server that sends the bytes that the gateway has sent before.
func (rs *rooms) compareHTTP(b *testing.B) {
	handler := gateway.NewHandler(rs.client, gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
		return r.Header.Get("Authorization"), nil
	}))
	var cases []watchCase
	for _, protocol := range []string{"events", "connect"} {
		var sent [2 + httpChanges][]byte
		viaGateway := func(readers int) sample {
			pid, _ := rs.newRoom(b)
			c, first := openCrowd(b, handler, protocol, pid.Key(), readers)
			defer c.close()
			sent[1] = first
			return rs.perChange(b, httpChanges, func(number int64) { write(b, pid, number); sent[number] = c.await(number) })
		}
		plain := func() sample {
			if sent[1] == nil {
				viaGateway(1)
			}
			server := &broadcaster{first: sent[1]}
			c, _ := openCrowd(b, server, protocol, "plain", manyReaders)
			defer c.close()
			return rs.perChange(b, httpChanges, func(number int64) { server.send(sent[number]); c.await(number) })
		}
		cases = append(cases, watchCase{"plain-" + protocol, "", plain},
			watchCase{protocol, "plain-" + protocol, func() sample { return viaGateway(manyReaders) }})
	}
	inTurns(b, "cpu-ms", cases...)
}

// broadcaster is the plain server. The handler of each reader waits for bytes, and writes them.
type broadcaster struct {
	first   []byte
	mu      sync.Mutex
	readers []chan []byte
}

func (s *broadcaster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	io.Copy(io.Discard, r.Body) // Only then does the server notice that the reader has left.
	next := make(chan []byte, 1)
	next <- s.first
	s.mu.Lock()
	s.readers = append(s.readers, next)
	s.mu.Unlock()
	for {
		select {
		case message := <-next:
			w.Write(message)
			w.(http.Flusher).Flush()
		case <-r.Context().Done():
			return
		}
	}
}

func (s *broadcaster) send(message []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, next := range s.readers {
		next <- message
	}
}

// httpCrowd is a server, and a child process with its readers.
type httpCrowd struct {
	b       *testing.B
	control string
	close   func()
}

// openCrowd returns when each reader has the first post of a room, and returns the bytes of that post. The caller has to close the crowd.
func openCrowd(b *testing.B, handler http.Handler, protocol, key string, readers int) (*httpCrowd, []byte) {
	server := httptest.NewServer(handler)
	control, stop, err := spawn("readers", fmt.Sprintln(server.Listener.Addr(), protocol, key, readers))
	if err != nil {
		server.Close()
		b.Fatal(err)
	}
	c := &httpCrowd{b: b, control: control, close: sync.OnceFunc(func() { stop(); server.Close() })}
	b.Cleanup(c.close)
	return c, c.await(1)
}

// await returns the bytes of a post when all readers have got them.
func (c *httpCrowd) await(number int64) []byte {
	r, err := (&http.Client{Timeout: time.Minute}).Get(fmt.Sprintf("http://%s/%d", c.control, number))
	if err != nil {
		c.b.Fatal(err)
	}
	defer r.Body.Close()
	message, err := io.ReadAll(r.Body)
	if err != nil || r.StatusCode != http.StatusOK {
		c.b.Fatalf("the readers have not got post %d: %s %v", number, message, err)
	}
	return message
}

// httpReaders is the child process. Each of its readers has to get all posts, in their order.
type httpReaders struct {
	server, protocol, key string
	readers               int64
	// got counts the readers of each post. The last one passes its bytes to complete.
	got      [2 + httpChanges]atomic.Int64
	complete [2 + httpChanges]chan []byte
}

// serveReaders starts readers, and a server that answers httpCrowd.await.
func serveReaders(argument string) (address string, stop func(), err error) {
	rs := new(httpReaders)
	if _, err := fmt.Sscan(argument, &rs.server, &rs.protocol, &rs.key, &rs.readers); err != nil {
		return "", nil, err
	}
	for i := range rs.complete {
		rs.complete[i] = make(chan []byte, 1)
	}
	ctx, fail := context.WithCancelCause(context.Background())
	var reading sync.WaitGroup
	openings := make(chan struct{}, maxOpenings)
	for i := range rs.readers {
		reading.Go(func() {
			openings <- struct{}{}
			opened := sync.OnceFunc(func() { <-openings })
			defer opened()
			fail(fmt.Errorf("reader %d: %w", i, rs.read(ctx, i, opened)))
		})
	}
	control := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		number, _ := strconv.Atoi(r.URL.Path[1:])
		select {
		case message := <-rs.complete[number]:
			w.Write(message)
		case <-ctx.Done():
			http.Error(w, context.Cause(ctx).Error(), http.StatusInternalServerError)
		}
	}))
	return control.Listener.Addr().String(), func() { fail(nil); reading.Wait(); control.Close() }, nil
}

// read is one reader with a connection of its own. It returns only with an error.
func (rs *httpReaders) read(ctx context.Context, reader int64, opened func()) error {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", rs.server)
	if err != nil {
		return err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	req, err := rs.request()
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", fmt.Sprint("user", reader))
	if err := errors.Join(conn.(*net.TCPConn).SetLinger(0), req.Write(conn)); err != nil { // Its port is free at once after the end.
		return err
	}
	r, err := http.ReadResponse(bufio.NewReader(conn), req)
	if err != nil {
		return err
	}
	for body, number := bufio.NewReader(r.Body), int64(1); ; {
		switch message, err := rs.nextMessage(body); {
		case err != nil:
			return fmt.Errorf("%s, before post %d: %q: %w", r.Status, number, message, err)
		case !bytes.Contains(message, []byte("~")): // a heartbeat
		case !bytes.Contains(message, []byte(textOf(number))):
			return fmt.Errorf("%q is not post %d", message, number)
		default:
			opened()
			if rs.got[number].Add(1) == rs.readers {
				rs.complete[number] <- message
			}
			number++
		}
	}
}

// request returns the request of an EventSource, or that of a Connect client with the binary encoding.
func (rs *httpReaders) request() (*http.Request, error) {
	const method = benchv1cajun.RoomKind + "/Last"
	if rs.protocol == "events" {
		req, err := http.NewRequest(http.MethodGet, "http://"+rs.server+"/keys/"+rs.key+"/"+method, nil)
		if err == nil {
			req.Header.Set("Accept", eventsType)
		}
		return req, err
	}
	message, err := proto.Marshal(&watchv1.WatchRequest{Watches: []*watchv1.Watch{{Method: method, Key: rs.key}}})
	if err != nil {
		return nil, err
	}
	body := append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message))), message...)
	req, err := http.NewRequest(http.MethodPost, "http://"+rs.server+"/cajun.watch.v1.WatchService/Watch", bytes.NewReader(body))
	if err == nil {
		req.Header.Set("Content-Type", "application/connect+proto")
	}
	return req, err
}

// nextMessage returns an event, or a message of Connect with its envelope.
func (rs *httpReaders) nextMessage(body *bufio.Reader) (message []byte, err error) {
	if rs.protocol == "events" {
		for line := ""; line != "\n" && err == nil; message = append(message, line...) {
			line, err = body.ReadString('\n')
		}
		return message, err
	}
	head, err := body.Peek(5)
	if err != nil || head[0] != 0 {
		rest, _ := io.ReadAll(body)
		return rest, errors.Join(err, errors.New("the stream has ended"))
	}
	message = make([]byte, 5+binary.BigEndian.Uint32(head[1:]))
	_, err = io.ReadFull(body, message)
	return message, err
}
