package render

import (
	"github.com/dave/jennifer/jen"

	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/schema"
)

// collections writes the type with the collections of an actor, and its constructor.
func (w writer) collections() {
	a := w.actor
	if a.Rows == nil {
		return
	}
	name := a.GoName + "Collections"
	comment(w.Group, wrap(name+" has the collections of one "+a.GoName+". Only its handlers can use them."))
	w.Type().Id(name).StructFunc(func(g *jen.Group) {
		for _, c := range a.Collections {
			g.Id(c.GoName).Add(collectionType(c, c.Key))
		}
	})
	var fields []field
	for _, c := range a.Collections {
		fields = append(fields, field{c.GoName, jen.Qual(cajunPath, "NewCollection").Types(collectionType(c, c.Key), pointer(*a.Rows)).
			Call(jen.Id("self"), jen.Lit(c.Number))})
	}
	comment(w.Group, wrap("New"+name+" returns the collections of an actor. It reads nothing."))
	w.Func().Id("New" + name).Params(jen.Id("self").Op("*").Qual(cajunPath, "Self")).Id(name).Block(jen.Return(jen.Id(name).Add(literal(fields))))
}

// collectionType returns the type of a collection, or of its groups with the last fields of the key.
func collectionType(c schema.Collection, key []schema.Message) *jen.Statement {
	switch {
	case c.IsLog:
		return jen.Qual(cajunPath, "Log").Types(pointer(c.Row))
	case len(key) == 1:
		return jen.Qual(cajunPath, "Rows").Types(valueType(key[0]), pointer(c.Row))
	}
	return jen.Qual(cajunPath, "Groups").Types(valueType(key[0]), collectionType(c, key[1:]), pointer(c.Row))
}
