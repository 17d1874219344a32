//go:build slow

package tablefile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"testing/iotest"
	_ "time/tzdata"

	"github.com/spf13/pflag"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

const customerSource = `syntax = "proto3"; import "google/protobuf/timestamp.proto"; import "google/protobuf/duration.proto";
message Customer { string name = 1; int64 cents = 2; double rate = 3; bool is_active = 4; Plan plan = 5; google.protobuf.Timestamp since = 6;
  google.protobuf.Duration grace = 7; Address address = 8; repeated string tags = 9; optional string note = 10; bytes photo = 11;
  int32 pin = 12 [debug_redact = true]; repeated Address others = 13; oneof pay { string iban = 14; Address shop = 15; } map<int32, string> marks = 16;
  Customer parent = 17; }
message Address { string city = 1; int32 floor = 2; google.protobuf.Duration wait = 3; string code = 4 [debug_redact = true]; }
enum Plan { PLAN_UNSPECIFIED = 0; PLAN_FREE = 1; PLAN_PRO_PLUS = 2; }`

func customers(t testing.TB) Target {
	return Target{Message: protosource.Compile(t, customerSource).Messages().Get(0)}
}

// read returns the records of a file as text, and all its errors. It checks that each record is a valid message.
func read(t testing.TB, file string, target Target, flags string, describe func(*Record) string) (string, error) {
	t.Helper()
	var options Options
	set := pflag.NewFlagSet("", pflag.ContinueOnError)
	options.Bind(set)
	if set.Parse(strings.Fields(flags)) != nil || options.IsZero() != (flags == "") {
		t.Fatalf("the flags %q are wrong", flags)
	}
	r, err := Open(strings.NewReader(file), target, options)
	var all []string
	for r != nil {
		record, problem := r.Next()
		if errors.Is(problem, io.EOF) {
			break
		} else if err = errors.Join(err, problem); problem != nil {
			continue
		}
		m := dynamicpb.NewMessage(target.Message)
		var compact bytes.Buffer
		broken := proto.Unmarshal(record.Value, m)
		text, invalid := protojson.Marshal(m)
		if broken := errors.Join(broken, invalid, json.Compact(&compact, text)); broken != nil || len(m.GetUnknown()) > 0 {
			t.Fatalf("line %d of %q gives %q: %v", record.Line, file, record.Value, broken)
		}
		if target.Rows != nil && string(record.RowKey) != target.Rows.KeyOf(m) {
			t.Errorf("%s has the key %q", &compact, record.RowKey)
		}
		all = append(all, string(record.Key)+" "+compact.String())
		if describe != nil {
			all[len(all)-1] = describe(record)
		}
	}
	return strings.Join(all, " "), err
}

type documentedForm struct{ name, file, flags, result string }

func documentedForms(t *testing.T) (all []documentedForm) {
	page, err := os.ReadFile("../../../docs/import-files.md")
	if err != nil {
		t.Fatal(err)
	}
	hex := regexp.MustCompile(`<[0-9A-F]{2}>`)
	for _, row := range regexp.MustCompile("(?m)^\\| (.*?) \\| `(.*?)` \\| (?:`(.*?)` )?\\| `(.*)` \\|\r?$").FindAllStringSubmatch(string(page), -1) {
		file := hex.ReplaceAllStringFunc(strings.NewReplacer("↵", "\n", "→", "\t").Replace(row[2]), func(found string) string {
			n, _ := strconv.ParseUint(found[1:3], 16, 8)
			return string([]byte{byte(n)})
		})
		all = append(all, documentedForm{row[1], file, "--key id " + row[3], row[4]})
	}
	if want := len(regexp.MustCompile("(?m)^\\| [^|]* \\| `").FindAll(page, -1)); len(all) != want || want == 0 {
		t.Fatalf("only %d of %d forms can be read", len(all), want)
	}
	return all
}

func (f documentedForm) check(t *testing.T, target Target) {
	t.Helper()
	got, err := read(t, f.file, target, f.flags, nil)
	if place, advice, isRefused := strings.Cut(f.result, "` … `"); !isRefused && (err != nil || got != f.result) {
		t.Errorf("%s: got %s, %v, want %s", f.name, got, err, f.result)
	} else if isRefused && (err == nil || !strings.HasPrefix(err.Error(), place) || !strings.Contains(err.Error(), advice)) {
		t.Errorf("%s: got %s, %v, want %s", f.name, got, err, f.result)
	}
}

func TestDocumentedForms(t *testing.T) {
	target := customers(t)
	for _, f := range documentedForms(t) {
		f.check(t, target)
	}
}

func TestFurtherForms(t *testing.T) {
	target := customers(t)
	for _, c := range [][3]string{
		{"key,home\nx/a,x\n", "", "x/a {}"},
		{"key,home\na,x\n", "", "line 2, column 2` … `--key home,key"},
		{"t,id\nx,a/b\n", "--key t,id", "x/a/b {}"},
		{"t,id\nx/a,b\n", "--key t,id", "line 2, column 1` … `slash"},
		{"name\na\n", "--key name", `a {"name":"a"}`},
		{"name\na\n", "--key name --ignore name", `a {}`},
		{"name\na\n", "", "line 1` … `--key"},
		{"key,Key\na,b\n", "--ignore #2", "a {}"},
		{"key\ntotal\nb\n", "", "total {} b {}"},
		{"key,iban,shop.floor\na,x,\nb,,0\n", "", `a {"iban":"x"} b {"shop":{}}`},
		{"key,iban,shop.floor\na,x,1\n", "", "line 2, column 3` … `only one"},
		{"key,address,address.city\n", "", "line 1, column 3` … `same field"},
		{"\"key\",\"note\"\n\"a\",\"\"\n", "", "a {}"},
		{"key\tnote\na\t\n", "", "line 2, column 2` … `--format"},
		{"key\tnote\tcents\na\t\t1\nb\t\"x\"\t\n", "", `a {"cents":"1"} b {"note":"x"}`},
		{"key\tname\na\t\"x\"\n", "", "line 2, column 2` … `--format"},
		{"key,name\na,\"x\ny\"\nb,\"x\"y\n", "", "line 4, column 2` … `closing quote"},
		{"key,name\na,\"x\nb,y\n", "--skip-line 2", `b {"name":"y"}`},
		{"key,since\na,2026-02-30T00:00:00Z\n", "", "line 2` … `no such day"},
		{"key,since\na,2026-03-29 02:30\n", "--zone Europe/Berlin", "line 2` … `skip"},
		{"key,plan\na,free-\n", "", "line 2` … `PLAN_FREE"},
		{"key,grace\na,1 mon\n", "", "line 2` … `fixed length"},
		{"\xff\xfek\x00e\x00y\x00\n\x00a\x00b", "", "line 2` … `cut off"},
		{"key,name\na," + strings.Repeat("x", MaxLine) + "\n", "", "line 2` … `4 MiB"},
		{"key\n" + strings.Repeat("x", MaxKey+1) + "\n", "", "line 2` … `512"},
		{`{"key":"a","rate":"1.234"}` + "\n" + `{"key":"b","rate":"0,5"}`, "", "line 1` … `--decimal"},
		{`{"key":"a","grace":5}`, "", "line 1` … `no unit"},
		{`{"key":"a","name":"x","name":"y"}`, "", "line 1` … `same field"},
		{`{"key":"a","name":"\ud83d"}`, "", "line 1` … `half"},
		{`{"key":"a","marks":{"1":"x","01":"y"}}`, "", "line 1` … `twice"},
		{`{"key":"a","tags":["x",null]}`, "", "line 1` … `without a value"},
		{`{"c":{"id":1},"rate":1.234,"cents":9007199254740993}`, "--key c.id", `1 {"cents":"9007199254740993","rate":1.234}`},
		{`{"key":"a",` + strings.Repeat(`"parent":{`, 200) + strings.Repeat("}", 201), "", "line 1` … `256 bytes"},
		{"key,parent\na,\"" + strings.Repeat(`{""parent"":`, 200) + "{}" + strings.Repeat("}", 200) + "\"\n", "", "line 2` … `in each other"},
	} {
		documentedForm{fmt.Sprintf("%.60q", c[0]), c[0], c[1], c[2]}.check(t, target)
	}
}

func TestRecordsNameTheirFields(t *testing.T) {
	got, err := read(t, `{"key":"a","address":{"floor":null},"name":null}
{"key":"b","address":{}}
{"key":"c","address":null,"pin":1}
{"key":"d","others":[{"code":"x"}]}
{"key":"e","others":[]}`, customers(t), "", func(r *Record) string { return fmt.Sprint(r.Line, r.Fields.Names, r.Hidden) })
	if want := "1 [name address.floor] 2 [] 3 [address pin]Customer.pin 4 [others]Address.code 5 [others]"; got != want || err != nil {
		t.Errorf("got %s, %v, want %s", got, err, want)
	}
}

func TestErrorsHaveNoHiddenValues(t *testing.T) {
	states := customers(t)
	rows := customers(t)
	fields := rows.Message.Fields()
	rows.Rows = &rowspec.Spec{Field: fields.ByName("pin"), Key: []protoreflect.FieldDescriptor{fields.ByName("cents")}}
	for _, c := range []struct {
		file, flags string
		target      Target
	}{
		{"key,pin\na,secret\n", "", states},
		{"key,address\na,\"{\"\"code\"\":\"\"secret\"\",\"\"floor\"\":0.5}\"\n", "", states},
		{"key,address\na,\"{\"\"code\"\":\"\"secret\"\",\"\"city\"\":\"\"K\xf6ln\"\"}\"\n", "", states},
		{"key,pin\na,secret\xf6\n", "--ignore pin", states},
		{"key,cents\na,secret\n", "", rows},
	} {
		if _, err := read(t, c.file, c.target, c.flags, nil); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%q: got %v", c.file, err)
		}
	}
	if _, err := read(t, "key,since\na,soon\n", states, "", nil); err == nil || !strings.Contains(err.Error(), `value "soon"`) {
		t.Errorf("got %v", err)
	}
}

func TestRowsAndCuts(t *testing.T) {
	target := customers(t)
	fields := target.Message.Fields()
	target.Actor, target.Rows = "a", &rowspec.Spec{Key: []protoreflect.FieldDescriptor{fields.Get(5), fields.Get(0), fields.Get(1), fields.Get(4)}}
	const file = "since,name,plan,cents\n1960-01-01T00:00:00.5Z,x,free,-1"
	documentedForm{"whole", file, "", `a {"name":"x","cents":"-1","plan":"PLAN_FREE","since":"1960-01-01T00:00:00.500Z"}`}.check(t, target)
	documentedForm{"no value", file[:len(file)-2] + "\n", "", "line 2, column 4` … `key of a row"}.check(t, target)
	documentedForm{"no column", "since,name,plan\n", "", "line 1` … `cents"}.check(t, target)
	target.Overwrites = true
	documentedForm{"cut", file, "", "line 2, column 4` … `cut off"}.check(t, target)
	documentedForm{"flag", file, "--whole", `a {"name":"x","cents":"-1","plan":"PLAN_FREE","since":"1960-01-01T00:00:00.500Z"}`}.check(t, target)
	target.MaxSize = 5
	documentedForm{"large", file + "\n", "", "line 2` … `limit is 5"}.check(t, target)
}

func TestBrokenFileHasNoEnd(t *testing.T) {
	text := strings.NewReader("key\n" + strings.Repeat(strings.Repeat("a", 500)+"\n", 3000))
	r, err := Open(io.MultiReader(text, iotest.ErrReader(io.ErrUnexpectedEOF)), customers(t), Options{})
	for err == nil {
		_, err = r.Next()
	}
	if !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("got %v", err)
	}
}

// TestChangedFilesGiveMessagesOrErrors mixes the documented files. read checks each record.
func TestChangedFilesGiveMessagesOrErrors(t *testing.T) {
	target := customers(t)
	forms := documentedForms(t)
	random := seed.For(t)
	for range 800 {
		f := forms[random.IntN(len(forms))]
		for range 1 + random.IntN(3) {
			other := forms[random.IntN(len(forms))].file
			at := len(f.file) - random.IntN(1+len(f.file)*2/3)
			from := random.IntN(len(other))
			f.file = f.file[:at] + other[from:min(len(other), from+random.IntN(4))] + f.file[min(len(f.file), at+random.IntN(3)):]
		}
		if _, err := read(t, f.file, target, f.flags, nil); err != nil && !strings.HasPrefix(err.Error(), "line ") && !strings.Contains(f.flags, "--delimiter") {
			t.Errorf("%q: %v", f.file, err)
		}
	}
}

// repeated is a file without an end.
type repeated struct {
	text string
	at   int
}

func (r *repeated) Read(p []byte) (int, error) {
	n := copy(p, r.text[r.at:])
	r.at = (r.at + n) % len(r.text)
	return n, nil
}

func openEndless(t testing.TB, header, line string) *Reader {
	r, err := Open(io.MultiReader(strings.NewReader(header), &repeated{text: line}), customers(t), Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// TestLongFileNeedsNoMemory also has the end of a chunk at each place of a record.
func TestLongFileNeedsNoMemory(t *testing.T) {
	name := strings.Repeat("n", 240)
	r := openEndless(t, "key,name,note\r\n", "a,"+name+",\"x\"\"\r\ny\" \r\n")
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	for i := range 80_000 {
		if record, err := r.Next(); err != nil || record.Line != 2+2*i || string(record.Value[3:]) != name+"\x52\x04x\"\ny" {
			t.Fatalf("record %d is %v, %v", i, record, err)
		}
	}
	runtime.GC()
	runtime.ReadMemStats(&after)
	if after.HeapAlloc > before.HeapAlloc+2<<20 {
		t.Errorf("the heap has grown from %d to %d bytes", before.HeapAlloc, after.HeapAlloc)
	}
	runtime.KeepAlive(r)
}

func BenchmarkRecord(b *testing.B) {
	for name, file := range map[string][2]string{
		"CSV":  {"key,name,cents,rate,plan,since,address.city\n", "c123456,Ann Lee,12345,0.25,PLAN_FREE,2026-04-03 10:00:00+00,Oslo\n"},
		"JSON": {"", `{"key":"c123456","name":"Ann Lee","cents":12345,"rate":0.25,"plan":"PLAN_FREE","since":"2026-04-03T10:00:00Z","address":{"city":"Oslo"}}` + "\n"},
	} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for r := openEndless(b, file[0], file[1]); b.Loop(); {
				if _, err := r.Next(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
