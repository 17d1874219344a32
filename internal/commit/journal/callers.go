package journal

import (
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// callerRow is the prefix of the names of rows that store the calls of one session. The session follows it.
const callerRow = "c/"

// callers holds the answered calls of sessions. A call with an idempotency key is in keys instead.
type callers struct {
	windows map[string]*guarantee.Window[*statev1.Reply] // by session
	// generation is the generation of sessions at the last search for ended sessions.
	generation uint64
}

// load reads the stored row of a session.
func (c *callers) load(session string, value []byte) error {
	stored := new(statev1.CallerRow)
	if err := proto.Unmarshal(value, stored); err != nil {
		return err
	}
	w := c.window(session)
	w.Advance(stored.GetWatermark(), stored.GetOpen()...)
	for _, r := range stored.GetReplies() {
		w.Remember(r.GetSequence(), r)
	}
	return nil
}

// window returns the calls of a session, and begins to remember the session if necessary.
func (c *callers) window(session string) *guarantee.Window[*statev1.Reply] {
	w, ok := c.windows[session]
	if !ok {
		w = new(guarantee.Window[*statev1.Reply])
		if c.windows == nil {
			c.windows = make(map[string]*guarantee.Window[*statev1.Reply])
		}
		c.windows[session] = w
	}
	return w
}

// row returns the row that stores the calls of a session, with all replies that the caller has not acknowledged.
func (c *callers) row(session string) *statev1.CallerRow {
	w := c.window(session)
	row := &statev1.CallerRow{Watermark: w.Watermark(), Open: w.Open()}
	for r := range w.Answers {
		row.Replies = append(row.Replies, r)
	}
	return row
}

// forgetEnded forgets the sessions that have ended, because nobody repeats their calls any more. It returns the names
// of their rows. The next commit writes the sessions in written, so forgetEnded checks them again later.
func (c *callers) forgetEnded(sessions Sessions, written []string) (rows []string) {
	generation := sessions.Generation()
	if generation == c.generation {
		return nil
	}
	c.generation = generation
	for session := range c.windows {
		switch {
		case !sessions.Over(session):
		case slices.Contains(written, session):
			c.generation = generation - 1
		default:
			delete(c.windows, session)
			rows = append(rows, callerRow+session)
		}
	}
	return rows
}

// HasCallers reports whether the actor remembers calls of any session.
func (c *callers) HasCallers() bool { return len(c.windows) > 0 }

// Knows reports whether the actor remembers calls of the session.
func (c *callers) Knows(session string) bool { return c.windows[session] != nil }
