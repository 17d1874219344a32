//go:build slow

package usermodule

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// adapters are the modules below the root that users install.
var adapters = []string{
	"metadata/redismeta", "metadata/zkmeta",
	"link/brokerlink/natslink", "link/brokerlink/rabbitlink", "link/brokerlink/kafkalink",
}

const private = "go env -w GOPRIVATE=github.com/cajun-go\n"

// TestGet gets each adapter in a new module, and then all of them with the newest root. A program uses all of them.
func TestGet(t *testing.T) {
	thorough.Only(t, "compiling the clients of five systems takes long")
	f := NewWithRepository(t)
	f.Run(private)
	for _, adapter := range adapters {
		f.Run("mkdir new && cd new && go mod init example.com/new && go get github.com/cajun-go/cajun/" + adapter +
			"@main && cd .. && rm -r new")
	}
	f.Run("go mod init example.com/app && go get github.com/cajun-go/cajun@main github.com/cajun-go/cajun/" +
		strings.Join(adapters, "@main github.com/cajun-go/cajun/") + "@main")
	f.Write("main.go", `package main

import (
	"fmt"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/link/brokerlink/kafkalink"
	"github.com/cajun-go/cajun/link/brokerlink/natslink"
	"github.com/cajun-go/cajun/link/brokerlink/rabbitlink"
	"github.com/cajun-go/cajun/metadata/redismeta"
	"github.com/cajun-go/cajun/metadata/zkmeta"
)

func main() {
	fmt.Println(len([]cajun.Option{
		redismeta.With("redis://127.0.0.1"), zkmeta.With("127.0.0.1"),
		cajun.WithTransport(natslink.New("nats://127.0.0.1")), cajun.WithTransport(rabbitlink.New("amqp://127.0.0.1")),
		cajun.WithTransport(kafkalink.New([]string{"127.0.0.1"})),
	}))
}
`)
	if out := f.Run("go mod tidy >/dev/null 2>&1 && go run ."); out != "5\n" {
		t.Errorf("the program prints %q", out)
	}
}

// TestRequiredVersion compiles the adapters and their tests with the version of the root that they require. Their own
// tests use the newest root, because of a replace directive.
func TestRequiredVersion(t *testing.T) {
	thorough.Only(t, "compiling five adapters takes long")
	f := NewWithRepository(t)
	f.Run(private + "git clone --quiet https://github.com/cajun-go/cajun .")
	for _, adapter := range adapters {
		t.Run(adapter, func(t *testing.T) {
			out, err := f.Try("go -C " + adapter + " mod edit -dropreplace=github.com/cajun-go/cajun && " +
				"go -C " + adapter + " vet -mod=mod ./... 2>&1")
			if err != nil {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
}

// TestInstall installs the commands, and starts a project with them.
func TestInstall(t *testing.T) {
	thorough.Only(t, "compiling the commands takes long")
	f := NewWithRepository(t)
	f.Run(private + "go install github.com/cajun-go/cajun/cmd/cajun@main github.com/cajun-go/cajun/cmd/protoc-gen-cajun@main")
	for _, command := range []string{"cajun --version", "protoc-gen-cajun -version"} {
		if printed := f.Run(command); !strings.Contains(printed, " v"+protocol.Release+"\n") {
			t.Fatalf("%s prints %s", command, printed)
		}
	}
	f.Run("mkdir hello && cd hello && cajun init && cajun generate && cajun doctor")
	if gomod := f.Run("cat go.mod"); !strings.Contains(gomod, "github.com/cajun-go/cajun "+version+"\n") {
		t.Errorf("the project does not require %s:\n%s", version, gomod)
	}
	if got, want := f.Run("go run ."), "apples: 1\npears: 1\napples: 2\n"; got != want {
		t.Errorf("the program prints\n%s\nwant\n%s", got, want)
	}
}
