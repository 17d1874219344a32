//go:build slow

package foreign

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/usermodule"
	cajunproto "github.com/cajun-go/cajun/proto"
)

// TestConformance runs Connect's own conformance suite against a gateway. testdata/conformance has the server, the
// features that the suite tests, and the cases that may fail. The suite's proto files come from the module cache.
func TestConformance(t *testing.T) {
	const modfile = "tools/conformance/go.mod"
	suite := toolOf(t, modfile, "connectconformance")
	f := usermodule.New(t)
	checkout := usermodule.Checkout(t)
	if err := os.CopyFS(f.Dir, os.DirFS(filepath.Join("testdata", "conformance"))); err != nil {
		t.Fatal(err)
	}
	f.Write("third_party/"+cajunproto.OptionsPath, cajunproto.Options())
	bin := t.TempDir()
	f.WithPath(bin)
	f.Set("ROOT", checkout)
	f.Set("BIN", bin)
	f.Run(`go -C "$ROOT" build -buildvcs=false -o "$BIN/" ./cmd/cajun ./cmd/protoc-gen-cajun google.golang.org/protobuf/cmd/protoc-gen-go
protos=$(go -C "$ROOT" list -modfile=` + modfile + ` -m -f '{{.Dir}}' connectrpc.com/conformance)/proto
mkdir -p suite/connectrpc/conformance/v1
for name in config server_compat service; do
	cat "$protos/connectrpc/conformance/v1/$name.proto" >suite/connectrpc/conformance/v1/$name.proto
done
cajun generate`)

	// The server needs only modules from this checkout's go.mod, which are in the module cache.
	f.SetFlags("-mod=mod")
	f.Run(`cat "$ROOT/go.mod" >go.mod && cat "$ROOT/go.sum" >go.sum
go mod edit -module=example.com/conform ` + usermodule.Use(t) + `
go vet . && go build -o server .`)

	for _, hosted := range []string{"here", "elsewhere"} {
		t.Run("hosted "+hosted, func(t *testing.T) {
			for _, part := range []struct {
				flags string
				least int // a feature that config.yaml lacks leaves out hundreds of cases
			}{
				{`--known-flaky @failing.txt --skip 'Timeouts/*/Protocol:PROTOCOL_CONNECT/**/unary'`, 2600},
				{`--test-file timeouts.yaml`, 4}, // in place of the skipped cases
			} {
				out, err := f.Try(`"` + suite + `" --mode server --conf config.yaml ` + part.flags + ` --max-servers 2 -p 4 -- ./server ` + hosted + ` 2>&1`)
				if err != nil {
					t.Fatalf("the suite: %v\n%s", err, out)
				}
				passed := regexp.MustCompile(`\n(\d+) passed, 0 failed\n`).FindStringSubmatch(out)
				if passed == nil {
					t.Fatalf("the suite has no result:\n%s", out)
				}
				if n, err := strconv.Atoi(passed[1]); err != nil || n < part.least {
					t.Errorf("with %s, only %d cases have passed", part.flags, n)
				}
			}
		})
	}
}
