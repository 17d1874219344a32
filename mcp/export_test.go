//go:build slow

package mcp

import (
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// MaxSessions bounds the sessions of a gateway.
const MaxSessions = maxSessions

// Described is a tool without an actor.
type Described struct {
	*sdk.Tool
	Method    protoreflect.MethodDescriptor
	signature *signature
}

// Describe returns the tools of methods that are in one cluster.
func Describe(methods []protoreflect.MethodDescriptor, types column.Types, comment func(protoreflect.Descriptor) string) (all []Described) {
	for i, name := range toolNames(methods) {
		s := newSignature(methods[i], rpc.KeyFieldOf(methods[i].Input()), false, types)
		all = append(all, Described{s.describe(name, comment), methods[i], s})
	}
	return all
}

// Parse returns the request of a call, and the names of the other arguments.
func (d Described) Parse(text []byte) (request []byte, others []string, err error) {
	a, err := d.signature.parse(nil, text)
	return a.request, []string{d.signature.keyArgument, d.signature.repeatArgument}, err
}
