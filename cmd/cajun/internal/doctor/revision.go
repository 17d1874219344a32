package doctor

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state/stateschema"
)

// AtRevision returns the stored messages that the project in a folder has at a git revision, such as the tag of the last
// release.
func AtRevision(ctx context.Context, dir, revision string) (Earlier, error) {
	hash, err := git(ctx, dir, "rev-parse", "--verify", "--end-of-options", revision+"^{commit}")
	if err != nil {
		return nil, fmt.Errorf("git cannot find the revision %s: %w", revision, err)
	}
	archive, err := git(ctx, dir, "archive", "--format=tar", strings.TrimSpace(string(hash)))
	if err != nil {
		return nil, fmt.Errorf("git cannot read the files of %s: %w", revision, err)
	}
	copied, err := os.MkdirTemp("", "cajun-doctor-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(copied)
	if err := unpack(archive, copied); err != nil {
		return nil, fmt.Errorf("the files of %s cannot be copied: %w", revision, err)
	}
	kinds, _, err := declaredKinds(ctx, copied)
	if err != nil {
		return nil, fmt.Errorf("the state messages of %s cannot be compared: %w", revision, err)
	}
	return func(_ context.Context, names []string) (known *Declared, _ error) {
		for _, k := range kinds {
			if !slices.ContainsFunc(k.names, func(name string) bool { return slices.Contains(names, name) }) {
				continue
			}
			if known == nil {
				known = &Declared{Requests: make(map[string][]*statev1.StateSchema)}
			}
			known.State, known.Rows = withSchema(known.State, k.state), withSchema(known.Rows, k.rows)
			for method, request := range k.requests {
				known.Requests[method] = withSchema(known.Requests[method], request)
			}
		}
		return known, nil
	}, nil
}

// withSchema appends the schema of a message, unless that is nil.
func withSchema(list []*statev1.StateSchema, m protoreflect.MessageDescriptor) []*statev1.StateSchema {
	if m == nil {
		return list
	}
	return append(list, stateschema.Describe(m))
}

// git returns the output of a git command in a folder.
func git(ctx context.Context, dir string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Dir = dir
	out, err := cmd.Output()
	if failed := new(exec.ExitError); errors.As(err, &failed) && len(failed.Stderr) > 0 {
		err = errors.New(strings.TrimSpace(string(failed.Stderr)))
	}
	return out, err
}

// unpack writes the proto files and the settings of buf in an archive to a folder.
func unpack(archive []byte, dir string) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	for files := tar.NewReader(bytes.NewReader(archive)); ; {
		file, err := files.Next()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		name := path.Clean(file.Name)
		if path.Ext(name) != ".proto" && name != generate.GenFile && name != generate.WorkspaceFile {
			continue
		}
		if err := root.MkdirAll(path.Dir(name), 0o700); err != nil {
			return err
		}
		if file.Typeflag == tar.TypeSymlink {
			err = root.Symlink(file.Linkname, name)
		} else {
			var content []byte
			if content, err = io.ReadAll(files); err == nil {
				err = root.WriteFile(name, content, 0o600)
			}
		}
		if err != nil {
			return err
		}
	}
}
