package schema

import (
	"cmp"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/state"
)

// defaultShards is the number of shards of a kind without the option.
const defaultShards = 1024

// home returns the option home. Commands write it before a slash, as in tenant/acme, so it is one word.
func (in where) home(options *cajunv1.Actor) string {
	switch home := options.GetHome(); {
	case options.Home == nil:
	case home == "":
		in.refuse("home is empty: write what the homes are, such as \"tenant\", or leave it out")
	case !protoreflect.Name(home).IsValid() || len(home) > state.MaxKindBytes:
		in.refuse("home %q is not one word of letters, digits and underscores: write what the homes are, such as \"tenant\"", home)
	}
	return options.GetHome()
}

// checkHomes refuses kinds that have the same option home and differ in their shards, because their homes would not be together.
// It sees only the files of this invocation and their imports. A node compares its kinds with those of the whole cluster.
func checkHomes(protos *protoFiles, found *Problems) {
	shardsOf := func(service *protogen.Service) uint32 {
		return cmp.Or(actorOptions(service).GetShards(), defaultShards)
	}
	first := make(map[string]*protogen.Service)
	protos.eachActor(func(file *protogen.File, service *protogen.Service) {
		home := actorOptions(service).GetHome()
		switch other := first[home]; {
		case home == "":
		case other == nil:
			first[home] = service
		case file.Generate && shardsOf(service) != shardsOf(other):
			atActor(service, found).at("home").refuse(
				"actor types with home %q need the same shards, but this one has %d, and %s (%s) has %d: write the same number in both",
				home, shardsOf(service), other.Desc.FullName(), position(other.Desc.ParentFile(), name(other.Location.Path)), shardsOf(other))
		}
	})
}
