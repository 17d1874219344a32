package importer

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/spool"
	"github.com/cajun-go/cajun/internal/bulk/tablefile"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// This file plans the import of CSV and JSON Lines from other systems.

const (
	// reportLines is the number of lines between two reports.
	reportLines = 4096
	// maxFieldSets is the most sets of fields that the lines of a file name.
	maxFieldSets = 10_000
	// maxMessage is the most bytes of a state, a row or a request.
	maxMessage = 1 << 20
)

// table is a file whose lines are states, rows or requests.
type table struct {
	*Import
	kind   *kind
	target tablefile.Target
	// sets has the different sets of fields that the lines name, and setOf their positions.
	sets  []*tablefile.Fields
	setOf map[fieldSetName]int
	lines int64
	// unknown has the actors that their rows create, and stopped those that get many rows beside their own.
	unknown, stopped tally
}

// fieldSetName has the encoded fields of a line.
type fieldSetName struct{ written, old string }

// identify also finds the kind, and the present name of the method. The result has the method's identity, which outlasts its aliases.
func (t *table) identify(ctx context.Context) (_ string, err error) {
	t.kind, err = t.client.kind(ctx, t.options.Kind)
	if err != nil {
		return "", err
	}
	method := t.options.Call
	for _, m := range t.kind.declared.Methods {
		if len(m.Aliases) > 0 && (m.Name == t.options.Call || slices.Contains(m.Aliases, t.options.Call)) {
			method = m.Aliases[0]
			t.options.Call = m.Name
		}
	}
	method = cmp.Or(t.kind.MethodIdentities[t.options.Call], method) // the youngest host may still lack the new name
	return fmt.Sprintf("%q %q %q table", t.kind.Identity, t.options.Actor, method), nil
}

// findTarget finds the message that the lines become.
func (t *table) findTarget() error {
	o := t.options
	t.target = tablefile.Target{Message: t.kind.declared.State, Actor: o.Actor, MaxSize: maxMessage, Overwrites: o.Replace || o.Update, Types: t.kind.Types}
	var names []string
	switch {
	case o.Call != "":
		method := t.kind.Service.Methods().ByName(protoreflect.Name(o.Call))
		if method == nil || method.IsStreamingServer() || method.IsStreamingClient() {
			return fmt.Errorf("%s has no method %q that takes one request: cajun call KIND/KEY lists the methods", o.Kind, o.Call)
		}
		t.target.Message = method.Input()
		t.target.Overwrites = true
		t.head.Kind = t.kind.Identity
		t.head.Method = o.Call
	case o.Rows != "":
		for _, spec := range t.kind.declared.Collections {
			if spec.Number != rowspec.HistoryNumber {
				names = append(names, spec.Name)
				if spec.Name == o.Rows {
					t.target.Message = spec.Row
					t.target.Rows = spec
				}
			}
		}
		if t.target.Rows == nil {
			return fmt.Errorf("%s has no collection %q: it has [%s]", o.Kind, o.Rows, strings.Join(names, ", "))
		} else if t.isHidden() && !o.Hidden {
			return fmt.Errorf("the collection %s has debug_redact: add --hidden", o.Rows)
		}
	case t.target.Message == nil:
		return fmt.Errorf("%s has no state: give the lines to a method with --call", o.Kind)
	}
	return nil
}

func (t *table) isHidden() bool { return t.target.Rows != nil && column.IsHidden(t.target.Rows.Field) }

func (t *table) read(ctx context.Context, file io.Reader, to *spool.Sorter) error {
	if err := t.findTarget(); err != nil {
		return err
	}
	in := newPeeker(file)
	is, err := isExport(in, t.options.Table.Encoding)
	if err != nil && !errors.Is(err, tablefile.ErrPacked) { // Open makes a refusal of that
		return err
	} else if is {
		return errors.New("the file is an export, which names its own kinds: import it without a kind")
	}
	r, err := tablefile.Open(in, t.target, t.options.Table)
	if err != nil {
		return t.refuseFaults(err)
	}
	t.setOf = make(map[fieldSetName]int)
	var key, value []byte
	requests := sha256.New()
	for t.head.Preview.Refused < maxRefusals {
		record, err := r.Next()
		if errors.Is(err, io.EOF) {
			t.head.Preview.Notes = append(t.head.Preview.Notes, r.Notes()...)
			if t.lines == 0 && t.options.Actor != "" && t.target.Rows == nil {
				t.head.Preview.refuse(0, actor{}, "the file has no line with a value: to clear fields, add a column with the key, and name only the kind")
			}
			if t.options.Call != "" && t.head.Preview.Refused == 0 {
				t.head.Requests = fmt.Sprintf("%x %t", requests.Sum(nil), t.options.Again)
			}
			return nil
		} else if err != nil {
			if err := t.refuseFaults(err); err != nil {
				return err
			}
			continue
		}
		set, err := t.fieldSet(record)
		if err != nil {
			return err
		}
		key = append(appendName(key[:0], t.kind.Identity, record.Key), record.RowKey...)
		value = appendLine(value[:0], record, set)
		if err := errors.Join(to.Add(key, value), ctx.Err()); err != nil {
			return err
		}
		if t.options.Call != "" {
			fmt.Fprintf(requests, "%d %q %x\n", record.Line, record.Key, record.Value)
		}
		t.lines++
		if t.lines%reportLines == 0 {
			t.report("reading", t.lines, 0)
		}
	}
	t.head.Preview.note("The check has stopped after %d refusals.", maxRefusals)
	return nil
}

// appendLine appends a record for the sorter. set is the position of its fields.
func appendLine(out []byte, r *tablefile.Record, set int) []byte {
	for _, number := range []int{r.Line, set, len(r.Old)} {
		out = binary.AppendUvarint(out, uint64(number))
	}
	return append(append(out, r.Old...), r.Value...)
}

// lineIn is the reverse of appendLine. The row has no key, and has the old values as Expected.
func (t *table) lineIn(encoded []byte) (line int64, fields *tablefile.Fields, row *statev1.ImportedRow) {
	in := numbers{rest: bytes.Clone(encoded)}
	line = in.next()
	fields = t.sets[in.next()]
	oldSize := in.next()
	return line, fields, &statev1.ImportedRow{Expected: in.rest[:oldSize], Value: in.rest[oldSize:]}
}

// refuseFaults adds the faults of the file in an error to the preview. It returns any other error.
func (t *table) refuseFaults(err error) error {
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		for _, one := range joined.Unwrap() {
			if err := t.refuseFaults(one); err != nil {
				return err
			}
		}
		return nil
	}
	fault, ok := errors.AsType[*tablefile.Error](err)
	if !ok {
		return err
	}
	reason := strings.TrimPrefix(fault.Error(), fmt.Sprintf("line %d", fault.Line))
	t.head.Preview.refuse(int64(fault.Line), actor{}, "%s", strings.TrimLeft(reason, ",: "))
	return nil
}

// fieldSet returns the position of the fields of a record in t.sets.
func (t *table) fieldSet(r *tablefile.Record) (int, error) {
	if r.Hidden != "" && !t.options.Hidden {
		return 0, fmt.Errorf("line %d names the field %s, which has debug_redact: add --hidden, or leave it out with --ignore", r.Line, r.Hidden)
	}
	name := fieldSetName{written: string(r.Fields.Encoded)}
	if old := r.Fields.Old; old != nil {
		if !t.options.Update {
			return 0, fmt.Errorf("line %d has the old value of %s, which only --update compares: add that flag", r.Line, old.Names[0])
		}
		name.old = string(old.Encoded)
		t.head.HasOld = true
	}

	set, isKnown := t.setOf[name]
	switch {
	case isKnown:
		return set, nil
	case len(t.sets) == maxFieldSets:
		return 0, fmt.Errorf("the lines up to %d name more than %d different sets of fields: name the same fields in each", r.Line, maxFieldSets)
	}
	t.setOf[name], t.sets = len(t.sets), append(t.sets, r.Fields)
	return len(t.sets) - 1, nil
}

func (t *table) mode() statev1.Patch_Mode {
	switch {
	case t.options.Replace:
		return statev1.Patch_MODE_OVERWRITE
	case t.options.Update:
		return statev1.Patch_MODE_UPDATE
	}
	return statev1.Patch_MODE_INSERT
}

// allFields returns the fields that any line names, without those within others.
func (t *table) allFields() *tablefile.Fields {
	all := new(tablefile.Fields)
	for _, set := range t.sets {
		for _, path := range set.Paths {
			within := func(outer, inner *statev1.FieldPath) bool {
				return slices.Equal(outer.GetNumbers(), inner.GetNumbers()[:min(len(outer.GetNumbers()), len(inner.GetNumbers()))])
			}
			if !slices.ContainsFunc(all.Paths, func(known *statev1.FieldPath) bool { return within(known, path) }) {
				all.Paths = append(slices.DeleteFunc(all.Paths, func(known *statev1.FieldPath) bool { return within(path, known) }), path)
			}
		}
	}
	return all
}

// tableActor is an actor whose lines are being checked.
type tableActor struct {
	// last gets the rows that change something. unchecked has the next rows for the cluster.
	last, unchecked *planned
	fields          *tablefile.Fields
	// written is the size of the planned rows after the import, with their other fields.
	written int
}

func (t *table) plan(ctx context.Context, lines *spool.Sorter, p *planner) error {
	if err := lines.Sort(ctx); err != nil {
		return err
	}
	if t.options.Call != "" {
		return t.planCalls(ctx, lines, p)
	}
	if t.target.Rows != nil && t.mode() == statev1.Patch_MODE_INSERT && len(t.sets) > 1 { // a new row lacks the fields that its line lacks
		t.sets = slices.Repeat([]*tablefile.Fields{t.allFields()}, len(t.sets))
	}
	var a *tableActor
	var previous []byte
	var previousLine, done int64
	err := eachSorted(lines, func(key, value []byte) error {
		name, rowKey := splitName(key)
		line, fields, row := t.lineIn(value)
		row.Key = bytes.Clone(rowKey)
		isNext := !bytes.HasPrefix(previous, name)
		done++
		if done%reportLines == 0 {
			t.report("checking", done, t.lines)
		}
		if a != nil && (isNext || t.isFull(len(a.unchecked.lines), a.unchecked.size, sizeOf(row))) {
			if err := t.check(ctx, p, a, isNext); err != nil {
				return err
			}
		}
		switch {
		case isNext:
			a = t.newActor(actorOf(name), line, fields)
		case bytes.Equal(key, previous):
			p.preview.refuse(line, a.last.actor, "line %d has the same key: remove one of them, or leave it out with --skip-line", previousLine)
			return nil
		case fields != a.fields:
			p.preview.refuse(line, a.last.actor, "it names other fields than line %d, and all rows of an actor are written together: "+
				"name the same fields in both, or import them from two files", a.last.line)
			return nil
		}
		previous = append(previous[:0], key...)
		previousLine = line
		a.unchecked.add(row, line)
		return nil
	})
	if err != nil || a == nil {
		return err
	}
	if err := t.check(ctx, p, a, true); err != nil {
		return err
	}
	if err := p.flush(ctx, 0); err != nil {
		return err
	}
	t.unknown.note(p.preview, "Actors that do not exist yet, and are created with only these rows")
	t.stopped.note(p.preview, "Actors whose calls wait while they take their rows, unless these are only inserted into a small collection")
	return nil
}

func (t *table) newActor(of actor, line int64, fields *tablefile.Fields) *tableActor {
	patch := &statev1.Patch{Mode: t.mode(), Fields: fields.Paths, HasHidden: t.options.Hidden}
	if t.target.Rows != nil {
		patch.Collection = t.target.Rows.Number
	}
	t.head.Preview.Actors++
	return &tableActor{&planned{actor: of, line: line, step: &statev1.ImportStep{Action: statev1.ImportStep_ACTION_PATCH, Patch: patch}},
		&planned{step: new(statev1.ImportStep)}, fields, 0}
}

// check asks what the unchecked rows of an actor would do.
func (t *table) check(ctx context.Context, p *planner, a *tableActor, isLast bool) error {
	asked := a.unchecked
	a.unchecked = &planned{step: new(statev1.ImportStep)}
	asked.step.Action, asked.step.Patch = a.last.step.GetAction(), a.last.step.GetPatch()
	return p.ask(ctx, a.last.actor, asked.step, asked.size+len(a.fields.Encoded), func(checked *adminv1.CheckedActor) error {
		p.judgeRefusal(a.last.actor, a.last.line, checked)
		if len(checked.GetRows()) != len(asked.lines) {
			if checked.GetRefusal() != "" {
				return nil
			}
			return errBadAnswer
		}
		for i, row := range checked.GetRows() {
			if checked.GetRefusal() != "" && row.GetOutcome() == statev1.ImportResult_OUTCOME_UNSPECIFIED {
				continue
			}
			if err := t.judge(p, a, asked.step.GetRows()[i], asked.lines[i], row); err != nil {
				return err
			}
		}
		if !isLast || len(a.last.lines) == 0 {
			return nil
		}
		if t.target.Rows != nil && a.last.step.GetStaged() == 0 && len(a.last.lines) > 1 && a.written > t.stepBytes { // too much for one commit
			if err := p.addPart(a.last); err != nil {
				return err
			}
		}
		if checked.GetIsNew() {
			t.unknown.add(a.last)
		} else if a.last.step.GetStaged() > 0 {
			t.stopped.add(a.last)
		}
		return p.addActor(a.last)
	})
}

// tally counts actors for a note.
type tally struct {
	count int64
	first Problem
}

func (t *tally) add(a *planned) {
	t.count++
	if t.count == 1 {
		t.first = Problem{Line: a.line, Kind: a.kind, Key: a.key}
	}
}

// note adds a sentence about the actors to a preview, if there are any.
func (t *tally) note(p *Preview, text string) {
	if t.count > 0 {
		p.note("%s: %d, such as %s/%s in line %d.", text, t.count, t.first.Kind, t.first.Key, t.first.Line)
	}
}

// judge counts a line, and plans it if it changes something.
func (t *table) judge(p *planner, a *tableActor, row *statev1.ImportedRow, line int64, checked *adminv1.CheckedRow) error {
	preview := p.preview
	of := a.last.actor
	what := "the actor"
	if t.target.Rows != nil {
		preview.Rows = preview.Rows + 1
		what = "the row"
	}
	outdated, err := t.whyOutdated(a.fields, row, checked)
	if err != nil {
		return err
	}

	switch outcome := checked.GetOutcome(); {
	case outdated.reason != "":
		preview.addOutdated(line, of, outdated)
	case checked.GetRefusal() != "":
		preview.refuse(line, of, "%s", checked.GetRefusal())
	case outcome == statev1.ImportResult_OUTCOME_UNCHANGED:
		preview.Unchanged++
	case outcome == statev1.ImportResult_OUTCOME_EXISTS:
		preview.refuse(line, of, "%s exists with other values: add --update or --replace to change them", what)
	case outcome == statev1.ImportResult_OUTCOME_MISSING:
		preview.refuse(line, of, "%s does not exist, and --update creates nothing: check its key, or use --replace", what)
	case outcome != statev1.ImportResult_OUTCOME_DONE:
		return errBadAnswer
	default:
		return t.planChange(p, a, row, line, checked)
	}
	return nil
}

func (t *table) planChange(p *planner, a *tableActor, row *statev1.ImportedRow, line int64, checked *adminv1.CheckedRow) error {
	of := a.last.actor
	action := "create"
	count := &p.preview.Created
	if checked.GetExists() {
		action = "change"
		count = &p.preview.Changed
	}
	*count++
	err := t.show(p, *count, Change{line, of.kind, of.key, action, nil}, a.fields, checked.GetValues(), row.GetValue())
	if err != nil {
		return err
	}

	a.written += int(checked.GetSize())
	if t.options.Update {
		row.Expected = checked.GetValues()
	}
	if t.target.Rows == nil {
		err := p.addValues(t.kind, of, line, row.GetValue(), func(index string) bool {
			return !checked.GetExists() || t.kind.namesAll(a.fields.Names, t.kind.declared.Indexes[index])
		})
		if err != nil {
			return err
		}
	}
	return p.addRow(a.last, row, line)
}

// show is planner.show for a change that gets its fields from two encoded messages.
func (t *table) show(p *planner, n int64, c Change, fields *tablefile.Fields, before, after []byte) (err error) {
	if !p.shows(n) {
		return nil
	}
	c.Fields, err = t.kind.describe(t.target.Message, fields.Paths, before, after, t.isHidden())
	if err != nil {
		return err
	}
	if c.Action != "change" {
		for i := range c.Fields {
			c.Fields[i].Old = ""
		}
	}
	return p.show(n, c)
}

// planCalls plans each line as a row whose value is the request. The sorter has kept their order.
func (t *table) planCalls(ctx context.Context, lines *spool.Sorter, p *planner) error {
	var last *planned
	err := eachSorted(lines, func(name, value []byte) error {
		line, fields, row := t.lineIn(value)
		of := actorOf(name)
		if last == nil || last.actor != of {
			if last != nil {
				if err := errors.Join(p.addActor(last), ctx.Err()); err != nil {
					return err
				}
			}
			last = &planned{actor: of, line: line, step: new(statev1.ImportStep)}
			p.preview.Actors = p.preview.Actors + 1
		}
		p.preview.Calls++
		err := t.show(p, p.preview.Calls, Change{line, of.kind, of.key, "call", nil}, fields, nil, row.GetValue())
		if err != nil {
			return err
		}
		return p.addRow(last, row, line)
	})
	p.preview.note("Each line is one call of %s, with all its effects. Only this machine remembers the file, so that no line is called twice. "+
		"An edited file is a new import, which calls all its lines.", t.options.Call)
	if err != nil || last == nil {
		return err
	}
	return p.addActor(last)
}
