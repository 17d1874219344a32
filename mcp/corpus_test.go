//go:build slow

package mcp_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/bufbuild/protocompile"
	"github.com/google/jsonschema-go/jsonschema"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/spec/protofile"
	shapesv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/shapes/v1"
	"github.com/cajun-go/cajun/mcp"
)

type object = map[string]any

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// corpus is the tools of proto files.
type corpus struct {
	tools []mcp.Described
	types *dynamicpb.Types
}

func newCorpus(set *descriptorpb.FileDescriptorSet) corpus {
	files := must(protodesc.NewFiles(set))
	var methods []protoreflect.MethodDescriptor
	for _, listed := range set.GetFile() {
		services := must(files.FindFileByPath(listed.GetName())).Services()
		for i := range services.Len() {
			for j := range services.Get(i).Methods().Len() {
				methods = append(methods, services.Get(i).Methods().Get(j))
			}
		}
	}
	comment := func(d protoreflect.Descriptor) string { return strings.Repeat("é"+string(d.Name()), 20) }
	types := dynamicpb.NewTypes(files)
	return corpus{mcp.Describe(methods, types, comment), types}
}

// ownCorpus has odd.proto, shapes.proto, and a file with enums that are too large for a schema.
func ownCorpus(t *testing.T) corpus {
	var values strings.Builder
	for i := range 600 {
		fmt.Fprintf(&values, "V%d = %d;", i, i)
	}
	sources := map[string]string{"odd.proto": string(must(os.ReadFile("testdata/odd.proto"))), "enums.proto": `edition = "2023";
		enum E {` + values.String() + `} message M { E a = 1; E b = 2; int32 c = 3 [features.field_presence = LEGACY_REQUIRED];
		M d = 4 [features.message_encoding = DELIMITED]; }
		service S { rpc ` + strings.Repeat("Long", 20) + `(M) returns (M); }`}
	linked := protocompile.ResolverFunc(func(path string) (protocompile.SearchResult, error) {
		d, err := protoregistry.GlobalFiles.FindFileByPath(path)
		return protocompile.SearchResult{Desc: d}, err
	})
	compiler := protocompile.Compiler{Resolver: protocompile.CompositeResolver{
		&protocompile.SourceResolver{Accessor: protocompile.SourceAccessorFromMap(sources)}, linked}}
	files := must(compiler.Compile(t.Context(), "odd.proto", "enums.proto", shapesv1.File_lab_shapes_v1_shapes_proto.Path()))
	set := new(descriptorpb.FileDescriptorSet)
	decoded := new(descriptorpb.FileDescriptorSet)
	for _, f := range protofile.WithImports(files...) {
		set.File = append(set.File, protodesc.ToFileDescriptorProto(f))
	}
	if err := proto.Unmarshal(must(proto.Marshal(set)), decoded); err != nil { // gives the options their generated types
		t.Fatal(err)
	}
	return newCorpus(decoded)
}

// corpora returns the own corpus, and that of the generator.
func corpora(t *testing.T) []corpus {
	set := new(descriptorpb.FileDescriptorSet)
	if err := proto.Unmarshal(must(os.ReadFile("../cmd/protoc-gen-cajun/internal/corpus/testdata/descriptors.binpb")), set); err != nil {
		t.Fatal(err)
	}
	return []corpus{ownCorpus(t), newCorpus(set)}
}

// asJavaScript returns a value as a client in JavaScript has it: all numbers are floats.
func asJavaScript[T any](value any) (decoded T) {
	if err := json.Unmarshal(must(json.Marshal(value)), &decoded); err != nil {
		panic(err)
	}
	return decoded
}

// rules checks one schema against what providers document for the parameters of functions.
type rules struct {
	*testing.T
	name                             *regexp.Regexp
	properties, enumValues, enumText int
}

func (r *rules) check(path string, s object, level int) {
	broken := func(isBroken bool, rule string) {
		if isBroken {
			r.Errorf("%s breaks the rule of %s", path, rule)
		}
	}
	if choices, ok := s["anyOf"].([]any); ok {
		broken(level == 0, "Anthropic and OpenAI: no anyOf at the top")
		broken(len(s) > 1, "Gemini: nothing beside anyOf")
		for _, choice := range choices {
			r.check(path, choice.(object), level)
		}
		return
	}
	for keyword := range s {
		broken(!slices.Contains(strings.Fields("type description properties additionalProperties required items enum format pattern "+
			"minimum maximum minLength"), keyword), "Gemini and OpenAI: no "+keyword)
	}
	kind, _ := s["type"].(string)
	properties, hasProperties := s["properties"].(object)
	values, _ := s["enum"].([]any)
	broken(kind == "", "Gemini: exactly one type")
	broken(level == 0 && kind != "object", "all: an object at the top")
	broken(hasProperties != (kind == "object"), "OpenAI and Gemini: objects and only they have properties")
	broken((s["items"] != nil) != (kind == "array"), "OpenAI and Gemini: arrays and only they have items")
	broken(s["format"] != nil && s["format"] != "date-time", "Gemini: no other format")
	broken(values != nil && kind != "string", "Gemini: only strings have an enum")
	broken(level >= 10 && (kind == "object" || kind == "array"), "OpenAI: 10 levels")
	r.properties, r.enumValues, r.enumText = r.properties+len(properties), r.enumValues+len(values), r.enumText+len(fmt.Sprint(values...))
	broken(r.properties > 5000 || r.enumValues > 1000 || r.enumText > 15_000, "OpenAI: 5,000 properties, and 1,000 values of enums")
	required, _ := s["required"].([]any)
	for _, name := range required {
		broken(properties[name.(string)] == nil, "Gemini: required names a property")
	}
	for name, p := range properties {
		broken(!r.name.MatchString(name), "Anthropic and Gemini: the name "+name)
		r.check(path+"."+name, p.(object), level+1)
	}
	for _, keyword := range []string{"items", "additionalProperties"} {
		if inner, ok := s[keyword].(object); ok {
			r.check(path+"[]", inner, level+1)
		}
	}
}

func TestSchemasFitProviders(t *testing.T) {
	name := regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]{0,63}$`)
	for _, c := range corpora(t) {
		seen := make(map[string]bool)
		for _, tool := range c.tools {
			if !name.MatchString(tool.Name) || seen[tool.Name] || len(tool.Description) > 1024 {
				t.Errorf("%s has the name %s, and a description of %d bytes", tool.Method.FullName(), tool.Name, len(tool.Description))
			}
			seen[tool.Name] = true
			(&rules{T: t, name: name}).check(tool.Name, asJavaScript[object](tool.InputSchema), 0)
		}
	}
}

// model makes values from a schema, and knows nothing else. It writes them as protobuf's JSON does, so that they can be compared.
type model struct{ *rand.Rand }

func (m model) pick(values ...any) any { return values[m.IntN(len(values))] }

func (m model) value(s object) any {
	if choices, ok := s["anyOf"].([]any); ok {
		return m.value(m.pick(choices...).(object))
	}
	switch s["type"] {
	case "object":
		return m.object(s)
	case "array":
		items := []any{}
		for range m.IntN(3) {
			items = append(items, m.value(s["items"].(object)))
		}
		return items
	case "string":
		return m.string(s)
	case "integer":
		return m.pick(s["minimum"], s["maximum"], 1.0)
	case "number":
		if s["maximum"] != nil {
			return m.pick(s["minimum"], s["maximum"], 0.0, 0.1)
		}
		return m.pick(0.0, -0.1, 1e300, 5e-324)
	case "boolean":
		return m.pick(true, false)
	}
	return nil
}

func (m model) string(s object) any {
	about, _ := s["description"].(string)
	values, _ := s["enum"].([]any)
	pattern, _ := s["pattern"].(string)
	switch _, example, _ := strings.Cut(about, "such as "); {
	case slices.Contains(values, "PORT"):
		return m.pick("LEFT", "RIGHT") // an alias comes back with another name
	case values != nil:
		return m.pick(values...)
	case strings.HasSuffix(about, "A whole number in a string."):
		matches := regexp.MustCompile(pattern).MatchString
		if matches("-1") {
			return m.pick("0", "-9223372036854775808", "9223372036854775807", "9007199254740993")
		}
		return m.pick("0", "18446744073709551615", "725653563933458433")
	case strings.HasSuffix(about, "base64."):
		return m.pick("", "/w==", "+/8A")
	case example != "":
		return strings.TrimSuffix(example, ".")
	case s["minLength"] != nil:
		return m.pick("a/b", "0", "ü")
	}
	return m.pick("", "12", "<\"\\\x00\u2028😀>")
}

func (m model) object(s object) object {
	all := object{}
	groups := map[string]bool{}
	required, _ := s["required"].([]any)
	properties := s["properties"].(object)
	for _, name := range slices.Sorted(maps.Keys(properties)) {
		_, group, _ := strings.Cut(fmt.Sprint(properties[name]), "Set only one field of the group ")
		group, _, _ = strings.Cut(group, ".")
		if slices.Contains(required, any(name)) || (m.IntN(2) == 0 && !groups[group]) {
			all[name], groups[group] = m.value(properties[name].(object)), group != ""
		}
	}
	about, _ := s["description"].(string)
	entry, isMap := s["additionalProperties"].(object)
	switch {
	case isMap && strings.HasSuffix(about, "true or false."):
		all[m.pick("true", "false").(string)] = m.value(entry)
	case isMap && strings.HasSuffix(about, "whole numbers."):
		all[m.pick("0", "2147483647").(string)] = m.value(entry)
	case isMap:
		all[m.pick("", "@type", "a b").(string)] = m.value(entry)
	case strings.Contains(about, `"@type"`):
		all = object{"@type": "type.googleapis.com/google.protobuf.Duration", "value": "1.500s"}
	case s["additionalProperties"] == true && !strings.Contains(about, "A message"):
		all["free"] = m.pick(nil, "text", []any{1.5, object{}})
	}
	return all
}

// isIn reports whether got has all values of sent. A field may have another name there, because some names do not fit a schema.
func isIn(sent, got any) bool {
	switch sent := sent.(type) {
	case object:
		members, ok := got.(object)
		for name, value := range sent {
			candidates := slices.Collect(maps.Values(members))
			if same, ok := members[name]; ok {
				candidates = []any{same}
			}
			ok = ok && slices.ContainsFunc(candidates, func(got any) bool { return isIn(value, got) })
		}
		return ok
	case []any:
		items, ok := got.([]any)
		return ok && slices.EqualFunc(sent, items, isIn)
	}
	return sent == got || (sent == "NULL_VALUE" && got == nil)
}

func TestValuesOfSchemasArrive(t *testing.T) {
	m := model{rand.New(rand.NewPCG(39, 1))}
	for i, c := range corpora(t) {
		for _, tool := range c.tools {
			schema := asJavaScript[object](tool.InputSchema)
			validator := must(asJavaScript[*jsonschema.Schema](tool.InputSchema).Resolve(nil))
			for range []int{30, 3}[i] {
				sent := m.object(schema)
				text := must(json.Marshal(sent))
				encoded, others, err := tool.Parse(text)
				request := dynamicpb.NewMessage(tool.Method.Input())
				if invalid := validator.Validate(sent); invalid != nil || err != nil ||
					(protojson.UnmarshalOptions{Resolver: c.types}).Unmarshal(encoded, request) != nil {
					t.Fatalf("%s %s: the schema says %v, and the tool %v", tool.Name, text, invalid, err)
				}
				maps.DeleteFunc(sent, func(name string, _ any) bool { return slices.Contains(others, name) })
				got := asJavaScript[any](json.RawMessage(must(protojson.MarshalOptions{Resolver: c.types, EmitDefaultValues: true}.Marshal(request))))
				if !isIn(sent, got) && !isIn(sent, object{"value": got}) {
					t.Fatalf("%s %s has arrived as %v", tool.Name, text, got)
				}
			}
		}
	}
}

func TestArguments(t *testing.T) {
	c := ownCorpus(t)
	const rounded, shape = "may have rounded", `"@type":"type.googleapis.com/lab.shapes.v1.Shape"`
	for _, test := range []struct{ method, arguments, want string }{
		{"Keep", `"oneInt64":9007199254740991`, "9007199254740991"},
		{"Keep", `"oneInt64":725653563933458433`, "725653563933458433"}, // no float has these digits
		{"Keep", `"oneInt64":9007199254740992`, rounded},
		{"Keep", `"one_sint64":-725653563933458400`, rounded},
		{"Keep", `"oneUint64":725653563933458432`, rounded},
		{"Keep", `"oneFixed64":7.256535639334584E17`, rounded},
		{"Keep", `"numbers":[1,1e18]`, rounded},
		{"Keep", `"byBool":{"true":1e18}`, rounded},
		{"Keep", `"byInt64":{"1":1e18}`, rounded},
		{"Keep", `"children":[{"parent":{"wrappedUint64":1e18}}]`, rounded},
		{"Keep", `"any":{` + shape + `,"amount":1e18}`, rounded},
		{"Keep", `"any":{"@type":"google.protobuf.Int64Value","value":1e18}`, rounded},
		{"Keep", `"any":{` + shape + `,"value":1e18}`, "1e18"},
		{"Keep", `"any":{"word":"a"}`, `needs "@type"`},
		{"Keep", `"any":{"@type":"x/y"}`, "does not know the type"},
		{"Keep", `"oneDouble":1e18,"oneFloat":"NaN","oneInt32":2.0,"color":1,"word":null,"repeatCall":null`, `"NaN"`},
		{"Keep", `"oneInt32":2.5`, "oneInt32"},
		{"Keep", `"repeatCall":2.5`, "repeatCall must be a whole number"},
		{"Keep", `"time":"2030-01-01t00:00:00z"`, "2030-01-01T00:00:00Z"},
		{"Keep", `"word":"a","amount":"1"`, "already set"},
		{"Keep", `"word":"a","word":"b"`, "duplicate"},
		{"Keep", `"byString":{"\ud800":{}}`, "no valid JSON"},
		{"Keep", `"parent":{"words":"a"}`, `unknown field "words"`},
		{"Number", `"number":null`, "number must have the key"},
		{"Count", `"mirror":"m"`, "must be in the argument value"},
		{"A_B", `"repeatKeyKey":"k","[odd.extra]":1e18`, rounded},
	} {
		tool := c.tools[slices.IndexFunc(c.tools, func(d mcp.Described) bool { return string(d.Method.Name()) == test.method })]
		if test.method == "Keep" {
			test.arguments += `,"mirrorKey":"m"`
		}
		request, _, err := tool.Parse([]byte("{" + test.arguments + "}"))
		if err != nil {
			request = []byte(err.Error())
		}
		if !strings.Contains(string(request), test.want) {
			t.Errorf("%s: got %s, want %s", test.arguments, request, test.want)
		}
	}
}
