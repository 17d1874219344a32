// cajun is the command line tool of Cajun.
//
//	cajun init       write a first actor, with a test and a program
//	cajun generate   generate Go code from the proto files
//	cajun doctor     find mistakes in the settings and the generated code of a project
//
// Other commands show and change a running cluster, such as cajun status. See docs/cli.md.
//
// Add the tool to a module with this command:
//
//	go get -tool github.com/cajun-go/cajun/cmd/cajun
//
// Then run it as `go tool cajun`, in the version that go.mod requires.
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
