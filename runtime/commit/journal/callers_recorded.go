package journal

import (
	"context"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/state"
)

// This file keeps the replies to the first callers of an actor in its record. A row beside the record would double what the store writes
// for a small actor. But each commit writes the record, so it must not grow.
//
// A caller has one place at a time. It only moves from the record to a row, in the commit of the reply that has no room.

const (
	// maxRecorded is the number of nodes in the record, and also that of the senders of broadcasts.
	maxRecorded = 4
	// maxRecordedBytes is the size of the replies to one such node.
	maxRecordedBytes = 512
	// maxRecordWithReplies is the size in bytes up to which a record takes a reply. From about 2,000 bytes, PostgreSQL moves a record to
	// its TOAST table, where each commit deletes and inserts chunks.
	maxRecordWithReplies = 1800
	// recordOverhead is about what a record takes besides its state, its index entries and its callers.
	recordOverhead = 48
)

// recordsNodes reports whether the replies to nodes can be in the records of a store. That takes a store whose commits have room for
// replies of any size there. All nodes must agree on it, because the others never move a reply to a row.
func recordsNodes(limits state.Limits) bool {
	return limits.Bytes >= maxWithReserve+maxRecorded*MaxTurn
}

// window returns the calls of a session, and begins to remember the session if necessary. The result is valid until a session is
// added or forgotten.
func (a *Actor) window(session string) *guarantee.Window[[]byte] {
	i, found := a.find(session)
	if !found {
		a.sessions = slices.Insert(a.sessions, i, caller{session: session, isRecorded: a.mayRecord(session)})
	}
	return &a.sessions[i].Window
}

// mayRecord reports whether the record has room for a new caller. The senders of messages get none, because they would never leave it.
func (a *Actor) mayRecord(session string) bool {
	isShard := guarantee.IsShardCaller(session)
	others := 0
	for i := range a.sessions {
		if x := &a.sessions[i]; x.isRecorded && guarantee.IsShardCaller(x.session) == isShard {
			others++
		}
	}
	return others < maxRecorded && (isBroadcastCaller(session) || (!isShard && a.shard.Journal.recordsNodes))
}

// outgrowsRecord reports whether the replies to a node are too large for the record after a write.
func (a *Actor) outgrowsRecord(w *Write) bool {
	answersNode := w.Reply != nil && w.Call.Key == "" && !guarantee.IsShardCaller(w.Call.Session)
	if !answersNode || !a.shard.Journal.recordsNodes {
		return false
	}

	reply := proto.Size(w.Reply)
	replies := a.replyBytes(w.Call.Session, nil) + reply
	room := maxRecordWithReplies - a.bytesWithoutCallers(w.state)
	if replies > maxRecordedBytes || a.recordedBytes()+reply > room {
		return true
	}

	// Each node gets the same share of the room. Otherwise the first nodes would fill the record, and each commit for the others would
	// write these replies again, beside its own row.
	own := len(w.Call.Session) + replies + 2*replyOverhead
	return own*a.callingNodes() > room
}

// callingNodes returns the number of nodes whose calls the actor remembers, up to maxRecorded.
func (c *callers) callingNodes() (n int) {
	for i := 0; i < len(c.sessions) && n < maxRecorded; i++ {
		if !guarantee.IsShardCaller(c.sessions[i].session) {
			n++
		}
	}
	return n
}

// bytesWithoutCallers estimates the size of the record with this state and the present index entries.
func (a *Actor) bytesWithoutCallers(encoded []byte) int {
	bytes := recordOverhead
	if !a.isApart(encoded) {
		bytes += len(encoded)
	}
	for _, entry := range a.index.stored {
		bytes += len(entry.Index) + len(entry.Value)
	}
	return bytes
}

// moveToRows notes that a commit has stored these callers in rows.
func (c *callers) moveToRows(sessions []string) {
	for _, session := range sessions {
		if i, found := c.find(session); found {
			c.sessions[i].isRecorded = false
		}
	}
}

// recordedBytes returns more than the callers take in the record.
func (a *Actor) recordedBytes() (bytes int) {
	for i := range a.sessions {
		if x := &a.sessions[i]; x.isRecorded {
			bytes += len(x.session) + a.replyBytes(x.session, nil) + (x.Len()+len(x.Open())+2)*replyOverhead
		}
	}
	return bytes
}

// recorded returns the number of callers in the record.
func (c *callers) recorded() (n int) {
	for i := range c.sessions {
		if c.sessions[i].isRecorded {
			n++
		}
	}
	return n
}

// isRecorded reports whether the commit of a stage stores the calls of a session in the record.
func (c *callers) isRecorded(session string, s *stage) bool {
	i, found := c.find(session)
	return found && c.sessions[i].staysInRecord(s)
}

func (x *caller) staysInRecord(s *stage) bool {
	return x.isRecorded && !slices.Contains(s.outgrown, x.session)
}

// loadRecorded reads the callers in a record.
func (c *callers) loadRecorded(record *statev1.ActorRecord) error {
	for _, r := range record.GetCallers() {
		if err := c.load(r.GetSession(), r.GetRow(), true); err != nil {
			return err
		}
	}
	return nil
}

// The numbers of the field statev1.ActorRecord.callers, and of its fields.
const callersField, rowField, sessionField = 50, 1, 2

// appendRecorded adds the callers to the encoded record of a stage.
func (a *Actor) appendRecorded(record []byte, s *stage) []byte {
	var buffer [maxRecordedBytes]byte
	for i := range a.sessions {
		if x := &a.sessions[i]; x.staysInRecord(s) {
			row := appendCallerRow(buffer[:0], &x.Window)
			size := 2 + protowire.SizeBytes(len(row)) + protowire.SizeBytes(len(x.session))
			record = protowire.AppendTag(slices.Grow(record, size+8), callersField, protowire.BytesType)
			record = protowire.AppendVarint(record, uint64(size))
			record = protowire.AppendBytes(protowire.AppendTag(record, rowField, protowire.BytesType), row)
			record = protowire.AppendString(protowire.AppendTag(record, sessionField, protowire.BytesType), x.session)
		}
	}
	return record
}

// withStoredCallers adds the callers of the stored record to the record of a probe. Those in memory may have replies that are not
// stored. If the stored record has another version than the probe requires, the store refuses the probe anyway.
func (a *Actor) withStoredCallers(ctx context.Context, probe []byte) ([]byte, error) {
	j := a.shard.Journal
	for n := 1; ; n++ {
		loading, cancel := context.WithTimeout(ctx, writeTimeout)
		snapshot, err := j.store.Load(withFirstTimers(loading), a.id(), a.shard.Fence)
		cancel()
		if err == nil {
			stored := new(statev1.ActorRecord)
			if err := proto.Unmarshal(snapshot.Record, stored); err != nil {
				return nil, a.corrupt("record", err)
			}
			return proto.MarshalOptions{}.MarshalAppend(probe, &statev1.ActorRecord{Callers: stored.GetCallers()})
		}
		if notWritten(err) || !resolvePause.Wait(ctx, n) {
			return nil, err
		}
	}
}
