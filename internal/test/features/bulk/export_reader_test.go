//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	boxesv1 "github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1/boxesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state/memstate"
)

// smallFiles returns a small home as an export, and as a file of "cajun home export".
func smallFiles(t *testing.T) (file, old string) {
	bubble.Test(t, func(t *testing.T) {
		w := startBoxes(t)
		w.run("acme/2", increase(2))
		w.run("acme/1", func(ctx context.Context, b *box) error {
			b.state.Count = 17
			b.state.Partner = "acme/2"
			b.state.Secret = &boxesv1.Secret{Pin: secret}
			return errors.Join(b.Log.Append(ctx, &boxesv1.Item{Name: "tea"}), b.Log.Append(ctx, &boxesv1.Item{Name: "milk"}),
				b.Notes.Put(ctx, &boxesv1.Item{Name: secret}), b.Pins.Put(ctx, &boxesv1.Secret{Pin: secret}))
		})
		order := w.order(increase(1))
		order.Box = "acme/1"
		w.Must(errors.Join(w.box("acme/1").Flow(neutral.Context(t), order), w.box("acme/1").Tell(neutral.Context(t), w.order(failForGood)),
			cajun.Schedule(neutral.Context(t), w.box("acme/1").Tell, order, cajun.Timer{Name: "t", After: time.Hour})))
		harness.Must(w.box("acme/1").Run(cajun.WithIdempotencyKey(neutral.Context(t), "k"), w.order(increase(0))))
		time.Sleep(time.Second)
		w.hold("acme/1")
		w.Must(w.box("acme/1").Work(neutral.Context(t), order))
		to := w.order(increase(1))
		w.run("acme/1", func(ctx context.Context, b *box) error { return b.pid("acme/2").Tell(ctx, to) })
		var text strings.Builder
		w.Must(w.Client().Home("tenant", "acme").Export(neutral.Context(t), &text))
		file, old = w.export(), text.String()
	})
	return file, old
}

func TestIncompleteExportsAreRefused(t *testing.T) {
	file, _ := smallFiles(t)
	lines := slices.Collect(strings.Lines(file))
	for i := range lines {
		before := strings.Join(lines[:i], "")
		after := strings.Join(lines[i+1:], "")
		for what, damaged := range map[string]string{"cut off": before, "cut": before + lines[i][:len(lines[i])-2], "missing": before + after,
			"twice": before + lines[i] + lines[i] + after} {
			if _, _, err := readExport(damaged, exportfile.Options{}); err == nil {
				t.Errorf("a file is accepted although its line %d is %s", i+1, what)
			}
		}
	}
}

func TestEditedExports(t *testing.T) {
	file, old := smallFiles(t)
	for _, text := range []string{file, old, "\xef\xbb\xbf" + strings.ReplaceAll(file, "\n", "\r\n\r\n"), strings.TrimSpace(file)} {
		if _, _, err := readExport(text, exportfile.Options{}); err != nil || !exportfile.Detect([]byte(text[:exportfile.DetectBytes/10])) {
			t.Errorf("a file is not detected, or has the error %v", err)
		}
	}
	if exportfile.Detect([]byte(`{"kind":"a","key":"b","type":"customer"}`)) || exportfile.Detect([]byte("format,cajun-export\n")) {
		t.Error("a file of another system passes for an export")
	}
	for _, c := range []struct{ old, new, want string }{
		{`"version":1`, `"version":2`, "line 1: the file has the version 2"},
		{`"count":"17"`, `"cuont":"17"`, "line 3: the value is no boxes.v1.BoxState"},
		{`"count":"17"`, `"count":"17.5"`, "line 3: the value is no"},
		{`"type":"timer"`, `"type":"alarm"`, `the type "alarm" is unknown`},
		{`"request":`, `"requets":`, "unknown field"},
		{`{"number":"2","name":"milk"}`, `{"number":"1","name":"milk"}`, "line 6: it appears twice"},
		{`{"number":"2","name":"milk"}`, `{"number":"3","name":"milk"}`, `raise "last"`},
		{`"key":"acme/2"`, `"key":"acme/1"`, "appears twice"},
		{`"key":"acme/2"`, `"key":"other/2"`, "does not belong to the selection"},
		{`"key":"acme/1","name":"t"`, `"key":"acme/2","name":"t"`, "keep the lines of each actor together"},
		{`"key":"acme/1","name":"t"`, `"key":"acme/1","name":""`, "its name has"},
		{`"tea"`, `"` + strings.Repeat("a", 1<<20) + `"`, "line 5: the row has"},
		{`"method":"Flow"`, `"method":"Gone"`, "has no method Gone"},
		{`"tea"`, "\"t\xe9a\"", "line 5: it is not UTF-8"},
		{`"tea"`, `"` + strings.Repeat("a", exportfile.MaxLine) + `"`, "line 5: it has more than"},
	} {
		_, _, err := readExport(strings.ReplaceAll(file, c.old, c.new), exportfile.Options{})
		harness.WantError(t, err, c.want)
	}
	items, _, err := readExport(strings.Replace(file, `"count":"17"`, `"count":18,"weight":0`, 1), exportfile.Options{})
	want := harness.Must(proto.Marshal(&boxesv1.BoxState{Count: 18, Partner: "acme/2", Secret: &boxesv1.Secret{Pin: secret}}))
	if err != nil || string(items[0].State) != string(want) {
		t.Errorf("the edited state is %x, want %x; error %v", items[0].State, want, err)
	}
}

// TestExportForOtherDeclarations reads a file for programs that have changed a message.
func TestExportForOtherDeclarations(t *testing.T) {
	file, _ := smallFiles(t)
	want, _, _ := readExport(file, exportfile.Options{})
	for _, c := range []struct {
		message, refusal string
		change           func(first *descriptorpb.FieldDescriptorProto)
	}{
		{"BoxState", "", func(f *descriptorpb.FieldDescriptorProto) {
			f.Name = new("total")
			f.JsonName = nil
		}},
		{"BoxRows", "", func(f *descriptorpb.FieldDescriptorProto) {
			f.Name = new("journal")
			f.JsonName = nil
		}},
		{"BoxState", "would be read as other values", func(f *descriptorpb.FieldDescriptorProto) {
			f.Type = descriptorpb.FieldDescriptorProto_TYPE_SINT64.Enum()
		}},
		{"BoxRows", "under the old number", func(f *descriptorpb.FieldDescriptorProto) { f.Number = new(int32(9)) }},
		{"Order", "under the old number", func(f *descriptorpb.FieldDescriptorProto) { f.Number = new(int32(9)) }},
	} {
		changed := protodesc.ToFileDescriptorProto(boxesv1.File_boxes_v1_boxes_proto)
		i := slices.IndexFunc(changed.MessageType, func(m *descriptorpb.DescriptorProto) bool { return m.GetName() == c.message })
		c.change(changed.MessageType[i].Field[0])
		d := harness.Must(protodesc.NewFile(changed, protoregistry.GlobalFiles))
		files := new(protoregistry.Files)
		if err := files.RegisterFile(d); err != nil {
			t.Fatal(err)
		}
		got, _, err := readExport(file, exportfile.Options{Target: func(string) (exportfile.Target, error) {
			return exportfile.Target{Identity: boxesv1cajun.BoxKind, Home: "tenant", Service: d.Services().Get(0), Types: dynamicpb.NewTypes(files)}, nil
		}})
		isSame := func(x, y exportfile.Item) bool {
			return string(x.State) == string(y.State) && proto.Equal(x.Row, y.Row)
		}
		if c.refusal != "" {
			harness.WantError(t, err, c.refusal)
		} else if err != nil || !slices.EqualFunc(got, want, isSame) {
			t.Errorf("a new name in %s changes the data; error %v", c.message, err)
		}
	}
}

func TestFileOfHomeExport(t *testing.T) {
	_, old := smallFiles(t)
	harness.FakeTime(t, func(t *testing.T) {
		w := startBoxesOn(t, new(boxProgram), memstate.New())
		_, summary := w.load(old, tenantHome("copy"))
		wantNotes(t, summary.Lacks, "an end mark", "boxes.v1.Secret.pin", "notes")
		wantNotes(t, summary.LeftOut, "timer", "process", "keys are hidden")
		w.run("copy/1", func(ctx context.Context, b *box) error {
			row := new(boxesv1.Item)
			err := b.Log.Append(ctx, row)
			if first, _ := b.Log.Get(ctx, 1); !summary.MayLack || b.state.GetCount() != 17 || first.GetName() != "tea" || row.GetNumber() != 3 {
				t.Errorf("the actor has %v and %v, and appends the number %d", b.state, first, row.GetNumber())
			}
			return err
		})
	})
}

// TestExportReaderWithRandomEdits checks that no file makes the reader panic, and that the owner of an actor takes what the reader accepts.
func TestExportReaderWithRandomEdits(t *testing.T) {
	file, old := smallFiles(t)
	token := regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[\w.-]+|[^"\w]`)
	files := [][]string{token.FindAllString(file, -1), token.FindAllString(old, -1)}
	r := seed.For(t)
	accepted := 0
	odd := []string{"0", "1", "2", "11", "14", "-1", "4294967295", `"0"`, `"18446744073709551615"`, `""`, "null", "{}", "[]", "true", `"SCHEMA_CARDINALITY_MAP"`}
	for round := range thorough.Rounds(400, 30_000) {
		tokens := slices.Clone(files[min(round%8, 1)^1])
		for edits := 1 + r.IntN(2); edits > 0; {
			i := 1 + r.IntN(len(tokens)-1)
			other := tokens[r.IntN(len(tokens))]
			if r.IntN(2) == 0 {
				other = odd[r.IntN(len(odd))]
			}
			if (tokens[i-1] == ":" && len(tokens[i]) > 0 && !strings.Contains("{[", tokens[i])) || r.IntN(50) == 0 { // most edits leave valid JSON
				tokens[i], edits = other, edits-1
			}
		}
		o := exportfile.Options{}
		if round%3 == 0 {
			o.As = tenantHome("copy")
		}
		items, _, err := readExport(strings.Join(tokens, ""), o)
		if err != nil {
			continue
		}
		accepted++
		for _, item := range items {
			if row := item.Row; row != nil && row.GetCollection() == 0 {
				if _, err := journal.ReadImported(string(row.GetKey()), row.GetValue()); err != nil {
					t.Fatalf("round %d: the owner would refuse line %d: %v", round, item.Line, err)
				}
			}
		}
	}
	if accepted == 0 {
		t.Error("no edited file was accepted")
	}
}
