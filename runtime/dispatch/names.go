package dispatch

import (
	"slices"

	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file chooses among the names of a renamed method.

// chosenName is a result of nameOnHosts for a generation of the members.
type chosenName struct {
	name       string
	generation uint64
}

// chooseName sets the name by which the next attempt calls a method with aliases.
func (rt *router) chooseName(o *outgoing) {
	if len(o.Method.Aliases) > 0 && o.target != nil {
		rt.chooseAlias(o)
	}
}

func (rt *router) chooseAlias(o *outgoing) {
	members := rt.View.Snapshot()
	chosen := o.target.name.Load()
	if chosen == nil || chosen.generation != members.Generation() {
		chosen = &chosenName{nameOnHosts(members, o.Kind, o.Method), members.Generation()}
		o.target.name.Store(chosen)
	}
	o.Alias = chosen.name
}

// nameOnHosts returns the name of a method that most hosts of a kind know. Among equals, the identity comes first, and then the oldest name,
// because a stored message may reach an earlier program after a rollback.
func nameOnHosts(members *member.Snapshot, kind string, m *rpc.Method) (best string) {
	names := append(slices.Clone(m.Aliases), m.Name)
	if known := declared.MethodIn(members.Service(kind), m.Name); known != nil {
		names = slices.Insert(names, 0, declared.NamesOf(known)[0])
	}
	most := -1
	for _, name := range names {
		n := 0
		for host := range members.All() {
			if runsAs(host, kind, m.Name, name) {
				n++
			}
		}
		if n > most {
			best = name
			most = n
		}
	}
	return best
}

// runsAs reports whether a member runs a method if it is called by a name. A host can have an alias as another method.
func runsAs(host *member.Member, kind, method, name string) bool {
	if !host.Hosts(kind) || !host.Knows(kind, name) {
		return false
	}
	if name == method || !host.Knows(kind, method) {
		return true
	}
	return slices.Contains(declared.MethodIn(host.Services[kind], method).GetNames(), name)
}

// methodName returns the name that the youngest host of a kind gives to a stored method.
func (rt *router) methodName(kind, stored string) string {
	info, _ := rt.Table.Kind(kind)
	return declared.MethodName(rt.View.Snapshot().Service(info.Identity), stored)
}
