// Package consent asks the operator before a command changes a cluster.
package consent

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
)

// Question returns what the operator is asked. It may read the cluster for that, so it runs only on a terminal.
type Question func() (string, error)

// Text returns a Question with a fixed text.
func Text(format string, args ...any) Question {
	return func() (string, error) { return fmt.Sprintf(format, args...), nil }
}

// Require adds the flag --yes to a command that changes a cluster, and returns the command.
func Require(cmd *cobra.Command) *cobra.Command {
	cmd.Flags().BoolP("yes", "y", false, "skip the confirmation prompt")
	return cmd
}

// IsGiven reports whether the flag --yes is set.
func IsGiven(cmd *cobra.Command) bool {
	yes, _ := cmd.Flags().GetBool("yes") // false without the flag
	return yes
}

// Ask asks on the terminal, unless the flag --yes is set. It returns an error if the answer is not yes.
func Ask(cmd *cobra.Command, question Question) error {
	return ask(cmd, question, func(read func() string) (string, error) {
		// Reading a terminal cannot be cancelled. From here on, Ctrl-C ends the process at once.
		signal.Reset(os.Interrupt)
		return read(), nil
	})
}

// AskUntilCancelled is Ask for a command that has to clean up after Ctrl-C, at the question or later. A read that is cancelled ends only
// with the process.
func AskUntilCancelled(cmd *cobra.Command, question Question) error {
	return ask(cmd, question, func(read func() string) (string, error) {
		answers := make(chan string, 1)
		go func() { answers <- read() }()
		select {
		case answer := <-answers:
			return answer, nil
		case <-cmd.Context().Done():
			return "", fmt.Errorf("nothing was changed: %w", cmd.Context().Err())
		}
	})
}

func ask(cmd *cobra.Command, question Question, await func(read func() string) (string, error)) error {
	if IsGiven(cmd) {
		return nil
	}
	in := cmd.InOrStdin()
	if !human.IsTerminal(in) {
		return errors.New("nothing was changed, because there is no terminal to ask for confirmation: add --yes")
	}
	text, err := question()
	if err != nil {
		return err
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "%s [y/N] ", human.Clean(text))
	answer, err := await(func() string {
		line, _ := bufio.NewReader(in).ReadString('\n')
		return line
	})
	if err != nil {
		return err
	}
	switch strings.ToLower(strings.TrimSpace(answer)) {
	case "y", "yes":
		return nil
	}
	return errors.New("nothing was changed")
}
