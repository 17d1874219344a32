// Package command implements the flags of protoc-gen-cajun. Compilers run the plugin without
// arguments.
package command

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/cajun-go/cajun/internal/protocol"
	cajunproto "github.com/cajun-go/cajun/proto"
)

const usage = `protoc-gen-cajun generates typed actors in Go from protobuf services. buf and protoc
run it as a plugin, without arguments. Example for buf.gen.yaml:

  - local: ["go", "tool", "protoc-gen-cajun"]
    out: .
    opt: module=example.com/bank

Flags for use on the command line:

`

// ByHand reports whether stdin is a terminal. Compilers send their request through a pipe.
func ByHand(stdin *os.File) bool {
	info, err := stdin.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// Run executes the command line and returns the exit code: 0 for success, 1 for a failure, 2 for
// invalid arguments.
func Run(args []string, stdout, stderr io.Writer) int {
	flags := flag.NewFlagSet("protoc-gen-cajun", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	version := flags.Bool("version", false, "print the version")
	folder := flags.String("options", "",
		"write "+cajunproto.OptionsPath+", which actors' proto files import, into this `directory`")
	help := func(w io.Writer) {
		fmt.Fprint(w, usage)
		flags.SetOutput(w)
		flags.PrintDefaults()
	}
	switch err := flags.Parse(args); {
	case errors.Is(err, flag.ErrHelp):
		help(stdout)
		return 0
	case err == nil && flags.NArg() > 0:
		err = fmt.Errorf("%q is not a flag", flags.Arg(0))
		fallthrough
	case err != nil:
		fmt.Fprintf(stderr, "protoc-gen-cajun: %v\n\n", err)
		help(stderr)
		return 2
	}
	if *version {
		fmt.Fprintln(stdout, "protoc-gen-cajun", "v"+protocol.Build())
		return 0
	}
	if *folder == "" {
		help(stderr)
		return 2
	}
	if err := writeOptions(*folder); err != nil {
		fmt.Fprintln(stderr, "protoc-gen-cajun:", err)
		return 1
	}
	return 0
}

// writeOptions writes cajun/v1/options.proto of this version into a folder.
func writeOptions(folder string) error {
	path := filepath.Join(folder, filepath.FromSlash(cajunproto.OptionsPath))
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return fmt.Errorf("cannot create the directory for the options: %w", err)
	}
	if err := os.WriteFile(path, []byte(cajunproto.Options()), 0o644); err != nil {
		return fmt.Errorf("cannot write the options: %w", err)
	}
	return nil
}
