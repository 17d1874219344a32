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
	name := w.names.Collections()
	constructor := w.names.NewCollections()
	comment(w.Group, wrap(name+" has the collections of one "+a.GoName+". Only its handlers can use them."), w.alsoDeprecated())
	var fields []field
	w.Type().Id(name).StructFunc(func(g *jen.Group) {
		for _, c := range a.Collections {
			comment(g, commentOr(c.Comment, c.GoName+" has rows in the order of "+and(c.KeyNames)+"."),
				deprecated(c.Deprecated, w.file.Source, c.Comment))
			g.Id(c.GoName).Add(collectionType(c, c.Key))
			fields = append(fields, field{c.GoName, jen.Qual(cajunPath, "NewCollection").Types(collectionType(c, c.Key), pointer(*a.Rows)).
				Call(jen.Id(localSelf), jen.Lit(c.Number))})
		}
	})
	comment(w.Group, wrap(constructor+" returns the collections of an actor. Call it in the function that creates the actor. It reads nothing."),
		w.alsoDeprecated())
	w.Func().Id(constructor).Params(jen.Id(localSelf).Op("*").Qual(cajunPath, "Self")).Id(name).
		Block(jen.Return(jen.Id(name).Add(literal(fields))))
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
