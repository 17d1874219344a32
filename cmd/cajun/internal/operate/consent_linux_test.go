//go:build slow

package operate_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// terminal returns the two ends of a new terminal: the person's end, and the program's end.
func terminal(t *testing.T) (person, program *os.File) {
	t.Helper()
	person, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Skipf("this system has no terminals: %v", err)
	}
	t.Cleanup(func() { person.Close() })
	number, err := unix.IoctlGetInt(int(person.Fd()), unix.TIOCGPTN)
	if err == nil {
		err = unix.IoctlSetPointerInt(int(person.Fd()), unix.TIOCSPTLCK, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	program, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { program.Close() })
	return person, program
}

func TestConfirmation(t *testing.T) {
	api := adminfake.New()
	start(t, api)
	person, program := terminal(t)
	stdin := os.Stdin
	defer func() { os.Stdin = stdin }()
	os.Stdin = program
	for _, tt := range []struct {
		line, answer, question string
		code, changes          int
	}{
		{"drain shop-1", "n", "Drain and stop node shop-1 with 12,100 actors in memory? [y/N] ", 1, 0},
		{"drain shop-1", "", "[y/N] ", 1, 0},
		{"dead discard Account/acc-1", "y", "Discard 1 dead letter? The messages cannot be restored. [y/N] ", 0, 1},
		{"dead discard Account", "yes", "Discard 2 dead letters? ", 0, 2},
		{"drain session-shop-1", "Y", "node shop-1 with", 0, 1},
		{"dead discard Account", "y", "no dead letter matches", 1, 0},
		{"home delete tenant/acme", "y", "Delete 48211 actors of tenant/acme with their states and rows, 1205 timers, ", 0, 1},
		{"drain shop-9", "y", "cajun status lists them", 1, 0},
	} {
		before := len(api.Changes())
		if _, err := fmt.Fprintln(person, tt.answer); err != nil {
			t.Fatal(err)
		}
		code, _, stderr := cajun(t, tt.line)
		changes := len(api.Changes()) - before
		if code != tt.code || changes != tt.changes || !strings.Contains(stderr, tt.question) {
			t.Errorf("%s: exit code %d, %d changes, %s", tt.line, code, changes, stderr)
		}
	}
}
