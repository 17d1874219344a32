package demo

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/sleep"
)

// These words in a question change what the model does.
const (
	// It refuses to research a forbidden topic, and never ends the research of an endless one.
	forbidden, endless = "forbidden", "endless"
	// Each answer ends with an error at this word.
	broken = "broken"
)

const tokenEvery = 50 * time.Millisecond

// Model is the mock of a language model. It repeats the words behind the first line of the prompt. Like a real model, it never gives
// the same reply twice: it adds a random mark to all words of a reply, as in "rain/3f2a". Its first two attempts often fail in the middle.
func Model(ctx context.Context, prompt string, emit func(token string) error) error {
	task, words, _ := strings.Cut(prompt, "\n")
	mark := rand.Uint32()
	for _, word := range strings.Fields(words) {
		if !sleep.For(ctx, tokenEvery) {
			return ctx.Err()
		}
		switch topic, _, _ := strings.Cut(word, "/"); {
		case topic == forbidden && strings.HasPrefix(task, "Research"):
			return cajun.Final(connect.NewError(connect.CodePermissionDenied, "the model refuses this topic"))
		case topic == endless && strings.HasPrefix(task, "Research"):
			<-ctx.Done()
			return ctx.Err()
		case topic == broken && strings.HasPrefix(task, "Answer"), cajun.AttemptFrom(ctx).Number <= 2 && rand.IntN(10) == 0:
			return connect.NewError(connect.CodeUnavailable, "the model is overloaded")
		}
		if err := emit(fmt.Sprintf("%s/%x ", word, mark)); err != nil {
			return err
		}
	}
	return nil
}

// isMixed reports whether a text has words of several replies.
func isMixed(text string) bool {
	marks := make(map[string]bool)
	for _, word := range strings.Fields(text) {
		marks[word[strings.LastIndex(word, "/")+1:]] = true
	}
	return len(marks) > 1
}

// unmarked returns a text without its marks.
func unmarked(text string) string {
	words := strings.Fields(text)
	for i, word := range words {
		words[i], _, _ = strings.Cut(word, "/")
	}
	return strings.Join(words, " ")
}
