// Package names defines the Go identifiers that the generated code of an actor declares. Two actors
// in one package never declare the same identifier, for any names of services and methods.
package names

import (
	"slices"
	"strings"
)

// Actor is the Go name of an actor's service. All other names derive from it. It begins with an
// upper case character and has only ASCII characters, digits and underscores, because protogen
// ensures that.
type Actor string

// Interface returns the name of the interface that the user's type implements.
func (a Actor) Interface() string { return string(a) }

// KindConst returns the name of the constant with the service's full name.
func (a Actor) KindConst() string { return string(a) + "Kind" }

// Host returns the name of the function that returns the option to host the actor.
func (a Actor) Host() string { return "Host" + string(a) }

// Pid returns the name of the type for the actor's address.
func (a Actor) Pid() string { return string(a) + "Pid" }

// NewPid returns the name of the function that returns a Pid.
func (a Actor) NewPid() string { return "New" + string(a) + "Pid" }

// Query returns the name of the function for an index. The name of the index consists of the Go names of its fields.
func (a Actor) Query(index string) string { return a.plural() + "By" + index }

// KeyQuery returns the name of the function that finds actors by their keys. No index has this name.
func (a Actor) KeyQuery(indexes []string) string {
	key := "Key"
	for slices.Contains(indexes, key) {
		key = "Actor" + key
	}
	return a.Query(key)
}

// plural returns the name in the plural, with the usual rules of English.
func (a Actor) plural() string {
	s := string(a)
	switch {
	case endsWith(s, "ss", "us", "is", "x", "z", "ch", "sh"):
		return s + "es"
	case endsWith(s, "s"):
		return s // such as Settings
	case endsWith(s, "y") && !endsWith(s, "ay", "ey", "oy", "uy") && len(s) > 1:
		return s[:len(s)-1] + "ies"
	}
	return s + "s"
}

func endsWith(s string, ends ...string) bool {
	return slices.ContainsFunc(ends, func(end string) bool { return strings.HasSuffix(s, end) })
}

// Handlers returns the name of the interface with the methods that are no processes.
func (a Actor) Handlers() string { return string(a) + "Handlers" }

// Processes returns the name of the interface with the processes.
func (a Actor) Processes() string { return string(a) + "Processes" }

// Collections returns the name of the type with the actor's collections.
func (a Actor) Collections() string { return string(a) + "Collections" }

// NewCollections returns the name of the function that returns the Collections.
func (a Actor) NewCollections() string { return "New" + a.Collections() }

// Unimplemented returns the name of the type whose methods all return an error.
func (a Actor) Unimplemented() string { return "Unimplemented" + string(a) }

// KindVar returns the name of the variable that describes the kind. It contains no single
// underscore, so it never equals a MethodVar.
func (a Actor) KindVar() string { return a.unexported() + "Kind" }

// PidAlias returns the name of the embedded cajun.Pid if the actor has a method Pid.
func (a Actor) PidAlias() string { return a.unexported() + "Pid" }

// PidMethods returns the name of the type that lists the methods of the Pid for the runtime.
func (a Actor) PidMethods() string { return a.unexported() + "PidMethods" }

// MethodVar returns the name of the variable that describes a method. A single underscore separates
// the actor's name from the method's. So the method C of A_B and the method B_C of A have different
// variables.
func (a Actor) MethodVar(method string) string { return a.unexported() + "_" + method }

// unexported returns the actor's name with a lower-case initial and doubled underscores.
func (a Actor) unexported() string {
	return strings.ToLower(string(a[:1])) + strings.ReplaceAll(string(a[1:]), "_", "__")
}

// All returns every identifier that the actor's code declares in its package. Actors with a state have a KeyQuery. An index
// has the Go names of its fields.
func (a Actor) All(methods []string, hasState, hasProcesses, hasRows bool, indexes []string) []string {
	all := []string{
		a.Interface(), a.KindConst(), a.Host(), a.Pid(), a.NewPid(), a.Unimplemented(),
		a.KindVar(), a.PidAlias(), a.PidMethods(),
	}
	if hasState {
		all = append(all, a.KeyQuery(indexes))
	}
	if hasProcesses {
		all = append(all, a.Handlers(), a.Processes())
	}
	if hasRows {
		all = append(all, a.Collections(), a.NewCollections())
	}
	for _, index := range indexes {
		all = append(all, a.Query(index))
	}
	for _, m := range methods {
		all = append(all, a.MethodVar(m))
	}
	return all
}
