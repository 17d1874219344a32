package doctor

import (
	"cmp"
	"context"
	"fmt"

	"github.com/bufbuild/protocompile/linker"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
	"github.com/cajun-go/cajun/cmd/cajun/internal/schemas"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// This file reads the kinds of a project, and finds their declarations in its files.

// defaultShards is the default of the option shards.
const defaultShards = 1024

// projectKind is a kind in a project.
type projectKind struct {
	*declared.Kind
	shards  uint32
	home    string
	service protoreflect.ServiceDescriptor
	set     *schemas.Set
}

// readPresent returns the proto files of the project in a folder for a comparison.
func readPresent(ctx context.Context, dir string) (*schemas.Set, error) {
	tree, err := schemas.Open(ctx, dir)
	if err != nil {
		return nil, err
	}
	set := tree.Read(ctx, gocmd.Online)
	set.CheckSubmodules(ctx, nil)
	return set, set.Err()
}

// kindsIn returns the actors in the files of a set that compile.
func kindsIn(set *schemas.Set) (kinds []projectKind, err error) {
	for _, file := range set.WithActors() {
		for i := range file.Linked.Services().Len() {
			k := projectKind{service: file.Linked.Services().Get(i), set: set}
			k.Kind, err = declared.Of(k.service, linker.ResolverFromFile(file.Linked))
			if err != nil {
				return nil, fmt.Errorf("%s: %w", k.at(k.service), err)
			}
			if k.Kind == nil {
				continue
			}

			options := declared.OptionsOf(k.service)
			k.shards, k.home = cmp.Or(options.GetShards(), defaultShards), options.GetHome()
			kinds = append(kinds, k)
		}
	}
	return kinds, nil
}

// at returns the position of a declaration, or of the actor if it is nil or not in the project. For an actor of another
// repository, it returns the generated code.
func (k projectKind) at(d protoreflect.Descriptor) string {
	if d != nil && k.set.Position(d) != "" {
		return k.set.Position(d)
	}
	code := k.set.File(k.service.ParentFile().Path()).Code
	return cmp.Or(k.set.Position(k.service), k.set.Tree.Relative(code))
}

// atMethod returns the position of the method with this name in the proto file.
func (k projectKind) atMethod(name string) string {
	return k.at(k.service.Methods().ByName(protoreflect.Name(name)))
}

// changedIn returns the field or the value below a message that a problem is about, or nil.
func changedIn(root protoreflect.MessageDescriptor, changed stateschema.Problem) (found protoreflect.Descriptor) {
	seen := map[protoreflect.FullName]bool{}
	var visit func(m protoreflect.MessageDescriptor)
	visit = func(m protoreflect.MessageDescriptor) {
		if m == nil || seen[m.FullName()] {
			return
		}
		seen[m.FullName()] = true
		for i := range m.Fields().Len() {
			f := m.Fields().Get(i)
			switch {
			case string(m.FullName()) == changed.Message && string(f.Name()) == changed.Name,
				string(f.FullName()) == changed.Message: // the problem is in the entries of a map
				found = f
			case f.Enum() != nil && string(f.Enum().FullName()) == changed.Message:
				found = f.Enum().Values().ByName(protoreflect.Name(changed.Name))
			}
			visit(f.Message())
		}
	}
	visit(root)
	return found
}
