package layout

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// figures measures how difficult it is to understand a package.
type figures struct {
	// fields is the highest number of fields of a struct, and files the highest number of files
	// that have methods of one type.
	fields, files int
	// circle is how many files refer to each other, directly or through others, of all files.
	circle, all int
	// back is how many references between files lead up, if the files are ordered so that most lead down.
	back      int
	widest    string // the struct with the most fields
	scattered string // the type whose methods are in the most files
}

// TestFigures measures structs, methods and references between files in all packages.
func TestFigures(t *testing.T) {
	all, exports := sources(t)
	fset := token.NewFileSet()
	imports := importer.ForCompiler(fset, "gc", func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) })
	for _, p := range all {
		path, _ := folder(p.ImportPath)
		if strings.Contains(path, "gen/") || len(p.GoFiles) < 2 {
			continue
		}
		f := measure(t, fset, imports, p)
		t.Logf("%-40s %2d fields (%s), methods in %d files (%s), %d of %d files in a circle, %d references back",
			path, f.fields, f.widest, f.files, f.scattered, f.circle, f.all, f.back)
		most := figures{fields: 20, files: 3, circle: f.all / 2, back: 19}
		if f.back > most.back {
			t.Errorf("%s: %d references between files lead back, and at most %d are good", path, f.back, most.back)
		}
		if f.fields > most.fields {
			t.Errorf("%s.%s has %d fields, and at most %d are good", path, f.widest, f.fields, most.fields)
		}
		if f.files > most.files {
			t.Errorf("%s.%s has methods in %d files, and at most %d are good", path, f.scattered, f.files, most.files)
		}
		if f.circle > max(most.circle, 3) {
			t.Errorf("%s: %d of %d files refer to each other in a circle, and at most %d are good", path, f.circle, f.all, most.circle)
		}
	}
}

// source describes the files of a package.
type source struct {
	ImportPath, Dir string
	GoFiles         []string
}

// sources returns all packages, and the files with the compiled form of all packages that they import.
func sources(t *testing.T) (all []source, exports map[string]string) {
	t.Helper()
	cmd := exec.Command("go", "list", "-export", "-deps", "-f",
		"{{.ImportPath}}\t{{.Export}}\t{{if not .DepOnly}}{{.Dir}}\t{{join .GoFiles \" \"}}{{end}}", "./...")
	cmd.Dir = "../.."
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}
	exports = make(map[string]string)
	for line := range strings.Lines(string(out)) {
		part := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
		exports[part[0]] = part[1]
		if len(part) == 4 {
			all = append(all, source{part[0], part[2], strings.Fields(part[3])})
		}
	}
	return all, exports
}

func measure(t *testing.T, fset *token.FileSet, imports types.Importer, p source) (f figures) {
	t.Helper()
	var files []*ast.File
	for _, name := range p.GoFiles {
		file, err := parser.ParseFile(fset, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	config := types.Config{Importer: imports}
	info := &types.Info{Uses: make(map[*ast.Ident]types.Object)}
	pkg, err := config.Check(p.ImportPath, fset, files, info)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range pkg.Scope().Names() {
		named, ok := pkg.Scope().Lookup(name).Type().(*types.Named)
		if !ok || pkg.Scope().Lookup(name).Pos() == token.NoPos {
			continue
		}
		if s, ok := named.Underlying().(*types.Struct); ok && s.NumFields() > f.fields {
			f.fields, f.widest = s.NumFields(), name
		}
		in := make(map[string]bool)
		for m := range named.Methods() {
			in[fset.Position(m.Pos()).Filename] = true
		}
		if len(in) > f.files {
			f.files, f.scattered = len(in), name
		}
	}
	refer := references(fset, files, pkg, info)
	f.all, f.circle, f.back = len(files), largestCircle(refer), leadingBack(refer)
	return f
}

// references returns for each file the other files whose declarations it uses.
func references(fset *token.FileSet, files []*ast.File, pkg *types.Package, info *types.Info) map[string]map[string]bool {
	refer := make(map[string]map[string]bool)
	for _, file := range files {
		refer[fset.Position(file.Package).Filename] = make(map[string]bool)
	}
	for id, object := range info.Uses {
		if object.Pkg() != pkg || !object.Pos().IsValid() {
			continue
		}
		from, to := fset.Position(id.Pos()).Filename, fset.Position(object.Pos()).Filename
		if from != to {
			refer[from][to] = true
		}
	}
	return refer
}

// largestCircle returns the size of the largest strongly connected component.
func largestCircle(refer map[string]map[string]bool) (largest int) {
	reach := make(map[string]map[string]bool)
	for from := range refer {
		seen, next := make(map[string]bool), []string{from}
		for len(next) > 0 {
			file := next[0]
			next = next[1:]
			for to := range refer[file] {
				if !seen[to] {
					seen[to] = true
					next = append(next, to)
				}
			}
		}
		reach[from] = seen
	}
	for from, to := range reach {
		circle := 0
		for _, other := range slices.Collect(maps.Keys(to)) {
			if reach[other][from] {
				circle++
			}
		}
		largest = max(largest, circle)
	}
	return largest
}

// leadingBack orders the files so that few references lead to an earlier file, and returns their number. It moves each file to
// its best place again and again, so a better order may exist.
func leadingBack(refer map[string]map[string]bool) int {
	random := rand.New(rand.NewPCG(1, 1))
	order, least := slices.Sorted(maps.Keys(refer)), math.MaxInt
	for moves := 200 * len(order); moves > 0 && least > 0; moves-- {
		i := random.IntN(len(order))
		file := order[i]
		order = slices.Delete(order, i, i+1)
		cost, lowest, place := 0, 0, 0
		for j, other := range order { // cost is the change if file moves behind other
			if refer[file][other] {
				cost++
			}
			if refer[other][file] {
				cost--
			}
			if cost < lowest || cost == lowest && random.IntN(3) == 0 {
				lowest, place = cost, j+1
			}
		}
		if order = slices.Insert(order, place, file); moves%len(order) == 0 {
			least = min(least, countBack(refer, order))
		}
	}
	return least
}

func countBack(refer map[string]map[string]bool, order []string) (back int) {
	for i, file := range order {
		for _, earlier := range order[:i] {
			if refer[file][earlier] {
				back++
			}
		}
	}
	return back
}

// TestStagesExist checks that the lists of stages in the comment of package actor name functions and files that it has.
func TestStagesExist(t *testing.T) {
	const dir = "../../runtime/actor/"
	doc, err := os.ReadFile(dir + "doc.go")
	if err != nil {
		t.Fatal(err)
	}
	files, _ := filepath.Glob(dir + "*.go")
	var code []byte
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		code = append(code, text...)
	}
	for _, name := range regexp.MustCompile(`\b\w+\.\w+|\b[a-z]+[A-Z]\w+`).FindAllString(string(doc), -1) {
		declared := `func ` + name + `\(`
		if receiver, method, ok := strings.Cut(name, "."); ok {
			declared = `func \(\w+ \*?` + receiver + `\) ` + method + `\(`
		}
		if !slices.Contains(files, dir+name) && !regexp.MustCompile(declared).Match(code) {
			t.Errorf("doc.go names %s, which package actor does not have", name)
		}
	}
}
