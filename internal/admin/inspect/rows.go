package inspect

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/reflect/protoregistry"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/table"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// Collections implements cajun.admin.v1.CollectionService.
type Collections struct{ *Local }

// ReadRows implements the API. The owner of the actor answers, because it has the state store and the types of the rows.
func (c Collections) ReadRows(ctx context.Context, r *adminv1.ReadRowsRequest) (*adminv1.ReadRowsResponse, error) {
	reply := new(adminv1.ReadRowsResponse)
	if fail := c.askOwner(ctx, r.GetKind(), r.GetKey(), r, reply); fail != nil {
		return nil, fail.Err()
	}
	return reply, nil
}

// readRows returns rows of an actor whose shard this node serves.
func (l *Local) readRows(ctx context.Context, r *adminv1.ReadRowsRequest) (*adminv1.ReadRowsResponse, *rpc.Failure) {
	id, fail := l.actorID(r.GetKind(), r.GetKey())
	if fail != nil {
		return nil, fail
	}
	headers, fail := l.Actors.Headers(ctx, id)
	if fail != nil {
		return nil, fail
	}
	specs := l.Actors.Kinds[id.Shard.Kind].Collections()
	i := slices.IndexFunc(specs, func(s *rowspec.Spec) bool { return s.Name == r.GetCollection() })
	if i < 0 {
		var names []string
		for _, s := range specs {
			names = append(names, s.Name)
		}
		return nil, rpc.Refuse(connect.CodeNotFound, "%s has no collection %.40q: it has %s", r.GetKind(), r.GetCollection(),
			cmp.Or(strings.Join(names, ", "), "none"))
	}
	header, isLive := headers.Live(specs[i].Number)
	read := func(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
		if !isLive {
			return state.RowPage{}, nil
		}
		return collection.Read(ctx, l.State, header, q)
	}
	rows := table.Collection{Spec: specs[i], Actor: id, Types: protoregistry.GlobalTypes, Read: read, Cipher: l.Cipher}
	reply, err := rows.Page(ctx, r, int(pageSize(r.GetPageSize())))
	if err != nil {
		return nil, rpc.OwnError(err)
	}
	return reply, nil
}

// describeCollections returns the collections that a proto file declares.
func describeCollections(specs []*rowspec.Spec, headers collection.Headers) (all []*adminv1.Collection) {
	for _, s := range specs {
		if s.Field == nil {
			continue
		}
		c := &adminv1.Collection{Name: s.Name, SearchableFields: uint32(len(table.Searchable(s))), IsHidden: table.IsHidden(s), IsLog: s.IsLog()}
		_, c.IsUsed = headers.Live(s.Number)
		for _, f := range s.Key {
			c.KeyFields = append(c.KeyFields, string(f.Name()))
		}
		all = append(all, c)
	}
	return all
}
