package view

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Query returns the query of the view, for Replace.
func (d Definition) Query() string { return d.query("fields", d.columns) }

// KeptQuery returns a query with the columns of an earlier view, because other objects depend on them. Each column shows the field
// with its number, or else the one with its name. It is null if the view has neither.
func (d Definition) KeptQuery(earlier []Column) string {
	columns := slices.Clone(earlier)
	columns[0].value = d.columns[0].value
	for i, c := range earlier[1:] {
		fields := d.columns[1:]
		value := "null"
		at := slices.IndexFunc(fields, func(f Column) bool { return f.Number == c.Number })
		if at < 0 { // a removed field home does not become the home of the actor
			at = slices.IndexFunc(fields, func(f Column) bool { return f.Name == c.Name && (f.Number != homeNumber || c.Number == 0) })
		}
		if at >= 0 {
			value = d.converted(fields[at], c.Type)
		}
		columns[i+1].value = "(" + value + ")::" + c.Type
		if c.Collation != "" {
			columns[i+1].value += " collate " + Quote(c.Collation)
		}
	}
	return d.query("kept", columns)
}

// converted returns the value of a column so that its cast to an earlier type cannot fail. It is null if that type has no such value.
func (d Definition) converted(c Column, to string) string {
	value := "(" + c.value + ")"
	switch c.Type + " " + to {
	case "int8 bool", "numeric bool":
		return value + " <> 0"
	case "numeric int8":
		return "case when " + value + " <= 9223372036854775807 then " + value + " end"
	case "bytea text":
		return d.toText + value
	case "jsonb text": // the last element of a list, as an earlier program reads it
		return value + " ->> -1"
	case "int8 numeric", "float4 float8", to + " " + to, c.Type + " text":
		return value
	}
	return "null"
}

// query returns a query that Recognize reads. A column that nobody sees has the ID and the numbers of the fields. So the view
// itself tells what it is, whatever happens to its name and its comment.
//
// That column is in a subquery with one row. The subquery also makes the view depend on a table of the store.
func (d Definition) query(sort string, columns []Column) string {
	var list, numbers []string
	for _, c := range columns {
		list, numbers = append(list, c.value+" as "+Quote(c.Name)), append(numbers, strconv.Itoa(c.Number))
	}
	return fmt.Sprintf(`select v.* from (select %s
from (%s) t) v,
  (select '%s'::text as %s%s_%s, %s::regclass from unnest(array[%s]) a (kind) where a.kind = %[8]s order by a.kind) t`,
		strings.Join(list, ",\n  "), d.from, strings.Join(numbers, " "), Prefix, cmp.Or(d.ID, ownID), sort, Literal(d.store+"."+d.table), bytea(d.kind))
}

// Origin is what the query of a view tells about it.
type Origin struct {
	// Kind is the result of Identity, and ID that of the Definition.
	Kind, ID string
	// Numbers has Column.Number for each column. It is nil if the query does not tell them.
	Numbers []int
	// IsKept is true for the result of KeptQuery.
	IsKept bool
}

// These find the parts of a query that Recognize reads.
var (
	kindInQuery       = regexp.MustCompile(`kind = decode\('([0-9a-f]+)'.*\s+ORDER BY [\w.]*kind\) t;$`)
	collectionInQuery = regexp.MustCompile(`'([0-9]+) \w+'::text AS _cajun_collection`)
	numbersInQuery    = regexp.MustCompile(`'([0-9 ]+)'::text AS _cajun_([0-9a-f]{12})_(fields|kept)`)
	idInQuery         = regexp.MustCompile(`_cajun_([0-9a-f]{12})_`)
)

// Recognize reads a query as pg_get_viewdef returns it. The kind is empty if Cajun has not written the query.
func Recognize(query string) (o Origin) {
	end := kindInQuery.FindStringSubmatch(query)
	if end == nil {
		return o
	}
	kind, _ := hex.DecodeString(end[1])
	o.Kind = string(kind)
	if found := collectionInQuery.FindStringSubmatch(query); found != nil {
		o.Kind += "/" + found[1]
	}
	if found := numbersInQuery.FindStringSubmatch(query); found != nil {
		o.ID, o.IsKept = found[2], found[3] == "kept"
		for text := range strings.FieldsSeq(found[1]) {
			number, _ := strconv.Atoi(text)
			o.Numbers = append(o.Numbers, number)
		}
	} else if found := idInQuery.FindStringSubmatch(query); found != nil {
		o.ID = found[1]
	}
	return o
}

// KeptName returns the n-th name for a view that gets a KeptQuery.
func KeptName(name string, n int) string { return fit(fmt.Sprintf("_%s_old_%d", name, n)) }
