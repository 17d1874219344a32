//go:build unix

package docs

import (
	"bufio"
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
	"github.com/cajun-go/cajun/internal/testserver"
)

// The test replaces these addresses of the guide by its own.
const (
	guideConsole  = "127.0.0.1:9090"
	guideDatabase = "postgres://postgres:secret@127.0.0.1/postgres"
)

// TestGuide does what a reader does, in a new module: it runs all commands of the guide, and writes and changes the files that it shows.
// A block of text must be equal to the output of the commands before it. The test uses this checkout as the private repository.
//
// A block with the mark "serve" runs until the block with the mark "stopped". The block with the mark "postgres" gets a database.
func TestGuide(t *testing.T) {
	thorough.Only(t, "compiling a new program and its tools takes long")
	f := usermodule.NewWithRepository(t)
	console := testserver.FreeAddress(t)
	f.WithBuf()
	f.Set("CAJUN_ADDR", console)
	f.Set("CAJUN_TOKEN", "")
	printed := ""
	typed := 0
	written := 0
	stop := func() {}
	for _, b := range blocks(t, strings.ReplaceAll(read(t, "guide.md"), guideConsole, console)) {
		switch b.mark {
		case "stopped":
			stop()
		case "postgres":
			if !strings.Contains(b.text, "export DATABASE_URL="+guideDatabase+"\n") {
				t.Fatalf("line %d: DATABASE_URL is not %s", b.line, guideDatabase)
			}
			server := "postgres:///postgres?" + strings.ReplaceAll(pgtest.New(t, "").Conn, " ", "&")
			b.text = strings.ReplaceAll(b.text, guideDatabase, "'"+server+"'")
			f.Set("DATABASE_URL", server) // for the later blocks
		}
		switch {
		case b.language == "sh" && b.mark == "serve":
			printed, stop = serve(t, f, b.text)
		case b.language == "sh":
			printed = f.Run(b.text)
			typed++
			if strings.Contains(printed, "go.sum") || strings.Contains(printed, "warning:") { // go doc can fail with exit code 0
				t.Errorf("line %d: the commands print\n%s", b.line, printed)
			}
		case b.language == "text":
			if printed != b.text {
				t.Errorf("line %d: the commands print\n%s\nbut the document has\n%s", b.line, printed, b.text)
			}
		case b.language == "diff":
			patch(t, f, b)
		case strings.Contains(b.mark, "."):
			f.Write(b.mark, b.text)
			written++
		default:
			t.Errorf("line %d: the block belongs to no file of the reader's project", b.line)
		}
	}
	if out := f.Run("gofmt -l *.go"); out != "" {
		t.Errorf("run gofmt on %s", out)
	}
	if out, err := f.Try("DATABASE_URL= go run ."); err == nil || !strings.Contains(out, "was copied") {
		t.Errorf("without DATABASE_URL after the copy: %v, %s", err, out)
	}
	if typed < 8 || written < 3 {
		t.Errorf("only %d blocks were run, and %d files were written", typed, written)
	}
}

// serve runs a script until it has asked for Ctrl-C, and returns its output. stop presses these keys, and checks that the script ends
// without further output.
func serve(t *testing.T, f *usermodule.Folder, script string) (printed string, stop func()) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	t.Cleanup(cancel)
	cmd := f.Command(ctx, script)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // a terminal sends its signals to the whole group
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	pipe, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	wait := sync.OnceFunc(func() { _ = cmd.Wait() }) // the shell ends by the signal
	t.Cleanup(wait)
	output := bufio.NewReader(pipe)
	for !strings.Contains(printed, "Ctrl-C") {
		line, err := output.ReadString('\n')
		printed += line
		if err != nil {
			t.Fatalf("%v, after\n%s\n%s", err, script, printed)
		}
	}
	return printed, func() {
		if err := syscall.Kill(-cmd.Process.Pid, syscall.SIGINT); err != nil {
			t.Fatal(err)
		}
		if rest, err := io.ReadAll(output); len(rest) > 0 || err != nil || ctx.Err() != nil {
			t.Errorf("after Ctrl-C: %q, %v, %v", rest, err, ctx.Err())
		}
		wait()
	}
}

// patch changes a file as a block of the language diff says.
func patch(t *testing.T, f *usermodule.Folder, b block) {
	var before, after string
	for line := range strings.Lines(b.text) {
		if line[0] != '+' {
			before += line[1:]
		}
		if line[0] != '-' {
			after += line[1:]
		}
	}
	content, err := os.ReadFile(filepath.Join(f.Dir, b.mark))
	if err != nil || strings.Count(string(content), before) != 1 {
		t.Fatalf("line %d: %s does not have these lines once: %v\n%s", b.line, b.mark, err, before)
	}
	f.Write(b.mark, strings.Replace(string(content), before, after, 1))
}
