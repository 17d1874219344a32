package harness

import (
	"fmt"
	"os"
	"sync"
	"time"
)

const (
	// redrawEvery is the interval of updates on a terminal.
	redrawEvery = 250 * time.Millisecond
	// lineEvery is the interval of lines in a file or a pipe.
	lineEvery = 3 * time.Second
)

// Say prints a message to standard error. Standard output is for the result.
func Say(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }

// ShowProgress writes the result of line to standard error regularly, until the returned function is called.
// On a terminal it updates a single line.
func ShowProgress(line func() string) (stop func()) {
	w := os.Stderr
	every := lineEvery
	begin := ""
	end := "\n"
	if isTerminal(w) {
		every = redrawEvery
		begin = "\r"
		end = ""
	}
	stopped := make(chan struct{})
	var drawing sync.WaitGroup
	drawing.Go(func() {
		ticker := time.NewTicker(every)
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				fmt.Fprint(w, begin, line(), end)
			case <-stopped:
				fmt.Fprint(w, begin, line(), "\n")
				return
			}
		}
	})
	return func() { close(stopped); drawing.Wait() }
}

// isTerminal reports whether f is a terminal.
func isTerminal(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}
