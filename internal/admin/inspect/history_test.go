//go:build slow

package inspect

import (
	"strings"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

func TestEarlierNamesOfField(t *testing.T) {
	var schemas []*statev1.StateSchema
	for _, fields := range []string{
		`int64 limit = 1; State address = 2; string gone = 3;`,
		`int64 ceiling = 1; State home = 2;`,
	} {
		file := protosource.Compile(t, `syntax = "proto3"; message State { `+fields+` }`)
		schemas = append(schemas, stateschema.Describe(file.Messages().Get(0)))
	}
	for path, want := range map[string]string{"ceiling": "limit ceiling", "limit": "limit ceiling", "home.ceiling": "address.limit home.ceiling",
		"gone": "gone", "celing": "", "ceiling.more": ""} {
		if got := strings.Join(namesOfPath(schemas, strings.Split(path, ".")), " "); got != want {
			t.Errorf("%s has had the names %q, want %q", path, got, want)
		}
	}
}
