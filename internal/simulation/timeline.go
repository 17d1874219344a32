package simulation

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"
	"unicode"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/invariant"
)

// maxLine is the maximum length of an event's text, in characters.
const maxLine = 300

// A line is an event of a run.
type line struct {
	// at is the cluster's time since the start.
	at        time.Duration
	who, text string
	// essence is the text without what differs between runs by chance. It is empty for an event that the program does not notice.
	essence string
	// isFault is true for a fault and for the end of a pause. isPoll is true for an event that a poll repeats without news.
	isFault, isPoll bool
}

func (r *Run) log(who, text, essence string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.note(line{who: who, text: text, essence: essence})
}

// note adds an event to the timeline. The caller holds r.mu.
func (r *Run) note(l line) {
	invariant.Held(&r.mu)

	if r.isOver || r.result.failure != nil || r.result.skip != nil || len(r.result.timeline) == maxEvents {
		return // so a loop in a run that is over does not keep it alive
	}
	r.watchdog.Beats.Add(1)
	r.latest = time.Now()
	if !r.began.IsZero() {
		l.at = time.Since(r.began) + r.jumped
	}
	l.isPoll = r.repeatsPoll(l.who + " " + l.text)
	if l.isPoll {
		r.result.costOfPolls += costOfEvent
	}
	r.result.timeline = append(r.result.timeline, l)
}

func (o *origin) log(text, essence string) {
	if !o.isDead.Load() {
		o.run.log(o.name, text, essence)
	}
}

func (l line) String() string {
	text := []rune(strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return ' '
		}
		return r
	}, fmt.Sprintf("%-7s %s", l.who, l.text)))
	if len(text) > maxLine {
		text = append(text[:maxLine], '…')
	}
	if l.at < time.Minute {
		return fmt.Sprintf("%9.3fs %s", l.at.Seconds(), string(text))
	}
	return fmt.Sprintf("%10v %s", l.at.Round(time.Second), string(text))
}

// show returns a message in one line.
func show(m proto.Message) string {
	if m == nil {
		return "{}"
	}
	return "{" + strings.Join(strings.Fields(fmt.Sprint(m)), " ") + "}"
}

// warnings puts the warnings and errors of a node into the timeline. A panic that the node has caught fails the run.
type warnings struct {
	origin *origin
	attrs  []slog.Attr
}

func (w *warnings) Enabled(_ context.Context, level slog.Level) bool {
	return level >= slog.LevelWarn && !w.origin.isDead.Load()
}

func (w *warnings) WithAttrs(attrs []slog.Attr) slog.Handler {
	return &warnings{w.origin, slices.Concat(w.attrs, attrs)}
}

func (w *warnings) WithGroup(string) slog.Handler { return w }

func (w *warnings) Handle(_ context.Context, record slog.Record) error {
	record = record.Clone()
	record.AddAttrs(w.attrs...)
	text := "log: " + record.Message
	values := make(map[string]string)
	for a := range record.Attrs {
		values[a.Key] = a.Value.Resolve().String()
		if !slices.Contains([]string{"stack", "node", "session", "cluster"}, a.Key) {
			text += fmt.Sprintf(" %s=%s", a.Key, values[a.Key])
		}
	}
	if values["member"] == "" && !w.origin.hasPaused() { // the line of the fault has said all that
		w.origin.log(text, "")
	}
	if cause, isPanic := values["panic"]; isPanic && record.Level >= slog.LevelError && values["stack"] != "" {
		w.origin.run.panicked(cause, values["stack"])
	}
	return nil
}
