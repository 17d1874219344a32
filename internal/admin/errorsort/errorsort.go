// Package errorsort finds the errors that have one reason, although their texts differ in numbers and names.
package errorsort

import (
	"slices"
	"strings"
	"unicode"
)

// Of returns what the text of an error has in common with others of its sort. It leaves out the key of its actor, which may be
// empty, and all words with digits, such as IDs, addresses and times.
func Of(text, key string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return strings.Join(slices.DeleteFunc(words, func(word string) bool {
		return word == key || strings.ContainsFunc(word, unicode.IsDigit)
	}), " ")
}

// Group divides a list into at most n groups by the sorts of the errors, and keeps its order. If there are more sorts, their
// texts usually contain names. Then Group compares fewer and fewer of their first words.
func Group[T any](list []T, n int, sort func(T) string) [][]T {
	words := make([][]string, len(list))
	for i, x := range list {
		words[i] = strings.Fields(sort(x))
	}
	var groups [][]T
	for _, length := range []int{1000, 16, 8, 6, 4, 3, 2, 1, 0} {
		i := -1
		groups = By(list, func(T) string { i++; return strings.Join(words[i][:min(length, len(words[i]))], " ") })
		if len(groups) <= n {
			break
		}
	}
	return groups
}

// By divides a list into groups with equal names, and keeps its order. It calls name once for each element, in this order.
func By[T any](list []T, name func(T) string) (groups [][]T) {
	index := make(map[string]int)
	for _, x := range list {
		n := name(x)
		i, known := index[n]
		if !known {
			i, index[n], groups = len(groups), len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], x)
	}
	return groups
}
