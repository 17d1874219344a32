package inspect

import (
	"context"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/feature/history"
	"github.com/cajun-go/cajun/state"
)

const (
	// historyPageBytes ends a page of a history. searchedEntries and searchedBytes end its search for a field.
	historyPageBytes               = 1 << 20
	searchedEntries, searchedBytes = 10_000, 16 << 20
	// entriesPerSearch is the number of entries that one read of such a search asks for.
	entriesPerSearch = 1000
)

// ReadHistory implements the API. The owner of the actor answers, because it has the state store.
func (c Collections) ReadHistory(ctx context.Context, r *adminv1.ReadHistoryRequest) (*adminv1.ReadHistoryResponse, error) {
	reply := new(adminv1.ReadHistoryResponse)
	if fail := c.askOwner(ctx, r.GetKind(), r.GetKey(), r, reply); fail != nil {
		return nil, fail.Err()
	}
	return reply, nil
}

// hasHistory reports whether the kind of an actor of this node has the option history.
func (l *Local) hasHistory(id state.Actor) bool {
	return slices.ContainsFunc(l.Actors.Kinds[id.Shard.Kind].Collections(), func(s *rowspec.Spec) bool { return s.Number == rowspec.HistoryNumber })
}

// readHistory returns entries of an actor whose shard this node serves. A token is the number of the last entry that was searched.
func (l *Local) readHistory(ctx context.Context, r *adminv1.ReadHistoryRequest) (*adminv1.ReadHistoryResponse, *rpc.Failure) {
	id, fail := l.actorID(r.GetKind(), r.GetKey())
	if fail != nil {
		return nil, fail
	}
	headers, fail := l.Actors.Headers(ctx, id)
	if fail != nil {
		return nil, fail
	}
	if !l.hasHistory(id) {
		return nil, rpc.FailedPrecondition("%s has no history: set the option history: true in its proto file", r.GetKind())
	}
	p := &historyPage{size: int(pageSize(r.GetPageSize())), before: math.MaxInt64}
	var err error
	p.hider, err = l.historyHider(ctx, id.Shard.Kind)
	if err != nil {
		return nil, rpc.Unavailable("the history cannot be read now: %v", err)
	}
	if r.GetField() != "" {
		p.names, fail = l.namesOfField(ctx, id.Shard.Kind, r.GetField())
		if fail != nil {
			return nil, fail
		}
	}
	if token := r.GetPageToken(); token != "" {
		p.before, err = strconv.ParseInt(token, 10, 64)
		if err != nil {
			return nil, rpc.Refuse(connect.CodeInvalidArgument, "the page token is invalid: use that of an earlier reply")
		}
	}
	for more := true; more; {
		stored, err := collection.Read(ctx, l.State, headers.History(), p.query(id))
		if err != nil {
			return nil, rpc.Unavailable("the history cannot be read now: %v", err)
		}
		for _, row := range stored.Rows {
			if p.isFull() {
				return &adminv1.ReadHistoryResponse{Entries: p.entries, NextPageToken: strconv.FormatInt(p.before, 10)}, nil
			}
			if err := p.add(row.Value); err != nil {
				return nil, rpc.Refuse(connect.CodeDataLoss, "an entry of the history cannot be read: %v", err)
			}
		}
		more = stored.More
	}
	return &adminv1.ReadHistoryResponse{Entries: p.entries}, nil
}

// alreadySealed is a store that leaves out Seal, which is a write.
type alreadySealed struct{ state.Store }

func (alreadySealed) Seal(_ context.Context, seals []state.Seal) []error {
	return make([]error, len(seals))
}

// SchemasOf returns the schemas of the state and the rows of a hosted kind. It also works on a full store, because the node has sealed
// their shard at its start.
func (l *Local) SchemasOf(ctx context.Context, kind string) (map[string]stateschema.History, error) {
	names := stateschema.Recorded(kind)
	known, err := stateschema.Load(ctx, alreadySealed{l.State}, names)
	if errors.As(err, new(*state.FencedError)) {
		return stateschema.Load(ctx, l.State, names)
	}
	return known, err
}

// historyHider returns what hides the fields that have got debug_redact after their entries were stored.
func (l *Local) historyHider(ctx context.Context, kind string) (*history.Hider, error) {
	known, err := l.SchemasOf(ctx, kind)
	if err != nil {
		return nil, err
	}
	hosted := l.Actors.Kinds[kind]
	ofState := stateschema.WithForgotten(known, kind)
	ofRows := stateschema.WithForgotten(known, stateschema.RowsOf(kind))
	return history.NewHider(hosted.State(), hosted.Collections(), ofState, ofRows), nil
}

// namesOfField returns the names that a field such as address.city has had in the programs of a kind, because an entry keeps the name
// of its time.
func (l *Local) namesOfField(ctx context.Context, kind, field string) (names []string, fail *rpc.Failure) {
	known, err := l.SchemasOf(ctx, kind)
	if err != nil {
		return nil, rpc.Unavailable("the history cannot be read now: %v", err)
	}
	path := field
	element := ""
	if i := strings.IndexByte(field, '['); i >= 0 {
		path = field[:i]
		element = field[i:]
	}
	isDeclared := len(known[kind].Schemas) > 0
	for _, h := range known {
		for _, name := range namesOfPath(h.Schemas, strings.Split(path, ".")) {
			names = append(names, name+element)
		}
	}
	switch {
	case names == nil && !isDeclared: // an operator has reset the schemas
		return []string{field}, nil
	case names == nil:
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the kind has never had a field with this name: write it as in the proto file")
	}
	return names, nil
}

// namesOfPath returns the names of a field in each schema that has it. The latest schema with this path tells its numbers.
func namesOfPath(schemas []*statev1.StateSchema, path []string) (names []string) {
	var wanted []*statev1.SchemaField
	for _, s := range schemas {
		if found := followPath(s, len(path), func(i int, f *statev1.SchemaField) bool { return f.GetName() == strings.TrimSpace(path[i]) }); found != nil {
			wanted = found
		}
	}
	for _, s := range schemas {
		var parts []string
		for _, f := range followPath(s, len(wanted), func(i int, f *statev1.SchemaField) bool { return f.GetNumber() == wanted[i].GetNumber() }) {
			parts = append(parts, f.GetName())
		}
		if parts != nil {
			names = append(names, strings.Join(parts, "."))
		}
	}
	return names
}

// followPath returns the fields that lead from the first message of a schema to one at this depth, or nil.
func followPath(s *statev1.StateSchema, depth int, isNext func(level int, f *statev1.SchemaField) bool) (path []*statev1.SchemaField) {
	m := s.GetMessages()[0]
	for level := range depth {
		i := slices.IndexFunc(m.GetFields(), func(f *statev1.SchemaField) bool { return isNext(level, f) })
		if i < 0 {
			return nil
		}
		f := m.GetFields()[i]
		path = append(path, f)
		m = nil
		if k := protoreflect.Kind(f.GetType()); k == protoreflect.MessageKind || k == protoreflect.GroupKind {
			m = s.GetMessages()[f.GetIndex()]
		}
	}
	return path
}

// historyPage collects the entries of a reply.
type historyPage struct {
	// names are those of the wanted field. Without any, all changes are wanted.
	names []string
	hider *history.Hider
	size  int
	// before is the number of the latest entry that was read.
	before                 int64
	entries                []*historyv1.Entry
	bytes, read, readBytes int
}

func (p *historyPage) isFull() bool {
	return len(p.entries) == p.size || p.bytes >= historyPageBytes || p.read >= searchedEntries || p.readBytes >= searchedBytes
}

// query returns the query for the next entries. One more than the page needs shows whether there is another page.
func (p *historyPage) query(id state.Actor) state.RowQuery {
	q := state.RowQuery{Actor: id, Spans: []state.Span{{To: rowspec.Encode(p.before)}}, Descending: true, Limit: p.size - len(p.entries) + 1}
	if p.names != nil {
		q.Limit = entriesPerSearch
	}
	return q
}

// add adds a stored entry, if it concerns the field.
func (p *historyPage) add(encoded []byte) error {
	e := new(historyv1.Entry)
	if err := proto.Unmarshal(encoded, e); err != nil {
		return err
	}
	p.before, p.read, p.readBytes = e.GetNumber(), p.read+1, p.readBytes+len(encoded)
	p.hider.Hide(e) // first, so that no search finds a hidden key
	if p.names != nil {
		e.Changes = slices.DeleteFunc(e.Changes, func(c *historyv1.Change) bool {
			return !slices.ContainsFunc(p.names, func(name string) bool { return history.Concerns(c.GetField(), name) })
		})
	}
	if p.names == nil || len(e.GetChanges()) > 0 || e.GetIsDeletion() {
		p.entries, p.bytes = append(p.entries, e), p.bytes+proto.Size(e)
	}
	return nil
}
