package gateway_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf8"

	"github.com/coder/websocket"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// invalidFrames has a part of the close reason for each frame.
func invalidFrames() map[string]string {
	return map[string]string{
		`{"type":"call","id":0}`:                 "an id from 1",
		`{"type":"call","timeoutMs":1500.0}`:     "must be a positive integer",
		``:                                       "send a JSON object",
		`[]`:                                     "send a JSON object",
		`null`:                                   "is unknown",
		`{"type":"call"`:                         "EOF",
		`{"type":"headers"}{}`:                   "one JSON object",
		`{"type":"headers"}}`:                    "one JSON object",
		`{"type":"publish"}`:                     "is unknown",
		`{"type":"stream"}`:                      "needs an id",
		`{"type":"call","id":-1}`:                "the field id",
		`{"type":"call","id":9007199254740992}`:  "needs an id",
		`{"type":"call","idempotency_key":"k"}`:  "unknown field",
		`{"type":"call","headers":{}}`:           "only a headers frame",
		`{"type":"call","tag":"t"}`:              "only a watch frame",
		`{"type":"call","key":"\ud800"}`:         "valid Unicode",
		`{"type":"call","key":7}`:                "must be a string",
		`{"type":"watch","id":1,"timeoutMs":1}`:  "has no timeoutMs",
		`{"type":"cancel","id":1,"key":"a"}`:     "has no method",
		"{\"type\":\"call\",\"key\":\"\xff\"}":   "UTF-8",
		`{"` + strings.Repeat("ü", 200) + `":1}`: "unknown field",
	}
}

func TestSocketClosesAfterInvalidFrames(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		_, server := socketOffice(t)
		for text, reason := range invalidFrames() {
			server.open(t).greet().send(text).wantClose(4000, reason)
		}
		server.open(t).desk("call", 1, "Look", "a", "").wantClose(4000, "first")
		server.open(t).greet().desk("call", 2, "Look", "a", "").desk("call", 2, "Look", "a", "").wantClose(4000, "must increase")

		s := server.open(t).greet()
		_ = s.conn.Write(t.Context(), websocket.MessageBinary, []byte("{}"))
		s.wantClose(1003, "binary")
	})
}

func TestSocketBounds(t *testing.T) {
	for name, test := range map[string]func(*testing.T, *office, *pipeServer){
		"frame size": func(t *testing.T, _ *office, server *pipeServer) {
			const look = `{"type":"call","id":1,"method":"desk.v1.Desk/Look","key":"a"}`
			s := server.open(t).greet()
			s.send(look + strings.Repeat(" ", 5000-len(look))).want(`1 {"desk":"a"} last`)
			s.send(strings.Repeat(" ", 5001)).wantClose(1009, "5000 bytes") // nobody could get its error
		},
		"header size": func(t *testing.T, _ *office, server *pipeServer) {
			large := `{"type":"headers"}` + strings.Repeat(" ", 500)
			server.open(t).send(large).wantClose(1009, "500 bytes")
			server.open(t).greet().send(large).wantClose(1009, "500 bytes")
		},
		"hidden Hijack": func(t *testing.T, o *office, _ *pipeServer) {
			h := socketHandler(o.Node(0))
			hiding := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { h.ServeHTTP(struct{ http.ResponseWriter }{w}, r) })
			_, response := servePipes(t, hiding).handshake(t)
			if body, _ := io.ReadAll(response.Body); !strings.Contains(string(body), "Unwrap") {
				t.Errorf("got %s: %s", response.Status, body)
			}
		},
		"no first frame": func(t *testing.T, _ *office, server *pipeServer) {
			server.open(t).wantClose(4001, "within 10s")
		},
		"idle": func(t *testing.T, _ *office, server *pipeServer) {
			watching := server.open(t).greet()
			watching.desk("watch", 1, "Look", "a", "").want(`1 {"desk":"a"}`)
			server.open(t).greet().wantClose(1000, "idle")
			time.Sleep(gateway.DefaultIdleTimeout)
			watching.desk("call", 0, "Add", "a", addOne).want(`1 {"desk":"a","sum":"1"}`)
		},
		"open calls": func(t *testing.T, o *office, server *pipeServer) {
			o.block()
			s := server.open(t).greet()
			for i := range 1023 {
				s.desk("call", 0, "Try", fmt.Sprint(i%5), blocking)
			}
			s.desk("stream", 1, "Watch", "a", "").want(`1 {"desk":"a"}`)
			s.desk("call", 2, "Look", "a", "").wantClose(4002, "1024")
		},
		"unfinished frame": func(t *testing.T, _ *office, server *pipeServer) {
			s := server.open(t).greet()
			w, err := s.conn.Writer(t.Context(), websocket.MessageText)
			if err != nil {
				t.Fatal(err)
			}
			_, _ = w.Write(make([]byte, 4500)) // more than the client's buffer
			s.wantClose(4003, "to arrive")
		},
		"slow reader": func(t *testing.T, _ *office, server *pipeServer) {
			conn, _ := server.handshake(t)
			_ = conn.Write(t.Context(), websocket.MessageText, []byte(`{"type":"headers"}`))
			time.Sleep(gateway.DefaultTransferTimeout + time.Millisecond)
			newSocket(t, conn).wantClose(4003, "read faster")
		},
		"no pongs": func(t *testing.T, _ *office, server *pipeServer) {
			conn, _, err := websocket.Dial(t.Context(), "ws://localhost/cajun/socket", &websocket.DialOptions{HTTPClient: server.client(),
				OnPingReceived: func(context.Context, []byte) bool { return false }})
			if err != nil {
				t.Fatal(err)
			}
			newSocket(t, conn).greet().wantClose(4004, "1m0s")
		},
		"plain request": func(t *testing.T, o *office, server *pipeServer) {
			req, _ := http.NewRequest(http.MethodGet, "http://localhost/cajun/socket", nil)
			o.via(server.client().Transport.(*http.Transport), req).want(t, http.StatusUpgradeRequired, "invalid_argument", "proxies")
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				o, server := socketOffice(t, gateway.WithMaxMessage(5000), gateway.WithMaxHeader(500))
				test(t, o, server)
			})
		})
	}
}

func TestSlowReaderLeavesSlotsToOthers(t *testing.T) {
	for name, c := range map[string]struct {
		denial            error
		maxRequests, held int
	}{
		"replies":       {nil, 4096, 256},
		"small gateway": {nil, 40, 10},
		"denials":       {errors.New("no member"), 1024, 0},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				o, _ := socketOffice(t)
				h := socketHandler(o.Node(0), gateway.WithMaxRequests(c.maxRequests),
					gateway.WithAuthorize(func(context.Context, gateway.Request) (string, error) { return "", c.denial }))
				conn, _ := servePipes(t, h).handshake(t)
				unread := (&socket{t: t, conn: conn}).greet()
				_, _, _ = conn.Read(t.Context()) // the answer to the first frame

				const calls = 300
				for i := range calls {
					unread.desk("call", i+1, "Look", fmt.Sprint(i), "")
				}
				time.Sleep(time.Second)
				if held := gateway.HeldSlots(h); held != c.held {
					t.Errorf("the socket holds %d slots, want %d", held, c.held)
				}

				s := newSocket(t, conn)
				for range calls {
					if f := s.next(); c.denial == nil && f.Error.Code != "" {
						t.Fatalf("a frame that waited for a slot got %v", f)
					}
				}
			})
		})
	}
}

func TestSocketBoundsTheBytesOfItsFrames(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, server := socketOffice(t)
		release := o.block()
		padding := strings.Repeat(" ", 7<<19)
		s := server.open(t).greet().desk("call", 0, "Try", "a", blocking)
		for range 4 {
			s.desk("call", 0, "Add", "a", addOne+padding)
		}
		f := s.desk("call", 1, "Look", "b", padding).want("1 resource_exhausted NOT_EXECUTED last")
		if f.Error.RetryAfter != 1 {
			t.Errorf("the refusal has retryAfter %d", f.Error.RetryAfter)
		}

		release()
		time.Sleep(time.Second)
		s.desk("call", 2, "Look", "a", padding).want(`2 {"desk":"a","sum":"4"} last`)
	})
}

func TestIntakeCountsRefusedFrames(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, _ := socketOffice(t)
		h := socketHandler(o.Node(0))
		refused := gateway.CountRefusedFrames(h)
		s := servePipes(t, h).open(t).greet()
		s.desk("call", 1, "Add", "", "").want("1 invalid_argument NOT_EXECUTED last")
		s.desk("call", 2, "Add", "a", `,"request":{"amount":"x"}`).want("2 invalid_argument NOT_EXECUTED last")
		s.desk("call", 3, "Add", "a", `,"request":{"amount":-1}`).want("3 out_of_range ANSWERED last")
		if n := refused(); n != 2 {
			t.Errorf("the intake has counted %d refusals, want 2", n)
		}
	})
}

func validFrames() []string {
	return []string{
		`{"type":"headers","headers":{"Authorization":"ann"}}`,
		`{"type":"call","method":"desk.v1.Desk/Tell","key":"a\u00fc","request":{"amount":1}}`,
		`{"type":"call","id":1,"method":"desk.v1.Desk/Add","key":"a","request":{"amount":1},"timeoutMs":50,"idempotencyKey":"k"}`,
		`{"type":"stream","id":2,"method":"desk.v1.Desk/Watch","key":"a"}`,
		`{"type":"watch","id":3,"method":"board.v1.Board/Notes","request":{"board":"a"},"tag":"","resend":true}`,
		`{"type":"cancel","id":2}`,
	}
}

func FuzzSocketFrame(f *testing.F) {
	for text := range invalidFrames() {
		f.Add([]byte(text))
	}
	for _, text := range validFrames() {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		answer, err := gateway.ParseFrame(data)
		var closed websocket.CloseError
		switch {
		case err == nil && (!json.Valid(data) || !json.Valid(answer)):
			t.Errorf("%q is accepted, and answered with %q", data, answer)
		case err != nil && (!errors.As(err, &closed) || len(closed.Reason) > 123 || !utf8.ValidString(closed.Reason)):
			t.Errorf("%q does not fit into a close frame", err)
		}
	})
}

// TestSocketSurvivesMutatedFrames checks that each damaged frame gets valid answers or a close frame, and that no memory stays reserved.
func TestSocketSurvivesMutatedFrames(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		o, _ := socketOffice(t)
		h := socketHandler(o.Node(0), gateway.WithLogger(discard()))
		server := servePipes(t, h)
		random := seed.For(t)
		const alphabet = "{}[]\":,\\/.-0 9aAu\x00\xff"
		survivors := 0
		for range 300 {
			s := server.open(t).greet()
			for _, text := range validFrames() {
				data := []byte(text)
				if random.IntN(3) == 0 {
					data[random.IntN(len(data))] = alphabet[random.IntN(len(alphabet))]
				}
				s.send(string(data))
			}

			s.desk("call", 1000, "Look", "end", "")
			isAnswered := false
			for f := range s.frames {
				if f.ID == 1000 {
					isAnswered = true
					break
				}
			}
			if isAnswered {
				survivors++
			} else if code := websocket.CloseStatus(s.err); code != 4000 && code != 1008 {
				t.Fatalf("the socket ended with %v", s.err)
			}
			s.conn.CloseNow()
		}

		time.Sleep(time.Minute)
		synctest.Wait()
		if held := heldInput(o.Node(0)); held != 0 || survivors < 20 || survivors > 280 {
			t.Errorf("the gateway holds %d bytes, and %d of 300 sockets have survived", held, survivors)
		}
	})
}
