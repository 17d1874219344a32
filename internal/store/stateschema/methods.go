package stateschema

import (
	"slices"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file has what differs for the schemas of methods and services.

// names compares the names of the method to which a request or a reply belongs. Its work can be stored under each of them.
func (c *comparison) names() {
	for _, old := range c.earlier {
		for _, name := range c.now.GivenAway {
			if slices.Contains(old.MethodNames, name) {
				c.add(Problem{Message: c.now.Messages[0].Name, Now: "another method " + name, Before: "one method " + strings.Join(old.MethodNames, ", "),
					Effect: "stored work could reach the wrong method, so give the new method another name"})
			}
		}
	}
}

// coversService reports whether a service has all names of another one, and stores everything that the other one does.
func coversService(s, other *statev1.ServiceSchema) bool {
	for _, old := range other.GetMethods() {
		if !slices.ContainsFunc(s.GetMethods(), func(m *statev1.SchemaMethod) bool {
			hasNames := (m.Name == old.Name && old.Names == nil) || (slices.Contains(m.Names, old.Name) && containsAll(m.Names, old.Names))
			return hasNames && (m.OneWay || !old.OneWay) && (!old.Process || coversProcess(m, old))
		}) {
			return false
		}
	}
	for _, old := range other.GetCollections() {
		if !slices.ContainsFunc(s.GetCollections(), func(c *statev1.SchemaCollection) bool { return c.Number == old.Number }) {
			return false
		}
	}
	return s.GetHasState() || !other.GetHasState()
}

// coversProcess reports whether a method is a process that has, or remembers, all versions of another one.
func coversProcess(m, old *statev1.SchemaMethod) bool {
	hasOldest := m.HadOlderVersions || (m.OldestVersion <= old.OldestVersion && !old.HadOlderVersions) || m.OldestVersion == 0
	return m.Process && hasOldest && m.Version >= old.Version
}

func containsAll(list, other []string) bool {
	return !slices.ContainsFunc(other, func(name string) bool { return !slices.Contains(list, name) })
}
