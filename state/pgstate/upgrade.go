package pgstate

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// This file lets readers open the schemas of earlier releases. It also recognizes the SQL views that these have left, so that a node
// replaces them. format1.go converts rows.

// findCollections sets lacksCollections. A reader migrates nothing, and a schema of v0.3.0 or before lacks addition 4.
func (s *Store) findCollections(ctx context.Context) (err error) {
	if !s.isReader {
		return nil
	}

	const lacksTable = `select not exists (select from pg_catalog.pg_tables where schemaname = $1::text and tablename = 'collection_rows')`
	s.lacksCollections, err = pgclient.Query(ctx, s.connections, pgclient.One[bool], lacksTable, s.schema)
	if err != nil {
		return fmt.Errorf("cannot look for the tables of collections in schema %q: %w", s.schema, err)
	}
	return nil
}

// readRecordRows is readRows for state.RecordRows in a schema without addition 4. It reads all rows of the actor, like a load there.
const readRecordRows = lockActors + `,
actor as (select * from {schema}.load_v4($1::bytea, $2::bigint, $3::bytea) where $4::bigint = 0)
select name, value from (
  select 0 as n, a.epoch::text::bytea as name, a.value, 0 as before from (select) one left join actor a on a.what = 0
  union all
  select row_number() over page, name, case when not $7::boolean then value end, sum(length(value)) over page - length(value)
  from actor, unnest($9::bigint[], $10::bytea[], $11::bigint[], $12::bytea[]) as s (from_lead, from_name, to_lead, to_name)
  where name >= from_name and name < to_name
  window page as (order by case when $5::boolean then name end desc, name)
) found where n <= $6::bigint and ($7::boolean or before < $8::bigint) order by n`

// oldViewsID is the ID of the functions that all views of v0.3.0 share.
const oldViewsID = "v1"

// hasCurrentShared is false if a node of v0.6.0 or before was the last to write the functions that copies share. Those patch no row.
// They work with the functions of a copy of any release, and so do the present ones.
const hasCurrentShared = `exists (select from pg_proc where oid = to_regproc('{schema}._copy_on_actor_rows') and strpos(prosrc, 'has_statement_triggers') > 0)
  and exists (select from pg_proc where oid = to_regproc('{schema}._copy_on_states') and strpos(prosrc, 'from earlier') > 0)`

// lacksEarlierRows is true for the row of pg_trigger with which v0.6.0 follows the updates of states in rows.
const lacksEarlierRows = `(tgname = '_copies_update' and tgoldtable is null)`

// dropOldTrigger returns the statement that drops that trigger.
const dropOldTrigger = `select 'drop trigger _copies_update on {schema}.actor_rows' from pg_trigger
where tgrelid = '{schema}.actor_rows'::regclass and ` + lacksEarlierRows

// isOld reports whether a view is from v0.3.0. Its query does not tell the numbers of its fields.
func (r relation) isOld() bool { return r.origin.Numbers == nil }

// oldNumbers returns view.Origin.Numbers for an old view, from its comment.
func (r relation) oldNumbers(t state.Table) []int {
	numbers := []int{0}
	for _, field := range parseMark(r.Comment).Shown {
		if number, err := strconv.Atoi(strings.TrimPrefix(field, string(t.State.Name())+":")); err == nil {
			numbers = append(numbers, number)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(numbers)))
}

// needsUpgrade reports whether the views of a mark are from v0.4.0, and lack something that the definition own has. These views show
// hidden fields in the changes of a history, and cannot read the table of sql_copy. The second counts only if mayAddCopy is true.
func (m mark) needsUpgrade(t state.Table, own view.Definition, mayAddCopy bool) bool {
	hasHidden := len(own.Hidden)+len(view.Removed(t)) > 0
	showsHidden := hasHidden && view.HidesInChanges(own.Shown, own.Names) && !view.HidesInChanges(m.Shown, m.Names)
	lacksCopy := t.HasCopy && !m.KnowsCopies
	return showsHidden || (lacksCopy && mayAddCopy)
}
