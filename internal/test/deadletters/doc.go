// Package deadletters tests work that keeps failing or kills its node, in whole clusters. It contains only tests.
package deadletters
