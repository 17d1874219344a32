package main

import (
	"fmt"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// internal returns t if it is a named type of an internal package, and otherwise nil.
func internal(t types.Type) *types.Named {
	named, ok := types.Unalias(t).(*types.Named)
	if !ok || named.Obj().Pkg() == nil || !strings.Contains(named.Obj().Pkg().Path()+"/", "/internal/") {
		return nil
	}
	return named
}

// members returns the exported fields and methods of a type, also the promoted ones.
func members(t types.Type) map[string]types.Object {
	all := make(map[string]types.Object)
	var collect func(types.Type)
	seen := make(map[types.Type]bool)
	collect = func(from types.Type) {
		s, ok := element(from).Underlying().(*types.Struct)
		if !ok || seen[s] {
			return
		}
		seen[s] = true
		for field := range s.Fields() {
			if found, _, _ := types.LookupFieldOrMethod(t, true, nil, field.Name()); field.Exported() && found != nil {
				all[field.Name()] = found
			}
			if field.Embedded() {
				collect(field.Type())
			}
		}
	}
	collect(t)
	for _, receiver := range []types.Type{t, types.NewPointer(t)} {
		for m := range types.NewMethodSet(receiver).Methods() {
			if m.Obj().Exported() {
				all[m.Obj().Name()] = m.Obj()
			}
		}
	}
	return all
}

// element returns the type that a pointer, a slice or a map contains. It returns other types as they are.
func element(t types.Type) types.Type {
	if container, ok := types.Unalias(t).(interface{ Elem() types.Type }); ok {
		return element(container.Elem())
	}
	return types.Unalias(t)
}

// text returns a type without the names of parameters, and with the names of packages in place of their paths. So it stays the same
// when a package moves.
func text(t types.Type) string {
	s, ok := t.(*types.Signature)
	if !ok {
		return types.TypeString(types.Unalias(t), (*types.Package).Name)
	}
	list := func(tuple *types.Tuple) string {
		var all []string
		for v := range tuple.Variables() {
			all = append(all, text(v.Type()))
		}
		return strings.Join(all, ", ")
	}
	dots := map[bool]string{true: "..."}[s.Variadic()]
	return fmt.Sprintf("func(%s%s) (%s)", list(s.Params()), dots, list(s.Results()))
}

// comparison compares the types of a release with the present ones.
type comparison struct {
	seen  map[[2]types.Type]bool
	found []string
}

func (c *comparison) report(name, format string, args ...any) {
	c.found = append(c.found, name+": "+fmt.Sprintf(format, args...))
}

// compare compares the fields and methods that a type has from internal packages. apidiff compares the others. It continues with the
// fields of an internal type, and with the parameters of a type such as cajun.ListOption.
func (c *comparison) compare(name string, old, now types.Type) {
	old, now = types.Unalias(old), types.Unalias(now)
	if c.seen[[2]types.Type{old, now}] {
		return
	}
	c.seen[[2]types.Type{old, now}] = true
	follow := func(name string, old, now types.Type) {
		if internal(element(now)) != nil {
			c.compare(name, element(old), element(now))
		}
	}
	oldFunc, _ := old.Underlying().(*types.Signature)
	if f, ok := now.Underlying().(*types.Signature); ok && oldFunc != nil {
		for i := range min(f.Params().Len(), oldFunc.Params().Len()) {
			follow(fmt.Sprintf("%s.parameter%d", name, i+1), oldFunc.Params().At(i).Type(), f.Params().At(i).Type())
		}
	}
	isInternal := internal(now) != nil
	s, isStruct := now.Underlying().(*types.Struct)
	if !isInternal && !(isStruct && embedsInternal(s)) {
		return
	}
	if before, after := text(old.Underlying()), text(now.Underlying()); !isStruct && before != after {
		c.report(name, "changed from %s to %s", before, after)
	} else if types.Comparable(old) && !types.Comparable(now) {
		c.report(name, "old is comparable, new is not")
	}
	before := members(old)
	after := members(now)
	for _, member := range slices.Sorted(maps.Keys(before)) {
		switch b, a := before[member], after[member]; {
		case a == nil:
			c.report(name+"."+member, "removed")
		case text(b.Type()) != text(a.Type()):
			c.report(name+"."+member, "changed from %s to %s", text(b.Type()), text(a.Type()))
		case types.NewMethodSet(old).Lookup(nil, member) != nil && types.NewMethodSet(now).Lookup(nil, member) == nil:
			c.report(name+"."+member, "needs a pointer now")
		case isInternal:
			follow(name+"."+member, b.Type(), a.Type())
		}
	}
}

func embedsInternal(s *types.Struct) bool {
	return slices.ContainsFunc(slices.Collect(s.Fields()), func(f *types.Var) bool {
		return f.Embedded() && internal(element(f.Type())) != nil
	})
}

// internalTypes returns the internal types that the exported declarations of a package name, each with one such declaration.
// It does not look into an internal type, unless a public one embeds it.
func internalTypes(p *types.Package) map[*types.TypeName]string {
	found := make(map[*types.TypeName]string)
	var visit func(string, types.Type)
	visit = func(name string, t types.Type) {
		t = element(t)
		if named := internal(t); named != nil && found[named.Obj()] == "" {
			// Other modules have aliases of their own.
			if owner, _, _ := strings.Cut(named.Obj().Pkg().Path(), "/internal"); strings.HasPrefix(p.Path(), owner) {
				found[named.Obj()] = name
			}
		}
		switch t := t.(type) {
		case *types.Named:
			for argument := range t.TypeArgs().Types() {
				visit(name, argument)
			}
		case *types.Signature:
			for _, v := range slices.Concat(slices.Collect(t.Params().Variables()), slices.Collect(t.Results().Variables())) {
				visit(name, v.Type())
			}
		}
	}
	for _, o := range exported(p) {
		visit(o.Name(), o.Type())
		if name, ok := o.(*types.TypeName); ok && !name.IsAlias() {
			visit(o.Name(), o.Type().Underlying())
			all := members(o.Type())
			for _, member := range slices.Sorted(maps.Keys(all)) {
				visit(o.Name()+"."+member, all[member].Type())
			}
		}
	}
	return found
}

// unnamed returns a line for each internal type that the packages name, and for which none of them has an alias.
func unnamed(packages map[string]*types.Package) (found []string) {
	aliased := make(map[*types.TypeName]bool)
	for _, p := range packages {
		for _, o := range exported(p) {
			if _, isType := o.(*types.TypeName); isType && internal(o.Type()) != nil {
				aliased[internal(o.Type()).Obj()] = true
			}
		}
	}
	for folder, p := range packages {
		for t, name := range internalTypes(p) {
			if !aliased[t] {
				found = append(found, fmt.Sprintf("%s%s: the internal type %s has no public alias", prefix(folder, p), name, text(t.Type())))
			}
		}
	}
	slices.Sort(found)
	return found
}
