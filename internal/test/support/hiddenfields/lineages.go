// Package hiddenfields has sequences of programs that hide a field after a history has stored its values. Each reader of histories is tested with them.
package hiddenfields

import (
	"errors"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
	"github.com/cajun-go/cajun/state/memstate"
)

// forget is no program, but an operator who resets the schemas.
const forget = ""

// A Case is a sequence of programs.
type Case struct {
	// Programs are proto files with the message State, and perhaps Rows. One that the earlier ones refuse resets their schemas.
	Programs []string
	// Changes has stored changes, and how the last program shows them.
	Changes map[string]string
}

// Cases returns the cases by their names.
func Cases() map[string]Case {
	const (
		code    = "message Card { int32 n = 1; int32 code = 2; }"
		pin     = "message Card { int32 n = 1; int32 pin = 2 [debug_redact = true]; }"
		neither = "message Card { int32 n = 1; }"
		list    = "message State { repeated Card cards = 1; }"
		rows    = `message State {} message Rows { repeated Card cards = 1 [(cajun.v1.rows).key = "n"]; }`
		outer   = "message State { Profile p = 1; }"
		profile = outer + "message Profile { Card card = 1; int32 age = 2; }"
	)
	onlyCode := map[string]string{"cards[0].code = 7": "cards[0].code = (hidden)", `cards[0] = {"n":1,"code":7}`: `cards[0] = {"n":1,"code":(hidden)}`}
	wholeList := map[string]string{"cards[0].code = 7": "cards = (hidden)"}
	wholeCard := map[string]string{"p.card.code = 7": "p.card = (hidden)", "p.age = 1": "p.age = 1",
		`p = {"card":{"code":7},"age":1}`: `p = {"card":(hidden),"age":1}`}
	return map[string]Case{
		"renamed and moved":        {[]string{list + code, list + pin, rows + pin}, onlyCode},
		"renamed with the move":    {[]string{list + code, rows + pin}, onlyCode},
		"moved with other numbers": {[]string{list + code, list + pin, rows + "message Card { int32 n = 1; int32 color = 2; }"}, onlyCode},
		"hidden list moved":        {[]string{"message State { repeated Card cards = 1 [debug_redact = true]; }" + code, rows + code}, wholeList},
		"removed":                  {[]string{list + code, list + pin, list + neither}, onlyCode},
		"removed after a rollback": {[]string{list + "message Card { int32 code = 2 [debug_redact = true]; }", list + code, list + neither}, onlyCode},
		"parent removed":           {[]string{profile + code, profile + pin, outer + "message Profile {}"}, wholeCard},
		"name of parent reused": {[]string{profile + code, outer + code + "message Profile { Card old = 1; }", outer + pin +
			"message Profile { Card old = 1; Other card = 3; } message Other { int32 x = 1 [debug_redact = true]; }"}, wholeCard},
		"message renamed and removed": {[]string{list + code,
			"message State { repeated Key keys = 1; } message Key { int32 pin = 2 [debug_redact = true]; }", "message State {}"}, wholeList},
		"Any removed": {[]string{"message State { google.protobuf.Any a = 1; }", "message State {}"},
			map[string]string{`a = {"@type":"x/Card","value":{"pin":7}}`: "a = (hidden)"}},
		"removed, then reset":       {[]string{list + code, list + pin, list + neither, forget, list + neither}, onlyCode},
		"renamed, then reset twice": {[]string{list + code, forget, list + pin, forget, list + pin}, onlyCode},
		"number reused by a reset":  {[]string{list + code, list + pin, list + "message Card { int32 n = 1; string color = 2; }"}, onlyCode},
		"collection removed, then reset": {[]string{rows + code, rows + pin, "message State {} message Rows {}", forget, "message State {}"},
			wholeList},
		"message turned into a number": {[]string{profile + code, profile + pin, outer + "message Profile { int32 card = 1; int32 age = 2; }"},
			wholeCard},
		"list turned into a map":     {[]string{list + code, list + pin, "message State { map<int32, int32> cards = 1; }"}, wholeList},
		"list turned into a message": {[]string{list + code, list + pin, forget, "message State { Card cards = 1; }" + pin}, onlyCode},
		"never hidden, then reset":   {[]string{list + code, forget, "message State {}"}, map[string]string{"cards[0].code = 7": "cards[0].code = 7"}},
		"never hidden":               {[]string{list + code, "message State {}"}, map[string]string{"cards[0].code = 7": "cards[0].code = 7"}},
	}
}

// Deploy starts the programs in their order. It returns the messages of the last one, and the stored schemas. rows may be nil.
func (c Case) Deploy(t *testing.T) (state, rows protoreflect.MessageDescriptor, ofState, ofRows []*statev1.StateSchema) {
	t.Helper()
	store := memstate.New()
	parts := []string{"k", stateschema.RowsOf("k")}
	defer store.Close()
	for _, program := range c.Programs {
		if program == forget {
			if _, err := stateschema.Forget(t.Context(), store, parts[0]); err != nil {
				t.Fatal(err)
			}
			continue
		}
		all := protosource.Compile(t, `syntax = "proto3"; import "google/protobuf/any.proto"; import "cajun/v1/options.proto"; `+program).Messages()
		state, rows = all.ByName("State"), all.ByName("Rows")
		declared := map[string]protoreflect.MessageDescriptor{parts[0]: state}
		if rows != nil {
			declared[parts[1]] = rows
		}
		err := stateschema.Remember(t.Context(), store, declared, "")
		if refused, ok := errors.AsType[*stateschema.RefusedError](err); ok {
			err = stateschema.Remember(t.Context(), store, declared, refused.Code)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	known, err := stateschema.Load(t.Context(), store, stateschema.Recorded(parts[0]))
	if err != nil {
		t.Fatal(err)
	}
	return state, rows, stateschema.WithForgotten(known, parts[0]), stateschema.WithForgotten(known, parts[1])
}
