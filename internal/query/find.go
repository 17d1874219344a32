package query

import (
	"context"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

// maxFound is the maximum number of index entries that one call of Query.find returns. It bounds the memory of a query and
// the size of a frame between two nodes.
const maxFound = 1024

// find returns the first entries in a range of the index, at most size and maxFound. A shorter list contains the last entries.
func (q Query) find(ctx context.Context, r state.Range, size int) (found []state.Found, err error) {
	r.Limit = min(size, maxFound)
	err = runSearch(ctx, q, r, 0, func(ctx context.Context, s *search) (fail *rpc.Failure) {
		found, fail = s.find(ctx)
		return fail
	}, func(ctx context.Context, s *search) *rpc.Failure {
		reply := new(adminv1.FindActorsReply)
		_, fail := s.askAny(ctx, s.encode(), reply)
		for _, f := range reply.GetFound() {
			found = append(found, s.decodeFound(f).Found)
		}
		s.building = reply.GetBuilding()
		return fail
	})
	return found, err
}

func (s *search) find(ctx context.Context) (found []state.Found, fail *rpc.Failure) {
	fail = s.whileComplete(ctx, func(part state.Range, _ func() bool) (err error) {
		found, err = s.State.Find(ctx, part)
		return err
	})
	if fail != nil || s.building != nil {
		return nil, fail
	}
	return found, nil
}

// AnswerFind answers the request of another node's Query.find.
func AnswerFind(ctx context.Context, d *dispatch.Dispatcher, r *adminv1.FindActors) (proto.Message, *rpc.Failure) {
	s := decodeSearch(d, r)
	s.part.Limit = min(s.part.Limit, maxFound)
	found, fail := s.find(ctx)
	if fail != nil {
		return nil, fail
	}
	reply := &adminv1.FindActorsReply{Building: s.building}
	for _, f := range found {
		reply.Found = append(reply.Found, encodeFound(entry{Found: f}))
	}
	return reply, nil
}

// count returns the number of entries in a range of the index. It ignores r.Limit.
func (q Query) count(ctx context.Context, r state.Range) (n int, err error) {
	r.Limit = 1
	err = runSearch(ctx, q, r, maxReading, func(ctx context.Context, s *search) (fail *rpc.Failure) {
		n, fail = s.count(ctx)
		return fail
	}, func(ctx context.Context, s *search) *rpc.Failure {
		reply := new(adminv1.CountActorsReply)
		_, fail := s.askAny(ctx, &adminv1.CountActors{Range: s.encode()}, reply)
		n, s.building = int(reply.GetCount()), reply.GetBuilding()
		return fail
	})
	if err != nil {
		return 0, err
	}
	return n, nil
}

func (s *search) count(ctx context.Context) (n int, fail *rpc.Failure) {
	fail = s.whileComplete(ctx, func(part state.Range, _ func() bool) (err error) {
		n, err = s.State.Count(ctx, part)
		return err
	})
	return n, fail
}

// AnswerCount answers the request of another node's Query.count.
func AnswerCount(ctx context.Context, d *dispatch.Dispatcher, r *adminv1.CountActors) (proto.Message, *rpc.Failure) {
	s := decodeSearch(d, r.GetRange())
	n, fail := s.count(ctx)
	if fail != nil {
		return nil, fail
	}
	return &adminv1.CountActorsReply{Count: uint64(n), Building: s.building}, nil
}
