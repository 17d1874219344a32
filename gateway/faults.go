package gateway

import (
	"crypto/rand"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"time"
	"unicode"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/seldom"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file logs the errors whose texts clients do not get.

const (
	// maxSorts is how many sorts of errors of a method are told apart by their whole texts, within a minute. As many again are
	// told apart by their beginnings, because a text with a name in it would otherwise crowd out all others.
	maxSorts = 100
	// wholeText and beginning are the compared lengths, in bytes.
	wholeText, beginning = 500, 12
)

// hiddenError is the cause of an error for clients that does not tell what has happened.
type hiddenError struct{ error }

func (h hiddenError) Unwrap() error { return h.error }

// hide marks an error for the log, unless it stands for another one that is marked.
func hide(err error) error {
	if errors.As(err, new(hiddenError)) {
		return err
	}
	return hiddenError{err}
}

// faults has the warnings of the last minute, by method.
type faults struct {
	mu       sync.Mutex
	byMethod map[string]*warnings
}

// warnings has the references of the warnings since a time, by the sort of their errors.
type warnings struct {
	since      time.Time
	references map[string]string
}

// log logs the hidden cause of an error, if there is one. It returns the error with a reference to the line of the log.
func (f *faults) log(logger *slog.Logger, method string, public *connect.Error) *connect.Error {
	var hidden hiddenError
	if !errors.As(public, &hidden) {
		return public
	}
	text := hidden.Error()
	if cause := errors.Unwrap(hidden.error); cause != nil && !strings.Contains(text, cause.Error()) {
		text += ": " + cause.Error()
	}
	text = rpc.CleanText(text)
	reference, isNew := f.reference(method, public.Code(), text)
	if isNew {
		logger.Warn("a call failed, and its error message was hidden from the client; similar errors share this log "+
			"reference for up to a minute", "method", method, "code", public.Code().String(), "reference", reference, "error", text)
	} else {
		logger.Debug("a call failed like an earlier one", "method", method, "reference", reference, "error", text)
	}
	return rpc.Reworded(public, public.Message()+" (log reference "+reference+")", public.Details())
}

// reference returns the reference for an error, and whether no line of the log has it yet. It is random, so that it tells nothing
// about the text.
func (f *faults) reference(method string, code connect.Code, text string) (reference string, isNew bool) {
	var own connect.Code
	if name, rest, _ := strings.Cut(text, ": "); own.UnmarshalText([]byte(name)) == nil {
		code = own
		text = rest // it would fill the beginning
	}
	text = strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) {
			return -1
		}
		return r
	}, text)
	f.mu.Lock()
	defer f.mu.Unlock()
	w := f.byMethod[method]
	if w == nil || time.Since(w.since) >= seldom.DefaultPause {
		if f.byMethod == nil {
			f.byMethod = make(map[string]*warnings)
		}
		w = &warnings{time.Now(), make(map[string]string)}
		f.byMethod[method] = w
	}
	var sort string
	for i, length := range []int{wholeText, beginning, 0} { // the number of codes bounds the last round
		sort = code.String() + " " + rpc.CutText(text, length)
		if known, ok := w.references[sort]; ok {
			return known, false
		}
		if len(w.references) < (i+1)*maxSorts {
			break
		}
	}
	w.references[sort] = rand.Text()[:8]
	return w.references[sort], true
}
