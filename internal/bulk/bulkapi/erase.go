package bulkapi

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/bulk/patch"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature/history"
	"github.com/cajun-go/cajun/state"
)

// This file prepares the erasure of values from a history, which package history makes at the owner.

const (
	// maxErased and maxErasedBytes bound the names of the fields of one erasure, so that its entry has them all.
	maxErased, maxErasedBytes = 32, 900
	// entriesPerRead is the number of entries that one read of the search for a name asks for.
	entriesPerRead = 1000
)

// EraseHistory implements the API. The entries name the principal of ctx.
func (s *Service) EraseHistory(ctx context.Context, r *adminv1.EraseHistoryRequest) (*adminv1.EraseHistoryResponse, error) {
	if err := s.checkWrites(ctx); err != nil {
		return nil, err
	}
	k, err := s.kind(ctx, r.GetKind())
	if err != nil {
		return nil, err
	}
	if fail := checkKey(k.KindInfo, r.GetKey()); fail != nil {
		return nil, fail.Err()
	}
	id := idOf(k.KindInfo, r.GetKey())
	stored, err := s.peek(ctx, id)
	if err != nil {
		return nil, unread(err)
	}
	has, err := journal.ContentsOf(stored)
	if err != nil {
		return nil, unread(err)
	}
	if has.Headers.History().Last == 0 && !rpc.OptionsOf(k.schema.Descriptor()).GetHistory() {
		return nil, refused("this actor has no entries from earlier programs, and the kind %s keeps no history", r.GetKind())
	} else if has.Headers.History().Last == 0 {
		return nil, refused("this actor of %s has no history: check its key with cajun actors", r.GetKind())
	}
	paths, err := s.erasedPaths(ctx, r, id, has.Headers.History())
	if err != nil {
		return nil, err
	}
	reply := new(adminv1.EraseHistoryResponse)
	erasure := &adminv1.HistoryErasure{Fields: r.GetFields(), After: r.GetAfter(), Paths: slices.Concat(paths...)}
	if err := s.ask(ctx, k.Identity, id.Key, link.TaskEraseHistory, erasure, reply); err != nil {
		return nil, err
	}
	for i := 0; i < len(paths) && reply.GetNext() == 0; i++ {
		if k.mayHaveValue(has, paths[i]) {
			reply.StillSet = append(reply.StillSet, r.GetFields()[i])
		}
	}
	return reply, nil
}

// erasedPaths returns the paths of each field. It refuses a name that no schema and no entry knows, because that is probably mistyped.
func (s *Service) erasedPaths(ctx context.Context, r *adminv1.EraseHistoryRequest, id state.Actor, h collection.Header) (all [][]*adminv1.ErasedPath, _ error) {
	if n := len(r.GetFields()); n == 0 || n > maxErased || proto.Size(&adminv1.HistoryErasure{Fields: r.GetFields()}) > maxErasedBytes {
		return nil, invalid("an erasure needs 1 to %d fields, whose names have at most %d bytes together", maxErased, maxErasedBytes)
	}
	known, err := s.node.SchemasOf(ctx, id.Shard.Kind)
	if err != nil {
		return nil, unread(err)
	}
	for _, field := range r.GetFields() {
		names, ok := history.ParseField(field)
		if !ok {
			return nil, invalid("%q is not the name of a whole field: write it as in the proto file, such as address.city", field)
		}
		ofState := known[id.Shard.Kind].Schemas
		ofRows := known[stateschema.RowsOf(id.Shard.Kind)].Schemas
		for _, other := range slices.Concat(history.Namesakes(names, ofState), history.Namesakes(names, ofRows)) {
			if !slices.Contains(r.GetFields(), other) {
				return nil, invalid("the fields %s and %s have had the same name, so the history cannot tell their values apart: name both to "+
					"erase both", field, other)
			}
		}
		paths := slices.Concat(history.PathsOf(names, ofState), history.PathsOf(names, ofRows))
		if paths == nil {
			paths = []*adminv1.ErasedPath{{Names: names}}
			if isUsed, err := s.isInHistory(ctx, id, h, paths); err != nil {
				return nil, unread(err)
			} else if !isUsed {
				return nil, invalid("the kind has never had the field %s, and no entry has it: write it as in the proto file", field)
			}
		}
		all = append(all, paths)
	}
	return all, nil
}

// isInHistory reports whether an entry has a field.
func (s *Service) isInHistory(ctx context.Context, id state.Actor, h collection.Header, field []*adminv1.ErasedPath) (bool, error) {
	for span := state.AllKeys(); ; {
		page, err := collection.Read(ctx, s.node.State, h, state.RowQuery{Actor: id, Spans: []state.Span{span}, Limit: entriesPerRead})
		if err != nil {
			return false, err
		}
		for _, row := range page.Rows {
			e := new(historyv1.Entry)
			if proto.Unmarshal(row.Value, e) == nil && history.Has(e, field) {
				return true, nil
			}
			span.From = state.KeySpan(row.Name).To
		}
		if !page.More {
			return false, nil
		}
	}
}

// mayHaveValue reports whether the state or the rows may have a value in a field with these paths. It does not look at a hidden field,
// because the answer would tell something about its value.
func (k *kind) mayHaveValue(has journal.Contents, paths []*adminv1.ErasedPath) bool {
	var m protoreflect.Message
	if k.state != nil {
		m = patch.TypeOf(k.state).New()
		if proto.Unmarshal(has.State, m.Interface()) != nil {
			return true
		}
	}
	isDeclared := false
	for _, p := range paths {
		for _, spec := range k.collections {
			if _, isLive := has.Headers.Live(spec.Number); spec.Name == p.GetNames()[0] {
				isDeclared = true
				if isLive || column.IsHidden(spec.Field) {
					return true
				}
			}
		}
		if m != nil && m.Descriptor().Fields().ByTextName(p.GetNames()[0]) != nil {
			isDeclared = true
			if mayBeSet(m, p.GetNames()) {
				return true
			}
		}
	}
	isRemoved := func(h collection.Header) bool {
		return !h.IsDropped && h.Number() < rowspec.HistoryNumber && k.collections[h.Number()] == nil
	}
	return !isDeclared && ((m != nil && len(m.GetUnknown()) > 0) || slices.ContainsFunc(has.Headers, isRemoved))
}

func mayBeSet(m protoreflect.Message, names []string) (is bool) {
	f := m.Descriptor().Fields().ByTextName(names[0])
	switch {
	case f == nil:
		return len(m.GetUnknown()) > 0
	case column.IsHidden(f):
		return true
	case !m.Has(f):
	case len(names) == 1:
		return true
	case f.IsMap():
		for _, v := range m.Get(f).Map().Range {
			is = is || (len(names) > 2 && f.MapValue().Message() != nil && mayBeSet(v.Message(), names[2:]))
		}
	case f.Message() == nil:
	case f.IsList():
		for i := range m.Get(f).List().Len() {
			is = is || mayBeSet(m.Get(f).List().Get(i).Message(), names[1:])
		}
	default:
		return mayBeSet(m.Get(f).Message(), names[1:])
	}
	return is
}
