// Package generate generates code like `buf generate`, for the common settings of Go projects. It
// compiles proto files itself and runs the same plugins.
package generate

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/bufbuild/protocompile/linker"
	"github.com/bufbuild/protocompile/options"
	"github.com/bufbuild/protocompile/protoutil"
	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/pluginpb"

	"github.com/cajun-go/cajun/internal/spec/protofile"
)

// Flags are the flags of cajun generate. Paths, ExcludePaths and Output have the same meaning as for buf generate.
type Flags struct {
	// Paths are the files and folders to generate code for. They replace the paths of buf.gen.yaml.
	Paths, ExcludePaths []string
	// Output is the folder for the output folders of the plugins.
	Output string
}

// Run generates code for the project in a folder. It writes nothing if there is an error. Warnings of plugins go to
// stderr.
func Run(ctx context.Context, dir string, flags Flags, stderr io.Writer) error {
	p, err := Read(dir)
	if err != nil {
		return err
	}
	if err := p.selectOnly(flags); err != nil {
		return err
	}
	files, err := p.generate(ctx, stderr)
	if err != nil {
		return err
	}
	output := flags.Output
	if !filepath.IsAbs(output) {
		output = filepath.Join(dir, output)
	}
	for name, content := range files {
		name = filepath.Join(output, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			return fmt.Errorf("cannot write generated code: %w", err)
		}
		if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
			return fmt.Errorf("cannot write generated code: %w", err)
		}
	}
	return nil
}

// generate returns the output files of all plugins, by their paths below the project.
func (p *Project) generate(ctx context.Context, stderr io.Writer) (map[string]string, error) {
	if p.Gen == nil {
		return nil, fmt.Errorf("there is no %s in this directory: change to the directory that contains it, or create it with cajun init", GenFile)
	}
	if err := p.supported(); err != nil {
		return nil, err
	}
	compiled, errs := p.Compile(ctx)
	if len(errs) > 0 {
		return nil, fmt.Errorf("cannot compile the proto files:\n%w", errors.Join(errs...))
	}
	if len(compiled) == 0 {
		return nil, fmt.Errorf("the inputs of %s have no proto files", GenFile)
	}
	jobs, err := p.jobs(compiled)
	if err != nil {
		return nil, err
	}
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, j := range jobs {
		group.Go(func() error {
			j.err = j.run(ctx, p.Dir)
			return nil // all plugins run, because another one may report the position of the error
		})
	}
	group.Wait()
	files := map[string]string{}
	for _, j := range jobs {
		io.WriteString(stderr, p.located(j.stderr.String()))
		errs = append(errs, j.err)
		for _, file := range j.answer.GetFile() {
			files[path.Join(filepath.ToSlash(j.plugin.Out), file.GetName())] = file.GetContent()
		}
	}
	if err := errors.Join(errs...); err != nil {
		return nil, errors.New(p.located(err.Error()))
	}
	return files, nil
}

// located replaces import paths at the beginning of lines by the paths of the files.
func (p *Project) located(text string) string {
	text = "\n" + text
	for _, file := range p.Protos {
		text = strings.ReplaceAll(text, "\n"+file.ImportPath+":", "\n"+file.Path+":")
	}
	return text[1:]
}

// job is one invocation of a plugin.
type job struct {
	plugin  Plugin
	request *pluginpb.CodeGeneratorRequest
	answer  pluginpb.CodeGeneratorResponse
	stderr  bytes.Buffer
	err     error
}

// jobs returns one job per plugin and folder of proto files, or a single job for a plugin with the
// strategy "all".
func (p *Project) jobs(files []linker.File) ([]*job, error) {
	var jobs []*job
	for _, plugin := range p.Gen.Plugins {
		groups := map[string][]linker.File{}
		for _, file := range files {
			folder := path.Dir(file.Path())
			if plugin.Strategy == "all" {
				folder = ""
			}
			groups[folder] = append(groups[folder], file)
		}
		for _, folder := range slices.Sorted(maps.Keys(groups)) {
			request, err := newRequest(groups[folder], strings.Join(plugin.Opt, ","))
			if err != nil {
				return nil, err
			}
			jobs = append(jobs, &job{plugin: plugin, request: request})
		}
	}
	return jobs, nil
}

// newRequest returns the request to generate code for files. Imported files precede the files that
// import them.
func newRequest(files []linker.File, parameter string) (*pluginpb.CodeGeneratorRequest, error) {
	request := &pluginpb.CodeGeneratorRequest{Parameter: &parameter}
	for _, file := range files {
		request.FileToGenerate = append(request.FileToGenerate, file.Path())
	}
	for _, file := range protofile.WithImports(files...) {
		descriptor := protoutil.ProtoFromFileDescriptor(file)
		if slices.Contains(request.FileToGenerate, file.Path()) {
			request.SourceFileDescriptors = append(request.SourceFileDescriptors, descriptor)
			var err error
			descriptor, err = options.StripSourceRetentionOptionsFromFile(descriptor)
			if err != nil {
				return nil, fmt.Errorf("cannot read the options of %s: %w", file.Path(), err)
			}
		}
		request.ProtoFile = append(request.ProtoFile, descriptor)
	}
	return request, nil
}

func (j *job) run(ctx context.Context, dir string) error {
	name := strings.Join(j.plugin.Local, " ")
	request, err := proto.Marshal(j.request)
	if err != nil {
		return fmt.Errorf("cannot encode the request for %s: %w", name, err)
	}
	cmd := exec.CommandContext(ctx, j.plugin.Local[0], j.plugin.Local[1:]...)
	cmd.Dir, cmd.Stdin, cmd.Stderr = dir, bytes.NewReader(request), &j.stderr
	answer, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("cannot run %s: %w", name, err)
	}
	if err := proto.Unmarshal(answer, &j.answer); err != nil {
		return fmt.Errorf("cannot decode the response of %s: %w", name, err)
	}
	if j.answer.Error != nil {
		return fmt.Errorf("%s: %s", name, j.answer.GetError())
	}
	for _, file := range j.answer.GetFile() {
		if file.InsertionPoint != nil || !filepath.IsLocal(file.GetName()) {
			return OnlyBuf(fmt.Sprintf("%s, which changes %s,", name, file.GetName()))
		}
	}
	return nil
}
