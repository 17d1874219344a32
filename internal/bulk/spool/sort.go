package spool

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"slices"
)

const (
	// sortMemory is the most bytes that the records in memory and their entries have. One record can be larger.
	sortMemory = 16 << 20
	// fanIn is the most runs that are merged at once. Each one needs a buffer and one key.
	fanIn     = 64
	entrySize = 12
)

// Sorter orders records by the bytes of their keys. Records with equal keys keep their order. Call Add for all records, then Sort,
// then Next until io.EOF, and always Close. It needs up to twice the size of the records on disk.
//
// It does not use lanrat/extsort, which limits the number of records in memory but not their bytes. Large records then fill the memory.
type Sorter struct {
	folder        string
	memory, fanIn int

	data    []byte
	entries []entry
	// runs is nil while all records fit into memory.
	runs *runs

	isSorted bool
	next     int
	merge    *merge
}

// entry is the place of a record in Sorter.data.
type entry struct{ start, keyEnd, end uint32 }

// NewSorter returns an empty sorter with its files in a folder that exists. "" is the folder of the system for temporary files.
func NewSorter(folder string) *Sorter {
	return &Sorter{folder: folder, memory: sortMemory, fanIn: fanIn}
}

// Add adds a record. The caller may change both slices afterwards.
func (s *Sorter) Add(key, value []byte) error {
	if s.isSorted {
		return errors.New("spool: Add after Sort")
	}
	if err := checkSizes(key, value); err != nil {
		return err
	}
	size := len(key) + len(value)
	if len(s.data)+size+(len(s.entries)+1)*entrySize > s.memory {
		if err := s.spill(); err != nil {
			return err
		}
	}
	start := len(s.data)
	if start+size > cap(s.data) {
		s.data = append(make([]byte, 0, max(start+size, min(4*cap(s.data)+4096, s.memory))), s.data...)
	}
	s.data = append(append(s.data, key...), value...)
	s.entries = append(s.entries, entry{uint32(start), uint32(start + len(key)), uint32(len(s.data))})
	return nil
}

func (s *Sorter) sortEntries() {
	data := s.data
	slices.SortFunc(s.entries, func(a, b entry) int {
		if order := bytes.Compare(data[a.start:a.keyEnd], data[b.start:b.keyEnd]); order != 0 {
			return order
		}
		return cmp.Or(cmp.Compare(a.start, b.start), cmp.Compare(a.end, b.end)) // an empty record shares its start with the next one
	})
}

// spill moves the records from memory into a new run.
func (s *Sorter) spill() (err error) {
	if len(s.entries) == 0 {
		return nil
	}
	if s.runs == nil {
		s.runs, err = newRuns(s.folder)
		if err != nil {
			return err
		}
	}
	s.sortEntries()
	for _, e := range s.entries {
		if err := s.runs.Add(s.data[e.start:e.keyEnd], s.data[e.keyEnd:e.end]); err != nil {
			return err
		}
	}
	s.data = s.data[:0]
	s.entries = s.entries[:0]
	if cap(s.data) > s.memory {
		s.data = nil
	}
	return s.runs.end()
}

// Sort ends the input. After a cancelled context, only Close is allowed.
func (s *Sorter) Sort(ctx context.Context) (err error) {
	if s.runs == nil {
		s.sortEntries()
		s.isSorted = true
		return nil
	}
	if err := s.spill(); err != nil {
		return err
	}
	s.data = nil
	s.entries = nil
	for s.runs.count() > s.fanIn {
		if err := s.reduce(ctx); err != nil {
			return err
		}
	}
	s.merge, err = s.runs.merge(0, s.runs.count())
	s.isSorted = err == nil
	return err
}

// reduce merges neighbours into longer runs.
func (s *Sorter) reduce(ctx context.Context) (err error) {
	longer, err := newRuns(s.folder)
	if err != nil {
		return err
	}
	shorter := s.runs
	s.runs = longer
	defer func() { err = errors.Join(err, shorter.remove()) }()
	for first := 0; first < shorter.count(); first += s.fanIn {
		m, err := shorter.merge(first, min(first+s.fanIn, shorter.count()))
		for err == nil {
			var key, value []byte
			key, value, err = m.next()
			if err == nil {
				err = longer.Add(key, value)
			}
			if err == nil {
				err = ctx.Err()
			}
		}
		if !errors.Is(err, io.EOF) {
			return err
		}
		if err := longer.end(); err != nil {
			return err
		}
	}
	return nil
}

// Next returns the next record in the order of the keys, or io.EOF. The slices are valid until the next call.
func (s *Sorter) Next() (key, value []byte, err error) {
	switch {
	case !s.isSorted:
		return nil, nil, errors.New("spool: Next without Sort")
	case s.merge != nil:
		return s.merge.next()
	case s.next == len(s.entries):
		return nil, nil, io.EOF
	}
	e := s.entries[s.next]
	s.next++
	return s.data[e.start:e.keyEnd:e.keyEnd], s.data[e.keyEnd:e.end:e.end], nil
}

// Close removes the files. It may be called again.
func (s *Sorter) Close() (err error) {
	if s.runs != nil {
		err = s.runs.remove()
	}
	*s = Sorter{folder: s.folder, memory: s.memory, fanIn: s.fanIn}
	return err
}

// runs is a file with sorted sections.
type runs struct {
	*Writer
	bounds  []int64
	hasName bool
}

// newRuns removes the name of the file at once, so that a kill leaves no data behind. Windows refuses that.
func newRuns(folder string) (*runs, error) {
	file, err := os.CreateTemp(folder, "sort-*")
	if err != nil {
		return nil, err
	}
	return &runs{Writer: newWriter(file), bounds: []int64{0}, hasName: os.Remove(file.Name()) != nil}, nil
}

func (r *runs) count() int { return len(r.bounds) - 1 }

func (r *runs) end() error {
	r.bounds = append(r.bounds, r.offset)
	return r.out.Flush()
}

func (r *runs) remove() error {
	err := r.file.Close()
	if r.hasName {
		err = errors.Join(err, os.Remove(r.file.Name()))
	}
	return err
}

func (r *runs) merge(first, behind int) (*merge, error) {
	m := new(merge)
	for i := first; i < behind; i++ {
		run := newReader(r.file, r.bounds[i], r.bounds[i+1])
		if err := run.readKey(); err != nil {
			return nil, err
		}
		m.heap = append(m.heap, run)
	}
	slices.SortFunc(m.heap, compareRuns) // a sorted list is a heap
	return m, nil
}

// compareRuns puts the earlier run first if the keys are equal.
func compareRuns(a, b *Reader) int {
	if order := bytes.Compare(a.key, b.key); order != 0 {
		return order
	}
	return cmp.Compare(a.offset, b.offset)
}

// merge reads several runs as one. It has the next key of each in memory, but only one value.
type merge struct {
	heap  []*Reader
	value []byte
	// isTaken is true if next has returned the record of heap[0].
	isTaken bool
}

func (m *merge) next() (key, value []byte, err error) {
	if m.isTaken {
		if err := m.heap[0].readKey(); errors.Is(err, io.EOF) {
			m.heap[0], m.heap = m.heap[len(m.heap)-1], m.heap[:len(m.heap)-1]
		} else if err != nil {
			return nil, nil, err
		}
		m.sink()
	}
	m.isTaken = len(m.heap) > 0
	if !m.isTaken {
		return nil, nil, io.EOF
	}
	top := m.heap[0]
	m.value, err = top.read(m.value, top.valueSize)
	return top.key, m.value, err
}

// sink moves the first run to its place in the heap.
func (m *merge) sink() {
	for h, i := m.heap, 0; 2*i+1 < len(h); {
		child := 2*i + 1
		if child+1 < len(h) && compareRuns(h[child+1], h[child]) < 0 {
			child++
		}
		if compareRuns(h[i], h[child]) < 0 {
			return
		}
		h[i], h[child], i = h[child], h[i], child
	}
}
