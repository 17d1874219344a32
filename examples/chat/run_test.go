//go:build slow && unix

package main

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestRun runs the program with its flags for PostgreSQL and for kills, and ends it like Ctrl-C.
func TestRun(t *testing.T) {
	thorough.Only(t, "it kills processes")
	server := pgtest.New(t, "")
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	program, err := os.Executable()
	check(t, err)
	cmd := exec.CommandContext(ctx, program, "-postgres", server.Conn, "-kill-every", "3s")
	output, err := cmd.StdoutPipe()
	check(t, err)
	cmd.Stderr = cmd.Stdout
	check(t, cmd.Start())
	lines := bufio.NewScanner(output)
	awaitLine := func(prefix string) string {
		for lines.Scan() {
			t.Log(lines.Text())
			if strings.HasPrefix(lines.Text(), prefix) {
				return lines.Text()
			}
		}
		t.Fatalf("no line begins with %q: %v", prefix, cmd.Wait())
		return ""
	}
	address := awaitLine("http://127.0.0.1:")
	callSite(ctx, t, address+"/keys/dee/chat.v1.User/Join", `{"channel": "general"}`)
	callSite(ctx, t, address+"/keys/general/chat.v1.Channel/Post", `{"text": "before the kill"}`)
	awaitLine("Killed node-1")
	if got := callSite(ctx, t, address+"/keys/general/chat.v1.Channel/Messages", `{}`); !strings.Contains(got, "before the kill") {
		t.Errorf("after the kill, the messages are %s", got)
	}
	check(t, cmd.Process.Signal(os.Interrupt))
	_, _ = io.Copy(io.Discard, output) // until the nodes have ended, too
	check(t, cmd.Wait())
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// callSite calls a method as the user dee, and repeats the call if the node of the gateway dies.
func callSite(ctx context.Context, t *testing.T, url, request string) string {
	t.Helper()
	for {
		r, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(request))
		check(t, err)
		r.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Name dee"}}
		response, err := http.DefaultClient.Do(r)
		check(t, err)
		body, err := io.ReadAll(response.Body)
		check(t, errors.Join(err, response.Body.Close()))
		if response.StatusCode == http.StatusOK {
			return string(body)
		} else if response.StatusCode != http.StatusBadGateway {
			t.Fatalf("%s: %s: %s", url, response.Status, body)
		}
	}
}
