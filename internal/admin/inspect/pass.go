package inspect

import (
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/runtime/refresh"
)

// describePass returns the latest pass over the actors of a kind, or nil without one.
func describePass(s *refresh.Status) *adminv1.ActorPass {
	p := s.Pass
	if p == nil {
		return nil
	}
	out := &adminv1.ActorPass{Activates: p.GetActivates(), Done: uint32(s.Done()), Shards: uint32(s.Shards),
		Checked: p.GetChecked(), Stored: p.GetStored(), Began: timestamppb.New(time.UnixMilli(p.GetBeganMillis()))}
	if p.GetEndedMillis() != 0 {
		out.Ended = timestamppb.New(time.UnixMilli(p.GetEndedMillis()))
		out.Done = out.Shards
	}
	for _, f := range p.GetFailed() {
		out.Failed = append(out.Failed, &adminv1.FailedShard{Number: f.GetNumber(), Actors: f.GetActors(), Key: f.GetKey(),
			Error: f.GetError()})
	}
	return out
}
