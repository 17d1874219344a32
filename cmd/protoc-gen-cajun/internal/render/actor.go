package render

import (
	"slices"

	"github.com/dave/jennifer/jen"

	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/names"
	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/schema"
)

// writer generates the code of one actor.
type writer struct {
	*jen.Group
	actor *schema.Actor
	names names.Actor
	file  *schema.File
}

// shape has the names that differ between methods with a reply, one-way methods, streams and processes.
type shape struct {
	// describe, handle and call are the names in package cajun that describe the method, host it and call it.
	describe, handle, call string
	// results are the variables for the results of a call in examples.
	results string
}

func shapeOf(m *schema.Method) shape {
	switch {
	case m.Process && !m.OneWay:
		return shape{"NewMethod", "HandleProcessWithReply", "Call", "reply, err"}
	case m.Process:
		return shape{"NewOneWay", "HandleProcess", "Send", "err"}
	case m.OneWay:
		return shape{"NewOneWay", "HandleOneWay", "Send", "err"}
	case m.Streams:
		return shape{"NewStream", "HandleStream", "Open", "events, err"}
	}
	return shape{"NewMethod", "Handle", "Call", "reply, err"}
}

// kindConst writes the constant that holds the full name of the service.
func (w writer) kindConst() {
	comment(w.Group, wrap(w.names.KindConst()+" is the full name of the service "+w.actor.GoName+"."))
	w.Const().Id(w.names.KindConst()).Op("=").Lit(w.actor.FullName)
}

// interfaceType writes the interface that the user's type implements.
func (w writer) interfaceType() {
	a := w.actor
	own := commentOr(a.Comment, w.names.Interface()+" is the actor type "+a.FullName+".")
	implement := "Implement this interface and register the type with [" + w.names.Host() + "]."
	if a.HasProcesses() {
		implement = "Implement [" + w.names.Handlers() + "] and [" + w.names.Processes() + "], and register both types with [" +
			w.names.Host() + "]."
	}
	comment(w.Group, own, wrap(implement+" Call actors with ["+w.names.Pid()+"]."+errorHandling(a)),
		deprecated(a.Deprecated, w.file.Source, a.Comment))
	w.Type().Id(w.names.Interface()).InterfaceFunc(func(g *jen.Group) {
		for i, m := range a.Methods {
			if i > 0 {
				g.Line()
			}
			own := commentOr(m.Comment, m.GoName+" handles calls of the method "+a.FullName+"."+m.Name+".")
			comment(g, own, wrap(deliveryComment(a, m)), deprecated(m.Deprecated, w.file.Source, m.Comment))
			g.Id(m.GoName).Add(signature(m, false))
		}
	})
}

// errorHandling returns the text about concurrent calls and about errors of handlers.
func errorHandling(a *schema.Actor) string {
	switch {
	case len(a.Methods) == 0:
		return ""
	case a.State == nil:
		return " The runtime runs one call of an actor at a time. An error that a method returns goes to the caller."
	}
	return " The runtime runs one call of an actor at a time. If a method returns an error, " +
		"the runtime rolls back the actor's state and returns the error to the caller."
}

// host writes the function that returns the option to host the actor.
func (w writer) host() {
	a := w.actor
	param := w.typeParam()
	text := w.names.Host() + " returns the option for a node that hosts " + a.GoName + " actors. " +
		"The runtime calls " + localSpawn + " each time it activates an actor. "
	results := jen.Params(jen.Id(param), jen.Error())
	spawn := jen.Func().Params(jen.Op("*").Qual(cajunPath, "Self"))
	host := "Host"
	if a.State != nil {
		spawn = jen.Func().Params(jen.Op("*").Qual(cajunPath, "Self"), pointer(*a.State))
		host = "HostWithState"
		text += "The value that " + localSpawn + " returns must keep the pointer to the state: handlers change this " +
			"message, and the runtime persists it."
	} else {
		text += "The fields of the value that " + localSpawn + " returns are lost when the actor is passivated or moved."
	}
	arguments := "new" + a.GoName
	if a.HasProcesses() {
		arguments += ", processes"
	}
	text += " If " + localSpawn + " returns an error, no handler runs, and the next call runs " + localSpawn + " again."
	comment(w.Group, wrap(text),
		example("node, err := cajun.Start(ctx, "+w.file.Package.Name+"."+w.names.Host()+"("+arguments+"), ...)"),
		w.alsoDeprecated())
	handlers := w.names.Interface()
	params := []jen.Code{jen.Id(localSpawn).Add(spawn.Add(results))}
	if a.HasProcesses() {
		handlers = w.names.Handlers()
		params = append(params, jen.Id(localProcesses).Id(w.names.Processes()).Types(jen.Id(param)))
	}
	w.Func().Id(w.names.Host()).
		Types(jen.Id(param).Id(handlers)).
		Params(params...).
		Qual(cajunPath, "Option").
		Block(jen.Return(jen.Qual(cajunPath, host).Add(w.hostArguments(param))))
}

// hostArguments pairs the descriptor of every method with the method of the type parameter.
func (w writer) hostArguments(param string) jen.Code {
	arguments := []jen.Code{jen.Id(w.names.KindVar()), jen.Id(localSpawn)}
	for _, m := range w.actor.Methods {
		of := param
		if m.Process {
			of = localProcesses
		}
		arguments = append(arguments, jen.Line().Qual(cajunPath, shapeOf(m).handle).
			Call(jen.Id(w.names.MethodVar(m.GoName)), jen.Id(of).Dot(m.GoName)))
	}
	if len(w.actor.Methods) > 0 {
		return jen.Custom(jen.Options{Open: "(", Close: ",\n)", Separator: ","}, arguments...)
	}
	return jen.Params(arguments...)
}

// typeParam returns a name for the type parameter of the host function. The name differs from all
// types in the function's signature, and from those that are also used.
func (w writer) typeParam(used ...string) string {
	used = append(used, w.actor.GoName)
	if w.actor.State != nil {
		used = append(used, w.actor.State.Name)
	}
	for _, candidate := range []string{"A", "T", "U"} {
		if !slices.Contains(used, candidate) {
			return candidate
		}
	}
	return "ActorType"
}

// pid writes the type that holds the actor's address and has its methods.
func (w writer) pid() {
	a := w.actor
	pid := w.names.Pid()
	embedded := jen.Qual(cajunPath, "Pid")
	field := "Pid"
	if slices.ContainsFunc(a.Methods, func(m *schema.Method) bool { return m.GoName == "Pid" }) {
		// A Go type cannot have a field and a method with the same name.
		field = w.names.PidAlias()
		comment(w.Group, wrap(field+" embeds cajun.Pid under another name, because the actor has a method Pid."))
		w.Type().Id(field).Op("=").Add(embedded)
		embedded = jen.Id(field)
	}
	comment(w.Group,
		wrap(pid+" is the typed client of one actor. Its methods call the actor on the node that hosts it. "+
			"After an error, [cajun.OutcomeOf] reports whether the call may have been executed. "+
			"To retry a call yourself, set a key with [cajun.WithIdempotencyKey] before the first attempt. "+
			"Use [cajun.WithLevel] to raise the delivery level of a call. "+
			"A handler that ignores its context can block callers on the same node; see [cajun.Pid]."),
		w.alsoDeprecated())
	w.Type().Id(pid).Struct(embedded)
	w.Var().Id("_").Id(w.names.Interface()).Op("=").Id(pid).Values()

	comment(w.Group, wrap(w.names.NewPid()+" returns the address of the actor with the given key. "+
		"The argument "+localFrom+" is a node, or the [cajun.Self] of the actor that makes the calls."), w.exampleCall(),
		w.alsoDeprecated())
	base := jen.Qual(cajunPath, "NewPid").Call(jen.Id(localFrom), jen.Id(w.names.KindVar()), jen.Id(localKey))
	w.Func().Id(w.names.NewPid()).
		Params(jen.Id(localFrom).Qual(cajunPath, "Caller"), jen.Id(localKey).String()).
		Id(pid).
		Block(jen.Return(jen.Id(pid).Values(base)))

	for _, m := range a.Methods {
		comment(w.Group, wrap(m.GoName+" calls ["+w.names.Interface()+"."+m.GoName+"]"+deliverySummary(m,
			a.EffectiveDelivery(m))), alsoDeprecated(m.Deprecated, w.file.Source, m.Comment))
		w.Func().Params(jen.Id(localPid).Id(pid)).Id(m.GoName).Add(signature(m, true)).Block(
			jen.Return(jen.Id(w.names.MethodVar(m.GoName)).Dot(shapeOf(m).call).
				Call(jen.Id(localCtx), jen.Id(localPid).Dot(field), jen.Id(localReq))))
	}
}

// exampleCall returns a comment line that calls the actor's first method.
func (w writer) exampleCall() []string {
	if len(w.actor.Methods) == 0 {
		return nil
	}
	m := w.actor.Methods[0]
	return example(shapeOf(m).results + " := " + w.file.Package.Name + "." + w.names.NewPid() + "(node, key)." + m.GoName +
		"(ctx, req)")
}

// unimplemented writes the type that a user's type embeds while it lacks methods.
func (w writer) unimplemented() {
	a := w.actor
	name := w.names.Unimplemented()
	comment(w.Group, wrap(name+" returns an error with the code unimplemented from every method. "+
		"Embed it to satisfy ["+w.names.Interface()+"] before all methods are written, and when the service gets new "+
		"methods."),
		w.alsoDeprecated())
	w.Type().Id(name).Struct()
	for _, m := range a.Methods {
		answer := []jen.Code{jen.Qual(cajunPath, "Unimplemented").Call(jen.Id(w.names.KindConst()), jen.Lit(m.Name))}
		if !m.OneWay {
			answer = append([]jen.Code{jen.Nil()}, answer...)
		}
		w.Line()
		w.Func().Params(jen.Id(name)).Id(m.GoName).Add(signature(m, false)).Block(jen.Return(answer...))
	}
}

// alsoDeprecated returns the deprecation notice for the declarations that do not repeat the comment
// of the service.
func (w writer) alsoDeprecated() []string {
	return alsoDeprecated(w.actor.Deprecated, w.file.Source, w.actor.Comment)
}

// signature returns the parameters and the results of a method. The parameters have names if named
// is true.
func signature(m *schema.Method, named bool) *jen.Statement {
	ctx := jen.Qual("context", "Context")
	req := pointer(m.Request)
	if named {
		ctx, req = jen.Id(localCtx).Add(ctx), jen.Id(localReq).Add(req)
	}
	s := jen.Params(ctx, req)
	switch {
	case m.OneWay:
		return s.Error()
	case m.Streams:
		return s.Params(jen.Qual("iter", "Seq2").Types(pointer(m.Response), jen.Error()), jen.Error())
	}
	return s.Params(pointer(m.Response), jen.Error())
}

// example returns a comment line that Go tools show as code.
func example(code string) []string { return []string{"//\t" + code} }

// pointer returns the pointer type of a message.
func pointer(m schema.Message) *jen.Statement {
	return jen.Op("*").Qual(m.Package.Path, m.Name)
}
