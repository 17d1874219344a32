package schema

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// edge is an import of one Go package by another, with the place in a proto file that causes it.
type edge struct {
	from, to protogen.GoImportPath
	file     *protogen.File
	path     protoreflect.SourcePath
}

// checkCycles refuses actors whose Go packages import each other in a cycle. Protobuf allows that
// as long as no two files import each other.
func checkCycles(protos *protoFiles, found *Problems) {
	walk := cycles{edges: make(map[protogen.GoImportPath][]edge), seen: make(map[protogen.GoImportPath]bool)}
	for _, file := range protos.gen.Files {
		for i := range file.Desc.Imports().Len() {
			imported := protos.gen.FilesByPath[file.Desc.Imports().Get(i).Path()]
			walk.add(edge{file.GoImportPath, imported.GoImportPath, file, protoreflect.SourcePath{pathDependency, int32(i)}})
		}
	}
	protos.eachActor(func(file *protogen.File, service *protogen.Service) {
		output := protogen.GoImportPath(protos.outputPackage(file).Path)
		for _, used := range protos.filesUsed(file) {
			walk.add(edge{output, used.GoImportPath, file, atActor(service, found).at("state").path})
		}
	})
	protos.eachActor(func(file *protogen.File, _ *protogen.Service) {
		if file.Generate {
			walk.visit(protogen.GoImportPath(protos.outputPackage(file).Path))
		}
	})
	for _, cycle := range walk.found {
		refuseCycle(cycle, found)
	}
}

// cycles finds the cycles in a graph of imports.
type cycles struct {
	edges map[protogen.GoImportPath][]edge
	seen  map[protogen.GoImportPath]bool
	path  []edge
	found [][]edge
}

func (c *cycles) add(e edge) {
	if e.from != e.to {
		c.edges[e.from] = append(c.edges[e.from], e)
	}
}

// visit follows the imports of a package, and records the cycles.
func (c *cycles) visit(from protogen.GoImportPath) {
	if c.seen[from] {
		return
	}
	c.seen[from] = true
	for _, e := range c.edges[from] {
		c.path = append(c.path, e)
		if begin := slices.IndexFunc(c.path, func(past edge) bool { return past.from == e.to }); begin >= 0 {
			c.found = append(c.found, slices.Clone(c.path[begin:]))
		} else {
			c.visit(e.to)
		}
		c.path = c.path[:len(c.path)-1]
	}
}

// refuseCycle reports a cycle at its first import in a file for which code is generated.
func refuseCycle(cycle []edge, found *Problems) {
	if first := slices.IndexFunc(cycle, func(e edge) bool { return e.file.Generate }); first > 0 {
		cycle = slices.Concat(cycle[first:], cycle[:first])
	}
	var steps []string
	for _, e := range cycle {
		steps = append(steps, fmt.Sprintf("%s imports %s (%s)", e.from, e.to, position(e.file.Desc, e.path)))
	}
	found.add(cycle[0].file.Desc, cycle[0].path,
		"Go packages cannot import each other in a cycle: %s. Give these proto files the same go_package, or move what "+
			"both sides need into a package that imports neither",
		strings.Join(steps, ", "))
}
