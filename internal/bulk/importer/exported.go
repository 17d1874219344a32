package importer

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	"github.com/cajun-go/cajun/internal/bulk/spool"
	"github.com/cajun-go/cajun/internal/bulk/tablefile"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file plans the import of a file of "cajun export".

// listed is the sort of the record for an actor that the cluster has. It follows the items of the file for this actor.
const listed exportfile.Sort = 0

// exported is a file with whole actors.
type exported struct {
	*Import
	// cluster is the ID of the cluster that gets the file.
	cluster   string
	kinds     map[string]*kind
	selection *adminv1.Selection
	// lacks says why the file must not replace anything, or is empty.
	lacks string
	lines int64
	// dropped counts the stored work of the actors that are replaced or deleted. heldBefore counts those that are held.
	dropped, heldBefore uint64
	due                 operator.Due
}

// isExport reports whether the file in this encoding is an export. It takes nothing from in, which was made by newPeeker.
func isExport(in *bufio.Reader, encoding string) (bool, error) {
	start, err := in.Peek(in.Size())
	if err != nil && !errors.Is(err, io.EOF) {
		return false, err
	}
	text, err := tablefile.Decode(bytes.NewReader(start), encoding)
	if err != nil {
		return false, err
	}
	first, err := io.ReadAll(text)
	return exportfile.Detect(first), err
}

// newPeeker returns a reader with room for the text that exportfile.Detect needs, even in UTF-16.
func newPeeker(file io.Reader) *bufio.Reader {
	return bufio.NewReaderSize(file, 2*exportfile.DetectBytes)
}

func (e *exported) open(ctx context.Context, file io.Reader) (*exportfile.Reader, error) {
	in := newPeeker(file)
	if is, err := isExport(in, e.options.Table.Encoding); err != nil {
		return nil, err
	} else if !is {
		return nil, errors.New("the file is not from cajun export: for CSV and JSON Lines of other systems, name the kind before the file")
	}
	text, err := tablefile.Decode(in, e.options.Table.Encoding)
	if err != nil {
		return nil, err
	}
	if text.IsConverted {
		e.head.Preview.note("The export is not UTF-8 any more. Check that the program that has converted it has kept the characters beyond ASCII.")
	}

	e.kinds = make(map[string]*kind)
	o := exportfile.Options{As: e.options.As, Cluster: e.cluster, Invalid: text.Invalid, Target: func(name string) (exportfile.Target, error) {
		k, err := e.kind(ctx, name)
		switch {
		case connect.CodeOf(err) == connect.CodeNotFound:
			return exportfile.Target{}, fmt.Errorf("%w: %w", exportfile.ErrNoKind, err)
		case connect.CodeOf(err) == connect.CodeUnavailable: // only the operator knows whether its hosts are down, or gone for good
			return exportfile.Target{}, fmt.Errorf("%w. If this cluster has made the export, and a deployment has removed %s since, "+
				"run cajun drop for it, and the import leaves it out", err, name)
		case err != nil:
			return exportfile.Target{}, err
		}
		e.kinds[k.Identity] = k
		return k.Target, nil
	}}
	r, err := exportfile.NewReader(text, o)
	if err == nil && r.Header().HasHidden && !e.options.Hidden {
		err = errors.New("the file has the fields with debug_redact: add --hidden")
	}
	return r, err
}

func (e *exported) identify(context.Context) (string, error) {
	as := e.options.As
	return fmt.Sprintf("%q %q %q", as.GetKey(), as.GetOption(), as.GetName()), nil
}

func (e *exported) read(ctx context.Context, file io.Reader, to *spool.Sorter) error {
	r, err := e.open(ctx, file)
	if err != nil {
		return err
	}
	var key, value []byte
	for {
		item, err := r.Next()
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return err
		}
		if item.Task != nil {
			e.due.Add(item.Kind, item.Key, operator.DueOf(item.Kind, item.Stored, item.Task, e.now))
		}
		key = appendName(key[:0], item.Kind, item.Key)
		value = binary.AppendUvarint(append(value[:0], byte(item.Sort)), uint64(item.Line))
		switch item.Sort {
		case exportfile.Actor:
			value, err = proto.MarshalOptions{}.MarshalAppend(value, &statev1.ImportStep{State: item.State, Exists: item.Exists})
		case exportfile.Collection:
			value, err = proto.MarshalOptions{}.MarshalAppend(value, item.Collection)
		default:
			value, err = proto.MarshalOptions{}.MarshalAppend(value, item.Row)
		}
		if err := errors.Join(err, to.Add(key, value), ctx.Err()); err != nil {
			return err
		}
		e.lines++
		if e.lines%reportLines == 0 {
			e.report("reading", e.lines, 0)
		}
	}
	e.selection = r.Selection()
	e.head.Selection = describeSelection(e.selection)
	e.summarize(r.Header(), r.Summary())
	return nil
}

// summarize adds what the file says about itself to the preview.
func (e *exported) summarize(h exportfile.Header, s exportfile.Summary) {
	p := &e.head.Preview
	switch {
	case h.IsOld:
		e.lacks = "a file of cajun home export is not whole: use cajun export"
	case !h.HasHidden && (s.MayLack || len(s.LeftOut) > 0):
		e.lacks = "the file may lack hidden fields: export with --hidden"
	case s.MayLack || len(s.LeftOut) > 0:
		e.lacks = "the file lacks data, or lines of it are left out: see the notes"
	}
	switch {
	case h.IsOld:
		p.note("The file is from cajun home export. Nothing tells whether it is cut off.")
	case h.IsOneMoment || e.selection.GetKey() != "":
		p.note("The file is an export of %s.", h.Time.UTC().Format(time.RFC3339))
	default:
		p.note("The file is an export of %s. Its actors are not of one moment, so a transaction or a message of that time may be in it "+
			"only in part.", h.Time.UTC().Format(time.RFC3339))
	}

	p.LeftOut = describeNotes(slices.Concat(s.LeftOut, s.Undeclared))
	noteEach := func(title string, texts []string) {
		for _, text := range texts {
			p.note("%s: %s.", title, text)
		}
	}
	noteEach("The file lacks", describeNotes(s.Lacks))
	noteEach("Left out", p.LeftOut)
	noteEach("Imported, but cannot run", describeNotes(s.Unserved))
	noteEach("--as cannot change", describeNotes(s.Unchanged))
}

// describeNotes returns the text of each note with its count and its first place.
func describeNotes(notes []exportfile.Note) (texts []string) {
	for _, n := range notes {
		place := fmt.Sprintf("%d, first in line %d", n.Count, n.Line)
		if n.Example != "" {
			place += ": " + shorten(n.Example)
		}
		texts = append(texts, fmt.Sprintf("%s (%s)", n.Text, place))
	}
	return texts
}

func (e *exported) plan(ctx context.Context, lines *spool.Sorter, p *planner) error {
	if e.options.Replace && e.lacks == "" {
		e.head.Restores = e.selection
	}
	if e.options.Replace && e.selection.GetKey() == "" {
		err := e.listStored(ctx, e.selection, func(a *adminv1.StoredActor) error {
			return lines.Add(appendName(nil, a.GetKind(), a.GetKey()), []byte{byte(listed), 0})
		})
		if err != nil {
			return err
		}
	}
	if err := lines.Sort(ctx); err != nil {
		return err
	}
	var a *wholeActor
	var previous []byte
	var done int64
	err := eachSorted(lines, func(name, value []byte) error {
		if !bytes.Equal(name, previous) {
			if err := e.check(ctx, p, a); err != nil {
				return err
			}
			previous = append(previous[:0], name...)
			a = &wholeActor{planned: planned{actor: actorOf(name), step: &statev1.ImportStep{Action: statev1.ImportStep_ACTION_DELETE}}}
		}
		done++
		if done%reportLines == 0 {
			e.report("checking", min(done, e.lines), e.lines)
		}
		return e.addItem(p, a, exportfile.Sort(value[0]), value[1:])
	})
	if err == nil {
		err = e.check(ctx, p, a)
	}
	if err == nil {
		err = p.flush(ctx, 0)
	}
	e.noteEffects()
	return err
}

func (e *exported) noteEffects() {
	p := &e.head.Preview
	if e.dropped > 0 {
		p.note("The present timers, messages, elements of queues, processes and dead letters of these actors end: %d.", e.dropped)
	}
	if e.heldBefore > 0 {
		p.note("Actors that are held now: %d. Their holds end with their present work.", e.heldBefore)
	}
	if e.head.Restores != nil && e.selection.GetKey() == "" {
		p.note("The actors refuse calls while they are replaced. Actors that appear until then are deleted, too.")
	}
	p.Notes = append(p.Notes, e.due.Warning()...)
}

// wholeActor is an actor of the file, or one that the file lacks.
type wholeActor struct {
	planned
	hasWork bool
}

func (e *exported) addItem(p *planner, a *wholeActor, sort exportfile.Sort, encoded []byte) error {
	in := numbers{rest: encoded}
	line := in.next()
	switch sort {
	case listed:
		return nil
	case exportfile.Actor:
		a.line, a.step.Action = line, statev1.ImportStep_ACTION_CREATE
		p.preview.Actors++
		if e.head.Restores != nil {
			a.step.Action = statev1.ImportStep_ACTION_REPLACE
		}
		return proto.UnmarshalOptions{Merge: true}.Unmarshal(in.rest, a.step)
	case exportfile.Collection:
		c := new(statev1.ImportedCollection)
		a.step.Collections = append(a.step.Collections, c)
		return proto.Unmarshal(in.rest, c)
	case exportfile.Row:
		p.preview.Rows++
	}
	row := new(statev1.ImportedRow)
	if err := proto.Unmarshal(in.rest, row); err != nil {
		return err
	}
	if !a.hasWork && row.GetCollection() == state.RecordRows {
		r, err := journal.ReadImported(string(row.GetKey()), row.GetValue()) // the reader has refused what the owner would
		a.hasWork = err == nil && r.IsWork()
	}
	return p.addRow(&a.planned, row, 0)
}

// check asks what the cluster has of an actor, which may be nil.
func (e *exported) check(ctx context.Context, p *planner, a *wholeActor) error {
	if a == nil {
		return nil
	}
	if len(a.step.GetRows()) > 0 && a.size+len(a.step.GetState()) > e.stepBytes {
		if err := p.addPart(&a.planned); err != nil {
			return err
		}
	}
	a.size += len(a.step.GetState())
	asked := &statev1.ImportStep{Action: a.step.GetAction(), State: a.step.GetState()}
	return p.ask(ctx, a.actor, asked, a.size, func(checked *adminv1.CheckedActor) error { return e.judge(p, a, checked) })
}

func workOf(s *adminv1.StoredActor) uint64 {
	return s.GetTimers() + s.GetMessages() + s.GetQueued() + s.GetProcesses() + s.GetDeadLetters()
}

// judge counts an actor, and plans it.
func (e *exported) judge(p *planner, a *wholeActor, checked *adminv1.CheckedActor) error {
	stored := checked.GetStored()
	preview := p.preview
	exists := stored != nil
	action := "create"
	count := &preview.Created
	switch {
	case exists && !e.options.Replace:
		preview.refuse(a.line, a.actor, "the actor exists: add --replace to overwrite it, or import under another name with --as")
		return nil
	case exists && e.lacks != "":
		preview.refuse(a.line, a.actor, "the actor exists, and --replace would lose data, because %s, or delete the actor first", e.lacks)
		return nil
	case a.line == 0 && e.lacks != "":
		return nil
	case a.line == 0:
		action = "delete"
		count = &preview.Deleted
	case exists:
		action = "replace"
		count = &preview.Changed
	}
	*count++
	err := p.show(*count, Change{a.line, a.kind, a.key, action, nil})
	if err != nil {
		return err
	}
	e.dropped += workOf(stored)
	if stored.GetHeldNanos() != 0 {
		e.heldBefore++
	}
	if a.hasWork {
		preview.Held++
	}
	p.judgeRefusal(a.actor, a.line, checked)
	if a.line > 0 {
		if err := p.addValues(e.kinds[a.kind], a.actor, a.line, a.step.GetState(), nil); err != nil {
			return err
		}
	}
	return p.addActor(&a.planned)
}

// describeSelection returns a selection as commands take it.
func describeSelection(of *adminv1.Selection) string {
	return strings.TrimSuffix(strings.Join(of.GetKinds(), ",")+of.GetOption()+"/"+of.GetKey()+of.GetName(), "/")
}
