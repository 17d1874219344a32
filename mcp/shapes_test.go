//go:build slow

package mcp_test

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	shapesv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/shapes/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/shapes/v1/shapesv1cajun"
	"github.com/cajun-go/cajun/mcp"
)

type mirror struct{ state *shapesv1.Shape }

func (m mirror) Keep(_ context.Context, r *shapesv1.Shape) (*shapesv1.Shape, error) {
	proto.Reset(m.state)
	proto.Merge(m.state, r)
	return r, nil
}

func (mirror) Number(_ context.Context, r *shapesv1.Numbered) (*shapesv1.Numbered, error) {
	return r, nil
}

func (mirror) Count(_ context.Context, r *wrapperspb.Int64Value) (*wrapperspb.Int64Value, error) {
	return r, nil
}

func (mirror) Say(_ context.Context, r *structpb.Value) (*structpb.Value, error) { return r, nil }

// TestShapesComeBack sends values of the schemas through a preview, an approval and an actor on another node.
func TestShapesComeBack(t *testing.T) {
	s := start(t, mcp.Only(shapesv1cajun.MirrorKind, shapesv1cajun.EchoKind))
	s.Add(shapesv1cajun.HostMirror(func(_ *cajun.Self, s *shapesv1.Shape) (mirror, error) { return mirror{s}, nil }),
		shapesv1cajun.HostEcho(func(*cajun.Self) (mirror, error) { return mirror{}, nil }))
	a := &agent{site: s, user: "alice", answer: yes}
	m := model{rand.New(rand.NewPCG(39, 2))}
	a.wants("Mirror_Number", `{"number":"0"}`, `"0"`, 500)
	a.wants("Mirror_Keep", `{"mirrorKey":"m","oneDouble":"NaN"}`, `"NaN"`, 500)
	tools := must(a.connected.ListTools(t.Context(), nil)).Tools
	if len(tools) != 4 {
		t.Fatal(tools)
	}
	for _, tool := range tools {
		for range 15 {
			sent := m.object(tool.InputSchema.(object))
			arguments := string(must(json.Marshal(sent)))
			reply, _, _ := strings.Cut(a.call(tool.Name, arguments), "\n")
			for _, name := range []string{"mirrorKey", "echo", "repeatCall"} {
				delete(sent, name)
			}
			var want, got any = sent, nil
			if tool.Name != "Mirror_Keep" {
				delete(sent, "repeat")
				if tool.Name != "Mirror_Number" {
					want = sent["value"]
				}
			}
			if json.Unmarshal([]byte(reply), &got) != nil || !isIn(want, got) {
				t.Fatalf("%s %s has the reply %s", tool.Name, arguments, reply)
			}
		}
	}
}
