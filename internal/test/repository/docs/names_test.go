package docs

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
)

// exported returns the exported names of a package, and the methods and fields of its types as
// Type.Name.
func exported(t *testing.T, folder string) map[string]bool {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]bool{}
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, declaration := range file.Decls {
			switch d := declaration.(type) {
			case *ast.FuncDecl:
				names[receiver(d)+d.Name.Name] = true
			case *ast.GenDecl:
				for _, spec := range d.Specs {
					add(names, spec)
				}
			}
		}
	}
	return names
}

// receiver returns the name of a method's type with a dot, or nothing for a function.
func receiver(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return ""
	}
	name := ""
	ast.Inspect(f.Recv.List[0].Type, func(n ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok && name == "" {
			name = id.Name + "."
		}
		return true
	})
	return name
}

// add adds the names that a type, a constant or a variable declares.
func add(names map[string]bool, spec ast.Spec) {
	switch s := spec.(type) {
	case *ast.ValueSpec:
		for _, name := range s.Names {
			names[name.Name] = true
		}
	case *ast.TypeSpec:
		names[s.Name.Name] = true
		fields := new(ast.FieldList)
		switch typ := s.Type.(type) {
		case *ast.StructType:
			fields = typ.Fields
		case *ast.InterfaceType:
			fields = typ.Methods
		}
		for _, field := range fields.List {
			for _, name := range field.Names {
				names[s.Name.Name+"."+name.Name] = true
			}
		}
	}
}

// upgradeSteps returns the breaking changes of the first version in the changelog.
func upgradeSteps(t *testing.T, root string) string {
	t.Helper()
	changelog, err := os.ReadFile(filepath.Join(root, "CHANGELOG.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(changelog), "\n## ")
	version, _, _ := strings.Cut(rest, "\n## ")
	_, rest, _ = strings.Cut(version, "\n### Breaking changes\n")
	steps, _, _ := strings.Cut(rest, "\n### ")
	return steps
}

// TestNames checks that the names exist that the text of the pages mentions, such as
// `gateway.WithTLS` or `Node.Drain`. A name in the manual of the release may be gone if an upgrade step names it.
func TestNames(t *testing.T) {
	root := filepath.Join("..", "..", "..", "..")
	manual := released.Manual(t)
	pages, err := filepath.Glob(filepath.Join(manual, "docs", "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range recipes(t) {
		pages = append(pages, filepath.Join(manual, "docs", page))
	}
	packages := map[string]map[string]bool{}
	for identifier, path := range imports {
		if folder, ours := strings.CutPrefix(path, "github.com/cajun-go/cajun"); ours {
			packages[identifier] = exported(t, filepath.Join(root, folder))
		}
	}
	steps := upgradeSteps(t, root)
	found := 0
	name := regexp.MustCompile("`(\\w+)\\.([A-Z]\\w*(?:\\.[A-Z]\\w*)?)")
	for _, page := range append(pages, filepath.Join(manual, "README.md"), filepath.Join(root, "CHANGELOG.md"), filepath.Join(root, "SECURITY.md")) {
		content, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range name.FindAllStringSubmatch(string(content), -1) {
			names, ours := packages[match[1]]
			if front := packages["cajun"]; front[match[1]] { // Node.Drain is cajun.Node.Drain
				names, ours, match[2] = front, true, match[1]+"."+match[2]
			}
			if !ours {
				continue
			}
			found++
			isOfRelease := os.Getenv("CAJUN_MANUAL") == "released" && strings.HasPrefix(page, manual)
			bare := match[2][strings.LastIndex(match[2], ".")+1:] // with its type, a method in the changelog would have to exist
			hasUpgradeStep := isOfRelease && strings.Contains(steps, "`"+bare+"`")
			if !names[match[2]] && !hasUpgradeStep {
				t.Errorf("%s mentions `%s`, which does not exist", page, match[0][1:])
			}
		}
	}
	if found < 10 {
		t.Errorf("only %d names found", found)
	}
}
