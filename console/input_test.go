//go:build slow

package console_test

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/engine"
)

const callPath = "/cajun.admin.v1.AdminService/CallActor"

func (s *site) wantStatus(t *testing.T, path, body string, status int, mention string) {
	t.Helper()
	client := &http.Client{Timeout: 20 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	method := http.MethodPost
	if body == "" {
		method = http.MethodGet
	}
	r, _ := http.NewRequest(method, s.url+path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/json")
	response, err := client.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()

	text, _ := io.ReadAll(response.Body)
	if response.StatusCode != status || !strings.Contains(string(text), mention) || len(text) > 20<<10 {
		t.Errorf("%s: got %s with %d bytes: %.200s", path, response.Status, len(text), text)
	}
}

func TestProbesPassOtherConnections(t *testing.T) {
	const unfinished = "POST " + callPath + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n{"
	for name, c := range map[string]struct {
		sent    string
		options []console.Option
	}{
		"idle":             {"GET /readyz HTTP/1.1\r\nHost: localhost\r\n\r\n", nil},
		"without password": {unfinished, []console.Option{console.WithAuthorize(console.Password("secret"))}},
		"operators":        {unfinished, nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := open(t, c.options...)
			for range 300 {
				conn, err := net.Dial("tcp", strings.TrimPrefix(s.url, "http://"))
				if err != nil {
					t.Fatal(err)
				}
				defer conn.Close()
				_, _ = io.WriteString(conn, c.sent)
				if name == "idle" {
					_, _ = bufio.NewReader(conn).ReadString('\n')
				}
			}
			s.wantStatus(t, "/livez", "", http.StatusOK, "ok")
		})
	}
}

func TestRequestsCountAgainstTheBudget(t *testing.T) {
	s := open(t)
	call := func(request string) string {
		return `{"kind":"greeter.v1.Greeter","method":"Greet","key":"a","requestJson":"` + request + `"}`
	}
	s.wantStatus(t, callPath, call(`{\"name\":1`+strings.Repeat("0", 200_000)+"}"), http.StatusBadRequest, "left out")

	memory := engine.InputOf(extend.Engine(s.Node(0)))
	_, size := memory.Use()
	others := memory.NewClient(nil)
	charge := others.NewCharge()
	charge.Force(size)
	s.wantStatus(t, callPath, call("{}"), http.StatusTooManyRequests, "memory for requests is full")
	s.wantStatus(t, "/livez", "", http.StatusOK, "ok")

	others.Close()
	s.wantStatus(t, callPath, call("{}"), http.StatusOK, "")
}
