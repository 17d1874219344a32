package docs

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"github.com/bufbuild/protocompile"
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/state/memstate"
)

// accountState returns the descriptor of a state with these fields.
func accountState(t *testing.T, fields string) protoreflect.MessageDescriptor {
	t.Helper()
	file := `syntax = "proto3"; package bank.v1; message AccountState {` + fields + `}
		message Money { int64 cents = 1; } message Amount { int64 cents = 1; }`
	compiler := protocompile.Compiler{Resolver: &protocompile.SourceResolver{
		Accessor: protocompile.SourceAccessorFromMap(map[string]string{"bank.proto": file})}}
	files, err := compiler.Compile(t.Context(), "bank.proto")
	if err != nil {
		t.Fatalf("%s: %v", fields, err)
	}
	return files[0].Messages().ByName("AccountState")
}

// TestSchemaChanges compares the table of allowed changes with the code.
func TestSchemaChanges(t *testing.T) {
	found := map[string]int{}
	row := regexp.MustCompile("(?m)^\\| [^|]*\\| (`.+` → `.+`) \\| (\\w+) \\|$")
	for _, match := range row.FindAllStringSubmatch(read(t, "data.md"), -1) {
		var earlier []*statev1.StateSchema
		steps := strings.Split(match[1], " → ")
		result := "allowed"
		for i, fields := range steps {
			s := stateschema.Describe(accountState(t, strings.Trim(fields, "`")))
			if len(stateschema.Compare(s, earlier...)) > 0 {
				result = "refused"
				if i < len(steps)-1 {
					t.Errorf("%s: the program before the last one is refused", match[1])
				}
			}
			earlier = append(earlier, s)
		}
		if result != match[2] {
			t.Errorf("%s is %s", match[0], result)
		}
		found[result]++
	}
	if found["allowed"] < 5 || found["refused"] < 5 {
		t.Errorf("the table has the rows %v", found)
	}
}

// TestSchemaError checks that the page shows the error of a refused program.
func TestSchemaError(t *testing.T) {
	store := memstate.New()
	defer store.Close()
	remember := func(fields string) error {
		return stateschema.Remember(t.Context(), store,
			map[string]protoreflect.MessageDescriptor{"bank.v1.Account": accountState(t, fields)}, "")
	}
	if err := remember("int64 cents = 1;"); err != nil {
		t.Fatal(err)
	}
	err := remember("string cents = 1;")
	if !errors.Is(err, stateschema.ErrRefused) || !strings.Contains(read(t, "data.md"), "could not start: "+err.Error()+"\n") {
		t.Errorf("the page does not show the error\n%v", err)
	}
}
