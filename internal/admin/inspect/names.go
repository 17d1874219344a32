package inspect

import (
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
)

// This file gives operators the names of the running program. Nodes and stores use the identities of kinds and methods, and accept each name.

// serviceOf returns how the youngest host declares the kind with a name, or nil.
func (l *Local) serviceOf(kind string) *statev1.ServiceSchema {
	info, _ := l.Table.Kind(kind)
	return l.View.Snapshot().Service(info.Identity)
}

// isMethod reports whether a stored name belongs to the method that an operator asks for. The empty name stands for each.
func (l *Local) isMethod(kind, stored, wanted string) bool {
	return wanted == "" || wanted == stored || slices.Contains(declared.MethodIn(l.serviceOf(kind), stored).GetNames(), wanted)
}

// identityOf returns the name of a method that each host knows during the update that renames it.
func (l *Local) identityOf(kind, method string) string {
	if m := declared.MethodIn(l.serviceOf(kind), method); m != nil {
		return declared.NamesOf(m)[0]
	}
	return method
}

// Renamed returns a reply in which all kinds and methods have the names that their youngest hosts declare. It does not modify its arguments.
func (l *Local) Renamed(request, reply proto.Message) proto.Message {
	r := make(renames)
	for _, info := range l.Table.Kinds() {
		s := l.View.Snapshot().Service(info.Identity)
		if s != nil && (len(info.Names) > 1 || slices.ContainsFunc(s.GetMethods(), func(m *statev1.SchemaMethod) bool { return m.Names != nil })) {
			for _, name := range info.Names {
				r[name] = s
			}
		}
	}
	if len(r) == 0 {
		return reply
	}
	asked, _ := request.(interface{ GetKind() string })
	var service *statev1.ServiceSchema
	if asked != nil {
		service = r[asked.GetKind()]
	}
	reply = proto.Clone(reply)
	r.apply(reply.ProtoReflect(), service)
	return reply
}

// renames has the services in which something is renamed, by each name of their kinds.
type renames map[string]*statev1.ServiceSchema

// apply changes the fields kind, to_kind and method of a message and of those in it. A method belongs to the kind beside it, or else to s.
func (r renames) apply(m protoreflect.Message, s *statev1.ServiceSchema) {
	if k, ok := m.Interface().(*adminv1.Kind); ok {
		r.applyToKind(k)
		return
	}
	fields := m.Descriptor().Fields()
	for _, name := range []protoreflect.Name{"kind", "to_kind"} {
		if f := fields.ByName(name); f != nil && f.Kind() == protoreflect.StringKind && m.Has(f) {
			s = r[m.Get(f).String()]
			if s != nil {
				m.Set(f, protoreflect.ValueOfString(s.GetName()))
			}
		}
	}
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case f.Name() == "method" && f.Kind() == protoreflect.StringKind:
			m.Set(f, protoreflect.ValueOfString(declared.MethodName(s, v.String())))
		case f.IsMap() || f.Message() == nil:
		case f.IsList():
			for i := range v.List().Len() {
				r.apply(v.List().Get(i).Message(), s)
			}
		default:
			r.apply(v.Message(), s)
		}
		return true
	})
}

func (r renames) applyToKind(k *adminv1.Kind) {
	s := r[k.GetName()]
	if s == nil {
		return
	}
	k.Name = s.GetName()
	for i, name := range k.Methods {
		k.Methods[i] = declared.MethodName(s, name)
	}
	slices.Sort(k.Methods)
	k.Methods = slices.Compact(k.Methods)
}
