package docs

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/thorough"
	"github.com/cajun-go/cajun/internal/test/usermodule"
)

// TestGuide runs all commands of the guide in one folder, and writes the files that it shows. A block of text must be
// equal to the output of the commands before it. The test uses this checkout as the private repository, and a PostgreSQL
// of its own. TestSnippets compiles the blocks without the name of a file.
func TestGuide(t *testing.T) {
	thorough.Only(t, "compiling a new program and its tools takes long")
	f := usermodule.NewWithRepository(t)
	printed, typed, written := "", 0, 0
	for _, b := range blocks(t, read(t, "guide.md")) {
		switch {
		case b.language == "sh" && b.mark == "postgres":
			server := pgtest.New(t, "").Conn
			const documented = "postgres://postgres:secret@127.0.0.1/postgres"
			if !strings.Contains(b.text, documented) {
				t.Errorf("line %d: the URL is not %s", b.line, documented)
			}
			printed = f.Run(strings.ReplaceAll(b.text, documented, "'"+server+"'"))
		case b.language == "sh":
			printed = f.Run(b.text)
			typed++
		case b.language == "text":
			if printed != b.text {
				t.Errorf("line %d: the commands print\n%s\nbut the document has\n%s", b.line, printed, b.text)
			}
		case strings.Contains(b.mark, "."):
			f.Write(b.mark, b.text)
			written++
		}
	}
	if out := f.Run("gofmt -l *.go"); out != "" {
		t.Errorf("run gofmt on %s", out)
	}
	if typed < 5 || written < 3 {
		t.Errorf("only %d blocks were run, and %d files were written", typed, written)
	}
}
