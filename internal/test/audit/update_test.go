package audit_test

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/audit"
	"github.com/cajun-go/cajun/internal/test/bubble"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// withOldNode is a metadata store in which the node with the name old says that it runs v0.3.0.
type withOldNode struct{ metadata.Store }

func (s withOldNode) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	t.Then = slices.Clone(t.Then)
	for i, op := range t.Then {
		if m := new(statev1.Member); strings.Contains(op.Key, "/members/") && proto.Unmarshal(op.Value, m) == nil && m.GetName() == "old" {
			m.Protocol = uint32(protocol.V3)
			t.Then[i].Value, _ = proto.Marshal(m)
		}
	}
	return s.Store.Commit(ctx, t)
}

// TestOlderNode checks that changes wait while their entries cannot be stored.
func TestOlderNode(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		meta := memmeta.New()
		t.Cleanup(func() { meta.Close() })
		b := &bank{T: t, Program: new(audit.Program), store: memstate.New(), ann: cajun.WithPrincipal(t.Context(), "ann")}
		b.Cluster = cajuntest.Start(t, 0, cajun.WithState(b.store), cajun.WithMetadata(withOldNode{meta}), cajun.WithLogger(slog.New(slog.DiscardHandler)))
		b.client = b.Node(b.Add(b.Host()...))
		b.change("a", cents(1))
		old := b.Add(cajun.WithName("old"))
		change := func(ctx context.Context) error { return errorOf(b.account("a").Change(ctx, cents(2))) }
		for _, err := range []error{change(b.ann), cajun.Atomically(b.ann, b.client, change), errorOf(b.account("a").Change(b.ann, b.Do(deleteSelf)))} {
			if !strings.Contains(fmt.Sprint(err), "while node old runs v0.3.0") {
				t.Errorf("the error is %v", err)
			}
		}
		b.must(b.account("a").Tell(b.ann, cents(3)))
		time.Sleep(time.Minute)
		b.must(errorOf(b.account("b").Get(b.ann, new(emptypb.Empty))))
		b.want(account, "a", "1 ann Change; cents: 0 → 1")
		b.must(b.Node(old).Close())
		b.Advance(time.Hour)
		b.want(account, "a", "1 ann Change; cents: 0 → 1", "2 ann Tell; cents: 1 → 3")
	})
}
