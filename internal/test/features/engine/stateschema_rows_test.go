package engine_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

// TestProgramWithOtherKeyIsRefused starts a program after one whose collection had the same key, and after one with another key.
func TestProgramWithOtherKeyIsRefused(t *testing.T) {
	program := probev1cajun.HostTray(func(*cajun.Self, *probev1.ShelfState) (probev1cajun.UnimplementedTray, error) {
		return probev1cajun.UnimplementedTray{}, nil
	})
	after := func(key string) (*cajun.Node, error) {
		v := newVersions(t)
		earlier := protosource.Compile(t, `syntax = "proto3"; import "cajun/v1/options.proto";
			message Rows { repeated Row old = 1 [(cajun.v1.rows).key = "`+key+`"]; } message Row { int64 number = 1; string name = 2; }`)
		rows := map[string]protoreflect.MessageDescriptor{stateschema.RowsOf(probev1cajun.TrayKind): earlier.Messages().Get(0)}
		if err := stateschema.Remember(t.Context(), v.state, rows, ""); err != nil {
			t.Fatal(err)
		}
		return v.start(program)
	}
	_, err := after("name")
	if text := fmt.Sprint(err); !errors.Is(err, cajun.ErrSchemaRefused) || !strings.Contains(text, "[key: string name = 2]") ||
		strings.Contains(text, "WithSchemaReset") {
		t.Errorf("after another key, the error is %v", err)
	}
	node, err := after("number")
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	// Older tools compare all that is in the field schemas with the state.
	reply, err := extend.Engine(node).Admin().GetStateSchemas(t.Context(), &adminv1.GetStateSchemasRequest{Kind: probev1cajun.TrayKind})
	if err != nil || len(reply.GetSchemas()) != 1 || len(reply.GetRowSchemas()) != 2 {
		t.Errorf("operators get %d schemas of the state and %d of the rows, %v", len(reply.GetSchemas()), len(reply.GetRowSchemas()), err)
	}
}
