package docs

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
	cajunproto "github.com/cajun-go/cajun/proto"
)

// options returns the cells of the tables by option, such as "Actor state".
func options(document string) map[string][]string {
	found := map[string][]string{}
	row := regexp.MustCompile("(?m)^\\| `(\\w+)` \\| (.+) \\|$")
	for _, section := range strings.Split(document, "\n## ")[1:] {
		title, text, _ := strings.Cut(section, "\n")
		for _, match := range row.FindAllStringSubmatch(text, -1) {
			found[title+" "+match[1]] = strings.Split(match[2], " | ")
		}
	}
	return found
}

// TestOptionsAreAllDescribed checks that the tables and the complete example have exactly the fields of the options.
func TestOptionsAreAllDescribed(t *testing.T) {
	document := read(t, "options.md")
	example := blocks(t, document)[0].text
	var want []string
	file := cajunv1.File_cajun_v1_options_proto
	for _, message := range []protoreflect.Name{"Actor", "Method", "Queue", "Retry", "Rows"} {
		fields := file.Messages().ByName(message).Fields()
		for i := range fields.Len() {
			name := string(fields.Get(i).Name())
			want = append(want, string(message)+" "+name)
			if !strings.Contains(example, name+": ") {
				t.Errorf("the example has no %s", name)
			}
		}
	}
	for i := range file.Extensions().Len() {
		extension := file.Extensions().Get(i)
		if extension.Kind() != protoreflect.MessageKind { // the fields of these messages are in the list already
			want = append(want, "Field "+string(extension.Name()))
		} else if !strings.Contains(document, "("+string(extension.FullName())+") = {…}") {
			t.Errorf("%s is not mentioned", extension.FullName())
		}
		if !strings.Contains(example, "("+string(extension.FullName())+") = ") {
			t.Errorf("the example has no %s", extension.FullName())
		}
	}
	slices.Sort(want)
	if got := slices.Sorted(maps.Keys(options(document))); !slices.Equal(got, want) {
		t.Errorf("docs/options.md describes\n%q\nand the options have\n%q", got, want)
	}
	levels := file.Enums().ByName("Delivery").Values()
	for i := range levels.Len() {
		if name := string(levels.Get(i).Name()); i > 0 && !strings.Contains(document, "`"+name+"`") {
			t.Errorf("%s is not mentioned", name)
		}
	}
}

// TestOptionsNumbers compares the defaults and limits with the code.
func TestOptionsNumbers(t *testing.T) {
	short := func(d time.Duration) string {
		if d < time.Second {
			return strconv.FormatInt(d.Milliseconds(), 10) + " ms"
		}
		return strconv.FormatFloat(d.Seconds(), 'f', -1, 64) + " s"
	}
	found := options(read(t, "options.md"))
	for name, want := range map[string][]string{
		"Actor idle_timeout":     {short(cajun.DefaultIdleTimeout)},
		"Actor mailbox_capacity": {strconv.Itoa(cajun.DefaultMailboxCapacity)},
		"Actor shards":           {strconv.Itoa(cajun.DefaultShards)},
		"Method timeout":         {"`cajun.WithCallTimeout`, else " + short(cajun.DefaultCallTimeout)},
		"Retry initial_backoff":  {short(guarantee.DefaultInitialBackoff), short(guarantee.DefaultOneWayInitialBackoff)},
		"Retry max_backoff":      {short(guarantee.DefaultMaxBackoff), short(guarantee.DefaultOneWayMaxBackoff)},
	} {
		if cells := found[name]; len(cells) == 0 || !slices.Equal(cells[1:], want) {
			t.Errorf("the default of %s is %s, and the page has %q", name, want, cells)
		}
	}
}

// TestOptionsExample generates code from the example of the page.
func TestOptionsExample(t *testing.T) {
	f := usermodule.New(t)
	f.WithBuf()
	bin := t.TempDir()
	f.Run("go -C '" + usermodule.Checkout(t) + "' build -buildvcs=false -o '" + bin + "/' ./cmd/protoc-gen-cajun")
	f.WithPath(bin)
	f.Write("buf.yaml", "version: v2\nmodules: [{path: proto}, {path: third_party}]\nlint: {except: [SERVICE_SUFFIX, RPC_REQUEST_RESPONSE_UNIQUE, RPC_RESPONSE_STANDARD_NAME]}\n")
	f.Write("buf.gen.yaml", "version: v2\nplugins: [{local: protoc-gen-cajun, out: ., opt: module=example.com/bank}]\ninputs: [{directory: proto}]\n")
	f.Write("third_party/"+cajunproto.OptionsPath, cajunproto.Options())
	f.Write("proto/bank/v1/bank.proto", blocks(t, read(t, "options.md"))[0].text)
	f.Run("buf lint\nbuf format --diff --exit-code proto\nbuf generate")
	generated, err := os.ReadFile(filepath.Join(f.Dir, "gen", "bank", "v1", "bankv1cajun", "bank.cajun.go"))
	if err != nil || !strings.Contains(string(generated), "func HostAccount") {
		t.Errorf("%v, %s", err, generated)
	}
}
