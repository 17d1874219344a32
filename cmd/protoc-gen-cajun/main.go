// protoc-gen-cajun is a plugin for buf and protoc. It generates code for every protobuf service
// with the option (cajun.v1.durable_actor) or (cajun.v1.actor): an interface that the actor
// implements, an option that hosts the actor, and a Pid type that calls it.
//
// The code goes into a package below the package of the messages. For example, the actors of
// bank/v1/bank.proto, whose messages are in package bankv1, are in bankv1cajun/bank.cajun.go. So
// programs that use only the messages do not link the framework. The plugin accepts the options of
// all Go plugins (paths, module, M) and its own option package_suffix, which is appended to the name
// of the messages' package. The default is "cajun". If it is empty, the code goes into the package
// of the messages.
//
// The command `protoc-gen-cajun -options directory` writes cajun/v1/options.proto into a directory, in
// the version that fits the plugin. The proto files of actors import this file.
//
// A Pid type embeds [cajun.Pid] as the field Pid. If the actor has a proto method named Pid, the
// embedded type has an unexported name instead, and p.Pid is the method.
//
// [cajun.Pid]: https://pkg.go.dev/github.com/cajun-go/cajun#Pid
package main

import (
	"fmt"
	"os"

	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/command"
	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/plugin"
)

func main() {
	if len(os.Args) > 1 || command.ByHand(os.Stdin) {
		os.Exit(command.Run(os.Args[1:], os.Stdout, os.Stderr))
	}
	if err := plugin.Run(os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "protoc-gen-cajun:", err)
		os.Exit(1)
	}
}
