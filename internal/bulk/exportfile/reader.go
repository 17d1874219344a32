package exportfile

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"unicode/utf8"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/state"
)

const (
	// DetectBytes is how many bytes Detect needs.
	DetectBytes = 4096
	// maxNotes is the length from which a list of notes gets only one more, for all further places.
	maxNotes      = 100
	byteOrderMark = "\xef\xbb\xbf"
)

// Detect reports whether a file whose text begins with these bytes is from "cajun export" or from "cajun home export".
func Detect(first []byte) bool {
	first, _, _ = bytes.Cut(bytes.TrimLeft(first, byteOrderMark), []byte("\n"))
	return isOld(first) || regexp.MustCompile(`^\s*\{.*"format"\s*:\s*"`+formatName+`"`).Match(first)
}

// Reader reads and checks a file.
type Reader struct {
	in *bufio.Scanner
	// number is that of the latest line, and lines counts those that are not empty. isUnread is true if the latest one comes again.
	number, lines, actors int64
	isUnread              bool
	err                   error

	header Header
	// cluster is Options.Cluster, and invalid is Options.Invalid.
	cluster, invalid string
	// selection is that of the file in the target. as is nil unless its keys change.
	selection *adminv1.Selection
	as        *renaming
	kinds     kinds
	// passed has the identities in the target of the kinds that have had actors.
	passed  map[string]bool
	actor   actor
	ready   []Item
	summary Summary
	// noKind is the error of the latest kind that is left out, or nil.
	noKind error
}

// actor is the place of a Reader in the present actor.
type actor struct {
	*pair
	// kind and key are as the file has them.
	kind, key string
	// collection is the number of the present collection, and row the key of its latest row. Its rows give no items if skips is true.
	collection uint32
	row        string
	last       int64
	skips      bool
	// beside is the name of the latest row beside the record, apart from steps. step is that of the latest step behind it.
	beside, step string
	// process is the number of that row if it may have steps. They give no items if skipsSteps is true.
	process    uint64
	skipsSteps bool
	// gaps counts the elements of each backlog that are left out.
	gaps map[uint32]uint64
	// isLeftOut is true if an old file lacks the state, or if the target lacks the kind.
	isLeftOut bool
}

// NewReader reads the header of a file.
func NewReader(in io.Reader, o Options) (*Reader, error) {
	r := &Reader{in: bufio.NewScanner(in), cluster: o.Cluster, invalid: cmp.Or(o.Invalid, "it is not UTF-8"), passed: make(map[string]bool),
		kinds: kinds{o.Target, make(map[string]*source), make(map[string]*target), make(map[string]*pair)}}
	r.in.Buffer(make([]byte, 64<<10), MaxLine+1)
	text, err := r.nextLine()
	switch {
	case errors.Is(err, io.EOF):
		return nil, errors.New("the file is empty")
	case err == nil && isOld(text):
		err = r.readOldHeader(text)
	case err == nil:
		err = r.readHeader(text)
	}
	if err != nil {
		return nil, r.inLine(err)
	}
	if o.As != nil {
		if err := r.rename(o.As); err != nil {
			return nil, err
		}
	}
	return r, nil
}

func (r *Reader) readHeader(text []byte) error {
	var h header
	if err := json.Unmarshal(text, &h); h.Format == formatName && h.Version > formatVersion {
		return fmt.Errorf("the file has the version %d, and this release reads only %d: use a newer one", h.Version, formatVersion)
	} else if err != nil || h.Format != formatName || h.Type != headerLine || h.Version != formatVersion {
		return errors.New("it is not the header of an export")
	}
	of := &adminv1.Selection{Kinds: h.Selection.Kinds, Key: h.Selection.Key, Option: h.Selection.Option, Name: h.Selection.Name}
	if err := CheckSelection(of); err != nil {
		return fmt.Errorf("the selection is invalid: %w", err)
	}
	r.header = Header{Selection: of, Time: h.Time, Cluster: h.Cluster, HasHidden: h.HasHidden, IsOneMoment: h.IsOneMoment}
	r.selection = &adminv1.Selection{Key: of.GetKey(), Option: of.GetOption(), Name: of.GetName()}
	for _, kind := range of.GetKinds() {
		if err := r.readSelectedKind(kind); err != nil {
			return err
		}
	}
	if len(r.selection.GetKinds()) == 0 {
		return r.noKind
	}
	return nil
}

// readSelectedKind reads the line of a kind of the selection. These lines follow the header.
func (r *Reader) readSelectedKind(kind string) error {
	l := new(line)
	text, err := r.nextLine()
	if err == nil {
		err = parse(text, l)
	}
	if err != nil || l.Type != kindLine || l.Kind != kind {
		return cmp.Or(orCut(err), fmt.Errorf("the line of the exported kind %s is missing", cut(kind)))
	}
	if err := r.kinds.addSource(l); err != nil {
		return err
	}
	p := r.kinds.pair(kind)
	if r.isDropped(p) {
		r.noKind = p.err
		return nil
	}
	r.selection.Kinds = append(r.selection.Kinds, p.Identity)
	return p.err
}

// Header returns the header as the file has it.
func (r *Reader) Header() Header { return r.header }

// Selection returns what the file covers in the target: with the identities there, and after Options.As.
func (r *Reader) Selection() *adminv1.Selection { return r.selection }

// Summary is complete after Next has returned io.EOF.
func (r *Reader) Summary() Summary { return r.summary }

// Next returns the next item. The items of an actor follow each other, and no actor appears twice. The error is io.EOF only after the
// end of a whole file. Any other error names its line, and the Reader repeats it.
func (r *Reader) Next() (Item, error) {
	for len(r.ready) == 0 && r.err == nil {
		read := r.read
		if r.header.IsOld {
			read = r.readOld
		}
		r.err = read()
		if r.err != nil && r.err != io.EOF {
			r.ready, r.err = nil, r.inLine(r.err)
		}
	}
	if len(r.ready) == 0 {
		return Item{}, r.err
	}
	item := r.ready[0]
	r.ready = slices.Delete(r.ready, 0, 1)
	return item, nil
}

func (r *Reader) inLine(err error) error { return fmt.Errorf("line %d: %w", r.number, err) }

// nextLine returns the next line that is not empty, or io.EOF.
func (r *Reader) nextLine() ([]byte, error) {
	for r.isUnread || r.in.Scan() {
		text := bytes.TrimSpace(bytes.TrimLeft(r.in.Bytes(), byteOrderMark))
		if r.isUnread {
			r.isUnread = false
			return text, nil
		}
		r.number++
		if len(text) == 0 {
			continue
		}
		r.lines++
		if !utf8.Valid(text) {
			return nil, errors.New(r.invalid)
		}
		return text, nil
	}
	if errors.Is(r.in.Err(), bufio.ErrTooLong) {
		r.number++
		return nil, fmt.Errorf("it has more than %d bytes", MaxLine)
	}
	return nil, cmp.Or(r.in.Err(), io.EOF)
}

// orCut replaces io.EOF.
func orCut(err error) error {
	if err == io.EOF {
		return errors.New("the file has no end mark, so it is cut off, or its export has failed: export it again")
	}
	return err
}

func parse(text []byte, into any) error {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(into); err != nil {
		return fmt.Errorf("it is damaged or cut off: %v", err)
	}
	if decoder.InputOffset() != int64(len(text)) {
		return errors.New("it has more than one object of JSON")
	}
	return nil
}

// read reads one line.
func (r *Reader) read() error {
	text, err := r.nextLine()
	if err != nil {
		return orCut(err)
	}
	l := new(line)
	if err := parse(text, l); err != nil {
		return err
	}
	if l.RawName != nil {
		l.Name = string(l.RawName)
	}
	r.noteLacks(l.Lacks)
	switch {
	case l.Type == endLine:
		return r.readEnd(l)
	case l.Type == kindLine:
		return r.kinds.addSource(l)
	case l.Type == actorLine:
		return r.readActor(l)
	case r.actor.pair == nil || l.Kind != r.actor.kind || l.Key != r.actor.key:
		return errors.New("it does not follow the line of its actor: keep the lines of each actor together")
	case r.actor.isLeftOut:
		return nil
	case l.Type == collectionLine:
		return r.readCollection(l)
	case slices.Contains([]string{rowLine, historyLine, pieceLine, backlogLine}, l.Type):
		return r.readRow(l)
	case l.Type == keyLine:
		return r.readKey(l)
	case l.Type == stepLine:
		return r.readStep(l)
	}
	return r.readTask(l)
}

func (r *Reader) readEnd(l *line) error {
	if l.Lines != r.lines-1 || l.Actors != r.actors {
		return fmt.Errorf("the file has %d lines and %d actors before its end mark, which says %d and %d: export it again, or correct the "+
			"end mark if you have removed or added lines", r.lines-1, r.actors, l.Lines, l.Actors)
	}
	if _, err := r.nextLine(); err != io.EOF {
		return cmp.Or(err, errors.New("it follows the end mark: import each export by itself"))
	}
	if r.actors > 0 && len(r.passed) == 0 { // the cluster has dropped the kinds of all actors
		return r.noKind
	}
	return io.EOF
}

func (r *Reader) readActor(l *line) error {
	p := r.kinds.pair(l.Kind)
	if p.from == nil || p.from.Identity != l.Kind {
		return fmt.Errorf("no earlier line describes the kind %s", l.Kind)
	}
	if r.isDropped(p) {
		r.actor = actor{pair: p, kind: l.Kind, key: l.Key, isLeftOut: true}
		r.noKind = p.err
		r.actors++
		return r.omit(fmt.Sprintf("actors of %s, because the cluster has no such kind", p.from.Name()))
	}

	if err := r.beginActor(p, l.Kind, l.Key); err != nil {
		return err
	}
	if p.State != nil {
		if err := p.compare(declared.State, p.State); err != nil {
			return err
		}
	}
	encoded, m, err := convert(l.Value, l.Encoded, p.message(declared.State), p.State)
	if err != nil {
		return err
	}
	if p.State == nil && len(encoded) > 0 {
		err := r.omit(fmt.Sprintf("states of %s, because it has none in the cluster", p.name(l.Kind)))
		if err != nil {
			return err
		}
		encoded = nil
	}
	r.findOldKeys(m)
	hasFields := bytes.ContainsRune(l.Value, ':') // an edit may have set them all to zero
	r.give(Item{Sort: Actor, State: encoded, Exists: p.State != nil && len(encoded) == 0 && (l.Exists || hasFields)})
	return nil
}

// beginActor checks that an actor belongs into the file at this place. The order shows without any memory that none appears twice.
func (r *Reader) beginActor(p *pair, kind, key string) error {
	if p.err != nil {
		return p.err
	}
	if err := checkKey(p.Home, key); err != nil {
		return err
	}
	if !r.isInside(p, key) {
		return errors.New("the actor does not belong to the selection of the file: use --as to give it another key")
	}
	if option := r.header.Selection.GetOption(); option != "" && p.Home != option {
		return fmt.Errorf("%s does not have the option home %q in the cluster: export and import the kind instead of the home", p.Identity, option)
	}
	order := cmp.Compare(r.actor.key, key)
	if p.from != nil {
		order = cmp.Or(cmp.Compare(p.from.ShardOf(r.actor.key), p.from.ShardOf(key)), order)
	}
	if isSameKind := p == r.actor.pair; (isSameKind && order >= 0) || (!isSameKind && r.passed[p.Identity]) {
		return errors.New("the actor appears twice, or is not at its place: keep the keys and the order of the actors")
	}
	r.passed[p.Identity], r.actor = true, actor{pair: p, kind: kind, key: key}
	r.actors++
	return checkKey(p.Home, r.newKey(key))
}

func checkKey(home, key string) error {
	if key == "" || len(key) > state.MaxKeyBytes || !utf8.ValidString(key) || (home != "" && state.HomeOf(key) == "") {
		return fmt.Errorf("the key of an actor needs 1 to %d bytes of UTF-8, and with the option home it must not begin with a slash", state.MaxKeyBytes)
	}
	return nil
}

// isInside reports whether an actor with a key of the file belongs to the selection of the file.
func (r *Reader) isInside(p *pair, key string) bool {
	of := r.header.Selection
	home := p.Home
	if p.from != nil {
		home = p.from.Home
	}
	if of.GetOption() != "" {
		return home == of.GetOption() && state.HomeOf(key) == of.GetName()
	}
	return p.from != nil && slices.Contains(of.GetKinds(), p.from.Identity) && (of.GetKey() == "" || key == of.GetKey())
}

// give adds an item of the present actor.
func (r *Reader) give(item Item) {
	item.Line, item.Kind, item.Key = r.number, r.actor.Identity, r.newKey(r.actor.key)
	r.ready = append(r.ready, item)
}

func (r *Reader) noteLacks(lacks []string) {
	for _, what := range lacks {
		r.summary.MayLack = true
		r.note(&r.summary.Lacks, what, "")
	}
}

func (r *Reader) leaveOut(what string) { r.note(&r.summary.LeftOut, what, "") }

// note counts a place in the present line.
func (r *Reader) note(list *[]Note, text, example string) {
	find := func() int { return slices.IndexFunc(*list, func(n Note) bool { return n.Text == text }) }
	text = cut(text)
	i := find()
	if i < 0 && len(*list) >= maxNotes {
		text = "others"
		i = find()
	}
	if i < 0 {
		i, *list = len(*list), append(*list, Note{Text: text, Line: r.number, Example: cut(example)})
	}
	(*list)[i].Count++
}

// cut shortens a text of the file for a note.
func cut(text string) string {
	const most = 200
	if len(text) <= most {
		return text
	}
	return string(bytes.ToValidUTF8([]byte(text[:most]), nil)) + "…"
}
