package bulk

import (
	"context"
	"io"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	"github.com/cajun-go/cajun/internal/bulk/tablefile"
)

// Options corresponds to the flags of "cajun import", whose names also appear in errors. The zero value imports an export, and overwrites
// nothing.
type Options struct {
	// Kind is the actor type into which CSV or JSON Lines from another system are imported. It is empty for an export.
	Kind string
	// Actor is the key for all lines of such a file. Without it, a column has the keys.
	Actor string
	// Rows is the collection that gets the lines, and Call the method. Without both, the lines are states.
	Rows, Call string
	// Table says how such a file is read. Its Encoding applies to an export, too.
	Table Table

	// Replace overwrites what exists. With an export, it also deletes the actors of its home or actor type that are not in the file.
	Replace bool
	// Update changes only data that exists and still has the values that the dry run read. Columns such as "old:cents" give the values from
	// which the file was computed. A line is skipped unless these match the persisted values, and Apply then returns ErrIncomplete.
	Update bool
	// As gives the home or the actor of an export another name.
	As Selection
	// Hidden allows fields with debug_redact in the file.
	Hidden bool
	// Again starts over, even if an earlier import of the file was interrupted or has made its calls. If the interrupted import of CSV or
	// JSON Lines had Again itself, it is resumed instead, so that a retrying program calls no line twice.
	Again bool

	// Folder is the directory for the plan and the progress, with a private subdirectory for each import. The default is "cajun" in
	// [os.UserCacheDir].
	Folder string
	// Progress is called often, from several goroutines but one call at a time. It may be nil.
	Progress func(Progress)
	// Changes gets each change that Check finds, with whole values. An error ends the check. It is not called if an interrupted import is
	// resumed. It may be nil.
	Changes func(Change) error
}

type (
	// Table has the flags that docs/import-files.md describes: Key, Columns, Ignore, SkipLines, Format, Delimiter, Encoding, Dates, Zone,
	// Decimal, Unix, Null, Whole, Exact and Unescape. Nulls has further strings that are treated like Null.
	Table = tablefile.Options
	// Preview is the result of an import's dry run. It has the counts Actors, Rows, Created, Changed, Unchanged, Deleted, Calls, Held,
	// Outdated and Refused, the first Examples, OutdatedLines and Refusals, and human-readable Notes. Continues is true if an import of the
	// file was interrupted. LeftOut describes the parts of an export that are not imported. HaveNewValues counts the outdated lines that
	// may have run before.
	Preview = importer.Preview
	// Change is what happens to an actor or a row, with its Line, Kind, Key, Action and Fields.
	Change = importer.Change
	// FieldChange has the Name of a field, and its Old and New value in human-readable form. Hidden values are never shown.
	FieldChange = importer.FieldChange
	// Problem has the Reason why a Line, or the actor with a Kind and a Key, is not imported.
	Problem = importer.Problem
	// Result reports what an import has done. It has the counts Written, Deleted, Unchanged, Calls, Held and Failed, the first HeldActors
	// and Problems, and human-readable Notes. Earlier counts what an interrupted import had done of that. With IsPartial, the counts may be
	// too low. LeftOut is that of the Preview, and causes no error. Check that it is empty before you delete the original.
	Result = importer.Result
	// Progress has the Phase of an import, and how many lines or actors of a Total are Done. The Total is 0 if it is unknown.
	Progress = importer.Progress
)

var (
	// ErrRefused means that the [Preview] has refusals, so nothing was written.
	ErrRefused = importer.ErrRefused
	// ErrIncomplete means that an import has finished, but lines may be missing from the database. The error message says why. The Problems
	// of its [Result] list the lines that have failed, and may be empty.
	ErrIncomplete = importer.ErrIncomplete
)

// Import is a checked file. It is not for concurrent use.
type Import struct{ checked *importer.Import }

// Check is the dry run of an import: it reads a whole file into a plan on disk, and determines what it would change. It writes nothing to
// the cluster, and its memory use does not grow with the file. Rejected lines are not an error: they are listed in the [Preview]. Close the
// result.
func Check(ctx context.Context, node *cajun.Node, file io.Reader, o Options) (*Import, error) {
	options := importer.Options{Kind: o.Kind, Actor: o.Actor, Rows: o.Rows, Call: o.Call, Table: o.Table, Replace: o.Replace, Update: o.Update,
		Hidden: o.Hidden, Again: o.Again, Folder: o.Folder, Report: o.Progress, Changes: o.Changes}
	if o.As != (Selection{}) {
		var err error
		options.As, err = o.As.message()
		if err != nil {
			return nil, err
		}
	}
	checked, err := importer.Check(ctx, serviceOf(node), file, options)
	if err != nil {
		return nil, err
	}
	return &Import{checked}, nil
}

// Preview returns what Apply would do.
func (m *Import) Preview() Preview { return m.checked.Preview() }

// Apply makes the changes of the dry run, once. See [ErrRefused] and [ErrIncomplete]. After any other error, including a cancelled context,
// the import may be partly written. To resume it, close it, and check and apply the same file with the same options.
func (m *Import) Apply(ctx context.Context) (Result, error) { return m.checked.Apply(ctx) }

// Close removes the plan, unless an interrupted import needs it. It may be called more than once.
func (m *Import) Close() error { return m.checked.Close() }
