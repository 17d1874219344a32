package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bufbuild/protocompile"
	"github.com/bufbuild/protocompile/linker"
	"github.com/bufbuild/protocompile/reporter"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/schemas"
	cajunproto "github.com/cajun-go/cajun/proto"
)

// protoFile is a proto file for which code is generated.
type protoFile struct {
	path   string // below the project
	linked linker.Result
	// descriptor is the descriptor of the linked file, with Cajun's options in their Go types.
	descriptor *descriptorpb.FileDescriptorProto
}

// checkProtos checks the proto files that the modules of buf.yaml list.
func checkProtos(ctx context.Context, p *project) []Finding {
	compiled, found := p.compile(ctx)
	return slices.Concat(found, checkOptions(p), checkUnmarked(compiled), checkGoPackages(p, compiled))
}

// compile compiles the proto files and returns a finding for each file with errors. It skips files
// that need buf.
func (p *project) compile(ctx context.Context) (files []protoFile, found []Finding) {
	compiled, errs := p.Compile(ctx)
	wrong := map[string]bool{}
	for _, err := range errs {
		if crash, ok := errors.AsType[protocompile.PanicError](err); ok { // the parser panics on some syntax errors
			found = append(found, Finding{p.Path(crash.File), "cannot be parsed", "run buf build, which shows the error"})
			continue
		}
		where, text, _ := strings.Cut(err.Error(), ": ")
		file, _, _ := strings.Cut(where, ":")
		if onlyBuf := generate.OnlyBuf(""); errors.As(err, &onlyBuf) || wrong[file] {
			continue // the first error of a file often causes the others
		}
		wrong[file] = true
		found = append(found, uncompiled(p, where, text))
	}
	return protoFiles(p.Project, compiled), found
}

// protoFiles returns the compiled files of a project with their options.
func protoFiles(p *generate.Project, compiled []linker.File) (files []protoFile) {
	for _, file := range compiled {
		if linked, ok := file.(linker.Result); ok {
			files = append(files, protoFile{p.Path(file.Path()), linked, schemas.Descriptor(file)})
		}
	}
	return files
}

// uncompiled returns the finding for an error of the compiler.
func uncompiled(p *project, where, text string) Finding {
	quoted := fmt.Sprintf("%q", cajunproto.OptionsPath)
	stray := slices.IndexFunc(p.protos, isOptions)
	switch {
	case strings.Contains(text, "unknown extension cajun.v1.") && lacksOption(p, text):
		return Finding{where, text, "run go tool " + generatorCajun + " -options with the folder of your " + quoted + ", which is older"}
	case strings.Contains(text, "unknown extension cajun.v1."):
		return Finding{where, text, fmt.Sprintf("add import %s;", quoted)}
	case !strings.Contains(text, quoted):
		return Finding{where, text, "correct the proto file"}
	case stray >= 0:
		folder := filepath.Join(p.root, filepath.FromSlash(strings.TrimSuffix(p.protos[stray], cajunproto.OptionsPath)))
		root, _ := filepath.Rel(p.Dir, folder)
		root = filepath.ToSlash(root)
		return Finding{
			generate.WorkspaceFile,
			fmt.Sprintf("does not list the folder %s as a module, so %s cannot import %s", root, where, quoted),
			"add - path: " + root + " to modules",
		}
	}
	return Finding{
		where,
		fmt.Sprintf("imports %s, which does not exist in this project", quoted),
		fmt.Sprintf("run cajun init; or run go tool %s -options %s, and %s", generatorCajun, p.moduleFolder(where), fewerInputs),
	}
}

// moduleFolder returns the path from the Go module to the buf module that has the proto file of a position.
func (p *project) moduleFolder(position string) string {
	for _, file := range p.Protos {
		if strings.HasPrefix(position, file.Path+":") {
			return p.fromRoot(strings.TrimSuffix(file.Path, file.ImportPath))
		}
	}
	return p.fromRoot(".")
}

// lacksOption reports whether an error of the compiler names an option of Cajun that the project's options proto does not have.
func lacksOption(p *project, text string) bool {
	_, name, _ := strings.Cut(text, "unknown extension cajun.v1.")
	i := slices.IndexFunc(p.Protos, func(file generate.Proto) bool { return isOptions(file.Path) })
	if i < 0 {
		return false
	}

	declaration := " " + name + " = "
	content, err := os.ReadFile(filepath.Join(p.Dir, filepath.FromSlash(p.Protos[i].Path)))
	return err == nil && strings.Contains(cajunproto.Options(), declaration) && !strings.Contains(string(content), declaration)
}

// at returns the position of a declaration or an option in the format of compilers.
func (f protoFile) at(declaration ...int32) string {
	location := f.linked.SourceLocations().ByPath(declaration)
	return fmt.Sprintf("%s:%d:%d", f.path, location.StartLine+1, location.StartColumn+1)
}

// checkUnmarked finds services that are no actors, in files that import the options
// but do not use them.
func checkUnmarked(files []protoFile) (found []Finding) {
	for _, file := range files {
		if file.linked.Services().Len() == 0 {
			continue
		}
		report := func(unused reporter.ErrorWithPos) {
			if strings.Contains(unused.Error(), cajunproto.OptionsPath) {
				found = append(found, Finding{
					file.at(servicesOfFile, 0),
					fmt.Sprintf("is in a file that imports %s, but is not marked as an actor, so no actor code is generated",
						cajunproto.OptionsPath),
					`add option (cajun.v1.durable_actor) = {state: "..."}; to it, or option (cajun.v1.actor) = {}; if it has no state, ` +
						"or remove the import",
				})
			}
		}
		file.linked.CheckForUnusedImports(reporter.NewHandler(reporter.NewReporter(nil, report)))
	}
	return found
}

// These field numbers of a file's descriptor lead to declarations.
const (
	packageOfFile  = 2
	servicesOfFile = 6
	optionsOfFile  = 8
	goPackage      = 11
)

// checkGoPackages checks whether the go_package of files with actors matches the folder of the
// generated code. It skips projects in which the settings of plugins replace go_package.
func checkGoPackages(p *project, files []protoFile) (found []Finding) {
	actors := p.find(generatorCajun)
	renamed := actors != nil && (p.Gen.Other["managed"] != nil ||
		strings.Contains(","+strings.Join(actors.Opt, ","), ",M"))
	if actors == nil || renamed || p.elsewhere(actors.Out) {
		return nil
	}
	module, hasModule := option(*actors, "module")
	if paths, _ := option(*actors, "paths"); !hasModule && paths != "source_relative" {
		return nil
	}
	for _, file := range files {
		given, name, _ := strings.Cut(file.descriptor.GetOptions().GetGoPackage(), ";")
		folder := filepath.ToSlash(actors.Out)
		otherwise := ""
		if hasModule && path.Clean(folder) == "." {
			folder = "gen"
		}
		place := path.Join(p.module.Module.Path, folder, path.Dir(file.linked.Path()))
		at := file.at(optionsOfFile, goPackage)
		wrong := fmt.Sprintf("has the go_package %q, ", given)
		switch {
		case !schemas.HasActors(file.descriptor) || (hasModule && generate.Below(given, module)) || (!hasModule && given == place):
			continue
		case given == "":
			at = file.at(packageOfFile)
			wrong = "has no go_package, so no Go code can be generated for it"
		case hasModule:
			wrong += fmt.Sprintf("which is not in the module=%s of %s", module, generate.GenFile)
		default:
			wrong += fmt.Sprintf("but with paths=source_relative in %s its Go code goes into the package %q", generate.GenFile,
				place)
			otherwise = fmt.Sprintf(" or give both plugins opt: module=%s instead of paths", p.module.Module.Path)
		}
		name = cmp.Or(name, strings.ReplaceAll(file.descriptor.GetPackage(), ".", ""))
		found = append(found, Finding{at, wrong, fmt.Sprintf("write option go_package = %q;", place+";"+name) + otherwise})
	}
	return found
}

// checkOptions compares copies of the options proto with the version of Cajun in go.mod.
func checkOptions(p *project) (found []Finding) {
	want, err := os.ReadFile(filepath.Join(p.source, "proto", filepath.FromSlash(cajunproto.OptionsPath)))
	if p.own() || p.source == "" || err != nil {
		return nil
	}
	for _, file := range p.Protos {
		if !isOptions(file.Path) {
			continue
		}
		content, err := os.ReadFile(filepath.Join(p.Dir, filepath.FromSlash(file.Path)))
		if err == nil && unix(content) != unix(want) {
			root := path.Clean(strings.TrimSuffix(file.Path, cajunproto.OptionsPath))
			found = append(found, Finding{
				file.Path,
				"differs from the version of Cajun in go.mod",
				"run go tool " + generatorCajun + " -options " + root + ", and generate again",
			})
		}
	}
	return found
}

// unix removes the carriage returns that git may have added.
func unix(text []byte) string { return strings.ReplaceAll(string(text), "\r\n", "\n") }
