package importer

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"iter"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/spool"
)

// This file writes and reads the files of a plan. All lists of actors are sorted by their encoded names, so they can be compared in one pass.

// actor has the identity of a kind, and a key.
type actor struct{ kind, key string }

func (a actor) String() string { return a.kind + "/" + a.key }

// appendName appends a name that is not the beginning of another one.
func appendName[K string | []byte](to []byte, kind string, key K) []byte {
	return append(binary.AppendUvarint(append(append(to, kind...), 0), uint64(len(key))), key...)
}

func (a actor) name() []byte { return appendName(nil, a.kind, a.key) }

// splitName returns the name with which a key of a sorter begins, and the rest.
func splitName(encoded []byte) (name, rest []byte) {
	at := bytes.IndexByte(encoded, 0) + 1
	size, n := binary.Uvarint(encoded[at:])
	end := min(at+max(n, 0)+int(size&0xffffff), len(encoded))
	return encoded[:end], encoded[end:]
}

func actorOf(name []byte) actor {
	kind, rest, _ := bytes.Cut(name, []byte{0})
	_, n := binary.Uvarint(rest)
	return actor{string(kind), string(rest[max(n, 0):])}
}

// planned is a step of an actor, without the run. The last step also tells where the others are.
type planned struct {
	actor
	at   place
	step *statev1.ImportStep
	// line is the first line of the actor. For a table, lines has that of each row.
	line  int64
	lines []int64
	// parts is the position of the first of the step.Staged parts.
	parts int64
	// size is about that of the encoded step.
	size int
	// before is set in the steps that hold, close and release.
	before earlierHold
}

// rowOverhead is the most bytes that a row adds to a step, besides its own.
const rowOverhead = 24

func sizeOf(row *statev1.ImportedRow) int {
	return len(row.GetKey()) + len(row.GetValue()) + len(row.GetExpected()) + rowOverhead
}

func (p *planned) add(row *statev1.ImportedRow, line int64) {
	p.step.Rows, p.size = append(p.step.Rows, row), p.size+sizeOf(row)
	if line > 0 {
		p.lines = append(p.lines, line)
	}
}

func (p *planned) writeTo(w *spool.Writer) error {
	value := make([]byte, 0, 32+p.size)
	for _, n := range append([]int64{p.line, p.parts, int64(len(p.lines))}, p.lines...) {
		value = binary.AppendUvarint(value, uint64(n))
	}
	value, err := proto.MarshalOptions{}.MarshalAppend(value, p.step)
	if err != nil {
		return err
	}
	return w.Add(p.name(), value)
}

func readPlanned(r *spool.Reader) (*planned, error) {
	at := r.Offset()
	name, value, err := r.Next()
	if err != nil {
		return nil, err
	}
	p := &planned{actor: actorOf(name), at: place{Offset: at}, step: new(statev1.ImportStep), size: len(name) + len(value)}
	in := numbers{rest: value}
	p.line, p.parts = in.next(), in.next()
	for count := in.next(); count > 0 && !in.isDamaged; count-- {
		p.lines = append(p.lines, in.next())
	}
	if in.isDamaged || proto.Unmarshal(in.rest, p.step) != nil {
		return nil, spool.ErrDamaged
	}
	return p, nil
}

// numbers reads varints.
type numbers struct {
	rest      []byte
	isDamaged bool
}

func (n *numbers) next() int64 {
	value, size := binary.Uvarint(n.rest)
	n.rest = n.rest[max(size, 0):]
	n.isDamaged = n.isDamaged || size <= 0
	return int64(value)
}

// steps lists the steps in a file of the plan from a position on. An error ends the list.
func (f *folder) steps(file string, from int64) iter.Seq2[*planned, error] {
	return func(yield func(*planned, error) bool) {
		r, err := spool.Open(f.path(file), from)
		if err == nil {
			defer r.Close()
		}
		for err == nil {
			var p *planned
			p, err = readPlanned(r)
			if err == nil {
				p.at.IsLate = file == lateFile
				if !yield(p, nil) {
					return
				}
			}
		}
		if !errors.Is(err, io.EOF) {
			yield(nil, fmt.Errorf("the plan cannot be read, so begin anew with --again: %w", err))
		}
	}
}

// partsOf lists the steps of an actor before its last one.
func (f *folder) partsOf(last *planned) iter.Seq2[*planned, error] {
	return func(yield func(*planned, error) bool) {
		left := last.step.GetStaged()
		if left == 0 {
			return
		}
		for part, err := range f.steps(partsFile, last.parts) {
			left--
			if !yield(part, err) || err != nil || left == 0 {
				return
			}
		}
		yield(nil, spool.ErrDamaged)
	}
}

// at lists the actors at some places.
func (f *folder) at(places []place) iter.Seq2[*planned, error] {
	return func(yield func(*planned, error) bool) {
		for _, at := range places {
			file := actorsFile
			if at.IsLate {
				file = lateFile
			}
			for p, err := range f.steps(file, at.Offset) {
				if !yield(p, err) || err != nil {
					return
				}
				break
			}
		}
	}
}

// cursor finds names in a sorted file, in their order.
type cursor struct {
	*spool.Reader
	name, value []byte
	err         error
}

func (f *folder) openCursor(file string) (*cursor, error) {
	r, err := spool.Open(f.path(file), 0)
	return &cursor{Reader: r}, err
}

// has reports whether the file has a name. If so, the field value belongs to it.
func (c *cursor) has(name []byte) (bool, error) {
	for c.err == nil && bytes.Compare(c.name, name) < 0 {
		c.name, c.value, c.err = c.Next()
	}
	if errors.Is(c.err, io.EOF) {
		return false, nil
	}
	return c.err == nil && bytes.Equal(c.name, name), c.err
}

// eachSorted calls f for the records of a sorter. Their bytes are valid until f returns.
func eachSorted(s *spool.Sorter, f func(key, value []byte) error) error {
	for {
		key, value, err := s.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = f(key, value)
		}
		if err != nil {
			return err
		}
	}
}
