// Package deadletters tests work that keeps failing, and poison messages, in whole clusters. It contains only tests.
package deadletters
