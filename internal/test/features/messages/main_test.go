package messages

import (
	"os"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

// This file has what the tests of several features share.

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

// text and number are the requests and replies of the kinds without generated code.
type (
	text   = wrapperspb.StringValue
	number = wrapperspb.Int64Value
)

// span returns the numbers from first to last.
func span(first, last int64) (numbers []int64) {
	for n := first; n <= last; n++ {
		numbers = append(numbers, n)
	}
	return numbers
}

// listDeadLetters returns the dead letters of a kind, as a node lists them.
func listDeadLetters(w *harness.World, node *cajun.Node, kind string) (all []cajun.DeadLetter) {
	w.Helper()
	for letter, err := range node.DeadLetters(w.Context(), kind) {
		w.Must(err)
		all = append(all, letter)
	}
	return all
}

// linesWith returns the lines of a log that contain a text.
func linesWith(log *harness.Log, text string) (found []string) {
	for line := range strings.Lines(log.String()) {
		if strings.Contains(line, text) {
			found = append(found, line)
		}
	}
	return found
}
