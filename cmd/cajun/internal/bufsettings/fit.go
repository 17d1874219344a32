package bufsettings

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	cajunproto "github.com/cajun-go/cajun/proto"
)

// Fit says how actors join a project. Its paths are relative to the folder of go.mod.
type Fit struct {
	// Proto is the place of the example's proto file. Without an example, it is empty, like GoPackage and Output.
	Proto string
	// Options is the place of Cajun's proto file, which may exist. OptionsImport is its import path.
	Options, OptionsImport string

	// GoPackage is the import path of the example's messages. Managed reports whether buf sets it.
	GoPackage string
	Managed   bool
	// Opaque reports whether messages have no exported fields.
	Opaque bool
	// Output is the folder for generated code.
	Output string
	// Tools are the packages that go.mod must list as tools.
	Tools []string

	// Generate is the shell command that generates the code.
	Generate string
	// New has the contents of the settings files that do not exist yet.
	New map[string]string
	// Diff is a unified diff of the existing files, or "". Its paths begin at the folder DiffDir.
	Diff, DiffDir string
	// Notes are consequences that the user should know.
	Notes []string
}

// Fit returns all edits that actors need. importPath is the proto file of the example. If withExample is false, that file only
// stands for the project's first actor, and no edit names it. Fit can be called once. The error is a Problem if no edits are known to work.
func (s *Settings) Fit(importPath string, withExample bool) (Fit, error) {
	if s.unclearInput != nil {
		return Fit{}, s.unclearInput
	}
	home, err := s.homeModule(importPath)
	if err != nil {
		return Fit{}, err
	}
	if !slices.ContainsFunc(s.actors.modules, home.same) { // that template is for other proto files
		s.actors = s
	}
	actor := home.join(path.Join(home.dir, importPath))
	if len(s.copiesOfOptions()) == 0 {
		home.join(path.Join(home.dir, cajunproto.OptionsPath))
	}
	options := s.copiesOfOptions()[0]

	if err := s.edit(actor, options); err != nil {
		return Fit{}, err
	}

	var fit Fit
	news := newFiles{actor: actor, options: options, hasExample: withExample}
	if withExample {
		fit, err = s.fitExample(actor)
		if err != nil {
			return Fit{}, err
		}
	}
	if !fit.Managed {
		news.goPackage = fit.GoPackage
	}
	otherNotes, err := s.fitOthers(news)
	if err != nil {
		return Fit{}, err
	}

	fit.Options = relative(s.root, options.path)
	fit.OptionsImport = options.importPath()
	fit.Tools = s.tools()
	fit.Generate = s.generateCommand()
	fit.Notes = append(s.notes(*s.plugin(PluginGo), options), otherNotes...)
	if s.actors != s {
		fit.Generate += " && " + s.actors.generateCommand()
	}
	fit.New, fit.Diff, fit.DiffDir = s.changes()
	return fit, nil
}

// homeModule returns the module for a new file. Each module works, so it takes the one in which the user expects it.
func (s *Settings) homeModule(importPath string) (*module, error) {
	rank := func(m *module) int {
		way := strings.TrimLeft(relative(s.dir, m.dir), "./")
		switch {
		case slices.Contains(m.protos, path.Join(m.dir, importPath)):
			return 3
		case slices.ContainsFunc(strings.Split(way, "/"), isForeign):
			return 0
		case s.hasCode(m):
			return 2
		}
		return 1
	}
	home := slices.MaxFunc(s.modules, func(a, b *module) int { return rank(a) - rank(b) })

	isPlainFolder := !home.config.exists && len(home.protos) == 0
	if isPlainFolder && len(s.gen.Inputs) == 0 && s.dir != s.root {
		return nil, s.problem(s.template, "has no inputs, and its folder has no proto files",
			"list the folder of your proto files under inputs, relative to this file")
	}
	return home, nil
}

// hasCode reports whether the template generates code for a file of a module.
func (s *Settings) hasCode(m *module) bool {
	return slices.ContainsFunc(m.protos, func(name string) bool { return s.generates(protoFile{m, name}) })
}

// edit makes the edits that each project with actors needs.
func (s *Settings) edit(actor, options protoFile) error {
	present := s.plugin(PluginGo)
	switch problems := s.checkPlugins(); {
	case len(problems) > 0:
		return problems[0]
	case present == nil && s.hasWrapper():
		return s.problem(s.template, "runs a program that may be "+PluginGo, "name that plugin in plugins, without a script around it")
	case present == nil:
		if err := s.checkFirstGoCode(actor); err != nil {
			return err
		}
	case present.Other["types"] != nil:
		return s.problem(s.template, "runs "+PluginGo+" only for some types", "move types from the plugin to its input")
	}

	steps := []func() error{
		s.addPlugins,
		s.protectOptions,
		func() error { return s.include(options) },
		func() error { return s.exemptOptions(options) },
		func() error { return s.allowBreakingOptions(actor.module, options) },
	}
	return inOrder(steps)
}

// fitExample makes the edits for the example, and returns the fields of Fit that describe it.
func (s *Settings) fitExample(actor protoFile) (Fit, error) {
	steps := []func() error{
		func() error { return s.selectActor(actor) },
		func() error { return s.include(actor) },
		func() error { return s.exemptActor(actor) },
		func() error { return s.allowBreaking(actor.module, path.Dir(actor.path)) },
	}
	if err := inOrder(steps); err != nil {
		return Fit{}, err
	}

	messages := *s.plugin(PluginGo)
	goPackage, isManaged, err := s.chooseGoPackage(messages, actor)
	if err != nil {
		return Fit{}, err
	}
	level, _ := messages.Option("default_api_level")
	output := strings.TrimSuffix(s.outputFolder(messages, actor, goPackage), "/"+path.Dir(actor.importPath()))
	return Fit{
		Proto: relative(s.root, actor.path), Output: relative(s.root, output),
		GoPackage: goPackage, Managed: isManaged, Opaque: level == "API_OPAQUE",
	}, nil
}

// inOrder runs steps until one fails.
func inOrder(steps []func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// checkFirstGoCode checks that a new protoc-gen-go would work for the proto files that the project has.
func (s *Settings) checkFirstGoCode(actor protoFile) error {
	model, err := s.modelPlugin()
	if err != nil {
		return err
	}
	for _, file := range s.protos() {
		if file == actor || isOptions(file) || !s.generates(file) || s.importable(model, file, s.goPackageOf(file)) {
			continue
		}
		name := relative(s.root, file.path)
		return s.problem(s.template, fmt.Sprintf("does not run %s, and %s has no Go package in %s", PluginGo, name, s.modulePath),
			"add that plugin, and make buf generate work for your proto files")
	}
	return nil
}

// chooseGoPackage returns the import path under which Go finds the generated code of a new file.
func (s *Settings) chooseGoPackage(messages generate.Plugin, file protoFile) (importPath string, isManaged bool, err error) {
	candidates := s.usualGoPackages(messages, file)
	given, byPrefix := s.gen.Managed.goPackage(file)
	if given != "" {
		candidates = []string{given}
	}
	i := slices.IndexFunc(candidates, func(candidate string) bool { return s.importable(messages, file, candidate) })

	givenForActors, _ := s.actors.gen.Managed.goPackage(file)

	var wrong, do string
	switch {
	case given != "" && !byPrefix:
		wrong = fmt.Sprintf("gives the Go package %s to all proto files", given)
		do = "limit this override with path, or use " + goPackagePrefix
	case i < 0 && given != "" && s.writesIntoModule(messages):
		wrong = fmt.Sprintf("gives the Go package %s to %s, but does not write its code into that package", given, file.importPath())
		do = "set " + goPackagePrefix + " to the import path of the output folder"
	case i < 0:
		wrong = fmt.Sprintf("writes Go code to %q, where it is no package of %s", messages.Out, s.modulePath)
		do = "change to the Go module that has the generated code"
	case strings.Index(strings.TrimPrefix(candidates[i], s.modulePath), "/internal/") > 0:
		wrong = fmt.Sprintf("generates the package %s, which only a part of the module can import", candidates[i])
		do = "choose an output folder such as gen or internal/gen"
	case givenForActors != given && givenForActors != candidates[i]:
		wrong = "gives other Go packages than " + relative(s.root, s.actors.template.path)
		do = "give both the same section managed"
	case !s.actors.importable(*s.actors.plugin(PluginCajun), file, candidates[i]):
		wrong = fmt.Sprintf("runs %s and %s with different output folders", PluginGo, PluginCajun)
		do = "give both the same out and opt"
	default:
		return candidates[i], given != "", nil
	}
	return "", false, s.problem(s.template, wrong, do)
}

// usualGoPackages returns the import paths that a user may expect for a new file, the most likely one first.
func (s *Settings) usualGoPackages(messages generate.Plugin, file protoFile) (candidates []string) {
	folder := path.Dir(file.importPath())
	for _, other := range s.protos() {
		prefix, mirrors := strings.CutSuffix(s.goPackageOf(other), "/"+path.Dir(other.importPath()))
		if mirrors && s.generates(other) {
			candidates = append(candidates, path.Join(prefix, folder))
		}
	}
	out := resolve(s.dir, messages.Out)
	if below(s.root, out) {
		candidates = append(candidates, path.Join(s.modulePath, "gen", folder))
	}
	return append(candidates, s.importPath(path.Join(out, folder)))
}

func (s *Settings) generateCommand() string {
	command := "buf generate"
	if name := path.Base(s.template.path); name != generate.GenFile {
		command += " --template " + Quote(name)
	}
	if s.dir == s.root {
		return command
	}
	return fmt.Sprintf("(cd %s && %s)", Quote(relative(s.root, s.dir)), command)
}

// Quote returns a text as one word of a shell command.
func Quote(text string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/"
	if strings.Trim(text, plain) == "" {
		return text
	}
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}

// notes returns the consequences of the edits that the diff does not show.
func (s *Settings) notes(messages generate.Plugin, options protoFile) (notes []string) {
	if s.template.text == s.template.saved {
		return nil
	}
	notes = s.templateNotes()
	if messages.IncludesImports() {
		unused := relative(s.root, s.outputFolder(messages, options, optionsPackage))
		notes = append(notes, "include_imports also generates "+unused+". Do not import that package, because Cajun contains the same code.")
	}
	writesElsewhere := func(p generate.Plugin) bool { return p.Out != messages.Out && !p.IncludesImports() }
	if slices.ContainsFunc(s.gen.Plugins, writesElsewhere) {
		notes = append(notes, "Plugins for other languages may need include_imports: true, because their code imports that of "+
			options.importPath()+".")
	}
	return notes
}

// templateNotes returns how the edits of the template change its use.
func (s *Settings) templateNotes() (notes []string) {
	name := relative(s.root, s.template.path)
	if !s.newInputs {
		return nil
	}

	notes = append(notes, "Run buf generate without a folder as its argument, and without --path or --exclude-path. "+
		"They would replace the new inputs of "+name+".")
	for _, m := range s.modules {
		if below(m.dir, resolve(s.dir, s.defaultInput)) && !belowAny(m.dir, resolveAll(s.dir, s.defaultFolders)) {
			notes = append(notes, fmt.Sprintf("The inputs of %s leave out %s, whose Go code belongs to other modules. "+
				"Add that folder if you generate code for it.", name, relative(s.root, m.dir)))
		}
	}
	return notes
}

// changes returns the new files, and the diff of the others.
func (s *Settings) changes() (created map[string]string, diff, diffDir string) {
	created = map[string]string{}
	var changed []*document
	base := s.root
	for _, d := range s.documents {
		switch {
		case d.text == d.saved:
		case !d.exists:
			created[relative(s.root, d.path)] = d.text
		default:
			changed = append(changed, d)
			for !below(d.path, base) && base != path.Dir(base) {
				base = path.Dir(base)
			}
		}
	}

	for _, d := range changed {
		diff += d.diff(relative(base, d.path))
	}
	return created, diff, relative(s.root, base)
}
