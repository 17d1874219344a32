package declared

import (
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file decides which names a method has. Hosts accept all of them, and store new work under the first one, the identity.
//
// The identity is the name under which the latest program with this method has stored its work. So that program can run beside this one, and
// again after it. If no program is known, it is the first alias.

// NamesOf returns all names of a method, the identity first. m may be nil.
func NamesOf(m *statev1.SchemaMethod) []string {
	if m != nil && m.Names == nil {
		return []string{m.Name}
	}
	return m.GetNames()
}

// MethodIn returns the method that has a name, or nil.
func MethodIn(s *statev1.ServiceSchema, name string) *statev1.SchemaMethod {
	for _, m := range s.GetMethods() {
		if m.Name == name || slices.Contains(m.Names, name) {
			return m
		}
	}
	return nil
}

// MethodName returns the name in the proto file of the method that has a name. It returns an unknown name as it is.
func MethodName(s *statev1.ServiceSchema, name string) string {
	if m := MethodIn(s, name); m != nil {
		return m.Name
	}
	return name
}

// inheritNames gives each method the names that it has had in earlier programs, unless another method declares them now, and puts its
// identity first. So stored work is still found after an alias was removed, and after a rollback.
func inheritNames(methods []*statev1.SchemaMethod, earlier []*statev1.ServiceSchema) {
	owners := make(map[string]*statev1.SchemaMethod)
	for _, m := range methods {
		for _, name := range m.Names {
			owners[name] = m
		}
	}
	identities := make(map[*statev1.SchemaMethod]string)
	settled := make(map[string]bool) // names of which a later program says to whom they belong
	for _, s := range slices.Backward(earlier) {
		found := make(map[*statev1.SchemaMethod]string)
		for _, old := range s.GetMethods() {
			names := slices.DeleteFunc(slices.Clone(NamesOf(old)), func(name string) bool { return settled[name] })
			heir := heirOf(old, names, owners)
			for _, name := range names {
				settled[name] = true
				if heir != nil && owners[name] == nil {
					owners[name], heir.Names = heir, append(heir.Names, name)
				}
			}
			// Two methods may have become one. Then the one whose name stays decides.
			if identity := NamesOf(old)[0]; heir != nil && owners[identity] == heir && (found[heir] == "" || old.Name == heir.Name) {
				found[heir] = identity
			}
		}
		for m, identity := range found {
			if identities[m] == "" {
				identities[m] = identity
			}
		}
	}
	for _, m := range methods {
		if at := slices.Index(m.Names, identities[m]); at > 0 {
			m.Names[0], m.Names[at] = m.Names[at], m.Names[0]
		}
		slices.Sort(m.Names[1:])
		if len(m.Names) == 1 {
			m.Names = nil
		}
	}
}

// heirOf returns the method that has one of some names of an earlier method, or nil. The name in the proto file counts first.
func heirOf(old *statev1.SchemaMethod, names []string, owners map[string]*statev1.SchemaMethod) (heir *statev1.SchemaMethod) {
	for _, name := range names {
		if owners[name] != nil && (heir == nil || name == old.Name) {
			heir = owners[name]
		}
	}
	return heir
}

// givenAway returns the names that an earlier method has had beside one name of m, and that another method of the service has.
func givenAway(s *statev1.ServiceSchema, m *statev1.SchemaMethod, own string, earlier []*statev1.ServiceSchema) (names []string) {
	for _, old := range earlier {
		for _, name := range MethodIn(old, own).GetNames() {
			if other := MethodIn(s, name); other != nil && other != m {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Published returns a service for the record of a member, without the methods of which the record's list of names says everything.
func Published(s *statev1.ServiceSchema) *statev1.ServiceSchema {
	s = proto.CloneOf(s)
	s.HiddenFields = nil
	s.HiddenRequests = nil
	clearOptions(s)
	s.Methods = slices.DeleteFunc(s.Methods, func(m *statev1.SchemaMethod) bool { return !m.OneWay && m.Names == nil })
	for _, m := range s.Methods {
		m.Queue = ""
	}
	return s
}

// OfMember is the reverse of Published, as far as the names go. names is the member's list.
func OfMember(s *statev1.ServiceSchema, names []string) *statev1.ServiceSchema {
	whole := &statev1.ServiceSchema{Methods: slices.Clone(s.GetMethods())}
	for _, name := range names {
		if MethodIn(s, name) == nil {
			whole.Methods = append(whole.Methods, &statev1.SchemaMethod{Name: name})
		}
	}
	return whole
}
