//go:build slow

package mcp_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/mcp"
	"github.com/cajun-go/cajun/runtime/engine"
)

func TestInputIsBounded(t *testing.T) {
	s := start(t)
	h := gateway.NewHandler(s.Node(1), gateway.WithAuthorize(login), mcp.Serve())
	memory := engine.InputOf(extend.Engine(s.Node(1)))
	withAccount := func(value string) string { return strings.Replace(get, `"alice"`, value, 1) }
	long := strings.Repeat("z", 100_000)
	wide := withAccount("[" + strings.Repeat("0,", 10_000) + "0]")

	for body, status := range map[string]int{
		withAccount(strings.Repeat("[", 5000) + strings.Repeat("]", 5000)): 400,
		withAccount(`"alice","` + long + `":1`):                            200,
		withAccount("1" + strings.Repeat("0", 100_000)):                    200,
		strings.Replace(get, "Account_Get", long, 1):                       400,
		strings.Replace(get, "tools/call", long, 1):                        400,
		wide: 200,
	} {
		if w := send(t, h, status, "POST", mcp.Path, body, "User", "alice"); w.Body.Len() > 20<<10 {
			t.Errorf("%.100s gets an answer of %d bytes", body, w.Body.Len())
		}
	}

	id := send(t, h, 200, "POST", mcp.Path, initialize, "User", "alice").Header().Get("Mcp-Session-Id")
	withSession, size := memory.Use()
	send(t, h, 204, "DELETE", mcp.Path, "", "User", "alice", "Mcp-Session-Id", id)
	send(t, h, 404, "POST", mcp.Path, get, "User", "alice", "Mcp-Session-Id", id)
	if without, _ := memory.Use(); withSession == 0 || without != 0 {
		t.Errorf("the node holds %d bytes with a session, and %d after it", withSession, without)
	}

	charge := memory.NewClient(nil).NewCharge()
	charge.Force(size / 8 * 6)
	defer charge.Release()
	send(t, h, 429, "POST", mcp.Path, wide, "User", "alice")
	send(t, h, 200, "POST", mcp.Path, get, "User", "alice")
}

func TestBatchesAreRefused(t *testing.T) {
	h := gateway.NewHandler(start(t).Node(1), gateway.WithAuthorize(login), mcp.Serve())
	id := send(t, h, 200, "POST", mcp.Path, initialize, "User", "alice").Header().Get("Mcp-Session-Id")
	defer send(t, h, 204, "DELETE", mcp.Path, "", "User", "alice", "Mcp-Session-Id", id)
	batch := "[" + list + "," + get + "]"

	for _, headers := range [][]string{
		{"User", "alice"},
		{"User", "alice", "Mcp-Session-Id", id},
		{"User", "alice", "Mcp-Protocol-Version", "2025-03-26"},
		{"User", "alice", "Mcp-Protocol-Version", "2025-11-25"},
	} {
		for _, body := range []string{batch, " \t\r\n" + batch, "\uFEFF " + batch, batch + "{}", "[" + get + "]", "[]",
			"[" + strings.Repeat(list+",", 50_000) + list + "]"} {
			var answer struct {
				Error struct {
					Code    int
					Message string
				}
			}
			w := send(t, h, 400, "POST", mcp.Path, body, headers...)
			err := json.Unmarshal(w.Body.Bytes(), &answer)
			if err != nil || answer.Error.Code != -32600 || !strings.Contains(answer.Error.Message, "its own request") {
				t.Errorf("%.50q with %q gets %.200s", body, headers, w.Body)
			}
		}
		for _, before := range []string{"\f", "\v", "\x00", "\u00a0", "\xff\xfe", "/**/", ",", "null", "{}"} {
			send(t, h, 400, "POST", mcp.Path, before+batch, headers...)
		}
		send(t, h, 200, "POST", mcp.Path, " \n"+get, headers...)
	}
}
