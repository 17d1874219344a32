package doctor

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/schemas"
	"github.com/cajun-go/cajun/internal/cluster/declared"
)

// AtRevision returns the kinds that the project in a folder has at a git revision, such as the tag of the last release. It returns an
// error if it cannot read all of them. If the revision's generated code does not match its proto files, the result has both programs.
func AtRevision(ctx context.Context, dir, revision string) ([]Earlier, error) {
	present, err := readPresent(ctx, dir)
	if err != nil {
		return nil, notComparable("this project", err)
	}

	scratch, err := os.MkdirTemp("", "cajun-doctor-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(scratch)

	old, err := present.AtRevision(ctx, revision, scratch)
	if err != nil {
		return nil, err
	}
	if err := old.Err(); err != nil {
		return nil, notComparable(revision, err)
	}

	// Only the revision may show that a submodule has actors.
	present.CheckSubmodules(ctx, old.Set)
	if err := present.Err(); err != nil {
		return nil, notComparable("this project", err)
	}

	committed, err := earlierOf(revision, old.Set)
	if err != nil {
		return nil, err
	}
	committed.code, err = codeWithErrors(old.Tree.Module)
	if err != nil {
		return nil, fmt.Errorf("cannot look through the files of %s: %w", revision, err)
	}
	if old.Regenerated == nil {
		return []Earlier{committed}, nil
	}

	regenerated, err := earlierOf(revision+" with its code generated again", old.Regenerated)
	if err != nil {
		return []Earlier{committed}, nil // the generator refuses these files, so no program was built from them
	}
	return []Earlier{committed, regenerated}, nil
}

// earlierOf returns the program of a revision.
func earlierOf(name string, set *schemas.Set) (Earlier, error) {
	kinds, err := kindsIn(set)
	if err != nil {
		return Earlier{}, notComparable(name, err)
	}

	e := Earlier{Name: name, skipped: set.Skipped}
	for _, k := range kinds {
		lineage := make(declared.Lineage)
		lineage.Add(k.Kind)
		e.Kinds = append(e.Kinds, &EarlierKind{Names: k.Names, Lineage: lineage, Shards: k.shards, Home: k.home, service: k.service})
	}
	return e, nil
}

// codeWithErrors returns the Go files of a module that may declare errors.
func codeWithErrors(root string) ([]goFile, error) {
	p := &project{root: root}
	if err := p.walk(); err != nil {
		return nil, err
	}

	declaresNone := func(f goFile) bool { return !strings.Contains(f.text, "errors.New(") }
	return slices.DeleteFunc(slices.Concat(p.code, p.otherCode), declaresNone), nil
}
