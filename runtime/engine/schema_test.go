package engine

import (
	"bytes"
	"crypto/rand"
	"log/slog"
	"reflect"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// large returns a file whose schema is too large for the metadata store, even compressed.
func large(t *testing.T) protoreflect.FileDescriptor {
	t.Helper()
	file := protodesc.ToFileDescriptorProto(probev1.File_probe_v1_probe_proto)
	file.Name = proto.String("large.proto")
	file.Package = proto.String("large")
	for _, m := range file.MessageType {
		for _, f := range m.Field {
			if f.TypeName != nil {
				f.TypeName = proto.String(strings.Replace(f.GetTypeName(), ".probe.v1.", ".large.", 1))
			}
		}
	}
	for _, s := range file.Service {
		for _, m := range s.Method {
			m.InputType = proto.String(strings.Replace(m.GetInputType(), ".probe.v1.", ".large.", 1))
			m.OutputType = proto.String(strings.Replace(m.GetOutputType(), ".probe.v1.", ".large.", 1))
		}
	}
	for range 800 { // few messages with long names, because each message costs time
		var name strings.Builder
		for range 100 {
			name.WriteString(rand.Text())
		}
		file.MessageType = append(file.MessageType, &descriptorpb.DescriptorProto{Name: proto.String("M" + name.String())})
	}
	made, err := protodesc.NewFile(file, protoregistry.GlobalFiles)
	if err != nil {
		t.Fatal(err)
	}
	return made
}

// describing returns the configuration of a node that hosts a kind without methods.
func describing(kind *rpc.Kind, store metadata.Store, network *memlink.Network, log slog.Handler) Config {
	c := DefaultConfig()
	c.Metadata, c.Link.Transport, c.Logger = store, network.Transport(), slog.New(log)
	c.Hosts = []Host{{Host: actor.Host{Kind: kind, Actor: reflect.TypeFor[int]()},
		Spawn: func(Self, proto.Message) (any, error) { return 0, nil }}}
	return c
}

// TestLargeSchemasAreNotPublished checks that a node starts although its schema is too large for the metadata store,
// and logs a warning.
func TestLargeSchemasAreNotPublished(t *testing.T) {
	file := large(t)
	bubble.Test(t, func(t *testing.T) { // compressing the schema may last longer than the timeout of a store
		kind := &rpc.Kind{Name: "large.Echo", Schema: &file}
		var log bytes.Buffer
		store := memmeta.New()
		defer store.Close()
		node, err := Start(t.Context(), describing(kind, store, memlink.NewNetwork(), slog.NewTextHandler(&log, nil)))
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		if written, err := store.List(t.Context(), PartsOf(node).space.Schema("")); len(written.Entries) > 0 || err != nil {
			t.Errorf("a schema over the limit was written: %v", err)
		}
		if _, err := node.Kind(t.Context(), "large.Echo"); err != nil {
			t.Errorf("the node does not know its own kind: %v", err)
		}
		node.Close() // after this, the node writes no logs
		if text := log.String(); !strings.Contains(text, "too large to be published") || !strings.Contains(text, "large.Echo") {
			t.Errorf("the log has no warning about the large schema: %s", text)
		}
	})
}

// TestSchemasAreRemovedAfterTheirNodes checks that nodes share a schema in the metadata store. It must exist while
// one of the nodes runs, and is removed some time later.
func TestSchemasAreRemovedAfterTheirNodes(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		store := memmeta.New()
		network := memlink.NewNetwork()
		defer store.Close()
		var space metadata.Space
		start := func() *Node {
			kind := &rpc.Kind{Name: "probe.v1.Echo", Schema: &probev1.File_probe_v1_probe_proto}
			node, err := Start(t.Context(), describing(kind, store, network, slog.DiscardHandler))
			if err != nil {
				t.Fatal(err)
			}
			space = PartsOf(node).space
			return node
		}
		schemas := func() int {
			found, err := store.List(t.Context(), space.Schema(""))
			if err != nil {
				t.Fatal(err)
			}
			return len(found.Entries)
		}
		first := start()
		second := start()
		if n := schemas(); n != 1 {
			t.Errorf("two nodes have written %d schemas, want one", n)
		}
		first.Close() // this node has written the schema
		time.Sleep(time.Hour + time.Minute)
		if n := schemas(); n != 1 {
			t.Errorf("there are %d schemas while a node runs, want one", n)
		}
		second.Close()
		time.Sleep(time.Hour + time.Minute)
		if n := schemas(); n != 0 {
			t.Errorf("there are %d schemas after all nodes have stopped, want none", n)
		}
	})
}
