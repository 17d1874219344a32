package docs

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// readmeMarks are the marks of the README's blocks that TestReadme runs or compiles, in their order.
func readmeMarks() []string {
	return []string{"install", "proto/bank/v1/bank.proto", "generate", "account.go", "call", "methods", "cluster"}
}

// readmeMain is a program around the README's statements. It runs the block "call", and only compiles the block "cluster".
const readmeMain = `package main

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunlocal"
	clientv3 "go.etcd.io/etcd/client/v3"

	bankv1 "example.com/bank/gen/bank/v1"
	"example.com/bank/gen/bank/v1/bankv1cajun"
)

func main() {
	slog.SetLogLoggerLevel(slog.LevelWarn)
	if err := call(context.Background()); err != nil {
		panic(err)
	}
}

func call(ctx context.Context) error {
%s
return nil
}

func cluster(ctx context.Context) error {
%s
}
`

// readmeMessages are the messages of the block "methods".
const readmeMessages = `
message SetLimitRequest {}
message SetLimitResponse {}
message CountViewRequest {}
message CountViewResponse {}
`

// TestReadme does what a reader does: it installs Cajun into a new module, and follows the three steps with the real buf.
func TestReadme(t *testing.T) {
	thorough.Only(t, "compiling a new program and its tools takes long")
	text := map[string]string{}
	for _, b := range blocks(t, read(t, "../README.md")) {
		text[b.mark] = b.text
	}
	f := usermodule.NewWithRepository(t)

	installed := f.Run(text["install"])
	if !strings.HasSuffix(installed, "apples: 2\n") || strings.Contains(installed, "warning") {
		t.Errorf("the installation prints\n%s", installed)
	}

	f.WithBuf() // the installation needs none
	generate := func(proto string) {
		t.Helper()
		f.Write("proto/bank/v1/bank.proto", proto)
		printed := f.Run(text["generate"] + "buf lint")
		if printed != "" {
			t.Errorf("buf prints\n%s", printed)
		}
	}
	service := text["proto/bank/v1/bank.proto"]
	generate(service)

	f.Write("account.go", text["account.go"])
	f.Write("main.go", fmt.Sprintf(readmeMain, text["call"], text["cluster"]))
	printed := f.Run("gofmt -l account.go && go run .")
	if printed == "" || !strings.HasSuffix(text["call"], "// "+printed) {
		t.Errorf("the last comment of the third step differs from the output\n%s", printed)
	}

	generate(strings.Replace(service, "  rpc ", text["methods"]+"  rpc ", 1) + readmeMessages)
}

// TestReadmeIsCovered checks that TestReadme knows each block of Go and protobuf.
func TestReadmeIsCovered(t *testing.T) {
	var marks []string
	for _, b := range blocks(t, read(t, "../README.md")) {
		isCode := b.language == "go" || b.language == "proto"
		if isCode || b.mark != "" {
			marks = append(marks, b.mark)
		}
	}
	if !slices.Equal(marks, readmeMarks()) {
		t.Errorf("the blocks of the README have the marks %q, and TestReadme uses %q", marks, readmeMarks())
	}
}

// TestReadmeFirstScreen checks that a reader can install Cajun, and run its demo and its tests, without scrolling.
func TestReadmeFirstScreen(t *testing.T) {
	screen := strings.Join(strings.Split(read(t, "../README.md"), "\n")[:30], "\n")
	for _, want := range []string{"virtual actors", "\ngo get -tool ", "\ngo run ./examples/greeter\n", "\ngo test ./...\n"} {
		if !strings.Contains(screen, want) {
			t.Errorf("the first 30 lines of the README lack %q", want)
		}
	}
}
