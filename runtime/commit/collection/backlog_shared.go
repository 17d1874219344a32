package collection

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// This file lets the elements that one turn adds to a backlog store their common end only once. The last of them, the lender, is stored
// whole. The others, its borrowers, refer to it. Elements leave a backlog only at its beginning, so a lender outlives its borrowers, and
// no deletion has to know about either. Turn.Take and Read return whole elements.

const (
	// borrowerPrefix begins the row of a borrower. No protobuf message begins so. The position of the lender follows in 8 bytes, the
	// length of the common end in 4, and then the rest of the element.
	borrowerPrefix = "\x00\x03"
	referenceBytes = len(borrowerPrefix) + 8 + 4
)

// borrower is the decoded row of a borrower.
type borrower struct {
	lender uint64
	length uint32
	own    []byte
}

func (b borrower) encode() []byte {
	row := append(make([]byte, 0, referenceBytes+len(b.own)), borrowerPrefix...)
	row = binary.BigEndian.AppendUint64(row, b.lender)
	row = binary.BigEndian.AppendUint32(row, b.length)
	return append(row, b.own...)
}

func borrowerIn(row []byte) (b borrower, ok bool) {
	rest, ok := bytes.CutPrefix(row, []byte(borrowerPrefix))
	if !ok || len(row) < referenceBytes {
		return b, false
	}
	return borrower{binary.BigEndian.Uint64(rest), binary.BigEndian.Uint32(rest[8:]), row[referenceBytes:]}, true
}

// WithoutBorrowed returns the part of an element that its stored row has. It returns other rows unchanged.
func WithoutBorrowed(row []byte) []byte {
	if b, ok := borrowerIn(row); ok {
		return b.own
	}
	return row
}

// loanKey identifies the elements with a common end in a generation.
type loanKey struct {
	id  uint64
	end string
}

// loan has the elements of a turn with a common end.
type loan struct {
	// ops has their indexes in the changes of the turn. The last one is the lender, and has this position.
	ops      []int
	position uint64
	// isSettled is true if all borrowers refer to this position.
	isSettled bool
}

// PushShared is Push for the element that consists of own and end, which it keeps. Elements of the turn with the same end store it only
// once. That copy and the references do not count against the size of the turn's rows, as far as Turn.room allows.
func (t *Turn) PushShared(number uint32, position uint64, own, end []byte) error {
	if len(end) <= referenceBytes {
		return t.Push(number, position, append(own, end...))
	}

	h := t.Header(number)
	key := BacklogKey(position)
	id := loanKey{h.ID, string(end)}
	l := t.loans[id]
	extra := referenceBytes
	if l == nil {
		extra = len(end)
	}
	t.shared += extra
	if err := t.room(1, len(key)+len(own)+extra, h); err != nil {
		t.shared -= extra
		return err
	}

	if l == nil {
		l = new(loan)
		if t.loans == nil {
			t.loans = make(map[loanKey]*loan)
		}
		t.loans[id] = l
	} else {
		previous := &t.own.ops[l.ops[len(l.ops)-1]]
		previous.value = borrower{length: uint32(len(end)), own: previous.value[:len(previous.value)-len(end)]}.encode()
		t.own.bytes -= len(end) - referenceBytes
	}
	l.ops = append(l.ops, len(t.own.ops))
	l.position = position
	l.isSettled = false
	t.own.add(op{kind: put, id: h.ID, span: state.KeySpan(key), value: slices.Concat(own, end)})
	t.own.set(h)
	return nil
}

// settleLoans gives the borrowers of the turn the positions of their lenders, which are known only at its end.
func (t *Turn) settleLoans() {
	for _, l := range t.loans {
		if l.isSettled {
			continue
		}
		for _, i := range l.ops[:len(l.ops)-1] {
			binary.BigEndian.PutUint64(t.own.ops[i].value[len(borrowerPrefix):], l.position)
		}
		l.isSettled = true
	}
}

// lenders makes the rows of one backlog whole. It reads each lender once.
type lenders struct {
	// read returns the row with a key, or nil if there is none.
	read  func(key string) ([]byte, error)
	known map[uint64][]byte
}

// whole returns the element of a row. A borrower whose lender is lost stays as it is, so it counts as damaged.
func (ls *lenders) whole(row []byte) ([]byte, error) {
	b, ok := borrowerIn(row)
	if !ok {
		return row, nil
	}

	lender, isKnown := ls.known[b.lender]
	if !isKnown {
		var err error
		lender, err = ls.read(BacklogKey(b.lender))
		if err != nil {
			return nil, err
		}
		if ls.known == nil {
			ls.known = make(map[uint64][]byte)
		}
		ls.known[b.lender] = lender
	}
	if uint64(len(lender)) < uint64(b.length) {
		return row, nil
	}
	return slices.Concat(b.own, lender[len(lender)-int(b.length):]), nil
}

// wholePage returns a page of the backlog with whole elements. It shortens a page that would get too large.
func (ls *lenders) wholePage(stored state.RowPage) (page state.RowPage, err error) {
	page = stored
	page.Rows = make([]state.Row, 0, len(stored.Rows))
	size := 0
	for _, row := range stored.Rows {
		if size > state.PageBytes {
			page.More = true
			break
		}
		row.Value, err = ls.whole(row.Value)
		if err != nil {
			return state.RowPage{}, err
		}
		page.Rows = append(page.Rows, row)
		size += len(row.Value)
	}
	return page, nil
}
