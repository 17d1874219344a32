package docs

import (
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/usermodule"
	cajunproto "github.com/cajun-go/cajun/proto"
)

// TestSnippets compiles the Go blocks of pages with parts of programs, each block in a package of
// its own. A block contains declarations, or the body of a function that returns an error. With the
// mark "method" it contains methods of an interface. With the name of a file as the mark it is this
// file. A line with only "..." stands for omitted code. The proto file of the module comes from
// guide.md.
func TestSnippets(t *testing.T) {
	f, checkout := bankModule(t)
	bin := t.TempDir()
	f.Run("go -C '" + checkout + "' build -buildvcs=false -o '" + bin + "/' connectrpc.com/connect/v2/cmd/protoc-gen-connect-go")
	f.WithPath(bin)
	for _, b := range blocks(t, read(t, "rows.md")) {
		if b.language == "proto" {
			f.Write("proto/chat/v1/chat.proto", rowsHead+b.text+chatUsers)
		}
	}
	for _, b := range blocks(t, read(t, "live.md")) {
		if b.language == "proto" {
			f.Write("proto/channel/v1/channel.proto", liveHead+b.text)
		}
	}
	for _, b := range blocks(t, read(t, "homes.md")) {
		if b.language == "proto" {
			f.Write("proto/billing/v1/billing.proto", homesHead+b.text)
		}
	}
	for _, b := range blocks(t, read(t, "queries.md")) {
		if b.language == "proto" {
			f.Write("proto/auction/v1/auction.proto", b.text)
		}
	}
	for _, b := range blocks(t, read(t, "queues.md")) {
		if b.language == "proto" {
			f.Write("proto/hook/v1/hook.proto", b.text)
		}
	}
	var shop []string // a file, and a method
	for _, b := range blocks(t, read(t, "processes.md")) {
		if b.language == "proto" {
			shop = append(shop, b.text)
		}
	}
	f.Write("proto/shop/v1/shop.proto", shop[0]+`service Agent { option (cajun.v1.actor) = {state: "shop.v1.Task" undo: UNDO_RENEW};`+
		shop[1]+"} message Task {} message Finding {}")
	for _, b := range blocks(t, read(t, "tables.md")) {
		if b.language == "proto" {
			f.Write("proto/user/v1/user.proto", b.text)
		}
	}
	for _, b := range blocks(t, read(t, "guide.md")) {
		if b.language == "proto" {
			f.Write("proto/bank/v1/bank.proto", b.text)
			f.Write("proto/more/v1/more.proto", more.Replace(b.text))
		}
	}
	f.Write("connect.yaml", "version: v2\nplugins: [{local: protoc-gen-connect-go, out: ., opt: module=github.com/cajun-go/cajun/examples}]\n")
	f.Run("buf generate && buf generate '" + checkout + "' --template connect.yaml --path '" + filepath.Join(checkout, "examples", "proto", "greeter") + "'")
	for _, page := range slices.Sorted(maps.Keys(assumed(t))) {
		name := strings.TrimSuffix(path.Base(page), ".md")
		compiled := 0
		for _, b := range blocks(t, read(t, page)) {
			if b.language != "go" || strings.HasPrefix(b.mark, "release") || strings.HasPrefix(b.mark, "rows") { // other tests run the releases
				continue
			}
			compiled++
			folder := fmt.Sprintf("%s_%d", name, b.line)
			file := "snippet.go"
			if strings.HasSuffix(b.mark, ".go") {
				folder = name
				file = b.mark
			}
			f.Write(folder+"/"+file, program(t, page, b))
		}
		if compiled == 0 {
			t.Errorf("%s has no Go", page)
		}
	}
	f.Run("go vet -unreachable=false ./...")
	f.Run("go test ./guide")
}

// TestSnippetsAreAllCompiled checks that a test covers every page with Go blocks.
func TestSnippetsAreAllCompiled(t *testing.T) {
	documents, err := os.ReadDir(filepath.Join("..", "..", "..", "..", "docs"))
	if err != nil {
		t.Fatal(err)
	}
	for _, document := range documents {
		page := document.Name()
		hasOwnTest := slices.Contains([]string{"tutorial.md", "buf.md", "realtime.md"}, page)
		if _, ok := assumed(t)[page]; ok || filepath.Ext(page) != ".md" || hasOwnTest {
			continue
		}
		for _, b := range blocks(t, read(t, page)) {
			if b.language == "go" {
				t.Errorf("%s:%d: nothing compiles this block: add a file for the page to testdata/assumed", page, b.line)
			}
		}
	}
}

// program returns a Go file with the block.
func program(t *testing.T, page string, b block) string {
	t.Helper()
	text := regexp.MustCompile(`(?m)^\s*\.\.\.$`).ReplaceAllString(b.text, "")
	where := fmt.Sprintf("//line %s:%d\n", path.Join("docs", page), b.line+1)
	if formatted, err := format.Source([]byte(b.text)); b.mark != "method" && err == nil && string(formatted) != b.text {
		t.Errorf("%s:%d: gofmt would write\n%s", page, b.line, formatted)
	}
	if strings.HasSuffix(b.mark, ".go") {
		return where + text
	}
	code := "\n" + where + text
	if b.mark == "method" {
		code = "type _ interface {" + code + "}\n"
	} else if _, err := parser.ParseFile(token.NewFileSet(), "", "package p\n"+text, 0); err != nil {
		code = "func _() (_ error) {" + code + used(t, page, b, text) + "\nreturn nil\n}\n"
	}
	code += assumed(t)[page]
	bare := regexp.MustCompile(`(?m)//.*$`).ReplaceAllString(code, "") // a comment needs no imports
	var head strings.Builder
	head.WriteString("package snippet\n\n")
	for _, name := range slices.Sorted(maps.Keys(imports)) {
		if regexp.MustCompile(`(^|[^.\w])` + name + `\.[A-Z]`).MatchString(bare) {
			from := imports[name]
			if own, ok := generated[page]; ok {
				from = strings.Replace(from, "github.com/cajun-go/cajun/examples/gen/bank/v1", own, 1)
			}
			fmt.Fprintf(&head, "import %s %q\n", name, from)
		}
	}
	return head.String() + code
}

// used returns statements that use the variables of a block, because Go does not allow unused
// variables.
func used(t *testing.T, page string, b block, text string) string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "", "package p\nfunc _() {\n"+text+"\n}", 0)
	if err != nil {
		t.Fatalf("%s, the block of line %d is neither declarations nor statements: %v", page, b.line, err)
	}
	uses := ""
	for _, statement := range file.Decls[0].(*ast.FuncDecl).Body.List {
		if assign, ok := statement.(*ast.AssignStmt); ok && assign.Tok == token.DEFINE {
			for _, left := range assign.Lhs {
				if name := left.(*ast.Ident).Name; name != "_" {
					uses += "\n_ = " + name
				}
			}
		}
	}
	return uses
}

// bankModule returns a module with the settings for buf that cajun init writes, and the path of this checkout. The module needs
// only modules from this checkout's go.mod, which are in the module cache.
func bankModule(t *testing.T) (f *usermodule.Folder, checkout string) {
	t.Helper()
	f, checkout = usermodule.New(t), usermodule.Checkout(t)
	f.WithBuf()
	f.SetFlags("-mod=mod")
	for _, name := range []string{"buf.yaml", "buf.gen.yaml"} {
		template, err := os.ReadFile(filepath.Join(checkout, "cmd", "cajun", "internal", "scaffold", "templates", name+".tmpl"))
		if err != nil {
			t.Fatal(err)
		}
		f.Write(name, strings.ReplaceAll(string(template), "{{.Module}}", "example.com/bank"))
	}
	f.Write("third_party/"+cajunproto.OptionsPath, cajunproto.Options())
	f.Run("cp '" + checkout + "/go.mod' '" + checkout + "/go.sum' . && go mod edit -module=example.com/bank " + usermodule.Use(t) +
		" -tool=google.golang.org/protobuf/cmd/protoc-gen-go -tool=github.com/cajun-go/cajun/cmd/protoc-gen-cajun")
	return f, checkout
}
