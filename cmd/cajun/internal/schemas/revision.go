package schemas

import (
	"context"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/bufsettings"
	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gittree"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// Skipped is a submodule that was not read.
type Skipped struct {
	// Folder is the path from the module, with slashes.
	Folder      string
	Problem, Do string
}

// Revision is a module at a git revision.
type Revision struct {
	*Set
	// Regenerated is nil unless the committed code is stale. It then has the declarations of the proto files. Either can be deployed,
	// because some builds generate the code again.
	Regenerated *Set
}

// AtRevision returns what the same module has at a git revision. s is the set of the work tree. The files of the result are in
// scratch, which is an empty folder that the caller removes.
func (s *Set) AtRevision(ctx context.Context, revision, scratch string) (*Revision, error) {
	repository := s.Tree.repository
	if repository == nil {
		return nil, fmt.Errorf("git cannot find the revision %s: %w", revision, s.Tree.noRepository)
	}
	module, err := filepath.Rel(repository.Top, s.Tree.Module)
	if err != nil {
		return nil, err
	}
	scratch, err = gittree.RealPath(scratch)
	if err != nil {
		return nil, err
	}

	gaps, err := repository.Copy(ctx, revision, scratch, isNeeded)
	if err != nil {
		return nil, err
	}

	t := &Tree{Module: filepath.Join(scratch, module), top: scratch, repository: repository, isCopy: true}
	if err := t.readSettings(); err != nil {
		return nil, fmt.Errorf("the settings of %s cannot be read: %w", revision, err)
	}

	old := &Revision{Set: t.read(ctx, gocmd.Online, s, fromCode)}
	old.checkGaps(gaps, scratch, s)
	old.checkUnrecorded(ctx, s)
	if len(old.failures) == 0 && !t.has(t.Module) {
		old.fail(fmt.Errorf("it has no folder %s: compare with a revision that has this project, or with --cluster", filepath.ToSlash(module)))
	}

	regenerated := t.read(ctx, gocmd.Online, s, fromSource)
	isStale := slices.ContainsFunc(regenerated.Files, func(f *File) bool { return f.Stale() != "" })
	if isStale && regenerated.Err() == nil {
		old.Regenerated = regenerated
	}
	return old, nil
}

// isNeeded reports whether a file of a revision can have schemas, or lead to them. Any Go package can import actors.
func isNeeded(name string) bool {
	settings := []string{generate.WorkspaceFile, "go.mod", "go.sum", "go.work", "go.work.sum", "modules.txt"}
	isSetting := slices.Contains(settings, path.Base(name)) || bufsettings.IsTemplate(path.Base(name))
	isCode := path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go")
	return isSetting || isCode || path.Ext(name) == ".proto"
}

// inRepository returns the path of a file of the tree from the root of its repository.
func (t *Tree) inRepository(file string) string {
	top := t.repository.Top
	if t.isCopy {
		top = t.top
	}
	relative, err := filepath.Rel(top, file)
	if err != nil {
		return file
	}
	return filepath.ToSlash(relative)
}

// addUnlisted adds the actors of a revision that have no committed code, and that no buf.yaml of version v2 lists. The work tree
// shows which proto files belong to the project.
func (r *reader) addUnlisted(ctx context.Context) {
	for _, file := range r.Tree.allProtos() {
		isKnown := slices.ContainsFunc(r.Files, func(f *File) bool { return f.Source == file && f.IsOwn })
		content, err := os.ReadFile(file)
		if isKnown || err != nil || !actorOption.Match(content) {
			continue
		}

		name := r.ownName(file, content)
		if name == "" {
			continue
		}
		f := r.File(name)
		if f == nil {
			f = &File{Name: name, Source: file}
			r.findCode(ctx, f, nil)
			r.addFile(ctx, f)
		}
		f.IsOwn = true
	}
}

// ownName returns an import path for a proto file of a revision, or "" if the file does not belong to the project. It does if it is
// beside today's files with actors and was not left out since, or if it has an actor of today that the revision lacks otherwise.
func (r *reader) ownName(file string, content []byte) string {
	inRepository := r.Tree.inRepository(file)
	_, err := os.Stat(filepath.Join(r.Tree.repository.Top, filepath.FromSlash(inRepository)))
	isGone := err != nil

	var wanted []string
	for _, today := range r.present.WithActors() {
		wanted = append(wanted, actorsIn(today.Descriptor)...)
		if today.Source == "" {
			continue
		}
		root := r.present.Tree.inRepository(rootOf(today.Source, today.Name))
		name := strings.TrimPrefix(inRepository, root+"/")
		if generate.Below(inRepository, root) && (isGone || name == today.Name) {
			return name
		}
	}

	parsed, _, err := parse(inRepository, content)
	if err != nil {
		return ""
	}
	for _, service := range parsed.FileDescriptorProto().GetService() {
		name := fullName(parsed.FileDescriptorProto(), service)
		if slices.Contains(wanted, name) && !r.declares(name) {
			return inRepository
		}
	}
	return ""
}

// declares reports whether an own file of the set has a service.
func (r *reader) declares(service string) bool {
	for _, f := range r.Files {
		file := r.inputs[f.Name].Proto
		if parsed := r.inputs[f.Name].ParseResult; parsed != nil {
			file = parsed.FileDescriptorProto()
		}
		for _, declared := range file.GetService() {
			if f.IsOwn && fullName(file, declared) == service {
				return true
			}
		}
	}
	return false
}

// checkUnrecorded records a failure for actors that only seem to be new, because git has neither their proto file nor their code.
func (s *Set) checkUnrecorded(ctx context.Context, present *Set) {
	var known []string
	for _, f := range s.WithActors() {
		known = append(known, actorsIn(f.Descriptor)...)
	}

	for _, f := range present.WithActors() {
		names := actorsIn(f.Descriptor)
		isKnown := slices.ContainsFunc(names, func(name string) bool { return slices.Contains(known, name) })
		isVersioned := f.code != nil && f.code.isVersioned
		isRecorded := func(file string) bool { return file != "" && s.Tree.repository.Records(ctx, file) }
		if !isKnown && !isVersioned && !isRecorded(f.Source) && !isRecorded(f.Code) {
			s.fail(fmt.Errorf("git has neither the proto file nor the generated code of %s, because they are ignored or outside of "+
				"the repository: commit the generated code, or compare with --cluster", names[0]))
		}
	}
}

// CheckSubmodules looks for submodules of the work tree that are not checked out. It records a failure for those that can have
// actors, and lists the others in Skipped. old is the set of a revision, or nil.
func (s *Set) CheckSubmodules(ctx context.Context, old *Set) {
	if s.Tree.repository != nil {
		s.checkGaps(s.Tree.repository.Gaps(ctx), s.Tree.repository.Top, old)
	}
}

// checkGaps sorts unavailable submodules below a folder into failures and Skipped. other is the set that s is compared with, or nil.
func (s *Set) checkGaps(gaps []gittree.Gap, top string, other *Set) {
	for _, gap := range gaps {
		folder := filepath.Join(top, filepath.FromSlash(gap.Path))
		if s.Tree.hasSchemasIn(folder) || other.hasActorsIn(gap.Path) {
			// The gap is the cause of the other failures, so it comes first.
			failure := fmt.Errorf("the submodule %s %s: %s", gap.Path, gap.Problem, gap.Do)
			s.failures = slices.Insert(s.failures, 0, failure)
		} else {
			s.Skipped = append(s.Skipped, Skipped{s.Tree.Relative(folder), gap.Problem, gap.Do})
		}
	}
}

// hasSchemasIn reports whether a folder is or overlaps an input or an output of buf. One around the whole module does not count,
// because it overlaps each submodule.
func (t *Tree) hasSchemasIn(folder string) bool {
	overlaps := func(named string) bool {
		return gittree.Contains(folder, named) || (gittree.Contains(named, folder) && !gittree.Contains(named, t.Module))
	}
	return gittree.Contains(folder, t.Module) || slices.ContainsFunc(slices.Concat(inputs(t.Settings), outputs(t.Settings)), overlaps)
}

// hasActorsIn reports whether a proto file with actors or its code is in a folder of the repository. The set can be nil.
func (s *Set) hasActorsIn(folder string) bool {
	if s == nil {
		return false
	}
	for _, f := range s.WithActors() {
		for _, file := range []string{f.Source, f.Code} {
			resolved, err := filepath.EvalSymlinks(file)
			if file != "" && err == nil && generate.Below(s.Tree.inRepository(resolved), folder) {
				return true
			}
		}
	}
	return false
}
