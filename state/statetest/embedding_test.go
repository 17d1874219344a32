package statetest_test

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// mayEmbed lists the files that have a reason to embed a store.
var mayEmbed = []string{
	"state/internal/clustertest/encrypting_test.go",   // It checks what happens then.
	"internal/test/released/update/program/copies.go", // It is also compiled with the release before.
}

// storeType matches the types of state stores.
var storeType = regexp.MustCompile(`^\*?(state|memstate|pgstate|etcdstate|spread)\.Store$`)

// TestNoTestEmbedsAStore reads the tests of all modules. A struct that embeds a store hides its pruning, views and upgrades, and its
// faults miss the methods that it does not know.
func TestNoTestEmbedsAStore(t *testing.T) {
	root := os.DirFS("../..")
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && slices.Contains([]string{".git", "testdata", "node_modules"}, entry.Name()) {
			return fs.SkipDir
		}
		isSupport := strings.HasPrefix(name, "internal/test/") && strings.HasSuffix(name, ".go")
		isTest := isSupport || strings.HasSuffix(name, "_test.go")
		if !isTest || slices.Contains(mayEmbed, name) {
			return nil
		}
		source, err := fs.ReadFile(root, name)
		if err != nil || !bytes.Contains(source, []byte(".Store")) {
			return err
		}
		return reportEmbedded(t, name, source)
	})
	if err != nil {
		t.Fatal(err)
	}
}

func reportEmbedded(t *testing.T, name string, source []byte) error {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	for node := range ast.Preorder(file) {
		s, ok := node.(*ast.StructType)
		if !ok {
			continue
		}
		for _, field := range s.Fields.List {
			if field.Names == nil && storeType.MatchString(types.ExprString(field.Type)) {
				t.Errorf("%s embeds a state store: use statetest.Wrap", files.Position(field.Pos()))
			}
		}
	}
	return nil
}
