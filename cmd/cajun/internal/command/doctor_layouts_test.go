//go:build slow

package command

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// layoutTools are the shell functions with which the tests build projects.
const layoutTools = `
export GIT_CONFIG_COUNT=3 GIT_CONFIG_KEY_0=user.name GIT_CONFIG_VALUE_0=a GIT_CONFIG_KEY_1=user.email GIT_CONFIG_VALUE_1=a@example.com
export GIT_CONFIG_KEY_2=protocol.file.allow GIT_CONFIG_VALUE_2=always
commit() { git init -q; git add -A; git commit -qm a; }
swap() { sed "$1" "$2" >"$2.new"; cat "$2.new" >"$2"; rm "$2.new"; }
actor() { # PACKAGE
  mkdir -p proto/$1/v1
  cat >proto/$1/v1/$1.proto <<END
syntax = "proto3";
package $1.v1;
import "cajun/v1/options.proto";
option go_package = "example.com/app/gen/$1/v1;$1v1";
service Account {
  option (cajun.v1.durable_actor) = {state: "$1.v1.State"};
  rpc Deposit(Request) returns (Request);
}
message State { int64 cents = 1; }
message Request { string note = 1; }
END
}
module() { # PATH
  sed "s#^module .*#module $1#" "$CHECKOUT/go.mod" >go.mod
  cat "$CHECKOUT/go.sum" >go.sum
  go mod edit -require=github.com/cajun-go/cajun@v0.0.0 -replace=github.com/cajun-go/cajun="$CHECKOUT"
}
plugins() { # OUT OPTION
  for p in go cajun; do echo "  - {local: protoc-gen-$p, out: $1, opt: $2}"; done
}
project() {
  actor bank; module example.com/app; protoc-gen-cajun -options third_party
  printf 'version: v2\nmodules: [{path: proto}, {path: third_party}]\n' >buf.yaml
  { printf 'version: v2\ninputs: [{directory: proto}]\nplugins:\n'; plugins . module=example.com/app; } >buf.gen.yaml
}
host() { # PACKAGE
  printf 'package app\n\nimport actors "%s"\n\nvar Host = actors.HostAccount[actors.Account]\n' $1 >host.go
}
submodule() { # FOLDER: moves it to a repository of its own
  origin=$(mktemp -d "$BASE/originXXXX"); rmdir $origin; mv $1 $origin
  (cd $origin; test -e .git || commit)
  git init -q; git submodule add -q $origin $1; git submodule update -q --init --recursive
}
# aside generates with the settings in $BASE what buf would with those of the project.
aside() { mkdir -p "$BASE/aside"; cp -R proto third_party "$BASE/aside"; cp "$BASE"/buf*.yaml "$BASE/aside"; (cd "$BASE/aside"; cajun generate); cp -R "$BASE/aside/gen" .; }
# dependency makes the Go module example.com/money for the registry's file money/money.proto, and uses it in the state.
dependency() {
  mkdir -p "$BASE/aside/third_party/money" money
  cat >"$BASE/aside/third_party/money/money.proto" <<END
syntax = "proto3";
package money;
import "google/protobuf/descriptor.proto";
option go_package = "example.com/money";
extend google.protobuf.FieldOptions { bool positive = 50001; }
message Money { int64 units = 1; }
END
  echo 'import "money/money.proto";' >>proto/bank/v1/bank.proto
  swap 's/cents = 1;/cents = 1 [(money.positive) = true]; money.Money limit = 2;/' proto/bank/v1/bank.proto
  cp buf*.yaml "$BASE"; echo 'deps: [registry.example.com/acme/money]' >>buf.yaml
  (cd money; module example.com/money); go mod edit -require=example.com/money@v0.0.0 -replace=example.com/money=./money
  aside; generateDependency
}
generateDependency() (
  out=$PWD/money; cd "$BASE/aside"
  printf 'version: v2\ninputs: [{directory: third_party, paths: [third_party/money]}]\nplugins:\n' >buf.gen.yaml
  echo '  - {local: protoc-gen-go, out: ., opt: module=example.com/money}' >>buf.gen.yaml
  cajun generate -o "$out"
)
`

const (
	breakBank = "swap 's/int64 cents/sint64 cents/' proto/bank/v1/bank.proto"
	// refusal is a part of the problem that breakBank causes.
	refusal = `"sint64 cents = 1" was "int64 cents = 1" before`
)

// team is a folder with a project, and the commands that its developers have installed.
type team struct {
	*usermodule.Folder
	t *testing.T
}

// installCommands builds cajun and the plugins outside of any go.mod, and returns their folder.
func installCommands(t *testing.T) string {
	t.Helper()
	bin := t.TempDir()
	cmd := exec.Command("go", "build", "-o", bin+string(filepath.Separator), "./cmd/cajun", "./cmd/protoc-gen-cajun",
		"google.golang.org/protobuf/cmd/protoc-gen-go")
	cmd.Dir, cmd.Env = usermodule.Checkout(t), append(os.Environ(), usermodule.Flags())
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return bin
}

// newTeam runs a script in the layout of cajun init, with one actor and without generated code.
func newTeam(t *testing.T, bin, script string) team {
	t.Helper()
	f := usermodule.New(t)
	f.WithPath(bin)
	f.Set("CHECKOUT", usermodule.Checkout(t))
	f.Set("BASE", f.Dir)
	f.Set("GOWORK", "")
	f.Run(layoutTools + "mkdir app; cd app; project\n" + script)
	return team{f, t}
}

// want runs a script without leaving the folder, and checks its success and parts of its output.
func (m team) want(script string, succeeds bool, parts ...string) string {
	m.t.Helper()
	out, err := m.Try(layoutTools + "(\n" + script + "\n)")
	for _, part := range parts {
		if (err == nil) != succeeds || !strings.Contains(out, part) {
			m.t.Errorf("%s: %v, want success %t and %q in:\n%s", script, err, succeeds, part, out)
		}
	}
	return out
}

// layout is a committed project in which the comparison has to work.
type layout struct {
	setup string
	// generate is "" for cajun generate, and doctor is "" for the doctor in the root.
	generate, doctor string
}

// check compares the unchanged project, a breaking edit without new code, the edit with new code, and the new code without the edit.
func (l layout) check(t *testing.T, m team) {
	generate := l.generate
	doctor := l.doctor
	if generate == "" {
		generate = "cajun generate"
	}
	if doctor == "" {
		doctor = "cajun doctor"
	}
	doctor += " --against HEAD"

	out := m.want(doctor, true, "no problems found", "the program can read the stored state of all")
	if strings.Contains(out, "warning") || strings.Contains(out, "Plan") || strings.Contains(out, "could not") {
		t.Errorf("a false alarm in the unchanged project:\n%s", out)
	}
	m.want(breakBank+"; "+doctor, false, refusal, "has an older State.cents")

	out = m.want(generate+"; "+doctor, false, refusal, "bank.proto:", "problems found: 1")
	if strings.Contains(out, "does not match") {
		t.Errorf("new code counts as stale:\n%s", out)
	}
	m.want("swap 's/sint64 cents/int64 cents/' proto/bank/v1/bank.proto; "+doctor, false, "has an older State.cents")
}

// These scripts are parts of layouts.
const (
	hostBank    = "host example.com/app/gen/bank/v1/bankv1cajun; "
	workspaceV1 = `cp buf*.yaml "$BASE"; rm buf.yaml; printf 'version: v1\ndirectories: [proto, third_party]\n' >buf.work.yaml
echo 'version: v1' | tee proto/buf.yaml >third_party/buf.yaml; aside
`
	cachedDependency = `mkdir -p ../aside/third_party/google/rpc; cp buf*.yaml ..; echo 'deps: [registry.example.com/google/rpc]' >>buf.yaml
echo 'syntax = "proto3"; package google.rpc; option go_package = "google.golang.org/genproto/googleapis/rpc/status"; message Status {}' \
  >../aside/third_party/google/rpc/status.proto
echo 'import "google/rpc/status.proto";' >>proto/bank/v1/bank.proto
swap 's/cents = 1;/& google.rpc.Status last = 2;/' proto/bank/v1/bank.proto; aside
`
	generatedModule = `mkdir gen; (cd gen; module example.com/app/gen); cajun generate; host example.com/app/gen/bank/v1/bankv1cajun
`
)

func TestDoctorComparesLayouts(t *testing.T) {
	bin := installCommands(t)
	for name, l := range map[string]layout{
		"ignored code":                                   {setup: "host example.com/app/gen/bank/v1/bankv1cajun; echo gen >.gitignore; cajun generate; commit"},
		"export-ignore":                                  {setup: "printf 'gen export-ignore\nproto export-ignore\n' >.gitattributes; cajun generate; commit"},
		"a workspace of v1":                              {setup: workspaceV1 + "commit", generate: "aside"},
		"ignored code, workspace of v1":                  {setup: workspaceV1 + "echo gen >.gitignore; commit", generate: "aside"},
		"a dependency":                                   {setup: "dependency; commit", generate: "aside"},
		"ignored code, a dependency":                     {setup: "dependency; echo /gen >.gitignore; commit", generate: "aside"},
		"a dependency in the module cache":               {setup: cachedDependency + "commit", generate: "aside"},
		"ignored code, a dependency in the module cache": {setup: cachedDependency + "echo gen >.gitignore; commit", generate: "aside"},
		"an older copy of a dependency": {
			setup: `dependency; cp -R ../aside/third_party/money third_party; swap 's/units = 1;/& int32 nanos = 2;/' ../aside/third_party/money/money.proto
generateDependency; commit`,
			generate: "aside",
		},
		"a template with another name": {
			setup: `actor shop; cp buf*.yaml ..; aside; rm -r proto/shop ../aside; swap 's/directory: proto}/&, {git_repo: ..\/apis}/' buf.gen.yaml
mv buf.gen.yaml buf.gen.go.yaml; commit`,
			generate: "aside",
		},
		"a template in another module": {
			setup: `mkdir backend; mv go.* backend; swap 's/out: ./out: ..\/backend/' buf.gen.yaml; mkdir apis; mv buf* proto third_party apis
ln -s apis/proto proto; (cd apis; module example.com/apis; cajun generate); commit`,
			generate: "(cd apis; cajun generate)", doctor: "cajun doctor backend",
		},
		"a library outside of the repository": {
			setup: `mkdir ../lib; (cd ../lib; module example.com/lib; echo 'package lib' >lib.go); echo gen >.gitignore; cajun generate
go mod edit -require=example.com/lib@v0.0.0 -replace=example.com/lib=../lib; host example.com/app/gen/bank/v1/bankv1cajun
printf 'package app\nimport _ "example.com/lib"\nimport _ "github.com/spf13/cobra"\n' >lib.go; commit`,
		},
		"protos above go.mod": {
			setup:  "mkdir backend; mv go.* backend; swap 's/out: ./out: backend/' buf.gen.yaml; cajun generate; commit",
			doctor: "cd backend; cajun doctor",
		},
		"ignored code, protos above go.mod": {
			setup:  "mkdir backend; mv go.* backend; swap 's/out: ./out: backend/' buf.gen.yaml; echo gen >.gitignore; cajun generate; commit",
			doctor: "cajun doctor backend",
		},
		"code in a module of its own": {
			setup: generatedModule + "go mod edit -require=example.com/app/gen@v0.0.0 -replace=example.com/app/gen=./gen; commit",
		},
		"a module that only hosts": {
			setup: `cajun generate; mkdir ../server; cd ../server; module example.com/server; host example.com/app/gen/bank/v1/bankv1cajun
cd ..; go work init app server; commit; cd app`,
			doctor: "cajun doctor ../server",
		},
		"code in a module beside": {
			setup: `mkdir gen server; mv go.* server; (cd gen; module example.com/app/gen); go work init gen server
swap 's/out: ., opt: module=example.com.app/out: gen, opt: module=example.com\/app\/gen/' buf.gen.yaml; cajun generate; commit`,
			doctor: "cajun doctor server",
		},
		"an ignored go.work":  {setup: generatedModule + "go work init . gen; echo 'go.work*' >.gitignore; commit"},
		"code in a submodule": {setup: "cajun generate; submodule gen; commit"},
		"ignored code, nested submodules": {
			setup: "actor shop; echo gen >.gitignore; cajun generate; (cd proto; submodule bank; commit); submodule proto; commit",
		},
		"ignored code, a link": {setup: "mv proto/bank apis; ln -s ../apis proto/bank; echo gen >.gitignore; cajun generate; commit"},
		"ignored code, an absolute link": {
			setup: `mv proto/bank apis; ln -s "$PWD/apis" proto/bank; echo gen >.gitignore; cajun generate; commit`,
		},
		"a hook in a subfolder": {
			setup:  "actor shop; cajun generate; submodule proto/bank; commit",
			doctor: "cd proto; GIT_DIR=.git GIT_WORK_TREE=. GIT_INDEX_FILE=.git/index cajun doctor ..",
		},
		"a work tree of a bare repository": {
			setup:  "cajun generate; commit; mv .git ../bare.git",
			doctor: "GIT_DIR=../bare.git GIT_WORK_TREE=. cajun doctor",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l.check(t, newTeam(t, bin, l.setup))
		})
	}
}

// TestDoctorComparesLayoutsOfBuf has the projects that only buf can generate. The doctor runs without it.
func TestDoctorComparesLayoutsOfBuf(t *testing.T) {
	const (
		edition2024 = `swap 's/syntax = "proto3"/edition = "2024"/; s/^message State/export &/; s/^message Request/local &/
s/^import "cajun/import "google\/protobuf\/go_features.proto"; import option "cajun/
s/^option go_package/option features.(pb.go).api_level = API_OPAQUE; option features.enforce_naming_style = STYLE_LEGACY; &/
s/note = 1/& [features.field_presence = IMPLICIT]/' proto/bank/v1/bank.proto
`
		managed = `swap '/go_package/d; s/cents = 1;/& int64 id = 2;/' proto/bank/v1/bank.proto
echo 'managed: {enabled: true, disable: [{path: cajun}],
  override: [{file_option: go_package_prefix, value: example.com/app/gen}, {field_option: jstype, value: JS_STRING}]}' >>buf.gen.yaml
`
		beside = `mkdir backend; mv go.* backend; rm buf.gen.yaml
{ printf 'version: v2\ninputs: [{directory: ../proto}]\nplugins:\n'; plugins . module=example.com/app; } >backend/buf.gen.yaml
`
		below = `mv third_party/cajun proto; rm buf*.yaml; echo 'version: v2' >proto/buf.yaml
{ printf 'version: v2\ninputs: [{directory: ., exclude_paths: [cajun]}]\nplugins:\n'; plugins .. module=example.com/app; } >proto/buf.gen.yaml
`
		aboveV1 = `mkdir backend; mv go.* backend; rm buf.yaml; printf 'version: v1\ndirectories: [proto, third_party]\n' >buf.work.yaml
{ printf 'version: v2\ninputs: [{directory: proto}]\nplugins:\n'; plugins backend module=example.com/app; } >buf.gen.yaml
`
		ignored = "echo gen >.gitignore\n"
	)
	buf := usermodule.New(t)
	buf.WithBuf()
	generate := strings.TrimSpace(buf.Run("command -v buf")) + " generate"

	bin := installCommands(t)
	for name, l := range map[string]layout{
		"edition 2024":                 {setup: edition2024, generate: generate},
		"ignored code, edition 2024":   {setup: edition2024 + ignored, generate: generate},
		"the hybrid API":               {setup: "swap '/protoc-gen-go/s/opt: .*/opt: [module=example.com\\/app, default_api_level=API_HYBRID]}/' buf.gen.yaml\n", generate: generate},
		"settings of v1 above go.mod":  {setup: aboveV1, generate: generate + " proto", doctor: "cajun doctor backend"},
		"ignored code, settings of v1": {setup: aboveV1 + ignored, generate: generate + " proto", doctor: "cajun doctor backend"},
		"managed mode":                 {setup: managed, generate: generate},
		"inputs above the settings":    {setup: beside, generate: "(cd backend; " + generate + ")", doctor: "cajun doctor backend"},
		"ignored code, inputs above":   {setup: beside + ignored, generate: "(cd backend; " + generate + ")", doctor: "cajun doctor backend"},
		"settings below go.mod":        {setup: below, generate: "(cd proto; " + generate + ")"},
		"ignored code, settings below": {setup: below + ignored, generate: "(cd proto; " + generate + ")"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l.check(t, newTeam(t, bin, l.setup+l.generate+"; commit"))
		})
	}
}

// TestDoctorNeedsAcceptance gives an actor type a ttl, which deletes its idle actors.
func TestDoctorNeedsAcceptance(t *testing.T) {
	m := newTeam(t, installCommands(t), `cajun generate; commit
swap 's/durable_actor) = {/&ttl: {seconds: 3600} /' proto/bank/v1/bank.proto; cajun generate`)
	const doctor = "cajun doctor --against HEAD"
	m.want(doctor, false, "Changes to review", "run again with --accept")
	m.want(doctor+" -o json", false, `"ok": false`)
	m.want(doctor+" --accept", true, "Changes to review")
	m.want(doctor+" --accept -o json", true, `"ok": true`)
	m.want("cajun doctor --accept", false, "add --against or --cluster")
	m.want(breakBank+"; cajun generate; "+doctor+" --accept", false, refusal)
}

// TestDoctorAgainst has edits that the comparison has to see, and projects that it has to refuse.
func TestDoctorAgainst(t *testing.T) {
	const harmless = "Safe changes (stored data is kept, no action needed):\n  "
	const (
		asActor = `swap 's/durable_actor) = {/actor) = {undo: UNDO_RENEW delivery: DELIVERY_EXACTLY_ONCE /' proto/bank/v1/bank.proto
`
		// olderOptions is like the options of v0.5.0.
		olderOptions = `swap '/ durable_actor = /d' third_party/cajun/v1/options.proto
`
		twoKinds  = "actor shop; echo gen >.gitignore; cajun generate\n"
		unchanged = "the program can read the stored state of all"

		// apis is a module with the kind shop and its own settings.
		apis = `cajun generate; mkdir apis; (cd apis; project; module example.com/apis; actor shop; rm -r proto/bank
swap 's/com\/app/com\/apis/' buf.gen.yaml; swap 's/com\/app/com\/apis/' proto/shop/v1/shop.proto; cajun generate)
go mod edit -require=example.com/apis@v0.0.0 -replace=example.com/apis=./apis
`
		shopPackage = "example.com/apis/gen/shop/v1/shopv1cajun"
		helper      = "mkdir apis/node; (cd apis/node; host " + shopPackage + `); printf 'package app\nimport _ "example.com/apis/node"\n' >node.go
`
		breakShop   = "commit; (cd apis; swap 's/int64/sint64/' proto/shop/v1/shop.proto; cajun generate)"
		shopRefusal = "shop.v1.Account changes the stored state"

		// outside has the settings and the code of the kind shop, outside of the repository.
		outside = "cajun generate; mkdir ../outside; (cd ../outside; project; actor shop; rm -r proto/bank; cajun generate)\n"
	)
	bin := installCommands(t)
	for name, tt := range map[string]struct {
		setup    string
		succeeds bool
		want     string
	}{
		"from actor to durable_actor": {asActor + olderOptions + "cajun generate; commit; project; cajun generate", true,
			harmless + "bank.v1.Account sets the option durable_actor"},
		"from durable_actor to actor": {"cajun generate; commit; " + asActor + "cajun generate", true,
			harmless + "bank.v1.Account removes the option durable_actor"},
		"ignored code with older options": {asActor + olderOptions + "echo gen >.gitignore; commit; project; " + breakBank + "; cajun generate",
			false, refusal},
		"durable_actor with older options": {olderOptions + "commit", false, "-options"},

		"a dependency changes a message": {"dependency; commit; swap 's/int64/sint64/' ../aside/third_party/money/money.proto; generateDependency",
			false, `"sint64 units = 1" was "int64 units = 1" before`},
		"a dependency outside of the repository": {"dependency; mv money ..; go mod edit -replace=example.com/money=$BASE/money; commit",
			false, "for which the revision has no files"},
		"ignored code of a locked dependency": {`dependency; rm money/go.*; mv money gen; echo 'version: v2' >buf.lock; echo gen >.gitignore
go mod edit -droprequire=example.com/money -dropreplace=example.com/money; commit`, false, "commit the generated code"},

		"hosted actors of a module with its own settings": {apis + "host " + shopPackage + "; " + breakShop, false, shopRefusal},
		"hosted actors with another suffix": {apis + `swap '/protoc-gen-cajun/s/opt: .*/opt: [module=example.com\/apis, package_suffix=actors]}/' apis/buf.gen.yaml
(cd apis; rm -r gen; cajun generate); host example.com/apis/gen/shop/v1/shopv1actors; ` + breakShop, false, shopRefusal},
		"actors that a helper hosts":          {apis + helper + breakShop, false, shopRefusal},
		"actors that an ignored file hosts":   {apis + helper + "echo /node.go >.gitignore; " + breakShop, false, shopRefusal},
		"actors that another system hosts":    {apis + helper + "mv node.go node_plan9.go; " + breakShop, false, shopRefusal},
		"actors that a helper stops hosting":  {apis + helper + "commit; rm node.go; actor cart; cajun generate", false, "shop.v1.Account is not in the project"},
		"actors that the module does not use": {apis + breakShop, true, "of all 1 compared"},
		"hosted actors with the proto path of own ones": {apis + helper + "actor shop; cajun generate; " + breakShop,
			false, "the folders gen/shop/v1/shopv1cajun and apis/gen/shop/v1/shopv1cajun both have actors"},
		"hosted actors outside of the repository": {apis + helper + "mv apis ..; go mod edit -replace=example.com/apis=../apis; commit",
			false, "git has neither the proto file nor the generated code of shop.v1.Account"},
		"hosted actors of a missing module": {"host example.com/apis/shop; cajun generate; commit", false, "example.com/apis/shop, which may have actors"},
		"Cajun's internal actors": {`printf 'package app\nimport _ "github.com/cajun-go/cajun/console"\n' >a.go; cajun generate; commit`,
			true, "of all 1 compared"},

		"settings that link to the outside": {outside + `echo 'plugins: {' >../outside/buf.gen.yaml; ln -sf $BASE/outside/buf.gen.yaml .; commit
rm buf.gen.yaml; project`, true, unchanged},
		"a buf module outside of the revision": {"cajun generate; swap 's/path: proto/path: ..\\/other/' buf.yaml; commit; project",
			false, "is outside of the repository"},

		"stale code at the revision": {"cajun generate; " + breakBank + "; commit; cajun generate", false, refusal},
		"a moved proto file, workspace of v1": {"actor shop; " + workspaceV1 + "echo gen >.gitignore; commit; " + breakBank +
			"; rm -r gen ../aside; mv proto/bank/v1/bank.proto proto/bank/v1/account.proto; aside", false, refusal},
		"a deleted proto file": {"actor shop; cajun generate; commit; rm -r proto/bank", false, "bank/v1/bank.proto, which cannot be found"},
		"a proto file that may be in the deps": {"actor shop; cajun generate; echo 'deps: [registry.example.com/a/b]' >>buf.yaml; rm -r proto/bank; commit",
			true, "warning: was generated from bank/v1/bank.proto, which is not in this repository"},
		"ignored code and protos": {twoKinds + "echo proto/bank >>.gitignore; commit", false, "git has neither the proto file nor the generated code"},
		"ignored code, a link to the outside": {twoKinds + "mv proto/bank ../apis; ln -s $BASE/apis proto/bank; commit",
			false, "git has neither the proto file nor the generated code"},

		"a submodule that is not checked out": {twoKinds + "submodule proto/bank; commit; git submodule deinit -q --all",
			false, "git submodule update --init"},
		"a submodule without the commit": {twoKinds + "submodule proto/bank; commit; mv proto/bank/v1 ..; rm -rf proto/bank .git/modules; " +
			"mkdir proto/bank; mv ../v1 proto/bank; (cd proto/bank; echo >other; commit)", false, "the submodule proto/bank lacks the commit"},
		"a removed submodule": {twoKinds + "submodule proto/bank; commit; git rm -q proto/bank; actor bank; " + breakBank + "; cajun generate",
			false, refusal},
		"an unrelated submodule": {"cajun generate; mkdir theme; echo >theme/a; submodule theme; commit; git submodule deinit -q --all",
			true, "theme: warning: is a submodule that is not checked out"},

		"a nested work tree": {"echo w >.gitignore; cajun generate; " + hostBank + "commit; git worktree add -q w/old HEAD", true, unchanged},
		"a nested clone":     {"cajun generate; " + hostBank + "commit; git clone -q . a; " + breakBank + "; cajun generate", false, refusal},

		"a revision without the project": {"cajun generate; (cd ..; git init -q; git commit -q --allow-empty -m a)", false, "it has no folder app"},
		"a revision without kinds":       {"rm -r proto/bank; commit; actor bank; cajun generate", false, "nothing was compared"},
		"a project without kinds":        {"rm -r proto/bank; commit", false, "this project has no kind"},
		"no repository":                  {"cajun generate", false, "git cannot find the revision HEAD"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out := newTeam(t, bin, tt.setup).want("cajun doctor --against HEAD", tt.succeeds, tt.want)
			hasEdit := strings.HasPrefix(tt.want, harmless)
			if tt.succeeds && !hasEdit && strings.Contains(out, "Plan") {
				t.Errorf("a change is reported:\n%s", out)
			}
		})
	}
}
