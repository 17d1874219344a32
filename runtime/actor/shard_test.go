package actor

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// TestNoResultWhileNodeCloses checks the moment in which a closing node has ended its context, and still has its lease and its
// shards. Its actors undo transactions then that another node may have stored, so no result may leave.
func TestNoResultWhileNodeCloses(t *testing.T) {
	meta := memmeta.New()
	defer meta.Close()
	space, err := metadata.NewSpace("closing")
	if err != nil {
		t.Fatal(err)
	}
	session, err := member.Join(t.Context(), member.Config{Store: meta, Space: space,
		Member: member.Member{Session: member.NewID(), ClientOnly: true}})
	if err != nil {
		t.Fatal(err)
	}
	defer session.Close(t.Context())
	s := &Shard{node: &node{Config: Config{Session: member.NewCurrent(session)}}}
	s.ctx, s.cancel = context.WithCancelCause(t.Context())
	if fail := s.checkOwner(nil, time.Now()); fail != nil {
		t.Fatal(fail.Message)
	}
	s.cancel(nil)
	if fail := s.checkOwner(nil, time.Now()); fail == nil || fail.Outcome != guarantee.MaybeExecuted {
		t.Errorf("the result is %v, want a failure with the outcome MaybeExecuted", fail)
	}
}
