package schemas

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"

	"github.com/bufbuild/protocompile"
	"github.com/bufbuild/protocompile/linker"
	"github.com/bufbuild/protocompile/options"
	"github.com/bufbuild/protocompile/protoutil"
	"github.com/bufbuild/protocompile/reporter"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"
)

// compile links all files. It records a failure for each file with actors that cannot be used.
func (r *reader) compile(ctx context.Context) {
	var names []string
	for _, f := range r.Files {
		names = append(names, f.Name)
	}

	var mu sync.Mutex // the compiler may report errors of imports after it has returned
	reported := map[string]error{}
	report := func(err reporter.ErrorWithPos) error {
		mu.Lock()
		defer mu.Unlock()
		name := err.GetPosition().Filename
		if reported[name] == nil { // the first error of a file often causes the others
			reported[name] = err
		}
		return nil
	}
	compiler := protocompile.Compiler{
		Resolver:       protocompile.WithStandardImports(protocompile.ResolverFunc(r.input)),
		Reporter:       reporter.NewReporter(report, nil),
		SourceInfoMode: protocompile.SourceInfoStandard,
	}
	linked, _ := compiler.Compile(ctx, names...) // a file with an error is nil

	for i, file := range linked {
		if result, ok := file.(linker.Result); ok {
			r.Files[i].markHidden(result)
			r.Files[i].Linked, r.Files[i].Descriptor = result, Descriptor(result)
		}
	}

	mu.Lock()
	defer mu.Unlock()
	for _, f := range r.Files {
		r.problems[f.Name] = r.located(f, errors.Join(r.problems[f.Name], reported[f.Name]))
	}
	for _, f := range r.Files {
		if f.IsOwn && f.mayHaveActors() {
			r.fail(r.explain(f))
		}
	}
}

func (r *reader) input(name string) (protocompile.SearchResult, error) {
	input, ok := r.inputs[name]
	if !ok {
		return input, os.ErrNotExist
	}
	return input, nil
}

// located gives an error of the compiler the path of the proto file in place of its import path.
func (r *reader) located(f *File, err error) error {
	at, ok := errors.AsType[reporter.ErrorWithPos](err)
	if !ok || f.Source == "" {
		return err
	}
	return fmt.Errorf("%s:%d:%d: %w", r.Tree.Relative(f.Source), at.GetPosition().Line, at.GetPosition().Col, at.Unwrap())
}

// fail records a failure, unless it is nil or known.
func (s *Set) fail(err error) {
	if err != nil && !slices.ContainsFunc(s.failures, func(known error) bool { return known.Error() == err.Error() }) {
		s.failures = append(s.failures, err)
	}
}

// Descriptor returns the declarations of a compiled file as its generated code has them, with Cajun's options in their Go types.
// It leaves out what has no effect on stored data.
func Descriptor(file linker.File) *descriptorpb.FileDescriptorProto {
	stripped, err := options.StripSourceRetentionOptionsFromFile(protoutil.ProtoFromFileDescriptor(file))
	if err != nil {
		return nil
	}
	encoded, err := proto.Marshal(stripped)
	if err != nil {
		return nil
	}
	return decode(encoded)
}
