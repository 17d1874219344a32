// cajun is the command line tool of Cajun.
//
//	cajun init       write a first actor, with a test and a program
//	cajun generate   generate Go code from the proto files
//	cajun doctor     find mistakes in the settings and the generated code of a project
//
// Other commands show and change a running cluster, such as cajun status. See docs/cli.md.
//
// Install it in the version that your go.mod requires:
//
//	go install github.com/cajun-go/cajun/cmd/cajun@$(go list -m -f '{{.Version}}' github.com/cajun-go/cajun)
//
// An existing project adds only protoc-gen-cajun to its go.mod: see docs/buf.md. A new project from cajun init
// also has this command as a tool, and runs it as `go tool cajun`.
package main

import (
	"context"
	"os"
	"os/signal"

	"github.com/cajun-go/cajun/cmd/cajun/internal/command"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	code := command.Run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}
