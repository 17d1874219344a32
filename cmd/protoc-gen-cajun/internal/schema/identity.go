package schema

import (
	"strings"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/names"
)

// declaration is a named element of a proto file, with its position.
type declaration struct {
	what string
	file *protogen.File
	path protoreflect.SourcePath
}

func (d declaration) String() string {
	return d.what + " (" + position(d.file.Desc, d.path) + ")"
}

// checkAliases refuses aliases that are not valid names, and names that address two kinds.
func checkAliases(protos *protoFiles, found *Problems) {
	owners := make(map[string]declaration)
	protos.eachActor(func(file *protogen.File, service *protogen.Service) {
		full := string(service.Desc.FullName())
		owners[full] = declaration{"actor " + full, file, name(service.Location.Path)}
	})
	protos.eachActor(func(file *protogen.File, service *protogen.Service) {
		for i, alias := range actorOptions(service).GetAliases() {
			in := atActor(service, found).at("aliases").step(i)
			owner, taken := owners[alias]
			switch {
			case !file.Generate:
			case !protoreflect.FullName(alias).IsValid():
				in.refuse(
					"alias %q is not the full name of a service: write a name such as \"bank.v0.Account\", without a leading dot",
					alias)
			case alias == string(service.Desc.FullName()):
				in.refuse("alias %q is the service's own name: remove it", alias)
			case taken && owner.file.Generate: // the code of the owner may be in use elsewhere, without this file
				in.refuse("alias %q is already used by %s: remove one of the two", alias, owner)
			}
			if !taken {
				owners[alias] = declaration{"an alias of " + string(service.Desc.FullName()), file, in.path}
			}
		}
	})
}

// checkMethodAliases refuses aliases that are not valid names, and names that address two methods.
func checkMethodAliases(service *protogen.Service, found *Problems) {
	owners := make(map[string]protoreflect.Name)
	for _, method := range service.Methods {
		owners[string(method.Desc.Name())] = method.Desc.Name()
	}
	for _, method := range service.Methods {
		for i, alias := range methodOptions(method).GetAliases() {
			switch in := atMethod(method, found).at("aliases").step(i); {
			case !protoreflect.Name(alias).IsValid():
				in.refuse("alias %q is not the name of a method: write a name such as \"Deposit\", without the service", alias)
			case owners[alias] != "":
				in.refuse("alias %q is already a name of the method %s: remove it", alias, owners[alias])
			default:
				owners[alias] = method.Desc.Name()
			}
		}
	}
}

// checkGoNames refuses actors whose code would declare a Go identifier twice. The other declaration
// belongs to another actor, or to a message in the same package.
func checkGoNames(protos *protoFiles, found *Problems) {
	taken := make(map[Package]map[string]declaration)
	for _, file := range protos.gen.Files {
		p := protos.packages[file.GoImportPath]
		if taken[p] == nil {
			taken[p] = make(map[string]declaration)
		}
		declareMessages(taken[p], file)
	}
	protos.eachActor(func(file *protogen.File, service *protogen.Service) {
		p := protos.outputPackage(file)
		if taken[p] == nil {
			taken[p] = make(map[string]declaration)
		}
		declareActor(taken[p], protos, file, service, found)
	})
}

// declareActor adds the Go identifiers of service to taken.
func declareActor(
	taken map[string]declaration, protos *protoFiles, file *protogen.File, service *protogen.Service, found *Problems,
) {
	methods := make(map[string]declaration)
	var goNames []string
	hasProcesses := false
	for _, method := range service.Methods {
		path := name(method.Location.Path)
		if other, ok := methods[method.GoName]; ok && file.Generate {
			found.add(file.Desc, path, "%s.%s: its Go name %s is also the name of %s: rename one of the two",
				service.Desc.Name(), method.Desc.Name(), method.GoName, other)
			continue
		}
		methods[method.GoName] = declaration{"method " + string(method.Desc.Name()), file, path}
		goNames = append(goNames, method.GoName)
		hasProcesses = hasProcesses || methodOptions(method).GetProcess()
	}
	var indexes []string
	all := protos.indexes(service, new(Problems)) // its problems are already reported
	for i, x := range all {
		if !x.IsSecond(all[:i]) {
			indexes = append(indexes, x.GoName())
		}
	}
	path := name(service.Location.Path)
	self := declaration{"actor " + string(service.Desc.Name()), file, path}
	clash := ""
	actor := names.Actor(service.GoName)
	hasState := actorOptions(service).GetState() != ""
	for _, id := range actor.All(goNames, hasState, hasProcesses, protos.rowsOf(service) != nil, indexes) {
		other, ok := taken[id]
		if !ok {
			taken[id] = self
			continue
		}
		if clash == "" && (file.Generate || other.file.Generate) {
			// One error per pair is enough.
			clash = id
			found.add(file.Desc, path,
				"%s: its Go code would declare %s, which the code of %s also declares: rename one of the two%s",
				service.Desc.Name(), id, other, orSeparate(protos, other))
		}
	}
}

// orSeparate returns the second way to resolve a conflict with a message.
func orSeparate(protos *protoFiles, other declaration) string {
	if protos.suffix == "" && !strings.HasPrefix(other.what, "actor ") {
		return ", or generate the actors into their own package (leave out package_suffix)"
	}
	return ""
}

// declareMessages adds the Go identifiers that protoc-gen-go declares for file to taken.
func declareMessages(taken map[string]declaration, file *protogen.File) {
	declareEnums(taken, file, file.Enums)
	declareExtensions(taken, file, file.Extensions)
	for _, m := range allMessages(file.Messages) {
		d := declaration{"message " + string(m.Desc.Name()), file, name(m.Location.Path)}
		taken[m.GoIdent.GoName] = d
		taken[m.GoIdent.GoName+"_builder"] = d
		declareFields(taken, d, m)
		declareEnums(taken, file, m.Enums)
		declareExtensions(taken, file, m.Extensions)
	}
}

// declareFields adds the identifiers for the fields of a message, for every API of protoc-gen-go.
func declareFields(taken map[string]declaration, d declaration, m *protogen.Message) {
	for _, field := range m.Fields {
		if field.Desc.HasDefault() {
			taken["Default_"+m.GoIdent.GoName+"_"+field.GoName] = d
		}
		if field.Oneof != nil {
			// The opaque API declares the same name in lower case.
			taken[field.GoIdent.GoName] = d
			taken[strings.ToLower(field.GoIdent.GoName[:1])+field.GoIdent.GoName[1:]] = d
		}
	}
	for _, oneof := range m.Oneofs {
		taken["is"+oneof.GoIdent.GoName] = d
		taken["case_"+m.GoIdent.GoName+"_"+oneof.GoName] = d
	}
}

func declareExtensions(taken map[string]declaration, file *protogen.File, extensions []*protogen.Extension) {
	for _, x := range extensions {
		taken["E_"+x.GoIdent.GoName] = declaration{"extension " + string(x.Desc.Name()), file, name(x.Location.Path)}
	}
}

func declareEnums(taken map[string]declaration, file *protogen.File, enums []*protogen.Enum) {
	for _, enum := range enums {
		d := declaration{"enum " + string(enum.Desc.Name()), file, name(enum.Location.Path)}
		taken[enum.GoIdent.GoName] = d
		taken[enum.GoIdent.GoName+"_name"] = d
		taken[enum.GoIdent.GoName+"_value"] = d
		for _, value := range enum.Values {
			taken[value.GoIdent.GoName] = d
			// The name is empty unless protoc-gen-go declares the value a second time with a
			// prefix.
			taken[value.PrefixedAlias.GoName] = d
		}
	}
}
