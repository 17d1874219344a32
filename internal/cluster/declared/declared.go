// Package declared describes what a program declares about the stored data of a kind. The start of a node and "cajun doctor" turn that
// into the same schemas, which package stateschema compares with those of earlier programs.
package declared

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/emptypb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/state"
)

// Kind is a kind in one program.
type Kind struct {
	// Names has the full name, and then the aliases.
	Names []string
	// State is nil for actors without a state.
	State protoreflect.MessageDescriptor
	// Collections includes the history.
	Collections []*rowspec.Spec
	// Indexes has the fields of each index for people, by the name of the index.
	Indexes    map[string]string
	TTL        time.Duration
	HasSQLCopy bool
	Methods    []Method
	// Source is the service in the proto file. It is nil if the program has no descriptor of it.
	Source protoreflect.ServiceDescriptor
}

// Method is a method in one program.
type Method struct {
	Name    string
	Aliases []string
	// Request is nil unless the method is one-way or a process. Reply is nil unless an idempotency key can keep it.
	Request, Reply protoreflect.MessageDescriptor
	// HidesRequest is true if its request can have a field with debug_redact.
	HidesRequest bool
	IsProcess    bool
	Queue        *queuespec.Options
	// Versions are those that the code of a process supports.
	Versions Versions
}

// Lineage has the schemas of earlier programs for the parts of a kind. The latest one of each list is the last.
type Lineage map[Part][]*statev1.StateSchema

// Load returns the stored lineage of the kind with this identity.
func Load(ctx context.Context, store state.Store, kind string) (Lineage, error) {
	known, err := stateschema.LoadKind(ctx, store, kind)
	return ByKind(known)[kind], err
}

// LoadServices returns only the part Service of some kinds, by its names in package stateschema.
func LoadServices(ctx context.Context, store state.Store, kinds []string) (map[string]stateschema.History, error) {
	if len(kinds) == 0 {
		return nil, nil
	}
	var names []string
	for _, kind := range kinds {
		names = append(names, Service.Name(kind))
	}
	return stateschema.Load(ctx, store, names)
}

// ByKind sorts the schemas of package stateschema into lineages, by the identities of their kinds.
func ByKind(known map[string]stateschema.History) map[string]Lineage {
	all := make(map[string]Lineage)
	for name, h := range known {
		kind, part := Split(name)
		if all[kind] == nil {
			all[kind] = make(Lineage)
		}
		all[kind][part] = h.Schemas
	}
	return all
}

// Add adds a later program.
func (h Lineage) Add(k *Kind) {
	for part, s := range k.Schemas(h) {
		h[part] = append(h[part], s)
	}
}

// Services returns the services of the earlier programs, the latest one last.
func (h Lineage) Services() (all []*statev1.ServiceSchema) {
	for _, s := range h[Service] {
		all = append(all, s.GetService())
	}
	return all
}

// Schemas returns the schema of each part that the program stores after the earlier ones. A method has its schemas under each of its
// names, because its work can be stored under each. Only the part Service of earlier counts.
func (k *Kind) Schemas(earlier Lineage) map[Part]*statev1.StateSchema {
	service := k.service(earlier)
	all := map[Part]*statev1.StateSchema{Service: {Service: service}}
	if k.State != nil {
		all[State], all[Rows] = stateschema.Describe(k.State), stateschema.Describe(k.RowsMessage())
		service.HiddenFields = hiddenIn(all[State], all[Rows])
	}
	for _, m := range k.Methods {
		own := MethodIn(service, m.Name)
		for _, name := range NamesOf(own) {
			for part, message := range map[Part]protoreflect.MessageDescriptor{Requests(name): m.Request, Replies(name): m.Reply} {
				if message != nil {
					s := stateschema.Describe(message)
					s.MethodNames, s.GivenAway = slices.Sorted(slices.Values(own.GetNames())), givenAway(service, own, name, earlier.Services())
					all[part] = s
				}
			}
		}
	}
	return all
}

// hiddenIn returns the sorted full names of the fields with debug_redact.
func hiddenIn(schemas ...*statev1.StateSchema) (names []string) {
	for _, s := range schemas {
		for _, m := range s.GetMessages() {
			for _, f := range m.GetFields() {
				if f.GetIsHidden() {
					names = append(names, m.GetName()+"."+f.GetName())
				}
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// CanHide reports whether a message can have a field with debug_redact, also within an Any.
func CanHide(m protoreflect.MessageDescriptor) bool {
	s := stateschema.Describe(m)
	isAny := func(m *statev1.SchemaMessage) bool { return m.GetName() == string(column.Any) }
	return len(hiddenIn(s)) > 0 || slices.ContainsFunc(s.GetMessages(), isAny)
}

// CanFollow reports whether the program reads the requests and replies of an earlier one rightly.
func (k *Kind) CanFollow(earlier *Kind) bool {
	h := make(Lineage)
	h.Add(earlier)
	for part, s := range k.Schemas(h) {
		if part.Method() != "" && len(stateschema.Compare(s, h[part]...)) > 0 {
			return false
		}
	}
	return true
}

// RowsMessage returns the message that declares the collections. Without any it is empty, so that their removal is remembered.
func (k *Kind) RowsMessage() protoreflect.MessageDescriptor {
	for _, c := range k.Collections {
		if c.Field != nil {
			return c.Field.ContainingMessage()
		}
	}
	return new(emptypb.Empty).ProtoReflect().Descriptor()
}

func (k *Kind) service(earlier Lineage) *statev1.ServiceSchema {
	s := &statev1.ServiceSchema{Name: k.Names[0], HasState: k.State != nil, Indexes: k.Indexes, TtlNanos: int64(k.TTL), SqlCopy: k.HasSQLCopy}
	for _, c := range k.Collections {
		s.Collections = append(s.Collections, &statev1.SchemaCollection{Number: c.Number, Name: c.Name, TtlNanos: int64(c.TTL), SqlCopy: c.HasSQLCopy()})
	}
	slices.SortFunc(s.Collections, func(a, b *statev1.SchemaCollection) int { return cmp.Compare(a.Number, b.Number) })
	for _, m := range k.Methods {
		s.Methods = append(s.Methods, &statev1.SchemaMethod{Name: m.Name, Names: append(slices.Clone(m.Aliases), m.Name),
			OneWay: m.Request != nil, Process: m.IsProcess, Queue: queueText(m.Queue), OldestVersion: m.Versions.From, Version: m.Versions.To})
		if m.HidesRequest {
			s.HiddenRequests = append(s.HiddenRequests, m.Name)
		}
	}
	slices.Sort(s.HiddenRequests)
	slices.SortFunc(s.Methods, func(a, b *statev1.SchemaMethod) int { return cmp.Compare(a.Name, b.Name) })
	inheritNames(s.Methods, earlier.Services())
	inheritVersions(s.Methods, earlier.Services())
	k.recordOptions(s)
	return s
}

// queueText returns the option queue for people, or "" without one.
func queueText(q *queuespec.Options) string {
	if q == nil {
		return ""
	}
	var rules []string
	if q.StrictOrder {
		rules = append(rules, "strict_order")
	}
	if q.AtOnce > 1 {
		rules = append(rules, fmt.Sprint("at_once ", q.AtOnce))
	}
	if q.Rate > 0 {
		rules = append(rules, fmt.Sprintf("rate %d per %v", q.Rate, q.Per))
	}
	if q.MaxLength > 0 {
		rules = append(rules, fmt.Sprint("max_length ", q.MaxLength))
	}
	return "{" + strings.Join(rules, ", ") + "}"
}
