package journal

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/cajun-go/cajun/state"
)

// This file encodes and decodes packs. The value of one has the name and the value of each row, both behind their length as a varint. The
// rows of a process follow each other.

// entryOverhead is at least the size of both lengths.
const entryOverhead = 4

var errPack = errors.New("it is no list of the rows of processes")

func (p *pack) encode() state.Row {
	size := 0
	for _, m := range p.members {
		size += m.size()
	}

	value := make([]byte, 0, size)
	for _, m := range p.members {
		for _, row := range m.rows {
			value = protowire.AppendString(value, row.Name)
			value = protowire.AppendBytes(value, row.Value)
		}
	}
	return state.Row{Name: p.name, Value: value}
}

func decodePack(stored state.Row) (*pack, error) {
	p := &pack{name: stored.Name}
	for rest := stored.Value; len(rest) > 0; {
		name, nameBytes := protowire.ConsumeString(rest)
		value, valueBytes := protowire.ConsumeBytes(rest[max(nameBytes, 0):])
		number, isOfProcess := processOf(name)
		if nameBytes < 0 || valueBytes < 0 || !isOfProcess {
			return nil, errPack
		}
		rest = rest[nameBytes+valueBytes:]

		if len(p.members) == 0 || p.members[len(p.members)-1].number != number {
			p.members = append(p.members, member{number: number})
		}
		m := &p.members[len(p.members)-1]
		m.rows = append(m.rows, state.Row{Name: name, Value: value})
	}
	if len(p.members) == 0 {
		return nil, errPack
	}
	return p, nil
}

// loadPacks adds the packed processes among the rows of a load to the items.
func (a *Actor) loadPacks(rows []state.Row) error {
	for _, row := range rowsWith(rows, packRow) {
		p, err := decodePack(row)
		if err != nil {
			return a.corrupt(fmt.Sprintf("row %q", row.Name), err)
		}
		for _, m := range p.members {
			if err := a.loadItems(m.rows); err != nil {
				return err
			}
		}

		if a.packs == nil {
			a.own().packs = make(packs)
		}
		a.packs.add(p)
	}
	return nil
}

// packedRows returns the rows with a prefix that the packs among some rows contain, ordered by name. A damaged pack stands for a process
// whose name cannot be read.
func packedRows(rows []state.Row, prefix string) (packed []state.Row) {
	for _, row := range rowsWith(rows, packRow) {
		p, err := decodePack(row)
		if err != nil {
			packed = append(packed, state.Row{Name: processRow + row.Name})
			continue
		}
		for _, m := range p.members {
			packed = append(packed, m.rows...)
		}
	}
	packed = slices.DeleteFunc(packed, func(row state.Row) bool { return !strings.HasPrefix(row.Name, prefix) })
	slices.SortFunc(packed, func(x, y state.Row) int { return strings.Compare(x.Name, y.Name) })
	return packed
}

// isPack reports whether a row with this name is a pack.
func isPack(name string) bool { return strings.HasPrefix(name, packRow) }
