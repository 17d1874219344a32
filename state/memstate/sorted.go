package memstate

import (
	"iter"
	"slices"
	"sort"
)

// maxPage is the largest number of items on a page of a sorted set.
const maxPage = 128

// sorted is a set whose items are in order. It has pages, so that a change moves only a few items.
//
// It uses no library, because the tests of many packages import memstate. `go mod tidy` would download that library for
// every program.
type sorted[T any] struct {
	compare func(a, b T) int
	pages   [][]T // none is empty
}

// find returns the position of the first item that is not less than v. If there is none, that is the end of the last page.
func (s *sorted[T]) find(v T) (page, i int, found bool) {
	if len(s.pages) == 0 {
		return 0, 0, false
	}
	page = sort.Search(len(s.pages)-1, func(p int) bool { return s.compare(s.pages[p][len(s.pages[p])-1], v) >= 0 })
	i, found = slices.BinarySearchFunc(s.pages[page], v, s.compare)
	return page, i, found
}

// put adds an item, or replaces the equal one.
func (s *sorted[T]) put(v T) {
	page, i, found := s.find(v)
	switch {
	case found:
		s.pages[page][i] = v
	case len(s.pages) == 0:
		s.pages = [][]T{{v}}
	default:
		items := slices.Insert(s.pages[page], i, v)
		s.pages[page] = items
		if len(items) > maxPage {
			s.pages = slices.Replace(s.pages, page, page+1, slices.Clone(items[:maxPage/2]), slices.Clone(items[maxPage/2:]))
		}
	}
}

// delete removes the item that equals v, if there is one.
func (s *sorted[T]) delete(v T) {
	page, i, found := s.find(v)
	if !found {
		return
	}
	if s.pages[page] = slices.Delete(s.pages[page], i, i+1); len(s.pages[page]) == 0 {
		s.pages = slices.Delete(s.pages, page, page+1)
	}
}

// from returns the items that are not less than v, in ascending order.
func (s *sorted[T]) from(v T) iter.Seq[T] {
	return func(yield func(T) bool) {
		for page, i, _ := s.find(v); page < len(s.pages); page, i = page+1, 0 {
			for _, item := range s.pages[page][i:] {
				if !yield(item) {
					return
				}
			}
		}
	}
}

// below returns the items that are less than v, in descending order.
func (s *sorted[T]) below(v T) iter.Seq[T] {
	return func(yield func(T) bool) {
		last, end, _ := s.find(v)
		for page := min(last, len(s.pages)-1); page >= 0; page-- {
			items := s.pages[page]
			if page == last {
				items = items[:end]
			}
			for _, item := range slices.Backward(items) {
				if !yield(item) {
					return
				}
			}
		}
	}
}
