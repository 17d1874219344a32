package pgstate

import (
	"context"
	"encoding/hex"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/state"
)

// noteHidden stores the paths of the hidden fields for the view readable_index, see migrations/NOTES.md. That needs no
// rights on the schema of the views.
func (v *views) noteHidden(ctx context.Context, tables []state.Table) error {
	var names []string
	for _, t := range tables {
		if t.Collection != nil {
			continue // rows have no indexes
		}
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
