package gateway_test

import (
	"bufio"
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/gateway/internal/board"
	boardv1 "github.com/cajun-go/cajun/gateway/internal/gen/board/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/board/v1/boardv1cajun"
	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
)

// openBoards starts a node with boards and a gateway, and a node with only a gateway.
func openBoards(t testing.TB, opts ...gateway.Option) *office {
	t.Helper()
	o := &office{t: t, Cluster: cajuntest.Start(t, 0)}
	o.here = o.base(o.Add(board.Host(), gateway.With("127.0.0.1:0", opts...)))
	o.elsewhere = o.base(o.Add(gateway.With("127.0.0.1:0", opts...)))
	return o
}

func (o *office) post(key string, texts ...string) {
	o.t.Helper()
	for _, text := range texts {
		if _, err := boardv1cajun.NewBoardPid(o.Client(), key).Post(testContext(o.t), &boardv1.Note{Text: text}); err != nil {
			o.t.Fatal(err)
		}
	}
}

// watchOf returns a watch of a board's method with a request in JSON.
func watchOf(method, key, request string) *watchv1.Watch {
	return &watchv1.Watch{Method: "board.v1.Board/" + method, Key: key, Request: &watchv1.Watch_Json{Json: request}}
}

// watcher is a client of WatchService. Like each client, it writes the tags of updates into its watches.
type watcher struct {
	t       testing.TB
	stream  connect.ClientStream
	watches []*watchv1.Watch
	// waiting has the updates that the test has not asked for yet, by their index.
	waiting map[uint32][]*watchv1.Update
	leave   func()
}

func watchAt(t testing.TB, base string, watches ...*watchv1.Watch) *watcher {
	t.Helper()
	return watchWith(testContext(t), t, clientFor(t, base, connecthttp.WithProtoJSON()), watches...)
}

// watchAs sends the header Authorization.
func watchAs(t testing.TB, user, base string, watches ...*watchv1.Watch) *watcher {
	t.Helper()
	ctx, info := connect.NewClientContext(testContext(t))
	info.RequestHeader().Set("Authorization", user)
	info.RequestHeader().Set("X-Tenant", "acme")
	return watchWith(ctx, t, clientFor(t, base), watches...)
}

func watchWith(ctx context.Context, t testing.TB, client *connect.Client, watches ...*watchv1.Watch) *watcher {
	t.Helper()
	ctx, cancel := context.WithCancel(ctx)
	stream, err := client.CallServerStream(ctx, connect.Spec{Procedure: "/cajun.watch.v1.WatchService/Watch", StreamType: connect.StreamTypeServer},
		&watchv1.WatchRequest{Watches: watches})
	if err != nil {
		t.Fatal(err)
	}
	w := &watcher{t: t, stream: stream, watches: watches, waiting: map[uint32][]*watchv1.Update{}, leave: func() { cancel(); stream.Close() }}
	t.Cleanup(w.leave)
	return w
}

// receive reads one message.
func (w *watcher) receive() error {
	m := new(watchv1.WatchResponse)
	err := w.stream.Receive(m)
	for _, u := range m.GetUpdates() {
		w.waiting[u.GetIndex()] = append(w.waiting[u.GetIndex()], u)
	}
	return err
}

// end returns the error with which the stream ends.
func (w *watcher) end() (err error) {
	for err == nil {
		err = w.receive()
	}
	return err
}

// next returns the next update of a watch.
func (w *watcher) next(index uint32) *watchv1.Update {
	w.t.Helper()
	for len(w.waiting[index]) == 0 {
		if err := w.receive(); err != nil {
			w.t.Fatalf("watch %d has no update: %v", index, err)
		}
	}
	u := w.waiting[index][0]
	w.waiting[index], w.watches[index].Tag = w.waiting[index][1:], u.GetTag()
	return u
}

// want checks the next update of a watch: its JSON, or the code of its error, followed by " last" if the watch ends.
func (w *watcher) want(index uint32, want string) *watchv1.Update {
	w.t.Helper()
	u := w.next(index)
	got := u.GetJson() + u.GetError().GetCode()
	if u.GetLast() {
		got += " last"
	}
	if got != want {
		w.t.Fatalf("watch %d got %.300v, want %s", index, u, want)
	}
	return u
}

// wantNotes checks the texts of the next pages of a log.
func (w *watcher) wantNotes(index uint32, want ...string) {
	w.t.Helper()
	var got []string
	for len(got) < len(want) {
		u := w.next(index)
		var page struct{ Notes []struct{ Text string } }
		if err := json.Unmarshal([]byte(u.GetJson()), &page); err != nil || len(page.Notes) == 0 {
			w.t.Fatalf("after %q, watch %d got %v, want %q", got, index, u, want)
		}
		for _, n := range page.Notes {
			got = append(got, n.Text)
		}
	}
	if strings.Join(got, " ") != strings.Join(want, " ") {
		w.t.Fatalf("watch %d got %q, want %q", index, got, want)
	}
}

// events is a response with server-sent events.
type events struct {
	*http.Response
	t     testing.TB
	lines *bufio.Reader
}

// eventsAt requests server-sent events. The headers are pairs of names and values.
func eventsAt(t testing.TB, url string, headers ...string) *events {
	t.Helper()
	req, err := http.NewRequestWithContext(testContext(t), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Accept", "text/event-stream")
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	res, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { res.Body.Close() })
	return &events{res, t, bufio.NewReader(res.Body)}
}

// want checks the name of the next event and a part of its data. It returns the ID.
func (e *events) want(name, data string) string {
	e.t.Helper()
	fields := map[string]string{}
	for {
		line, err := e.lines.ReadString('\n')
		if err != nil {
			e.t.Fatalf("%s: no event with %s: %q, %v", e.Status, data, line, err)
		}
		if line == "\n" && fields["data"] != "" {
			break
		}
		field, value, _ := strings.Cut(strings.TrimSpace(line), ": ")
		fields[field] = value
	}
	if fields["event"] != name || !strings.Contains(fields["data"], data) {
		e.t.Fatalf("got %v, want %q with %s", fields, name, data)
	}
	return fields["id"]
}

// awaitFeeds waits until a node has this number of feeds.
func (o *office) awaitFeeds(node, want int) {
	o.t.Helper()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for ctx := testContext(o.t); ; <-tick.C {
		var all strings.Builder
		err := o.Node(node).WriteMetrics(&all)
		got := regexp.MustCompile(`(?m)^cajun_watch_feeds\S* (\S+)$`).FindStringSubmatch(all.String())
		if got != nil && got[1] == strconv.Itoa(want) {
			return
		} else if ctx.Err() != nil {
			o.t.Fatalf("node %d has the feeds %q, want %d: %v", node, got, want, err)
		}
	}
}

// page reads server-sent events from a handler without a network, for tests with fake time.
type page struct {
	header http.Header
	mu     sync.Mutex
	text   strings.Builder
	isOver atomic.Bool
	// last is the address of the bytes of the last write.
	last *byte
}

// openPage starts a request, which ends with the test.
func openPage(t *testing.T, h http.Handler, path string) *page {
	p := &page{header: http.Header{}}
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil)
	r.Header.Set("Accept", "text/event-stream")
	var serving sync.WaitGroup
	serving.Go(func() { h.ServeHTTP(p, r); p.isOver.Store(true) })
	t.Cleanup(serving.Wait)
	return p
}

func (p *page) Header() http.Header { return p.header }
func (p *page) WriteHeader(int)     {}
func (p *page) Flush()              {}

func (p *page) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.last = &b[0]
	return p.text.Write(b)
}

// after lets fake time pass, and returns what the page has got since the last call.
func (p *page) after(d time.Duration) string {
	time.Sleep(d)
	synctest.Wait()
	p.mu.Lock()
	defer p.mu.Unlock()
	defer p.text.Reset()
	return p.text.String()
}
