package schemas

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/bufbuild/protocompile"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gittree"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	cajunproto "github.com/cajun-go/cajun/proto"
)

// origin is where the declarations of a file come from.
type origin int

const (
	fromSource origin = iota
	fromCode
)

// reader collects the files of a set, and what the compiler gets for each.
type reader struct {
	*Set
	index *index
	// present is the set of the work tree if the reader is at a revision, and otherwise nil.
	present *Set
	// first is used for a file that has both generated code and a proto file.
	first  origin
	inputs map[string]protocompile.SearchResult
	// imports has the import paths in each file, and problems says why a file has no usable input.
	imports  map[string][]string
	problems map[string]error
	// ownCode has the import paths of the files whose generated code belongs to the project.
	ownCode []string
	// missing has the imported files that have neither generated code nor a proto file.
	missing map[string]bool
}

// Read returns the files of the work tree: those that buf generates code for, and all others with actors of the program.
func (t *Tree) Read(ctx context.Context, network gocmd.Network) *Set {
	return t.read(ctx, network, nil, fromSource)
}

func (t *Tree) read(ctx context.Context, network gocmd.Network, present *Set, first origin) *Set {
	r := &reader{Set: &Set{Tree: t}, index: newIndex(t, network), present: present, first: first,
		inputs:   map[string]protocompile.SearchResult{},
		imports:  map[string][]string{},
		problems: map[string]error{}, missing: map[string]bool{}}

	r.ownCode = r.indexOwnCode()
	linkedActors := r.indexLinked(ctx)

	for _, file := range t.Settings.Protos {
		if file.Covered && t.listed(file.ImportPath) != "" {
			r.add(ctx, file.ImportPath, nil).IsOwn = true
		}
	}
	for _, c := range linkedActors {
		r.add(ctx, c.Source, nil).IsOwn = true
	}
	for _, name := range r.ownCode {
		r.addGenerated(ctx, name)
	}
	if present != nil {
		r.addUnlisted(ctx)
	}

	r.compile(ctx)
	if present == nil {
		r.applyFilters()
	}
	return r.Set
}

// indexOwnCode indexes the generated code in the module and in the output folders of the plugins. It returns the import paths of
// the proto files for which that code belongs to the project.
func (r *reader) indexOwnCode() []string {
	own := r.index.addFolder(r.Tree.Module, sameModule)
	for _, folder := range outputs(r.Tree.Settings) {
		added := r.index.addFolder(folder, r.Tree.foldersBelow(folder))
		// A folder around the module also has the code of other projects.
		if !gittree.Contains(folder, r.Tree.Module) {
			own = append(own, added...)
		}
	}
	slices.Sort(own)
	return slices.Compact(own)
}

// addGenerated adds a file for which the project has generated code, if it has actors.
func (r *reader) addGenerated(ctx context.Context, name string) {
	messages := r.index.messages[name]
	actors := r.index.actors[name]
	if actors == nil && !HasActors(descriptorIn(messages.text)) {
		return
	}

	f := r.add(ctx, name, nil)
	f.IsOwn = true

	isUnverified := f.Source == "" && f.code != nil && !f.code.isVersioned && r.problems[name] == nil
	if !isUnverified || r.present != nil || r.Tree.hasRemoteInputs() {
		return
	}
	if r.Tree.MayLackSources() {
		r.Unverified = append(r.Unverified, f)
		return
	}
	r.fail(fmt.Errorf("%s was generated from %s, which cannot be found, so the code may be out of date: "+
		"restore the file, check out its submodule, or name its folder or module in the inputs of %s",
		r.Tree.Relative(f.Code), name, r.Tree.Template))
}

// add adds a file and its imports, unless the set has it. importer is nil for a file that is added for its own sake.
func (r *reader) add(ctx context.Context, name string, importer *File) *File {
	if f := r.File(name); f != nil {
		return f
	}

	f := &File{Name: name, HasActorCode: r.index.actors[name] != nil}
	r.findCode(ctx, f, importer)

	if r.usesSource(f) {
		f.Source, r.problems[name] = r.findSource(name, importer)
	}
	r.addFile(ctx, f)
	return f
}

// usesSource reports whether a proto file in the tree counts for a file. A copy of a dependency's proto file does not, because it
// can have another version than the Go code.
func (r *reader) usesSource(f *File) bool {
	if f.code == nil || r.Tree.Covers(f.Name) || slices.Contains(r.ownCode, f.Name) {
		return true
	}

	// Another module of the repository can generate the actors. A file that buf.yaml lists only for imports is a copy.
	return f.HasActorCode && !f.code.isVersioned && r.Tree.listed(f.Name) == ""
}

// findCode sets the generated code of a file, if there is some.
func (r *reader) findCode(ctx context.Context, f, importer *File) {
	c := r.index.messages[f.Name]
	if c == nil && !IsOptions(f.Name) {
		c = r.findImportedCode(ctx, f.Name, importer)
	}
	if c == nil {
		return
	}

	f.generated = descriptorIn(c.text)
	if f.generated != nil {
		f.code = c
		f.Code = c.path
	}
}

// findImportedCode looks for the code of a proto file in other Go modules. The Go imports of generated code follow the imports of
// its proto file.
func (r *reader) findImportedCode(ctx context.Context, name string, importer *File) *code {
	user := r.index.actors[name]
	if user == nil && importer != nil {
		user = importer.code
	}
	if user != nil {
		r.index.addPackages(ctx, importsOf(user.text))
		return r.index.messages[name]
	}

	// Without committed code, the work tree tells the Go package of a dependency, and the revision's go.mod its version.
	if r.present == nil || importer == nil {
		return nil
	}
	today := r.present.File(name)
	if today == nil || today.code == nil || today.Source != "" {
		return nil
	}
	r.index.addPackages(ctx, []string{today.code.goPackage})
	return r.index.messages[name]
}

// findSource returns the proto file for an import path, or "".
func (r *reader) findSource(name string, importer *File) (string, error) {
	if file := r.Tree.listed(name); file != "" || IsOptions(name) {
		return file, nil
	}
	if importer == nil {
		return r.Tree.search(name, "")
	}

	// If buf.yaml lists the importer but not this file, it is in the deps. A file of the same name elsewhere is another one.
	if importer.Source == "" || r.Tree.listed(importer.Name) != "" {
		return "", nil
	}
	return r.Tree.search(name, rootOf(importer.Source, importer.Name))
}

// addFile chooses between the generated code and the proto file, and adds the imports.
func (r *reader) addFile(ctx context.Context, f *File) {
	r.Files = append(r.Files, f)

	descriptor := f.generated
	switch {
	case f.Source != "" && (f.code == nil || r.first == fromSource):
		descriptor = r.addSource(f)
	case descriptor != nil:
		r.inputs[f.Name] = protocompile.SearchResult{Proto: descriptor}
	case IsOptions(f.Name):
		descriptor = protodesc.ToFileDescriptorProto(cajunv1.File_cajun_v1_options_proto)
		descriptor.Name = &f.Name
		r.inputs[f.Name] = protocompile.SearchResult{Proto: descriptor}
	default:
		// Most such files only declare options. If the importer uses a type of it, that does not compile.
		r.missing[f.Name] = true
		r.inputs[f.Name] = protocompile.SearchResult{Proto: &descriptorpb.FileDescriptorProto{Name: &f.Name}}
	}

	for _, imported := range descriptor.GetDependency() {
		if !isStandard(imported) {
			r.imports[f.Name] = append(r.imports[f.Name], imported)
			r.add(ctx, imported, f)
		}
	}
}

// addSource parses the proto file of a file, and returns its unlinked descriptor or nil.
func (r *reader) addSource(f *File) *descriptorpb.FileDescriptorProto {
	content, err := os.ReadFile(f.Source)
	if err != nil {
		r.problems[f.Name] = err
		return nil
	}
	parsed, written, err := parse(f.Name, content)
	if err != nil {
		r.problems[f.Name] = err
		return nil
	}

	f.written = written
	r.inputs[f.Name] = protocompile.SearchResult{ParseResult: parsed}
	return parsed.FileDescriptorProto()
}

// IsOptions reports whether a path ends with the path of the options proto. The folder does not matter, because Go registers the
// declared names.
func IsOptions(path string) bool { return strings.HasSuffix("/"+path, "/"+cajunproto.OptionsPath) }

// isStandard reports whether the compiler has a file built in.
func isStandard(name string) bool {
	nothing := protocompile.ResolverFunc(func(string) (protocompile.SearchResult, error) { return protocompile.SearchResult{}, os.ErrNotExist })
	_, err := protocompile.WithStandardImports(nothing).FindFileByPath(name)
	return err == nil
}

// actorOption matches the name of an option that declares an actor, and little else.
var actorOption = regexp.MustCompile(`actor\s*\)`)

// mayHaveActors reports whether a file can declare actors, even if it does not compile.
func (f *File) mayHaveActors() bool {
	content, _ := os.ReadFile(f.Source)
	return f.HasActorCode || HasActors(f.generated) || actorOption.Match(content)
}

// explain returns why an own file cannot be used, or nil. It looks at all that the file imports.
func (r *reader) explain(f *File) error {
	var problems []error
	var missing []string
	reached := []string{f.Name}
	for i := 0; i < len(reached); i++ {
		name := reached[i]
		problems = append(problems, r.problems[name])
		if r.missing[name] {
			missing = append(missing, name)
		}
		for _, imported := range r.imports[name] {
			if !slices.Contains(reached, imported) {
				reached = append(reached, imported)
			}
		}
	}

	problem := errors.Join(problems...)
	switch {
	case problem == nil && f.Linked != nil && !r.missing[f.Name]:
		return nil
	case len(missing) > 0:
		return errors.Join(problem, r.explainMissing(missing))
	case problem == nil:
		return fmt.Errorf("%s does not compile", f.Name)
	}
	return problem
}

func (r *reader) explainMissing(names []string) error {
	do := "run buf generate and go mod tidy"
	if r.present != nil {
		do = "commit the generated code, and compare with that commit or with --cluster"
	}

	all := []error{fmt.Errorf("there is neither generated code nor a proto file for %s: %s", strings.Join(names, ", "), do)}
	for _, goPackage := range slices.Sorted(maps.Keys(r.index.packages)) {
		if err := r.index.packages[goPackage]; err != nil {
			all = append(all, fmt.Errorf("the package %s may have the code, but %w", goPackage, err))
		}
	}
	return errors.Join(all...)
}
