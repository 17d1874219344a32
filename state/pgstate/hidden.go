package pgstate

import (
	"context"
	"encoding/hex"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/column"
	"github.com/cajun-go/cajun/state"
)

// hiddenIndexes lets readable_index show no values of an index with a hidden field. The name of an index has the path of each
// field, such as 3.1 in "3.1:int". The table meta has a row for each path that a program has ever hidden.
const hiddenIndexes = `
create or replace view {schema}.readable_index as
  select {schema}.readable_v1(e.kind) as kind, {schema}.readable_v1(e.index) as index,
    case when not exists (
      select from regexp_matches(encode(e.index, 'escape'), '([0-9.]+):', 'g') f, string_to_array(f[1], '.') path, generate_subscripts(path, 1) n,
        lateral (select from {schema}.meta where name = 'hidden ' || encode(e.kind, 'hex') || ' ' || array_to_string(path[1:n], '.') offset 0) m
    ) then {schema}.index_values_v1({schema}.readable_v1(e.index), e.value) end as values, {schema}.readable_v1(e.key) as key
  from {schema}.index_entries e;
`

// noteHidden stores the paths of the hidden fields for hiddenIndexes. That needs no rights on the schema of the views.
func (v *views) noteHidden(ctx context.Context, tables []state.Table) error {
	var names []string
	for _, t := range tables {
		for _, path := range hiddenPaths(t.State) {
			names = append(names, "hidden "+hex.EncodeToString([]byte(t.Kind))+" "+path)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, inSchema(v.store.schema, "insert into {schema}.meta (name, value) select unnest($1::text[]), '' order by 1 on conflict do nothing"), names)
		return err
	})
}

// hiddenPaths returns the paths to the hidden fields that an index can have or lead through. A message that contains itself has
// endless paths, so it looks at the shortest ones.
func hiddenPaths(root protoreflect.MessageDescriptor) (paths []string) {
	const maxMessages, maxDepth = 2000, 10
	type place struct {
		path    string
		message protoreflect.MessageDescriptor
	}
	places := []place{{"", root}}
	for i := 0; i < min(len(places), maxMessages); i++ {
		for _, f := range column.AllFields(places[i].message) {
			switch path := places[i].path + fmt.Sprint(f.Number()); {
			case f.Cardinality() == protoreflect.Repeated:
			case !column.IsShown(f):
				paths = append(paths, path)
			case f.Message() != nil && strings.Count(path, ".") < maxDepth:
				places = append(places, place{path + ".", f.Message()})
			}
		}
	}
	return paths
}
