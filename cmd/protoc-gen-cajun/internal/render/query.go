package render

import (
	"strconv"
	"strings"

	"github.com/dave/jennifer/jen"

	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/names"
	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/schema"
	"github.com/cajun-go/cajun/state"
)

// queries writes the functions that find stored actors.
func (w writer) queries() {
	if w.actor.State == nil {
		return
	}
	var indexes []string
	for _, x := range w.actor.Indexes {
		indexes = append(indexes, x.GoName())
	}
	for i, x := range w.actor.Indexes {
		if !x.IsSecond(w.actor.Indexes[:i]) {
			w.query(i, x)
		}
	}
	w.keyQuery(w.names.KeyQuery(indexes))
}

// keyQuery writes the function that returns a query of all stored actors.
func (w writer) keyQuery(name string) {
	comment(w.Group, wrap(name+" finds the "+w.actor.GoName+" actors with a persisted state by their keys, and returns them in this order."),
		example("for "+w.one()+", err := range "+w.file.Package.Name+"."+name+"(node).States(ctx) {"), w.alsoDeprecated())
	w.Func().Id(name).Params(jen.Id(localFrom).Qual(cajunPath, "Caller")).
		Qual(cajunPath, "StateQuery").Types(jen.Id(w.names.Pid()), jen.String(), w.stateType()).
		Block(jen.Return(jen.Qual(cajunPath, "NewKeyQuery").Types(w.stateType()).
			Call(jen.Id(localFrom), jen.Id(w.names.KindVar()), jen.Id(w.names.NewPid()))))
}

func (w writer) stateType() *jen.Statement { return pointer(*w.actor.State) }

// one returns the name of a variable for an actor, in examples.
func (w writer) one() string { return strings.ToLower(w.actor.GoName[:1]) + w.actor.GoName[1:] }

// query writes the function that returns a query of the index with this number.
func (w writer) query(number int, x *schema.Index) {
	name := w.names.Query(x.GoName())
	last := x.Columns[len(x.Columns)-1]
	fields := strings.Split(x.Fields, ", ")
	equal := fields[:len(fields)-1]
	order := fields[len(fields)-1]
	text := name + " finds " + w.actor.GoName + " actors by the field " + order + " of their state"
	args := "node"
	if x.Name == state.HomeColumn || x.Name == state.UniqueMark+state.HomeColumn {
		text = name + " finds " + w.actor.GoName + " actors by their home"
	}
	if len(equal) > 0 {
		text = name + " finds the " + w.actor.GoName + " actors with these values of " + and(equal) + " by the field " + order
		args += ", " + strings.Join(parameters(w.actor, x), ", ")
	}
	call := w.file.Package.Name + "." + name + "(" + args + ").Is(" + order[strings.LastIndexByte(order, '.')+1:] + ")"
	comment(w.Group, wrap(text+", and returns them in its order."),
		example("for "+w.one()+", err := range "+call+".All(ctx) {"),
		w.alsoDeprecated())
	params := []jen.Code{jen.Id(localFrom).Qual(cajunPath, "Caller")}
	passed := []jen.Code{jen.Id(localFrom), jen.Id(w.names.KindVar()), jen.Lit(number), jen.Id(w.names.NewPid())}
	for i, param := range parameters(w.actor, x) {
		params = append(params, jen.Id(param).Add(valueType(x.Columns[i].Type)))
		passed = append(passed, jen.Id(param))
	}
	w.Func().Id(name).Params(params...).
		Qual(cajunPath, "StateQuery").Types(jen.Id(w.names.Pid()), valueType(last.Type), w.stateType()).
		Block(jen.Return(jen.Qual(cajunPath, "NewStateQuery").Types(valueType(last.Type), w.stateType()).Call(passed...)))
}

// parameters returns the names of the parameters for all fields of an index except for the last one.
func parameters(a *schema.Actor, x *schema.Index) (params []string) {
	taken := fixedNames()
	taken[names.Actor(a.GoName).KindVar()] = true
	for _, c := range x.Columns[:len(x.Columns)-1] {
		name := strings.ToLower(c.GoName[:1]) + c.GoName[1:]
		if taken[name] || jen.IsReservedWord(name) {
			name += "Value"
		}
		for n := 2; taken[name]; n++ {
			name = strings.ToLower(c.GoName[:1]) + c.GoName[1:] + strconv.Itoa(n)
		}
		taken[name] = true
		params = append(params, name)
	}
	return params
}

// valueType returns the type of a value in an index.
func valueType(t schema.Message) *jen.Statement {
	switch {
	case t.Package.Path != "":
		return jen.Qual(t.Package.Path, t.Name)
	case t.Name == "bytes":
		return jen.Index().Byte()
	}
	return jen.Id(t.Name)
}
