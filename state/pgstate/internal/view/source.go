package view

import (
	"fmt"
	"strings"
)

// A view has two layers. Its source selects the stored rows. It is a view with security_barrier in the schema of the store, so no
// function of a reader sees other kinds, other collections or deleted rows. The view itself only decodes, and has no barrier. So
// PostgreSQL merges it into the reader's query, and can join, sort and limit before it decodes.
//
// A condition passes a barrier, but that of a join does not. Without any barrier, a reader's condition on the column lead would
// see the keys of hidden collections. The column key cannot do without it either:
//
//   - The planner gives the statistics of the shared index to a reader's operator, whatever conditions the view has.
//   - A column that is null for other kinds needs an index for each kind, and each commit opens them all. It still shows the keys of
//     deleted actors, because an index that names the record would prevent HOT updates.
//   - If a condition of the view equates such a column with the shared index, an inner join uses that index. But "key in (…)" no longer
//     does, and the planner expects 0.5 % of the rows.

// ownSource stands for the source in the query of a view.
const ownSource = "{source}"

// Source returns the name of the source of a Definition. Definition.Names lacks it, because it is no function.
func Source(id string) string { return Prefix + id + "_source" }

// IsSource reports whether a name is a result of Source.
func IsSource(name string) bool {
	id, _, _ := strings.Cut(strings.TrimPrefix(name, Prefix), "_")
	return name == Source(id) && id != "" && strings.Trim(id, "0123456789abcdef") == ""
}

// CreateSource returns the statement that creates the source, and the name of the source for statements.
func (d Definition) CreateSource() (sql, name string) {
	name = d.store + "." + Source(d.ID)
	return "create or replace view " + name + " with (security_barrier) as " + d.source, name
}

// Replace returns the statement that creates or replaces a view with the result of Query or KeptQuery. Without usesSource, the
// view has the query of the source in itself, and also the barrier.
func (d Definition) Replace(name string, options []string, query string, usesSource bool) string {
	_, source := d.CreateSource()
	if !usesSource {
		source = "(" + d.source + ")"
	}
	at := strings.LastIndex(query, ownSource) // the default of a field before it can have any text
	return fmt.Sprintf("create or replace view %s with (%s) as %s", name,
		strings.Join(append([]string{fmt.Sprint("security_barrier = ", !usesSource)}, options...), ", "), query[:at]+source+query[at+len(ownSource):])
}

// once returns a join that computes columns once for each row, and only those that a query uses. Only an outer join keeps
// PostgreSQL from repeating the expression. The parts of the subquery each have a purpose:
//
//   - With a table, the planner counts the cost of the value, so it first joins what leaves fewer rows.
//   - With a function as this table, parallel workers can compute it.
//   - With "group by ()", the planner knows that there is one row, and removes the join if the query uses none of the columns.
func once(name string, columns ...string) string {
	if len(columns) == 0 {
		return ""
	}
	return fmt.Sprintf("\n  left join lateral (select %s from (select true as yes from generate_series(1, 1) group by ()) one) with_%s on true",
		strings.Join(columns, ", "), name)
}

// tied returns an argument for a call in once, and ties it to the table there. PostgreSQL 18 would otherwise repeat the whole call as
// the key of a cache.
func tied(argument string) string { return "case when one.yes then " + argument + " end" }

// computed returns a column of once in the row t. Without coalesce, a condition that excludes null would make the join an inner one.
// PostgreSQL would then repeat the expression in that condition.
func computed(column string) string { return "coalesce(t." + column + ")" }

// sortable is a join that changes no result. The planner sorts below other joins only for a merge join. So this one lets it sort
// the rows of a collection by lead, and then decode only those within a limit.
const sortable = "\n  left join unnest('{}'::int8[]) nothing (lead) on nothing.lead = a.lead"
