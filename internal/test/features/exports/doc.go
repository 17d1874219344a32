// Package exports tests the files of exports with real clusters: what they have, what they hide, and what their reader refuses.
package exports
