//go:build slow

package patch_test

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/patch"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

const source = `syntax = "proto3";
message Customer {
  string name = 1;
  int64 cents = 2;
  Address address = 3;
  repeated Address former = 4;
  string iban = 5 [debug_redact = true];
  oneof contact { string mail = 6; string phone = 7; string pager = 8 [debug_redact = true]; }
}
message Address { string city = 1; string zip = 2; string door = 3 [debug_redact = true]; }`

const insert, overwrite, update = statev1.Patch_MODE_INSERT, statev1.Patch_MODE_OVERWRITE, statev1.Patch_MODE_UPDATE

type customers struct {
	*testing.T
	protoreflect.MessageDescriptor
}

func (c customers) decode(text string) proto.Message {
	m := dynamicpb.NewMessage(c.MessageDescriptor)
	if err := prototext.Unmarshal([]byte(text), m); err != nil {
		c.Fatal(err)
	}
	return m
}

func (c customers) encode(text string) []byte {
	encoded, _ := proto.Marshal(c.decode(text))
	return encoded
}

func (c customers) patch(mode statev1.Patch_Mode, fields string) (*patch.Patch, error) {
	p := &statev1.Patch{Mode: mode}
	for name := range strings.FieldsSeq(fields) {
		if name == "--hidden" {
			p.HasHidden = true
			continue
		}
		path := new(statev1.FieldPath)
		in := c.MessageDescriptor
		for part := range strings.SplitSeq(name, ".") {
			f := in.Fields().ByName(protoreflect.Name(part))
			path.Numbers, in = append(path.Numbers, int32(f.Number())), f.Message()
		}
		p.Fields = append(p.Fields, path)
	}
	return patch.New(p, c.MessageDescriptor)
}

func TestApply(t *testing.T) {
	c := customers{t, protosource.Compile(t, source).Messages().Get(0)}
	for _, test := range []struct {
		mode statev1.Patch_Mode
		// shown is the stored message at the time of the preview. want is a message, an outcome, or a part of an error after "!".
		fields, shown, stored, value, want string
	}{
		{insert, "name", "", "", `name:"a"`, `name:"a"`},
		{insert, "name", "", `name:"a" cents:1`, `name:"a"`, "UNCHANGED"},
		{insert, "name", "", `name:"b"`, `name:"a"`, "EXISTS"},
		{overwrite, "name cents", "", `name:"b" cents:1 iban:"x"`, `name:"a"`, `name:"a" iban:"x"`},
		{overwrite, "address.city", "", `cents:1`, ``, "UNCHANGED"},
		{overwrite, "address.city", "", `address{city:"a" zip:"1"}`, `address{city:"b"}`, `address{city:"b" zip:"1"}`},
		{overwrite, "address", "", `address{city:"a" zip:"1" door:"x"}`, `address{city:"b"}`, `address{city:"b" door:"x"}`},
		{overwrite, "address --hidden", "", `address{city:"a" door:"x"}`, `address{city:"b"}`, `address{city:"b" door:"x"}`},
		{overwrite, "address.door --hidden", "", `address{city:"a" door:"x"}`, ``, `address{city:"a"}`},
		{overwrite, "address former --hidden", "", `name:"a" address{door:"x"} former{door:"x"}`, ``, `name:"a"`},
		{overwrite, "former --hidden", "", `former{door:"x"}`, `former{door:"y"}`, `former{door:"y"}`},
		{overwrite, "former --hidden", "", `former{door:"x"}`, `former{city:"b"}`, "!would wipe hidden"},
		{overwrite, "address", "", `address{door:"x"}`, ``, "!would wipe hidden"},
		{overwrite, "former", "", `former{city:"a" door:"x"}`, `former{city:"a"}`, "UNCHANGED"},
		{overwrite, "former", "", `former{city:"a" door:"x"}`, `former{city:"b"}`, "!would wipe hidden"},
		{overwrite, "mail phone", "", `phone:"1"`, `mail:"a"`, `mail:"a"`},
		{overwrite, "mail phone", "", `pager:"1"`, `mail:"a"`, "!would wipe hidden"},
		{overwrite, "mail phone", "", `pager:"1"`, ``, "UNCHANGED"},
		{overwrite, "iban", "", `name:"a"`, `iban:"x"`, "!needs --hidden"},
		{insert, "name", "", "", `iban:"x"`, "!needs --hidden"},
		{insert, "address", "", "", `address{door:"x"}`, "!needs --hidden"},
		{overwrite, "former", "", `name:"a"`, `former{door:"x"}`, "!needs --hidden"},
		{update, "cents", "", "", `cents:2`, "MISSING"},
		{update, "cents", `cents:1 name:"a"`, `cents:1 name:"b"`, `cents:2`, `cents:2 name:"b"`},
		{update, "cents", `cents:1`, `cents:3`, `cents:2`, "DIFFERS"},
		{update, "cents", `cents:1`, `cents:2`, `cents:2`, "UNCHANGED"},
		{update, "mail", `phone:"1"`, `phone:"2"`, `mail:"a"`, "DIFFERS"},
		{update, "address.city", `cents:1`, `address{zip:"1"}`, `address{city:"a"}`, `address{city:"a" zip:"1"}`},
	} {
		var after []byte
		var outcome statev1.ImportResult_Outcome
		p, err := c.patch(test.mode, test.fields)
		if err == nil {
			expected, _ := p.Values(c.encode(test.shown))
			after, outcome, err = p.Apply(c.encode(test.stored), test.stored != "", &statev1.ImportedRow{Value: c.encode(test.value), Expected: expected})
		}
		got := dynamicpb.NewMessage(c.MessageDescriptor)
		isRight := false
		switch part, isError := strings.CutPrefix(test.want, "!"); {
		case err != nil || isError:
			isRight = err != nil && isError && strings.Contains(err.Error(), part)
		case outcome == statev1.ImportResult_OUTCOME_DONE && strings.Contains(test.want, ":"):
			isRight = proto.Unmarshal(after, got) == nil && proto.Equal(got, c.decode(test.want))
		default:
			isRight = outcome.String() == "OUTCOME_"+test.want
		}
		if !isRight {
			t.Errorf("%+v: {%v}, %v, %v", test, got, outcome, err)
		}
	}
}

func TestValuesAreNotHidden(t *testing.T) {
	c := customers{t, protosource.Compile(t, source).Messages().Get(0)}
	p, _ := c.patch(update, "address former mail")
	values, err := p.Values(c.encode(`name:"secret" address{city:"a" door:"secret"} former{door:"secret"} pager:"secret"`))
	if err != nil || strings.Contains(string(values), "secret") || !strings.Contains(string(values), "a") {
		t.Errorf("the values are %q, %v", values, err)
	}
}

func TestUnknownFieldsStay(t *testing.T) {
	c := customers{t, protosource.Compile(t, source).Messages().Get(0)}
	const unknown = "\xa8\x06\x07"
	stored := c.decode(`address{city:"a"}`).ProtoReflect()
	stored.SetUnknown([]byte(unknown))
	stored.Get(column.Path(c.MessageDescriptor, "address")[0]).Message().SetUnknown([]byte(unknown))
	encoded, _ := proto.Marshal(stored.Interface())
	p, _ := c.patch(overwrite, "address")
	if after, _, err := p.Apply(encoded, true, &statev1.ImportedRow{Value: c.encode(`address{city:"b"}`)}); strings.Count(string(after), unknown) != 2 {
		t.Errorf("the message is %q, %v", after, err)
	}
}
