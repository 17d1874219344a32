package gocmd

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
)

// Package is a Go package, as go list describes it.
type Package struct {
	ImportPath, Dir string
	// Export is the file with the compiled types, if go list had the flag -export and the package compiles.
	Export  string
	GoFiles []string
	Module  *struct {
		Path, Version string
		Replace       *Version
	}
	Error *struct{ Err string }
}

// IsVersioned reports whether a version in go.mod decides the content of the package. Otherwise its folder does.
func (p Package) IsVersioned() bool {
	if p.Module == nil {
		return false
	}
	if p.Module.Replace != nil {
		return p.Module.Replace.Version != ""
	}
	return p.Module.Version != ""
}

// Network says whether the go command may download modules that are not in its cache.
type Network bool

// These are the values of Network.
const (
	Offline Network = false
	Online  Network = true
)

// List runs go list with further flags and packages in the folder of a module. It does not change go.mod. A package that cannot be
// loaded has an Error.
func List(ctx context.Context, dir string, network Network, args ...string) ([]Package, error) {
	var env []string
	if network == Offline {
		env = append(env, "GOPROXY=off")
	}
	list := []string{"list", readOnly(dir), "-buildvcs=false", "-e", "-json=ImportPath,Dir,Export,GoFiles,Module,Error"}
	out, err := run(ctx, dir, env, append(list, args...))
	if err != nil {
		return nil, err
	}

	var packages []Package
	decoder := json.NewDecoder(bytes.NewReader(out))
	for decoder.More() {
		var p Package
		if err := decoder.Decode(&p); err != nil {
			return nil, fmt.Errorf("cannot decode the output of `go list`: %w", err)
		}
		packages = append(packages, p)
	}
	return packages, nil
}

// readOnly returns the flag -mod with which the go command does not change the go.mod of a folder, whatever GOFLAGS says.
func readOnly(dir string) string {
	_, err := os.Stat(filepath.Join(dir, "vendor", "modules.txt"))
	if err == nil {
		return "-mod=vendor"
	}
	return "-mod=readonly"
}
