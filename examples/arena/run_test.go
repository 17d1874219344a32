//go:build slow && unix

package main

import (
	"bufio"
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun/examples/arena/demo"
	"github.com/cajun-go/cajun/examples/internal/audit"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestRun runs the program on PostgreSQL through six kills. It ends it like Ctrl-C in a terminal, which also reaches the nodes.
func TestRun(t *testing.T) {
	thorough.Only(t, "it kills processes")
	server := pgtest.New(t, "")
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	program, err := os.Executable()
	check(t, err)

	var output strings.Builder
	cmd := exec.CommandContext(ctx, program, "-postgres", server.Conn, "-kill-every", "4s", "-match", "3s", "-json")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Stdout = &output
	messages, err := cmd.StderrPipe()
	check(t, err)
	check(t, cmd.Start())

	kills := 0
	for lines := bufio.NewScanner(messages); lines.Scan(); {
		t.Log(lines.Text())
		if !strings.HasPrefix(lines.Text(), "Killed") {
			continue
		}
		kills++
		if kills == 6 {
			check(t, syscall.Kill(-cmd.Process.Pid, syscall.SIGINT))
		}
	}
	check(t, cmd.Wait())

	var r demo.Report
	check(t, json.Unmarshal([]byte(output.String()), &r))
	t.Logf("%+v", r)
	if r.Verdict != audit.Kept || r.Kills < 6 || r.Finished == 0 || r.PaidOnce != seats*r.Finished {
		t.Errorf("the report is %+v", r)
	}
}
