package placement

import (
	"cmp"
	"slices"

	"github.com/cajun-go/cajun/internal/cluster/member"
)

// Convoy contains kinds that are planned as one: those with the same option home whose shards the same members take. Their
// shards with the same number get the same wanted owner. A kind without homes is a convoy of its own.
//
// A kind with other hosts is another convoy. Otherwise a new kind would pull all homes to the first node of a rolling update.
//
// A convoy only proposes owners. Each shard keeps its own record and fence, so safety does not depend on convoys.
type Convoy struct {
	// Kinds contains the identities of the kinds in order. It is never empty.
	Kinds []string
	// Home is the option home of the kinds, or empty.
	Home string
	// Candidates are the members that take shards of the kinds. None of them is draining.
	Candidates []Candidate

	// takers contains the sessions of Candidates. It is nil without homes.
	takers map[string]bool
	// databases is the number of databases of the candidates. It is 0 without homes, and with one database.
	databases uint32
}

// Convoys divides the kinds of the table into convoys.
func (t *Table) Convoys(members *member.Snapshot) []Convoy { return convoys(t.Kinds(), members) }

func convoys(kinds []KindInfo, members *member.Snapshot) (all []Convoy) {
	for _, kind := range kinds {
		takers := slices.DeleteFunc(Candidates(kind.Identity, members.All()), func(c Candidate) bool { return c.Draining })
		i := slices.IndexFunc(all, func(c Convoy) bool {
			return kind.Home != "" && c.Home == kind.Home && slices.Equal(c.Candidates, takers)
		})
		if i >= 0 {
			all[i].Kinds = append(all[i].Kinds, kind.Identity)
			continue
		}
		c := Convoy{Kinds: []string{kind.Identity}, Home: kind.Home, Candidates: takers}
		if c.Home != "" {
			c.takers = make(map[string]bool, len(takers))
			for _, taker := range takers {
				// The number comes from the members' records, so that nodes without a state store make the same plan.
				c.takers[taker.Session], c.databases = true, max(c.databases, members.Find(taker.Session).Databases)
			}
		}
		all = append(all, c)
	}
	return all
}

// convoyOf returns the convoy of a kind.
func (t *Table) convoyOf(identity string, members *member.Snapshot) Convoy {
	kinds := []KindInfo{{Identity: identity}}
	if kind, _ := t.Kind(identity); kind.Home != "" {
		kinds = slices.DeleteFunc(t.Kinds(), func(other KindInfo) bool { return other.Home != kind.Home })
	}
	for _, c := range convoys(kinds, members) {
		if slices.Contains(c.Kinds, identity) {
			return c
		}
	}
	return Convoy{Kinds: []string{identity}} // the table has just lost the kind
}

// name returns the text that decides the rendezvous orders. All convoys with the same option home rank the members alike.
func (c *Convoy) name() string {
	if c.Home == "" {
		return c.Kinds[0]
	}
	return "/" + c.Home // no kind has a slash in its name
}

// Holders returns the owners for a plan of the convoy. For each number, that is the candidate that holds the most shards with it.
func (c *Convoy) Holders(t *Table, live func(session string) bool) []string {
	records := t.recordsOf(c.Kinds[0])
	owners := make([]string, len(records))
	if len(c.Kinds) == 1 {
		for n, rec := range records.claimed {
			owners[n] = rec.plannedOwner(live)
		}
		return owners
	}

	for n := range owners {
		owners[n] = c.holder(t, uint32(n), live)
	}
	return owners
}

// holder returns the candidate that holds the most shards with a number. It returns Orphan if no candidate holds one, and "" if
// none of these shards was ever claimed.
func (c *Convoy) holder(t *Table, number uint32, live func(session string) bool) (most string) {
	held := make(map[string]int)
	for _, kind := range c.Kinds {
		rec, found := t.Lookup(kind, number)
		if !found {
			continue
		}
		most = cmp.Or(most, Orphan)
		if session := rec.Holder(live); c.takers[session] {
			held[session]++
			if held[session] > held[most] {
				most = session
			}
		}
	}
	return most
}

// PlanConvoy is like PlanClaimed, for the numbers of a convoy. It also works with the zero Planner.
//
// For kinds with homes, the plan differs in two ways:
//
//   - It tolerates no random differences, only Slack or rounding, because a few homes may be all that the cluster has.
//   - The shards of one database have the same rendezvous order. So a node uses few databases, and more of its commits share a store
//     transaction.
func (p *Planner) PlanConvoy(c *Convoy, owners []string) []string {
	p.use(c)
	return p.PlanClaimed(owners, c.Candidates)
}

// use prepares the planner for a convoy. It keeps its ranking if that is still right.
func (p *Planner) use(c *Convoy) {
	if fresh := NewPlanner(c.name()); p.kind != fresh.kind || p.databases != c.databases {
		*p = *fresh
		p.databases = c.databases
		p.isExact = c.Home != ""
	}
}
