//go:build slow

package operate_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	actors "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// prompt calls answer when a command has printed its question.
type prompt struct {
	io.Writer
	answer func()
}

func (p prompt) Write(text []byte) (int, error) {
	if bytes.Contains(text, []byte("[y/N]")) {
		p.answer()
	}
	return p.Writer.Write(text)
}

// confirm runs a command, calls meanwhile at its question, and agrees. The output has to contain all texts.
func confirm(t *testing.T, line string, meanwhile func(), texts ...string) {
	t.Helper()
	person, program := terminal(t)
	stdin := os.Stdin
	defer func() { os.Stdin = stdin }()
	os.Stdin = program

	var out bytes.Buffer
	command.Run(t.Context(), strings.Split(line, " "), &out, prompt{&out, func() {
		meanwhile()
		fmt.Fprintln(person, "y")
	}})
	for _, text := range texts {
		if !strings.Contains(out.String(), text) {
			t.Errorf("cajun %s lacks %q:\n%s", line, text, &out)
		}
	}
}

func TestCommandsChangeOnlyWhatTheyHaveShown(t *testing.T) {
	c := startQueues(t)
	w := c.worker("w")
	c.want(0, "queues pause Worker/w Strict --new --yes")
	c.send(w.Strict, 1)
	confirm(t, "queues clear Worker/w Strict", func() { c.send(w.Strict, 9) }, "Delete 1 waiting element of", "Deleted 1 waiting element", "Now: 9 elements")

	if err := actors.Schedule(t.Context(), w.Plain, &queuesv1.Job{Number: 7}, actors.Timer{Name: "t", After: time.Hour, Every: time.Hour}); err != nil {
		t.Fatal(err)
	}
	confirm(t, "timers skip Worker/w t", func() { c.want(0, "timers skip Worker/w t --yes") }, "The next call is due at", "nothing was changed")
	c.want(0, "timers run Worker/w t --yes --idempotency-key k")
	c.want(0, "timers run Worker/w t --yes --idempotency-key k")
	c.wantDone("w", 7)

	c.Change(func(code *queues.Code) {
		code.Job = func(context.Context, queues.Run) error { return actors.Final(errors.New("410 Gone")) }
	})
	die := func() {
		c.Advance(time.Second)
		c.send(w.Parallel, 1)
		c.Advance(time.Second)
	}
	die()
	c.want(0, "dead", `\{"number":"1"\}`)
	c.want(0, "dead --token none", "Worker/.* Parallel", "!number")
	c.want(0, "events", `dead.letter queues.v1.Worker/w: `)
	confirm(t, "dead discard --all", die, "cancelled without its compensations", "Discarded 1 dead letter.")
}
