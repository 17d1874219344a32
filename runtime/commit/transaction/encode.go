package transaction

import (
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/state"
)

// errMalformed is returned if a message between nodes lacks a required field.
var errMalformed = errors.New("transaction: malformed message")

// CallData contains the data about its transaction that is sent with a call.
type CallData struct {
	Info
	Place Place
	// Relies contains the versions of actors that the caller depends on.
	Relies *Versions
	// Delta is sent in place of Relies, unless it is nil. The receiver has to set Relies
	// with Sent.Apply.
	Delta *Delta
	// CallID is the same in every attempt of the transaction.
	CallID string
	// AllowsStorer allows the called actor's node to become the storer, which stores the whole transaction. See
	// Part.IsAtStorer. Its field in the message has the older name may_keep.
	AllowsStorer bool
	// IsParallel is true if other calls of the same handler may run at the same time. The called handler must not call actors then.
	IsParallel bool
	// Local is not nil if the caller is on the same node and may see changes that are not stored. It is never sent.
	Local any
}

// SetParallel makes the call of this actor a parallel one. Its handler calls nobody, so it needs only the version of its own actor.
func (c *CallData) SetParallel(called state.Actor) {
	v, known := c.Relies.Of(called)
	c.IsParallel = true
	c.Relies = nil
	if known {
		c.Relies = c.Relies.With(v)
	}
}

// EncodeCall returns the message for a joined call with its encoded request.
func EncodeCall(c *CallData, payload []byte) ([]byte, error) {
	m := &linkv1.JoinedRequest{
		Transaction: c.ID.Message(), BeganNanos: c.Age.Began, Random: c.Age.Random, Root: c.Root, LockReads: c.LockReads, MayKeep: c.AllowsStorer,
		Showing: uint32(c.Preview), CallId: c.CallID, Place: []byte(c.Place), Parallel: c.IsParallel, Payload: payload,
	}
	m.Watch = c.Watch.message()
	m.SkipsNumbers = c.SkipsNumbers
	if d := c.Delta; d != nil {
		m.Delta = &linkv1.VersionsDelta{Number: d.Number, Base: d.Base, Kept: uint32(d.Kept), Added: messagesOf(d.Added)}
	} else if c.Relies != nil {
		m.Relies = messagesOf(c.Relies.All())
	}
	return proto.Marshal(m)
}

// DecodeCall decodes a message of EncodeCall.
func DecodeCall(b []byte) (c *CallData, payload []byte, err error) {
	m := new(linkv1.JoinedRequest)
	if err := proto.Unmarshal(b, m); err != nil {
		return nil, nil, err
	}

	c = &CallData{
		Info: Info{ID: IDOf(m.GetTransaction()), Age: Age{m.GetBeganNanos(), m.GetRandom()}, Root: m.GetRoot(),
			LockReads: m.GetLockReads(), Preview: Preview(m.GetShowing()), SkipsNumbers: m.GetSkipsNumbers(), Watch: watchOf(m.GetWatch())},
		Place: Place(m.GetPlace()), CallID: m.GetCallId(), AllowsStorer: m.GetMayKeep(), IsParallel: m.GetParallel(),
	}

	relies, err := versionsOf(m.GetRelies())
	if err != nil {
		return nil, nil, err
	}
	c.Relies = c.Relies.With(relies...)
	if d := m.GetDelta(); d != nil {
		c.Delta = &Delta{Number: d.GetNumber(), Base: d.GetBase(), Kept: int(d.GetKept())}
		c.Delta.Added, err = versionsOf(d.GetAdded())
		if err != nil {
			return nil, nil, err
		}
	}

	if c.ID.Session == "" {
		return nil, nil, errMalformed
	}
	return c, m.GetPayload(), nil
}

// Changes is what a called actor, and those that it has called, add to a transaction.
type Changes struct {
	Parts []Part
	// Statements run on the program's tables in the commit of the transaction.
	Statements []state.Statement
	// Retry is true if the whole transaction must be retried.
	Retry bool
	// HasCalled is true if the handler has called an actor, or has tried to. MustRunAlone is true if these changes are only valid
	// if no other call of the caller has run at the same time.
	HasCalled, MustRunAlone bool
	// Waited is how long the call and those of its handler have waited for their actors. NodeWait is how long work waits on their nodes.
	Waited, NodeWait time.Duration
	// Loads is the number of actors that were loaded for these calls.
	Loads int
	// Seen is nil unless the handler has run for a watch.
	Seen *Seen
}

// EncodeReply returns the message for a reply with its encoded payload.
func EncodeReply(r Changes, payload []byte) ([]byte, error) {
	m := &linkv1.JoinedResponse{Payload: payload, Retry: r.Retry, Parts: make([]*linkv1.TransactionPart, len(r.Parts)),
		HasCalled: r.HasCalled, MustRunAlone: r.MustRunAlone, Seen: r.Seen.message(),
		WaitedMillis: uint32(r.Waited.Milliseconds()), NodeWaitMillis: uint32(r.NodeWait.Milliseconds()), Loads: uint32(r.Loads)}
	for i := range r.Parts {
		m.Parts[i] = r.Parts[i].message()
	}
	for _, s := range r.Statements {
		m.Statements = append(m.Statements, EncodeStatement(s))
	}
	return proto.Marshal(m)
}

// EncodeStatement returns the message for a statement.
func EncodeStatement(s state.Statement) *linkv1.Statement {
	m := &linkv1.Statement{Sql: s.SQL, NoWait: s.NoWait}
	for _, a := range s.Args {
		m.Args = append(m.Args, &linkv1.Statement_Arg{IsNull: a == nil, Value: a})
	}
	return m
}

// DecodeReply decodes a message of EncodeReply.
func DecodeReply(b []byte) (r Changes, payload []byte, err error) {
	m := new(linkv1.JoinedResponse)
	if err := proto.Unmarshal(b, m); err != nil {
		return r, nil, err
	}

	r = Changes{Retry: m.GetRetry(), Parts: make([]Part, len(m.GetParts())), Loads: int(m.GetLoads()),
		HasCalled: m.GetHasCalled(), MustRunAlone: m.GetMustRunAlone(), Seen: seenOf(m.GetSeen()),
		Waited: time.Duration(m.GetWaitedMillis()) * time.Millisecond, NodeWait: time.Duration(m.GetNodeWaitMillis()) * time.Millisecond}
	for i, p := range m.GetParts() {
		r.Parts[i], err = partOf(p)
		if err != nil {
			return r, nil, err
		}
	}

	for _, s := range m.GetStatements() {
		st := state.Statement{SQL: s.GetSql(), NoWait: s.GetNoWait()}
		for _, a := range s.GetArgs() {
			value := append([]byte{}, a.GetValue()...)
			if a.GetIsNull() {
				value = nil
			}
			st.Args = append(st.Args, value)
		}
		r.Statements = append(r.Statements, st)
	}
	return r, m.GetPayload(), nil
}

// Message returns the ID for another node.
func (id ID) Message() *linkv1.Transaction {
	return &linkv1.Transaction{Session: id.Session, Number: id.Number}
}

// IDOf decodes a message of ID.Message.
func IDOf(m *linkv1.Transaction) ID { return ID{m.GetSession(), m.GetNumber()} }

func (v Version) message() *linkv1.ActorVersion {
	m := &linkv1.ActorVersion{Kind: v.Actor.Shard.Kind, Shard: v.Actor.Shard.Number, Key: v.Actor.Key, Version: v.Number, Mark: v.Mark,
		KeepsState: v.KeepsState}
	if v.Commit != (CommitID{}) {
		m.CommitId = v.Commit[:]
	}
	return m
}

func versionOf(m *linkv1.ActorVersion) (v Version, err error) {
	v = Version{Actor: state.Actor{Shard: state.Shard{Kind: m.GetKind(), Number: m.GetShard()}, Key: m.GetKey()},
		Number: m.GetVersion(), Mark: m.GetMark(), KeepsState: m.GetKeepsState()}
	if len(m.GetCommitId()) > 0 {
		v.Commit, err = commitID(m.GetCommitId())
	}
	return v, err
}

func messagesOf(versions []Version) []*linkv1.ActorVersion {
	messages := make([]*linkv1.ActorVersion, len(versions))
	for i, v := range versions {
		messages[i] = v.message()
	}
	return messages
}

func versionsOf(messages []*linkv1.ActorVersion) (versions []Version, err error) {
	versions = make([]Version, len(messages))
	for i, m := range messages {
		versions[i], err = versionOf(m)
		if err != nil {
			return nil, err
		}
	}
	return versions, nil
}

func commitID(b []byte) (id CommitID, err error) {
	if len(b) != len(id) {
		return id, errMalformed
	}
	return CommitID(b), nil
}

func (p *Part) message() *linkv1.TransactionPart {
	c := &p.Commit
	m := &linkv1.TransactionPart{Actor: p.version().message(), Epoch: c.Fence.Epoch, Session: c.Fence.Session,
		Record: c.Record, Shown: p.Preview}
	for _, r := range c.Put {
		m.Put = append(m.Put, &linkv1.StoredRow{Name: []byte(r.Name), Value: r.Value})
	}
	for _, name := range c.Delete {
		m.Delete = append(m.Delete, []byte(name))
	}
	for _, prefix := range c.DeletePrefixes {
		m.DeletePrefixes = append(m.DeletePrefixes, []byte(prefix))
	}
	m.PutIndex = state.EncodeIndex(c.PutIndex)
	m.DeleteIndex = state.EncodeIndex(c.DeleteIndex)
	if c.Agenda != nil {
		m.SetsAgenda = true
		m.DueMillis = c.Agenda.Due
		m.Dead = c.Agenda.Dead
	}
	encodeCollections(c, m)
	return m
}

func partOf(m *linkv1.TransactionPart) (Part, error) {
	v, err := versionOf(m.GetActor())
	p := Part{ID: v.Commit, KeepsState: v.KeepsState, Preview: m.GetShown(), Commit: state.Commit{
		Actor: v.Actor, Version: v.Number, Check: v.Commit == CommitID{}, Fence: state.Fence{Epoch: m.GetEpoch(),
			Session: m.GetSession()}, Record: m.GetRecord(),
	}}
	for _, r := range m.GetPut() {
		p.Commit.Put = append(p.Commit.Put, state.Row{Name: string(r.GetName()), Value: r.GetValue()})
	}
	for _, name := range m.GetDelete() {
		p.Commit.Delete = append(p.Commit.Delete, string(name))
	}
	for _, prefix := range m.GetDeletePrefixes() {
		p.Commit.DeletePrefixes = append(p.Commit.DeletePrefixes, string(prefix))
	}
	p.Commit.PutIndex = state.DecodeIndex(m.GetPutIndex())
	p.Commit.DeleteIndex = state.DecodeIndex(m.GetDeleteIndex())
	if m.GetSetsAgenda() {
		p.Commit.Agenda = &state.Agenda{Due: m.GetDueMillis(), Dead: m.GetDead()}
	}
	decodeCollections(m, &p.Commit)
	return p, err
}

// Decision is the result of a transaction.
type Decision struct {
	// Stored contains the IDs of the prepared commits that are stored. All others are undone.
	Stored []CommitID
	// Unknown is true if the root's node does not know the result. Then the participants must find it out from the
	// state store.
	Unknown bool
	// Open is true if there is no result yet.
	Open bool
}

// Message returns the message that sends the result of a transaction to another node.
func (d Decision) Message(id ID) *linkv1.Decision {
	m := &linkv1.Decision{Transaction: id.Message(), Unknown: d.Unknown, Open: d.Open}
	for _, commit := range d.Stored {
		m.Stored = append(m.Stored, commit[:])
	}
	return m
}

// DecisionOf decodes a message of Decision.Message.
func DecisionOf(m *linkv1.Decision) (id ID, d Decision, err error) {
	d = Decision{Unknown: m.GetUnknown(), Open: m.GetOpen()}
	for _, b := range m.GetStored() {
		commit, err := commitID(b)
		if err != nil {
			return id, d, err
		}
		d.Stored = append(d.Stored, commit)
	}
	return IDOf(m.GetTransaction()), d, nil
}

// InquiryMessage returns the message that asks for the result of a transaction.
func InquiryMessage(id ID, contended bool) *linkv1.Inquiry {
	return &linkv1.Inquiry{Transaction: id.Message(), Contended: contended}
}

// InquiryOf decodes a message of InquiryMessage.
func InquiryOf(m *linkv1.Inquiry) (id ID, contended bool) {
	return IDOf(m.GetTransaction()), m.GetContended()
}
