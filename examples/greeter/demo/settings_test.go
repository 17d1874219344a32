//go:build slow

package demo

import (
	"errors"
	"flag"
	"io"
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	for args, want := range map[string]string{
		"":                             "",
		"-json -v":                     "",
		"-nodes 2":                     "",
		"-nodes 0 -etcd http://a:1":    "",
		"-etcd http://a:1,http://b:2":  "",
		"-serve -name a -listen :0":    "",
		"-serve -until-stdin-ends":     "",
		"-lease 1s":                    "",
		"-gateway 127.0.0.1:0":         "",
		"-serve -gateway :8080":        "",
		"-serve -console :9090":        "",
		"-console 127.0.0.1:9090":      "only a node has a console: add -serve",
		"-serve -console 9090":         "-console 9090: use host:port",
		"-serve -gateway 8080":         "-gateway 8080: use host:port",
		"-bogus":                       "flag provided but not defined: -bogus; see -help",
		"-nodes x":                     `invalid value "x" for flag -nodes: parse error; see -help`,
		"more":                         `unexpected argument "more"; see -help`,
		"-nodes 1":                     "-nodes 1: use 2 or more, because the example kills one, or 0 for running nodes",
		"-nodes 1 -etcd http://a:1":    "-nodes 1: use 2 or more, because the example kills one, or 0 for running nodes",
		"-nodes -1":                    "-nodes -1: use 2 or more",
		"-nodes 0 -postgres x":         "",
		"-nodes 0":                     "set the address of their store with -etcd or -postgres",
		"-etcd http://a:1 -postgres x": "choose one of them",
		"-actors 2":                    "-actors 2: use 3 or more",
		"-actors 10 -calls 9":          "-calls 9: use 10 or more",
		"-callers 0":                   "-callers 0: use 1 or more",
		"-lease 999ms":                 "-lease 999ms: use 1s or more",
		"-serve -lease 999ms":          "-lease 999ms: use 1s or more",
		"-cluster=":                    `-cluster "": `,
		"-cluster a/b":                 `-cluster "a/b": `,
		"-serve -cluster a/b":          `-cluster "a/b": `,
		"-etcd http://a:1,":            "-etcd \"http://a:1,\": there is an empty endpoint",
		"-serve -etcd ,":               `-etcd ",": there is an empty endpoint`,
		"-name a":                      "-name a: only a node has a name: add -serve",
		"-listen :0":                   "-listen :0: only a node listens: add -serve",
		"-until-stdin-ends":            "-until-stdin-ends: only for a node: add -serve",

		"-link private://a -metadata http://a:1": "",
		"-link a://b":                            "-link: use a URL that begins with one of private://",
		"-link secret@private":                   "-link: use a URL that begins with one of private://",
		"-serve -metadata a://b":                 "-metadata: use a URL that begins with one of http://",
		"-serve -link private://a -listen :0":    "-listen :0: nodes do not listen if a broker connects them",
		"-nodes 0 -metadata http://a:1":          "set the address of their store with -etcd or -postgres",
	} {
		t.Run(args, func(t *testing.T) {
			_, err := parse(strings.Fields(args), adapters(new(int)), io.Discard)
			switch {
			case want == "" && err != nil:
				t.Errorf("refused: %v", err)
			case want != "" && (err == nil || !strings.Contains(err.Error(), want)):
				t.Errorf("the error is %v; want %q", err, want)
			}
		})
	}
}

func TestHelp(t *testing.T) {
	var help strings.Builder
	if _, err := parse([]string{"-help"}, adapters(new(int)), &help); !errors.Is(err, flag.ErrHelp) {
		t.Errorf("the error is %v; want flag.ErrHelp", err)
	}
	if !strings.Contains(help.String(), "-nodes") {
		t.Errorf("the help does not list the flags:\n%s", &help)
	}
}

// TestJoinFlags checks that messages contain no passwords.
func TestJoinFlags(t *testing.T) {
	for args, want := range map[string]string{
		"-etcd http://a:1 -cluster b":                           `-etcd http://a:1 -cluster "b"`,
		"-etcd http://a:1 -link private://a":                    "-etcd http://a:1 -link private://a",
		"-postgres secret -link private://secret@a":             "-postgres URL -link URL",
		"-etcd http://a:1 -metadata http://a:1?password=secret": "-etcd http://a:1 -metadata URL",
	} {
		if s, err := parse(strings.Fields(args), adapters(new(int)), io.Discard); err != nil || s.joinFlags() != want {
			t.Errorf("%s: the flags are %s, want %s (%v)", args, s.joinFlags(), want, err)
		}
	}
}
