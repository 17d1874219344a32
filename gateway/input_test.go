package gateway_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	vaultv1 "github.com/cajun-go/cajun/gateway/internal/gen/vault/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/vault/v1/vaultv1cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/runtime/engine"
)

func heldInput(n *cajun.Node) int64 {
	used, _ := engine.InputOf(extend.Engine(n)).Use()
	return used
}

// leaveRoom fills a node's budget, so that large requests have only some bytes left.
func leaveRoom(n *cajun.Node, bytes int64) (release func()) {
	memory := engine.InputOf(extend.Engine(n))
	used, size := memory.Use()
	client := memory.NewClient(nil)
	charge := client.NewCharge()
	charge.Force(size/8*6 - used - bytes)
	return client.Close
}

// leaveRoomForSmall is leaveRoom for all requests.
func leaveRoomForSmall(n *cajun.Node, bytes int64) (release func()) {
	_, size := engine.InputOf(extend.Engine(n)).Use()
	return leaveRoom(n, bytes-size/8*2)
}

func postBody(h http.Handler, path, contentType string, body io.Reader, headers ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodPost, "http://localhost"+path, body)
	r.Header.Set("Content-Type", contentType)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

func wantAnswer(t *testing.T, what string, w *httptest.ResponseRecorder, status int, mention string) {
	t.Helper()
	if w.Code != status || !strings.Contains(w.Body.String(), mention) {
		t.Errorf("%s: got %d %.300s, want %d with %q", what, w.Code, w.Body, status, mention)
	}
	if outcome := w.Header().Get(gateway.OutcomeHeader); status != http.StatusOK && outcome != "NOT_EXECUTED" {
		t.Errorf("%s: the outcome is %q", what, outcome)
	}
}

const putPath = "/keys/a/vault.v1.Vault/Put"

// eachVaultGateway calls f with the gateway of a host, and with that of a node that has only its schema.
func eachVaultGateway(t *testing.T, f func(*testing.T, *cajun.Node, http.Handler)) {
	for _, name := range []string{"host", "elsewhere"} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				c := cajuntest.Start(t, 0)
				n := c.Node(c.Add(vaultv1cajun.HostVault(func(_ *cajun.Self, s *vaultv1.Values) (*vault, error) { return &vault{s}, nil })))
				if name == "elsewhere" {
					n = c.Node(c.Add())
				}
				f(t, n, socketHandler(n, gateway.WithPreviews()))
				if held := heldInput(n); held != 0 {
					t.Errorf("the node still holds %d bytes", held)
				}
			})
		})
	}
}

func binaryOf(t *testing.T, text string) []byte {
	t.Helper()
	m := new(vaultv1.Values)
	if err := protojson.Unmarshal([]byte(text), m); err != nil {
		t.Fatal(err)
	}
	encoded, err := proto.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	return encoded
}

func TestOneDepthForBothEncodings(t *testing.T) {
	lists := func(levels int) string {
		return `{"value":` + strings.Repeat("[", levels-1) + strings.Repeat("]", levels-1) + `}`
	}
	eachVaultGateway(t, func(t *testing.T, _ *cajun.Node, h http.Handler) {
		for levels, status := range map[int]int{100: 200, 101: 400, 3000: 400} {
			mention := map[int]string{400: "100 levels"}[status]
			wantAnswer(t, fmt.Sprint(levels, " in JSON"), postBody(h, putPath, "application/json", strings.NewReader(lists(levels))), status, mention)
			wantAnswer(t, fmt.Sprint(levels, " in binary"), postBody(h, putPath, "application/proto", bytes.NewReader(binaryOf(t, lists(levels)))), status, mention)
		}
		wantAnswer(t, "the stored message", postBody(h, "/keys/a/vault.v1.Vault/Get", "application/json", strings.NewReader("{}")), 200, "[[[")
	})
}

func TestRequestsCountAsDecoded(t *testing.T) {
	wide := `{"list":[` + strings.Repeat("0,", 20_000) + `0]}`
	long := `{"owner":"a","string":"` + strings.Repeat("x", len(wide)) + `"}`
	eachVaultGateway(t, func(t *testing.T, n *cajun.Node, h http.Handler) {
		release := leaveRoom(n, 1<<20)
		for name, w := range map[string]*httptest.ResponseRecorder{
			"JSON":       postBody(h, putPath, "application/json", strings.NewReader(wide)),
			"binary":     postBody(h, putPath, "application/proto", bytes.NewReader(binaryOf(t, wide))),
			"dry run":    postBody(h, "/preview"+putPath, "application/json", strings.NewReader(wide)),
			"bytes":      postBody(h, putPath, "application/json", strings.NewReader("{}"+strings.Repeat(" ", 2<<20))),
			"compressed": postBody(h, putPath, "application/json", bytes.NewReader(gzipped(t, make([]byte, 2<<20))), "Content-Encoding", "gzip"),
		} {
			wantAnswer(t, name, w, http.StatusTooManyRequests, "memory for requests is full")
			if w.Header().Get("Retry-After") == "" {
				t.Errorf("%s: the refusal has no Retry-After", name)
			}
		}
		wantAnswer(t, "a text of the same size", postBody(h, putPath, "application/json", strings.NewReader(long)), 200, "xxx")

		release()
		wantAnswer(t, "later", postBody(h, putPath, "application/json", strings.NewReader(wide)), 200, "0")
	})
}

type unreadBody struct{ t *testing.T }

func (b unreadBody) Read([]byte) (int, error) {
	b.t.Error("the body was read")
	return 0, io.EOF
}

func TestBodyWithoutPossibleKeyIsNotRead(t *testing.T) {
	eachVaultGateway(t, func(t *testing.T, _ *cajun.Node, h http.Handler) {
		wantAnswer(t, "no key", postBody(h, "/vault.v1.Vault/Put", "application/json", unreadBody{t}), 400, "has no key")
	})
}

func TestFrameThatCannotBeHeldFailsAlone(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t, gateway.WithMaxMessage(400_000))
		release := o.block()
		s := server.open(t).greet().desk("call", 1, "Try", "slow", blocking)
		frame := func(id int, request string) string {
			return fmt.Sprintf(`{"request":%s,"type":"call","method":"desk.v1.Desk/Add","key":"a\"}","id":%d}`, request, id)
		}
		notes := func(bytes int) string { return `{"notes":{"a":"` + strings.Repeat(`}\"`, bytes/3) + `"}}` }

		if f := s.send(frame(2, notes(500_000))).want("2 resource_exhausted NOT_EXECUTED last"); f.Error.RetryAfter != 0 {
			t.Errorf("a frame that is too large has retryAfter %d", f.Error.RetryAfter)
		}
		s.send(frame(3, `"`+strings.Repeat("x", 500_000)+`"`)).want("3 resource_exhausted NOT_EXECUTED last")
		s.send(frame(4, strings.Repeat("[", 20_000)+strings.Repeat("]", 20_000))).want("4 invalid_argument NOT_EXECUTED last")

		defer leaveRoom(o.Node(0), 0)()
		if f := s.send(frame(5, notes(300_000))).want("5 resource_exhausted NOT_EXECUTED last"); f.Error.RetryAfter != 1 {
			t.Errorf("a frame without memory has retryAfter %d", f.Error.RetryAfter)
		}
		s.desk("call", 6, "Add", "b", addOne).want(`6 {"desk":"b","sum":"1"} last`)
		release()
		if f := s.next(); f.ID != 1 || f.Error.Code != "" {
			t.Errorf("the slow call got %v", f)
		}
	})
}

func TestWatchCountsItsDecodedRequest(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		s := server.open(t).greet()
		synctest.Wait()
		before := heldInput(o.Node(0))

		s.desk("watch", 1, "Look", "a", `,"request":{}`+strings.Repeat(" ", 10_000)).want(`1 {"desk":"a"}`)
		if grown := heldInput(o.Node(0)) - before; grown < 20_000 {
			t.Errorf("the watch holds %d bytes", grown)
		}
		s.send(`{"type":"cancel","id":1}`).next()
		synctest.Wait()
		if left := heldInput(o.Node(0)) - before; left != 0 {
			t.Errorf("the ended watch holds %d bytes", left)
		}
	})
}

func TestFullGatewayTakesNewTokens(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		s := server.open(t).greet()
		s.desk("call", 1, "Look", "a", "").want(`1 {"desk":"a"} last`)
		release := leaveRoomForSmall(o.Node(0), -1<<20)
		s.send(`{"type":"headers","headers":{"Authorization":"` + strings.Repeat("x", 8000) + `"}}`)
		s.desk("call", 2, "Look", "a", "").want("2 resource_exhausted NOT_EXECUTED last")
		release()
		s.desk("call", 3, "Look", "a", "").want(`3 {"desk":"a"} last`)
	})
}

// TestOutlineNamesItsOperation checks, for random requests and parts, that the outline of a frame gets the same answer as the frame.
func TestOutlineNamesItsOperation(t *testing.T) {
	random := seed.For(t)
	text := func() string {
		pieces := []string{`\"`, `\\`, "{", "}", "[", "]", " ", ",", "ü"}
		var out strings.Builder
		for range random.IntN(1 << random.IntN(14)) {
			out.WriteString(pieces[random.IntN(len(pieces))])
		}
		return `"` + out.String() + `"`
	}
	var value func(depth int) string
	value = func(depth int) string {
		switch random.IntN(min(depth, 3) + 1) {
		case 1:
			return "[" + value(depth-1) + ", " + value(depth-1) + "]"
		case 2, 3:
			return "{" + text() + " : " + value(depth-1) + "}"
		}
		return text()
	}

	for i := range 300 {
		members := []string{`"type": "call"`, `"method":"a.B/C"`, `"key":"\\\" {"`, `"request":` + value(4), fmt.Sprintf(`"id":%d`, i+1)}[:4+i%2]
		random.Shuffle(len(members), func(a, b int) { members[a], members[b] = members[b], members[a] })
		frame := []byte("{" + strings.Join(members, ",\n") + "}")

		want, wantErr := gateway.ParseFrame(frame)
		got, err := gateway.ParseFrame(gateway.Outline(slices.Chunk(frame, 1+random.IntN(2000))))
		if err != nil || wantErr != nil || !bytes.Equal(got, want) {
			t.Fatalf("%.300s: got %s and %v, want %s and %v", frame, got, err, want, wantErr)
		}
	}
}

// TestClientsWithoutPermissionGiveWay fills the budget with sockets and with bodies that never end.
func TestClientsWithoutPermissionGiveWay(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t, gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
			if r.Key == "secret" {
				return "", errors.New("no member")
			}
			return "", nil
		}))
		member := server.open(t).greet()
		member.desk("call", 1, "Look", "a", "").want(`1 {"desk":"a"} last`)
		denied := server.open(t).greet()
		denied.desk("call", 1, "Look", "secret", "").want("1 permission_denied NOT_EXECUTED last")

		body, stall := io.Pipe()
		defer stall.Close()
		stalled := make(chan answer, 1)
		go func() {
			r, _ := http.NewRequest(http.MethodPost, "http://localhost/desk.v1.Desk/Add", body)
			r.Header.Set("Content-Type", "application/json")
			stalled <- o.via(server.client().Transport.(*http.Transport), r)
		}()
		synctest.Wait()

		time.Sleep(time.Second)

		// Only the memory of idle clients is left.
		defer leaveRoomForSmall(o.Node(0), 0)()
		member.desk("call", 2, "Look", "a", "").want(`2 {"desk":"a"} last`)
		for range denied.frames {
		}
		if websocket.CloseStatus(denied.err) != -1 {
			t.Errorf("the socket without permission has ended with %v", denied.err)
		}

		synctest.Wait()
		defer leaveRoomForSmall(o.Node(0), 0)()
		member.desk("call", 3, "Look", "a", "").want(`3 {"desk":"a"} last`)
		time.Sleep(time.Second)
		select {
		case got := <-stalled:
			got.want(t, http.StatusTooManyRequests, "resource_exhausted", "memory")
		default:
			t.Error("the stalled request still waits")
		}
	})
}

func TestSlowBodiesHoldNoSlots(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, _ := socketOffice(t)
		h := socketHandler(o.Node(0), gateway.WithMaxRequests(1), gateway.WithPreviews())
		const add = `{"desk":"a","amount":1}`
		for _, path := range []string{"/desk.v1.Desk/Add", "/preview/desk.v1.Desk/Add"} {
			body, sender := io.Pipe()
			slow := make(chan *httptest.ResponseRecorder)
			go func() { slow <- postBody(h, path, "application/json", body) }()
			synctest.Wait()
			wantAnswer(t, "beside "+path, postBody(h, "/desk.v1.Desk/Add", "application/json", strings.NewReader(add)), 200, "sum")

			release := o.block()
			go postBody(h, "/keys/b/desk.v1.Desk/Try", "application/json", strings.NewReader(strings.TrimPrefix(blocking, `,"request":`)))
			synctest.Wait()
			_, _ = io.WriteString(sender, add)
			_ = sender.Close()
			wantAnswer(t, path+" in a full gateway", <-slow, http.StatusTooManyRequests, "maximum number of requests")
			release()
			synctest.Wait()
		}
	})
}

// TestRequestPathSurvivesDamagedBodies checks that each damaged request gets a short answer, and that no memory stays charged.
func TestRequestPathSurvivesDamagedBodies(t *testing.T) {
	const text = `{"any":{"@type":"type.googleapis.com/vault.v1.Values","mask":"a,b"},"struct":{"a":[1,null,{"b":"\u00fc"}]},"owner":"a"}`
	envelope := func(flags byte, message []byte) []byte {
		return append(binary.BigEndian.AppendUint32([]byte{flags}, uint32(len(message))), message...)
	}
	encoded := binaryOf(t, text)
	forms := []struct {
		contentType string
		body        []byte
		headers     []string
	}{
		{"application/json", []byte(text), nil},
		{"application/proto", encoded, nil},
		{"application/json", gzipped(t, []byte(text)), []string{"Content-Encoding", "gzip"}},
		{"application/grpc-web+json", envelope(0, []byte(text)), nil},
		{"application/grpc-web", envelope(1, gzipped(t, encoded)), []string{"Grpc-Encoding", "gzip"}},
	}
	eachVaultGateway(t, func(t *testing.T, _ *cajun.Node, h http.Handler) {
		random := seed.For(t)
		const alphabet = "{}[]\":,\\ 0\x00\x01\x0a\x0b\x7f\x80\xff"
		executed := 0
		for range 400 {
			form := forms[random.IntN(len(forms))]
			body := slices.Clone(form.body)
			at := random.IntN(len(body))
			switch c := alphabet[random.IntN(len(alphabet))]; random.IntN(4) {
			case 0:
				body = body[:at]
			case 1:
				body = slices.Insert(body, at, bytes.Repeat([]byte{c}, 1<<random.IntN(17))...)
			case 2:
				body[at] = c
			}

			w := postBody(h, putPath, form.contentType, bytes.NewReader(body), form.headers...)
			switch outcome := w.Header().Get(gateway.OutcomeHeader); {
			case outcome == "":
				executed++
			case w.Body.Len()+len(w.Header().Get("Grpc-Message")) > 50<<10:
				t.Errorf("%.200q gets an error of %d bytes", body, w.Body.Len())
			case outcome != "NOT_EXECUTED" && !strings.Contains(w.Body.String()+w.Header().Get("Grpc-Message"), "reply cannot be sent"):
				t.Errorf("%.200q gets %s: %.200s", body, outcome, w.Body)
			}
		}
		if executed < 50 || executed > 300 {
			t.Errorf("%d of 400 requests were executed", executed)
		}
	})
}
