package view

import (
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/state"
)

// withChanges joins each entry of a history with its changes. The inner subquery decodes an entry once for all of them. The comment
// gives each program with other fields its own ID. So one that shows a field again does not count as an older one.
const withChanges = `select t.*, change /* %s */ from (%s) t
  left join lateral jsonb_array_elements(%s) x (stored) on true%s`

// byChange turns the view of the entries of a history into one with a row for each change. An entry without changes keeps one row.
func (g *generator) byChange(entries Definition, t state.Table) Definition {
	changes := t.State.Fields().ByName("changes")
	at := slices.IndexFunc(entries.columns, func(c Column) bool { return c.Number == int(changes.Number()) })
	stored := tied("x.stored")
	change, fields := g.hideInChange(stored, t.Collection)
	hiding := once("change", change+" as change")
	if change == stored {
		hiding = ", lateral (select x.stored as change) same"
	}
	d := entries
	d.from = fmt.Sprintf(withChanges, hash(fields), entries.from, entries.columns[at].value, hiding)
	d.columns = slices.Delete(entries.columns, at, at+1)
	for _, f := range column.Fields(changes.Message()) {
		value := fmt.Sprintf("(%s ->> %s)::%s", computed("change"), Literal(string(f.Name())), sqlType(f))
		if sqlType(f) == "bool" {
			value = "coalesce(" + value + ", false)"
		}
		number := 1000 + int(f.Number()) // apart from the numbers of the entry
		d.columns = append(d.columns, Column{Name: string(f.Name()), Type: sqlType(f), Number: number, value: value})
	}
	return d
}
