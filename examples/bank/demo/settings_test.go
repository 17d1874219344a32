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
		"":                                "",
		"-json -v -seed 7":                "",
		"-nodes 2 -clients 2 -accounts 2": "",
		"-duration 4s":                    "",
		"-duration 1s -kill-every 250ms":  "",
		"-role etcd":                      "",
		"-role node -etcd http://a:1":     "",
		"-role clients -etcd http://a:1":  "",
		"-postgres x":                     "",
		"-role node -postgres x":          "",
		"-bogus":                          "flag provided but not defined: -bogus; see -help",
		"-nodes x":                        `invalid value "x" for flag -nodes: parse error; see -help`,
		"more":                            `unexpected argument "more"; see -help`,
		"-nodes 1":                        "-nodes 1: use 2 or more",
		"-clients 1":                      "-clients 1: use 2 or more",
		"-accounts 1":                     "-accounts 1: use 2 or more",
		"-lease 999ms":                    "-lease 999ms: use 1s or more",
		"-role node -etcd a -lease 999ms": "-lease 999ms: use 1s or more",
		"-kill-every 99ms":                "-kill-every 99ms: use 100ms or more",
		"-duration 3s":                    "-duration 3s: use 4s or more",
		"-duration 30s -kill-every 10s":   "-duration 30s: use 40s or more",
		"-role teller":                    "-role teller: use etcd, node or clients",
		"-role node":                      "-role node: set the address of the store with -etcd or -postgres",
		"-role clients":                   "-role clients: set the address of the store with -etcd or -postgres",
		"-name a":                         "-name, -first and -until are for child processes",
		"-etcd http://a:1":                "",
	} {
		t.Run(args, func(t *testing.T) {
			_, err := parse(strings.Fields(args), io.Discard)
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
	if _, err := parse([]string{"-help"}, &help); !errors.Is(err, flag.ErrHelp) {
		t.Errorf("the error is %v; want flag.ErrHelp", err)
	}
	if !strings.Contains(help.String(), "-duration") {
		t.Errorf("the help does not list the flags:\n%s", &help)
	}
}

// TestChildrenGetTheSettings checks that the child processes use the random seed of their parent.
func TestChildrenGetTheSettings(t *testing.T) {
	parent, err := parse([]string{"-clients", "6", "-accounts", "5", "-lease", "3s", "-dir", "d", "-v"}, io.Discard)
	if err != nil || parent.seed == 0 {
		t.Fatalf("the seed is %d: %v", parent.seed, err)
	}
	child, err := parse(append(parent.ChildArgs("n", parent.forRole(roleNode)...), "-postgres", "p"), io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	want := parent
	want.role = roleNode
	want.Name = "n"
	want.Store.Postgres = "p"
	if child != want {
		t.Errorf("a child has %+v; want %+v", child, want)
	}
}
