//go:build slow

package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

const public = `package front

import "example.com/m/FOLDER/rpc"

type Kind = rpc.Kind
type Keys = rpc.Keys
type Call struct{ rpc.Proposal }
`

const engine = `package rpc

type Kind struct {
	Name, Alias string
	Shards      int
	Retry       *Retry
}

func (Kind) Check(name string) error { return nil }
func (Kind) Hash() int               { return 0 }
func (Kind) Text() string            { return "" }

type Retry struct{ Max int }
type Keys struct{ Prefix string }
type Proposal struct{ Key string }
`

// TestCheck moves a package of a small module to internal, and changes its types.
func TestCheck(t *testing.T) {
	module := func(folder, more string, changes ...string) string {
		f := usermodule.New(t)
		f.Write("go.mod", "module example.com/m\n\ngo 1.26\n")
		f.Write("front.go", strings.Replace(public, "FOLDER", folder, 1)+more)
		f.Write(folder+"/rpc/rpc.go", strings.NewReplacer(changes...).Replace(engine))
		return f.Dir
	}
	release := module("engine", "")
	for name, test := range map[string]struct {
		present string
		want    []string
	}{
		"a move with additions": {module("internal", "type Proposal = rpc.Proposal\n", "Alias", "Alias, New", "name string", "other string"), nil},
		"breaks": {module("internal", "", ", Alias", "", "Shards      int", "Shards uint", "Max", "Most", "Hash", "hash", "name string", "name int",
			"(Kind) Text", "(*Kind) Text", "Key string", "ID string", "Prefix string", "Prefix string; f func()"), []string{
			"front.Call.Key: removed",
			"front.Keys: old is comparable, new is not",
			"front.Kind.Alias: removed",
			"front.Kind.Check: changed from func(string) (error) to func(int) (error)",
			"front.Kind.Hash: removed",
			"front.Kind.Retry.Max: removed",
			"front.Kind.Shards: changed from int to uint",
			"front.Kind.Text: needs a pointer now",
			"front.Call.Proposal: the internal type rpc.Proposal has no public alias",
		}},
	} {
		if got, err := check(release, test.present, []string{"."}); err != nil || !slices.Equal(got, test.want) {
			t.Errorf("%s: %v\n%s", name, err, strings.Join(got, "\n"))
		}
	}
}
