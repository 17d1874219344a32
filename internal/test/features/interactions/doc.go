// Package interactions tests the rules that hold where features meet: shared transactions, hooks, keys, order and deletion. It contains only tests.
package interactions
