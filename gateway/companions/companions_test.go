// Package companions checks that a gateway can be added to a program that already serves Connect or gRPC, or uses Gin. It contains
// only tests. It is a module of its own, so that Cajun requires neither Connect v1 nor Gin.
package companions

import (
	"flag"
	"testing"

	// Protobuf and gRPC refuse a second registration of a name with a panic before main.
	_ "connectrpc.com/connect"
	_ "connectrpc.com/grpchealth"
	_ "connectrpc.com/grpcreflect"
	_ "google.golang.org/grpc/channelz/service"
	_ "google.golang.org/grpc/health"
	_ "google.golang.org/grpc/reflection"
	_ "google.golang.org/grpc/reflection/grpc_reflection_v1alpha"

	_ "github.com/cajun-go/cajun/cajunetcd"
	_ "github.com/cajun-go/cajun/cajunpg"
	_ "github.com/cajun-go/cajun/console"
	_ "github.com/cajun-go/cajun/gateway"
)

// TestCompanions passes if this program starts. It also checks that no package has added flags to the program.
func TestCompanions(t *testing.T) {
	flag.VisitAll(func(f *flag.Flag) {
		if len(f.Name) < 5 || f.Name[:5] != "test." {
			t.Errorf("a package has registered the flag -%s, which the program may have itself", f.Name)
		}
	})
}
