//go:build slow && linux

package flood_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"
	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

var duration = flag.Duration("flood", 4*time.Second, "how long each flood lasts")

// flood has clients that each repeat one round.
type flood struct {
	name    string
	clients int
	round   func(context.Context, node)
}

func compress(text string) []byte {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, _ = io.WriteString(w, text) // memory takes every write
	_ = w.Close()
	return out.Bytes()
}

// messages returns the floods of one request over all protocols. Without a key, the request has to be decoded for the authorizer.
func messages(name, method, key, json, authorization string) (all []flood) {
	r := request{path: "/desk.v1.Desk/" + method, body: compress(json), headers: []string{"Content-Encoding", "gzip", "Authorization", authorization}}
	if key != "" {
		r.path = "/keys/" + key + r.path
	}
	members := fmt.Sprintf(`"method":"desk.v1.Desk/%s","key":"%s-","request":%s`, method, key, json)
	return append(requests(name, 64, r), flood{name + "/socket", 32, func(ctx context.Context, n node) {
		conn, err := dialSocket(ctx, n.gateway, authorization)
		for id := 1; err == nil && id <= 10; id++ {
			_ = call(ctx, conn, id, members)
		}
	}})
}

func requests(name string, clients int, r request) (all []flood) {
	for _, version := range []string{"HTTP1", "HTTP2"} {
		all = append(all, flood{name + "/" + version, clients, func(ctx context.Context, n node) {
			client := newClient(version == "HTTP2")
			defer client.CloseIdleConnections()
			_ = r.send(ctx, client, n.gateway)
		}})
	}
	return all
}

// holding returns a round that sends some bytes, and keeps its connection.
func holding(address func(node) string, text string) func(context.Context, node) {
	return func(ctx context.Context, n node) {
		if conn, err := dial(ctx, address(n)); err == nil {
			_, _ = io.WriteString(conn, text)
			_, _ = io.Copy(io.Discard, conn)
		}
	}
}

// unfinishedFrame returns a round that begins a frame, and keeps its socket.
func unfinishedFrame(size int) func(context.Context, node) {
	spaces := bytes.Repeat([]byte(" "), size)
	return func(ctx context.Context, n node) {
		conn, err := dialSocket(ctx, n.gateway, "")
		if err != nil {
			return
		}
		if w, err := conn.Writer(ctx, websocket.MessageText); err == nil && size > 0 {
			_, _ = w.Write(spaces)
		}
		for err == nil {
			_, _, err = conn.Read(ctx)
		}
	}
}

// unreadFrames sends calls without a token, and reads no answer.
func unreadFrames(ctx context.Context, n node) {
	conn, err := dialSocket(ctx, n.gateway, "")
	if err != nil {
		return
	}
	for i := 0; i < 1000 && err == nil; i++ {
		err = conn.Write(ctx, websocket.MessageText, fmt.Appendf(nil, `{"type":"call","method":"desk.v1.Desk/Look","key":"%d%s"}`, i, strings.Repeat("<", 1000)))
	}
	<-ctx.Done()
}

// unreadStreams returns a round that fills a connection of HTTP/2 with requests, and leaves no window for their answers.
func unreadStreams(address func(node) string, method string, r request) func(context.Context, node) {
	padding := strings.Repeat("~", 12<<10)
	return func(ctx context.Context, n node) {
		conn, err := dial(ctx, address(n))
		if err != nil {
			return
		}
		_, _ = io.WriteString(conn, http2.ClientPreface) // later writes fail, too
		framer := http2.NewFramer(conn, conn)
		err = framer.WriteSettings(http2.Setting{ID: http2.SettingInitialWindowSize})

		var block bytes.Buffer
		encoder := hpack.NewEncoder(&block)
		fields := append([]string{":method", method, ":scheme", "http", ":authority", "localhost", ":path", r.path, "padding", padding}, r.headers...)
		for field := range slices.Chunk(fields, 2) {
			_ = encoder.WriteField(hpack.HeaderField{Name: field[0], Value: field[1], Sensitive: true})
		}
		for id := uint32(1); id < 500 && err == nil; id += 2 {
			err = framer.WriteHeaders(http2.HeadersFrameParam{StreamID: id, BlockFragment: block.Bytes(), EndHeaders: true,
				EndStream: r.body == nil && !r.stalls})
			if r.body != nil {
				err = framer.WriteData(id, true, r.body)
			}
		}
		_, _ = io.Copy(io.Discard, conn)
	}
}

// unfinishedBlock returns a round that begins a request of HTTP/2, and then never ends the headers of a stream. Those of the first are trailers.
func unfinishedBlock(address func(node) string, stream uint32) func(context.Context, node) {
	encode := func(fields ...string) []byte {
		var block bytes.Buffer
		for field := range slices.Chunk(fields, 2) {
			_ = hpack.NewEncoder(&block).WriteField(hpack.HeaderField{Name: field[0], Value: field[1], Sensitive: true})
		}
		return block.Bytes()
	}
	first := encode(":method", "POST", ":scheme", "http", ":authority", "localhost", ":path", "/desk.v1.Desk/Add", "content-type", "application/json")
	long := strings.Repeat("~", 60_000)
	second := encode("padding", long, long, long)

	return func(ctx context.Context, n node) {
		conn, err := dial(ctx, address(n))
		if err != nil {
			return
		}
		_, _ = io.WriteString(conn, http2.ClientPreface) // after an error, the last read ends at once
		framer := http2.NewFramer(conn, conn)
		_ = framer.WriteSettings()
		_ = framer.WriteHeaders(http2.HeadersFrameParam{StreamID: 1, BlockFragment: first, EndHeaders: true})
		pause(ctx, 100*time.Millisecond) // lets the handler begin
		_ = framer.WriteHeaders(http2.HeadersFrameParam{StreamID: stream, EndStream: true})
		for part := range slices.Chunk(second[:len(second)-1], 16<<10) {
			_ = framer.WriteContinuation(stream, false, part)
		}
		_, _ = io.Copy(io.Discard, conn)
	}
}

func gatewayOf(n node) string { return n.gateway }
func consoleOf(n node) string { return n.console }

func floods() []flood {
	const packed = `{"@type":"type.googleapis.com/google.protobuf.`
	var notes strings.Builder
	for i := range 300_000 {
		fmt.Fprintf(&notes, `"%x":"",`, i)
	}
	wideMap := `{"desk":"a-","notes":{` + notes.String() + `"":""}}`
	list := func(n int) string { return `{"any":` + packed + `Value","value":[` + strings.Repeat("0,", n) + `0]}}` }
	nestedAny := `{"any":` + strings.Repeat(packed+`Any","value":`, 4000) + packed + `StringValue","value":"` + strings.Repeat("x", 3<<20) + `"` + strings.Repeat("}", 4002)
	tool := request{path: "/mcp", headers: []string{"Authorization", token, "Accept", "application/json, text/event-stream"},
		body: []byte(`{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"Desk_Try","arguments":` + list(100_000) + `}}`)}
	batch := request{path: tool.path, headers: tool.headers, body: []byte(`[{"jsonrpc":"2.0","id":0,"method":"tools/list"}`)}
	for id := range 8000 {
		batch.body = fmt.Appendf(batch.body, `,{"jsonrpc":"2.0","id":%d,"method":"tools/list"}`, id+1)
	}
	batch.body = append(batch.body, ']')
	longHeader := "GET /livez HTTP/1.1\r\nHost: localhost\r\nPadding: " + strings.Repeat("x", 60<<10)

	return slices.Concat(
		messages("wide without token", "Add", "", wideMap, ""),
		messages("wide without key", "Try", "", list(2_000_000), ""),
		messages("too wide", "Try", "a", list(2_000_000), token),
		messages("wide", "Try", "a", list(100_000), token),
		messages("wide one-way", "Tell", "", wideMap, token),
		messages("nested Any", "Try", "a", nestedAny, token),
		messages("deep", "Try", "a", `{"any":`+packed+`Value","value":`+strings.Repeat("[", 6000)+strings.Repeat("]", 6000)+`}}`, token),
		messages("long error", "Add", "", `{"amount":"`+strings.Repeat("<", 3<<20)+`"}`, ""),
		requests("unfinished body", 500, request{path: "/desk.v1.Desk/Add", body: bytes.Repeat([]byte(" "), 4_000_000), stalls: true}),
		requests("unfinished small body", 3000, request{path: "/desk.v1.Desk/Add", body: []byte("{"), stalls: true}),
		requests("wide tool", 64, tool),
		requests("MCP batch", 64, batch),
		[]flood{
			{"unfinished frame", 500, unfinishedFrame(4_000_000)},
			{"unfinished small frame", 4000, unfinishedFrame(100_000)},
			{"idle sockets", 8000, unfinishedFrame(0)},
			{"unread/frames", 200, unreadFrames},
			{"unfinished headers", 8000, holding(gatewayOf, longHeader)},
			{"unfinished second headers", 5000, unfinishedBlock(gatewayOf, 3)},
			{"unfinished trailers", 5000, unfinishedBlock(gatewayOf, 1)},
			{"dashboard/idle connections", 1000, holding(consoleOf, "GET /readyz HTTP/1.1\r\nHost: localhost\r\n\r\n")},
			{"dashboard/unfinished headers", 1000, holding(consoleOf, longHeader)},
		})
}

// crowds returns the floods with 75,000 requests at once. A node survives them, but also closes new connections of ordinary clients.
func crowds() []flood {
	const look = "/keys/a/desk.v1.Desk/Look"
	return []flood{
		{"unread/denials", 300, unreadStreams(gatewayOf, "POST", request{path: look, headers: []string{"content-type", "application/json"}})},
		{"unread/denials without body", 300, unreadStreams(gatewayOf, "POST", request{path: look, stalls: true,
			headers: []string{"content-type", "application/json", "content-length", "200000"}})},
		{"unread/replies", 300, unreadStreams(gatewayOf, "GET", request{path: look + "?encoding=json&message={}", headers: []string{"authorization", token}})},
		{"unread/script", 300, unreadStreams(gatewayOf, "GET", request{path: "/cajun/watch.js"})},
		{"unread/ranges", 300, unreadStreams(gatewayOf, "GET", request{path: "/cajun/watch.js", headers: []string{"range", "bytes=0-0"}})},
		{"unread/watches", 300, unreadStreams(gatewayOf, "POST", request{path: "/cajun.watch.v1.WatchService/Watch",
			headers: []string{"content-type", "application/connect+proto"}, body: []byte("\x00\x00\x00\x02\x00" + strings.Repeat("\x0a\x00", 256))})},
		{"dashboard/unread answers", 300, unreadStreams(consoleOf, "GET", request{path: "/"})},
	}
}

// ordinaryClients returns one request for each way to reach a node. Each has a new connection.
func ordinaryClients(n node) map[string]func(context.Context) error {
	add := request{path: "/desk.v1.Desk/Add", body: []byte(`{"desk":"ordinary","amount":1}`), headers: []string{"Authorization", token}}
	send := func(r request, address string, client *http.Client) func(context.Context) error {
		return func(ctx context.Context) error {
			defer client.CloseIdleConnections()
			return r.send(ctx, client, address)
		}
	}
	return map[string]func(context.Context) error{
		"HTTP/1.1": send(add, n.gateway, newClient(false)),
		"HTTP/2":   send(add, n.gateway, newClient(true)),
		"probe":    send(request{path: "/livez"}, n.console, newClient(false)),
		"socket": func(ctx context.Context) error {
			conn, err := dialSocket(ctx, n.gateway, token)
			if err != nil {
				return err
			}
			return call(ctx, conn, 1, `"method":"desk.v1.Desk/Add","key":"ordinary","request":{"amount":1}`)
		},
	}
}

// TestFloods checks that a node survives each flood, and serves at least nine of ten requests of each ordinary client meanwhile.
func TestFloods(t *testing.T) {
	thorough.Only(t, "it floods a child process for minutes")
	for _, f := range floods() {
		t.Run(f.name, func(t *testing.T) {
			n := startNode(t)
			defer n.stop(t)
			defer startChild(t, n.variable(), floodVariable+"="+f.name).stop(t)

			ctx, cancel := context.WithTimeout(t.Context(), *duration)
			defer cancel()
			var asking sync.WaitGroup
			for name, ask := range ordinaryClients(n) {
				asking.Go(func() { keepAsking(ctx, t, name, ask) })
			}
			asking.Wait()
			t.Log(n.peak())
		})
	}
}

// TestCrowds checks that a node survives, and answers its probes meanwhile.
func TestCrowds(t *testing.T) {
	thorough.Only(t, "it floods a child process for minutes")
	for _, f := range crowds() {
		t.Run(f.name, func(t *testing.T) {
			n := startNode(t)
			defer n.stop(t)
			defer startChild(t, n.variable(), floodVariable+"="+f.name).stop(t)

			ctx, cancel := context.WithTimeout(t.Context(), *duration)
			defer cancel()
			keepAsking(ctx, t, "probe", ordinaryClients(n)["probe"])
			t.Log(n.peak())
		})
	}
}

// runFlood runs the clients of a flood until the standard input ends.
func runFlood(name string, n node) {
	all := append(floods(), crowds()...)
	f := all[slices.IndexFunc(all, func(f flood) bool { return f.name == name })]
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	for i := range f.clients {
		running.Go(func() {
			for ctx.Err() == nil {
				pause(ctx, time.Duration(i)*500*time.Microsecond) // the clients share the processors and the ports
				round, end := context.WithCancel(ctx)
				f.round(round, n)
				end()
			}
		})
	}

	awaitEnd()
	cancel()
	running.Wait()
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

func keepAsking(ctx context.Context, t *testing.T, name string, ask func(context.Context) error) {
	var times []time.Duration
	var failures []error
	for len(times) == 0 || ctx.Err() == nil {
		began := time.Now()
		limited, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		if err := ask(limited); err != nil {
			failures = append(failures, err)
		}
		cancel()
		times = append(times, time.Since(began))
		pause(ctx, 50*time.Millisecond)
	}

	slices.Sort(times)
	t.Logf("%s: %d of %d failed, median %v", name, len(failures), len(times), times[len(times)/2].Round(time.Millisecond))
	if len(failures) > max(len(times)/10, 1) {
		t.Errorf("%s: the last failure is %v", name, failures[len(failures)-1])
	}
}
