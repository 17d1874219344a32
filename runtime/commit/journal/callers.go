package journal

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// callers has the answered calls of sessions. A call with an idempotency key is in keys instead.
type callers struct {
	// sessions is ordered by name. Most actors have one caller, for which a map would take three times the memory.
	sessions []caller
	// generation is the generation of sessions at the last search for ended sessions.
	generation uint64
}

// caller has the answered calls of one session. Each answer is an encoded statev1.Reply, because it is rarely read again.
type caller struct {
	session string
	guarantee.Window[[]byte]
	// isRecorded is true if they are stored in the actor's record, and not in a row. See callers_recorded.go.
	isRecorded bool
}

// decodeReply returns the reply that this process has encoded.
func decodeReply(encoded []byte) *statev1.Reply {
	r := new(statev1.Reply)
	_ = proto.Unmarshal(encoded, r) // fails only if the encoding has failed, and then the commit of the reply fails
	return r
}

// load reads the stored row of a session.
func (c *callers) load(session string, value []byte, isRecorded bool) error {
	stored := new(statev1.CallerRow)
	if err := proto.Unmarshal(value, stored); err != nil {
		return err
	}
	i, found := c.find(session)
	if !found {
		c.sessions = slices.Insert(c.sessions, i, caller{session: session})
	}
	w := &c.sessions[i]
	w.isRecorded = isRecorded
	w.Advance(stored.GetWatermark(), stored.GetOpen()...)
	for _, r := range stored.GetReplies() {
		encoded, err := proto.Marshal(r)
		if err != nil {
			return err
		}
		w.Remember(r.GetSequence(), encoded)
	}
	return nil
}

// find returns the place of a session in sessions.
func (c *callers) find(session string) (i int, found bool) {
	return slices.BinarySearchFunc(c.sessions, session, func(x caller, name string) int { return strings.Compare(x.session, name) })
}

// The numbers of the fields of statev1.CallerRow.
const watermarkField, repliesField, openField = 1, 2, 3

// callerRow returns the encoded statev1.CallerRow that stores the calls of a session, with all replies that the caller has not acknowledged.
func (a *Actor) callerRow(session string) []byte {
	w := a.window(session)
	return appendCallerRow(make([]byte, 0, a.replyBytes(session, nil)+(w.Len()+1)*replyOverhead), w)
}

// appendCallerRow is callerRow for a buffer.
func appendCallerRow(row []byte, w *guarantee.Window[[]byte]) []byte {
	if w.Watermark() != 0 {
		row = protowire.AppendVarint(protowire.AppendTag(row, watermarkField, protowire.VarintType), w.Watermark())
	}
	for r := range w.Answers {
		row = protowire.AppendBytes(protowire.AppendTag(row, repliesField, protowire.BytesType), r)
	}
	var open []byte
	for _, sequence := range w.Open() {
		open = protowire.AppendVarint(open, sequence)
	}
	if open != nil {
		row = protowire.AppendBytes(protowire.AppendTag(row, openField, protowire.BytesType), open)
	}
	return row
}

// replyBytes returns the size of the replies to a session, without those to the calls in except.
func (a *Actor) replyBytes(session string, except []callOf) (bytes int) {
	w := a.window(session)
	for r := range w.Answers {
		bytes += len(r)
	}
	for _, call := range except {
		if call.session == session {
			r, _ := w.Look(call.sequence)
			bytes -= len(r)
		}
	}
	return bytes
}

// forgetEnded forgets the sessions that have ended, because nobody repeats their calls any more. It returns the names
// of their rows. The next commit writes the sessions in written, so forgetEnded checks them again later.
func (c *callers) forgetEnded(sessions Sessions, written []string) (rows []string) {
	generation := sessions.Generation()
	if generation == c.generation {
		return nil
	}
	c.generation = generation
	c.sessions = slices.DeleteFunc(c.sessions, func(x caller) bool {
		switch {
		case !sessions.Over(x.session):
		case slices.Contains(written, x.session):
			c.generation = generation - 1
		case x.isRecorded:
			return true
		default:
			rows = append(rows, callerRow+x.session)
			return true
		}
		return false
	})
	return rows
}

// HasCallers reports whether the actor remembers calls of any session.
func (c *callers) HasCallers() bool { return len(c.sessions) > 0 }

// Knows reports whether the actor remembers calls of the session.
func (c *callers) Knows(session string) bool {
	_, found := c.find(session)
	return found
}
