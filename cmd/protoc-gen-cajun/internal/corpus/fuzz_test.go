//go:build slow

package corpus_test

import (
	"errors"
	"maps"
	"math/rand/v2"
	"regexp"
	"strings"
	"sync"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// fuzzCompiler is shared, because a process runs one input at a time.
var fuzzCompiler = sync.OnceValues(newCompiler)

// said matches the lines of the plugin's errors.
var said = regexp.MustCompile(`^[^:]+\.proto(:\d+:\d+)?: .+|^package_suffix `)

// FuzzGenerate builds schemas from random choices. The plugin must either return errors with
// positions, or write formatted Go code that compiles. Set -fuzzminimizetime=10x for long runs,
// because one input takes milliseconds.
func FuzzGenerate(f *testing.F) {
	random := rand.New(rand.NewPCG(1+seed.First(f), 2))
	for range thorough.Rounds(10, 40) {
		data := make([]byte, 60+random.IntN(300))
		for i := range data {
			data[i] = byte(random.Uint32())
		}
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if len(data) > 2000 {
			return // longer inputs find nothing new
		}
		s := newSchema(data)
		var files []string
		for _, file := range s.own {
			files = append(files, file.GetName())
		}
		suffix := s.mostly([]string{"cajun", "", "_actors", "v1"}, []string{"Bad", "-"})
		level := pick(s, []string{"API_OPEN", "API_OPAQUE", "API_HYBRID"})
		generated, err := actors(request(s.set, "", files), suffix)
		if errors.Is(err, errIllegal) {
			return
		}
		if err != nil {
			for line := range strings.SplitSeq(err.Error(), "\n") {
				if !said.MatchString(line) {
					t.Errorf("an error without a position: %q", line)
				}
			}
			return
		}
		if err := formatted(generated); err != nil {
			t.Fatal(err)
		}
		compileRandom(t, s, files, generated, ",apilevelMcajun/v1/options.proto=API_OPEN,default_api_level="+level)
	})
}

// compileRandom compiles generated actors with their messages. It skips schemas whose messages do
// not compile alone.
func compileRandom(t *testing.T, s *schema, files []string, generated map[string]string, parameter string) {
	if len(generated) == 0 {
		return
	}
	c, err := fuzzCompiler()
	if err != nil {
		t.Fatal(err)
	}
	alone, err := messages(request(s.set, parameter, files))
	if err != nil {
		return
	}
	all := maps.Clone(alone)
	maps.Copy(all, generated)
	if err := c.compile(all, false, false); err != nil && c.compile(alone, false, true) == nil {
		var source strings.Builder
		for _, file := range s.own {
			source.WriteString(prototext.Format(file))
		}
		t.Fatalf("%v\n%s", err, source.String())
	}
}
