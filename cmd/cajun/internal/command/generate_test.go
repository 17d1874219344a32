//go:build slow

package command

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

// TestPaths has two files with errors. The error tells which of them the command has read.
func TestPaths(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.CopyFS(".", fstest.MapFS{
		"buf.gen.yaml": {Data: []byte("version: v2\nplugins: [{local: protoc-gen-go, out: .}]\n")},
		"buf.yaml":     {Data: []byte("version: v2\n")},
		"a.proto":      {Data: []byte("wrong")},
		"b.proto":      {Data: []byte("wrong")},
	}); err != nil {
		t.Fatal(err)
	}
	for excluded, read := range map[string]string{"a.proto": "b.proto", "b.proto": "a.proto"} {
		for flag, path := range map[string]string{"--path": read, "--exclude-path": excluded} {
			_, _, stderr := run(t, "generate", flag, path)
			if !strings.Contains(stderr, read+":1:") || strings.Contains(stderr, excluded+":1:") {
				t.Errorf("with %s %s, the command says\n%s", flag, path, stderr)
			}
		}
	}
}
