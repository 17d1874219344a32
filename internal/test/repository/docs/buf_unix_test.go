//go:build unix

package docs

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// maxRequirements bounds the go.mod of the page on PostgreSQL. The page says "about 25".
const maxRequirements = 25

// trouble matches output that a reader would take for a problem.
var trouble = regexp.MustCompile(`(?i)\b(warn|warning|error|hint)\b|go\.sum`)

// TestBufPage does what a reader of buf.md does, in the Connect project of testdata, with the real buf. No command may
// print a warning. After the block with the mark "postgres", the test runs the program on PostgreSQL. The nodes of the blocks with
// the mark "nodes" run on etcd until the end. The block with the mark "cli" installs the command.
func TestBufPage(t *testing.T) {
	thorough.Only(t, "compiling a new program and its tools takes long")
	f := connectProject(t)
	page, addresses := withOwnAddresses(t, read(t, "buf.md"))
	f.Set("CAJUN_ADDR", addresses.Replace("127.0.0.1:9090"))
	f.Set("CAJUN_TOKEN", "")
	buy := func(port, count string) string {
		return f.Run(addresses.Replace(`curl -s --retry 9 --retry-connrefused --json '{"item":"rice","count":` + count +
			`}' http://127.0.0.1:` + port + "/shop.v1.ShopService/Buy"))
	}

	var printed string
	var stops []func()
	for _, b := range blocks(t, page) {
		switch {
		case b.mark == "nodes":
			stops = append(stops, startNodes(t, f, b.text))
		case b.mark == "cli":
			installCommand(t, f, b.text)
		case b.language == "sh":
			printed = f.Run(b.text)
			if trouble.MatchString(printed) {
				t.Errorf("line %d: the commands print\n%s", b.line, printed)
			}
		case b.language == "json":
			if printed+"\n" != b.text {
				t.Errorf("line %d: the commands print\n%s", b.line, printed)
			}
		case b.language == "diff":
			patch(t, f, b)
		default:
			f.Write(b.mark, b.text)
		}

		if b.mark == "postgres" {
			checkRequirements(t, f, page)
			checkWithoutCommand(t, f)
			f.Set("DATABASE_URL", pgtest.New(t, "").Conn)
			f.Run("go build -o shop .")
			stop := startNodes(t, f, "./shop &")
			if got := buy("8080", "5"); got != `{"sold":"5"}` {
				t.Errorf("on PostgreSQL, the reply is %s", got)
			}
			stop()
		}
	}

	if got := buy("8080", "1") + buy("8081", "1") + buy("8082", "1"); got != `{"sold":"1"}{"sold":"2"}{"sold":"3"}` {
		t.Errorf("the three nodes reply %s", got)
	}
	if got := buy("8081", "-1"); !strings.Contains(got, `"invalid_argument"`) || !strings.Contains(got, `"count must be positive"`) {
		t.Errorf("the error of the actor arrives as %s", got)
	}
	if status := f.Run("cajun status"); !strings.Contains(status, ": 3 nodes") {
		t.Errorf("the status is\n%s", status)
	}
	for _, stop := range slices.Backward(stops) {
		stop()
	}

	f.Run("go mod tidy && go test ./...")
	if out := f.Run("gofmt -l *.go"); out != "" {
		t.Errorf("run gofmt on %s", out)
	}
}

// connectProject returns a folder with the project at which the page begins.
func connectProject(t *testing.T) *usermodule.Folder {
	f := usermodule.NewWithRepository(t)
	f.WithBuf()
	archive, err := os.ReadFile(filepath.Join("testdata", "connect.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range usermodule.Files(string(archive)) {
		f.Write(file.Name, file.Text)
	}
	f.Run("git init -q && go mod tidy && buf generate && buf lint")
	return f
}

// withOwnAddresses replaces the addresses of the page by free ones, and by that of a new etcd.
func withOwnAddresses(t *testing.T, page string) (string, *strings.Replacer) {
	etcd, err := embedetcd.Start(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })

	pairs := []string{"127.0.0.1:2379", strings.TrimPrefix(etcd.Config().Endpoints[0], "http://")}
	for _, port := range []string{"8080", "8081", "8082", "9090", "9091", "9092"} {
		pairs = append(pairs, "127.0.0.1:"+port, testserver.FreeAddress(t))
	}
	addresses := strings.NewReplacer(pairs...)
	return addresses.Replace(page), addresses
}

// installCommand runs the script that installs the command. It must install the version of go.mod, although the repository has
// a newer one, and must not change the module.
func installCommand(t *testing.T, f *usermodule.Folder, script string) {
	f.Run(`url=$(git ls-remote --get-url https://github.com/cajun-go/cajun) && export GIT_DIR="${url#file://}"
git update-ref refs/heads/main "$(git -c user.name=test -c user.email=test@example.com commit-tree -p main -m later 'main^{tree}')"`)

	before := f.Run("cat go.mod go.sum")
	if printed := f.Run(script); trouble.MatchString(printed) {
		t.Errorf("the installation prints\n%s", printed)
	}
	if f.Run("cat go.mod go.sum") != before {
		t.Errorf("the installation changes go.mod or go.sum:\n%s", f.Run("cat go.mod"))
	}

	required := strings.Fields(f.Run("go list -m github.com/cajun-go/cajun"))
	built := f.Run(`go version -m "$GOBIN/cajun"`)
	if !strings.Contains(built, "\tmod\t"+strings.Join(required, "\t")+"\t") {
		t.Errorf("go.mod requires %s, but the command is\n%s", required, built)
	}
	if install, _, _ := strings.Cut(script, "\n"); !strings.Contains(read(t, "upgrading.md"), "\n"+install+"\n") {
		t.Errorf("upgrading.md lacks the line %s", install)
	}
}

// checkWithoutCommand checks that go.mod has none of the modules that only the command needs.
func checkWithoutCommand(t *testing.T, f *usermodule.Folder) {
	list := "go -C '" + usermodule.Checkout(t) + "' list -buildvcs=false -deps -f '{{with .Module}}{{.Path}}{{end}}' "
	modules := func(packages string) []string {
		return slices.Compact(slices.Sorted(strings.FieldsSeq(f.Run(list + packages + " 2>/dev/null"))))
	}
	needed := modules(". ./cajunpg ./console ./cmd/protoc-gen-cajun")
	further := slices.DeleteFunc(modules("./cmd/cajun"), func(module string) bool { return slices.Contains(needed, module) })
	if len(further) < 50 || len(further) > 60 {
		t.Errorf(`the command needs %d further modules, and the page says "about 55"`, len(further))
	}

	gomod := strings.Fields(f.Run("cat go.mod"))
	unwanted := append(further, "github.com/cajun-go/cajun/cmd/cajun")
	found := slices.DeleteFunc(unwanted, func(name string) bool { return !slices.Contains(gomod, name) })
	if len(found) > 0 {
		t.Errorf("go.mod has the command or its dependencies: %s", found)
	}
}

// checkRequirements checks the size of go.mod, and the versions that the page names.
func checkRequirements(t *testing.T, f *usermodule.Folder, page string) {
	gomod := f.Run("cat go.mod")
	count := len(regexp.MustCompile(`(?m)^(require |\t)\S+ v\d`).FindAllString(gomod, -1))
	t.Logf("go.mod has %d requirements", count)
	if count < 10 || count > maxRequirements || strings.Contains(gomod, "etcd") {
		t.Errorf("go.mod has %d requirements, want at most %d, without etcd:\n%s", count, maxRequirements, gomod)
	}

	for name, module := range map[string]string{"gRPC": "google.golang.org/grpc", "Prometheus client": "github.com/prometheus/client_golang"} {
		minor := regexp.MustCompile(`(?m)^\t` + module + ` v(\d+\.\d+)`).FindStringSubmatch(read(t, "../go.mod"))[1]
		if !strings.Contains(page, name+" to "+minor) {
			t.Errorf("the page does not say that Cajun raises %s to %s", name, minor)
		}
	}
}

// startNodes runs a script that starts programs in the background. stop ends them, and checks their output.
func startNodes(t *testing.T, f *usermodule.Folder, script string) (stop func()) {
	ctx, cancel := context.WithTimeout(t.Context(), 9*time.Minute)
	t.Cleanup(cancel)
	var output strings.Builder
	cmd := f.Command(ctx, script+"\nwait")
	cmd.Stdout = &output
	cmd.Stderr = &output
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	// Wait returns when all programs have closed the output. The shell ends by the signal.
	end := func(signal syscall.Signal) {
		_ = syscall.Kill(-cmd.Process.Pid, signal)
		_ = cmd.Wait()
	}
	var once sync.Once
	t.Cleanup(func() { once.Do(func() { end(syscall.SIGKILL); t.Log(output.String()) }) })
	return func() {
		once.Do(func() { end(syscall.SIGTERM) })
		if trouble.MatchString(output.String()) {
			t.Errorf("the nodes print\n%s", &output)
		}
	}
}
