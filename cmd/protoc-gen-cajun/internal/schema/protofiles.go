package schema

import (
	"path"
	"strings"
	"unicode"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// protoFiles contains the files that the compiler sends to the plugin, with indexes. It does not
// change.
type protoFiles struct {
	gen      *protogen.Plugin
	suffix   string // of the packages with actors
	messages map[protoreflect.FullName]*protogen.Message
	packages map[protogen.GoImportPath]Package
}

func newProtoFiles(gen *protogen.Plugin, settings Settings) *protoFiles {
	p := &protoFiles{
		gen:      gen,
		suffix:   settings.PackageSuffix,
		messages: make(map[protoreflect.FullName]*protogen.Message),
		packages: make(map[protogen.GoImportPath]Package),
	}
	for _, file := range gen.Files {
		p.packages[file.GoImportPath] = Package{Path: string(file.GoImportPath), Name: string(file.GoPackageName)}
		for _, m := range allMessages(file.Messages) {
			p.messages[m.Desc.FullName()] = m
		}
	}
	return p
}

func (p *protoFiles) message(m *protogen.Message) Message {
	return Message{Package: p.packages[m.GoIdent.GoImportPath], Name: m.GoIdent.GoName}
}

// outputPackage returns the Go package for the actors of file.
func (p *protoFiles) outputPackage(file *protogen.File) Package {
	messages := p.packages[file.GoImportPath]
	if p.suffix == "" {
		return messages
	}
	// protogen puts an underscore before a name that is a keyword or begins with a digit. The go
	// command ignores folders that begin with an underscore.
	name := strings.TrimLeft(messages.Name, "_") + p.suffix
	if !unicode.IsLetter([]rune(name)[0]) {
		name = "x" + name
	}
	return Package{Path: path.Join(messages.Path, name), Name: name}
}

// output returns the path of the Go file for the actors of file.
func (p *protoFiles) output(file *protogen.File) string {
	dir, base := path.Split(file.GeneratedFilenamePrefix)
	if p.suffix != "" {
		dir = path.Join(dir, p.outputPackage(file).Name)
	}
	return path.Join(dir, base+".cajun.go")
}

// filesUsed lists the files whose messages the actors of file use.
func (p *protoFiles) filesUsed(file *protogen.File) []*protogen.File {
	used := []*protogen.File{file}
	for _, service := range file.Services {
		options := actorOptions(service)
		if options == nil {
			continue
		}
		for _, method := range service.Methods {
			used = append(used, p.declaring(method.Input), p.declaring(method.Output))
		}
		if state, ok := p.messages[protoreflect.FullName(options.GetState())]; ok {
			used = append(used, p.declaring(state))
		}
		used = append(used, p.filesOfRows(p.rowsOf(service))...)
	}
	return used
}

func (p *protoFiles) declaring(m *protogen.Message) *protogen.File {
	return p.gen.FilesByPath[m.Desc.ParentFile().Path()]
}

// eachActor calls visit for every actor, including the actors of imported files.
func (p *protoFiles) eachActor(visit func(*protogen.File, *protogen.Service)) {
	for _, file := range p.gen.Files {
		for _, service := range file.Services {
			if actorOptions(service) != nil {
				visit(file, service)
			}
		}
	}
}
