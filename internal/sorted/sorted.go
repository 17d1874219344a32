// Package sorted has a set whose items are in order.
//
// It does not use tidwall/btree, because every program would link that, and because its sets need more memory. A node has thousands of them.
package sorted

import (
	"iter"
	"slices"
	"sort"
)

// maxPage is the largest number of items on a page.
const maxPage = 128

// Set is a set whose items are in order. It has pages, so that a change moves only a few items.
type Set[T any] struct {
	compare func(a, b T) int
	pages   [][]T // none is empty
}

// New returns an empty set with this order.
func New[T any](compare func(a, b T) int) Set[T] { return Set[T]{compare: compare} }

// find returns the position of the first item that is not less than v. If there is none, that is the end of the last page.
func (s *Set[T]) find(v T) (page, i int, found bool) {
	if len(s.pages) == 0 {
		return 0, 0, false
	}
	page = sort.Search(len(s.pages)-1, func(p int) bool { return s.compare(s.pages[p][len(s.pages[p])-1], v) >= 0 })
	i, found = slices.BinarySearchFunc(s.pages[page], v, s.compare)
	return page, i, found
}

// IsEmpty reports whether the set has no item.
func (s *Set[T]) IsEmpty() bool { return len(s.pages) == 0 }

// Floor returns the greatest item that is not greater than v. It returns false if there is none.
func (s *Set[T]) Floor(v T) (item T, ok bool) {
	switch page, i, found := s.find(v); {
	case found:
		return s.pages[page][i], true
	case i > 0:
		return s.pages[page][i-1], true
	case page > 0:
		return s.pages[page-1][len(s.pages[page-1])-1], true
	}
	return item, false
}

// Put adds an item, or replaces the equal one.
func (s *Set[T]) Put(v T) {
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

// Delete removes the item that equals v, if there is one.
func (s *Set[T]) Delete(v T) {
	page, i, found := s.find(v)
	if !found {
		return
	}
	switch items := slices.Delete(s.pages[page], i, i+1); {
	case len(items) == 0:
		s.pages = slices.Delete(s.pages, page, page+1)
	case len(items) < cap(items)/4: // so that the memory stays in line with the items
		s.pages[page] = slices.Clone(items)
	default:
		s.pages[page] = items
	}
}

// From returns the items that are not less than v, in ascending order. The set must not change during the loop.
func (s *Set[T]) From(v T) iter.Seq[T] {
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

// Below returns the items that are less than v, in descending order. The set must not change during the loop.
func (s *Set[T]) Below(v T) iter.Seq[T] {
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

// Clone returns a set with the same items.
func (s *Set[T]) Clone() Set[T] {
	pages := make([][]T, len(s.pages))
	for i, page := range s.pages {
		pages[i] = slices.Clone(page)
	}
	return Set[T]{s.compare, pages}
}
