package actor

import (
	"fmt"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
)

// This file has what a host declares, and the names of its methods. Package declared decides which names a method has.

// Declare returns what a host declares about its stored data. Host.Check must have accepted it.
func Declare(h Host) *declared.Kind {
	k := &declared.Kind{Names: append([]string{h.Kind.Name}, h.Kind.Aliases...)}
	k.Source, _ = h.Kind.Service()
	if h.State != nil {
		k.State = h.State().Descriptor()
		k.TTL = h.Kind.TTL
		k.HasSQLCopy = h.Kind.HasSQLCopy()
		k.Indexes = make(map[string]string)
		k.Collections, _ = h.Kind.Collections()
		for _, x := range h.Kind.Indexes {
			k.Indexes[x.Name] = x.Fields
		}
	}
	for _, handler := range h.Handlers {
		spec := handler.spec
		m := declared.Method{Name: spec.Name, Aliases: spec.Aliases, IsProcess: handler.code != nil, Queue: spec.Options.Queue,
			HidesRequest: declared.CanHide(spec.Request().Descriptor()),
			Versions:     declared.Versions{From: spec.Options.OldestVersion, To: spec.Options.Version}}
		if spec.OneWay || m.IsProcess {
			m.Request = spec.Request().Descriptor()
		}
		if spec.Replies() && !spec.Options.NoSideEffects {
			m.Reply = spec.Reply().Descriptor()
		}
		// A later handler replaces an earlier one.
		k.Methods = append(slices.DeleteFunc(k.Methods, func(other declared.Method) bool { return other.Name == m.Name }), m)
	}
	return k
}

// checkAliases refuses a name that two methods have.
func checkAliases(h *Host) error {
	owners := make(map[string]string)
	for _, handler := range h.Handlers {
		owners[handler.spec.Name] = handler.spec.Name
	}
	for _, handler := range h.Handlers {
		for _, alias := range handler.spec.Aliases {
			if owner, isTaken := owners[alias]; isTaken || alias == "" {
				return fmt.Errorf("cajun: the alias %q of %s is empty, or already a name of the method %s: remove it", alias, handler.spec.Path(), owner)
			}
			owners[alias] = handler.spec.Name
		}
	}
	return nil
}

// name makes the methods known under all their names.
func (k *Hosted) name(service *statev1.ServiceSchema) {
	for _, d := range service.GetMethods() {
		m := k.methods[d.GetName()]
		m.names = declared.NamesOf(d)
		k.declared = append(k.declared, m)
		m.queue.Names = m.names
		k.queues.Add(&m.queue)
		for _, name := range d.GetNames() {
			if k.identities == nil {
				k.identities = make(map[string]string)
			}
			k.methods[name] = m
			k.identities[name] = m.identity()
		}
	}
}

// identity returns the name under which the node stores the work and the replies of the method.
func (m *hostedMethod) identity() string {
	if m.names == nil {
		return m.spec.Name
	}
	return m.names[0]
}

// otherNames returns the further names under which earlier programs may have done that.
func (m *hostedMethod) otherNames() []string { return m.names[min(1, len(m.names)):] }
