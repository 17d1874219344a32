package scaffold

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// file is a file of the new project.
type file struct {
	path    string // below the module's root, with slashes
	content []byte
}

// obstacles lists the files that prevent init from writing its files. An existing file with the
// same content is not an obstacle, so that users can repeat an interrupted init.
func obstacles(dir string, files []file, l layout) ([]string, error) {
	var found []string
	for _, f := range files {
		in, err := obstacle(dir, f)
		if err != nil {
			return nil, err
		}
		if in != "" {
			found = append(found, in)
		}
	}
	if !l.Example {
		return found, nil
	}

	program, generatedFolder := l.program, l.Output
	if info, err := os.Stat(filepath.Join(dir, generatedFolder)); err == nil && !info.IsDir() {
		found = append(found, generatedFolder+" (this is a file, but must be a directory)")
	}
	found = append(found, modules(dir, program, generatedFolder)...)
	others, err := goFiles(dir, program)
	if err != nil {
		return nil, err
	}
	for _, other := range others {
		ours := slices.ContainsFunc(files, func(f file) bool { return f.path == other })
		if !ours {
			found = append(found, other+" (the program needs a directory without other Go files)")
		}
	}
	slices.Sort(found)
	return slices.Compact(found), nil
}

// modules lists the go.mod files due to which the program or the generated code would not belong to
// the module.
func modules(dir, program, generatedFolder string) (found []string) {
	for _, folder := range []string{program, generatedFolder} {
		for ; folder != "."; folder = path.Dir(folder) {
			gomod := path.Join(folder, "go.mod")
			if _, err := os.Stat(filepath.Join(dir, filepath.FromSlash(gomod))); err == nil {
				found = append(found, gomod+" (the directory is a separate module)")
			}
		}
	}
	return found
}

// obstacle returns the reason why a file cannot be written, or "".
func obstacle(dir string, f file) (string, error) {
	for parent := path.Dir(f.path); parent != "."; parent = path.Dir(parent) {
		info, err := os.Stat(filepath.Join(dir, filepath.FromSlash(parent)))
		if err == nil && !info.IsDir() {
			return parent + " (this is a file, but must be a directory)", nil
		}
	}
	target := filepath.Join(dir, filepath.FromSlash(f.path))
	info, err := os.Lstat(target)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "", nil
	case err != nil:
		return "", err
	case !info.Mode().IsRegular():
		return f.path, nil
	}
	present, err := os.ReadFile(target)
	if err != nil || sameText(present, f.content) {
		return "", err
	}
	return f.path, nil
}

// sameText reports whether two texts differ at most in their line endings, which git can change.
func sameText(a, b []byte) bool {
	return bytes.Equal(bytes.ReplaceAll(a, []byte("\r"), nil), bytes.ReplaceAll(b, []byte("\r"), nil))
}

// goFiles lists the Go files in a folder of the module.
func goFiles(dir, program string) ([]string, error) {
	folder := filepath.Join(dir, filepath.FromSlash(program))
	if info, err := os.Stat(folder); err != nil || !info.IsDir() {
		return nil, nil // obstacle reports a file in the place of the folder
	}
	entries, err := os.ReadDir(folder)
	var names []string
	for _, entry := range entries {
		if strings.HasSuffix(entry.Name(), ".go") {
			names = append(names, path.Join(program, entry.Name()))
		}
	}
	return names, err
}

// write writes the files that do not exist yet, and returns their paths. If there is an error, it
// deletes the files and folders that it has created.
func write(dir string, files []file) (written []string, err error) {
	var made []string
	defer func() {
		if err != nil {
			for _, name := range slices.Concat(written, made) {
				os.Remove(filepath.Join(dir, filepath.FromSlash(name)))
			}
			written = nil
			err = fmt.Errorf("cannot write the files (those already written were deleted): %w", err)
		}
	}()
	for _, f := range files {
		target := filepath.Join(dir, filepath.FromSlash(f.path))
		made = append(missing(dir, path.Dir(f.path)), made...) // the inner ones first
		if err := os.MkdirAll(filepath.Dir(target), 0o755); err != nil {
			return written, err
		}
		// Another process may have created the file in the meantime.
		out, err := os.OpenFile(target, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
		if errors.Is(err, fs.ErrExist) {
			if in, err := obstacle(dir, f); err != nil || in != "" {
				return written, errors.Join(err, fmt.Errorf("another process has created %s", f.path))
			}
			continue
		}
		if err != nil {
			return written, err
		}
		written = append(written, f.path)
		_, err = out.Write(f.content)
		if err := errors.Join(err, out.Close()); err != nil {
			return written, err
		}
	}
	return written, nil
}

// missing lists the folders on the path to folder that do not exist below dir, beginning with the
// innermost one.
func missing(dir, folder string) (list []string) {
	for ; folder != "."; folder = path.Dir(folder) {
		if _, err := os.Lstat(filepath.Join(dir, filepath.FromSlash(folder))); errors.Is(err, fs.ErrNotExist) {
			list = append(list, folder)
		}
	}
	return list
}
