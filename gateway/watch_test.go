package gateway_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/gateway/internal/board"
	boardv1 "github.com/cajun-go/cajun/gateway/internal/gen/board/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/board/v1/boardv1cajun"
	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestWatchInAllProtocols has readers of one feed with each form of stream and of reply.
func TestWatchInAllProtocols(t *testing.T) {
	t.Parallel()
	o := openBoards(t)
	o.eachGateway(t, func(t *testing.T, base string) {
		var all []*watcher
		for _, opts := range protocols {
			binary := &watchv1.Watch{Method: "board.v1.Board/Count", Key: base, Request: &watchv1.Watch_Binary{}}
			w := watchWith(testContext(t), t, clientFor(t, base, opts...), watchOf("Count", base, ""), binary)
			w.want(0, `{}`)
			if u := w.next(1); u.GetResult() == nil || u.GetError() != nil || len(u.GetBinary()) > 0 {
				t.Fatalf("got %v", u)
			}
			all = append(all, w)
		}
		sse := eventsAt(t, gateway.BaseURL(base, base)+"/board.v1.Board/Count")
		sse.want("", `{}`)
		o.post(base, "\"a\"\n\ndata: b")
		sse.want("", `{"count":1,"last":"\"a\"\n\ndata: b"}`)
		for _, w := range all {
			w.want(0, `{"count":1,"last":"\"a\"\n\ndata: b"}`)
			if got := new(boardv1.CountResponse); proto.Unmarshal(w.next(1).GetBinary(), got) != nil || got.GetCount() != 1 {
				t.Errorf("got %v", got)
			}
		}
	})
}

// TestWatchResumes moves a client between gateways. It gets no result twice, and each page once.
func TestWatchResumes(t *testing.T) {
	t.Parallel()
	for name, opts := range map[string][]gateway.Option{"shared": nil, "intercepted": {gateway.WithInterceptors(passOn)}} {
		t.Run(name, func(t *testing.T) {
			o := openBoards(t, opts...)
			o.post("a", "1", "2", "3", "4", "5")
			all := []*watchv1.Watch{watchOf("Count", "a", ""), watchOf("Notes", "", `{"board":"a"}`), watchOf("Count", "b", "")}
			w := watchAt(t, o.here, all...)
			w.want(0, `{"count":5,"last":"5"}`)
			w.wantNotes(1, "1", "2") // the gateway has sent more, which the client loses
			w.leave()

			w = watchAt(t, o.elsewhere, all...)
			w.wantNotes(1, "3", "4", "5")
			w.leave()

			w = watchAt(t, o.here, all...)
			w.want(2, `{}`)
			o.post("b", "x") // by then, the others have had their first results
			w.want(2, `{"count":1,"last":"x"}`)
			o.post("a", "6")
			w.want(0, `{"count":6,"last":"6"}`)
			w.wantNotes(1, "6")
		})
	}
}

// TestWatchResends checks that a client can ask for a result again, and that it still gets no page twice.
func TestWatchResends(t *testing.T) {
	t.Parallel()
	o := openBoards(t)
	o.post("a", "1")
	count := watchOf("Count", "a", "")
	log := watchOf("Notes", "a", "")
	w := watchAt(t, o.here, count, log)
	w.want(0, `{"count":1,"last":"1"}`)
	w.wantNotes(1, "1")
	count.Resend = true
	log.Resend = true
	w = watchAt(t, o.elsewhere, count, log)
	w.want(0, `{"count":1,"last":"1"}`)
	w.want(1, `{}`)
}

// TestShutdownEndsWatches serves one handler with two servers of the program, and shuts one of them down.
func TestShutdownEndsWatches(t *testing.T) {
	t.Parallel()
	o := openBoards(t)
	h := gateway.NewHandler(o.Client())
	first := httptest.NewServer(h)
	second := httptest.NewServer(h)
	t.Cleanup(first.Close)
	t.Cleanup(second.Close)
	w := watchWith(testContext(t), t, connect.NewClient(connecthttp.NewTransport(first.Client(), first.URL)), watchOf("Count", "a", ""))
	sse := eventsAt(t, first.URL+"/keys/a/board.v1.Board/Count")
	other := eventsAt(t, second.URL+"/keys/a/board.v1.Board/Count")
	w.want(0, `{}`)
	sse.want("", `{}`)
	other.want("", `{}`)
	if err := first.Config.Shutdown(testContext(t)); err != nil {
		t.Fatal(err)
	}
	if err := w.end(); connect.CodeOf(err) != connect.CodeUnavailable {
		t.Errorf("the stream has ended with %v", err)
	}
	o.post("a", "1")
	other.want("", `"count":1`)
}

func passOn(next connect.ServerFunc) connect.ServerFunc { return next }

// TestWatchOfLogThatAlwaysHasNext checks that a reply which names its own request is no new page in each stream.
func TestWatchOfLogThatAlwaysHasNext(t *testing.T) {
	t.Parallel()
	for _, opts := range [][]gateway.Option{nil, {gateway.WithInterceptors(passOn)}} {
		o := openBoards(t, opts...)
		o.post("a", "1")
		log := watchOf("Notes", "a", `{"alwaysNext":true}`)
		w := watchAt(t, o.here, log)
		w.wantNotes(0, "1")
		w.want(0, `{"next":{"after":1,"alwaysNext":true}}`)
		w = watchAt(t, o.elsewhere, log, watchOf("Count", "a", ""))
		w.next(1)
		o.post("a", "2")
		w.wantNotes(0, "2")
	}
}

func TestErrorsOfHandlersAreResults(t *testing.T) {
	t.Parallel()
	o := openBoards(t, gateway.WithLogger(discard()))
	o.post("a", "fail")
	w := watchAt(t, o.elsewhere, watchOf("Count", "a", ""))
	sse := eventsAt(t, o.here+"/keys/a/board.v1.Board/Count")
	sse.want("failure", "the board is closed")
	if e := w.want(0, "failed_precondition").GetError(); e.GetMessage() != "the board is closed" || e.GetDetails()[0].GetType() != "cajun.v1.CallStatus" {
		t.Errorf("got %v", e)
	}
	o.post("a", "break")
	sse.want("failure", "the actor failed (log reference")
	if u := w.want(0, "internal"); strings.Contains(u.String(), "hunter2") {
		t.Errorf("got %v", u)
	}
	o.post("a", "ok")
	sse.want("", `"count":3`)
	w.want(0, `{"count":3,"last":"ok"}`)
}

// TestRefusedWatches checks that a bad watch ends with its reason, and leaves the others alone.
func TestRefusedWatches(t *testing.T) {
	t.Parallel()
	o := openBoards(t)
	tagged := func(tag string) *watchv1.Watch {
		return &watchv1.Watch{Method: "board.v1.Board/Notes", Key: "a", Tag: tag}
	}
	own := watchAt(t, o.here, tagged("")).want(0, `{}`).GetTag()
	cases := []struct {
		watch      *watchv1.Watch
		code, text string
	}{
		{watchOf("Post", "a", ""), "invalid_argument", "NO_SIDE_EFFECTS"},
		{watchOf("Secret", "a", ""), "unimplemented", "has no method Secret"},
		{watchOf("None", "a", ""), "unimplemented", "has no method None"},
		{watchOf("Count", "", ""), "invalid_argument", "no key"},
		{watchOf("Notes", "a", `{"board":"b"}`), "invalid_argument", "equal keys"},
		{watchOf("Count", "a", `{"who":7}`), "invalid_argument", "unmarshal"},
		{watchOf("Count", strings.Repeat("k", 5000), ""), "invalid_argument", "5000 bytes"},
		{watchOf("Count", "a", strings.Repeat(" ", 65<<10)+"{}"), "invalid_argument", "maximum is 65536"},
		{&watchv1.Watch{Method: "Count"}, "invalid_argument", "is no method"},
		{&watchv1.Watch{Method: "no.Such/Method"}, "unimplemented", "does not exist"},
		{&watchv1.Watch{Method: "cajun.link.v1.LinkService/Link"}, "unimplemented", "does not serve"},
		{tagged("17"), "invalid_argument", "tag"},
		{tagged(own + "._w"), "invalid_argument", "tag"},
		{&watchv1.Watch{Method: "board.v1.Board/Notes", Key: "b", Tag: own}, "invalid_argument", "tag"},
		{&watchv1.Watch{Method: "board.v1.Board/Count", Key: "a", Tag: own}, "invalid_argument", "tag"},
		{&watchv1.Watch{Method: "board.v1.Board/Notes", Key: "a", Request: &watchv1.Watch_Json{Json: `{"after":1}`}, Tag: own}, "invalid_argument", "tag"},
	}
	var bad []*watchv1.Watch
	for _, c := range cases {
		bad = append(bad, c.watch)
	}
	w := watchAt(t, o.elsewhere, append(bad, watchOf("Count", "a", ""))...)
	for i, c := range cases {
		if u := w.want(uint32(i), c.code+" last"); !strings.Contains(u.GetError().GetMessage(), c.text) {
			t.Errorf("got %v, want %q", u, c.text)
		}
	}
	w.want(uint32(len(bad)), `{}`)
	if err := watchAt(t, o.here, watchOf("Post", "a", "")).end(); !errors.Is(err, io.EOF) {
		t.Errorf("a stream without watches has ended with %v", err)
	}
	for _, n := range []int{0, 257} {
		if err := watchAt(t, o.here, slices.Repeat([]*watchv1.Watch{watchOf("Count", "a", "")}, n)...).end(); connect.CodeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("%d watches: %v", n, err)
		}
	}
}

// TestPageWithoutJSONEndsWatch checks that a log does not go on behind a page that the client cannot get.
func TestPageWithoutJSONEndsWatch(t *testing.T) {
	t.Parallel()
	for _, opts := range [][]gateway.Option{nil, {gateway.WithInterceptors(passOn)}} {
		o := openBoards(t, opts...)
		if _, err := boardv1cajun.NewBoardPid(o.Client(), "a").Post(testContext(t), &boardv1.Note{Text: "1", Time: &timestamppb.Timestamp{Seconds: 1 << 60}}); err != nil {
			t.Fatal(err)
		}
		if u := watchAt(t, o.here, watchOf("Notes", "a", "")).want(0, "internal last"); strings.Contains(u.GetTag(), ".") {
			t.Errorf("the tag %s is behind the page", u.GetTag())
		}
	}
}

// TestWatchWaitsForHosts checks that a watch which cannot begin yet does not end.
func TestWatchWaitsForHosts(t *testing.T) {
	t.Parallel()
	o := openBoards(t)
	o.post("a", "1")
	o.Node(0).Close()
	for ctx := testContext(t); o.curl(o.elsewhere, "/grpc.health.v1.Health/Check", `{"service":"board.v1.Board"}`).field("status") != "NOT_SERVING"; {
		if ctx.Err() != nil {
			t.Fatal("boards still have a host")
		}
	}
	w := watchAt(t, o.elsewhere, watchOf("Count", "a", ""))
	sse := eventsAt(t, o.elsewhere+"/keys/a/board.v1.Board/Count")
	w.want(0, "unavailable")
	sse.want("failure", "no node hosts")
	o.Add(board.Host())
	w.want(0, `{"count":1,"last":"1"}`)
	sse.want("", `"count":1`)
}

func TestEvents(t *testing.T) {
	t.Parallel()
	o := openBoards(t, gateway.WithCORS("https://app.example.com"))
	o.post("a", "1", "2", "3", "4")
	log := o.elsewhere + "/board.v1.Board/Notes?message=" + url.QueryEscape(`{"board":"a","after":1}`)
	first := eventsAt(t, log, "Origin", "https://app.example.com")
	id := first.want("", `[{"text":"2"},{"text":"3"}]`)
	for name, want := range map[string]string{"Content-Type": "text/event-stream", "Cache-Control": "no-store", "X-Accel-Buffering": "no",
		"Access-Control-Allow-Origin": "https://app.example.com"} {
		if got := first.Header.Get(name); got != want {
			t.Errorf("%s is %q", name, got)
		}
	}
	eventsAt(t, log, "Last-Event-ID", id).want("", `[{"text":"4"}]`)

	for path, status := range map[string]int{"Secret": 404, "Post": 400, "Count?message=7": 400, "Count?message=%zz": 400, "Count?message=%ff": 400} {
		if a := o.get(o.here, "/keys/a/board.v1.Board/"+path, "Accept", "text/event-stream"); a.StatusCode != status || a.Code == "" ||
			a.Header.Get(gateway.OutcomeHeader) != "NOT_EXECUTED" {
			t.Errorf("%s: %s %s", path, a.Status, a.body)
		}
	}
	call := o.get(o.here, "/keys/a/board.v1.Board/Count?encoding=json&message={}", "Accept", "application/json, text/event-stream")
	if call.field("count") != "4" {
		t.Errorf("a call that also accepts events got %s", call.body)
	}
}

func TestScriptIsServed(t *testing.T) {
	t.Parallel()
	o := openBoards(t)
	for _, name := range []string{"watch.js", "watch.d.ts"} {
		a := o.get(o.here, "/cajun/"+name)
		if !strings.Contains(string(a.body), "export function connect") || strings.HasPrefix(a.Header.Get("Content-Type"), "text/javascript") != (name == "watch.js") {
			t.Errorf("%s: %s %v", name, a.Status, a.Header)
		}
		if again := o.get(o.here, "/cajun/"+name, "If-None-Match", a.Header.Get("ETag")); again.StatusCode != http.StatusNotModified {
			t.Errorf("%s again: %s", name, again.Status)
		}
	}
}

// TestWatchesHaveTheirOwnLimit checks that each watch counts, until it ends or its client leaves.
func TestWatchesHaveTheirOwnLimit(t *testing.T) {
	t.Parallel()
	o := openBoards(t, gateway.WithMaxRequests(1), gateway.WithMaxStreams(3))
	w := watchAt(t, o.here, watchOf("Count", "a", ""), watchOf("Count", "b", ""), watchOf("None", "c", ""))
	w.want(2, "unimplemented last")
	eventsAt(t, o.here+"/keys/a/board.v1.Board/Count").want("", `{}`)
	o.curl(o.here, "/keys/a/board.v1.Board/Post", `{"text":"1"}`).want(t, 200, "")
	for ctx := testContext(t); ; { // the post may still have the slot
		a := o.get(o.here, "/keys/a/board.v1.Board/Count", "Accept", "text/event-stream")
		if a.StatusCode == 429 && a.Header.Get("Retry-After") == "1" && strings.Contains(a.Message, "streams and watches") {
			break
		} else if ctx.Err() != nil {
			t.Fatalf("%s %s", a.Status, a.body)
		}
	}
	w.leave()
	for ctx := testContext(t); ; {
		if again := watchAt(t, o.here, watchOf("Count", "a", ""), watchOf("Count", "b", "")); again.receive() == nil {
			break
		} else if again.leave(); ctx.Err() != nil {
			t.Fatal("the watches of a client that has left still count")
		}
	}
}

// TestIdleStreamsLeaveRoomForCalls has more streams than the default of WithMaxRequests.
func TestIdleStreamsLeaveRoomForCalls(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	o := open(t)
	client := clientFor(t, o.here)
	for i := range gateway.DefaultMaxRequests + 1 {
		wantSum(t, follow(testContext(t), t, client, fmt.Sprint(i%16)), 0)
	}
	o.curl(o.here, "/keys/a/desk.v1.Desk/Add", `{"amount": 1}`).want(t, 200, "")
}
