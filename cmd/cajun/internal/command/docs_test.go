package command_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
)

var update = flag.Bool("update", false, "write the list of commands into docs/cli.md")

// TestManualListsCommands checks that docs/cli.md lists every command with its short help text.
func TestManualListsCommands(t *testing.T) {
	const (
		page  = "../../../../docs/cli.md"
		begin = "<!-- begin of the generated list of commands -->\n"
		end   = "<!-- end of the generated list of commands -->\n"
	)
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(text), begin)
	got, after, ok := strings.Cut(rest, end)
	if !ok {
		t.Fatalf("docs/cli.md needs the lines %q and %q", begin, end)
	}

	root := command.NewRoot()
	root.InitDefaultCompletionCmd() // cobra adds it only when a command runs
	want := "\n| command | description |\n| --- | --- |\n" + commandRows(root) + "\n"
	switch {
	case got == want:
	case *update:
		if err := os.WriteFile(page, []byte(before+begin+want+end+after), 0o644); err != nil {
			t.Fatal(err)
		}
	default:
		t.Errorf("the list of commands in docs/cli.md is stale, want\n%s"+
			"Run: go test ./cmd/cajun/internal/command -run TestManualListsCommands -update", want)
	}
}

// commandRows returns a row of a Markdown table for each command below parent that the help shows.
func commandRows(parent *cobra.Command) string {
	escape := strings.NewReplacer("|", `\|`, "<", "&lt;")
	var rows strings.Builder
	for _, cmd := range parent.Commands() {
		if cmd.IsAvailableCommand() {
			fmt.Fprintf(&rows, "| `%s` | %s |\n%s", cmd.CommandPath(), escape.Replace(cmd.Short), commandRows(cmd))
		}
	}
	return rows.String()
}
