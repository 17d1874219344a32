//go:build slow

package released

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
	cajunproto "github.com/cajun-go/cajun/proto"
)

// lastWithOldMarker is the last release whose generated code does not compile with this version.
const lastWithOldMarker = "v0.6.0"

// examplesModule has this path so that the tests of the examples may import the helpers in internal/test/support.
const examplesModule = "github.com/cajun-go/cajun/release"

// examplesOf returns a module that has the examples of a release with their generated code, and uses this version of Cajun.
func examplesOf(t *testing.T, r Release) *usermodule.Folder {
	t.Helper()
	f := usermodule.New(t)
	f.SetFlags("-mod=mod")
	f.Set("CHECKOUT", usermodule.Checkout(t))
	f.Set("RELEASE", r.Checkout(t))
	f.Set("MODULE", examplesModule)
	f.Run(`cp -R "$RELEASE/examples/." .
cp "$CHECKOUT/go.mod" "$CHECKOUT/go.sum" .
go mod edit -module="$MODULE" ` + usermodule.Use(t))
	return f
}

// importOwnPackages is a script that lets the files in some folders refer to the packages of examplesModule.
func importOwnPackages(folders string) string {
	return `grep -rlF '"github.com/cajun-go/cajun/examples/' ` + folders + ` | xargs sed -i.old "s|\"github.com/cajun-go/cajun/examples/|\"$MODULE/|"`
}

// TestOldGeneratedCode compiles the generated code of a release. The first error must tell the user what to do.
func TestOldGeneratedCode(t *testing.T) {
	f := examplesOf(t, Find(t, lastWithOldMarker))
	f.Run(importOwnPackages("gen/*/v1/*cajun"))
	for _, pkg := range strings.Fields(f.Run("echo ./gen/*/v1/*cajun")) {
		out, err := f.Try("go build " + pkg)
		_, failures, _ := strings.Cut(out, "\n") // the first line names the package
		first, _, _ := strings.Cut(failures, "\n")
		if err == nil || !strings.Contains(first, "run buf generate") {
			t.Errorf("the build of %s returns %v, and prints\n%s", pkg, err, out)
		}
	}
}

// TestExamplesAfterUpgrade generates the code of the newest release's examples again, and runs the tests of those from which its manual
// shows excerpts. The slice "releases-programs" also runs the examples that are in the pages themselves: see Manual.
func TestExamplesAfterUpgrade(t *testing.T) {
	thorough.Only(t, "it compiles the generators")
	f := examplesOf(t, Newest(t))
	f.WithBuf()
	f.Write("third_party/"+cajunproto.OptionsPath, cajunproto.Options())
	f.Run("rm -r gen\n" + importOwnPackages(".") + `
for file in buf.yaml buf.gen.yaml; do
	sed "s|{{.Module}}|$MODULE|" "$RELEASE/cmd/cajun/internal/scaffold/templates/$file.tmpl" >$file
done
# The upgrade steps for foreign contexts and for the calls of steps.
sed -i.old '/rpc Report(/,/}/s/{internal: true}/{internal: true, delivery: DELIVERY_AT_LEAST_ONCE}/' proto/recipes/v1/heartbeat.proto
sed -i.old 's|_ = key // a second closing.*|ctx = cajun.WithIdempotencyKey(ctx, key)|' recipes/tenant.go
sed -i.old '/^func TestCallbackBeforeTheStepEnds/,/^}/{s/func(_ context.Context, _, token/func(ctx context.Context, key, token/
	s/callBack(context.Background(),/callBack(cajun.WithIdempotencyKey(ctx, key),/
}' recipes/callback_test.go
sed -i.old 's/answer := serve(e.handler, got)/as := make(chan *httptest.ResponseRecorder); go func() { as <- serve(e.handler, got) }(); answer := <-as/' \
	recipes/webhook_test.go
go mod edit -tool=github.com/cajun-go/cajun/cmd/protoc-gen-cajun
buf generate
go build ./...
CAJUN_TESTS=quick go test -vet=off ./arena ./recipes`)
}
