package operate

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
)

// watchable makes print the work of a command, and adds the flag --watch, which repeats it.
func watchable(g *globals, print func(*session) error, cmd *cobra.Command) *cobra.Command {
	interval := cmd.Flags().DurationP("watch", "w", 0, "refresh the output at this `interval`, such as --watch=10s")
	cmd.Flags().Lookup("watch").NoOptDefVal = "2s"
	cmd.RunE = g.run(func(s *session, _ []string) error { return repeat(s, *interval, print) })
	return cmd
}

// repeat prints once, or at an interval until the command is interrupted. After the first output, an error does not end
// the watch, because nodes restart.
func repeat(s *session, interval time.Duration, print func(*session) error) error {
	if interval <= 0 {
		return print(s)
	}
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for started := false; ; started = true {
		var page bytes.Buffer
		buffered := *s
		buffered.out = &page
		if err := print(&buffered); s.ctx.Err() != nil {
			return s.ctx.Err()
		} else if err != nil && !started {
			return err
		} else if err != nil {
			page.Reset()
			fmt.Fprintf(&page, "%s: %v\n", time.Now().Format(time.TimeOnly), err)
		}
		if err := showPage(s, page.String()); err != nil {
			return err
		}
		select {
		case <-tick.C:
		case <-s.ctx.Done():
			if human.IsTerminal(s.out) {
				fmt.Fprintln(s.out) // the shell's prompt begins in a new line
			}
			return s.ctx.Err()
		}
	}
}

// showPage replaces the content of a terminal. Other outputs get one page after the other.
func showPage(s *session, page string) error {
	if !human.IsTerminal(s.out) {
		_, err := io.WriteString(s.out, page)
		return err
	}
	lines := strings.Split(strings.TrimSuffix(page, "\n"), "\n")
	if file, ok := s.out.(*os.File); ok {
		if width, height, err := term.GetSize(int(file.Fd())); err == nil {
			lines = fit(lines, width, height)
		}
	}
	const home, clearLine, clearRest = "\x1b[H", "\x1b[K", "\x1b[J"
	_, err := io.WriteString(s.out, home+strings.Join(lines, clearLine+"\n")+clearLine+clearRest)
	return err
}

// fit cuts a page to the size of a terminal.
func fit(lines []string, width, height int) []string {
	if len(lines) > height && height > 1 {
		lines = append(lines[:height-1:height-1], fmt.Sprintf("(%d more lines)", len(lines)-height+1))
	}
	for i, line := range lines {
		if width > 0 {
			lines[i] = human.Cut(line, width)
		}
	}
	return lines
}
